// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package recurrence has the rules for work that comes back: when it is due, which items a
// WorkItemSchedule makes of that, and which of them are not kept any longer.
//
// It is a rule package: its functions take objects and the time, and return values. They never
// change their arguments.
package recurrence

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/robfig/cron/v3"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Rule says when something is due, again and again. Its zero value says never.
//
// The fields of cron are about the clocks on the wall. An hour that these skip gives one due time,
// the first moment after it. In an hour that they show twice, only the first time counts.
type Rule struct {
	spec *cron.SpecSchedule
	zone *time.Location
}

// Parse reads the five fields of cron and the name of a time zone; an empty name is UTC. An error
// says what to write instead.
func Parse(schedule, timeZone string) (Rule, error) {
	if timeZone == "Local" {
		return Rule{}, errors.New("timeZone is Local, which is another one on each machine: write its name, for example Europe/Berlin")
	}
	zone, err := time.LoadLocation(timeZone)
	if err != nil {
		return Rule{}, fmt.Errorf("timeZone %q is not known: write a name of the IANA database, for example Europe/Berlin or UTC", timeZone)
	}
	spec, err := parseCron(schedule)
	if err != nil {
		return Rule{}, err
	}
	spec.Location = time.UTC
	// The year 2000 has every day that there is.
	if spec.Next(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC).Add(-time.Second)).IsZero() {
		return Rule{}, fmt.Errorf("schedule %q never comes, because no month that it names has that day: write a day that exists, for example 28", schedule)
	}
	return Rule{spec: spec, zone: zone}, nil
}

// cronFields are those of cron, with what may stand in them.
var cronFields = [...]struct{ name, write string }{
	{"minute", "0 to 59"},
	{"hour", "0 to 23"},
	{"day of the month", "1 to 31"},
	{"month", "1 to 12, or JAN to DEC"},
	{"day of the week", "0 to 6, where 0 is Sunday, or SUN to SAT"},
}

func parseCron(schedule string) (*cron.SpecSchedule, error) {
	parts := strings.Fields(schedule)
	if strings.Contains(schedule, "TZ=") { // The parser would take it, and panics where nothing follows.
		return nil, errors.New("schedule must have no time zone: set timeZone instead")
	}
	if len(parts) != len(cronFields) && !strings.HasPrefix(schedule, "@") {
		return nil, fmt.Errorf("schedule %q has %d fields: write five, the minute, hour, day of the month, month and day of the week, for example 0 9 1 * *", schedule, len(parts))
	}
	parsed, err := cron.ParseStandard(schedule)
	if spec, ok := parsed.(*cron.SpecSchedule); ok && err == nil {
		return spec, nil
	}
	if strings.HasPrefix(schedule, "@") {
		return nil, fmt.Errorf("schedule %q is not known: write five fields, for example 0 9 1 * *, or @monthly, @weekly, @daily or @hourly", schedule)
	}
	for i, part := range parts {
		isolated := []string{"*", "*", "*", "*", "*"}
		isolated[i] = part
		if _, err := cron.ParseStandard(strings.Join(isolated, " ")); err != nil {
			return nil, fmt.Errorf("schedule has %q as the %s: write %s; * is any, 1,4 is a list, 1-5 a range, */2 every second one", part, cronFields[i].name, cronFields[i].write)
		}
	}
	return nil, fmt.Errorf("schedule %q cannot be read: %w", schedule, err)
}

// Next is the first due time after a time; zero if there is none.
func (r Rule) Next(after time.Time) time.Time {
	if r.spec == nil {
		return time.Time{}
	}
	wall := after.UTC().Add(datetime.Offset(r.zone, after))
	for {
		if wall = r.spec.Next(wall); wall.IsZero() {
			return time.Time{}
		}
		// In an hour that comes twice, the clocks have shown it before.
		if at := r.resolveLocalTime(wall); at.After(after) {
			return at
		}
	}
}

// isDueTime tells whether a time is a due time.
func (r Rule) isDueTime(at time.Time) bool { return r.Next(at.Add(-time.Nanosecond)).Equal(at) }

// Latest is the last due time after one time and not after another; zero if there is none.
func (r Rule) Latest(after, until time.Time) time.Time {
	// Years may lie between them, and a due time in each minute. So the search begins near the end.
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
