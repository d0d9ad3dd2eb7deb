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
