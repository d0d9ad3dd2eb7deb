// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

func TestStoredActionsNameWhatTheyUndid(t *testing.T) {
	type record = v1alpha1.ActionRecord
	day := func(n int) *metav1.Time { return new(metav1.Date(2026, time.December, n, 9, 0, 0, 0, time.UTC)) }
	today, due, next := day(2), day(10), day(20)
	byUser := func(actionType v1alpha1.ActionType, due, until *metav1.Time) record {
		return record{Type: actionType, Time: today, RecordedTime: today, DueTime: due, Until: until}
	}
	var (
		acknowledge = byUser(v1alpha1.ActionAcknowledged, due, nil)
		complete    = byUser(v1alpha1.ActionCompleted, due, nil)
		cancel      = byUser(v1alpha1.ActionCancelled, due, nil)
		snooze      = byUser(v1alpha1.ActionSnoozed, due, day(12))
		reopen      = byUser(v1alpha1.ActionReopened, due, nil)
		reopenNext  = byUser(v1alpha1.ActionReopened, next, nil)
		moveOn      = record{Type: v1alpha1.ActionRescheduled, RecordedTime: today, DueTime: due, NewDueTime: next}
		moveBack    = record{Type: v1alpha1.ActionRescheduled, RecordedTime: today, DueTime: next, NewDueTime: due}
		reschedule  = record{Type: v1alpha1.ActionRescheduled, Time: today, RecordedTime: today, DueTime: next, NewDueTime: due}
		edit        = record{Type: v1alpha1.ActionReopened, RecordedTime: today, DueTime: due}
	)
	ahead := func(action record) record {
		action.Time = day(3)
		return action
	}
	const released = "Acknowledgement released"
	for name, c := range map[string]struct {
		actions []record
		want    []string
	}{
		"completion":               {[]record{acknowledge, snooze, complete, reopen}, []string{"Completion undone"}},
		"completion by a manifest": {[]record{complete, edit}, []string{"Completion undone"}},
		"cancellation":             {[]record{complete, cancel, reopen, reopen}, []string{"Cancellation undone", "Reopened"}},
		"renewal":                  {[]record{complete, moveOn, reopen, moveBack}, []string{"Renewal undone"}},
		"renewal, clock ahead":     {[]record{moveOn, ahead(complete), moveBack, ahead(reopen)}, []string{"Renewal undone"}},
		"completion after an undone renewal": {
			[]record{complete, moveOn, reopen, moveBack, complete, reopen}, []string{"Renewal undone", "Completion undone"},
		},
		"completion after a move":                   {[]record{moveOn, complete, reopenNext}, []string{"Completion undone"}},
		"repeated completion of a renewed due time": {[]record{complete, moveOn, complete, reopenNext}, []string{"Reopened"}},
		"completion after an undone renewal and a move": {
			[]record{complete, moveOn, reopen, moveBack, moveOn, complete, reopenNext}, []string{"Renewal undone", "Completion undone"},
		},
		"snooze of the next due time, then renewal": {
			[]record{complete, moveOn, byUser(v1alpha1.ActionSnoozed, next, day(25)), reopenNext, reopen, moveBack},
			[]string{"Snooze undone", "Renewal undone"},
		},
		"snooze, then acknowledgement": {[]record{acknowledge, snooze, reopen, reopen}, []string{"Snooze undone", released}},
		"acknowledgement during a snooze": {
			[]record{snooze, acknowledge, byUser(v1alpha1.ActionReopened, due, day(12)), reopen}, []string{released, "Snooze undone"},
		},
		"snooze that came with reopening": {
			[]record{complete, byUser(v1alpha1.ActionReopened, due, day(12)), reopen}, []string{"Completion undone", "Snooze undone"},
		},
		"acknowledgement after an ended snooze": {[]record{byUser(v1alpha1.ActionSnoozed, due, day(1)), acknowledge, reopen}, []string{released}},
		"acknowledgement after a move back":     {[]record{complete, moveOn, reschedule, acknowledge, reopen}, []string{released}},
		"acknowledgement of another due time":   {[]record{acknowledge, moveOn, reopenNext}, []string{"Reopened"}},
		"edit after an acknowledgement":         {[]record{acknowledge, edit}, []string{"Reopened"}},
		"no earlier record":                     {[]record{reopen}, []string{"Reopened"}},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			item := &v1alpha1.WorkItem{Status: v1alpha1.WorkItemStatus{History: &v1alpha1.History{Actions: c.actions}}}
			for _, action := range history.Stored(item).Actions {
				undone := action.Undone
				if action.Type == v1alpha1.ActionReopened {
					got = append(got, history.DescribeUndone(undone))
				} else if undone != v1alpha1.UndoneNothing {
					t.Errorf("%s undid %s, want nothing", action.Type, undone)
				}
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestReschedulingToACancelledDueTimeUndoesTheCancellation(t *testing.T) {
	day := func(n int) *metav1.Time { return new(metav1.Date(2026, time.December, n, 9, 0, 0, 0, time.UTC)) }
	item := &v1alpha1.WorkItem{Spec: v1alpha1.WorkItemSpec{
		State: v1alpha1.StateActive, DueTime: day(10),
		LastAction: &v1alpha1.LastAction{Type: v1alpha1.ActionRescheduled, By: "ada", Time: day(3), DueTime: day(10)},
	}}
	item.Status.Phase = v1alpha1.PhaseOpen
	item.Status.History = &v1alpha1.History{Observed: v1alpha1.ObservedSpec{DueTime: day(20)}, Actions: []v1alpha1.ActionRecord{
		{Type: v1alpha1.ActionCancelled, Time: day(1), RecordedTime: day(1), DueTime: day(10)},
		{Type: v1alpha1.ActionRescheduled, RecordedTime: day(2), DueTime: day(10), NewDueTime: day(20)},
	}}
	actions := history.Of(item, day(3).Time).Actions
	last := len(actions) - 1
	if actions[last].Undone != v1alpha1.UndoneCancellation || actions[last].By != "ada" {
		t.Errorf("the last action is %+v, want that ada undid the cancellation", actions[last])
	}
}
