// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// IsRescheduled reports whether spec.rescheduled applies. A change of the manifest's due time overrides it, even if that is
// reverted later. The exception is a change to a due time that was already completed, which would silence the next one.
func (w *WorkItem) IsRescheduled() bool {
	r := w.ResolvedRescheduled()
	if r == nil {
		return false
	}
	due := w.Spec.ManifestDueTime()
	if completion := w.ResolvedCompletion(); r.Follows(completion) {
		isDueTimeCompleted := due != nil && !completion.DueTime.Before(due)
		if isDueTimeCompleted {
			return true
		}
	}
	isOverridden := !r.Replaces.Equal(due) || w.WasOverridden()
	return !isOverridden
}

// WasOverridden reports whether the controller has seen a change of the manifest's due time override spec.rescheduled, which must be set.
func (w *WorkItem) WasOverridden() bool {
	if !w.Spec.Rescheduled.Equal(w.Status.OverriddenReschedule) {
		return false
	}
	h := w.Status.History
	if h == nil || h.Observed.ActionNumber == 0 {
		return true
	}
	// A script can repeat the move within its second, which gives the same value.
	due := w.ResolvedRescheduled().DueTime
	return !slices.ContainsFunc(w.Spec.RecentActions, func(action RecentAction) bool {
		return action.Number > h.Observed.ActionNumber && due.Equal(action.NewDueTime)
	})
}

// CurrentDueTime returns the item's deadline: that of spec.rescheduled if it applies, and otherwise ManifestDueTime.
func (w *WorkItem) CurrentDueTime() *metav1.Time {
	if w.IsRescheduled() {
		return w.ResolvedRescheduled().DueTime
	}
	return w.Spec.ManifestDueTime()
}

// SnoozeEnd returns spec.snoozedUntil, or nil if the snooze has lapsed.
func (w *WorkItem) SnoozeEnd() *metav1.Time {
	if w.HasLapsed(ActionSnoozed) {
		return nil
	}
	return w.Spec.SnoozedUntil
}

// DueAt returns when the item becomes overdue: the later of CurrentDueTime and SnoozeEnd. It returns nil if there is no due time,
// regardless of a snooze.
func (w *WorkItem) DueAt() *metav1.Time {
	due := w.CurrentDueTime()
	if end := w.SnoozeEnd(); due.Before(end) {
		return end
	}
	return due
}

// EscalationStart returns the time from which escalations are measured: DueAt, or a later status.reopenTime.
func (w *WorkItem) EscalationStart() *metav1.Time {
	due := w.DueAt()
	if due.Before(w.Status.ReopenTime) {
		return w.Status.ReopenTime
	}
	return due
}

// Wanted returns the effective desired state. This is spec.state, except that an item that was completed or cancelled for
// another deadline is Active again.
func (w *WorkItem) Wanted() WorkItemState {
	s := &w.Spec
	if s.State == "" || w.HasLapsed(ActionType(s.State)) { // The finished states are named after their actions.
		return StateActive
	}
	hasCompletion := s.State == StateCompleted && s.Completion != nil
	if hasCompletion && w.ResolvedCompletion().DueTime.Before(w.CurrentDueTime()) {
		return StateActive
	}
	return s.State
}
