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

// dueAtLayout is the time layout of spec.dueAt.
const dueAtLayout = "15:04"

// Date is the date of an object: either an instant or a calendar day.
type Date struct {
	at    time.Time
	isDay bool
}

// newInstantDate returns the Date for an instant, truncated to the whole seconds that items store.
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

// String formats the date as it is stored in the item's annotation.
func (d Date) String() string {
	if d.isDay {
		return d.at.Format(time.DateOnly)
	}
	return d.at.Format(time.RFC3339)
}

// dueTime returns the item's due time. For a calendar day, it is dueAt (midnight by default) on that day. For an
// instant, it is the last occurrence of dueAt before it, or the instant itself if dueAt is empty.
func (d Date) dueTime(dueAt string, zone *time.Location) time.Time {
	clock, err := time.Parse(dueAtLayout, dueAt)
	hasTimeOfDay := err == nil // Otherwise clock is zero, which is midnight.
	onDay := func(day time.Time, offsetDays int) time.Time {
		return time.Date(day.Year(), day.Month(), day.Day()+offsetDays, clock.Hour(), clock.Minute(), 0, 0, zone).UTC()
	}
	if d.isDay {
		return onDay(d.at, 0)
	}
	if !hasTimeOfDay {
		return d.at
	}
	local := d.at.In(zone)
	if due := onDay(local, 0); due.Before(d.at) {
		return due
	}
	return onDay(local, -1)
}
