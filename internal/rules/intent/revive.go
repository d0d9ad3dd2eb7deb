// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// IsReversible reports whether a notification that was suppressed for this reason can be sent later. That is the
// case if the cause can end: for example, the user adds the provider again, or the acknowledgement expires (Lapsed).
func IsReversible(reason string) bool {
	switch reason {
	case v1alpha1.ReasonSnoozed, v1alpha1.ReasonNoLongerNotified, v1alpha1.ReasonLapsed:
		return true
	}
	return IsTerminalReason(reason)
}

// IsTerminalReason reports whether a reason means that the item was completed or cancelled.
func IsTerminalReason(reason string) bool {
	return reason == v1alpha1.ReasonWorkItemCompleted || reason == v1alpha1.ReasonWorkItemCancelled
}

// CanRevive reports whether a superseded notification is needed again, for example because an acknowledgement has expired.
// Before reviving the notification, the caller must also check that it was never delivered.
func CanRevive(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if isHandover(in) && IsAcknowledged(item) {
		// A handover is the repeat that notifies a new assignee. The checks below let it pass if another user has acknowledged
		// the item. But the superseded intent counts as an ordinary repeat, so the dispatcher would undo the revival.
		return false
	}
	// The notification must still be accurate (Applies), and the spec must still name its provider (IsTargeted).
	// IsSuppressed does not always require that. For example, it lets the overdue notification of an ended occurrence
	// pass, because a webhook may still get it.
	if !Applies(item, in) || !IsTargeted(item, in) {
		return false
	}
	if IsSuppressed(item, in) {
		return false // For example, the item is still snoozed.
	}
	// A notification stays superseded if a newer one has taken its place. That is a reminder of another due time, or a later
	// escalation to the same provider after a user removed or postponed this escalation's step.
	return !isFormerReminder(item, in) && !isFormerStep(item, in)
}

// isFormerStep reports whether an intent is an escalation that has been replaced: a user removed or postponed its step,
// and the same provider has a later escalation.
func isFormerStep(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionEscalated {
		return false
	}
	for i := range item.Settings().Escalations {
		if CoversStep(item, in, i) {
			return false // The spec still has a step that this escalation serves.
		}
	}
	return hasLater(item.Status.Notifications, in, func(later *v1alpha1.Intent) bool {
		return later.Transition == v1alpha1.TransitionEscalated
	})
}

// isFormerReminder reports whether an intent is a reminder that was followed by a reminder of another due time. Such a
// reminder is never revived, even if the due time moves back. The status keeps the intent only so that no new reminder
// reuses its idempotency key.
func isFormerReminder(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionReminder {
		return false
	}
	_, latest := LatestReminders(item.Status.Notifications)
	if len(latest) == 0 {
		return false // The status lists no reminder, so none has followed this one.
	}
	return !slices.ContainsFunc(latest, func(other *v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName })
}

// IsGivenUp reports whether a superseded intent must get the reason GivenUp, which prevents its revival. The outbox may be
// nil.
//
// For example, an attempt times out and may have arrived, and then the provider is removed from the item. Only the outbox
// records the attempt. Without GivenUp, adding the provider again after the outbox is deleted would send a duplicate.
// An escalation step that a user adds later is a new notification, and is sent.
func IsGivenUp(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	if ob == nil || ob.Status.Phase != v1alpha1.OutboxSuperseded {
		return false
	}
	if in.Phase != v1alpha1.NotificationSuperseded || !IsReversible(in.Reason) {
		return false // GivenUp only replaces a reason that would allow a revival.
	}
	if IsTerminalReason(in.Reason) && !IsOngoing(st, in.Occurrence) {
		// A completion or cancellation has ended the occurrence. Reopening the item starts a new occurrence, so this
		// intent is never revived anyway.
		return false
	}
	return apiutil.MayHaveArrived(ob)
}
