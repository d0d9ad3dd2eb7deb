// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// scope is what an actor may do with an item at the moment.
type scope int

const (
	// scopeExpired permits nothing. The page reveals nothing about the item.
	scopeExpired scope = iota
	// scopeObsolete permits no action, except what canUndoCompletion allows. The page explains what happened to the item.
	scopeObsolete
	// scopeSnoozed applies to a link whose occurrence a snooze has ended. It permits completing the item and undoing the snooze.
	scopeSnoozed
	// scopeAll permits every action.
	scopeAll
)

// canSubmit reports whether the scope permits this kind of action.
func (s scope) canSubmit(kind string) bool {
	if s == scopeSnoozed {
		return kind == actionComplete || kind == actionUndo
	}
	return s == scopeAll
}

// findScope returns what an actor may do now. item is nil if it does not exist.
func findScope(item *v1alpha1.WorkItem, who actor, now time.Time) scope {
	if who.isLink() {
		return findLinkScope(item, who, now)
	}
	// Unlike a link, a signed-in user is not limited to one due time or occurrence.
	if who.hasGrantFor(item) && lifecycle.IsActive(item) {
		return scopeAll
	}
	return scopeObsolete
}

// findLinkScope returns what a link permits now. A link is valid for one item, one due time and one occurrence.
func findLinkScope(item *v1alpha1.WorkItem, link actor, now time.Time) scope {
	if !link.hasGrantFor(item) || !isLinkedDueTime(item, link, now) {
		return findOutdatedLinkScope(item, link, now)
	}
	if link.IsExpired(item.CurrentDueTime().Time, now) {
		return scopeExpired
	}
	if !lifecycle.IsActive(item) {
		return scopeObsolete
	}
	state := observeState(item, now)
	if state.occurrence == link.Occurrence {
		return scopeAll
	}
	// The link's occurrence has ended. If a snooze ended it, the link keeps some use until the snooze is over.
	if state.phase == v1alpha1.PhaseOpen && apiutil.IsSnoozedAt(item, now) {
		return scopeSnoozed
	}
	return scopeObsolete
}

// findOutdatedLinkScope returns the scope of a link whose item is gone or has another due time. Such a link is obsolete
// until it expires.
func findOutdatedLinkScope(item *v1alpha1.WorkItem, link actor, now time.Time) scope {
	// Only the due time that the link was sent for extends its lifetime, not the item's new one. After a renewal,
	// spec.completion still records it.
	var linkedDue time.Time
	if link.hasGrantFor(item) && isLinkedRenewal(item, link) {
		linkedDue = item.Spec.Completion.DueTime.Time
	}
	if link.IsExpired(linkedDue, now) {
		return scopeExpired
	}
	return scopeObsolete
}

// isLinkedDueTime reports whether the item still has the due time that a link was sent for. Without this check, last
// year's link could complete this year's deadline. The token has no due time, so the answer comes from the status.
func isLinkedDueTime(item *v1alpha1.WorkItem, link actor, now time.Time) bool {
	due := item.CurrentDueTime()
	if due == nil {
		return false
	}
	isOfLatestOccurrence := link.Occurrence == item.Status.Occurrence
	isOfNextOccurrence := link.Occurrence == item.Status.Occurrence+1 // A reminder is sent before its occurrence begins.
	if !isOfLatestOccurrence && !isOfNextOccurrence {
		return false
	}

	overdueSince := link.Since // The best estimate if the status lacks the time.
	if item.Status.OccurrenceTime != nil {
		overdueSince = item.Status.OccurrenceTime.Time
	}
	wasSentWhileOverdue := isOfLatestOccurrence && !link.Since.Before(overdueSince)
	if wasSentWhileOverdue {
		// The link's due time had passed when the item became overdue, so any later due time is a new one.
		return !due.After(overdueSince)
	}
	return isDueTimeOfReminderLink(item, link, now)
}

// isDueTimeOfReminderLink is isLinkedDueTime for a link that was sent before the item became overdue.
func isDueTimeOfReminderLink(item *v1alpha1.WorkItem, link actor, now time.Time) bool {
	due := item.CurrentDueTime()
	if remindedDue, hasReminder := findRemindedDueTime(item, link); hasReminder {
		return remindedDue.Equal(due.Time)
	}

	// The status does not list the reminder, so look for signs that the due time has moved since the link was sent.
	movedAt := lifecycle.Evaluate(item, nil, now).ReminderStartTime // Only an item with reminders records this.
	if movedAt != nil && movedAt.After(link.Since) {
		return false
	}
	wasRestored := types.UID(link.UID) != item.UID
	if wasRestored {
		// The backup can be older than the link and have a due time that the recipient never saw. Accept only a due time
		// that had already passed when the link was sent.
		return !due.After(link.Since)
	}
	return true
}

// isLinkedRenewal reports whether the item was renewed, and the due time that it was completed for is the one that a
// link was sent for.
func isLinkedRenewal(item *v1alpha1.WorkItem, link actor) bool {
	// Unlike apiutil.IsRenewed, this includes a completed item whose spec.dueTime was moved later, for example by a manifest.
	isActiveAgain := item.Spec.State == v1alpha1.StateCompleted && lifecycle.IsActive(item)
	if !isActiveAgain {
		return false
	}
	completedDue := item.Spec.Completion.DueTime.Time

	overdueSince := item.Status.OccurrenceTime
	isOfLatestOccurrence := link.Occurrence == item.Status.Occurrence && overdueSince != nil
	if isOfLatestOccurrence && !completedDue.After(overdueSince.Time) {
		return true // The completed due time is the one for which the item became overdue.
	}
	remindedDue, _ := findRemindedDueTime(item, link)
	return remindedDue.Equal(completedDue)
}

// findRemindedDueTime returns the due time that a link's reminder announced. It takes the last reminder of the link's
// occurrence that is not newer than the link.
//
// hasReminder is false if the status lists no reminder of that occurrence. If it lists only newer ones, the due time has
// moved since: hasReminder is then true, and remindedDue is zero, so that it matches no real one.
func findRemindedDueTime(item *v1alpha1.WorkItem, link actor) (remindedDue time.Time, hasReminder bool) {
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
