// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"math"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// applyDeadlineNumber numbers the deadline that the item has after the edit.
func applyDeadlineNumber(d *Decision, st *v1alpha1.WorkItemStatus, current deadline.Deadline) {
	d.Deadline = committedDeadline(st)
	d.PreviousDueTime = st.PreviousDueTime
	switch d.Edit.Kind {
	case deadline.Renewal:
		d.advanceDeadline(current.Previous.DueTime) // Undoing the renewal returns to the completed due time.
	case deadline.Rollover:
		d.advanceDeadline(d.Edit.FormerDue)
	case deadline.Return:
		d.Deadline--
		d.PreviousDueTime = nil
	case deadline.Unchanged, deadline.Move:
	}
}

func (d *Decision) advanceDeadline(previousDue *metav1.Time) {
	if d.Deadline < math.MaxInt32 {
		d.Deadline++
		d.PreviousDueTime = previousDue
	}
}

// committedDeadline returns the number of the deadline that a status describes. The formats up to 2d021a5c have none.
func committedDeadline(st *v1alpha1.WorkItemStatus) int32 { return max(st.Deadline, 1) }

func isFinished(phase v1alpha1.WorkItemPhase) bool {
	return phase == v1alpha1.PhaseCompleted || phase == v1alpha1.PhaseCancelled
}
