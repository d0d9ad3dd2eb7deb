// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// hasHadDueTime reports whether a message or a view may have shown a time as the item's due time.
func (c *change) hasHadDueTime(at *metav1.Time) bool {
	if c.before.Status.History == nil {
		return true // Nothing shows which due times the item has had.
	}
	return slices.ContainsFunc(listDueTimes(c.before, c.records), at.Equal)
}

// DueTimeOn returns the due time that an all-day item has or had on a day, and otherwise the default hour of that day.
func DueTimeOn(item *v1alpha1.WorkItem, day v1alpha1.Date, now time.Time) *metav1.Time {
	zone := deadline.CalendarOf(item).Zone
	for _, due := range listDueTimes(item, lifecycle.HistoryOf(item, now).Deadlines) {
		if due != nil && v1alpha1.DateOf(due.In(zone)) == day {
			return due
		}
	}
	return apiutil.Timestamp(day.In(zone))
}

// listDueTimes returns the known due times of an item, with the current one first. Some are nil.
func listDueTimes(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines) []*metav1.Time {
	st := &item.Status
	d := deadline.Of(item)
	known := []*metav1.Time{d.Due, deadline.ManifestDueTime(item), st.OverdueTime, st.PreviousDueTime, d.Dropped}
	if completion := deadline.LastCompletion(item); completion != nil {
		known = append(known, completion.DueTime)
	}
	known = append(known, past.ListDueTimes(records)...)
	known = append(known, deadline.RequestedSnoozeEnd(item)) // The message after a snooze can name its end.
	for _, action := range item.Spec.RecentActions {
		known = append(known, action.Until)
	}
	if st.History != nil {
		for _, sent := range st.History.Deliveries {
			known = append(known, sent.DueTime)
		}
	}
	return known
}

// isAmbiguous reports whether a request that finishes the item names no due time, and may be about a former one.
func (c *change) isAmbiguous() bool {
	if c.SeenDue == nil && deadline.Of(c.before).IsActive() {
		c.result.OtherDue = lifecycle.FindUnfinishedDueTime(c.before, c.Time)
	}
	return c.result.OtherDue != nil
}

// checkSeenDue refuses a request that names a deadline that the item no longer has.
func (c *change) checkSeenDue() Refusal {
	if c.SeenDue == nil || c.isCurrentDeadline(c.SeenDue) {
		return NotRefused
	}
	c.result.Target = TargetOther
	return OtherDeadline
}

// checkCanSilence refuses an acknowledgement or a snooze unless it is about the current deadline, and that is active.
func (c *change) checkCanSilence() Refusal {
	if refusal := c.checkSeenDue(); refusal != NotRefused {
		return refusal
	}
	if !deadline.Of(c.before).IsActive() {
		return Finished
	}
	// A source applies a completion to the item's previous date, but cannot do that with an acknowledgement or a snooze.
	if c.SeenDue == nil && lifecycle.HasUnnotifiedSourceDate(c.before) {
		c.result.Target = TargetOther
		return UnnotifiedSourceDate
	}
	return NotRefused
}

// warnIfMoved warns if a request names no due time, and the user may still have the one from the last notification in mind.
func (c *change) warnIfMoved() {
	if c.SeenDue != nil || !lifecycle.HasMovedSinceNotification(c.before) {
		return
	}
	if deadline.Of(c.before).Origin == deadline.Renewed && deadline.RelationOf(c.before, c.records) == deadline.NextFromUser {
		c.warn(RenewedSinceNotification)
		return
	}
	c.warn(MovedSinceNotification)
}
