// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// IsCurrentDeadline reports whether a due time that a user saw is still the item's deadline. Changing the due time of an
// overdue item to another past time keeps the deadline, because the occurrence continues.
func IsCurrentDeadline(item *v1alpha1.WorkItem, seen *metav1.Time) bool {
	if seen.Equal(item.CurrentDueTime()) {
		return true
	}
	return seen.Equal(item.Status.OverdueTime) && hasBeenOverdue(item)
}

// HasMovedSinceNotification reports whether an item has notifications, but none for its current due time.
func HasMovedSinceNotification(item *v1alpha1.WorkItem) bool {
	return len(item.Status.Notifications) > 0 && hasUnnotifiedDueTime(item)
}

// HasUnnotifiedSourceDate reports whether a source has moved an item to a date that no notification has named yet. An
// action that names no due time then refers to the previous date: a user typically renews a certificate first and acts
// on the item afterwards.
func HasUnnotifiedSourceDate(item *v1alpha1.WorkItem) bool {
	return item.Annotations[v1alpha1.AnnotationPreviousDate] != "" && hasUnnotifiedDueTime(item)
}

// FindUncompletedDueTime returns the due time from which an item was postponed without a completion, or nil. Until a
// notification names the new due time, a user who completes the item may mean that one. A source handles this itself.
func FindUncompletedDueTime(item *v1alpha1.WorkItem) (previous *metav1.Time) {
	if item.Status.History == nil {
		return nil
	}
	if !hasUnnotifiedDueTime(item) || HasUnnotifiedSourceDate(item) {
		return nil
	}
	var completed []*metav1.Time
	for _, a := range item.Status.History.Actions {
		if a.Type == v1alpha1.ActionRescheduled {
			previous = a.DueTime
		}
		if a.Type == v1alpha1.ActionCompleted {
			completed = append(completed, a.DueTime)
		}
	}
	if !previous.Before(item.CurrentDueTime()) {
		return nil // The item was never rescheduled, or its last move was not to a later time.
	}
	if slices.ContainsFunc(completed, previous.Equal) {
		return nil
	}
	return previous
}

// hasUnnotifiedDueTime reports whether an item has a due time that no notification has named.
func hasUnnotifiedDueTime(item *v1alpha1.WorkItem) bool {
	if item.CurrentDueTime() == nil || hasBeenOverdue(item) {
		return false
	}
	return !slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		_, due, isReminder := intent.ParseReminder(&in)
		return isReminder && due.Equal(item.CurrentDueTime().Time)
	})
}

// hasBeenOverdue reports whether an item's due time had passed when its latest occurrence started.
func hasBeenOverdue(item *v1alpha1.WorkItem) bool {
	// Older versions do not record occurrenceTime.
	since := cmp.Or(item.Status.OccurrenceTime, item.Status.OverdueTime)
	due := item.CurrentDueTime()
	if since == nil || due == nil {
		return false
	}
	return !since.Before(due)
}
