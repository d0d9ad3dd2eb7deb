// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"errors"
	"regexp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// LeadTime is a fixed length or a number of calendar months, such as how long before a due time a reminder is sent.
type LeadTime struct {
	length time.Duration
	months int
}

const monthsPerYear = 12

var (
	monthsPattern = regexp.MustCompile(v1alpha1.MonthsPattern)
	// calendarUnitPattern matches any spelling of months or years, such as "3M" or "1 year", to give a specific error.
	calendarUnitPattern = regexp.MustCompile(`[0-9] ?(?:M$|(?i:mo|y))`)
)

// ParseLeadTime parses a period such as 30d, or months or years such as 3mo or 1y. An error does not quote the input.
func ParseLeadTime(text string) (LeadTime, error) {
	if m := monthsPattern.FindStringSubmatch(text); m != nil {
		months := parseNumber(m[1])
		years := parseNumber(m[2])
		return LeadTime{months: int(months + monthsPerYear*years)}, nil
	}
	if calendarUnitPattern.MatchString(text) {
		return LeadTime{}, errors.New("write months as 1mo to 99mo and years as 1y to 9y, without another unit")
	}
	length, err := ParsePeriod(text)
	return LeadTime{length: length}, err
}

// Before returns how long before due the reminder is sent. For months, that depends on the date: 1mo before 31 March is
// the last day of February. Months are counted in the zone of due.
func (l LeadTime) Before(due time.Time) time.Duration {
	if l.months == 0 {
		return l.length
	}
	return due.Sub(Interval{months: l.months}.After(due, -1))
}

// After returns the time that is the lead time after start. Months are counted in the zone of start.
func (l LeadTime) After(start time.Time) time.Time {
	if l.months == 0 {
		return start.Add(l.length)
	}
	return AddMonths(start, l.months)
}

// Describe returns a text such as "30 days", "3 months" or "1 year".
func (l LeadTime) Describe() string {
	if l.months == 0 {
		return DescribePeriod(l.length)
	}
	return Interval{months: l.months}.Describe()
}

// Months returns the number of calendar months, or 0 for a fixed length.
func (l LeadTime) Months() int { return l.months }

// Longest returns a length that the lead time does not exceed for any due time in UTC.
func (l LeadTime) Longest() time.Duration {
	const longestYear, longestMonth = 366, 31
	years := l.months / monthsPerYear
	months := l.months % monthsPerYear
	days := years*longestYear + months*longestMonth
	return l.length + time.Duration(days)*dayLength // A lead time has a length or months, so one of the terms is 0.
}

// AddMonths is like AddDate, but uses the last day of a month that is too short instead of overflowing into the next.
func AddMonths(t time.Time, months int) time.Time {
	at := t.AddDate(0, months, 0)
	if at.Day() != t.Day() {
		// AddDate has turned 31 February into 3 March, for example. Go back those 3 days.
		return at.AddDate(0, 0, -at.Day())
	}
	return at
}
