// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// SuggestZone returns the name that the user probably meant by an unknown time zone, such as UTC for "utc" or
// America/New_York for "new york". If it finds none, it returns a general hint.
func SuggestZone(name string) string {
	if upper := strings.ToUpper(name); upper != name && isKnownZone(upper) {
		return upper
	}
	capitalized := capitalizeZoneName(name)
	// The empty region is for a name that already has one.
	for _, region := range []string{"", "Europe/", "America/", "Asia/", "Africa/", "Australia/", "Pacific/", "Atlantic/", "Indian/"} {
		if full := region + capitalized; isKnownZone(full) {
			return full
		}
	}
	return "an IANA time zone name, such as Europe/Berlin, America/New_York or UTC"
}

// capitalizeZoneName spells a name as most IANA names are spelled: "america/new york" becomes "America/New_York".
func capitalizeZoneName(name string) string {
	parts := strings.Split(strings.ToLower(name), "/")
	for i, part := range parts {
		words := strings.FieldsFunc(part, func(r rune) bool { return r == '_' || r == ' ' || r == '-' })
		for j, word := range words {
			words[j] = strings.ToUpper(word[:1]) + word[1:]
		}
		parts[i] = strings.Join(words, "_")
	}
	return strings.Join(parts, "/")
}

func isKnownZone(name string) bool {
	_, ok := v1alpha1.LoadZone(name)
	return ok
}

// Offset returns how far a zone is ahead of UTC at a time.
func Offset(zone *time.Location, at time.Time) time.Duration {
	_, seconds := at.In(zone).Zone()
	return time.Duration(seconds) * time.Second
}

// NextOffsetChange returns the first time after from at which a zone's offset changes, or limit if it does not
// change until then. The interval must be at most a week long, so that it contains at most one change.
//
// time.Time.ZoneBounds cannot be used for this, because it returns an end in the past on the last day of a leap year.
func NextOffsetChange(zone *time.Location, from, limit time.Time) time.Time {
	offset := Offset(zone, from)
	if Offset(zone, limit) == offset {
		return limit
	}
	// Halve the interval around the change until it is one second long.
	before, after := from.Unix(), limit.Unix()
	for after-before > 1 {
		middle := before + (after-before)/2
		if Offset(zone, time.Unix(middle, 0)) == offset {
			before = middle
		} else {
			after = middle
		}
	}
	return time.Unix(after, 0).In(from.Location())
}

// toInstant returns the instant at which the clocks in zone show a date and time. wall holds that date and time as if the
// zone were UTC. A time that a DST change skips moves forward, so that nothing is due earlier than the user asked.
func toInstant(wall time.Time, zone *time.Location) time.Time {
	at := time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), wall.Second(), 0, zone)
	// For a skipped 02:30, time.Date returns either 01:30 or 03:30. tooEarlyBy is the requested clock time minus the
	// returned one: an hour for 01:30, which moves it to 03:30. For a time that exists, tooEarlyBy is 0.
	tooEarlyBy := wall.Sub(at) - Offset(zone, at)
	return at.Add(max(tooEarlyBy, 0))
}
