// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func stagePartial(bob outcome.RecipientState) *stage.Stage {
	return stageOverdue(wrappers.MakeProvider("hook", "ops")).RunAttempt("a", "hook", stage.PartialResult(bob), 0)
}

func TestProgressSurvivesATakeoverAndEndsAsPartiallyDelivered(t *testing.T) {
	t.Parallel()
	s := stagePartial(outcome.RecipientDeferred)
	if st := s.LastOutboxFor("hook").Status; st.Phase != v1alpha1.OutboxPending || st.NextAttemptTime == nil {
		t.Fatalf("no retry is scheduled: %+v", st)
	}
	s.BeginAttempt("crashed", "hook")
	for range 2 * outbox.MaxHistory {
		s.RunAttempt("b", "hook", outcome.NotSent(outcome.ReasonConnectionRefused, ""), time.Minute)
	}
	s.AdvanceTime(24*time.Hour).RunAttempt("b", "hook", outcome.NotSent(outcome.ReasonConnectionRefused, ""), 0)
	ob := s.Dispatch("hook").LastOutboxFor("hook")
	if !slices.Equal(outbox.ReadProgress(&ob.Status), stage.PartialResult(outcome.RecipientDeferred).Recipients) ||
		apiutil.DeliveredCondition(&ob.Status).Reason != outcome.ReasonPartiallyDelivered || !apiutil.MayHaveArrived(ob) {
		t.Errorf("the status is %+v", ob.Status)
	}
}

func TestReplayRetriesRejectedRecipientsOnly(t *testing.T) {
	t.Parallel()
	ob := stagePartial(outcome.RecipientRejected).ApplyDecision("hook", v1alpha1.DecisionReplay, "mailbox created", "ada").LastOutboxFor("hook")
	if got := outbox.ReadProgress(&ob.Status); got[0].State != outcome.RecipientAccepted || got[1].State != outcome.RecipientDeferred {
		t.Errorf("got %+v", got)
	}
}

func TestReassignmentDoesNotDropDeferredRecipients(t *testing.T) {
	t.Parallel()
	s := stagePartial(outcome.RecipientDeferred)
	s.Item.Spec.Assignee, s.Provider("hook").Spec.Recipients = "eve", map[string]v1alpha1.Recipient{"eve": "eve@x.test"}
	if got := outbox.CurrentRoute(outbox.Facts{Outbox: s.LastOutboxFor("hook"), Item: s.Item, Provider: s.Provider("hook")}).Target(); got != "" {
		t.Errorf("the retry goes to %s", got)
	}
}

func TestCopiesAreLimitedIfTheCRDPrunesProgress(t *testing.T) {
	t.Parallel()
	s := stagePartial(outcome.RecipientDeferred)
	st := &s.LastOutboxFor("hook").Status
	for _, want := range []v1alpha1.OutboxPhase{v1alpha1.OutboxPending, v1alpha1.OutboxDeadLettered} {
		st.Recipients = nil
		s.RunAttempt("a", "hook", stage.PartialResult(outcome.RecipientDeferred), 0)
		if st.Phase != want {
			t.Errorf("attempt %d: got %s, want %s", st.Attempts, st.Phase, want)
		}
	}
}

func TestProgressHidesTheAddressesOfASharedProvider(t *testing.T) {
	t.Parallel()
	s := stageOverdue(wrappers.MakeProvider("hook", "platform"))
	ob := s.LastOutboxFor("hook")
	ob.Spec.ProviderName = "platform/hook"
	st := outbox.RecordOutcome(ob, s.Provider("hook"), outbox.RunningAttempt{Number: 1, At: noon}, stage.PartialResult(outcome.RecipientDeferred), noon, noon)
	if len(st.Recipients) != 2 || strings.Contains(fmt.Sprint(st), "@") {
		t.Errorf("the status is %+v", st)
	}
}

func TestPartiallyDeliveredClearedDoesNotBlockCollection(t *testing.T) {
	t.Parallel()
	s := stagePartial(outcome.RecipientRejected).Reconcile().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	f := outbox.Facts{Outbox: s.LastOutboxFor("hook"), Item: s.Item, Provider: s.Provider("hook"), IsItemLive: true, Now: noon.AddDate(1, 0, 0)}
	f.Provider.Spec.OnEnd = v1alpha1.EndNotify
	f.Item.Status.Notifications = append(f.Item.Status.Notifications, v1alpha1.Intent{
		OutboxName: "cleared", ProviderName: "hook", Occurrence: 1, Transition: v1alpha1.TransitionCleared, Cleared: &v1alpha1.Clearing{},
		Phase: v1alpha1.NotificationDeadLettered, Reason: outcome.ReasonPartiallyDelivered,
	})
	if d := outbox.Decide(f); d.Action != outbox.Collect {
		t.Errorf("got %+v", d)
	}
}
