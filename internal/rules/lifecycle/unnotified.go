// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// HasMovedSinceNotification reports whether an item has notifications, but none for its current due time.
func HasMovedSinceNotification(item *v1alpha1.WorkItem) bool {
	hasNotified := slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return !intent.IsSeriesEnd(&in) })
	return hasNotified && HasUnnotifiedDueTime(item)
}

// HasUnnotifiedSourceDate reports whether a WorkItemSource has moved an item to a date that no notification has named yet.
// If so, a user's action that names no due time refers to the previous date. For example, a user renews a certificate,
// which moves the item to the new expiry date, and only then completes the item.
func HasUnnotifiedSourceDate(item *v1alpha1.WorkItem) bool {
	return item.Annotations[v1alpha1.AnnotationPreviousDate] != "" && HasUnnotifiedDueTime(item)
}

// FindUnfinishedDueTime returns the due time that a user probably means by finishing an item without naming one, or nil if that
// is the current one. For example, a user renews a contract that was due in January, enters July in Git, and then completes the
// item. That would silence July, which no notification has named.
func FindUnfinishedDueTime(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	if deadline.HasSource(item) || !HasUnnotifiedDueTime(item) {
		return nil // A source applies the action to the previous date by itself.
	}
	due := deadline.CurrentDueTime(item)
	left := HistoryOf(item, now).Deadlines.UnfinishedDueTime
	if !left.Before(due) || deadline.CalendarOf(item).IsSameDay(left.Time, due.Time) {
		return nil
	}
	hasPassed := !left.After(now)
	looksLikeNextDeadline := due.Sub(now) > deadline.MaxPostponement && due.Sub(left.Time) > left.Sub(now)
	if !hasPassed && !looksLikeNextDeadline {
		return nil
	}
	return left
}

// HasUnnotifiedDueTime reports whether an item has a due time that neither an overdue notification nor a reminder has
// named.
func HasUnnotifiedDueTime(item *v1alpha1.WorkItem) bool {
	if deadline.CurrentDueTime(item) == nil || HasBeenOverdue(item) {
		return false
	}
	return !slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		_, due, isReminder := intent.ParseReminder(&in)
		return isReminder && due.Equal(deadline.CurrentDueTime(item).Time)
	})
}

// HasBeenOverdue reports whether an item has been overdue for its current due time. This is the case if the latest
// occurrence started at or after that due time.
func HasBeenOverdue(item *v1alpha1.WorkItem) bool {
	// Not every stored status has occurrenceTime.
	started := cmp.Or(item.Status.OccurrenceTime, item.Status.OverdueTime)
	due := deadline.CurrentDueTime(item)
	if started == nil || due == nil {
		return false
	}
	return !started.Before(due)
}
