// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// findStartTime returns when the rule in the status took effect, or zero if the schedule was suspended or invalid.
//
// A missing status.startTime normally means a suspension. But after a rollback, release 2 also removes the field
// from each schedule whose syntax is too new for that version. The condition ExtendedSyntax survives the rollback and holds a
// copy of the time. Without the copy, the planner would silently skip the due times that passed before the next upgrade.
// Remove that fallback when objects stored by release 2 are no longer supported.
func findStartTime(status *v1alpha1.WorkItemScheduleStatus) time.Time {
	if status.StartTime != nil {
		return status.StartTime.Time
	}
	if extended := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionExtendedSyntax); extended != nil {
		return extended.LastTransitionTime.Time
	}
	return time.Time{}
}

// inferApplied reconstructs the record of the template for an item of release 4 or earlier, from its managedFields.
// Remove it when objects stored by release 4 are no longer supported.
func inferApplied(item, desired *v1alpha1.WorkItem) map[string]string {
	applied := itemfields.InferApplied(item, desired, "labels/"+v1alpha1.LabelSchedule)
	// "schedule run-now" and "assign" have the same field manager, so only the history shows that edit.
	isAssignment := func(a v1alpha1.ActionRecord) bool { return a.Type == v1alpha1.ActionAssigned }
	if history := item.Status.History; history != nil && slices.ContainsFunc(history.Actions, isAssignment) {
		applied[itemfields.Assignee] = itemfields.HashValue(desired.Spec.Assignee)
	}
	return applied
}
