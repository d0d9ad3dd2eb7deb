// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

var now = time.Date(2027, time.January, 1, 9, 0, 0, 0, time.UTC)

var (
	ada  = action.User{Name: "ada"}
	link = action.Link{Provider: "mail"}
)

func inDays(days int) *metav1.Time { return &metav1.Time{Time: now.AddDate(0, 0, days)} }

// makeItem returns a yearly item that is due in ten days, after the actor has taken some actions.
func makeItem(t *testing.T, actor action.Actor, actions ...action.Action) *v1alpha1.WorkItem {
	t.Helper()
	item := &v1alpha1.WorkItem{}
	item.Spec = v1alpha1.WorkItemSpec{State: v1alpha1.StateActive, DueTime: inDays(10), Renewal: &v1alpha1.Renewal{Every: "1y"}}
	for _, a := range actions {
		result := apply(item, actor, a)
		if !result.IsChanged() {
			t.Fatalf("%#v changed nothing (refusal %q), want a change", a, result.Refusal)
		}
		item.Spec = *result.Spec
	}
	return item
}

func apply(item *v1alpha1.WorkItem, actor action.Actor, a action.Action) action.Result {
	return action.Apply(item, action.Request{Action: a, Actor: actor, Time: now})
}

func TestApplyLeavesTheItemAloneAndIsIdempotent(t *testing.T) {
	t.Parallel()
	for _, a := range []action.Action{
		action.Complete{},
		action.Complete{IsFinal: true},
		action.Complete{Next: &action.Date{Time: inDays(99).Time, IsDay: true}},
		action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0)},
		action.Snooze{Until: inDays(20)},
		action.Cancel{},
		action.Reschedule{To: action.Date{Time: inDays(5).Time}},
		action.Assign{Assignee: "bob"},
	} {
		item := makeItem(t, ada)
		apply(item, ada, a)
		if !equality.Semantic.DeepEqual(item, makeItem(t, ada)) {
			t.Errorf("%#v modified its argument: %+v", a, item.Spec)
		}
		if again := apply(makeItem(t, ada, a), ada, a); !again.IsAlreadyApplied() || len(again.Warnings) > 0 {
			t.Errorf("%#v: repeating it gave %+v, want that it is already applied", a, again)
		}
	}
}

func TestRequestForAnEarlierDueTimeNeverSilencesTheCurrentOne(t *testing.T) {
	t.Parallel()
	for _, a := range []action.Action{
		action.Complete{},
		action.Complete{IsFinal: true},
		action.Complete{Next: &action.Date{Time: inDays(99).Time}},
		action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0)},
		action.Snooze{Until: inDays(20)},
		action.Cancel{},
	} {
		item := makeItem(t, ada)
		if result := action.Apply(item, action.Request{Action: a, Actor: ada, SeenDue: inDays(9), Time: now}); result.IsChanged() {
			item.Spec = *result.Spec
		}
		if d := deadline.Of(item); !d.IsActive() || !d.AlertTime.Equal(inDays(10)) || item.Spec.Acknowledgement != nil {
			t.Errorf("%#v: got %+v, want an item that still alerts in ten days", a, item.Spec)
		}
	}
}

func TestLinkUndoesOnlyWhatALinkDid(t *testing.T) {
	t.Parallel()
	for what, a := range map[v1alpha1.Undone]action.Action{
		v1alpha1.UndoneCompletion:      action.Complete{IsFinal: true},
		v1alpha1.UndoneRenewal:         action.Complete{},
		v1alpha1.UndoneSnooze:          action.Snooze{Until: inDays(20)},
		v1alpha1.UndoneAcknowledgement: action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0)},
	} {
		undo := action.Undo{What: what}
		if got := apply(makeItem(t, ada, a), link, undo).Refusal; got != action.NotPermitted {
			t.Errorf("%s by a user: got the refusal %q, want NotPermitted", what, got)
		}
		if left := action.FindUndoable(makeItem(t, link, a, undo), now); left != v1alpha1.UndoneNothing {
			t.Errorf("%s by a link: after the undo, %s is left, want nothing", what, left)
		}
	}
}

func TestLinkCannotTakeTheActionsOfAUser(t *testing.T) {
	t.Parallel()
	for _, a := range []action.Action{action.Cancel{}, action.Reopen{}, action.Assign{}, action.Reschedule{}} {
		if got := apply(makeItem(t, ada), link, a).Refusal; got != action.NotPermitted {
			t.Errorf("%#v: got the refusal %q, want NotPermitted", a, got)
		}
	}
}

func TestOnlyAnAppliedStateCausesAWarning(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		operation  metav1.ManagedFieldsOperationType
		field      string
		action     action.Action
		shouldWarn bool
	}{
		"completed": {metav1.ManagedFieldsOperationApply, "state", action.Complete{IsFinal: true}, true},
		"cancelled": {metav1.ManagedFieldsOperationApply, "state", action.Cancel{}, true},
		"renewed":   {metav1.ManagedFieldsOperationApply, "state", action.Complete{}, false},
		"omitted":   {metav1.ManagedFieldsOperationApply, "title", action.Cancel{}, false},
		"defaulted": {metav1.ManagedFieldsOperationUpdate, "state", action.Cancel{}, false},
	} {
		item := makeItem(t, ada)
		fields := metav1.NewFieldsV1(`{"f:spec":{"f:` + tc.field + `":{}}}`)
		item.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "kustomize-controller", Operation: tc.operation, FieldsV1: fields}}
		if got := apply(item, ada, tc.action).HasWarning(action.ManifestSetsState); got != tc.shouldWarn {
			t.Errorf("%s: the warning is %t, want %t", name, got, tc.shouldWarn)
		}
	}
}
