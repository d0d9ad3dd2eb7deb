// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// IsReversible reports whether a notification that was suppressed for this reason can be sent later.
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

// CanRevive reports whether a superseded notification is needed again, for example because an acknowledgement has
// expired. The caller must also know that it was never delivered.
func CanRevive(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if isHandover(in) && IsAcknowledged(item) {
		return false // During a rolling update, version 3b38408 would supersede it again.
	}
	if !Applies(item, in) || !IsTargeted(item, in) {
		return false
	}
	if IsSuppressed(item, in) {
		return false
	}
	return !isFormerReminder(item, in) && !isFormerStep(item, in)
}

// isFormerStep reports whether an intent is an escalation whose step was removed or postponed, and whose provider has had
// a later escalation in its place.
func isFormerStep(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionEscalated {
		return false
	}
	for i := range item.Spec.Escalations {
		if CoversStep(item, in, i) {
			return false // The spec still has a step for it.
		}
	}
	return hasLater(item.Status.Notifications, in, func(later *v1alpha1.Intent) bool {
		return later.Transition == v1alpha1.TransitionEscalated
	})
}

// isFormerReminder reports whether an intent is a reminder that was followed by a reminder of another due time. The status
// keeps it only so that its key is not used again, even if the due time moves back.
func isFormerReminder(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionReminder {
		return false
	}
	_, latest := LatestReminders(item.Status.Notifications)
	if len(latest) == 0 {
		return false
	}
	return !slices.ContainsFunc(latest, func(other *v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName })
}

// IsGivenUp reports whether the reason of a superseded intent must be changed to GivenUp. That is the case if the intent
// could be revived although an attempt may have arrived. Only the outbox records that attempt, so a revival after the
// outbox is deleted could send a duplicate. GivenUp prevents the revival. The outbox may be nil.
func IsGivenUp(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	if ob == nil || ob.Status.Phase != v1alpha1.OutboxSuperseded {
		return false
	}
	if in.Phase != v1alpha1.NotificationSuperseded || !IsReversible(in.Reason) {
		return false
	}
	if IsTerminalReason(in.Reason) && !IsOngoing(st, in.Occurrence) {
		// If a completion has ended the occurrence, reopening the item starts a new one and revives nothing.
		return false
	}
	return apiutil.MayHaveArrived(ob)
}
