// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package recurrence implements the rules of WorkItemSchedules: when work is due, which items to create for it, and
// when finished items expire. All views take their forecast of a schedule's items from here.
//
// Its functions are pure: they take objects and the current time, and never modify their arguments.
package recurrence

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// searchYears limits the search for a due time. The rarest day, such as the fifth Monday of February, can be 40 years away.
const searchYears = 41

// searchStart is where the search for any due time begins, so that the validity of a rule does not depend on the date.
var searchStart = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// pattern is a cron expression or an interval. It knows neither time zones nor excluded days.
//
// It operates on wall-clock times: 09:00 in the schedule's zone is given as 09:00 UTC. A wall-clock time that it yields is a match.
type pattern interface {
	// Next returns the first match after the given time, or zero if there is none.
	Next(after time.Time) time.Time
}

// Rule is a cron expression or an interval in a time zone, together with the excluded days. The zero value is never due.
//
// The pattern matches the local wall-clock time. Due times in an hour that a DST change skips collapse into one, at the
// first instant after the gap. In a repeated hour, only the first instance is due.
type Rule struct {
	pattern    pattern
	exclusions []exclusion
	zone       *time.Location
	// move is the step by which a due time on an excluded day moves: a day forward or back, or zero if it is skipped.
	move time.Duration
}

// ParseSpec returns the rule for a schedule's due times. Errors suggest a fix.
func ParseSpec(spec *v1alpha1.WorkItemScheduleSpec) (Rule, error) {
	hasSchedule := spec.Schedule != ""
	hasRecurrence := spec.Recurrence != nil
	if hasSchedule == hasRecurrence {
		return Rule{}, errors.New("the due times are not defined: set exactly one of schedule and recurrence")
	}
	if hasSchedule {
		return Parse(spec.Schedule, spec.TimeZone)
	}
	return parseRecurrence(spec.Recurrence, spec.TimeZone)
}

// Parse parses a cron expression and a time zone name, which defaults to UTC. For a schedule, use ParseSpec.
func Parse(schedule, timeZone string) (Rule, error) {
	zone, err := loadZone(timeZone)
	if err != nil {
		return Rule{}, err
	}
	expression, err := parseCron("schedule", schedule)
	if err != nil {
		return Rule{}, err
	}
	return Rule{pattern: expression, zone: zone}, nil
}

// parseRecurrence returns the rule for spec.recurrence.
func parseRecurrence(spec *v1alpha1.Recurrence, timeZone string) (Rule, error) {
	zone, err := loadZone(timeZone)
	if err != nil {
		return Rule{}, err
	}
	rule := Rule{zone: zone, move: moves[spec.OnExcluded]}
	rule.pattern, err = parsePattern(spec)
	if err != nil {
		return Rule{}, err
	}
	rule.exclusions, err = parseExclusions(spec.Exclude)
	if err != nil {
		return Rule{}, err
	}
	if err := rule.checkWeekend(); err != nil {
		return Rule{}, err
	}
	if err := rule.checkNotAllSkipped(); err != nil {
		return Rule{}, err
	}
	return rule, nil
}

// parsePattern parses the cron expression or the interval of spec.recurrence.
func parsePattern(spec *v1alpha1.Recurrence) (pattern, error) {
	switch {
	case spec.Cron != "" && spec.Every == "" && spec.Start == "":
		return parseCron("recurrence.cron", spec.Cron)
	case spec.Cron == "" && spec.Every != "":
		return parseInterval(spec.Every, spec.Start)
	}
	return nil, errors.New("recurrence must have either cron, or every and start")
}

// checkNotAllSkipped returns an error if the exclusions skip every due time. It considers only yearly and weekly exclusions, such
// as 12-25 and SAT-SUN. An exclusion with a year ends at some point, and cannot skip the due times after its end.
func (r Rule) checkNotAllSkipped() error {
	onlyRecurring := r
	onlyRecurring.exclusions = slices.DeleteFunc(slices.Clone(r.exclusions), func(e exclusion) bool { return !e.isRecurring() })
	if onlyRecurring.Next(searchStart).IsZero() {
		return errors.New(
			"recurrence.exclude excludes every due time: remove a yearly or weekly entry, or set suspend to stop the schedule")
	}
	return nil
}

func loadZone(name string) (*time.Location, error) {
	if name == "Local" {
		return nil, errors.New("timeZone Local is not supported because it depends on the host: use an IANA name such as Europe/Berlin")
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return nil, fmt.Errorf("timeZone %q is unknown: use an IANA name such as Europe/Berlin or UTC", name)
	}
	return zone, nil
}

// shouldMove reports whether a due time on an excluded day moves to a working day instead of being skipped.
func (r Rule) shouldMove() bool { return r.move != 0 }

// Next returns the first due time after the given time, or zero if there is none.
func (r Rule) Next(after time.Time) time.Time {
	if r.shouldMove() {
		due, _ := r.findNextMoved(after, ignoreSkip)
		return due
	}
	return r.findNext(after, ignoreSkip)
}

// skipFunc receives a day that a search skips.
type skipFunc func(skipped time.Time, excludedBy exclusion)

func ignoreSkip(time.Time, exclusion) {}

// findNext returns the first due time after the given time for a rule that skips excluded days, or zero if there is none. It
// calls onSkip once for each day that it skips, with the first skipped time of the day.
func (r Rule) findNext(after time.Time, onSkip skipFunc) time.Time {
	if r.pattern == nil {
		return time.Time{} // The zero Rule is never due.
	}
	// The search could be endless, for example with a pattern for Sundays and the exclusion SUN. So it gives up when yearly and
	// weekly exclusions have skipped every match for searchYears in a row.
	var giveUpAfter time.Time
	searchedUntil := r.toWallClock(after)
	for {
		match := r.pattern.Next(searchedUntil)
		if match.IsZero() {
			return time.Time{}
		}
		if !giveUpAfter.IsZero() && match.After(giveUpAfter) {
			return time.Time{}
		}
		due := r.resolveLocalTime(match)
		if !due.After(after) {
			// This happens in the hour that repeats when the clocks go back. At the second 02:15, the pattern yields 02:30.
			// But only the first 02:30 is a due time, and the first 02:30 has passed.
			searchedUntil = match
			continue
		}
		excludedBy, isExcluded := findExclusion(r.exclusions, match)
		if !isExcluded {
			return due
		}
		onSkip(due, excludedBy)
		searchedUntil = computeEndOfDay(match)
		if !excludedBy.isRecurring() {
			giveUpAfter = time.Time{} // An exclusion with a year ends at some point, so restart the count of years.
		} else if giveUpAfter.IsZero() {
			giveUpAfter = match.AddDate(searchYears, 0, 0)
		}
	}
}

// isDueTime reports whether the rule is due at exactly the given time.
func (r Rule) isDueTime(at time.Time) bool { return r.Next(at.Add(-time.Nanosecond)).Equal(at) }

// Latest returns the last due time in (after, until], or zero if there is none.
//
// A rule can only be searched forward, and the interval may span years with a due time every minute. So Latest searches just the
// last hour of the interval at first, and widens that window until it has a due time.
func (r Rule) Latest(after, until time.Time) time.Time {
	for window := time.Hour; ; window *= 4 {
		from := until.Add(-window)
		isWholeInterval := !from.After(after)
		if isWholeInterval {
			from = after
		}
		var latest time.Time
		for due := r.Next(from); !due.IsZero() && !due.After(until); due = r.Next(due) {
			latest = due
		}
		if !latest.IsZero() || isWholeInterval {
			return latest
		}
	}
}

// toWallClock returns the time that the clocks of the rule's zone show at an instant, in the form that a pattern takes.
func (r Rule) toWallClock(instant time.Time) time.Time {
	return instant.UTC().Add(datetime.Offset(r.zone, instant))
}

// resolveLocalTime converts a wall-clock time in the rule's zone to an instant. If a DST change repeats the time, it returns the
// first of the two instants. If a DST change skips the time, it returns the instant of the change.
func (r Rule) resolveLocalTime(wall time.Time) time.Time {
	// Every UTC offset is less than a day, so the instant is within a day of wall. A zone's offset changes at most once in two days.
	earliest := wall.Add(-dayLength)
	latest := wall.Add(dayLength)
	offsetChange := datetime.NextOffsetChange(r.zone, earliest, latest) // Without a change, the result is latest.
	withOldOffset := wall.Add(-datetime.Offset(r.zone, earliest))
	if withOldOffset.Before(offsetChange) {
		return withOldOffset
	}
	withNewOffset := wall.Add(-datetime.Offset(r.zone, offsetChange))
	// If the clocks jump from 02:00 to 03:00, withNewOffset for the skipped 02:30 is before the change, so the change is returned.
	return datetime.Later(offsetChange, withNewOffset)
}
