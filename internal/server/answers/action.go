// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Values of the form field "answer". The snooze values are in snoozeOptions.
const (
	actionAcknowledge = "have"
	actionRelease     = "release"
	actionComplete    = "done"
	actionAssign      = "assign"
	actionUndo        = "undo"
)

// maxClockSkew is how far a release is backdated, so that it applies at once on a controller whose clock is behind.
const maxClockSkew = time.Minute

// action is an acknowledgement, release, completion, snooze or undo that a user submitted through the form.
type action struct {
	actor actor
	// kind is one of the action constants or the value of a snoozeOption.
	kind string
	// name is what the user entered, which is not verified. note starts with it.
	name, note string
	// assignee is the text of the field that reassigns the item.
	assignee string
	// nextDate is the text of the field for the next due date, or nil if the form has none.
	nextDate *string
	zone     *time.Location
	// pageState is the state that the page showed when it was rendered at openedAt.
	pageState itemState
	openedAt  time.Time
	// receivedAt is when the server received the form.
	receivedAt time.Time
	// acknowledgeFor is how long an acknowledgement lasts.
	acknowledgeFor time.Duration
	// shouldConfirm is true if the user has to confirm an action that silences a due time. The page requests that with
	// a hidden field, so a script that posts only the seal and the action is not asked.
	shouldConfirm bool
}

// findSnoozeOption returns the selected snooze option. ok is false if the action is not a snooze.
func (a action) findSnoozeOption() (s snoozeOption, ok bool) {
	for _, s := range snoozeOptions {
		if s.value == a.kind {
			return s, true
		}
	}
	return snoozeOption{}, false
}

// isSupported reports whether the page knows the kind of the action.
func (a action) isSupported() bool {
	_, isSnooze := a.findSnoozeOption()
	return isSnooze || a.kind == actionAcknowledge || a.kind == actionRelease || a.kind == actionComplete || a.kind == actionUndo ||
		(a.kind == actionAssign && a.actor.user != nil)
}

// checkPreconditions returns the result of an action that needs no write, because it is already applied, no longer
// valid or not confirmed. It returns 0 if the action should be written. item is nil if it does not exist.
func (a action) checkPreconditions(item *v1alpha1.WorkItem) result {
	switch s := findScope(item, a.actor, a.receivedAt); {
	case s == scopeExpired:
		return resultLinkExpired
	case isLinkedItem(item, a.actor) && a.isApplied(item):
		return resultWritten
	case a.kind == actionUndo && canUndoCompletion(item, a.actor, a.receivedAt) && item.Generation == a.pageState.generation &&
		!apiutil.IsSnoozedAt(item, a.openedAt): // The page of a snoozed item offers to undo only the snooze.
		return 0
	case s == scopeObsolete, s == scopeComplete && a.kind != actionComplete && a.kind != actionUndo:
		return resultLinkObsolete
	}
	current := observeState(item, a.receivedAt)
	until, isSnooze := a.findSnoozeEnd(item)
	switch {
	case current.generation != a.pageState.generation,
		a.kind == actionAcknowledge && current.phase != a.pageState.phase,
		a.kind == actionRelease && !canRelease(item, a.actor, a.receivedAt),
		a.kind == actionUndo && !canUndoSnooze(item, a.actor, a.receivedAt),
		isSnooze && !lifecycle.CanSnooze(item, until, a.receivedAt):
		return resultItemChanged
	case isSnooze && a.shouldConfirm && lifecycle.PostponesDueTime(item, until, a.receivedAt):
		return resultUnconfirmed
	case a.kind == actionComplete:
		return a.checkCompletion(item)
	}
	return 0
}

func (a action) checkCompletion(item *v1alpha1.WorkItem) result {
	switch next, err := a.findNextDueTime(item); {
	case err != nil:
		return resultInvalidDate
	case next == nil && a.shouldConfirm && (apiutil.TimeOf(item.CurrentDueTime()).After(a.receivedAt) || lifecycle.HasRenewalInterval(item)):
		return resultUnconfirmed
	case a.hasNextDate() && a.shouldConfirm &&
		(lifecycle.WasJustRenewed(item, a.receivedAt) || next.After(a.receivedAt.AddDate(maxUnconfirmedYears, 0, 0))):
		return resultUnconfirmed
	}
	return 0
}

// findSnoozeEnd returns the end of the selected snooze. ok is false if the action is not a snooze.
func (a action) findSnoozeEnd(item *v1alpha1.WorkItem) (until time.Time, ok bool) {
	s, ok := a.findSnoozeOption()
	if !ok {
		return time.Time{}, false
	}
	return s.endTime(item, a.receivedAt, a.zone), true
}

// applyTo applies the action to an item.
func (a action) applyTo(item *v1alpha1.WorkItem) {
	change, current := lifecycle.Action{By: a.actor.by(), Note: a.note, Time: a.receivedAt}, observeState(item, a.receivedAt)
	period := lifecycle.Period{Phase: current.phase, Occurrence: current.occurrence}
	if user := (v1alpha1.LinkUser{Name: a.name, Recipient: findRecipient(item, a.actor)}); a.actor.user == nil && user != (v1alpha1.LinkUser{}) {
		change.LinkUser = &user
	}
	next, _ := a.findNextDueTime(item) // checkPreconditions has checked it.
	switch until, isSnooze := a.findSnoozeEnd(item); {
	case isSnooze:
		change.Snooze(item, period, &metav1.Time{Time: until})
	case a.kind == actionComplete && next != nil:
		change.Renew(item, next)
	case a.kind == actionComplete:
		change.Complete(item)
	case a.kind == actionUndo:
		undo(item, a.actor, change)
	case a.kind == actionRelease:
		release(item, a.actor, change)
		if a.actor.user != nil {
			change.Attribute(item, v1alpha1.ActionReopened)
		}
	case a.kind == actionAssign:
		change.Assign(item, a.assignee)
		change.Attribute(item, v1alpha1.ActionAssigned)
	default:
		change.Acknowledge(item, period, apiutil.Timestamp(a.receivedAt.Add(a.acknowledgeFor)))
	}
}

// isApplied reports whether this action has been applied to the item since the page was opened.
func (a action) isApplied(item *v1alpha1.WorkItem) bool {
	if item.Generation == a.pageState.generation {
		return false
	}
	isSinceOpened := func(t *metav1.Time) bool { return t != nil && !t.Time.Before(a.openedAt.Truncate(time.Second)) }
	if a.kind == actionComplete {
		completion := item.Spec.Completion
		return item.Spec.State == v1alpha1.StateCompleted && completion != nil && completion.By == a.actor.by() && completion.Note == a.note &&
			isSinceOpened(completion.Time) && a.matchesNextDate(item)
	}
	if last := item.Spec.LastAction; a.kind == actionUndo {
		return last != nil && last.Type == v1alpha1.ActionReopened && last.By == a.actor.by() && isSinceOpened(last.Time) &&
			!isSinceOpened(ptr.Deref(item.Spec.Completion, v1alpha1.Completion{}).Time)
	}
	if a.kind == actionAssign {
		return item.Spec.Assignee == a.assignee
	}
	if s, ok := a.findSnoozeOption(); ok {
		until, ack := item.Spec.SnoozedUntil, item.Spec.Acknowledgement
		hasNote := a.note == "" || (ack != nil && ack.By == a.actor.by() && ack.Note == a.note)
		return hasNote && until != nil &&
			!until.Time.Before(s.endTime(item, a.openedAt, a.zone)) && !until.After(s.endTime(item, a.receivedAt, a.zone))
	}
	t := item.Spec.Acknowledgement
	if a.kind == actionRelease {
		return (t == nil && a.actor.user != nil) || (t != nil && a.actor.canUndo(t.By) && t.Until != nil && !t.Until.After(a.receivedAt))
	}
	return t != nil && t.By == a.actor.by() && t.Note == a.note && (a.actor.user != nil || t.Occurrence == a.actor.Occurrence) &&
		t.Phase == a.pageState.phase && isSinceOpened(t.Time)
}
