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

// observedEntries returns status.observedEntries. The formats up to a163f13e lack it. The current entries then count as
// observed, because an item that a user deleted looks like one that was never created.
func observedEntries(s *v1alpha1.WorkItemSchedule) []v1alpha1.ObservedEntry {
	if len(s.Status.ObservedEntries) == 0 {
		return entryNames(s)
	}
	return s.Status.ObservedEntries
}

// interruptionTime returns status.interruptionTime, or zero if the schedule was not interrupted. The formats up to a163f13e, which
// have no observedEntries either, show that time only in the Ready condition.
func interruptionTime(status *v1alpha1.WorkItemScheduleStatus) time.Time {
	if status.InterruptionTime != nil {
		return status.InterruptionTime.Time
	}
	if len(status.ObservedEntries) > 0 {
		return time.Time{}
	}
	ready := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || ready.Reason != v1alpha1.ReasonScheduleInvalid {
		return time.Time{}
	}
	return ready.LastTransitionTime.Time
}
