// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"errors"
	"regexp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Interval is the time between two due times of a recurring deadline. Only one field is set.
type Interval struct{ months, days int }

var intervalMonthsPattern = regexp.MustCompile(v1alpha1.IntervalMonthsPattern)

// ParseInterval parses calendar months or years, such as 3mo or 1y, or a duration of 1 to 9999 whole days, such as 90d or 2w. An
// error does not quote the input.
func ParseInterval(text string) (Interval, error) {
	if m := intervalMonthsPattern.FindStringSubmatch(text); m != nil {
		return Interval{months: int(parseNumber(m[1]) + monthsPerYear*parseNumber(m[2]))}, nil
	}
	length, _ := v1alpha1.ParseDuration(text)
	if length < dayLength || length > 9999*dayLength || length%dayLength != 0 {
		return Interval{}, errors.New("use whole days, weeks, months or years, such as 1y, 3mo or 90d")
	}
	return Interval{days: int(length / dayLength)}, nil
}

// Length returns the number of calendar months or days. The other is 0.
func (i Interval) Length() (months, days int) { return i.months, i.days }

// After returns the time n intervals after start. It keeps the time of day in the zone of start.
func (i Interval) After(start time.Time, n int) time.Time {
	day := AddMonths(calendarDay(start), n*i.months).AddDate(0, 0, n*i.days)
	return AtTimeOfDay(day, start)
}

// AtTimeOfDay combines two times: it takes the date from day, and the time of day and the time zone from clock.
func AtTimeOfDay(day, clock time.Time) time.Time {
	wall := time.Date(day.Year(), day.Month(), day.Day(), clock.Hour(), clock.Minute(), clock.Second(), 0, time.UTC)
	return toInstant(wall, clock.Location())
}

// Describe returns a text such as "90 days", "3 months" or "1 year".
func (i Interval) Describe() string {
	if i.months == 0 {
		return apiutil.Pluralize(i.days, "day", "days")
	}
	if i.months%monthsPerYear == 0 {
		return apiutil.Pluralize(i.months/monthsPerYear, "year", "years")
	}
	return apiutil.Pluralize(i.months, "month", "months")
}
