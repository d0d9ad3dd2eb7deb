// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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
	switch a.kind {
	case actionAcknowledge, actionRelease, actionComplete, actionUndo:
		return true
	case actionAssign:
		return a.actor.user != nil // A link cannot reassign an item.
	}
	_, isSnooze := a.findSnoozeOption()
	return isSnooze
}

// checkPreconditions returns the result of an action that needs no write, because it is already applied, no longer
// valid or not confirmed. Otherwise it returns resultNeedsWrite. item is nil if it does not exist.
func (a action) checkPreconditions(item *v1alpha1.WorkItem) result {
	permitted := findScope(item, a.actor, a.receivedAt)
	if permitted == scopeExpired {
		return resultLinkExpired
	}
	if isLinkedItem(item, a.actor) && a.isApplied(item) {
		return resultWritten // The form was resubmitted, or the response to an earlier patch was lost.
	}
	if a.isUndoOfCompletion(item) {
		return resultNeedsWrite // The check below would reject this, because a completed item has scopeObsolete.
	}
	if permitted == scopeObsolete {
		return resultLinkObsolete
	}
	if permitted == scopeComplete && a.kind != actionComplete && a.kind != actionUndo {
		return resultLinkObsolete
	}

	current := observeState(item, a.receivedAt)
	if current.generation != a.pageState.generation {
		return resultItemChanged
	}
	// The passing of time changes an item without changing its generation: it becomes overdue, or its acknowledgement or
	// snooze ends.
	switch a.kind {
	case actionAcknowledge:
		if current.phase != a.pageState.phase {
			return resultItemChanged
		}
	case actionRelease:
		if !canRelease(item, a.actor, a.receivedAt) {
			return resultItemChanged
		}
	case actionUndo:
		if !canUndoSnooze(item, a.actor, a.receivedAt) {
			return resultItemChanged
		}
	case actionComplete:
		return a.checkCompletion(item)
	}
	if until, isSnooze := a.findSnoozeEnd(item); isSnooze {
		return a.checkSnooze(item, until)
	}
	return resultNeedsWrite
}

// isUndoOfCompletion reports whether the action reopens an item that has not changed since the page was opened.
func (a action) isUndoOfCompletion(item *v1alpha1.WorkItem) bool {
	if a.kind != actionUndo || !canUndoCompletion(item, a.actor, a.receivedAt) {
		return false
	}
	if item.Generation != a.pageState.generation {
		return false
	}
	// The page of a snoozed item offers to undo only the snooze, even if that has ended by the time the form arrives.
	return !apiutil.IsSnoozedAt(item, a.openedAt)
}

func (a action) checkSnooze(item *v1alpha1.WorkItem, until time.Time) result {
	if !lifecycle.CanSnooze(item, until, a.receivedAt) {
		return resultItemChanged
	}
	if a.shouldConfirm && lifecycle.PostponesDueTime(item, until, a.receivedAt) {
		return resultUnconfirmed
	}
	return resultNeedsWrite
}

func (a action) checkCompletion(item *v1alpha1.WorkItem) result {
	next, err := a.findNextDueTime(item)
	if err != nil {
		return resultInvalidDate
	}
	if !a.shouldConfirm {
		return resultNeedsWrite
	}
	if next == nil { // The completion ends all notifications for the item.
		isEarly := apiutil.TimeOf(item.CurrentDueTime()).After(a.receivedAt)
		if isEarly || lifecycle.HasRenewalInterval(item) {
			return resultUnconfirmed
		}
	}
	if a.hasNextDate() {
		isFarAhead := next.After(a.receivedAt.AddDate(maxUnconfirmedYears, 0, 0))
		if isFarAhead || lifecycle.WasJustRenewed(item, a.receivedAt) {
			return resultUnconfirmed
		}
	}
	return resultNeedsWrite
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
	current := observeState(item, a.receivedAt)
	period := lifecycle.Period{Phase: current.phase, Occurrence: current.occurrence}
	change := lifecycle.Action{By: a.actor.by(), Note: a.note, Time: a.receivedAt}
	if a.actor.user == nil {
		linkUser := v1alpha1.LinkUser{Name: a.name, Recipient: findRecipient(item, a.actor)}
		if linkUser != (v1alpha1.LinkUser{}) {
			change.LinkUser = &linkUser
		}
	}
	if until, isSnooze := a.findSnoozeEnd(item); isSnooze {
		change.Snooze(item, period, &metav1.Time{Time: until})
		return
	}
	switch a.kind {
	case actionComplete:
		next, _ := a.findNextDueTime(item) // checkPreconditions has checked it.
		if next != nil {
			change.Renew(item, next)
		} else {
			change.Complete(item)
		}
	case actionUndo:
		undo(item, a.actor, change)
	case actionRelease:
		release(item, a.actor, change)
		if a.actor.user != nil {
			change.Attribute(item, v1alpha1.ActionReopened)
		}
	case actionAssign:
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
	switch a.kind {
	case actionComplete:
		return a.isCompletionApplied(item)
	case actionUndo:
		return a.isUndoApplied(item)
	case actionAssign:
		return item.Spec.Assignee == a.assignee
	case actionRelease:
		return a.isReleaseApplied(item)
	}
	if option, isSnooze := a.findSnoozeOption(); isSnooze {
		return a.isSnoozeApplied(item, option)
	}
	return a.isAcknowledgementApplied(item)
}

// isSinceOpened reports whether t is set, and is not before the second in which the page was opened.
func (a action) isSinceOpened(t *metav1.Time) bool {
	return t != nil && !t.Time.Before(a.openedAt.Truncate(time.Second))
}

func (a action) isCompletionApplied(item *v1alpha1.WorkItem) bool {
	completion := item.Spec.Completion
	if item.Spec.State != v1alpha1.StateCompleted || completion == nil {
		return false
	}
	if completion.By != a.actor.by() || completion.Note != a.note {
		return false
	}
	return a.isSinceOpened(completion.Time) && a.matchesNextDate(item)
}

func (a action) isUndoApplied(item *v1alpha1.WorkItem) bool {
	last := item.Spec.LastAction
	if last == nil || last.Type != v1alpha1.ActionReopened {
		return false
	}
	if last.By != a.actor.by() || !a.isSinceOpened(last.Time) {
		return false
	}
	completion := item.Spec.Completion
	wasCompletedAgain := completion != nil && a.isSinceOpened(completion.Time)
	return !wasCompletedAgain
}

func (a action) isReleaseApplied(item *v1alpha1.WorkItem) bool {
	ack := item.Spec.Acknowledgement
	if ack == nil {
		return a.actor.user != nil // A user removes the acknowledgement, whereas a link shortens it.
	}
	hasEnded := ack.Until != nil && !ack.Until.After(a.receivedAt)
	return a.actor.canUndo(ack.By) && hasEnded
}

func (a action) isSnoozeApplied(item *v1alpha1.WorkItem, option snoozeOption) bool {
	until := item.Spec.SnoozedUntil
	if until == nil {
		return false
	}
	if a.note != "" { // A snooze stores its note in the acknowledgement.
		ack := item.Spec.Acknowledgement
		if ack == nil || ack.By != a.actor.by() || ack.Note != a.note {
			return false
		}
	}
	// The form was first submitted at some time between openedAt and receivedAt, and the snooze counts from then.
	earliest := option.endTime(item, a.openedAt, a.zone)
	latest := option.endTime(item, a.receivedAt, a.zone)
	return !until.Time.Before(earliest) && !until.After(latest)
}

func (a action) isAcknowledgementApplied(item *v1alpha1.WorkItem) bool {
	ack := item.Spec.Acknowledgement
	if ack == nil || ack.By != a.actor.by() || ack.Note != a.note {
		return false
	}
	if a.actor.user == nil && ack.Occurrence != a.actor.Occurrence {
		return false // A link belongs to one occurrence.
	}
	return ack.Phase == a.pageState.phase && a.isSinceOpened(ack.Time)
}
