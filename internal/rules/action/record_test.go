// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// observe writes an item's status as the controller does.
func observe(item *v1alpha1.WorkItem, at time.Time) {
	if plan := lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: at}, lifecycle.Evaluate(item, nil, at)); plan.ShouldWrite {
		item.Status = plan.Status
	}
}

// dropRecords removes what no format up to bccaab6f has.
func dropRecords(item *v1alpha1.WorkItem) {
	item.Status.History.Deadlines = nil
	item.Status.History.Observed.Priority = ""
}

func makeObservedItem() *v1alpha1.WorkItem {
	item := &v1alpha1.WorkItem{UID: "uid", Generation: 1, CreationTimestamp: *inDays(0)}
	item.Spec = v1alpha1.WorkItemSpec{State: v1alpha1.StateActive, DueTime: inDays(10), Renewal: &v1alpha1.Renewal{Every: "1y"}}
	observe(item, now)
	return item
}

// take applies an action with a note, and reports whether it has changed the item.
func take(item *v1alpha1.WorkItem, actor action.Actor, a action.Action, note string, at time.Time) bool {
	result := action.Apply(item, action.Request{Action: a, Actor: actor, SeenDue: deadline.CurrentDueTime(item), Note: note, Time: at})
	if result.IsChanged() {
		item.Spec = *result.Spec
		item.Generation++
	}
	return result.IsChanged()
}

func listNotes(item *v1alpha1.WorkItem) []string {
	var notes []string
	for _, record := range item.Status.History.Actions {
		if record.Note != "" {
			notes = append(notes, record.Note)
		}
	}
	return notes
}

var drawAction = rapid.SampledFrom([]action.Action{
	action.Complete{},
	action.Complete{IsFinal: true},
	action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0), TakeOver: true},
	action.Snooze{Until: inDays(20)},
	action.Snooze{Until: inDays(900)},
	action.Cancel{},
	action.Reschedule{To: action.Date{Time: inDays(10).Time}},
	action.Reschedule{To: action.Date{Time: inDays(800).Time}},
	action.Assign{Assignee: "bob"},
	action.Assign{},
	action.Reopen{},
	action.Undo{What: v1alpha1.UndoneAcknowledgement},
	action.Undo{What: v1alpha1.UndoneRenewal},
})

func TestHistoryDoesNotDependOnWhenTheControllerRuns(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		prompt, paused := makeObservedItem(), makeObservedItem()
		var notes []string
		at := now
		for i := range rapid.IntRange(1, v1alpha1.MaxRecentActions).Draw(t, "actions") {
			at = at.Add(time.Minute)
			note := fmt.Sprint("note ", i)
			actor := rapid.SampledFrom([]action.Actor{ada, link}).Draw(t, "actor")
			if take(prompt, actor, drawAction.Draw(t, "action"), note, at) {
				notes = append(notes, note)
			}
			observe(prompt, at)
			paused.Spec = *prompt.Spec.DeepCopy()
			paused.Generation = prompt.Generation
			if rapid.IntRange(0, 3).Draw(t, "pause") == 0 {
				observe(paused, at)
			}
		}
		observe(paused, at)
		if diff := cmp.Diff(notes, listNotes(prompt)); diff != "" {
			t.Errorf("the notes in the history (-want +got):\n%s", diff)
		}
		ignoreTime := cmpopts.IgnoreFields(v1alpha1.ActionRecord{}, "RecordedTime")
		if diff := cmp.Diff(prompt.Status.History.Actions, paused.Status.History.Actions, ignoreTime); diff != "" {
			t.Errorf("the history (-prompt +paused):\n%s", diff)
		}
	})
}

func TestHistoryShowsTheActionsThatLeftTheListUnobserved(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	const missed = 3
	for i := range v1alpha1.MaxRecentActions + missed {
		take(item, ada, action.Assign{Assignee: fmt.Sprint("owner ", i)}, fmt.Sprint(i), now)
	}
	observe(item, now)
	h := item.Status.History
	if len(h.Actions) != v1alpha1.MaxRecentActions || h.Actions[0].MissedBefore != missed || history.CountMissed(h) != missed {
		t.Errorf("got %+v, want the last 16 actions after a gap of %d", h.Actions, missed)
	}
}

func TestManifestThatRevertsAnUnobservedActionIsRecorded(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	take(item, ada, action.Assign{Assignee: "bob"}, "", now)
	take(item, ada, action.Cancel{}, "", now)
	item.Spec.Assignee = ""
	item.Spec.State = v1alpha1.StateActive
	observe(item, now)
	var got []string
	for _, record := range item.Status.History.Actions {
		got = append(got, string(record.Type)+" "+record.By)
	}
	if want := []string{"Assigned ada", "Cancelled ada", "Assigned ", "Reopened "}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEachActionIsRecordedOnce(t *testing.T) {
	t.Parallel()
	for name, disturb := range map[string]func(*v1alpha1.WorkItem){
		"a163f13e has written the status": func(item *v1alpha1.WorkItem) {
			item.Status.History.Observed.ActionNumber = 0
			dropRecords(item)
		},
		"the list was removed": func(item *v1alpha1.WorkItem) { item.Spec.RecentActions = nil },
		"the list was removed, and that was observed": func(item *v1alpha1.WorkItem) {
			item.Spec.RecentActions = nil
			item.Generation++
			observe(item, now)
		},
		"the item was restored without its status": func(item *v1alpha1.WorkItem) { item.Status = v1alpha1.WorkItemStatus{} },
	} {
		item := makeObservedItem()
		take(item, ada, action.Complete{}, "renewed", now)
		take(item, ada, action.Assign{Assignee: "bob"}, "assigned", now)
		observe(item, now)
		disturb(item)
		later := now.Add(time.Minute)
		take(item, ada, action.Cancel{}, "cancelled", later)
		observe(item, later)
		h := item.Status.History
		if got := listNotes(item); !slices.Equal(got, []string{"renewed", "assigned", "cancelled"}) || len(h.Actions) != 4 || history.CountMissed(h) > 0 {
			t.Errorf("after %s: got %+v, want three actions and the renewal's move", name, h.Actions)
		}
	}
}

func TestEditThatA163f13eCouldNotSeeIsRecordedLater(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	action.RecordEdit(item, action.Request{Actor: ada, Note: "edited", Time: now})
	take(item, ada, action.Assign{Assignee: "bob"}, "assigned", now)
	records := item.Spec.RecentActions
	item.Spec.RecentActions = nil
	observe(item, now.Add(time.Minute))
	dropRecords(item)
	item.Spec.RecentActions = records
	for range 2 {
		item.Generation++
		observe(item, now.Add(time.Hour))
	}
	if got := listNotes(item); !slices.Equal(got, []string{"assigned", "edited"}) || len(item.Status.History.Actions) != 2 {
		t.Errorf("got %+v, want each action once", item.Status.History.Actions)
	}
}

func TestMoveWithoutARecordKeepsItsUserBeforeAnotherAction(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	take(item, ada, rescheduleTo(30).Action, "moved", now)
	item.Spec.RecentActions = nil // As the plugin of a163f13e writes it.
	take(item, ada, action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0)}, "acknowledged", now)
	observe(item, now)
	if got := listNotes(item); !slices.Equal(got, []string{"moved", "acknowledged"}) || len(item.Status.History.Actions) != 2 {
		t.Errorf("got %+v, want each action once, with its note", item.Status.History.Actions)
	}
}
