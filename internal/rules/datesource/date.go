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
	// at is in UTC. For a calendar day, it is midnight UTC of that day, whatever the source's time zone.
	at    time.Time
	isDay bool
}

// newInstantDate returns the Date for an instant, truncated to the whole seconds that items store.
func newInstantDate(t time.Time) Date { return Date{at: t.UTC().Truncate(time.Second)} }

// parseDate parses the text of a date. A time without a UTC offset is in the given zone. For blank text, it returns ErrNoDate.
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

// dueTime returns when the item for the date is due. dueAt is spec.dueAt, a time of day in the given zone, or empty.
//
// A calendar day, such as 2027-03-01, is due at dueAt on that day. Without dueAt, it is due at 00:00.
//
// An instant is due at the last dueAt before the instant, so that the item is never due too late. With dueAt 09:00, a certificate
// that expires on Tuesday at 03:00 is due on Monday at 09:00. Without dueAt, the instant itself is the due time.
func (d Date) dueTime(dueAt string, zone *time.Location) time.Time {
	timeOfDay, err := time.Parse(dueAtLayout, dueAt)
	hasDueAt := err == nil // Without dueAt, timeOfDay is zero, which is 00:00.
	dueOn := func(year int, month time.Month, day int) time.Time {
		return time.Date(year, month, day, timeOfDay.Hour(), timeOfDay.Minute(), 0, 0, zone).UTC()
	}
	if d.isDay {
		return dueOn(d.at.Date())
	}
	if !hasDueAt {
		return d.at
	}
	year, month, day := d.at.In(zone).Date()
	if sameDay := dueOn(year, month, day); sameDay.Before(d.at) {
		return sameDay
	}
	return dueOn(year, month, day-1)
}
