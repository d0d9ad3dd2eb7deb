// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// checkReplayedFollowUp supersedes a Cleared that is no longer true, and a pruned follow-up unless it is true again.
// checkReplaced needs a later message for that, but none is sent if a user reopens a completed item and snoozes it.
func checkReplayedFollowUp(f Facts) (Decision, bool) {
	listed := f.Item.Status.Notification(f.Outbox.Name)
	if listed != nil && !isContradicted(f.Item, listed) {
		return Decision{}, false
	}
	if listed == nil && isTrueAgain(f.Item, f.Outbox) {
		return Decision{}, false
	}
	message := "the WorkItem has changed since this notification was recorded"
	return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOutdated).WithMessage(message), true
}

// isTrueAgain decides for a follow-up that the status has pruned, because the item became overdue again. For example, a user
// reopened the item by mistake and completed it again. If the provider missed that too, it gets no second "Completed".
func isTrueAgain(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) bool {
	history := item.Status.History
	if history == nil {
		return false
	}
	wasNotifiedSince := slices.ContainsFunc(history.Deliveries, func(record v1alpha1.DeliveryRecord) bool {
		isSent := record.ProviderName == ob.Spec.ProviderName && record.Result == v1alpha1.NotificationSent
		return isSent && ob.Spec.TransitionTime.Before(record.Time)
	})
	if wasNotifiedSince {
		return false
	}
	currentEnd := v1alpha1.ActionType(deadline.Wanted(item)) // The states Completed and Cancelled are named after their actions.
	return slices.ContainsFunc(history.Actions, func(action v1alpha1.ActionRecord) bool {
		isAnnounced := action.RecordedTime.Equal(ob.Spec.TransitionTime)
		return isAnnounced && action.Type == currentEnd && action.DueTime.Equal(deadline.CurrentDueTime(item))
	})
}

// isContradicted reports whether a notification is a Cleared that the item has since made false.
//
// A further postponement does not count, because the Cleared is still the only message that withdraws the first date.
func isContradicted(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Cleared == nil {
		return false
	}
	current := deadline.Of(item)
	hasNextDeadline := intent.HasDeadlineEnded(item, item.Status.Deadline, in)
	actions := listActionsSince(item, in)
	hasMovedEarlier := slices.ContainsFunc(actions, isMoveToEarlierTime)
	switch in.Cleared.Reason {
	case v1alpha1.ClearCompleted:
		if hasNextDeadline {
			return hasMovedEarlier // The message of a renewal names the next due time.
		}
		return !current.IsCompleted()
	case v1alpha1.ClearCancelled:
		return !hasNextDeadline && !current.IsCancelled()
	case v1alpha1.ClearRescheduled:
		isRenewed := slices.ContainsFunc(actions, func(action v1alpha1.ActionRecord) bool {
			return action.Type == v1alpha1.ActionCompleted && action.DueTime.Before(current.Due)
		})
		return hasMovedEarlier || isRenewed || !current.IsActive()
	case v1alpha1.ClearSnoozed:
		return slices.ContainsFunc(actions, canChangeSnooze)
	case v1alpha1.ClearReplaced: // Only an incident is replaced.
	}
	return false
}

// listActionsSince returns the actions that the controller recorded after it had committed a notification.
func listActionsSince(item *v1alpha1.WorkItem, in *v1alpha1.Intent) []v1alpha1.ActionRecord {
	if item.Status.History == nil {
		return nil
	}
	var actions []v1alpha1.ActionRecord
	for _, action := range item.Status.History.Actions {
		if in.TransitionTime.Before(action.RecordedTime) {
			actions = append(actions, action)
		}
	}
	return actions
}

func isMoveToEarlierTime(action v1alpha1.ActionRecord) bool {
	return action.Type == v1alpha1.ActionRescheduled && action.NewDueTime.Before(action.DueTime)
}

func canChangeSnooze(action v1alpha1.ActionRecord) bool {
	return action.Type != v1alpha1.ActionAcknowledged && action.Type != v1alpha1.ActionAssigned && action.Type != v1alpha1.ActionEdited
}
