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

// Parse parses an absolute date. Text without a time zone is in zone. If the text is only a calendar day,
// isDay is true and at is midnight UTC of that day.
func Parse(text string, zone *time.Location) (at time.Time, isDay bool, err error) {
	p, err := splitText(text)
	if err != nil {
		return time.Time{}, false, err
	}
	day, err := parseDay(p.day)
	if err != nil {
		return time.Time{}, false, err
	}
	if !p.hasClock && len(p.zone) == 0 {
		return day, true, nil
	}
	wall := day.Add(p.clock)
	zone, err = parseZone(p.zone, wall, zone)
	if err != nil {
		return time.Time{}, false, err
	}
	return toInstant(wall, zone), false, nil
}

// ParseFrom is like Parse in the time zone of now, but also accepts a time of day, a weekday, today and
// tomorrow. A time of day or a weekday means the next one. defaultClock applies to a day without a time.
func ParseFrom(text string, now time.Time, defaultClock time.Duration) (time.Time, error) {
	p, err := splitText(text)
	if err != nil {
		return time.Time{}, err
	}
	if !p.hasClock {
		p.clock = defaultClock
	}
	day, dayErr := parseDay(p.day)
	// The meaning of an abbreviation depends on the date. A relative day is not known before the zone is, so today stands in for it.
	approximateDay := cmp.Or(day, calendarDay(now))
	zone, err := parseZone(p.zone, approximateDay.Add(p.clock), now.Location())
	if err != nil {
		return time.Time{}, err
	}
	if dayErr == nil {
		return toInstant(day.Add(p.clock), zone), nil
	}
	today := calendarDay(now.In(zone))
	day, periodDays, ok := parseRelativeDay(p.day, today)
	if !ok {
		return time.Time{}, dayErr
	}
	if at := toInstant(day.Add(p.clock), zone); at.After(now) {
		return at, nil
	}
	day = day.AddDate(0, 0, periodDays)
	return toInstant(day.Add(p.clock), zone), nil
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

func splitText(text string) (parts, error) {
	if len(text) > maxLength {
		return parts{}, fmt.Errorf("longer than %d bytes", maxLength)
	}
	text = strings.Join(strings.Fields(text), " ")
	for _, r := range rewrites {
		text = r.pattern.ReplaceAllString(text, r.with)
	}
	text, err := expandUnixTime(text)
	if err != nil {
		return parts{}, err
	}
	var p parts
	if m := clockPattern.FindStringSubmatch(text); m != nil {
		meridiem := strings.ToUpper(m[4] + m[5])
		p.clock, err = parseClock(m[1], m[2], m[3], meridiem)
		if err != nil {
			return parts{}, err
		}
		p.hasClock = true
		following := m[6]
		text = strings.Replace(text, m[0], " "+following, 1)
	}
	var day []string
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		if isZone(word) {
			p.zone = append(p.zone, word)
		} else {
			day = append(day, word)
		}
	}
	if len(day) == 0 && !p.hasClock {
		return parts{}, ErrFormat
	}
	p.day = strings.ToUpper(strings.Join(day, " "))
	return p, nil
}

// expandUnixTime writes a Unix time as a date, and returns any other text unchanged.
func expandUnixTime(text string) (string, error) {
	m := unixPattern.FindStringSubmatch(text)
	if m == nil {
		return text, nil
	}
	at := time.Unix(parseNumber(m[1]), 0).UTC()
	// A number such as 2027030109 can also be a day and an hour in this century.
	if hour, err := time.Parse("2006010215", text); err == nil && hour.Year()/100 == 20 {
		return "", fmt.Errorf("the number is ambiguous; use %s or %s", at.Format(time.RFC3339), hour.Format("2006-01-02 15:04"))
	}
	return at.Format(time.DateTime + " MST"), nil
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
