// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// CatchUpTime returns when to send a reminder whose time has passed, for an item that has just moved away from
// the due time former. It returns nil if the move needs none.
func CatchUpTime(item *v1alpha1.WorkItem, kind Kind, former, now time.Time) *metav1.Time {
	if HasSource(item) {
		return nil // A drifting date or a short-lived certificate would cause a reminder every day.
	}
	st := &item.Status
	due := CurrentDueTime(item).Time
	zone := DayZone(item, time.UTC)
	if due.Before(datetime.StartOfDay(former.In(zone), zone)) {
		return apiutil.Timestamp(now)
	}

	// A smaller move causes no reminder, but must not cancel one that is still waiting.
	isSmall := kind != Renewal && due.Sub(former) < shortestDay
	if isSmall && st.ReminderCatchUpTime == nil {
		return nil
	}
	if isSmall && st.ReminderCatchUpTime.Equal(st.ReminderStartTime) {
		return apiutil.Timestamp(now) // For example, a snooze delays the reminder of an earlier day.
	}

	if !HasOnlyPassedReminders(item, now) {
		return nil
	}
	// A reminder at once would annoy the user who has just acted, and would let a retried completion end the next deadline.
	return apiutil.Timestamp(halfwayTime(now, due.In(zone)))
}

// halfwayTime returns the time nearest to halfway that has the due time's time of day, so that an item that is due at 09:00
// reminds no one at night. If less than two days are left, it returns exactly halfway.
func halfwayTime(now, due time.Time) time.Time {
	const day = 24 * time.Hour
	half := due.Sub(now) / 2
	if half < day {
		return now.Add(half)
	}
	daysBefore := int(half.Round(day) / day)
	date := datetime.StartOfDay(due, time.UTC).AddDate(0, 0, -daysBefore)
	return datetime.AtTimeOfDay(date, due)
}

// HasOnlyPassedReminders reports whether an item has reminders, and all their times have passed. It must have a due time.
func HasOnlyPassedReminders(item *v1alpha1.WorkItem, now time.Time) bool {
	passed := countPassedReminders(item, now)
	return passed > 0 && passed == len(item.Settings().Reminders)
}
