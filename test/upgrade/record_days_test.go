// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// findNoon returns a time zone in which it is about noon, and the time there. An overdue item notifies again when its day ends,
// which must not happen during a test.
func findNoon() (zone string, now time.Time) {
	now = time.Now().UTC()
	hoursEast := 12 - now.Hour()
	zone = fmt.Sprintf("Etc/GMT%+d", -hoursEast) // These names count westward.
	return zone, now.Add(time.Duration(hoursEast) * time.Hour)
}

// recordWholeDays creates whole days that are open, overdue and rescheduled.
func (r *recorder) recordWholeDays() {
	r.T.Helper()
	zone, _ := findNoon()
	for name, dueIn := range map[string]time.Duration{"day-open": 30 * day, "day-overdue": -time.Hour, "day-rescheduled": 30 * day} {
		r.Item(name, wrappers.Notify("plain"), wrappers.DueIn(dueIn), func(item *v1alpha1.WorkItem) {
			item.Spec.AllDay = true
			item.Spec.TimeZone = zone
		})
		r.awaitDelivered(name)
	}
	r.actOn("day-rescheduled", "reschedule", "--to="+formatDateIn(60*day))
}

// recordDueDates creates items with dueDate that are open, due today, completed and renewed.
func (r *recorder) recordDueDates() {
	r.T.Helper()
	zone, now := findNoon()
	for name, days := range map[string]int{"date-open": 30, "date-today": 0, "date-completed": -3, "date-renewed": -3} {
		r.Item(name, wrappers.Notify("plain"), func(item *v1alpha1.WorkItem) {
			item.Spec.DueTime = nil
			item.Spec.DueDate = v1alpha1.Date(now.AddDate(0, 0, days).Format(time.DateOnly))
			item.Spec.TimeZone = zone
		})
		r.awaitDelivered(name)
	}
	r.actOn("date-completed", "complete")
	r.actOn("date-renewed", "complete", "--next="+formatDateIn(365*day))
}

// recordHalfwayReminder postpones an item to a day whose reminder has passed too, which plans one halfway to that day.
func (r *recorder) recordHalfwayReminder() {
	r.T.Helper()
	r.Item("halfway", wrappers.Notify("plain"), wrappers.DueIn(10*day), func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
	})
	r.AwaitReported("halfway", v1alpha1.NotificationSent, 1)
	r.ChangeItem("halfway", wrappers.DueIn(20*day))
	r.EventuallyItem("halfway", "plans a reminder", framework.Soon, hasPlannedReminder)
}

func hasPlannedReminder(item *v1alpha1.WorkItem) bool { return item.Status.ReminderCatchUpTime != nil }
