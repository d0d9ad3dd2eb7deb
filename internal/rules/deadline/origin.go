// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func findOrigin(item *v1alpha1.WorkItem) Origin {
	if !isRescheduled(item) {
		return FromManifest
	}
	rescheduled := resolvedRescheduled(item)
	if !follows(rescheduled, resolvedCompletion(item)) {
		return Moved
	}
	// A renewal leaves spec.state at Completed, but a manifest, a cancellation or an undo may have overwritten it.
	if item.Spec.State == v1alpha1.StateCompleted || isSetByRenewal(item, rescheduled.DueTime) {
		return Renewed
	}
	return Moved
}

// isSetByRenewal reports whether a user got the due time in spec.rescheduled by completing the one before it.
func isSetByRenewal(item *v1alpha1.WorkItem, due *metav1.Time) bool {
	h := cmp.Or(item.Status.History, &v1alpha1.History{})
	for _, action := range slices.Backward(item.Spec.RecentActions) {
		isUnrecorded := h.Deadlines == nil || action.Number > h.Observed.ActionNumber
		// An undo returns to a due time that an earlier action has set.
		if isUnrecorded && due.Equal(action.NewDueTime) && !IsUndoOfRenewal(action) {
			return action.Type == v1alpha1.ActionCompleted
		}
	}
	if h.Deadlines == nil {
		return isStoredAsRenewal(item)
	}
	isRenewedTo := func(record v1alpha1.DeadlineRecord) bool { return due.Equal(record.RenewedDueTime) }
	if due.Equal(h.Observed.DueTime) {
		wasMovedSince := h.Deadlines.LastMove != nil && h.Deadlines.LastMove.Origin == v1alpha1.MovedByUser
		return isRenewedTo(h.Deadlines.Current) && !wasMovedSince
	}
	// A manifest has dropped the due time, an undo has just returned to it, or a patch has just set it.
	return isRenewedTo(h.Deadlines.Current) || slices.ContainsFunc(h.Deadlines.Ended, isRenewedTo) || isStoredAsRenewal(item)
}

// listEnded returns the stored records of an item's earlier deadlines.
func listEnded(item *v1alpha1.WorkItem) []v1alpha1.DeadlineRecord {
	h := item.Status.History
	if h != nil && LacksRecords(h) {
		return listStoredCompletions(h)
	}
	if h == nil || h.Deadlines == nil {
		return nil
	}
	return h.Deadlines.Ended
}
