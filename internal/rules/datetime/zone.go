// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

var (
	offsetPattern = regexp.MustCompile(`(?i)^(?:UTC|GMT)?([-+])(\d\d?)(?::?(\d\d))?$`)
	// zoneNamePattern matches abbreviations and IANA names.
	zoneNamePattern = regexp.MustCompile(`(?i)^(Z|UTC|MSK|[A-Z]{1,3}T|[A-Z]+(/[A-Z][\w+-]*)+)$`)
)

// abbreviationHours has the offsets of common abbreviations. CST, IST and BST are missing on purpose: each
// names several zones.
var abbreviationHours = map[string]int{
	"Z": 0, "UT": 0, "UTC": 0, "GMT": 0, "WET": 0, "WEST": 1, "CET": 1, "CEST": 2, "EET": 2, "EEST": 3, "MSK": 3,
	"JST": 9, "KST": 9, "AEST": 10, "AEDT": 11, "NZST": 12, "NZDT": 13,
	"EDT": -4, "EST": -5, "CDT": -5, "MDT": -6, "MST": -7, "PDT": -7, "PST": -8,
}

func isZone(word string) bool {
	isLookalike := slices.Contains([]string{"SAT", "SEPT", "OCT", "NEXT", "LAST", "AT"}, strings.ToUpper(word))
	return !isLookalike && (offsetPattern.MatchString(word) || zoneNamePattern.MatchString(word))
}

// ParseZone returns the zone that a word names for dates throughout a year. An abbreviation that local uses in summer or in winter
// means that zone.
func ParseZone(word string, local *time.Location, year int) (*time.Location, error) {
	if zone, _ := parseZone([]string{word}, time.Date(year, time.July, 1, 0, 0, 0, 0, time.UTC), local); zone == local {
		return local, nil
	}
	return parseZone([]string{word}, time.Date(year, time.January, 1, 0, 0, 0, 0, time.UTC), local)
}

// parseZone returns the zone that words name for the local time wall, or fallback if there are no words.
func parseZone(words []string, wall time.Time, fallback *time.Location) (*time.Location, error) {
	if i := slices.IndexFunc(words, offsetPattern.MatchString); i >= 0 {
		return parseOffset(words[i])
	}
	switch {
	case len(words) == 0:
		return fallback, nil
	case len(words) > 1:
		return nil, ErrFormat
	case strings.Contains(words[0], "/"):
		return time.LoadLocation(words[0])
	}
	name := strings.ToUpper(words[0])
	if local, _ := toInstant(wall, fallback).Zone(); local == name {
		return fallback, nil
	}
	if hours, ok := abbreviationHours[name]; ok {
		return time.FixedZone(name, hours*3600), nil
	}
	return nil, fmt.Errorf("time zone %s is unknown or ambiguous; use Z or an offset such as +01:00", name)
}

func parseOffset(word string) (*time.Location, error) {
	m := offsetPattern.FindStringSubmatch(word)
	t, err := time.Parse("-0700", fmt.Sprintf("%s%02d%02d", m[1], parseNumber(m[2]), parseNumber(m[3])))
	if err != nil {
		return nil, errors.New("the UTC offset is out of range")
	}
	_, seconds := t.Zone()
	return time.FixedZone("", seconds), nil
}
