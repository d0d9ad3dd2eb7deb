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

// moves has the value of Rule.move for each policy that moves due times.
var moves = map[v1alpha1.ExclusionPolicy]time.Duration{
	v1alpha1.ExclusionNextWorkingDay: dayLength, v1alpha1.ExclusionPreviousWorkingDay: -dayLength,
}

// checkWorkingDays validates the exclusions of a rule that moves due times. Each excluded day needs a working day nearby.
func (r Rule) checkWorkingDays() error {
	// Version 3b38408 ignores onExcluded, and would silently skip the due time. It cannot parse an entry such as SAT-SUN, so
	// requiring one makes it stall instead.
	if !slices.ContainsFunc(r.exclusions, func(e exclusion) bool { return e.weekdays != 0 }) {
		return errors.New("recurrence.exclude must contain a day of the week if onExcluded is set: add an entry such as SAT-SUN")
	}
	// It is enough to check one day in every maxMoveDays, because a longer run of excluded days must contain one of them.
	// It is also enough to check this century: the API accepts no other dates, and each yearly day falls on every weekday in it.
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

// findWorkingDay returns day if it is not excluded, and otherwise the nearest working day in the direction of step, which is a day
// forward or back. It keeps the time of day. After maxMoveDays, it gives up and returns the day that it has reached.
func (r Rule) findWorkingDay(day time.Time, step time.Duration) time.Time {
	for range maxMoveDays {
		if _, isExcluded := findExclusion(r.exclusions, day); !isExcluded {
			break
		}
		day = day.Add(step)
	}
	return day
}

// findNextMoved implements Next for a rule that moves due times to working days. match is the wall-clock time before the move.
//
// The first match that ends up after the given time is also the earliest due time. A later day never moves to before an earlier
// one, and two days that move to the same day yield the same due times, because a pattern has the same times on all its days.
func (r Rule) findNextMoved(after time.Time) (due, match time.Time) {
	afterWall := r.toWallClock(after)
	firstDay := afterWall.Truncate(dayLength)
	if movesForward := r.move > 0; movesForward {
		// On Monday morning, a match from Saturday may still be ahead. So include the excluded days just before this one.
		dayBefore := firstDay.Add(-dayLength)
		lastWorkingDay := r.findWorkingDay(dayBefore, -dayLength)
		firstDay = lastWorkingDay.Add(dayLength)
	}
	match = r.pattern.Next(firstDay.Add(-time.Second)) // The second includes a match at midnight.
	for !match.IsZero() {
		day := match.Truncate(dayLength)
		shift := r.findWorkingDay(day, r.move).Sub(day)
		due = r.resolveLocalTime(match.Add(shift))
		if due.After(after) {
			return due, match
		}
		// This match is too early, and so is every other one up to skipTo that has the same shift. The next day may have
		// another shift, so skip no further than to the end of this one.
		skipTo := afterWall.Add(-shift)
		if endOfDay := computeEndOfDay(day); skipTo.After(endOfDay) {
			skipTo = endOfDay
		}
		match = r.pattern.Next(datetime.Later(match, skipTo))
	}
	return time.Time{}, time.Time{}
}

// findMovedToPast finds a deadline that would be lost when this rule replaces the previous one: the previous rule has it next, but
// this rule moves it to a time that has passed. It returns that time, or zero if there is no such deadline.
//
// For example, a deadline is on Tuesday at 09:00. At noon on Monday, a user excludes Tuesday, which moves it to Monday at 09:00.
func (r Rule) findMovedToPast(previous Rule, now time.Time) time.Time {
	if !r.shouldMove() && !previous.shouldMove() {
		return time.Time{}
	}
	next := previous.Next(now)
	if next.IsZero() {
		return time.Time{}
	}
	var match time.Time // The wall-clock time of the deadline before any move.
	if previous.shouldMove() {
		_, match = previous.findNextMoved(now)
	} else {
		match = previous.toWallClock(next)
	}
	ownMatch := r.pattern.Next(match.Add(-time.Second))
	if !ownMatch.Equal(match) {
		return time.Time{} // The edit has removed the deadline, not moved it.
	}
	moved := r.resolveLocalTime(r.findWorkingDay(match, r.move))
	if moved.After(now) {
		return time.Time{} // It is still ahead, so it gets its items in the usual way.
	}
	if !r.isDueTime(moved) {
		return time.Time{} // This rule skips the day instead of moving it.
	}
	return moved
}
