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
	for _, region := range []string{"", "Europe/", "America/", "Asia/", "Africa/", "Australia/", "Pacific/", "Atlantic/", "Indian/"} {
		if full := region + strings.Join(parts, "/"); isKnownZone(full) {
			return full
		}
	}
	return "an IANA time zone name, such as Europe/Berlin, America/New_York or UTC"
}

func isKnownZone(name string) bool {
	_, ok := LoadZone(name)
	return ok
}
