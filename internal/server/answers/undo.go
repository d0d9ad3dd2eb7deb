// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// canUndoCompletion reports whether a user, or a link that has not expired, can reopen an item.
func canUndoCompletion(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	if !isLinkedItem(item, who) {
		return false
	}
	if who.user != nil {
		return !lifecycle.IsActive(item) || lifecycle.CanUndoRenewal(item, now)
	}
	if item.Spec.Completion == nil || !who.canUndo(item.Spec.Completion.By) {
		return false // The item was not completed with a link.
	}
	if isLinkedRenewal(item, who) {
		return lifecycle.CanUndoRenewal(item, now)
	}
	return item.Wanted() == v1alpha1.StateCompleted && isLinkedDueTime(item, who, now)
}

// canUndoSnooze reports whether an actor can end the snooze of an item.
func canUndoSnooze(item *v1alpha1.WorkItem, who actor, now time.Time) bool {
	if findScope(item, who, now) < scopeComplete || !apiutil.IsSnoozedAt(item, now) {
		return false
	}
	if who.user != nil {
		return true
	}
	// A link ends only a snooze that a link has set. The last action shows that if it has the end of the current snooze.
	last := item.Spec.LastAction
	return last != nil && who.canUndo(last.By) && last.Until.Equal(item.Spec.SnoozedUntil)
}

// undo ends the snooze of an item, with the acknowledgement that holds its note, or else undoes the completion.
func undo(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	if apiutil.IsSnoozedAt(item, change.Time) {
		if ack := item.Spec.Acknowledgement; ack != nil && who.canUndo(ack.By) && ack.Until.Equal(item.Spec.SnoozedUntil) {
			release(item, who, change)
		}
		item.Spec.SnoozedUntil = nil
	} else {
		change.Reopen(item)
	}
	change.Attribute(item, v1alpha1.ActionReopened)
}

// release ends an acknowledgement. The admission policy lets a link only shorten it, and the board only remove it.
func release(item *v1alpha1.WorkItem, who actor, change lifecycle.Action) {
	if who.user == nil {
		item.Spec.Acknowledgement.Until = apiutil.Timestamp(change.Time.Add(-maxClockSkew))
		return
	}
	item.Spec.Acknowledgement = nil
}
