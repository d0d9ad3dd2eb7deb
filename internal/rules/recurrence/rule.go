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
	"strings"
	"time"

	"github.com/robfig/cron/v3"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Rule is a cron schedule in a time zone. The zero value is never due.
//
// Cron fields match the local wall-clock time. Due times in an hour that a DST change skips collapse into one, at the
// first instant after the gap. In a repeated hour, only the first instance is due.
type Rule struct {
	spec *cron.SpecSchedule
	zone *time.Location
}

// ParseSpec returns the rule for a schedule's due times. Errors suggest a fix.
func ParseSpec(spec *v1alpha1.WorkItemScheduleSpec) (Rule, error) {
	return Parse(spec.Schedule, spec.TimeZone)
}

// Parse parses a five-field cron expression and a time zone name, which defaults to UTC. Errors suggest a fix.
func Parse(schedule, timeZone string) (Rule, error) {
	if timeZone == "Local" {
		return Rule{}, errors.New("timeZone Local is not supported because it depends on the host: use an IANA name such as Europe/Berlin")
	}
	zone, err := time.LoadLocation(timeZone)
	if err != nil {
		return Rule{}, fmt.Errorf("timeZone %q is unknown: use an IANA name such as Europe/Berlin or UTC", timeZone)
	}
	spec, err := parseCron(schedule)
	if err != nil {
		return Rule{}, err
	}
	spec.Location = time.UTC
	// 2000 is a leap year, so it contains every possible day.
	if spec.Next(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC).Add(-time.Second)).IsZero() {
		return Rule{}, fmt.Errorf("schedule %q never matches because none of its months has that day: use a day that exists, such as 28", schedule)
	}
	return Rule{spec: spec, zone: zone}, nil
}

// cronFields lists the cron fields and their allowed values, for error messages.
var cronFields = [...]struct{ name, allowed string }{
	{"minute", "0 to 59"},
	{"hour", "0 to 23"},
	{"day of the month", "1 to 31"},
	{"month", "1 to 12, or JAN to DEC"},
	{"day of the week", "0 to 6, where 0 is Sunday, or SUN to SAT"},
}

func parseCron(schedule string) (*cron.SpecSchedule, error) {
	parts := strings.Fields(schedule)
	if strings.Contains(schedule, "TZ=") { // The parser accepts this prefix, and panics if nothing follows it.
		return nil, errors.New("schedule must not include a time zone: set timeZone instead")
	}
	if len(parts) != len(cronFields) && !strings.HasPrefix(schedule, "@") {
		return nil, fmt.Errorf("schedule %q has %d fields, but must have five (minute, hour, day, month, weekday), "+
			"such as 0 9 1 * *", schedule, len(parts))
	}
	parsed, err := cron.ParseStandard(schedule)
	if spec, ok := parsed.(*cron.SpecSchedule); ok && err == nil {
		return spec, nil
	}
	if strings.HasPrefix(schedule, "@") {
		return nil, fmt.Errorf("schedule %q is not supported: use five fields, such as 0 9 1 * *, or @monthly, @weekly, @daily or @hourly", schedule)
	}
	for i, part := range parts {
		isolated := []string{"*", "*", "*", "*", "*"}
		isolated[i] = part
		if _, err := cron.ParseStandard(strings.Join(isolated, " ")); err != nil {
			return nil, fmt.Errorf("schedule has the invalid value %q for the %s: use %s; * matches any value, 1,4 is a list, "+
				"1-5 is a range and */2 is a step", part, cronFields[i].name, cronFields[i].allowed)
		}
	}
	return nil, fmt.Errorf("schedule %q cannot be parsed: %w", schedule, err)
}

// Next returns the first due time after the given time, or zero if there is none.
func (r Rule) Next(after time.Time) time.Time {
	if r.spec == nil {
		return time.Time{}
	}
	wall := after.UTC().Add(datetime.Offset(r.zone, after))
	for {
		if wall = r.spec.Next(wall); wall.IsZero() {
			return time.Time{}
		}
		// In a repeated hour, the first instance of this local time may already have passed.
		if at := r.resolveLocalTime(wall); at.After(after) {
			return at
		}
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
	if at := wall.Add(-datetime.Offset(r.zone, from)); at.Before(change) {
		return at
	}
	return datetime.Later(change, wall.Add(-datetime.Offset(r.zone, change)))
}
