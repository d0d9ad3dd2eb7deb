// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
)

// newReminderStage returns a stage whose item has a pending reminder, an hour before noon.
func newReminderStage(provider *v1alpha1.NotificationProvider) *stage.Stage {
	item := makeItem().Obj()
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "1h"}}
	return stage.New(noon.Add(-2*time.Hour), item, provider).Reconcile().AdvanceTime(time.Hour).Reconcile()
}

func TestSnoozedReminderWaitsForTheSnoozeWhateverItsProviderDoes(t *testing.T) {
	t.Parallel()
	until := noon.Add(-10 * time.Minute)
	s := newReminderStage(makeWebhookProvider().Suspend().Obj()).Dispatch("hook").
		UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = &metav1.Time{Time: until} }).Reconcile()
	for _, change := range []func(){
		func() { s.Providers[0].Spec.Suspend = false },
		func() { s.Providers = nil },
		func() { s.Unread = []snapshot.Unread{{Kind: v1alpha1.KindNotificationProvider, Cause: "forbidden"}} },
	} {
		change()
		if got := explain.Build(&s.Snapshot).Findings[1]; got.State != explain.Snoozed || !got.Time.Time.Equal(until) || got.NeedsUserAction() {
			t.Errorf("unexpected finding: %+v", got)
		}
		if got := diagnosis.Notified(s.Item, diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}, s.Now); got != diagnosis.NoticeNotDue {
			t.Errorf("the notice is %s", got)
		}
	}
}

func TestResumedProviderIsNotReportedAsSuspended(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(503), 0)
	for _, want := range []diagnosis.Notice{diagnosis.NoticeSuspended, diagnosis.NoticeRetrying} {
		s.Providers[0].Spec.Suspend = want == diagnosis.NoticeSuspended
		s.Dispatch("hook")
		if got := diagnosis.Notified(s.Item, diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}, s.Now); got != want {
			t.Errorf("the notice is %s, want %s", got, want)
		}
	}
}

func TestReplayIsNotSuggestedIfItWouldBeSuperseded(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0).UpdateSpec(snoozeItem).Reconcile()
	if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); strings.Contains(got.Next+got.Do+got.Command, "replay") {
		t.Errorf("unexpected finding: %+v", got)
	}
}

// A replica that has just started waits for the whole lease duration, however old the claim is.
func TestAbandonedClaimDoesNotImplyAStoppedOperator(t *testing.T) {
	t.Parallel()
	for _, state := range []v1alpha1.WorkItemState{v1alpha1.StateActive, v1alpha1.StateCompleted} {
		s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", unavailableResult(0), 0).
			UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = state }).AdvanceTime(10 * time.Minute)
		explanation := explain.Build(&s.Snapshot)
		got := getFinding(t, explanation, firstNotification)
		if got.State != explain.ClaimLeft || !strings.Contains(got.Next, "1m0s") || !strings.Contains(got.Do, "operator is running") {
			t.Errorf("%s: unexpected finding: %+v", state, got)
		}
		if !explanation.NeedsOtherOutboxes() {
			t.Errorf("%s: a busy provider is not considered", state)
		}
	}
}
