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

// Diff returns the records that are new or different in the successor of a history.
func Diff(before, after *v1alpha1.History) (actions []v1alpha1.ActionRecord, deliveries []v1alpha1.DeliveryRecord) {
	for i, a := range after.Actions {
		at := i + int(after.DroppedActions-before.DroppedActions)
		if at < 0 || at >= len(before.Actions) || !equality.Semantic.DeepEqual(a, before.Actions[at]) {
			actions = append(actions, a)
		}
	}
	for _, d := range after.Deliveries { // Combining repeats changes their positions.
		if !slices.ContainsFunc(before.Deliveries, func(old v1alpha1.DeliveryRecord) bool { return equality.Semantic.DeepEqual(old, d) }) {
			deliveries = append(deliveries, d)
		}
	}
	return actions, deliveries
}
