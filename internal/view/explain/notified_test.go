// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"cmp"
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
		provider := makeWebhookProvider().With(func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndTell })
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
