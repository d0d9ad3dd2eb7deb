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

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// DefaultTimeOfDay is when an item is due if a user gives only a day.
const DefaultTimeOfDay = v1alpha1.DefaultHour * time.Hour

// dayLayouts are tried after separators have become spaces. They include both orders of day and month, so an ambiguous date gives two
// results. Two-digit years are unsupported because they fit any position.
var dayLayouts = []string{
	"2006 1 2", "20060102", "2 1 2006", "1 2 2006",
	"2 Jan 2006", "Jan 2 2006", "2006 Jan 2", "2Jan2006", "2 January 2006", "January 2 2006", "2006 January 2",
}

var (
	daySpellings  = strings.NewReplacer("-", " ", "/", " ", ".", " ", "SEPTEMBER", "SEP", "SEPT", "SEP")
	ordinalSuffix = regexp.MustCompile(`(\d)(?:ST|ND|RD|TH)\b(?: OF\b)?`)
)

// parseDay parses an upper-case calendar day, such as "MON 1ST MARCH 2027", and returns its midnight in UTC. The weekday
// is optional, but must match the date.
func parseDay(text string) (time.Time, error) {
	text = daySpellings.Replace(text)
	text = ordinalSuffix.ReplaceAllString(text, "$1")
	text = strings.TrimSpace(text)
	firstWord, rest, _ := strings.Cut(text, " ")
	weekday, hasWeekday := parseWeekday(firstWord)
	if hasWeekday {
		text = strings.TrimSpace(rest)
	}
	day, err := matchDayLayouts(text)
	if err != nil {
		return time.Time{}, err
	}
	if hasWeekday && day.Weekday() != weekday {
		return time.Time{}, fmt.Errorf("%s is a %s, not a %s", day.Format(time.DateOnly), day.Weekday(), weekday)
	}
	return day, nil
}

// matchDayLayouts returns the only day that text can mean in any of dayLayouts. "1 2 2027" is an error, because it can
// mean 1 February or 2 January.
func matchDayLayouts(text string) (time.Time, error) {
	var days []time.Time
	isOutOfRange := false
	for _, layout := range dayLayouts {
		day, err := time.Parse(layout, text)
		if err != nil {
			// For example, 30 February. Package time has no error value for this case, so the text is compared.
			if strings.HasSuffix(err.Error(), "day out of range") {
				isOutOfRange = true
			}
			continue
		}
		if !slices.ContainsFunc(days, day.Equal) {
			days = append(days, day)
		}
	}
	if len(days) == 1 {
		return days[0], nil
	}
	if len(days) > 1 {
		return time.Time{}, fmt.Errorf("day and month are ambiguous; write the year first: %s or %s",
			days[0].Format(time.DateOnly), days[1].Format(time.DateOnly))
	}
	if isOutOfRange {
		return time.Time{}, errors.New("the day is out of range for the month")
	}
	return time.Time{}, ErrFormat
}

// parseRelativeDay returns the first day, from today on, that a word can mean. The word is TODAY, TOMORROW or a weekday,
// or is empty if the user gave only a time of day.
//
// daysToNext is the distance to the next day that the word can mean: 7 for a weekday, 1 for the empty word, and 0 for
// TODAY and TOMORROW. The caller adds it if the time of day has already passed, as for "9:00" at noon.
func parseRelativeDay(word string, today time.Time) (day time.Time, daysToNext int, ok bool) {
	switch word {
	case "":
		return today, 1, true
	case "TODAY":
		return today, 0, true
	case "TOMORROW":
		return today.AddDate(0, 0, 1), 0, true
	}
	weekday, ok := parseWeekday(word)
	daysAhead := int(weekday-today.Weekday()+7) % 7
	return today.AddDate(0, 0, daysAhead), 7, ok
}

// parseWeekday parses the upper-case name of a weekday, which may be shortened to three or more letters.
func parseWeekday(word string) (time.Weekday, bool) {
	for day := time.Sunday; day <= time.Saturday; day++ {
		if len(word) >= 3 && strings.HasPrefix(strings.ToUpper(day.String()), word) {
			return day, true
		}
	}
	return 0, false
}

// StartOfDay returns the time at which the date of day begins in zone. That is usually midnight, but is later if a DST
// change skips midnight, as in America/Santiago.
func StartOfDay(day time.Time, zone *time.Location) time.Time {
	return toInstant(calendarDay(day), zone)
}

// EndOfDay returns the last second of the date of day in zone.
func EndOfDay(day time.Time, zone *time.Location) time.Time {
	nextDay := calendarDay(day).AddDate(0, 0, 1)
	return StartOfDay(nextDay, zone).Add(-time.Second)
}

// IsDay reports whether text is a date without a time of day, such as "2027-03-01" or "monday".
func IsDay(text string) bool {
	date, err := splitText(text)
	if err != nil || date.hasClock || date.day == "" {
		return false
	}
	if _, _, isRelative := parseRelativeDay(date.day, time.Time{}); isRelative {
		return true
	}
	_, err = parseDay(date.day)
	return err == nil
}

// calendarDay returns the date that t has in its own zone, as midnight UTC. UTC has no DST, so adding a time of day to the
// result gives a wall-clock time for toInstant.
func calendarDay(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC)
}
