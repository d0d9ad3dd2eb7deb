// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"regexp"
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const startLayout = "2006-01-02T15:04"

var (
	intervalPattern = regexp.MustCompile(`^([1-9]\d{0,2})(d|w|mo|y)$`)
	intervalUnits   = map[string]interval{"d": {days: 1}, "w": {days: 7}, "mo": {months: 1}, "y": {months: 12}}
)

// interval repeats after a number of days or months; the other number is zero. It operates on wall-clock times, which
// are given as if the zone were UTC.
type interval struct {
	start        time.Time
	days, months int
}

func parseInterval(every, start string) (interval, error) {
	match := intervalPattern.FindStringSubmatch(every)
	if match == nil {
		return interval{}, fmt.Errorf("recurrence.every %q is invalid: use 1 to 999 days, weeks, months or years, "+
			"such as 90d, 2w, 18mo or 1y", every)
	}
	first, err := time.Parse(startLayout, start)
	if err != nil {
		return interval{}, fmt.Errorf("recurrence.start %q is not a valid date and time: use a value such as 2027-01-04T09:00", start)
	}
	count, _ := strconv.Atoi(match[1]) // The pattern allows only three digits.
	unit := intervalUnits[match[2]]
	return interval{start: first, days: count * unit.days, months: count * unit.months}, nil
}

// Next returns the first occurrence after the given time.
func (i interval) Next(after time.Time) time.Time {
	const secondsPerDay = 24 * 60 * 60
	var n int // An estimate that ignores the day of the month. The result is occurrence n or n+1.
	if i.months > 0 {
		elapsedMonths := (after.Year()-i.start.Year())*12 + int(after.Month()-i.start.Month())
		n = elapsedMonths / i.months
	} else {
		elapsedDays := int((after.Unix() - i.start.Unix()) / secondsPerDay)
		n = elapsedDays / i.days
	}
	n = max(n, 0)
	if at := i.computeOccurrence(n); at.After(after) {
		return at
	}
	return i.computeOccurrence(n + 1)
}

// computeOccurrence always counts from start, so that a short month does not move the later occurrences.
func (i interval) computeOccurrence(n int) time.Time {
	return datetime.AddMonths(i.start, n*i.months).AddDate(0, 0, n*i.days)
}
