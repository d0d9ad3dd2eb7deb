// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// canUndoCompletion reports whether an actor can reopen an item. A signed-in user can undo any completion or
// cancellation, and a renewal that is still reversible. A link can undo only a completion or renewal that was made with
// a link, and for the due time that it was sent for. The caller checks that the link has not expired.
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
	// A link can end only a snooze that a link has set. spec.snoozedUntil has no author, so spec.lastAction has to name one.
	last := item.Spec.LastAction
	isAboutThisSnooze := last != nil && last.Until.Equal(item.Spec.SnoozedUntil)
	return isAboutThisSnooze && who.canUndoActionBy(last.By)
}

// undo ends the snooze of an item. If the item is not snoozed, it undoes the completion, renewal or cancellation.
func undo(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	if apiutil.IsSnoozedAt(item, change.Time) {
		endSnooze(item, who, change)
	} else {
		change.Reopen(item)
	}
	change.Attribute(item, v1alpha1.ActionReopened)
}

// endSnooze removes the snooze of an item. A snooze with a note has also written an acknowledgement with the same end.
// endSnooze releases that too, because it could keep the reminders paused.
func endSnooze(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	ack := item.Spec.Acknowledgement
	belongsToSnooze := ack != nil && ack.Until.Equal(item.Spec.SnoozedUntil)
	if belongsToSnooze && who.canUndoActionBy(ack.By) {
		release(item, who, change)
	}
	item.Spec.SnoozedUntil = nil
}

// release ends the item's acknowledgement. A link moves its end into the past, because the admission policy does not let
// a link remove it. A signed-in user removes it, because the board may not edit one that was written elsewhere.
func release(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	if who.isLink() {
		item.Spec.Acknowledgement.Until = apiutil.Timestamp(change.Time.Add(-maxClockSkew))
		return
	}
	item.Spec.Acknowledgement = nil
}
