// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

// applyReminders fires the reminder that is due. If several are, only the one closest to the due time fires. After the
// due time was moved, reminders that were already in the past at that point are skipped. A reminder that
// intent.Evaluate suppresses or delays is not recorded, so it can still fire later.
func applyReminders(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	if len(item.Spec.Reminders) == 0 {
		return
	}
	d.ReminderDueTime, d.ReminderStartTime = item.Status.ReminderDueTime, item.Status.ReminderStartTime
	due := intent.ReminderDueTime(item)
	if due == nil || !IsActive(item) {
		return
	}
	if !due.Equal(d.ReminderDueTime) {
		if d.ReminderDueTime != nil {
			d.ReminderStartTime = apiutil.Timestamp(now)
		}
		d.ReminderDueTime = due
	}
	if d.Phase != v1alpha1.PhaseOpen {
		return
	}
	reminder, before := findDueReminder(item, d, now)
	if reminder == nil || wasReminded(item, d, before) {
		return
	}
	firing := Firing{Transition: v1alpha1.TransitionReminder, Detail: intent.ReminderDetail(before, due.Time)}
	facts := intent.Facts{Item: item, Now: now, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}
	for _, target := range intent.ReminderTargets(item, reminder) {
		result := intent.Evaluate(facts, new(firing.newIntent(item, *d, target, now)))
		d.checkAgainAt(result.Until)
		if result.Action == intent.Send {
			firing.Notify = append(firing.Notify, target)
		}
	}
	if len(firing.Notify) > 0 {
		d.Fired = append(d.Fired, firing)
	}
}

// findDueReminder returns the latest reminder that is due, or nil, and its lead time. It schedules a check for the
// later ones.
func findDueReminder(item *v1alpha1.WorkItem, d *Decision, now time.Time) (reminder *v1alpha1.Reminder, before time.Duration) {
	for i := range item.Spec.Reminders {
		leadTime, err := period.Parse(item.Spec.Reminders[i].Before)
		if err != nil {
			continue // Validation rejects such a period.
		}
		switch at := d.ReminderDueTime.Add(-leadTime); {
		case now.Before(at):
			d.checkAgainAt(at)
		case d.ReminderStartTime != nil && !at.After(d.ReminderStartTime.Time):
		case reminder == nil || leadTime < before:
			reminder, before = &item.Spec.Reminders[i], leadTime
		}
	}
	return reminder, before
}

// wasReminded reports whether a reminder for the same due time is recorded with this lead time or a shorter one.
func wasReminded(item *v1alpha1.WorkItem, d *Decision, before time.Duration) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		leadTime, due, ok := intent.ParseReminder(&in)
		return ok && due.Unix() == d.ReminderDueTime.Unix() && leadTime <= before
	})
}
