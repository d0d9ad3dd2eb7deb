// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const yearlyLayout = "01-02"

// exclusion is an entry of recurrence.exclude: an inclusive range of days, as midnight UTC.
type exclusion struct {
	text v1alpha1.ExcludedDate
	// first and last are in the year 0 if isYearly is set. That is a leap year, so it contains every possible day.
	first, last time.Time
	isYearly    bool
}

func parseExclusions(entries []v1alpha1.ExcludedDate) ([]exclusion, error) {
	exclusions := make([]exclusion, 0, len(entries))
	for _, entry := range entries {
		from, to, isRange := strings.Cut(string(entry), "/")
		if !isRange {
			to = from
		}
		layout, isYearly := time.DateOnly, len(from) == len(yearlyLayout)
		if isYearly {
			layout = yearlyLayout
		}
		first, errFirst := time.Parse(layout, from)
		last, errLast := time.Parse(layout, to)
		if errFirst != nil || errLast != nil || (!isYearly && last.Before(first)) {
			return nil, fmt.Errorf("recurrence.exclude has the invalid entry %q: use a day that exists, such as 2027-03-26 or 12-25, "+
				"or a range such as 2027-08-02/2027-08-20 or 12-24/01-01", entry)
		}
		exclusions = append(exclusions, exclusion{text: entry, first: first, last: last, isYearly: isYearly})
	}
	return exclusions, nil
}

// findExclusion returns the first entry that contains the day of a wall-clock time.
func findExclusion(exclusions []exclusion, wall time.Time) (found exclusion, ok bool) {
	year, month, day := wall.Date()
	date, yearlyDate := time.Date(year, month, day, 0, 0, 0, 0, time.UTC), time.Date(0, month, day, 0, 0, 0, 0, time.UTC)
	for _, e := range exclusions {
		if (e.isYearly && e.contains(yearlyDate)) || (!e.isYearly && e.contains(date)) {
			return e, true
		}
	}
	return exclusion{}, false
}

func (e exclusion) contains(date time.Time) bool {
	if e.last.Before(e.first) { // A yearly range across New Year.
		return !date.Before(e.first) || !date.After(e.last)
	}
	return !date.Before(e.first) && !date.After(e.last)
}

// computeEndOfDay returns the last second of the day of a wall-clock time.
func computeEndOfDay(wall time.Time) time.Time {
	return time.Date(wall.Year(), wall.Month(), wall.Day(), 23, 59, 59, 0, time.UTC)
}
