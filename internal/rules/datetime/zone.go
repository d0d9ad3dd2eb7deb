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

// isZone reports whether a word has the form of a UTC offset or of a time zone's name. Any word of two to four letters
// that ends in T looks like an abbreviation, so words such as SAT and OCT, which belong to the day, are excluded.
func isZone(word string) bool {
	isLookalike := slices.Contains([]string{"SAT", "SEPT", "OCT", "NEXT", "LAST", "AT"}, strings.ToUpper(word))
	return !isLookalike && (offsetPattern.MatchString(word) || zoneNamePattern.MatchString(word))
}

// ParseZone returns the time zone that a word names, for use with dates in any season of year. If the word is the summer
// or winter abbreviation of the zone local, the result is local itself, with its DST rules. For example, if local is
// Europe/Berlin, "CET" means Europe/Berlin in summer too, and not the fixed offset +01:00.
func ParseZone(word string, local *time.Location, year int) (*time.Location, error) {
	// One of July and January is in summer and the other in winter, in either hemisphere.
	july := time.Date(year, time.July, 1, 0, 0, 0, 0, time.UTC)
	zone, _ := parseZone([]string{word}, july, local) // The call for January reports an invalid word.
	// parseZone returns local itself if the word is its abbreviation, so the pointers can be compared.
	if isLocalInJuly := zone == local; isLocalInJuly {
		return local, nil
	}
	january := time.Date(year, time.January, 1, 0, 0, 0, 0, time.UTC)
	return parseZone([]string{word}, january, local)
}

// parseZone returns the time zone that the words of a date name: a UTC offset, an IANA name or an abbreviation. Without
// words, it returns fallback. wall is the date and its time of day. It is needed to find the abbreviation of fallback,
// which changes with DST.
func parseZone(words []string, wall time.Time, fallback *time.Location) (*time.Location, error) {
	if i := slices.IndexFunc(words, offsetPattern.MatchString); i >= 0 {
		return parseOffset(words[i]) // In "+0100 CET", the offset decides.
	}
	if len(words) == 0 {
		return fallback, nil
	}
	if len(words) > 1 {
		return nil, ErrFormat
	}
	if strings.Contains(words[0], "/") {
		return time.LoadLocation(words[0])
	}
	abbreviation := strings.ToUpper(words[0])
	if fallbackAbbreviation, _ := toInstant(wall, fallback).Zone(); fallbackAbbreviation == abbreviation {
		return fallback, nil // Even an ambiguous abbreviation, such as CST, is clear if fallback uses it.
	}
	if hours, ok := abbreviationHours[abbreviation]; ok {
		return time.FixedZone(abbreviation, hours*3600), nil
	}
	return nil, fmt.Errorf("time zone %s is unknown or ambiguous; use Z or an offset such as +01:00", abbreviation)
}

// ErrOffset means that no time zone has the UTC offset in a text, which is usually the end of a time range.
var ErrOffset = errors.New("no time zone has the UTC offset")

// fractionalOffsets lists the offsets of this century that are not whole hours.
var fractionalOffsets = []string{
	"-09:30", "-04:30", "-03:30", "-02:30", "+03:30", "+04:30", "+05:30", "+05:45", "+06:30", "+08:30", "+08:45", "+09:30", "+09:45",
	"+10:30", "+11:30", "+12:45", "+13:45",
}

// The range of the whole hours that zones are ahead of UTC.
const (
	minOffsetHours = -12
	maxOffsetHours = 14
)

// parseOffset returns the time zone for a word that matches offsetPattern. It rejects an offset that no zone has, because
// that is usually the end of a time range, as in "14:00-15:30".
func parseOffset(word string) (*time.Location, error) {
	m := offsetPattern.FindStringSubmatch(word)
	sign := m[1]
	offset := fmt.Sprintf("%s%02d:%02d", sign, parseNumber(m[2]), parseNumber(m[3]))
	t, err := time.Parse("-07:00", offset)
	if err != nil {
		return nil, errors.New("the UTC offset is out of range")
	}
	_, seconds := t.Zone()
	hours := seconds / 3600
	isKnownWholeHour := seconds%3600 == 0 && hours >= minOffsetHours && hours <= maxOffsetHours
	if !isKnownWholeHour && !slices.Contains(fractionalOffsets, offset) {
		return nil, fmt.Errorf("%w %s; if this is a time range, give only the time that is the deadline", ErrOffset, offset)
	}
	return time.FixedZone("", seconds), nil
}

// timeRangePattern matches a time without seconds that is followed by a negative offset, such as "10:00-11:00". A time
// with seconds does not match: it probably comes from a program, because RFC 3339 requires the seconds.
var timeRangePattern = regexp.MustCompile(`(?i)(?:^|[\s,T])` +
	`\d\d?(?::\d\d(?:\s?[AP]M)?|\s?[AP]M)` + // The time of day
	`\s*[\p{Pd}\x{2212}]` + // A dash or minus sign
	`(\d\d?(?::\d\d)?)(?:[^\d:]|$)`) // The offset

// CheckTimeRange returns a warning if a valid date may have been meant as a time range, and otherwise "". For example,
// "10:00-11:00" is parsed as 10:00 with the UTC offset -11:00.
func CheckTimeRange(text string) string {
	m := timeRangePattern.FindStringSubmatch(text)
	if m == nil {
		return ""
	}
	return "-" + m[1] + " is read as a UTC offset; if this is a time range, give only one time, and otherwise add the seconds"
}
