// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// DueAt returns the effective due time: the later of dueTime and snoozedUntil. It returns nil if dueTime is unset, regardless of
// snoozedUntil. Escalations are relative to it.
func (s *WorkItemSpec) DueAt() *metav1.Time {
	if s.DueTime != nil && s.SnoozedUntil != nil && s.SnoozedUntil.After(s.DueTime.Time) {
		return s.SnoozedUntil
	}
	return s.DueTime
}

// Wanted returns the effective desired state. This is spec.state, except that an item that was completed for an earlier dueTime than the
// current one is Active again.
func (s *WorkItemSpec) Wanted() WorkItemState {
	switch {
	case s.State == "":
		return StateActive
	case s.State == StateCompleted && s.Completion != nil && s.Completion.DueTime != nil && s.DueTime != nil &&
		s.DueTime.After(s.Completion.DueTime.Time):
		return StateActive
	}
	return s.State
}
