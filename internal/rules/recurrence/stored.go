// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// inferApplied reconstructs the record of the template for an item of the formats up to 2d021a5c, from its managedFields.
func inferApplied(item, desired *v1alpha1.WorkItem) map[string]string {
	applied := itemfields.InferApplied(item, desired, "labels/"+v1alpha1.LabelSchedule)
	// "schedule run-now" and "assign" have the same field manager, so only the history shows that edit.
	isAssignment := func(a v1alpha1.ActionRecord) bool { return a.Type == v1alpha1.ActionAssigned }
	if history := item.Status.History; history != nil && slices.ContainsFunc(history.Actions, isAssignment) {
		applied[itemfields.Assignee] = itemfields.HashValue(desired.Spec.Assignee)
	}
	return applied
}
