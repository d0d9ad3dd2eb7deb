// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"slices"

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

// findRenewedFrom returns the completed due time from which a user renewed an item to spec.rescheduled, which must be set. It returns
// nil if the user has only moved the manifest's deadline.
func findRenewedFrom(item *v1alpha1.WorkItem) *metav1.Time {
	rescheduled := resolvedRescheduled(item)
	completed := findCompletedBefore(item, rescheduled)
	// The user may have moved the renewed date since, while the manifest still had the completed one.
	if isSetByRenewal(item, rescheduled.DueTime) || isNearer(rescheduled.Replaces, completed, rescheduled.DueTime) {
		return completed
	}
	return nil
}

// findCompletedBefore returns the last due time that was completed before a user set spec.rescheduled, or nil.
func findCompletedBefore(item *v1alpha1.WorkItem, rescheduled *v1alpha1.Rescheduled) *metav1.Time {
	if completion := resolvedCompletion(item); follows(rescheduled, completion) {
		return completion.DueTime
	}
	// Reopening the item has removed spec.completion.
	for _, record := range slices.Backward(listEnded(item)) {
		if record.Outcome.IsCompletion() && record.DueTime.Before(rescheduled.DueTime) {
			return record.DueTime
		}
	}
	return nil
}
