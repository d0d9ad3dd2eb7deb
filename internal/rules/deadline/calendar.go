// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Calendar determines how an item's due times are shown, and when its work is late.
// The zero value is for an item that is due at an instant and has no time zone.
type Calendar struct {
	// Zone is the item's time zone, or nil. An all-day item always has one.
	Zone     *time.Location
	IsAllDay bool
}

// CalendarOf returns the calendar of an item.
func CalendarOf(item *v1alpha1.WorkItem) Calendar {
	if !IsAllDay(item) {
		zone, _ := v1alpha1.LoadZone(item.Settings().TimeZone)
		return Calendar{Zone: zone}
	}
	zone, isKnown := SpecZone(item)
	if !isKnown && item.Spec.DueDate == "" {
		return Calendar{} // The day in another zone may be the wrong one, whereas the exact time is always right.
	}
	return Calendar{Zone: zone, IsAllDay: true}
}

// RecordedCalendar returns the calendar that a status has stored as the results of ZoneName and IsAllDay.
func RecordedCalendar(zoneName string, isAllDay bool) Calendar {
	zone, isKnown := v1alpha1.LoadZone(zoneName)
	return Calendar{Zone: zone, IsAllDay: isAllDay && isKnown}
}

// ZoneName returns the name of the calendar's zone, or "".
func (c Calendar) ZoneName() string {
	if c.Zone == nil {
		return ""
	}
	return c.Zone.String()
}

func renewalZoneName(item *v1alpha1.WorkItem) string {
	if item.Spec.Renewal == nil {
		return ""
	}
	return item.Spec.Renewal.TimeZone
}

// DayZone returns the time zone of a day that a user enters for an item.
func DayZone(item *v1alpha1.WorkItem, fallback *time.Location) *time.Location {
	return cmp.Or(CalendarOf(item).Zone, Zone(item, fallback))
}

// In returns a due time in the zone in which it is shown. reader is the zone of the provider, page or terminal, or nil if that
// has none. It does not apply to an all-day item, whose day is the same for every reader.
func (c Calendar) In(due time.Time, reader *time.Location) time.Time {
	if c.IsAllDay {
		return due.In(c.Zone)
	}
	return due.In(cmp.Or(reader, c.Zone, time.UTC))
}

// Layout has the layouts of package time for an all-day item, and for one with a time of day.
type Layout struct{ Day, Time string }

// Format returns a due time as a reader sees it; see In.
func (c Calendar) Format(due time.Time, reader *time.Location, layout Layout) string {
	shown := c.In(due, reader)
	if c.IsAllDay {
		return shown.Format(layout.Day)
	}
	return shown.Format(layout.Time)
}

// Day returns the day of an all-day item, such as 2027-01-15, and "" for any other item.
func (c Calendar) Day(due time.Time) string {
	return c.Format(due, nil, Layout{Day: time.DateOnly})
}

// IsSameDay reports whether two due times of an all-day item differ at most in their hour. It is false for any other item.
func (c Calendar) IsSameDay(a, b time.Time) bool {
	return c.IsAllDay && c.Day(a) == c.Day(b)
}

// End returns the last second in which the work is on time.
func (c Calendar) End(due time.Time) time.Time {
	if c.IsAllDay {
		return datetime.EndOfDay(due.In(c.Zone), c.Zone)
	}
	return due
}

// IsLate reports whether work that is done at the given time has missed its due time.
func (c Calendar) IsLate(due, at time.Time) bool {
	return at.Unix() > c.End(due).Unix()
}

// IsDueToday reports whether it is the day of an all-day item. Its phase may already be Overdue.
func (c Calendar) IsDueToday(due, now time.Time) bool {
	return c.IsAllDay && c.DaysUntil(due, now) == 0
}

// DaysUntil returns the number of calendar days from now to a due time in the item's zone: 1 for tomorrow, and -1 for yesterday.
func (c Calendar) DaysUntil(due, now time.Time) int {
	const secondsPerDay = 24 * 60 * 60
	dueDay := datetime.StartOfDay(c.In(due, nil), time.UTC)
	today := datetime.StartOfDay(c.In(now, nil), time.UTC)
	return int((dueDay.Unix() - today.Unix()) / secondsPerDay)
}

// InOwnZone returns a time in the zone that decides a deadline's day in lists and reports: the item's, or else the reader's.
func (c Calendar) InOwnZone(at time.Time, reader *time.Location) time.Time {
	return at.In(cmp.Or(c.Zone, reader))
}

// DaysLate returns the number of calendar days from a due time to a later time. Work with a time of day is less than a day late for
// the first 24 hours.
func (c Calendar) DaysLate(due, at time.Time, reader *time.Location) int {
	if !c.IsAllDay && at.Sub(due) < 24*time.Hour {
		return 0
	}
	c.Zone = cmp.Or(c.Zone, reader)
	return -c.DaysUntil(due, at)
}

// ExactBounds marks the bounds of a range that are times, such as "now", instead of days.
type ExactBounds struct{ From, To bool }

// Range returns the first and last due time that a reader's inclusive range selects. A day is that day in the item's own zone, so
// 1 April in Sydney is in Berlin's second quarter. A zero bound stays zero.
func (e ExactBounds) Range(c Calendar, from, to time.Time) (first, last time.Time) {
	if c.Zone == nil {
		return from, to
	}
	if !e.From && !from.IsZero() {
		from = datetime.StartOfDay(from, c.Zone)
	}
	if !e.To && !to.IsZero() {
		to = datetime.EndOfDay(to, c.Zone)
	}
	return from, to
}

// UnknownZone is a field with a time zone that is ignored, for example because it is misspelled.
type UnknownZone struct{ Field, Name string }

// ListUnknownZones returns the time zones of an item that are ignored.
func ListUnknownZones(item *v1alpha1.WorkItem) []UnknownZone {
	var unknown []UnknownZone
	for _, zone := range []UnknownZone{{"spec.timeZone", item.Spec.TimeZone}, {"spec.renewal.timeZone", renewalZoneName(item)}} {
		if _, isKnown := v1alpha1.LoadZone(zone.Name); !isKnown && zone.Name != "" {
			unknown = append(unknown, zone)
		}
	}
	return unknown
}
