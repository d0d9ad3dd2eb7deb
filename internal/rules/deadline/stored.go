// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// The formats up to bccaab6f have no records of deadlines. Until the controller has built them, the history's actions stand in.

// LacksRecords reports whether a stored history has one of those formats. An item always has a priority, which they do not observe.
func LacksRecords(h *v1alpha1.History) bool { return h.Observed.Priority == "" }

// listLeftDueTimes returns the due times that a renewal or a manifest has replaced, oldest first.
func listLeftDueTimes(h *v1alpha1.History) []*metav1.Time {
	var left []*metav1.Time
	for _, action := range h.Actions {
		if action.Type != v1alpha1.ActionRescheduled {
			continue
		}
		if i := slices.IndexFunc(left, action.NewDueTime.Equal); i >= 0 {
			left = left[:i] // A revert or an undo has returned to it.
		} else if action.Time == nil {
			left = append(left, action.DueTime)
		}
	}
	return left
}

// LastMoveTime returns when a user last rescheduled or renewed an item, or nil. It stands in for an action that was dropped.
func LastMoveTime(item *v1alpha1.WorkItem) *metav1.Time {
	if item.Spec.Rescheduled == nil {
		return nil
	}
	return item.Spec.Rescheduled.Time
}

// listStoredCompletions returns a partial record of each completion that no user has undone.
func listStoredCompletions(h *v1alpha1.History) []v1alpha1.DeadlineRecord {
	var records []v1alpha1.DeadlineRecord
	for _, action := range h.Actions {
		if action.Type == v1alpha1.ActionCompleted {
			records = append(records, v1alpha1.DeadlineRecord{DueTime: action.DueTime, Outcome: v1alpha1.DeadlineCompleted, OutcomeTime: action.Time})
		}
		if action.Type == v1alpha1.ActionReopened {
			records = slices.DeleteFunc(records, func(record v1alpha1.DeadlineRecord) bool { return !record.DueTime.Before(action.DueTime) })
		}
	}
	return records
}

// isStoredAsRenewal stands in for the record of a renewal, which writes spec.completion and spec.rescheduled with one time. A patch
// that the controller has not seen needs it too.
func isStoredAsRenewal(item *v1alpha1.WorkItem) bool {
	completion := item.Spec.Completion
	return completion != nil && completion.Time.Equal(item.Spec.Rescheduled.Time)
}
