// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestClearedOutOfOrderCausesOneRepeat(t *testing.T) {
	t.Parallel()
	start := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	accepted := httpcall.FromStatus(200)
	setState := func(state v1alpha1.WorkItemState) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) { item.Spec.State = state }
	}
	for name, tc := range map[string]struct {
		// change happens before the Cleared is reported.
		change             func(*v1alpha1.WorkItem)
		atOnce, afterHours int
	}{
		"overdue":   {change: func(*v1alpha1.WorkItem) {}, atOnce: 1, afterHours: 1},
		"completed": {change: setState(v1alpha1.StateCompleted)},
		"removed":   {change: func(item *v1alpha1.WorkItem) { item.Spec.Notify = nil }},
		"acknowledged": {
			change: func(item *v1alpha1.WorkItem) {
				until := &metav1.Time{Time: start.Add(time.Hour)}
				item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{UID: item.UID, Occurrence: 2, Phase: v1alpha1.PhaseOverdue, Until: until}
			},
			afterHours: 1,
		},
	} {
		hook := wrappers.MakeProvider("hook", "ops").Obj()
		hook.Spec.OnEnd = v1alpha1.EndNotify
		s := stage.New(start, wrappers.MakeWorkItem("renew", "ops").Due(start).Notify("hook").Obj(), hook)
		s.Reconcile().RunAttempt("a", "hook", accepted, time.Second).Reconcile()
		s.UpdateSpec(setState(v1alpha1.StateCompleted)).Reconcile()
		clearedName := s.LastOutboxFor("hook").Name
		s.AdvanceTime(time.Minute).UpdateSpec(setState(v1alpha1.StateActive)).Reconcile()
		s.RunAttempt("a", "hook", accepted, time.Second).AdvanceTime(time.Minute).Reconcile()

		cleared := s.Outbox(clearedName)
		sent := outbox.RecordOutcome(cleared, hook, outbox.RunningAttempt{Number: 1, At: s.Now}, accepted, s.Now, s.Now)
		cleared.Status = outbox.RecordOutOfOrder(sent)
		s.UpdateSpec(tc.change).Reconcile().Reconcile()
		if got := countRepeatOutboxes(s); got != tc.atOnce {
			t.Errorf("%s: got %d repeats at once, want %d", name, got, tc.atOnce)
		}
		s.AdvanceTime(2 * time.Hour).Reconcile().Reconcile()
		if got := countRepeatOutboxes(s); got != tc.afterHours {
			t.Errorf("%s: got %d repeats in the end, want %d", name, got, tc.afterHours)
		}
	}
}

func countRepeatOutboxes(s *stage.Stage) (count int) {
	for _, ob := range s.Outboxes {
		if ob.Spec.Transition == v1alpha1.TransitionRepeated {
			count++
		}
	}
	return count
}
