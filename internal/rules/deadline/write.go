// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// The functions in this file modify an item's spec in place. They do not check whether the change is allowed or wise.
// None of them writes spec.dueTime or spec.dueDate, because a manifest may own it.

// Author is who changes a deadline, when and why.
type Author struct {
	By, Note string
	// LinkUser is set only by the answer page.
	LinkUser *v1alpha1.LinkUser
	Time     time.Time
}

// Complete completes an item for the given due time. If the item has since moved to a later due time, it stays active.
func Complete(item *v1alpha1.WorkItem, due *metav1.Time, a Author) {
	switch {
	case !isRescheduled(item):
		// spec.dueTime applies. Any spec.rescheduled is a leftover that a change of spec.dueTime has overridden.
		item.Spec.Rescheduled = nil
	case due.Before(CurrentDueTime(item)):
		// The user completes January after the item was rescheduled to July. This is stored like a renewal from January to
		// July, whose spec.rescheduled is not older than the completion, so the time is updated.
		item.Spec.Rescheduled.Time = apiutil.Timestamp(a.Time)
	case isOverridden(item):
		// The item was renewed from January to July. A manifest then changed spec.dueTime to December of the year before.
		// Such a change normally overrides July, but is ignored as long as spec.completion names January. The code below
		// replaces that completion, so July is set anew to stay in effect.
		moveTo(item, CurrentDueTime(item), a.Time)
	}
	item.Spec.State = v1alpha1.StateCompleted
	item.Spec.Completion = &v1alpha1.Completion{By: a.By, LinkUser: a.LinkUser, Note: a.Note}
	item.Spec.Completion.DueTime, item.Spec.Completion.DueDate = spell(item, due)
	if isTimeKnown := !a.Time.IsZero(); isTimeKnown { // An imported row may not say when the work was done.
		item.Spec.Completion.Time = apiutil.Timestamp(a.Time)
	}

	// A snooze of the completed due time is removed, because it would silence the next due time (guarantee I13). A snooze
	// that a user set for the next due time stays.
	keepsSnooze := Of(item).IsActive() && isLaterDueTimeSnoozed(item, due)
	if !keepsSnooze {
		item.Spec.SnoozedUntil = nil
	}
}

// SetCompletionNote replaces the note of the item's latest completion, which must exist.
func SetCompletionNote(item *v1alpha1.WorkItem, note string) { item.Spec.Completion.Note = note }

// RemoveCompletion removes the record of the item's latest completion.
func RemoveCompletion(item *v1alpha1.WorkItem) { item.Spec.Completion = nil }

// isLaterDueTimeSnoozed reports whether the item's snooze was set for a due time after the given one. For example, the item
// moved from January to July, a user snoozed July, and the given due time is January.
func isLaterDueTimeSnoozed(item *v1alpha1.WorkItem, due *metav1.Time) bool {
	snooze := SnoozeAction(item)
	return snooze != nil && due.Before(snooze.DueTime)
}

// Renew completes an item for its current due time, and makes next the new due time. next must be later than the current
// due time.
func Renew(item *v1alpha1.WorkItem, next *metav1.Time, a Author) {
	completion := Of(item).Completion
	// A completion that names no due time, or one that is not before next, would apply to next as well. Complete below
	// replaces it.
	if completion != nil && completion.DueTime.Before(next) {
		// The item is already completed. That completion is kept, and the action is recorded as a rescheduling.
		moveTo(item, next, a.Time)
		Attribute(item, v1alpha1.ActionRescheduled, a)
		return
	}
	Complete(item, CurrentDueTime(item), a)
	moveTo(item, next, a.Time)
}

// Reschedule moves the due time of an active item. It keeps spec.completion, so that an outdated manifest cannot move the
// item back to a due time that was already completed.
func Reschedule(item *v1alpha1.WorkItem, due *metav1.Time, now time.Time) {
	item.Spec.State = v1alpha1.StateActive
	moveTo(item, due, now)
}

// Reopen undoes a completion or a cancellation, and ends any snooze. The due time does not change.
func Reopen(item *v1alpha1.WorkItem, now time.Time) {
	due := CurrentDueTime(item)
	wasCancelled := item.Spec.State == v1alpha1.StateCancelled
	wasRenewed := Of(item).Origin == Renewed
	// If the item was renewed from January to July, the completion of January is kept.
	hasEarlierCompletion := isRescheduled(item) && follows(resolvedRescheduled(item), resolvedCompletion(item))
	keepsDroppedRenewal := wasCancelled && FindDroppedRenewal(item) != nil
	if !hasEarlierCompletion && !keepsDroppedRenewal {
		item.Spec.Completion = nil
	}
	activate(item, due, now)
	if wasCancelled && wasRenewed {
		item.Spec.State = v1alpha1.StateCompleted // The admission policy lets a link undo a renewal only in this state.
	}
}

// UndoRenewal returns a renewed item to the due time that was completed, and ends any snooze.
func UndoRenewal(item *v1alpha1.WorkItem, now time.Time) {
	due := resolvedCompletion(item).DueTime
	item.Spec.Completion = nil
	activate(item, due, now)
}

func activate(item *v1alpha1.WorkItem, due *metav1.Time, now time.Time) {
	item.Spec.State = v1alpha1.StateActive
	item.Spec.SnoozedUntil = nil
	// CurrentDueTime depends on spec.completion: if a manifest has changed spec.dueTime to January since a renewal, removing
	// the completion of January has already made January current.
	if !due.Equal(CurrentDueTime(item)) {
		moveTo(item, due, now)
	}
}

// SetSnooze snoozes an item until the given time. nil removes the snooze.
func SetSnooze(item *v1alpha1.WorkItem, until *metav1.Time) {
	item.Spec.SnoozedUntil = until
	takeAgain(item, v1alpha1.ActionSnoozed)
}

// Cancel cancels an item's current deadline.
func Cancel(item *v1alpha1.WorkItem) {
	item.Spec.State = v1alpha1.StateCancelled
	takeAgain(item, v1alpha1.ActionCancelled)
}

// Attribute records who cancelled, snoozed, reopened, assigned or rescheduled an item. Call it after making that change.
func Attribute(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType, a Author) {
	last := &v1alpha1.LastAction{
		Type: actionType, By: a.By, LinkUser: a.LinkUser, Note: a.Note,
		Time: apiutil.Timestamp(a.Time), DueTime: CurrentDueTime(item),
	}
	if actionType == v1alpha1.ActionSnoozed || actionType == v1alpha1.ActionReopened {
		last.Until = SnoozeEnd(item) // One action can reopen an item and snooze it.
	}
	if actionType == v1alpha1.ActionAssigned {
		last.Assignee = item.Spec.Assignee
	}
	item.Spec.LastAction = last
}

// moveTo makes due the item's current due time.
func moveTo(item *v1alpha1.WorkItem, due *metav1.Time, now time.Time) {
	spec := &item.Spec
	spec.SnoozedUntil = nil // A snooze would silence the new due time (I13).
	if due.Equal(ManifestDueTime(item)) {
		spec.Rescheduled = nil
		return
	}

	movedAt := now
	if spec.Completion != nil {
		// The item counts as renewed only if the move is not older than the completion. The completion's time may come from
		// a clock that is ahead.
		movedAt = datetime.Later(movedAt, apiutil.TimeOf(spec.Completion.Time))
	}
	spec.Rescheduled = &v1alpha1.Rescheduled{Replaces: spec.DueTime, ReplacesDate: spec.DueDate.Day(), Time: apiutil.Timestamp(movedAt)}
	spec.Rescheduled.DueTime, spec.Rescheduled.DueDate = spell(item, due)
	if spec.Rescheduled.Equal(item.Status.OverriddenReschedule) {
		// The move is repeated within its second. The status is not written, so only the action's record shows that; see wasOverridden.
		item.Status.OverriddenReschedule = nil
	}
}
