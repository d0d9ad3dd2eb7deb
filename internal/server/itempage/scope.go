// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// scope is what an actor may do with an item at the moment.
type scope int

const (
	// scopeExpired permits nothing. The page reveals nothing about the item.
	scopeExpired scope = iota
	// scopeObsolete permits at most the undo of a completion; see canUndoCompletion. The page explains what happened to the
	// item.
	scopeObsolete
	// scopeSnoozed is the scope of a link while its formerly overdue item is snoozed. It permits completing the item, and
	// correcting or undoing the snooze.
	scopeSnoozed
	// scopeAll permits every action.
	scopeAll
)

// canSubmit reports whether the scope permits this kind of action.
func (s scope) canSubmit(kind string) bool {
	if s == scopeSnoozed {
		return kind == actionComplete || kind == actionUndo || submission{kind: kind}.isSnooze()
	}
	return s == scopeAll
}

// findScope returns what an actor may do now. item is nil if the WorkItem does not exist.
func findScope(item *v1alpha1.WorkItem, who actor, now time.Time) scope {
	if !who.hasGrantFor(item) {
		item = nil // An object with the same name is another item.
	}
	if who.isLink() {
		return findLinkScope(item, who.link, now)
	}
	// Unlike a link, a signed-in user is not limited to one due time or occurrence.
	if item != nil && deadline.Of(item).IsActive() {
		return scopeAll
	}
	return scopeObsolete
}

// findLinkScope returns what a link permits now. A link is valid for one item, one due time and one occurrence.
func findLinkScope(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) scope {
	if item == nil || !isLinkedDueTime(item, link, now) {
		return findOutdatedLinkScope(item, link, now)
	}
	if link.IsExpired(deadline.CurrentDueTime(item).Time, now) { // isLinkedDueTime has ruled out a missing due time.
		return scopeExpired
	}
	if !deadline.Of(item).IsActive() {
		return scopeObsolete
	}
	state := observeState(item, now)
	if state.occurrence == findLinkedOccurrence(item, link, now) {
		return scopeAll
	}
	if state.phase == v1alpha1.PhaseOverdue && isLinkOfResumedOccurrence(item, link, deadline.CurrentDueTime(item), now) {
		return scopeAll
	}
	// The link's occurrence has ended. Snoozing an overdue item has that effect too, but during the snooze the recipient
	// can still complete the item or change the snooze.
	if state.phase == v1alpha1.PhaseOpen && deadline.Of(item).IsSnoozedAt(now) {
		return scopeSnoozed
	}
	return scopeObsolete
}

// findOutdatedLinkScope returns the scope of a link whose item was deleted or has another due time. Such a link is obsolete
// at first, so the page explains what happened. Later the link expires, and the page reveals nothing.
func findOutdatedLinkScope(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) scope {
	// A link's lifetime counts from the due time that the link was sent for, never from the item's new due time. After a
	// renewal, spec.completion still has the old due time. In all other cases linkedDue stays zero, and the lifetime counts
	// from when the link was issued.
	var linkedDue time.Time
	if item != nil && isLinkedRenewal(item, link, now) {
		linkedDue = deadline.Of(item).Previous.DueTime.Time
	}
	if link.IsExpired(linkedDue, now) {
		return scopeExpired
	}
	return scopeObsolete
}

// isLinkedDueTime reports whether the item still has the due time that a link was sent for. Without this check, last year's
// link could complete this year's deadline. The token does not contain the due time, so the function infers it from the
// item's status.
func isLinkedDueTime(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) bool {
	due := deadline.CurrentDueTime(item)
	if due == nil {
		return false
	}
	if isLinkOfResumedOccurrence(item, link, due, now) {
		return true
	}
	isOfLatestOccurrence := link.Occurrence == item.Status.Occurrence
	isOfNextOccurrence := link.Occurrence == item.Status.Occurrence+1 // A reminder is sent before its occurrence begins.
	if !isOfLatestOccurrence && !isOfNextOccurrence {
		return false
	}
	if isLinkOfLastMove(item, link, now) {
		return true
	}

	// link.Since is when the link was sent. If the status does not record when the item became overdue, assume that both
	// happened at the same time.
	overdueSince := link.Since
	if item.Status.OccurrenceTime != nil {
		overdueSince = item.Status.OccurrenceTime.Time
	}
	wasSentWhileOverdue := isOfLatestOccurrence && !link.Since.Before(overdueSince)
	if wasSentWhileOverdue {
		// The link was sent for a due time that had passed by overdueSince. For example, the item became overdue in January.
		// If it is now due in July, the due time has moved and the link is not for July.
		return !due.After(overdueSince)
	}
	// The link was sent before its occurrence began, so it comes from a reminder.
	return isDueTimeOfReminderLink(item, link, now)
}

// isDueTimeOfReminderLink reports whether the item still has the due time that a reminder's link was sent for. The item
// must have a due time.
func isDueTimeOfReminderLink(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) bool {
	due := deadline.CurrentDueTime(item)
	if remindedDue, hasReminder := findRemindedDueTime(item, link); hasReminder {
		return remindedDue.Equal(due.Time)
	}

	// The status does not list the reminder, so look for signs that the due time has moved since the link was sent.
	// ReminderStartTime is when the due time last moved. It is nil for an item without reminders.
	movedAt := lifecycle.Evaluate(item, nil, now).ReminderStartTime
	if movedAt != nil && movedAt.After(link.Since) {
		return false
	}
	// The link has passed hasGrantFor, which accepts another UID only for a restored item.
	wasRestored := types.UID(link.UID) != item.UID
	if wasRestored {
		// The backup can be older than the link and have a due time that the recipient never saw. Accept only a due time
		// that had already passed when the link was sent.
		return !due.After(link.Since)
	}
	return true
}

// isLinkedRenewal reports whether the due time that a link was sent for has been completed, and the item now has a later
// one. For example, the link was sent for January, and a user has renewed the item from January to July.
func isLinkedRenewal(item *v1alpha1.WorkItem, link *signedlink.Grant, now time.Time) bool {
	// A completed item is active again if it has a due time after the completed one. It does not matter here whether a user
	// renewed the item or a manifest moved spec.dueTime.
	isActiveAgain := item.Spec.State == v1alpha1.StateCompleted && deadline.Of(item).IsActive()
	previous := deadline.Of(item).Previous
	if !isActiveAgain || previous == nil {
		return false
	}
	if isLinkOfResumedOccurrence(item, link, previous.DueTime, now) {
		return true
	}
	completedDue := previous.DueTime.Time

	overdueSince := item.Status.OccurrenceTime
	isOfLatestOccurrence := link.Occurrence == item.Status.Occurrence && overdueSince != nil
	if isOfLatestOccurrence && !completedDue.After(overdueSince.Time) {
		return true // The completed due time started the link's occurrence.
	}
	// The link may come from a reminder, and the status records which due time a reminder announced.
	remindedDue, _ := findRemindedDueTime(item, link)
	return remindedDue.Equal(completedDue)
}

// findRemindedDueTime returns the due time that was announced by the reminder that contained the link. Among the reminders
// of the link's occurrence in the status, it uses the last one that is not newer than the link.
//
// hasReminder is false if the status lists no reminder of that occurrence. If all listed reminders are newer than the link,
// the due time has moved since the link was sent. In that case hasReminder is true and remindedDue is zero, which equals no
// due time of the item.
func findRemindedDueTime(item *v1alpha1.WorkItem, link *signedlink.Grant) (remindedDue time.Time, hasReminder bool) {
	for _, notification := range item.Status.Notifications {
		_, due, isReminder := intent.ParseReminder(&notification)
		if !isReminder || notification.Occurrence != link.Occurrence {
			continue
		}
		hasReminder = true
		if notification.TransitionTime != nil && !notification.TransitionTime.After(link.Since) {
			remindedDue = due
		}
	}
	return remindedDue, hasReminder
}
