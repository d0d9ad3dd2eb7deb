// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestMoveThatPrecededTheCompletionIsNoRenewalToUndo(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	applyObserved(t, item, rescheduleTo(15))
	applyObserved(t, item, completeDayTen)
	if result := apply(item, ada, action.Undo{What: v1alpha1.UndoneRenewal}); result.Refusal != action.NothingToUndo {
		t.Errorf("got %+v, want nothing to undo", result)
	}
}

func TestUndoingTheCompletionOfAFormerDueTimeKeepsTheMove(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	applyObserved(t, item, rescheduleTo(15))
	moved := deadline.CurrentDueTime(item)
	applyObserved(t, item, completeDayTen)
	applyObserved(t, item, action.Request{Action: action.Undo{What: v1alpha1.UndoneCompletion}})
	if item.Spec.Completion != nil || !deadline.CurrentDueTime(item).Equal(moved) {
		t.Errorf("got %+v, want no completion and the due time %v", item.Spec, moved)
	}
}

func TestUndoKeepsARenewalToALaterHourOfAWholeDay(t *testing.T) {
	t.Parallel()
	for _, mistake := range []action.Action{action.Complete{IsFinal: true}, action.Complete{}} {
		item := makeObservedItem()
		item.Spec.AllDay = true
		evening := inDays(10).Add(8 * time.Hour)
		applyObserved(t, item, action.Request{Action: action.Complete{Next: &action.Date{Time: evening}}})
		applyObserved(t, item, action.Request{Action: mistake, SeenDue: deadline.CurrentDueTime(item)})
		applyObserved(t, item, action.Request{Action: action.Reopen{}})
		records := item.Status.History.Deadlines.Ended
		if deadline.Of(item).Previous == nil || len(records) != 1 || !records[0].DueTime.Equal(inDays(10)) {
			t.Errorf("%#v: got %+v and the records %+v, want the completion of the morning", mistake, item.Spec, records)
		}
	}
}

func TestUndoRestoresNoSnoozeWithAMistypedYear(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	item.Spec.SnoozedUntil = inDays(45 * 365)
	applyObserved(t, item, action.Request{Action: action.Complete{}})
	applyObserved(t, item, action.Request{Action: action.Reopen{}})
	if item.Spec.SnoozedUntil != nil {
		t.Errorf("got a snooze until %s, want none", item.Spec.SnoozedUntil)
	}
}
