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

// applyObserved applies a request, before and after which the controller writes the status.
func applyObserved(t *testing.T, item *v1alpha1.WorkItem, request action.Request) {
	t.Helper()
	observe(item, now)
	request.Actor = ada
	request.Time = now
	result := action.Apply(item, request)
	if !result.IsChanged() {
		t.Fatalf("%#v gave %+v, want a change", request.Action, result)
	}
	item.Spec = *result.Spec
	observe(item, now)
}

func rescheduleTo(days int) action.Request {
	return action.Request{Action: action.Reschedule{To: action.Date{Time: inDays(days).Time}}}
}

var completeDayTen = action.Request{Action: action.Complete{}, SeenDue: inDays(10)}

func TestReopenKeepsAMoveThatPrecededTheCompletion(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	applyObserved(t, item, rescheduleTo(15))
	applyObserved(t, item, completeDayTen)
	applyObserved(t, item, action.Request{Action: action.Reopen{}})
	if d := deadline.Of(item); !d.Due.Equal(inDays(15)) || d.Previous != nil {
		t.Errorf("got %+v, want day 15 and no completion", d)
	}
}

func TestReschedulingDoesNotTurnAManifestsMoveIntoARenewal(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	item.Spec.Renewal = nil
	observe(item, now)
	renewed := item.DeepCopy()

	item.Spec.DueTime = inDays(15)
	applyObserved(t, item, completeDayTen)
	applyObserved(t, item, rescheduleTo(20))
	applyObserved(t, item, action.Request{Action: action.Complete{}})

	applyObserved(t, renewed, action.Request{Action: action.Complete{Next: &action.Date{Time: inDays(15).Time}}})
	renewed.Spec.DueTime = inDays(15)
	applyObserved(t, renewed, rescheduleTo(20))
	if result := apply(renewed, ada, action.Complete{}); !result.IsAlreadyApplied() {
		t.Errorf("got %+v after a real renewal, want no change", result)
	}
}

func TestRenewalStaysOneAfterItsCompletionIsTakenOver(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	item.Spec.Renewal = nil
	observe(item, now)
	deadline.Renew(item, inDays(15), deadline.Author{By: "bob", Time: now})
	applyObserved(t, item, action.Request{Action: action.Complete{TakeOver: true}, SeenDue: inDays(10)})
	applyObserved(t, item, rescheduleTo(20))
	if result := apply(item, ada, action.Complete{}); !result.IsAlreadyApplied() {
		t.Errorf("got %+v, want the next deadline to stay open", result)
	}
}

func TestSecondCompletionSucceedsAfterAMovePastTheInterval(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	item.Spec.Renewal = &v1alpha1.Renewal{Every: "1w", From: v1alpha1.RenewFromCompletion}
	applyObserved(t, item, rescheduleTo(15))
	applyObserved(t, item, completeDayTen)
	if result := apply(item, ada, action.Complete{}); !result.IsAlreadyApplied() {
		t.Errorf("got %+v, want no change and no refusal", result)
	}
}

func TestOldDateCompletesTheNextDeadlineAfterALateRecord(t *testing.T) {
	t.Parallel()
	item := makeItem(t, ada)
	item.Spec.Renewal = nil
	applyObserved(t, item, rescheduleTo(8))
	applyObserved(t, item, action.Request{Action: action.Complete{Next: &action.Date{Time: inDays(100).Time}}})
	applyObserved(t, item, rescheduleTo(99))
	applyObserved(t, item, completeDayTen)
	applyObserved(t, item, action.Request{Action: action.Complete{}, SeenDue: inDays(100)})
	if d := deadline.Of(item); !d.IsCompleted() {
		t.Errorf("got %+v, want day 99 to be completed", d)
	}
}

func TestManifestsDateAfterACompletionIsNoRenewal(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	item.Spec = *apply(item, ada, action.Complete{IsFinal: true}).Spec
	item.Spec.DueTime = inDays(375) // The controller sees both edits at once.
	applyObserved(t, item, rescheduleTo(380))
	if got := item.Status.History.Actions[1].Origin; got != v1alpha1.MovedByManifest {
		t.Errorf("the first move has the origin %q, want the manifest", got)
	}
	if result := apply(item, ada, action.Reopen{}); result.IsChanged() {
		t.Errorf("got %+v, want no return to the completed date", result.Spec)
	}
}

func TestReopenedDateIsUnfinishedAgain(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	applyObserved(t, item, action.Request{Action: action.Cancel{}})
	applyObserved(t, item, action.Request{Action: action.Reopen{}})
	item.Spec.DueTime = inDays(375)
	if result := apply(item, ada, action.Complete{}); result.Refusal != action.AmbiguousDeadline {
		t.Errorf("got %+v, want the question which date is meant", result)
	}
}

func TestActionsWithinOneSecondKeepTheirMeaningAndTheirTime(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	applyObserved(t, item, action.Request{Action: action.Complete{}})
	applyObserved(t, item, rescheduleTo(400))
	if got := deadline.Of(item).Origin; got != deadline.Moved {
		t.Errorf("got the origin %s, want a move", got)
	}

	// A commit overrides the move, and another one changes the date again or reverts that. The user then repeats the move.
	for _, days := range []int{20, 10} {
		item = makeObservedItem()
		applyObserved(t, item, rescheduleTo(400))
		item.Spec.DueTime = inDays(30)
		observe(item, now)
		item.Spec.DueTime = inDays(days)
		applyObserved(t, item, rescheduleTo(400))
		if !deadline.Of(item).Due.Equal(inDays(400)) || !item.Spec.Rescheduled.Time.Equal(inDays(0)) {
			t.Errorf("got %+v, want day 400 and the time of the action", item.Spec.Rescheduled)
		}
	}
}

func TestPatchedRenewalStaysOneIfAnActionFollowsAtOnce(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	deadline.Renew(item, inDays(375), deadline.Author{By: "bob", Time: inDays(-1).Time})
	item.Spec = *apply(item, ada, action.Assign{Assignee: "bob"}).Spec
	applyObserved(t, item, rescheduleTo(380))
	if got := action.FindUndoable(item, now); got != v1alpha1.UndoneRenewal {
		t.Errorf("a user can undo %q, want the renewal", got)
	}
}

func TestUsersDateReplacesARemovedOne(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	item.Spec.DueTime = nil
	applyObserved(t, item, rescheduleTo(200))
	applyObserved(t, item, action.Request{Action: action.Complete{}})
}

func TestOriginOutlastsItsAction(t *testing.T) {
	t.Parallel()
	renew := action.Request{Action: action.Complete{Next: &action.Date{Time: inDays(375).Time}}}
	cancel := action.Request{Action: action.Cancel{}}
	for name, tt := range map[string]struct {
		requests []action.Request
		want     deadline.Origin
	}{
		"renewed":             {[]action.Request{renew, cancel}, deadline.Renewed},
		"moved away and back": {[]action.Request{renew, rescheduleTo(400), rescheduleTo(375)}, deadline.Moved},
		"added later":         {[]action.Request{{Action: action.Complete{IsFinal: true}}, renew, cancel}, deadline.Renewed},
	} {
		item := makeObservedItem()
		for _, request := range tt.requests {
			applyObserved(t, item, request)
		}
		for i := range v1alpha1.MaxRecentActions + 1 {
			if got := deadline.Of(item).Origin; got != tt.want {
				t.Fatalf("%s: got the origin %s after %d other actions, want %s", name, got, i, tt.want)
			}
			action.RecordEdit(item, action.Request{Actor: ada, Time: now})
			observe(item, now)
		}
	}
}

func TestFormerDueTimeIsNoRenewalAfterAnUndo(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	for _, request := range []action.Request{rescheduleTo(15), {Action: action.Complete{}}, {Action: action.Reopen{}}, completeDayTen} {
		applyObserved(t, item, request)
	}
	if got := action.FindUndoable(item, now); got != v1alpha1.UndoneCompletion {
		t.Errorf("a user can undo %q, want the completion", got)
	}
}

func TestFirstActionsAreRecordedIfTheirClockIsBehind(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	item.Spec.DueTime = inDays(11)
	item.Generation++
	observe(item, now.Add(time.Minute))
	for _, a := range []action.Action{action.Snooze{Until: inDays(20)}, action.Cancel{}} {
		item.Spec = *apply(item, ada, a).Spec
	}
	observe(item, now.Add(time.Minute))
	if got := item.Status.History.Actions; len(got) != 3 || got[1].Type != v1alpha1.ActionSnoozed {
		t.Errorf("got the actions %+v, want the move, and ada's snooze and cancellation", got)
	}
}

func TestUnfinishedDateOfTheFirstRecordsIsKnown(t *testing.T) {
	t.Parallel()
	item := makeObservedItem()
	item.Spec.DueTime = inDays(375)
	observe(item, now)
	// The format 35298385 lacks these fields.
	h := item.Status.History
	h.Deadlines.UnfinishedDueTime = nil
	h.Deadlines.FormerDueTimes = nil
	for i := range h.Actions {
		h.Actions[i].Origin = ""
	}
	if result := apply(item, ada, action.Complete{}); result.Refusal != action.AmbiguousDeadline {
		t.Errorf("got %+v, want the question which date is meant", result)
	}

	item.Spec.DueTime = inDays(376)
	observe(item, now)
	if got := item.Status.History.Deadlines; !got.UnfinishedDueTime.Equal(inDays(10)) || len(got.FormerDueTimes) != 2 {
		t.Errorf("the next write stores %+v, want the first date as unfinished, and two former dates", got)
	}
}
