// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// A user who renews something may enter next year's date first, and "done" after an hourly import has run. This file gives those
// two runs the result of one.

// rememberUnfinishedDeadline records the open due time that a row is about to leave.
func (r *record) rememberUnfinishedDeadline(item *v1alpha1.WorkItem, entry *Entry, now time.Time) {
	if !r.isMovedLater(item, entry) {
		return
	}
	d := deadline.Of(item)
	isOpen := d.IsActive() && !d.IsRenewedPast(deadline.ManifestDueTime(item))
	if !isOpen || !isFarAhead(entry.Item.Spec.DueTime, now) {
		r.UnfinishedDue = nil
		return
	}
	if r.UnfinishedDue != nil && isFarAhead(d.Due, now) {
		return // The user only corrects next year's date.
	}
	r.UnfinishedDue = d.Due
}

// applyDoneToUnfinishedDeadline completes the due time that a row has left in an earlier run, if the row is newly done and its
// own date is far ahead. The item stays active for that date.
func (r *record) applyDoneToUnfinishedDeadline(item *v1alpha1.WorkItem, entry *Entry, now time.Time) {
	due := entry.Item.Spec.DueTime
	if r.isDone() || !isFarAhead(due, now) {
		return
	}
	d := deadline.Of(item)
	if !d.IsActive() || d.Origin != deadline.FromManifest {
		return // A user has decided about the item.
	}
	unfinished := cmp.Or(r.UnfinishedDue, unfinishedInStatus(item, now)) // Not every stored record has it.
	if !isLater(due, unfinished) {
		return
	}
	if d.Previous != nil && !d.Previous.DueTime.Before(unfinished) {
		return // It has been completed since.
	}
	deadline.Complete(item, unfinished, newAuthor(deadline.LastCompletion(entry.Item).Time))
	r.rememberCell(stateName, hashText(formatState(entry.Item)))
}

// unfinishedInStatus returns the due time from which an item last moved, or nil if that one was finished.
func unfinishedInStatus(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	records := lifecycle.HistoryOf(item, now).Deadlines
	if records.UnfinishedDueTime == nil {
		return nil
	}
	return past.LastDueTime(records)
}

func isFarAhead(due *metav1.Time, now time.Time) bool {
	today := parsedDate{day: datetime.StartOfDay(now, now.Location())}
	return today.isLongBefore(due)
}
