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

// checkWorkingDays validates the exclusions of a rule that moves due times to working days. The exclusions must contain a day of
// the week, and must not cover more than about maxMoveDays days in a row.
func (r Rule) checkWorkingDays() error {
	// The operator does not assume which days are the weekend.
	if !slices.ContainsFunc(r.exclusions, func(e exclusion) bool { return e.weekdays != 0 }) {
		return errors.New("recurrence.exclude must contain a day of the week if onExcluded is set: add an entry such as SAT-SUN")
	}
	// Sample one day in every maxMoveDays, and measure the run of excluded days around it. Any longer run contains a sample.
	// The years 2000 to 2100 are enough: the API accepts no other dates, and a yearly day such as 12-25 falls on every weekday by then.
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

// findWorkingDay returns the first day that is not excluded, starting with day itself. step is dayLength to search forward, or
// -dayLength to search backward. The result has the same time of day. After maxMoveDays steps, the search stops and returns the
// day that it has reached.
func (r Rule) findWorkingDay(day time.Time, step time.Duration) time.Time {
	for range maxMoveDays {
		if _, isExcluded := findExclusion(r.exclusions, day); !isExcluded {
			break
		}
		day = day.Add(step)
	}
	return day
}

// findNextMoved returns the first due time after the given time for a rule that moves due times to working days. match is the
// wall-clock time that the pattern yielded before the move, such as Saturday 09:00 for a due time on Monday at 09:00.
//
// The search can stop at the first match whose moved time is late enough, because no later match yields an earlier due time.
// Moving keeps the days in order, and a pattern has the same times on each of its days. So if Saturday and Sunday both move to
// Monday, Sunday only repeats the due times of Saturday.
func (r Rule) findNextMoved(after time.Time) (due, match time.Time) {
	afterWall := r.toWallClock(after)
	firstDay := afterWall.Truncate(dayLength)
	if movesForward := r.move > 0; movesForward {
		// On Monday at 08:00, a match from Saturday that moves to Monday at 09:00 is still ahead. So start the search with the
		// excluded days that directly precede firstDay.
		dayBefore := firstDay.Add(-dayLength)
		lastWorkingDay := r.findWorkingDay(dayBefore, -dayLength)
		firstDay = lastWorkingDay.Add(dayLength)
	}
	match = r.pattern.Next(firstDay.Add(-time.Second)) // Start a second early, to include a match at midnight.
	for !match.IsZero() {
		day := match.Truncate(dayLength)
		shift := r.findWorkingDay(day, r.move).Sub(day)
		due = r.resolveLocalTime(match.Add(shift))
		if due.After(after) {
			return due, match
		}
		// The moved time has passed. A pattern can match every minute, so skip all matches of this day whose moved times have
		// passed too. Do not skip into the next day, which may move by a different number of days.
		skipTo := afterWall.Add(-shift)
		if endOfDay := computeEndOfDay(day); skipTo.After(endOfDay) {
			skipTo = endOfDay
		}
		match = r.pattern.Next(datetime.Later(match, skipTo))
	}
	return time.Time{}, time.Time{}
}

// findMovedToPast finds a deadline that an edit of the schedule has moved from the future into the past. previous is the rule
// before the edit, and r is the rule after it. The result is the new time of the deadline, or zero if there is no such deadline.
//
// For example, a deadline is on Tuesday at 09:00. At noon on Monday, a user excludes Tuesday, which moves the deadline to Monday
// at 09:00. A search forward from noon would never find the deadline.
func (r Rule) findMovedToPast(previous Rule, now time.Time) time.Time {
	if !r.shouldMove() && !previous.shouldMove() {
		return time.Time{} // Neither rule moves deadlines to working days.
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
	newRuleMatch := r.pattern.Next(match.Add(-time.Second)) // Start a second early, so that Next can return match itself.
	if !newRuleMatch.Equal(match) {
		return time.Time{} // The edit has removed the deadline, not moved it.
	}
	moved := r.resolveLocalTime(r.findWorkingDay(match, r.move))
	if moved.After(now) {
		return time.Time{} // The deadline is still ahead, and gets its items in the usual way.
	}
	if !r.isDueTime(moved) {
		return time.Time{} // The new rule skips excluded days, and the deadline is on such a day.
	}
	return moved
}
