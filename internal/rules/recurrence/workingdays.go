// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"errors"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const (
	dayLength = 24 * time.Hour
	// maxMove is how far a due time can move to reach a working day.
	maxMove = 92 * dayLength
	// maxSearchDays bounds the search for a working day. It exceeds the longest range that the API accepts, from 2000 to 2099.
	maxSearchDays = 101 * 366
	// minMonthlyGap is the shortest time between the due times of a monthly rule such as LW.
	minMonthlyGap = 24 * dayLength
)

// lastDay is the latest date that recurrence.exclude accepts.
var lastDay = time.Date(2099, 12, 31, 0, 0, 0, 0, time.UTC)

// moves has the value of Rule.move for each policy that moves due times.
var moves = map[v1alpha1.ExclusionPolicy]time.Duration{
	v1alpha1.ExclusionNextWorkingDay: dayLength, v1alpha1.ExclusionPreviousWorkingDay: -dayLength,
}

// checkWeekend returns an error if a rule moves due times to working days, but its exclusions contain no day of the week. The
// operator does not assume which days are the weekend.
func (r Rule) checkWeekend() error {
	hasWeekend := slices.ContainsFunc(r.exclusions, func(e exclusion) bool { return e.weekdays != 0 })
	if r.shouldMove() && !hasWeekend {
		return errors.New("recurrence.exclude must contain a day of the week if onExcluded is set: add an entry such as SAT-SUN")
	}
	return nil
}

// hasEnded reports whether a wall-clock time is in or after an exclusion that lasts until lastDay, which is how users end a schedule.
// Such a time is not moved. PreviousWorkingDay would otherwise add a deadline on the last day before the end.
func (r Rule) hasEnded(wall time.Time) bool {
	return slices.ContainsFunc(r.exclusions, func(e exclusion) bool { return e.last.Equal(lastDay) && !wall.Before(e.first) })
}

// workingDays are the nearest working days on both sides of a day. Both are the day itself unless it is excluded.
type workingDays struct{ previous, next time.Time }

// findWorkingDays returns the working days around a day, which is given as midnight.
func (r Rule) findWorkingDays(day time.Time) workingDays {
	return workingDays{previous: r.findWorkingDay(day, -dayLength), next: r.findWorkingDay(day, dayLength)}
}

// findWorkingDay returns the first day that is not excluded, starting with day itself. step is dayLength to search forward, or
// -dayLength to search backward. After maxSearchDays steps, the search stops and returns the day that it has reached.
func (r Rule) findWorkingDay(day time.Time, step time.Duration) time.Time {
	for range maxSearchDays {
		if _, isExcluded := findExclusion(r.exclusions, day); !isExcluded {
			break
		}
		day = day.Add(step)
	}
	return day
}

// computeShift returns how far the due times of a day move to reach one of the working days around it. ok is false if they are
// skipped, because that working day is too far away.
func (r Rule) computeShift(day time.Time, around workingDays) (shift time.Duration, ok bool) {
	if r.move > 0 {
		shift = around.next.Sub(day)
	} else if r.move < 0 {
		shift = around.previous.Sub(day)
	}
	return shift, shift.Abs() <= maxMove
}

// findNextMoved returns the first due time after the given time for a rule that moves due times to working days. match is the
// wall-clock time that the pattern yielded before the move, such as Saturday 09:00 for a due time on Monday at 09:00. onSkip is
// called as in findNext.
//
// The search can stop at the first match whose moved time is late enough, because no later match yields an earlier due time.
// Moving keeps the days in order, and a pattern has the same times on each of its days. So if Saturday and Sunday both move to
// Monday, Sunday only repeats the due times of Saturday.
func (r Rule) findNextMoved(after time.Time, onSkip skipFunc) (due, match time.Time) {
	afterWall := r.toWallClock(after)
	if r.hasEnded(afterWall) {
		return time.Time{}, time.Time{}
	}
	firstDay := afterWall.Truncate(dayLength)
	if movesForward := r.move > 0; movesForward {
		// On Monday at 08:00, a match from Saturday that moves to Monday at 09:00 is still ahead. So start the search with the
		// excluded days that directly precede firstDay.
		dayBefore := firstDay.Add(-dayLength)
		lastWorkingDay := r.findWorkingDay(dayBefore, -dayLength)
		firstDay = datetime.Later(lastWorkingDay.Add(dayLength), firstDay.Add(-maxMove))
	}
	var around workingDays
	match = r.pattern.Next(firstDay.Add(-time.Second)) // Start a second early, to include a match at midnight.
	for !match.IsZero() && !r.hasEnded(match) {
		day := match.Truncate(dayLength)
		if !day.Before(around.next) { // The days of one excluded range, which can span years, have the same working days around them.
			around = r.findWorkingDays(day)
		}
		shift, isInReach := r.computeShift(day, around)
		if !isInReach {
			if day.After(lastDay) {
				break // Only yearly and weekly exclusions are left, and they may never leave a working day in reach.
			}
			if skipped := r.resolveLocalTime(match); skipped.After(after) {
				excludedBy, _ := findExclusion(r.exclusions, match)
				onSkip(skipped, excludedBy)
			}
			match = r.pattern.Next(computeEndOfDay(day))
			continue
		}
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
		_, match = previous.findNextMoved(now, ignoreSkip)
	} else {
		match = previous.toWallClock(next)
	}
	newRuleMatch := r.pattern.Next(match.Add(-time.Second)) // Start a second early, so that Next can return match itself.
	if !newRuleMatch.Equal(match) {
		return time.Time{} // The edit has removed the deadline, not moved it.
	}
	day := match.Truncate(dayLength)
	shift, isInReach := r.computeShift(day, r.findWorkingDays(day))
	if !isInReach || r.hasEnded(match) {
		return time.Time{} // The new rule skips the deadline.
	}
	moved := r.resolveLocalTime(match.Add(shift))
	if moved.After(now) {
		return time.Time{} // The deadline is still ahead, and gets its items in the usual way.
	}
	if !r.isDueTime(moved) {
		return time.Time{} // The new rule skips excluded days, and the deadline is on such a day.
	}
	return moved
}
