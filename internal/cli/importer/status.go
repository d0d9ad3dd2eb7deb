// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// completionNote marks the completions that a status column caused.
const completionNote = "Marked as done in the imported file"

func formatState(item *v1alpha1.WorkItem) string {
	if item.Spec.State == v1alpha1.StateActive {
		return ""
	}
	return string(item.Spec.State)
}

// setState finishes an active item for its current due time, or reopens one. It keeps a completion that a user recorded.
func setState(to, from *v1alpha1.WorkItem) {
	isCompletedByUser := to.Spec.Completion != nil && to.Spec.Completion.Note != completionNote
	switch {
	case from.Spec.State == "" && !isCompletedByUser:
		to.Spec.State, to.Spec.Completion = v1alpha1.StateActive, nil
	case from.Spec.State == v1alpha1.StateCompleted && lifecycle.IsActive(to):
		// The file does not record who did the work, and may not record when.
		lifecycle.Action{Note: completionNote}.Complete(to)
		to.Spec.Completion.Time = from.Spec.Completion.Time
	case from.Spec.State == v1alpha1.StateCancelled && lifecycle.IsActive(to):
		to.Spec.State = v1alpha1.StateCancelled
	}
}

// mergeCompletion applies a row that is done to the deadline that the item has before the row's date is merged.
//
// If the date moves later, the row was renewed, and its status refers to the previous deadline: a needless reminder is better
// than a silenced one. A status cell that is unchanged is left over from an earlier renewal, and completes nothing.
func (r *record) mergeCompletion(item *v1alpha1.WorkItem, e *Entry) {
	if e.Item.Spec.State != v1alpha1.StateCompleted {
		return
	}
	isDateNew := e.localDone != "" && e.localDone != r.LocalDone
	r.LocalDone = cmp.Or(e.localDone, r.LocalDone)
	if c := item.Spec.Completion; isDateNew && !lifecycle.IsActive(item) && c != nil && c.Note == completionNote {
		c.Time = e.Item.Spec.Completion.Time
	}
	isItemMoved := e.localDue != r.LocalDue && isLater(e.Item.Spec.DueTime, item.Spec.DueTime)
	isCellMoved := r.LocalDue != "" && e.localDue > r.LocalDue // A user may have moved the item already.
	if !isItemMoved && !isCellMoved {
		return
	}
	done := hashText(formatState(e.Item))
	if isStatusNew := isDateNew || r.Cells[stateName] != done; isItemMoved && isStatusNew {
		setState(item, e.Item)
	}
	r.remember(stateName, done, true)
}

// isLater reports whether both times are set, and a is after b.
func isLater(a, b *metav1.Time) bool { return a != nil && b != nil && a.After(b.Time) }
