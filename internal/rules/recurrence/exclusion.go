// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const yearlyLayout = "01-02"

// exclusion is an entry of recurrence.exclude: an inclusive range of days, as midnight UTC, or days of the week.
type exclusion struct {
	text v1alpha1.ExcludedDate
	// first and last are in the year 0 if isYearly is set. That is a leap year, so it contains every possible day.
	first, last time.Time
	isYearly    bool
	// weekdays has a bit for each time.Weekday. If any is set, first, last and isYearly are unused.
	weekdays uint8
}

// isRecurring reports whether the exclusion never ends.
func (e exclusion) isRecurring() bool { return e.isYearly || e.weekdays != 0 }

// parseWeekdays returns a bit for each time.Weekday of a text such as SUN or FRI-SUN, or 0 for any other text.
func parseWeekdays(text string) (weekdays uint8) {
	names := cronFields[weekdayField].names
	from, to, _ := strings.Cut(strings.ToLower(text), "-")
	first := slices.Index(names, from)
	last := slices.Index(names, cmp.Or(to, from))
	if first < 0 || last < 0 {
		return 0
	}
	for day := first; day != last; day = (day + 1) % len(names) { // A range such as FRI-MON wraps around.
		weekdays |= 1 << day
	}
	weekdays |= 1 << last
	return weekdays
}

func parseExclusions(entries []v1alpha1.ExcludedDate) ([]exclusion, error) {
	exclusions := make([]exclusion, 0, len(entries))
	for _, entry := range entries {
		parsed, ok := parseExclusion(entry)
		if !ok {
			return nil, fmt.Errorf("recurrence.exclude has the invalid entry %q: use a day that exists, such as 2027-03-26 or 12-25, "+
				"or a range such as 2027-08-02/2027-08-20 or 12-24/01-01", entry)
		}
		exclusions = append(exclusions, parsed)
	}
	return exclusions, nil
}

// parseExclusion parses days of the week (SAT-SUN), a date (2027-03-26), a yearly day (12-25), or a range such as 12-24/01-01.
func parseExclusion(entry v1alpha1.ExcludedDate) (parsed exclusion, ok bool) {
	if weekdays := parseWeekdays(string(entry)); weekdays != 0 {
		return exclusion{text: entry, weekdays: weekdays}, true
	}
	from, to, isRange := strings.Cut(strings.TrimSuffix(string(entry), v1alpha1.DateSuffix), "/")
	if !isRange {
		to = from
	}
	isYearly := len(from) == len(yearlyLayout)
	layout := time.DateOnly
	if isYearly {
		layout = yearlyLayout
	}
	first, errFirst := time.Parse(layout, from)
	last, errLast := time.Parse(layout, to)
	if errFirst != nil || errLast != nil {
		return exclusion{}, false
	}
	if last.Before(first) && !isYearly {
		return exclusion{}, false // Only a yearly range may end before it starts, which means that it spans New Year.
	}
	return exclusion{text: entry, first: first, last: last, isYearly: isYearly}, true
}

// findExclusion returns the first exclusion that covers the calendar day of wall. wall is a wall-clock time: 09:00 in the
// schedule's zone is given as 09:00 UTC.
func findExclusion(exclusions []exclusion, wall time.Time) (found exclusion, ok bool) {
	year, month, day := wall.Date()
	date := time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
	yearlyDate := time.Date(0, month, day, 0, 0, 0, 0, time.UTC) // A yearly exclusion such as 12-25 is stored with the year 0.
	for _, e := range exclusions {
		var hasDay bool
		switch {
		case e.weekdays != 0:
			hasDay = e.weekdays&(1<<wall.Weekday()) != 0
		case e.isYearly:
			hasDay = e.contains(yearlyDate)
		default:
			hasDay = e.contains(date)
		}
		if hasDay {
			return e, true
		}
	}
	return exclusion{}, false
}

// contains reports whether a date is between first and last. For a yearly exclusion, the date must be in the year 0.
func (e exclusion) contains(date time.Time) bool {
	if e.last.Before(e.first) { // A yearly range across New Year.
		return !date.Before(e.first) || !date.After(e.last)
	}
	return !date.Before(e.first) && !date.After(e.last)
}

// computeEndOfDay returns the last second of the day of a wall-clock time. Like every wall-clock time, the result is given as
// if the schedule's zone were UTC. A search that continues after it skips the remaining matches of that day.
func computeEndOfDay(wall time.Time) time.Time {
	return time.Date(wall.Year(), wall.Month(), wall.Day(), 23, 59, 59, 0, time.UTC)
}
