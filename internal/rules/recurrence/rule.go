// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package recurrence implements the rules of WorkItemSchedules: when work is due, which items to create for it, and
// when finished items expire.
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

// pattern yields wall-clock times, which are given as if the zone were UTC.
type pattern interface {
	// Next returns the first match after the given time, or zero if there is none.
	Next(after time.Time) time.Time
}

// Rule is a cron expression or an interval in a time zone, without its excluded days. The zero value is never due.
//
// The pattern matches the local wall-clock time. Due times in an hour that a DST change skips collapse into one, at the
// first instant after the gap. In a repeated hour, only the first instance is due.
type Rule struct {
	pattern    pattern
	exclusions []exclusion
	zone       *time.Location
	isExtended bool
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
	return Rule{pattern: expression, zone: zone, isExtended: expression.isExtended}, nil
}

func parseRecurrence(spec *v1alpha1.Recurrence, timeZone string) (Rule, error) {
	zone, err := loadZone(timeZone)
	if err != nil {
		return Rule{}, err
	}
	r := Rule{zone: zone, isExtended: true}
	switch {
	case spec.Cron != "" && spec.Every == "" && spec.Start == "":
		r.pattern, err = parseCron("recurrence.cron", spec.Cron)
	case spec.Cron == "" && spec.Every != "":
		r.pattern, err = parseInterval(spec.Every, spec.Start)
	default:
		err = errors.New("recurrence must have either cron, or every and start")
	}
	if err != nil {
		return Rule{}, err
	}
	r.exclusions, err = parseExclusions(spec.Exclude)
	if err != nil {
		return Rule{}, err
	}
	r.move = moves[spec.OnExcluded]
	if r.shouldMove() {
		if err := r.checkWorkingDays(); err != nil {
			return Rule{}, err
		}
		return r, nil
	}
	// Only yearly and weekly exclusions can exclude everything, because the others end.
	recurring := r
	recurring.exclusions = slices.DeleteFunc(slices.Clone(r.exclusions), func(e exclusion) bool { return !e.isRecurring() })
	if recurring.Next(searchStart).IsZero() {
		return Rule{}, errors.New(
			"recurrence.exclude excludes every due time: remove a yearly or weekly entry, or set suspend to stop the schedule")
	}
	return r, nil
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

// IsExtended reports whether the rule uses spec.recurrence or syntax beyond that of a Kubernetes CronJob.
func (r Rule) IsExtended() bool { return r.isExtended }

// shouldMove reports whether a due time on an excluded day moves to a working day instead of being skipped.
func (r Rule) shouldMove() bool { return r.move != 0 }

// Next returns the first due time after the given time, or zero if there is none.
func (r Rule) Next(after time.Time) time.Time {
	if r.shouldMove() {
		at, _ := r.findNextMoved(after)
		return at
	}
	return r.findNext(after, func(time.Time, exclusion) {})
}

// findNext implements Next for a rule that skips excluded days, and calls skip once for each excluded day on the way.
func (r Rule) findNext(after time.Time, skip func(time.Time, exclusion)) time.Time {
	if r.pattern == nil {
		return time.Time{}
	}
	var limit time.Time // Set while recurring exclusions skip one day after another.
	wall := after.UTC().Add(datetime.Offset(r.zone, after))
	for {
		wall = r.pattern.Next(wall)
		if wall.IsZero() {
			return time.Time{}
		}
		if !limit.IsZero() && wall.After(limit) {
			return time.Time{} // Recurring exclusions have covered every match for searchYears.
		}
		at := r.resolveLocalTime(wall)
		if !at.After(after) { // In a repeated hour, the first instance of this local time may already have passed.
			continue
		}
		by, isExcluded := findExclusion(r.exclusions, wall)
		if !isExcluded {
			return at
		}
		if !by.isRecurring() {
			limit = time.Time{} // This exclusion ends, so the search cannot be endless because of it.
		} else if limit.IsZero() {
			limit = wall.AddDate(searchYears, 0, 0)
		}
		skip(at, by)
		wall = computeEndOfDay(wall)
	}
}

// isDueTime reports whether at is one of the rule's due times.
func (r Rule) isDueTime(at time.Time) bool { return r.Next(at.Add(-time.Nanosecond)).Equal(at) }

// Latest returns the last due time in (after, until], or zero if there is none.
func (r Rule) Latest(after, until time.Time) time.Time {
	// The interval may span years with a due time every minute, so search backwards in growing windows.
	for back := time.Hour; ; back *= 4 {
		from := until.Add(-back)
		if !from.After(after) {
			from = after
		}
		var latest time.Time
		for at := r.Next(from); !at.IsZero() && !at.After(until); at = r.Next(at) {
			latest = at
		}
		if !latest.IsZero() || from.Equal(after) {
			return latest
		}
	}
}

// resolveLocalTime returns the first instant at which the zone's local time is at or after wall, which is
// given as if the zone were UTC.
func (r Rule) resolveLocalTime(wall time.Time) time.Time {
	const maxOffset = 24 * time.Hour
	from := wall.Add(-maxOffset)
	change := datetime.NextOffsetChange(r.zone, from, wall.Add(maxOffset))
	withOldOffset := wall.Add(-datetime.Offset(r.zone, from))
	if withOldOffset.Before(change) {
		return withOldOffset
	}
	withNewOffset := wall.Add(-datetime.Offset(r.zone, change))
	// If the change skips wall, as it skips 02:30 in spring, the change itself is the first instant after it.
	return datetime.Later(change, withNewOffset)
}
