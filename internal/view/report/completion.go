// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// hasOutlivedCompletion reports whether an item is completed although no user has completed its due time. The controller has
// not seen the new date yet, or that had passed long before the upgrade that would have reopened the item.
func hasOutlivedCompletion(item *v1alpha1.WorkItem, now time.Time) bool {
	present := deadline.Of(item)
	if !present.IsCompleted() {
		return false
	}
	item = lifecycle.WithMovedActions(item, now)
	if item.HasLapsed(v1alpha1.ActionCompleted) {
		return true
	}
	if present.Completion != nil && present.Due.Before(present.Completion.DueTime) {
		return false // For example, 11 May was completed, and was then corrected to 3 May and to 4 May.
	}
	completedDue, hasMoved := history.FindMoveAfterFinishing(item, now)
	isCorrection := present.Due.Before(completedDue) // An earlier date cannot be the next deadline, so the work is done.
	return hasMoved && !isCorrection
}
