// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const (
	dayLength = 24 * time.Hour
	// maxMoveDays bounds the search for a working day.
	maxMoveDays = 92
	// minMonthlyGap is the shortest time between the due times of a monthly rule such as LW.
	minMonthlyGap = 24 * dayLength
)

var moves = map[v1alpha1.ExclusionPolicy]time.Duration{
	v1alpha1.ExclusionNextWorkingDay: dayLength, v1alpha1.ExclusionPreviousWorkingDay: -dayLength,
}

// checkWorkingDays returns an error unless every excluded day is near a working day.
func (r Rule) checkWorkingDays() error {
	// 3b38408 ignores onExcluded and would skip the due time, but it stalls on a day of the week.
	if !slices.ContainsFunc(r.exclusions, func(e exclusion) bool { return e.weekdays != 0 }) {
		return errors.New("recurrence.exclude must contain a day of the week if onExcluded is set: add an entry such as SAT-SUN")
	}
	// Dates can be excluded only in this century, which also has every combination of yearly days and weekdays.
	for day := searchStart; day.Year() <= searchStart.Year()+100; day = day.Add(maxMoveDays * dayLength) {
		next := r.findWorkingDay(day, dayLength)
		previous := r.findWorkingDay(day, -dayLength)
		if next.Sub(previous) > maxMoveDays*dayLength {
			return fmt.Errorf("recurrence.exclude has no working day for more than %d days around %s: "+
				"shorten the range, or remove onExcluded", maxMoveDays, day.Format(time.DateOnly))
		}
	}
	return nil
}

// findWorkingDay returns the first day that is not excluded, going from day by step. It gives up after maxMoveDays.
func (r Rule) findWorkingDay(day time.Time, step time.Duration) time.Time {
	for range maxMoveDays {
		if _, isExcluded := findExclusion(r.exclusions, day); !isExcluded {
			break
		}
		day = day.Add(step)
	}
	return day
}

// findNextMoved implements Next for a rule that moves due times. original is the wall-clock time that the pattern matched. Due times
// that move to the same day and time are one.
//
// Moving keeps the order of days, and a pattern has the same times on all its days, so the first result is the earliest.
func (r Rule) findNextMoved(after time.Time) (at, original time.Time) {
	wall := after.UTC().Add(datetime.Offset(r.zone, after))
	from := wall.Truncate(dayLength)
	if r.move > 0 { // The due times of the days off before today may still be ahead.
		yesterday := from.Add(-dayLength)
		lastWorkingDay := r.findWorkingDay(yesterday, -dayLength)
		from = lastWorkingDay.Add(dayLength)
	}
	match := r.pattern.Next(from.Add(-time.Second))
	for !match.IsZero() {
		day := match.Truncate(dayLength)
		shift := r.findWorkingDay(day, r.move).Sub(day)
		if at := r.resolveLocalTime(match.Add(shift)); at.After(after) {
			return at, match
		}
		// Skip the matches that also move into the past, but only on this day, because the next may have another shift.
		skipTo := wall.Add(-shift)
		if end := computeEndOfDay(day); skipTo.After(end) {
			skipTo = end
		}
		match = r.pattern.Next(datetime.Later(match, skipTo))
	}
	return time.Time{}, time.Time{}
}

// findMovedToPast returns the new time of the previous rule's next deadline, if this rule has it too but not after now. Otherwise
// it returns zero.
func (r Rule) findMovedToPast(previous Rule, now time.Time) time.Time {
	if !r.shouldMove() && !previous.shouldMove() {
		return time.Time{}
	}
	next := previous.Next(now)
	if next.IsZero() {
		return time.Time{}
	}
	var original time.Time // The wall-clock time that the previous pattern matched.
	if previous.shouldMove() {
		_, original = previous.findNextMoved(now)
	} else {
		original = next.UTC().Add(datetime.Offset(previous.zone, next))
	}
	if match := r.pattern.Next(original.Add(-time.Second)); !match.Equal(original) {
		return time.Time{} // This rule does not have the deadline.
	}
	moved := r.resolveLocalTime(r.findWorkingDay(original, r.move))
	if moved.After(now) || !r.isDueTime(moved) {
		return time.Time{}
	}
	return moved
}
