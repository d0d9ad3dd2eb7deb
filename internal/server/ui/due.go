// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

var (
	longLayout  = deadline.Layout{Day: "Monday, 2 January 2006", Time: "Monday, 2 January 2006, 15:04 MST"}
	shortLayout = deadline.Layout{Day: "Mon 2 Jan 2006", Time: "Mon 2 Jan 2006, 15:04 MST"}
)

// DueToday is the state of an all-day item on its day.
const DueToday = "Due today"

// DueSentence returns a sentence around a due time. A whole day becomes part of the text, so that no browser converts it.
func DueSentence(c deadline.Calendar, before string, due time.Time, after string) Sentence {
	if c.IsAllDay {
		return Sentence{Before: before + " " + c.Format(due, nil, longLayout), After: after}
	}
	return Sentence{Before: before, At: due, After: after}
}

// DescribeDueDistance is like DescribeDistance, but counts whole days in the time zone of an all-day item.
func DescribeDueDistance(c deadline.Calendar, due, now time.Time) string {
	if !c.IsAllDay {
		return DescribeDistance(due, now)
	}
	if c.IsDueToday(due, now) {
		return "today"
	}
	days := c.DaysUntil(due, now)
	if c.IsLate(due, now) {
		return describeDays(-days) + " late"
	}
	return "in " + describeDays(days)
}

// NewDueDay labels a due time. A whole day is never "Today", because the reader's today may be another day.
func NewDueDay(c deadline.Calendar, due, now time.Time) *Day {
	own := c.InOwnZone(due, now.Location())
	if c.IsAllDay {
		return &Day{At: own, Label: formatShortDate(own, now), IsAllDay: true}
	}
	day := NewDay(due, now)
	if own.Day() != day.At.Day() {
		day.Label = formatShortDate(own, now) + own.Format(" MST") // Lists and reports select it by this day.
	}
	return day
}

// DescribeInZone returns a suffix for a time that a page shows, such as " (15 January, 09:00 in Australia/Sydney)". Without it,
// a user in Berlin who snoozes until the 15th would read only "14 January". It is "" if zone is nil or has the same day.
func DescribeInZone(at time.Time, zone *time.Location) string {
	if zone == nil || at.IsZero() || at.In(zone).Day() == at.Day() {
		return ""
	}
	return " (" + at.In(zone).Format("2 January, 15:04") + " in " + zone.String() + ")"
}
