// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"strings"
	"sync"
	"time"
)

// zoneCache caches time zones by name, because loading one reads a file.
var zoneCache sync.Map

// LoadZone returns the time zone with an IANA name. It rejects the empty name and the two names of the host's local zone.
func LoadZone(name string) (zone *time.Location, ok bool) {
	if cached, ok := zoneCache.Load(name); ok {
		return cached.(*time.Location), true
	}
	if name == "" || strings.EqualFold(name, "Local") || strings.EqualFold(name, "localtime") {
		return nil, false
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return nil, false
	}
	zoneCache.Store(name, zone)
	return zone, true
}

// SuggestZone returns the likely intended name for an unknown time zone, or a general hint.
func SuggestZone(name string) string {
	if upper := strings.ToUpper(name); upper != name && isKnownZone(upper) {
		return upper
	}
	parts := strings.Split(strings.ToLower(name), "/")
	for i, part := range parts {
		words := strings.FieldsFunc(part, func(r rune) bool { return r == '_' || r == ' ' || r == '-' })
		for j, word := range words {
			words[j] = strings.ToUpper(word[:1]) + word[1:]
		}
		parts[i] = strings.Join(words, "_")
	}
	capitalized := strings.Join(parts, "/")
	for _, region := range []string{"", "Europe/", "America/", "Asia/", "Africa/", "Australia/", "Pacific/", "Atlantic/", "Indian/"} {
		if full := region + capitalized; isKnownZone(full) {
			return full
		}
	}
	return "an IANA time zone name, such as Europe/Berlin, America/New_York or UTC"
}

func isKnownZone(name string) bool {
	_, ok := LoadZone(name)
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
// It replaces time.Time.ZoneBounds, which returns an end in the past on the last day of a leap year.
func NextOffsetChange(zone *time.Location, from, limit time.Time) time.Time {
	offset := Offset(zone, from)
	if Offset(zone, limit) == offset {
		return limit
	}
	low, high := from.Unix(), limit.Unix()
	for high-low > 1 {
		middle := low + (high-low)/2
		if Offset(zone, time.Unix(middle, 0)) == offset {
			low = middle
		} else {
			high = middle
		}
	}
	return time.Unix(high, 0).In(from.Location())
}

// toInstant converts a local time, given as if the zone were UTC. A time that a DST change skips moves
// forward, so that nothing is due earlier than the user asked.
func toInstant(wall time.Time, zone *time.Location) time.Time {
	at := time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), wall.Second(), 0, zone)
	// For a skipped 02:30, time.Date returns either 01:30 or 03:30. skipped is how far the result is before the requested time.
	skipped := wall.Sub(at) - Offset(zone, at)
	return at.Add(max(skipped, 0))
}
