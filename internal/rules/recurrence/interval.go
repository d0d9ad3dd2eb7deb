// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const startLayout = "2006-01-02T15:04"

// interval repeats after a number of days or months; the other number is zero. It operates on wall-clock times, which
// are given as if the zone were UTC.
type interval struct {
	start        time.Time
	days, months int
}

// parseInterval parses recurrence.every, such as 90d, and recurrence.start.
func parseInterval(every, start string) (interval, error) {
	step, err := datetime.ParseInterval(every)
	if err != nil {
		return interval{}, fmt.Errorf("recurrence.every %q is invalid: %w", every, err)
	}
	if day := v1alpha1.Date(start).Day(); len(day) == len(time.DateOnly) {
		start = fmt.Sprintf("%sT%02d:00", day, v1alpha1.DefaultHour)
	}
	first, err := time.Parse(startLayout, start)
	if err != nil {
		return interval{}, fmt.Errorf("recurrence.start %q is not a valid date and time: use a value such as 2027-01-04T09:00", start)
	}
	months, days := step.Length()
	return interval{start: first, days: days, months: months}, nil
}

// Next returns the first match after the given time.
func (v interval) Next(after time.Time) time.Time {
	elapsed := max(v.estimateElapsedIntervals(after), 0) // The estimate can be negative before the start.
	if match := v.addIntervals(elapsed); match.After(after) {
		return match // The start is still ahead, or the estimate was one too high.
	}
	return v.addIntervals(elapsed + 1)
}

// estimateElapsedIntervals returns the number of whole intervals from the start until a time. For an interval in months, the
// result can be one too high, because the day is ignored: 20 January to 10 February counts as a month.
func (v interval) estimateElapsedIntervals(until time.Time) int {
	if v.months > 0 {
		elapsedMonths := (until.Year()-v.start.Year())*12 + int(until.Month()-v.start.Month())
		return elapsedMonths / v.months
	}
	const secondsPerDay = 24 * 60 * 60
	elapsedDays := int((until.Unix() - v.start.Unix()) / secondsPerDay)
	return elapsedDays / v.days
}

// addIntervals returns the match that is count intervals after the start. It does not step from one match to the next, because
// 31 January would then lead through 28 February to 28 March instead of 31 March.
func (v interval) addIntervals(count int) time.Time {
	return datetime.AddMonths(v.start, count*v.months).AddDate(0, 0, count*v.days)
}
