// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// isRescheduled reports whether spec.rescheduled applies. A change of the manifest's due time overrides it, even if that is
// reverted later. The exception is a change to a due time that was already completed, which would silence the next one.
func isRescheduled(item *v1alpha1.WorkItem) bool {
	r := resolvedRescheduled(item)
	if r == nil {
		return false
	}
	due := ManifestDueTime(item)
	if completion := resolvedCompletion(item); follows(r, completion) {
		isDueTimeCompleted := due != nil && !completion.DueTime.Before(due)
		if isDueTimeCompleted {
			return true
		}
	}
	isOverridden := !r.Replaces.Equal(due) || wasOverridden(item)
	return !isOverridden
}

// wasOverridden reports whether the controller has seen a change of the manifest's due time override spec.rescheduled, which must be set.
func wasOverridden(item *v1alpha1.WorkItem) bool {
	if !item.Spec.Rescheduled.Equal(item.Status.OverriddenReschedule) {
		return false
	}
	h := item.Status.History
	if h == nil || LacksRecords(h) {
		return true
	}
	// A script can repeat the move within its second, which gives the same value.
	due := resolvedRescheduled(item).DueTime
	return !hasUnobserved(item, func(action v1alpha1.RecentAction) bool { return due.Equal(action.NewDueTime) })
}

// CurrentDueTime returns the item's deadline: that of spec.rescheduled if it applies, and otherwise ManifestDueTime.
func CurrentDueTime(item *v1alpha1.WorkItem) *metav1.Time {
	if isRescheduled(item) {
		return resolvedRescheduled(item).DueTime
	}
	return ManifestDueTime(item)
}

// SnoozeEnd returns spec.snoozedUntil, or nil if the snooze has lapsed.
func SnoozeEnd(item *v1alpha1.WorkItem) *metav1.Time {
	if HasLapsed(item, v1alpha1.ActionSnoozed) {
		return nil
	}
	return item.Spec.SnoozedUntil
}

// DueAt returns when the item becomes overdue: the later of CurrentDueTime and SnoozeEnd. It returns nil if there is no due time,
// regardless of a snooze.
func DueAt(item *v1alpha1.WorkItem) *metav1.Time {
	due := CurrentDueTime(item)
	if end := SnoozeEnd(item); due.Before(end) {
		return end
	}
	return due
}

// EscalationStart returns the time from which escalations are measured: DueAt, or a later status.reopenTime.
func EscalationStart(item *v1alpha1.WorkItem) *metav1.Time {
	due := DueAt(item)
	if due.Before(item.Status.ReopenTime) {
		return item.Status.ReopenTime
	}
	return due
}

// Wanted returns the effective desired state. This is spec.state, except that an item that was completed or cancelled for
// another deadline is Active again.
func Wanted(item *v1alpha1.WorkItem) v1alpha1.WorkItemState {
	finish := v1alpha1.ActionType(item.Spec.State) // The finished states are named after their actions.
	if item.Spec.State == "" || HasLapsed(item, finish) {
		return v1alpha1.StateActive
	}
	hasCompletion := item.Spec.State == v1alpha1.StateCompleted && item.Spec.Completion != nil
	if hasCompletion && resolvedCompletion(item).DueTime.Before(CurrentDueTime(item)) {
		return v1alpha1.StateActive
	}
	return item.Spec.State
}

// follows reports whether r is the next due time after a completion. Both must be resolved, or nil.
func follows(r *v1alpha1.Rescheduled, c *v1alpha1.Completion) bool {
	if r == nil || c == nil {
		return false
	}
	return c.DueTime.Before(r.DueTime) && !r.Time.Before(c.Time)
}
