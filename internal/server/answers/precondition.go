// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// checkPreconditions returns resultNeedsWrite if the action has to be written to the item. Any other result gives the
// reason not to write it. item is nil if the WorkItem does not exist.
func (a action) checkPreconditions(item *v1alpha1.WorkItem) result {
	actorScope := findScope(item, a.actor, a.receivedAt)
	if actorScope == scopeExpired {
		return resultLinkExpired
	}

	// canSubmit rejects every action on a completed item. A resubmitted completion and the undo of a completion must
	// still succeed, so handle both first.
	if a.actor.hasGrantFor(item) && a.isApplied(item) {
		return resultWritten // The form was resubmitted, or the response to an earlier patch was lost.
	}
	if a.isUndoOfCompletion(item) {
		return resultNeedsWrite
	}

	if !actorScope.canSubmit(a.kind) {
		return resultLinkObsolete // A missing item always ends here or earlier, so item is not nil below.
	}
	if item.Generation != a.pageState.generation {
		return resultItemChanged
	}
	return a.checkKind(item)
}

// checkKind runs the checks that depend on the kind of the action. The spec is still the one that the page showed, but
// time has passed: the item may have become overdue, or its acknowledgement or snooze may have ended.
func (a action) checkKind(item *v1alpha1.WorkItem) result {
	if until, isSnooze := a.findSnoozeEnd(item); isSnooze {
		return a.checkSnooze(item, until)
	}
	switch a.kind {
	case actionComplete:
		return a.checkCompletion(item)
	case actionAcknowledge:
		// If the item became overdue after the page was opened, the acknowledgement would pause an escalation that the user
		// has not seen.
		if observeState(item, a.receivedAt).phase != a.pageState.phase {
			return resultItemChanged
		}
	case actionRelease:
		if !canRelease(item, a.actor, a.receivedAt) {
			return resultItemChanged
		}
	case actionUndo: // Only a snooze is left to undo here; checkPreconditions handles completions.
		if !canUndoSnooze(item, a.actor, a.receivedAt) {
			return resultItemChanged
		}
	}
	return resultNeedsWrite
}

// isUndoOfCompletion reports whether the action is a valid request to reopen the item. The buttons that reopen an item and
// that end a snooze both send actionUndo, so the state that the page showed decides which one the user pressed.
func (a action) isUndoOfCompletion(item *v1alpha1.WorkItem) bool {
	if a.kind != actionUndo || !canUndoCompletion(item, a.actor, a.receivedAt) {
		return false
	}
	if item.Generation != a.pageState.generation {
		return false // The spec has changed, so the user may not have seen the current completion.
	}
	// Suppose that a renewed item was snoozed when the page was opened, and the snooze has ended since. The user wanted to
	// undo the snooze, so the renewal must stay.
	return !apiutil.IsSnoozedAt(item, a.openedAt)
}

// checkSnooze rejects a snooze that would have no effect. It asks for confirmation if the item is not due yet and the
// snooze ends after the due time, because that delays the overdue notification.
func (a action) checkSnooze(item *v1alpha1.WorkItem, until time.Time) result {
	if !lifecycle.CanSnooze(item, until, a.receivedAt) {
		return resultItemChanged // The item may be unchanged. describeConflict then explains that the snooze is too short.
	}
	if a.shouldConfirm && lifecycle.PostponesDueTime(item, until, a.receivedAt) {
		return resultUnconfirmed
	}
	return resultNeedsWrite
}

// checkCompletion rejects an invalid next due date, and asks for confirmation if the completion looks like a mistake.
func (a action) checkCompletion(item *v1alpha1.WorkItem) result {
	nextDue, err := a.findNextDueTime(item)
	if err != nil {
		return resultInvalidDate
	}
	if a.shouldConfirm && a.isLikelyMistake(item, nextDue) {
		return resultUnconfirmed
	}
	return resultNeedsWrite
}

// isLikelyMistake reports whether a completion would silence notifications that the user probably still wants. nextDue
// is the due time that follows the completion, or nil if there is none.
func (a action) isLikelyMistake(item *v1alpha1.WorkItem, nextDue *metav1.Time) bool {
	if nextDue == nil {
		// Without a next due time, the item stops notifying. The user may not expect that if the item is not due yet, or if
		// the item is normally renewed.
		isEarly := apiutil.TimeOf(item.CurrentDueTime()).After(a.receivedAt)
		return isEarly || deadline.HasRenewalInterval(item)
	}
	if !a.hasNextDate() {
		return false // nextDue comes from spec.renewal, not from the user.
	}
	// The user may have mistyped the year, or may be repeating a renewal that another user has just recorded.
	isFarAhead := nextDue.After(a.receivedAt.AddDate(maxUnconfirmedYears, 0, 0))
	return isFarAhead || lifecycle.WasJustRenewed(item, a.receivedAt)
}
