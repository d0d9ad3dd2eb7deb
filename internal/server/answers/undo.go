// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// canUndoCompletion reports whether an actor can reopen an item. A signed-in user can undo any completion or cancellation.
// A link can undo only a completion that was made with a link, and only for the due time that the link was sent for. Both
// can undo a renewal only while lifecycle.CanUndoRenewal allows it.
//
// The caller must check that the link has not expired.
func canUndoCompletion(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	if !who.hasGrantFor(item) {
		return false
	}
	if who.isUser() {
		return !lifecycle.IsActive(item) || lifecycle.CanUndoRenewal(item, now)
	}

	completion := item.Spec.Completion
	if completion == nil || !who.canUndoActionBy(completion.By) {
		return false
	}
	if isLinkedRenewal(item, who) {
		return lifecycle.CanUndoRenewal(item, now)
	}
	// Unlike spec.state, Wanted is not Completed if the item has a due time after the completed one.
	return item.Wanted() == v1alpha1.StateCompleted && isLinkedDueTime(item, who, now)
}

// canUndoSnooze reports whether the item is snoozed and the actor can end the snooze.
func canUndoSnooze(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	if !findScope(item, who, now).canSubmit(actionUndo) {
		return false
	}
	if !apiutil.IsSnoozedAt(item, now) {
		return false
	}
	if who.isUser() {
		return true
	}
	// A link can end only a snooze that was set with a link. spec.snoozedUntil does not record who set it, so take the
	// author from spec.lastAction, provided that the last action has the same end as the snooze.
	last := item.Spec.LastAction
	isAboutThisSnooze := last != nil && last.Until.Equal(item.Spec.SnoozedUntil)
	return isAboutThisSnooze && who.canUndoActionBy(last.By)
}

// undo ends the snooze of an item. If the item is not snoozed, it undoes the completion, renewal or cancellation.
// It records the actor in spec.lastAction. The action type Reopened stands for any undo, including that of a snooze.
func undo(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	if apiutil.IsSnoozedAt(item, change.Time) {
		endSnooze(item, who, change)
	} else {
		change.Reopen(item)
	}
	change.Attribute(item, v1alpha1.ActionReopened)
}

// endSnooze removes the snooze of an item. A snooze with a note stores the note in an acknowledgement that ends when the
// snooze does. endSnooze releases that acknowledgement too, or the reminders could stay paused.
func endSnooze(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	ack := item.Spec.Acknowledgement
	belongsToSnooze := ack != nil && ack.Until.Equal(item.Spec.SnoozedUntil)
	if belongsToSnooze && who.canUndoActionBy(ack.By) {
		release(item, who, change)
	}
	item.Spec.SnoozedUntil = nil
}

// release ends the item's acknowledgement, in the way that the actor's admission policy permits. The answer page may not
// remove an acknowledgement, so a link moves the acknowledgement's end into the past. The board may not edit an
// acknowledgement that was written elsewhere, so a signed-in user removes it.
func release(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	if who.isLink() {
		item.Spec.Acknowledgement.Until = apiutil.Timestamp(change.Time.Add(-maxClockSkew))
		return
	}
	item.Spec.Acknowledgement = nil
}
