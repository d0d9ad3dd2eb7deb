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

// HasMovedSinceNotification reports whether an item has notifications, but none for its current due time.
func HasMovedSinceNotification(item *v1alpha1.WorkItem) bool {
	return len(item.Status.Notifications) > 0 && HasUnnotifiedDueTime(item)
}

// HasUnnotifiedSourceDate reports whether a WorkItemSource has moved an item to a date that no notification has named yet.
// If so, a user's action that names no due time refers to the previous date. For example, a user renews a certificate,
// which moves the item to the new expiry date, and only then completes the item.
func HasUnnotifiedSourceDate(item *v1alpha1.WorkItem) bool {
	return item.Annotations[v1alpha1.AnnotationPreviousDate] != "" && HasUnnotifiedDueTime(item)
}

// FindUncompletedDueTime returns the previous due time of an item that was postponed without being completed. For example,
// it returns January for an item that was moved from January to July. A user who completes the item now may still mean
// January. The result is nil if there is no such due time, or once a notification has named July.
func FindUncompletedDueTime(item *v1alpha1.WorkItem) *metav1.Time {
	if item.Status.History == nil || !HasUnnotifiedDueTime(item) {
		return nil
	}
	if HasUnnotifiedSourceDate(item) {
		return nil // The source applies a completion to the previous date by itself.
	}
	var previous *metav1.Time // The due time before the latest move.
	var completed []*metav1.Time
	for _, action := range item.Status.History.Actions {
		if action.Type == v1alpha1.ActionRescheduled {
			previous = action.DueTime // The record of a move has the old due time here, and the new one in NewDueTime.
		}
		if action.Type == v1alpha1.ActionCompleted {
			completed = append(completed, action.DueTime)
		}
	}
	wasPostponed := previous.Before(item.CurrentDueTime()) // This is false if previous is nil.
	wasCompleted := slices.ContainsFunc(completed, previous.Equal)
	if !wasPostponed || wasCompleted {
		return nil
	}
	return previous
}

// HasUnnotifiedDueTime reports whether an item has a due time that neither an overdue notification nor a reminder has
// named.
func HasUnnotifiedDueTime(item *v1alpha1.WorkItem) bool {
	if item.CurrentDueTime() == nil || HasBeenOverdue(item) {
		return false
	}
	return !slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		_, due, isReminder := intent.ParseReminder(&in)
		return isReminder && due.Equal(item.CurrentDueTime().Time)
	})
}

// HasBeenOverdue reports whether an item has been overdue for its current due time. This is the case if the latest
// occurrence started at or after that due time.
func HasBeenOverdue(item *v1alpha1.WorkItem) bool {
	// Not every stored status has occurrenceTime.
	started := cmp.Or(item.Status.OccurrenceTime, item.Status.OverdueTime)
	due := item.CurrentDueTime()
	if started == nil || due == nil {
		return false
	}
	return !started.Before(due)
}
