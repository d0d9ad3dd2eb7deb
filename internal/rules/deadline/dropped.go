// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// HasDroppedDay reports whether users must be warned of Dropped. They need not be if a manifest has adopted their day with
// another hour, or has its own date for the deadline that their renewal began.
func (d Deadline) HasDroppedDay() bool {
	if d.Warning != DueTimeDropped {
		return false
	}
	if d.Due == nil || !d.IsActive() {
		return true
	}
	if d.renewedFrom != nil && !isNearer(d.Due, d.renewedFrom, d.Dropped) {
		return false // For example, the real expiry is two days after the date that the interval gave.
	}
	return !AdoptsDay(d.Due.Time, d.Dropped.Time)
}

// findRenewedFrom returns the completed due time from which a user renewed an item to spec.rescheduled. It returns nil if the user
// has only moved the manifest's deadline.
func findRenewedFrom(item *v1alpha1.WorkItem) *metav1.Time {
	rescheduled := item.ResolvedRescheduled()
	if rescheduled == nil {
		return nil
	}
	if completion := item.ResolvedCompletion(); rescheduled.Follows(completion) {
		isRenewal := rescheduled.Time.Equal(completion.Time)
		// The user may have moved the renewed date since, while the manifest still had the completed one.
		if isRenewal || isNearer(rescheduled.Replaces, completion.DueTime, rescheduled.DueTime) {
			return completion.DueTime
		}
	}
	if item.Status.History == nil {
		return nil
	}
	// Reopening the item removes spec.completion, even if it only ends a snooze.
	var recorded Recorded
	for _, action := range item.Status.History.Actions {
		recorded.Add(&action)
		if recorded.Completion == nil || !action.NewDueTime.Equal(rescheduled.DueTime) {
			continue
		}
		completed := recorded.Completion.DueTime
		isRenewal := IsRenewal(recorded.Completion, &action)
		if isRenewal || isNearer(rescheduled.Replaces, completed, rescheduled.DueTime) {
			return completed
		}
	}
	return nil
}
