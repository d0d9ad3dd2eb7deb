// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// applyObserved applies a request, before and after which the controller records the history.
func applyObserved(t *testing.T, item *v1alpha1.WorkItem, request action.Request) {
	t.Helper()
	item.Status.History = history.Of(item, now)
	request.Actor = ada
	request.Time = now
	result := action.Apply(item, request)
	if !result.IsChanged() {
		t.Fatalf("%#v gave %+v, want a change", request.Action, result)
	}
	item.Spec = *result.Spec
	item.Status.History = history.Of(item, now)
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
	item.Status.History = history.Of(item, now)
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
	item.Status.History = history.Of(item, now)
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
