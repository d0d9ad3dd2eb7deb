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

// CanRevive reports whether a notification applies again and is no longer suppressed. The caller must also know that
// it was never delivered.
func CanRevive(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if isHandover(in) && IsAcknowledged(item) {
		return false // 3b38408 would supersede it again.
	}
	if !Applies(item, in) || !IsTargeted(item, in) {
		return false
	}
	if IsSuppressed(item, in) {
		return false
	}
	return !isFormerReminder(item, in) && !isFormerStep(item, in)
}

// isFormerStep reports whether the step of an escalation was removed or postponed, and a later one has taken its place.
func isFormerStep(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionEscalated {
		return false
	}
	for i := range item.Spec.Escalations {
		if CoversStep(item, in, i) {
			return false
		}
	}
	return hasLater(item.Status.Notifications, in, func(later *v1alpha1.Intent) bool {
		return later.Transition == v1alpha1.TransitionEscalated
	})
}

// isFormerReminder reports whether a reminder is followed by one for another due time. It is then kept only so that its
// key is not used again.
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

// IsGivenUp reports whether a superseded intent must be recorded as GivenUp: its reason is reversible, but an attempt
// may have arrived. Once the outbox is deleted, only that record prevents a revival and a duplicate.
func IsGivenUp(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	if ob == nil || ob.Status.Phase != v1alpha1.OutboxSuperseded {
		return false
	}
	if in.Phase != v1alpha1.NotificationSuperseded || !IsReversible(in.Reason) {
		return false
	}
	if IsTerminalReason(in.Reason) && !IsOngoing(st, in.Occurrence) {
		return false // For example, the completion has ended its occurrence, and reopening the item would start a new one.
	}
	return apiutil.MayHaveArrived(ob)
}
