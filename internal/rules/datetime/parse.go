// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// maxLength is the length in bytes of the longest text that is parsed.
const maxLength = 128

// ErrFormat means that the text has none of the known formats. Callers add examples that suit them.
var ErrFormat = errors.New("unknown format")

// Parse parses an absolute date, which is in defaultZone unless the text names a time zone. If the text is only a
// calendar day, isDay is true and at is midnight UTC of that day, so that the caller can choose the time of day and the
// zone. A day with a time zone, such as "2027-03-01 CET", means the start of that day in that zone, and isDay is false.
func Parse(text string, defaultZone *time.Location) (at time.Time, isDay bool, err error) {
	date, err := splitText(text)
	if err != nil {
		return time.Time{}, false, err
	}
	day, err := parseDay(date.day)
	if err != nil {
		return time.Time{}, false, err
	}
	if !date.hasClock && len(date.zone) == 0 {
		return day, true, nil
	}
	wall := day.Add(date.clock)
	zone, err := parseZone(date.zone, wall, defaultZone)
	if err != nil {
		return time.Time{}, false, err
	}
	return toInstant(wall, zone), false, nil
}

// ParseFrom parses an absolute date like Parse, or a relative one: "today", "tomorrow", or the next weekday or time of
// day, such as "Friday" or "17:00". The default time zone is that of now. defaultClock is the time of day for a text
// that has none.
func ParseFrom(text string, now time.Time, defaultClock time.Duration) (time.Time, error) {
	date, err := splitText(text)
	if err != nil {
		return time.Time{}, err
	}
	if !date.hasClock {
		date.clock = defaultClock
	}
	day, dayErr := parseDay(date.day) // The error is returned only if the day is not a relative one either.
	// parseZone needs a day, because a zone's abbreviation changes with DST. But a relative day such as "tomorrow" cannot
	// be resolved without the zone. parseDay returns the zero time for such a day, and today is used instead.
	approximateDay := cmp.Or(day, calendarDay(now))
	zone, err := parseZone(date.zone, approximateDay.Add(date.clock), now.Location())
	if err != nil {
		return time.Time{}, err
	}
	if isAbsolute := dayErr == nil; isAbsolute {
		return toInstant(day.Add(date.clock), zone), nil
	}
	at, isRelative := resolveRelativeDate(date, now, zone)
	if !isRelative {
		return time.Time{}, dayErr
	}
	return at, nil
}

// resolveRelativeDate returns the time that a relative date means at now. On a Friday at noon, "Friday 17:00" is on the
// same day, and "Friday 9:00" is a week later. ok is false if the date is not relative.
func resolveRelativeDate(date parts, now time.Time, zone *time.Location) (at time.Time, ok bool) {
	today := calendarDay(now.In(zone))
	day, daysToNext, ok := parseRelativeDay(date.day, today)
	if !ok {
		return time.Time{}, false
	}
	at = toInstant(day.Add(date.clock), zone)
	if at.After(now) {
		return at, true
	}
	// The time has passed. For "today", daysToNext is 0, so the result stays in the past.
	nextDay := day.AddDate(0, 0, daysToNext)
	return toInstant(nextDay.Add(date.clock), zone), true
}

// parts is a date split into its components.
type parts struct {
	// day is the upper-case text that is neither the time of day nor the time zone.
	day      string
	clock    time.Duration
	hasClock bool
	// zone has the words that name the time zone. Some tools print two, as in "+0100 CET".
	zone []string
}

// rewrites reduce the spellings of tools and word processors to one, in order.
var rewrites = []struct {
	pattern *regexp.Regexp
	with    string
}{
	{regexp.MustCompile(`\p{Pd}|\x{2212}`), "-"},
	{regexp.MustCompile(`^["'“‘](.*)["'”’]$`), "$1"},
	{regexp.MustCompile(`(?i)^not ?after ?[=:] ?`), ""},                                  // OpenSSL
	{regexp.MustCompile(` m=[-+][\d.]+$`), ""},                                           // Go's monotonic clock
	{regexp.MustCompile(`([-+]\d\d:?\d\d|Z) ?(\(.*\)|\[.*\])$`), "$1"},                   // JavaScript, Java
	{regexp.MustCompile(`^(\d{8})(\d{6}(?:\.\d+)?Z?)$`), "${1}T$2"},                      // ASN.1, LDAP
	{regexp.MustCompile(`(?i)(\d)T(\d\d)(\d\d)(\d\d)`), "$1 $2:$3:$4"},                   // ISO 8601 basic format
	{regexp.MustCompile(`(?i)(\d)T(\d\d)(\d\d)`), "$1 $2:$3"},                            // The same without seconds
	{regexp.MustCompile(`(?i)(\d)T ?(\d)`), "$1 $2"},                                     // ISO 8601 extended format
	{regexp.MustCompile(`(?i)^(\d{4}[-/.]\d\d?[-/.]\d\d?)(Z|[-+]\d\d:?\d\d)$`), "$1 $2"}, // XML Schema
}

var (
	clockPattern = regexp.MustCompile(`(?i)(?:^|[ ,])(?:at )?` +
		`(\d\d?)` + // 1: the hour
		`(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)? ?([AP]M)?` + // 2 to 4: the minute, the second, and AM or PM
		`| ?([AP]M))` + // 5: AM or PM directly after the hour
		`(Z|[ ,+-]|UTC|GMT|$)`) // 6: what follows, which may be the start of the time zone
	// unixPattern matches seconds or milliseconds from 2001 to 2128.
	unixPattern = regexp.MustCompile(`^([1-4]\d{9})(?:\d{3}|\.\d+)?$`)
)

// splitText splits a date into its day, its time of day and its time zone, which may be in any order. The time of day is
// returned parsed. The day and the time zone are returned as text.
func splitText(text string) (parts, error) {
	text, err := normalizeText(text)
	if err != nil {
		return parts{}, err
	}
	var date parts
	if match := clockPattern.FindStringSubmatch(text); match != nil {
		meridiem := strings.ToUpper(match[4] + match[5])
		date.clock, err = parseClock(match[1], match[2], match[3], meridiem)
		if err != nil {
			return parts{}, err
		}
		date.hasClock = true
		// Remove the time of day, but keep the end of the match, which may start the zone, as in "10:00+01:00".
		text = strings.Replace(text, match[0], " "+match[6], 1)
	}
	var dayWords []string
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		if isZone(word) {
			date.zone = append(date.zone, word)
		} else {
			dayWords = append(dayWords, word)
		}
	}
	if len(dayWords) == 0 && !date.hasClock {
		return parts{}, ErrFormat
	}
	date.day = strings.ToUpper(strings.Join(dayWords, " "))
	return date, nil
}

// normalizeText rewrites the formats of tools, such as 20270301T0900 or a Unix time, as words that splitText can separate.
func normalizeText(text string) (string, error) {
	if len(text) > maxLength {
		return "", fmt.Errorf("longer than %d bytes", maxLength)
	}
	text = strings.Join(strings.Fields(text), " ")
	for _, rewrite := range rewrites {
		text = rewrite.pattern.ReplaceAllString(text, rewrite.with)
	}
	return expandUnixTime(text)
}

// expandUnixTime writes a Unix time as a date, and returns any other text unchanged.
func expandUnixTime(text string) (string, error) {
	m := unixPattern.FindStringSubmatch(text)
	if m == nil {
		return text, nil
	}
	at := time.Unix(parseNumber(m[1]), 0).UTC()
	// 2027030109 is a Unix time, but can also mean 2027-03-01 09:00. Reject a number that is also a date from 2000 to 2099.
	if asDate, err := time.Parse("2006010215", text); err == nil && asDate.Year()/100 == 20 {
		return "", fmt.Errorf("the number is ambiguous; use %s or %s", at.Format(time.RFC3339), asDate.Format("2006-01-02 15:04"))
	}
	return at.Format(time.DateTime + " MST"), nil // In a layout, MST stands for the zone's name, which is UTC here.
}

// parseClock returns the time since midnight. meridiem is AM, PM or empty.
func parseClock(hour, minute, second, meridiem string) (time.Duration, error) {
	layout := time.TimeOnly
	if meridiem != "" {
		layout = "3:04:05PM"
	}
	text := hour + ":" + cmp.Or(minute, "00") + ":" + cmp.Or(second, "00") + meridiem
	t, err := time.Parse(layout, text)
	if err != nil {
		return 0, errors.New("the time of day is out of range")
	}
	return t.Sub(calendarDay(t)), nil
}

// parseNumber converts digits that a pattern has matched. An empty group is 0.
func parseNumber(digits string) int64 {
	n, _ := strconv.ParseInt(digits, 10, 64)
	return n
}
