// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

func TestSnoozeHidesOnlyADueTimeThatItsUserNeverSaw(t *testing.T) {
	t.Parallel()
	january := func(day int) *metav1.Time { return new(metav1.Date(2027, time.January, day, 9, 0, 0, 0, time.UTC)) }
	// The item is snoozed on the 5th until the 20th, and a manifest moves it on the 6th.
	for name, tc := range map[string]struct {
		due      int
		moves    []int
		isHidden bool
	}{
		"not moved":                       {10, nil, false},
		"moved into the snooze":           {30, []int{10}, true},
		"moved into the past":             {30, []int{2}, true},
		"snoozed until it is due":         {20, []int{10}, true},
		"moved into the snooze in steps":  {30, []int{25, 15, 14}, true},
		"moved to the end of the snooze":  {30, []int{20}, false},
		"moved back":                      {30, []int{10, 30}, false},
		"missed and given a future date":  {1, []int{10}, true},
		"missed and moved past its end":   {1, []int{21}, false},
		"missed and corrected":            {1, []int{2}, false},
		"knowingly snoozed past its date": {12, []int{10}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			item := &v1alpha1.WorkItem{Spec: v1alpha1.WorkItemSpec{State: v1alpha1.StateActive, DueTime: january(tc.due)}}
			expect := func(when string, day int, want bool) {
				t.Helper()
				if _, got := history.FindMoveAfterSnoozing(item, january(day).Time); got != want {
					t.Errorf("%s: got %t, want %t", when, got, want)
				}
			}
			deadline.SetSnooze(item, january(20))
			deadline.Attribute(item, v1alpha1.ActionSnoozed, deadline.Author{By: "ada", Time: january(5).Time})
			snooze := item.Spec.LastAction
			item.Status.History = history.Of(item, january(5).Time)
			item.Spec.LastAction = nil // A later assignment would replace it.
			for _, day := range tc.moves {
				item.Spec.DueTime = january(day)
				item.Status.History = history.Of(item, january(6).Time)
			}
			expect("after the move", 6, tc.isHidden)
			expect("after the new due time", 19, tc.isHidden)
			expect("after the snooze", 20, false)

			recorded := item.Status.History
			item.Status.History = nil
			item.Spec.LastAction = snooze
			expect("after a restore without the status", 19, tc.isHidden)

			item.Status.History = recorded
			deadline.SetSnooze(item, january(21))
			expect("after another snooze", 7, false)
		})
	}
}

// The manifest has moved the item after its first completion, and the second one is only spec.state. a163f13e stores the same
// history if it applies a lapsed completion again, but that one had no record.
func TestSecondCompletionCountsUnlessTheFirstMayHaveLapsed(t *testing.T) {
	t.Parallel()
	march := func(year int) *metav1.Time { return new(metav1.Date(year, time.March, 1, 9, 0, 0, 0, time.UTC)) }
	for name, tc := range map[string]struct {
		first    v1alpha1.ActionRecord
		isSilent bool
	}{
		"with a time": {v1alpha1.ActionRecord{Time: march(2026)}, false},
		"with a user": {v1alpha1.ActionRecord{By: "ada"}, false},
		"with a note": {v1alpha1.ActionRecord{Note: "filed"}, false},
		"anonymous":   {v1alpha1.ActionRecord{}, true},
	} {
		first := tc.first
		first.Type = v1alpha1.ActionCompleted
		first.DueTime = march(2026)
		first.RecordedTime = march(2026)
		moved := new(metav1.Date(2026, time.April, 1, 9, 0, 0, 0, time.UTC))
		now := new(metav1.Date(2027, time.February, 1, 9, 0, 0, 0, time.UTC))
		item := &v1alpha1.WorkItem{Spec: v1alpha1.WorkItemSpec{State: v1alpha1.StateCompleted, DueTime: march(2027)}}
		item.Status.Phase = v1alpha1.PhaseCompleted
		item.Status.History = &v1alpha1.History{Observed: v1alpha1.ObservedSpec{DueTime: march(2027)}, Actions: []v1alpha1.ActionRecord{
			first,
			{Type: v1alpha1.ActionRescheduled, DueTime: march(2026), NewDueTime: march(2027), RecordedTime: moved},
			{Type: v1alpha1.ActionCompleted, DueTime: march(2027), RecordedTime: now},
		}}
		if _, got := history.FindMoveAfterFinishing(item, now.Time); got != tc.isSilent {
			t.Errorf("a first completion %s: silent is %t, want %t", name, got, tc.isSilent)
		}
	}
}
