// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// dueAtLayout is the form of spec.dueAt.
const dueAtLayout = "15:04"

// Date is the date of an object: a point in time, or a day.
type Date struct {
	at    time.Time
	isDay bool
}

// newInstantDate is a point in time. Items have whole seconds.
func newInstantDate(t time.Time) Date { return Date{at: t.UTC().Truncate(time.Second)} }

// parseDate parses the text of a date. A time without an offset is in zone.
func parseDate(text string, zone *time.Location) (Date, error) {
	text = strings.TrimSpace(text)
	if text == "" {
		return Date{}, ErrNoDate
	}
	at, isDay, err := datetime.Parse(text, zone)
	if errors.Is(err, datetime.ErrFormat) {
		err = fmt.Errorf("%w; use 2027-03-01 or 2027-03-01T09:00:00Z", err)
	}
	if err != nil {
		return Date{}, fmt.Errorf("cannot parse %.64q as a date: %w", text, err)
	}
	return Date{at: at.UTC(), isDay: isDay}, nil
}

// String is the date as its item remembers it.
func (d Date) String() string {
	if d.isDay {
		return d.at.Format(time.DateOnly)
	}
	return d.at.Format(time.RFC3339)
}

// dueTime is when the item is due: the last such time of day before the date, or that of the day for a day.
// Without a time of day, it is the date itself.
func (d Date) dueTime(dueAt string, zone *time.Location) time.Time {
	clock, err := time.Parse(dueAtLayout, dueAt)
	hasTimeOfDay := err == nil
	if !hasTimeOfDay && !d.isDay {
		return d.at
	}
	local := d.at
	if !d.isDay {
		local = d.at.In(zone)
	}
	onDay := func(offsetDays int) time.Time {
		return time.Date(local.Year(), local.Month(), local.Day()+offsetDays, clock.Hour(), clock.Minute(), 0, 0, zone)
	}
	if due := onDay(0); d.isDay || due.Before(d.at) {
		return due.UTC()
	}
	return onDay(-1).UTC()
}
