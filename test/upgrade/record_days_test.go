// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// recordWholeDays creates whole days that are open, overdue and rescheduled.
func (r *recorder) recordWholeDays() {
	r.T.Helper()
	for name, dueIn := range map[string]time.Duration{"day-open": 30 * day, "day-overdue": -time.Hour, "day-rescheduled": 30 * day} {
		r.Item(name, wrappers.Notify("plain"), wrappers.DueIn(dueIn), func(item *v1alpha1.WorkItem) {
			item.Spec.AllDay = true
			item.Spec.TimeZone = "Australia/Sydney"
		})
		r.awaitDelivered(name)
	}
	r.actOn("day-rescheduled", "reschedule", "--to="+formatDateIn(60*day))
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
