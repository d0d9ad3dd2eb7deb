// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Warning is a way in which a deadline is probably not what its users expect. Its value is the type of the
// condition that reports it, or else the reason of the Misleading condition.
type Warning string

// The warnings about a deadline.
const (
	NoWarning Warning = ""
	// DueTimeDropped means that a change of spec.dueTime has replaced Deadline.Dropped.
	DueTimeDropped Warning = v1alpha1.ConditionDueTimeDropped
	// NotRenewed means that an item with a renewal interval was completed without a next due time.
	NotRenewed Warning = v1alpha1.ReasonNotRenewed
	// CompletionOutdated means that a moved item was stored as completed for its former due time, which leaves
	// the item active.
	CompletionOutdated Warning = v1alpha1.ReasonCompletionOutdated
	// DueTimeCompleted means that spec.dueTime has changed to a due time that is already completed, and is ignored.
	DueTimeCompleted Warning = v1alpha1.ReasonDueTimeCompleted
)

func findWarning(item *v1alpha1.WorkItem, d Deadline) Warning {
	if d.IsCancelled() {
		return NoWarning
	}
	if d.Dropped != nil {
		return DueTimeDropped
	}
	if d.IsCompleted() {
		if HasRenewalInterval(item) {
			return NotRenewed
		}
		return NoWarning
	}
	if d.Origin == Moved && d.Previous != nil && item.Spec.State == v1alpha1.StateCompleted {
		return CompletionOutdated
	}
	if d.Origin != FromManifest && isOverridden(item) && !hasOnlyHourChanged(item) {
		return DueTimeCompleted
	}
	return NoWarning
}

// hasOnlyHourChanged reports whether an all-day item's manifest has another hour of the day that spec.rescheduled replaces.
// That overrides only a move within that day, but a stored status may record the override of any.
func hasOnlyHourChanged(item *v1alpha1.WorkItem) bool {
	former := item.Spec.Rescheduled.Replaces
	current := ManifestDueTime(item)
	if former == nil || current == nil || former.Equal(current) {
		return false
	}
	return CalendarOf(item).IsSameDay(former.Time, current.Time)
}

// findDropped returns the due time in spec.rescheduled if a change of spec.dueTime has replaced it with another one.
func findDropped(item *v1alpha1.WorkItem) *metav1.Time {
	rescheduled := resolvedRescheduled(item)
	if rescheduled == nil || isRescheduled(item) {
		return nil
	}
	if rescheduled.DueTime.Equal(ManifestDueTime(item)) {
		return nil // The manifest has adopted the user's due time.
	}
	if isCompletedAfterMove(rescheduled, resolvedCompletion(item)) {
		return nil
	}
	if finish := FindMovedAction(item, v1alpha1.ActionType(item.Spec.State)); finish != nil && rescheduled.DueTime.Equal(finish.DueTime) {
		return nil // For example, a user has moved this year's date and then cancelled it.
	}
	if isReplacementCompleted(rescheduled, resolvedCompletion(item)) {
		return nil
	}
	if hasManifestMovedOn(item) {
		return nil
	}
	return rescheduled.DueTime
}

// isCompletedAfterMove reports whether a user has completed the due time to which an item was moved. An older completion of
// that time does not count, because a user who moves an item back to a completed date expects to be notified again.
func isCompletedAfterMove(rescheduled *v1alpha1.Rescheduled, completion *v1alpha1.Completion) bool {
	if completion == nil || !rescheduled.DueTime.Equal(completion.DueTime) {
		return false
	}
	return !completion.Time.Before(rescheduled.Time)
}

// isReplacementCompleted reports whether a user has completed the later date that a manifest gave to the moved deadline. For
// example, an item is renewed to 1 January, Git gets the 3rd, and kubectl completes the 3rd, which leaves spec.rescheduled.
func isReplacementCompleted(rescheduled *v1alpha1.Rescheduled, completion *v1alpha1.Completion) bool {
	if completion == nil || completion.Time.Before(rescheduled.Time) {
		return false
	}
	return rescheduled.Replaces.Before(completion.DueTime) && rescheduled.DueTime.Before(completion.DueTime)
}

// hasManifestMovedOn reports whether the manifest had adopted the due time in spec.rescheduled before it changed again.
// For example, a user renews an item to 2027, Git is updated to 2027, and a year later to 2028. Nothing is lost then,
// although spec.rescheduled still says 2027.
func hasManifestMovedOn(item *v1alpha1.WorkItem) bool {
	rescheduled := resolvedRescheduled(item)
	st := &item.Status
	if !wasOverridden(item) || st.RescheduledDueTime != nil {
		return false // The controller has not seen the first change yet.
	}
	if meta.IsStatusConditionTrue(st.Conditions, v1alpha1.ConditionDueTimeDropped) {
		return false
	}
	// The format 2d021a5c lacks that condition. A date near the one that the user replaced has not moved on in any case.
	// Next year's date is not near it, although it is nearer to it than to a user's earlier date.
	isNearerToReplaced := isNearer(ManifestDueTime(item), rescheduled.Replaces, rescheduled.DueTime)
	isWithinMove := isNearer(rescheduled.Replaces, ManifestDueTime(item), rescheduled.DueTime)
	return !isNearerToReplaced || !isWithinMove
}
