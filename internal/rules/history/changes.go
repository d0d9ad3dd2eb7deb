// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// CountActions returns the number of actions that a history has ever recorded.
func CountActions(h *v1alpha1.History) int { return int(h.DroppedActions) + len(h.Actions) }

// Diff returns the records that one update of a history has added or changed.
func Diff(before, after *v1alpha1.History) (actions []v1alpha1.ActionRecord, deliveries []v1alpha1.DeliveryRecord) {
	// Actions are compared by position. If the update has dropped the two oldest, after.Actions[0] was before.Actions[2].
	newlyDropped := int(after.DroppedActions - before.DroppedActions)
	for i, action := range after.Actions {
		oldIndex := i + newlyDropped
		existed := oldIndex >= 0 && oldIndex < len(before.Actions)
		if !existed || !equality.Semantic.DeepEqual(action, before.Actions[oldIndex]) {
			actions = append(actions, action)
		}
	}
	// Deliveries are compared by content, because a new repeat removes the record of an equal repeat from the middle of
	// the list.
	for _, delivery := range after.Deliveries {
		isSame := func(old v1alpha1.DeliveryRecord) bool { return equality.Semantic.DeepEqual(old, delivery) }
		if !slices.ContainsFunc(before.Deliveries, isSame) {
			deliveries = append(deliveries, delivery)
		}
	}
	return actions, deliveries
}

// WasMovedBack reports whether a move among actions was recorded together with others that returned the item to its due time.
// For example, a user has renewed the item and undone that while no controller was running.
func WasMovedBack(actions []v1alpha1.ActionRecord, move *v1alpha1.ActionRecord) bool {
	moves := slices.DeleteFunc(slices.Clone(actions), func(action v1alpha1.ActionRecord) bool {
		return action.Type != v1alpha1.ActionRescheduled || !action.RecordedTime.Equal(move.RecordedTime)
	})
	return moves[0].DueTime.Equal(moves[len(moves)-1].NewDueTime)
}
