// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// CanReschedule reports whether a user can set an item's due time. Schedules and sources set those of their items.
func CanReschedule(item *v1alpha1.WorkItem) bool {
	return item.Labels[v1alpha1.LabelSchedule] == "" && item.Labels[v1alpha1.LabelSource] == ""
}

// HasRenewalInterval reports whether spec.renewal gives an item a next due time.
func HasRenewalInterval(item *v1alpha1.WorkItem) bool {
	return item.Spec.Renewal != nil && item.CurrentDueTime() != nil && CanReschedule(item)
}

// DefaultNextDueTime returns the next due time that spec.renewal gives for a completion now, or nil if there is none. Days
// are those of the time zone of now. After a very early completion, the result can precede the current due time.
func DefaultNextDueTime(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	if !HasRenewalInterval(item) {
		return nil
	}
	renewal, due := item.Spec.Renewal, item.CurrentDueTime()
	every, err := datetime.ParseInterval(renewal.Every)
	if err != nil {
		return nil // Validation rejects such an interval.
	}
	start, after := findAnchor(item, every, now.Location()), datetime.Later(due.Time, now)
	if renewal.From == v1alpha1.RenewFromCompletion {
		start, after = datetime.AtTimeOfDay(now, due.In(now.Location())), now
	}
	return apiutil.Timestamp(findMultiple(start, every, after.Add(time.Second)))
}

// findAnchor returns the earliest known due time from which the current one is a whole number of intervals away. Counting
// from there leads from 28 February back to 31 March.
func findAnchor(item *v1alpha1.WorkItem, every datetime.Interval, zone *time.Location) time.Time {
	due, earlier := item.CurrentDueTime(), []*metav1.Time{item.Spec.DueTime}
	if c := item.Spec.Completion; c != nil {
		earlier = append(earlier, c.DueTime)
	}
	for _, at := range earlier {
		if !at.Before(due) {
			continue
		}
		// A user in another time zone may have shifted the time of day by renewing across a change of daylight saving time.
		if anchor := datetime.AtTimeOfDay(at.In(zone), due.In(zone)); findMultiple(anchor, every, due.Time).Equal(due.Time) {
			return anchor
		}
	}
	return due.In(zone)
}

// findMultiple returns the first time that is one or more intervals after start, and not before notBefore.
func findMultiple(start time.Time, every datetime.Interval, notBefore time.Time) time.Time {
	n := 0
	for step := 1 << 21; step > 0; step /= 2 { // A binary search that reaches the year 9999 in days.
		if every.After(start, n+step).Before(notBefore) {
			n += step
		}
	}
	return every.After(start, n+1)
}

// Renew completes an item for its current due time, unless it is completed already, and sets the next one. That must be
// later.
func (a Action) Renew(item *v1alpha1.WorkItem, next *metav1.Time) {
	c := item.Spec.Completion
	isCompleted := item.Wanted() == v1alpha1.StateCompleted && c != nil && c.DueTime != nil
	if !isCompleted {
		a.Complete(item)
	}
	a.moveTo(item, next)
	if isCompleted {
		a.Attribute(item, v1alpha1.ActionRescheduled)
	}
}

// Reschedule moves the due time of an active item. It keeps an earlier completion, which protects the item from a manifest
// that is behind.
func (a Action) Reschedule(item *v1alpha1.WorkItem, due *metav1.Time) {
	item.Spec.State = v1alpha1.StateActive
	a.moveTo(item, due)
}

// moveTo leaves spec.dueTime alone, which a manifest may own. It ends a snooze, which would silence the new due time (I13).
func (a Action) moveTo(item *v1alpha1.WorkItem, due *metav1.Time) {
	spec, at := &item.Spec, a.Time
	spec.Rescheduled = nil
	spec.SnoozedUntil = nil
	if due.Equal(spec.DueTime) {
		return
	}
	if spec.Completion != nil {
		at = datetime.Later(at, apiutil.TimeOf(spec.Completion.Time)) // It may be from another clock.
	}
	spec.Rescheduled = &v1alpha1.Rescheduled{DueTime: due, Replaces: spec.DueTime, Time: apiutil.Timestamp(at)}
	if spec.Rescheduled.Equal(item.Status.OverriddenReschedule) {
		spec.Rescheduled.Time = apiutil.Timestamp(at.Add(time.Second))
	}
}

// WasJustRenewed reports whether completing an active item now probably repeats its last completion. That is assumed until a
// notification names the next due time, or half of the time until then has passed.
func WasJustRenewed(item *v1alpha1.WorkItem, now time.Time) bool {
	c, due := item.Spec.Completion, item.CurrentDueTime()
	return c != nil && c.Time != nil && c.DueTime.Before(due) && hasUnnotifiedDueTime(item) && now.Sub(c.Time.Time) < due.Sub(now)
}

// CanUndoRenewal reports whether reopening an item returns it to the due time that was completed. Once the next due time
// has passed, or a user has snoozed or acknowledged it, reopening refers to that one.
func CanUndoRenewal(item *v1alpha1.WorkItem, now time.Time) bool {
	return apiutil.IsRenewed(item) && item.CurrentDueTime().After(now) && !apiutil.IsSnoozedAt(item, now) && !Evaluate(item, nil, now).IsAcknowledged
}

// Reopen undoes a completion, a renewal, a cancellation or a snooze.
func (a Action) Reopen(item *v1alpha1.WorkItem) {
	spec, due := &item.Spec, item.CurrentDueTime()
	switch {
	case CanUndoRenewal(item, a.Time):
		due, spec.Completion = spec.Completion.DueTime, nil
	case !item.IsRescheduled() || !spec.Rescheduled.Follows(spec.Completion):
		spec.Completion = nil
	}
	spec.State = v1alpha1.StateActive
	spec.SnoozedUntil = nil
	if !due.Equal(item.CurrentDueTime()) {
		a.moveTo(item, due)
	}
}

// recordReschedule updates the status fields that describe spec.rescheduled.
func recordReschedule(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) {
	st.RescheduledDueTime, st.OverriddenReschedule = nil, nil
	if item.IsRescheduled() {
		st.RescheduledDueTime = item.CurrentDueTime()
	}
	if isOverridden(item) {
		st.OverriddenReschedule = item.Spec.Rescheduled.DeepCopy()
	}
}

// isOverridden reports whether spec.dueTime has changed since spec.rescheduled was set.
func isOverridden(item *v1alpha1.WorkItem) bool {
	r := item.Spec.Rescheduled
	return r != nil && (!r.Replaces.Equal(item.Spec.DueTime) || r.Equal(item.Status.OverriddenReschedule))
}

// isNewlyRenewed reports whether an item was renewed since its status was committed.
func isNewlyRenewed(item *v1alpha1.WorkItem) bool {
	return apiutil.IsRenewed(item) && !item.Spec.Completion.DueTime.Before(item.Status.RescheduledDueTime)
}
