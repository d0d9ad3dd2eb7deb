// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// settleMoves decides about the due times that ended only with a move. One that had passed is missed. Any other is no deadline of
// its own, so its history joins that of the next due time. The current deadline is and stays first.
func settleMoves(deadlines []Deadline, item *v1alpha1.WorkItem, actions []Action, now time.Time) []Deadline {
	// In this order, a due time is settled before the one that it joins.
	slices.SortStableFunc(deadlines[1:], func(a, b Deadline) int { return a.ending.number - b.ending.number })
	for i := 1; i < len(deadlines); i++ {
		d := &deadlines[i]
		if d.Outcome != OutcomeRescheduled {
			continue
		}
		if !d.isMovedInTime(item, now) {
			if d.OverdueSeconds > 0 {
				d.Outcome = OutcomeMissed
			}
			continue
		}
		next := findDueTimeAt(actions[d.ending.number:], time.Time{}, deadlines[0].DueTime)
		successor := slices.IndexFunc(deadlines, func(other Deadline) bool { return other.DueTime.Equal(next) })
		if successor < 0 || successor == i {
			successor = 0 // The history lacks a move.
		}
		deadlines[successor].join(d)
		deadlines = slices.Delete(deadlines, i, i+1)
		i--
	}
	return deadlines
}

// isMovedInTime reports whether a move has let no one escape a due time.
func (d *Deadline) isMovedInTime(item *v1alpha1.WorkItem, now time.Time) bool {
	if !d.NewDueTime.IsZero() && !d.Calendar.IsLate(d.DueTime, d.NewDueTime) {
		return true // It corrects the date or the hour of a whole day, or undoes a renewal.
	}
	movedBy := cmp.Or(d.OutcomeTime, now)
	if last := item.ResolvedRescheduled(); d.ending.number == 0 && last != nil {
		movedBy = cmp.Or(toUTC(last.Time), now) // The history has lost this move, and the spec has the time of the last one.
	}
	return !d.Calendar.IsLate(d.DueTime, movedBy)
}

// join adds the history of a former due time.
func (d *Deadline) join(former *Deadline) {
	d.Actions = append(d.Actions, former.Actions...)
	slices.SortFunc(d.Actions, func(a, b Action) int { return a.number - b.number })
	d.Notifications = append(d.Notifications, former.Notifications...)
	slices.SortStableFunc(d.Notifications, func(a, b Notification) int { return a.Time.Compare(b.Time) })

	first := former.DueTime
	if former.ending.number > 0 {
		first = findDueTimeAt(d.Actions, time.Time{}, first)
	}
	d.MovedFrom = first
	if first.Equal(d.DueTime) {
		d.MovedFrom = time.Time{} // It has returned, as after an undone renewal.
	}
}

// retimedDueTimes maps each due time of a finished day to the hour that a manifest has given that day since.
func retimedDueTimes(actions []Action, calendar deadline.Calendar) map[time.Time]time.Time {
	retimed := map[time.Time]time.Time{}
	var hours []time.Time // The due times that the finished day has had.
	for _, a := range actions {
		if a.Type == v1alpha1.ActionCompleted || a.Type == v1alpha1.ActionCancelled {
			hours = []time.Time{a.dueTime}
		}
		isMove := a.Type == v1alpha1.ActionRescheduled
		if a.Type == v1alpha1.ActionReopened || (isMove && !a.Time.IsZero()) {
			hours = nil // A user has made the item active.
		}
		if !isMove {
			continue
		}
		delete(retimed, a.NewDueTime) // The item has returned to that due time.
		if !slices.ContainsFunc(hours, a.dueTime.Equal) || !calendar.IsSameDay(a.dueTime, a.NewDueTime) {
			continue
		}
		hours = append(hours, a.NewDueTime)
		for _, hour := range hours {
			retimed[hour] = a.NewDueTime
		}
	}
	return retimed
}
