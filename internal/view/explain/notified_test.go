// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The Notified condition that "kubectl get" shows must agree with the summary in the plugin's list.
func TestListAndConditionAgree(t *testing.T) {
	t.Parallel()
	status := map[diagnosis.Notice]metav1.ConditionStatus{diagnosis.NoticeSent: metav1.ConditionTrue, diagnosis.NoticeNobody: metav1.ConditionUnknown}
	done := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }
	reminded := func() *stage.Stage {
		item := makeItem().Obj()
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "2h"}}
		provider := makeWebhookProvider().With(func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify })
		return stage.New(noon.Add(-time.Hour), item, provider.Obj()).Reconcile().RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
	}
	for name, tc := range map[string]struct {
		stage *stage.Stage
		want  diagnosis.Notice
	}{
		"reminded":                    {reminded(), diagnosis.NoticeNotDue},
		"reminded, then completed":    {reminded().UpdateSpec(done).Reconcile().RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile(), diagnosis.NoticeNobody},
		"completed before due":        {stage.New(noon.Add(-time.Hour), makeItem().Obj(), makeWebhookProvider().Obj()).Reconcile().UpdateSpec(done).Reconcile(), diagnosis.NoticeNobody},
		"completed while overdue":     {newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile().UpdateSpec(done).Reconcile(), diagnosis.NoticeSent},
		"overdue, escalation pending": {stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Due(noon).Escalate(time.Hour, "hook").Obj(), makeWebhookProvider().Obj()).Reconcile(), diagnosis.NoticeNotDue},
		"all providers removed":       {newOverdueStage(makeWebhookProvider().Suspend().Obj()).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Notify = nil }).Dispatch("hook").Reconcile(), diagnosis.NoticeNobody},
	} {
		want := cmp.Or(status[tc.want], metav1.ConditionFalse)
		got := diagnosis.Notified(tc.stage.Item, diagnosis.Lookup{Outbox: tc.stage.Outbox, Provider: tc.stage.Provider}, tc.stage.Now)
		if c := meta.FindStatusCondition(tc.stage.Item.Status.Conditions, v1alpha1.ConditionNotified); got != tc.want || c == nil || c.Status != want {
			t.Errorf("%s: got summary %s and condition %+v; want %s and %s", name, got, c, tc.want, want)
		}
	}
}

func TestRevivedNotificationIsListedAsPending(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj())
	ob := s.LastOutboxFor("hook")
	ob.Status = outbox.RecordRevival(ob, s.Now)
	if got := diagnosis.Notified(s.Item, diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}, s.Now); got != diagnosis.NoticePending {
		t.Errorf("the list shows %s, although nothing has to be fixed", got)
	}
}

func notifiedConditionOf(s *stage.Stage) *metav1.Condition {
	return meta.FindStatusCondition(s.Item.Status.Conditions, v1alpha1.ConditionNotified)
}

func TestNotifiedCountsOnlyTheCurrentDeadline(t *testing.T) {
	t.Parallel()
	nextWeek := &metav1.Time{Time: noon.AddDate(0, 0, 7)}
	nextYear := &metav1.Time{Time: noon.AddDate(1, 0, 0)}
	renew := func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateCompleted
		item.Spec.Completion = &v1alpha1.Completion{DueTime: item.Spec.DueTime}
		item.Spec.Rescheduled = &v1alpha1.Rescheduled{DueTime: nextYear, Replaces: item.Spec.DueTime}
	}
	commitNextYear := func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nextYear }
	postpone := func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nextWeek }
	removeDate := func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil }
	correct := func(item *v1alpha1.WorkItem) { item.Spec.DueTime = &metav1.Time{Time: noon.Add(-time.Hour)} }
	snooze := func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = nextWeek }
	complete := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }
	cancel := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled }
	type edits []func(*v1alpha1.WorkItem)
	for name, tc := range map[string]struct {
		edits edits
		want  metav1.ConditionStatus
	}{
		"renewed":                 {edits{renew}, metav1.ConditionFalse},
		"next year in a manifest": {edits{commitNextYear}, metav1.ConditionFalse},
		"postponed":               {edits{postpone}, metav1.ConditionFalse},
		"date removed":            {edits{removeDate}, metav1.ConditionFalse},
		"renewed, then cancelled": {edits{renew, cancel}, metav1.ConditionUnknown},
		"corrected":               {edits{correct}, metav1.ConditionTrue},
		"snoozed":                 {edits{snooze}, metav1.ConditionTrue},
		"completed":               {edits{complete}, metav1.ConditionTrue},
	} {
		s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
		for _, edit := range tc.edits {
			s.AdvanceTime(time.Minute).UpdateSpec(edit).Reconcile()
		}
		if got := notifiedConditionOf(s); got.Status != tc.want {
			t.Errorf("%s: got %+v, want %s", name, got, tc.want)
		}
	}
}

func TestNotifiedDoesNotDenyAReminder(t *testing.T) {
	t.Parallel()
	item := makeItem().Obj()
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "2h"}}
	s := stage.New(noon.Add(-3*time.Hour), item, makeWebhookProvider().Obj()).Reconcile()
	check := func(when string, wantDenial bool) {
		t.Helper()
		message := notifiedConditionOf(s).Message
		hasDenial := strings.Contains(message, "no notification") || strings.Contains(message, "any notification")
		if hasDenial != wantDenial {
			t.Errorf("%s: got %q; want a message that no notification was due: %t", when, message, wantDenial)
		}
	}
	check("before the reminder", true)
	s.AdvanceTime(2 * time.Hour).Reconcile()
	check("while the reminder waits", false)
	s.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
	check("after the reminder", false)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	check("after the completion", false)
}
