// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// FindAction returns the completion, cancellation, snooze or acknowledgement in the spec, or nil. Its DueTime is the one that its
// record names, if any.
func FindAction(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType) *v1alpha1.MovedAction {
	action := v1alpha1.MovedAction{Type: actionType}
	last := item.Spec.LastAction
	switch {
	case actionType == v1alpha1.ActionCompleted && item.Spec.State == v1alpha1.StateCompleted:
		if item.Spec.Completion != nil {
			action.DueTime = completedDueTime(item)
			action.Record = v1alpha1.DigestOf(item.Spec.Completion)
		}
	case actionType == v1alpha1.ActionCancelled && item.Spec.State == v1alpha1.StateCancelled:
		if last != nil && last.Type == v1alpha1.ActionCancelled {
			action.DueTime = last.DueTime
			action.Record = v1alpha1.DigestOf(last)
		}
	case actionType == v1alpha1.ActionSnoozed && item.Spec.SnoozedUntil != nil:
		action.Until = item.Spec.SnoozedUntil
		if last != nil && last.Until.Equal(item.Spec.SnoozedUntil) {
			action.DueTime = last.DueTime
			action.Record = v1alpha1.DigestOf(last)
		}
	case actionType == v1alpha1.ActionAcknowledged && item.Spec.Acknowledgement != nil:
		action.DueTime = item.Spec.Acknowledgement.DueTime
		action.Record = v1alpha1.DigestOf(item.Spec.Acknowledgement)
	default:
		return nil
	}
	return new(action)
}

// FindMovedAction returns the entry of status.movedActions for an action that is still in the spec, or nil.
func FindMovedAction(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType) *v1alpha1.MovedAction {
	for i := range item.Status.MovedActions {
		moved := &item.Status.MovedActions[i]
		if moved.Type != actionType {
			continue
		}
		// An action loses its record when lastAction describes another one, such as an assignment.
		action := FindAction(item, actionType)
		if action != nil && action.Until.Equal(moved.Until) && (action.Record == "" || action.Record == moved.Record) {
			return moved
		}
	}
	return nil
}

// HasLapsed reports whether the item ignores an action in its spec, because that belongs to another deadline.
func HasLapsed(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType) bool {
	moved := FindMovedAction(item, actionType)
	return moved != nil && moved.IsLapsed()
}
