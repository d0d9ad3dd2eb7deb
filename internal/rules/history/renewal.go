// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// IsImpliedMove reports whether actions[i] is the move that belongs to a renewal or its undo.
func IsImpliedMove(actions []v1alpha1.ActionRecord, i int) bool {
	return isMoveOf(actions, i, i-1) || isMoveOf(actions, i, i+1)
}

// FindRenewedDueTime returns the next due time if actions[i] is the completion of a renewal, and nil otherwise.
func FindRenewedDueTime(actions []v1alpha1.ActionRecord, i int) *metav1.Time {
	if actions[i].Type != v1alpha1.ActionCompleted {
		return nil
	}
	for _, move := range []int{i + 1, i - 1} { // The move comes first if the user's clock is ahead.
		if isMoveOf(actions, move, i) {
			return actions[move].NewDueTime
		}
	}
	return nil
}

// isMoveOf reports whether actions[i] is the anonymous move that is recorded together with actions[j], a renewal or its undo.
func isMoveOf(actions []v1alpha1.ActionRecord, i, j int) bool {
	if min(i, j) < 0 || max(i, j) >= len(actions) {
		return false
	}
	move, cause := &actions[i], &actions[j]
	if deadline.IsRenewal(cause, move) {
		return true
	}
	if !deadline.IsRecordedWith(move, cause) {
		return false
	}
	return FindUndone(actions, j) == UndoneRenewal && cause.DueTime.Equal(move.NewDueTime)
}
