// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestHalfwayReminderKeepsTheItemsHourIfTwoDaysAreLeft(t *testing.T) {
	t.Parallel()
	const zone = "America/New_York"
	for name, tc := range map[string]struct{ now, due, want string }{
		"weeks are left":          {"2027-01-02 00:14", "2027-01-22 09:00", "2027-01-12 09:00"},
		"two days are left":       {"2027-01-20 09:00", "2027-01-22 09:00", "2027-01-21 09:00"},
		"just before halfway":     {"2027-01-18 10:00", "2027-01-22 09:00", "2027-01-20 09:00"},
		"less than two days":      {"2027-01-20 11:00", "2027-01-22 09:00", "2027-01-21 10:00"},
		"the clocks go forward":   {"2027-03-02 16:30", "2027-03-20 09:00", "2027-03-11 09:00"},
		"the clocks go back":      {"2027-10-28 16:30", "2027-11-10 09:00", "2027-11-04 09:00"},
		"due at the end of a day": {"2027-01-02 08:00", "2027-01-12 23:59", "2027-01-07 23:59"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			now := timeIn(t, zone, tc.now)
			item := &v1alpha1.WorkItem{}
			item.Spec.DueTime = timeIn(t, zone, tc.due)
			item.Spec.TimeZone = zone
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
			if got := deadline.CatchUpTime(item, deadline.Move, now.Time, now.Time); !got.Equal(timeIn(t, zone, tc.want)) {
				t.Errorf("the reminder is planned for %v, want %s in %s", got, tc.want, zone)
			}
		})
	}
}
