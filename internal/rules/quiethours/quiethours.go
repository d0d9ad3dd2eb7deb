// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package quiethours reads the quiet hours of a provider, and says whether it is quiet at a time and
// until when.
//
// It is quiet whenever a clock on the wall of the time zone shows a time in the quiet hours. So an
// hour that the clock repeats is quiet twice, and one that it leaves out is not quiet at all.
package quiethours

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Horizon is how far ahead the end of a quiet time is looked for. What is quiet for longer is quiet
// for ever.
const Horizon = 10 * 365 * 24 * time.Hour

// Times on the wall are in seconds since 1970, as if the time zone were UTC.
const (
	minute = 60
	day    = 24 * 60 * minute
	week   = 7 * day
)

// Hours are quiet hours that have been read. The zero value is never quiet.
type Hours struct {
	zone   *time.Location
	weekly []window
	dates  []dateRange
}

// window is a quiet time that comes back: it begins at from, in seconds of the day, on some days of
// the week.
type window struct {
	from, length int64
	weekdays     [7]bool
}

// dateRange is a quiet time on the wall. Its end is not part of it.
type dateRange struct{ from, to int64 }

// Read reads quiet hours. An error says what is wrong first, and what to write instead. With an unknown
// time zone it is never quiet; any other entry that is wrong is left out. It is never quiet without
// quiet hours either.
func Read(q *v1alpha1.QuietHours) (Hours, error) {
	if q == nil {
		return Hours{}, nil
	}
	zone, err := getZone(q.TimeZone)
	if err != nil {
		return Hours{}, err
	}
	h := Hours{zone: zone}
	var firstErr error
	for _, w := range q.Weekly {
		parsed, err := parseWindow(w)
		if err == nil {
			h.weekly = append(h.weekly, parsed)
		}
		firstErr = cmp.Or(firstErr, err)
	}
	for _, d := range q.Dates {
		parsed, err := parseDateRange(string(d))
		if err == nil {
			h.dates = append(h.dates, parsed)
		}
		firstErr = cmp.Or(firstErr, err)
	}
	return h, firstErr
}

// zoneCache has the time zones that were loaded, by name. Loading one reads a file.
var zoneCache sync.Map

func getZone(name string) (*time.Location, error) {
	if zone, ok := zoneCache.Load(name); ok {
		return zone.(*time.Location), nil
	}
	zone, err := loadZone(name)
	if err != nil {
		return nil, unknownZoneError(name)
	}
	zoneCache.Store(name, zone)
	return zone, nil
}

// loadZone loads a time zone. The two names that mean the time zone of the machine are none.
func loadZone(name string) (*time.Location, error) {
	if name == "" || strings.EqualFold(name, "Local") || strings.EqualFold(name, "localtime") {
		return nil, errors.New("not the name of a time zone")
	}
	return time.LoadLocation(name)
}

// unknownZoneError is the error for a name that no time zone has. It looks for a better one only when
// somebody reads it.
type unknownZoneError string

func (name unknownZoneError) Error() string {
	return fmt.Sprintf("timeZone %s is unknown, so it is never quiet: write %s", string(name), suggestZone(string(name)))
}

// suggestZone is what somebody may have meant who wrote an unknown time zone.
func suggestZone(name string) string {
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
	return "the name of a time zone in the IANA database, such as Europe/Berlin, America/New_York or UTC"
}

func isKnownZone(name string) bool {
	_, err := loadZone(name)
	return err == nil
}

func parseWindow(w v1alpha1.QuietTime) (window, error) {
	from, okFrom := parseTimeOfDay(w.From)
	to, okTo := parseTimeOfDay(w.To)
	if !okFrom || !okTo || from == day {
		return window{}, fmt.Errorf("weekly has no time from %s to %s: write times of day such as 20:00 and 07:00", w.From, w.To)
	}
	if to <= from {
		to += day
	}
	parsed := window{from: from, length: to - from}
	for d := range parsed.weekdays {
		parsed.weekdays[d] = len(w.Weekdays) == 0
		for _, name := range w.Weekdays {
			parsed.weekdays[d] = parsed.weekdays[d] || string(name) == time.Weekday(d).String()
		}
	}
	return parsed, nil
}

// parseTimeOfDay reads a time such as 07:30, in seconds of the day. 24:00 is the end of the day.
func parseTimeOfDay(text string) (sinceMidnight int64, ok bool) {
	hour, minutes, _ := strings.Cut(text, ":")
	h, errH := strconv.ParseUint(hour, 10, 8)
	m, errM := strconv.ParseUint(minutes, 10, 8)
	sinceMidnight = int64(h*60+m) * minute
	return sinceMidnight, len(text) == 5 && len(hour) == 2 && errH == nil && errM == nil && m < 60 && sinceMidnight <= day
}

func parseDateRange(text string) (dateRange, error) {
	first, last, isRange := strings.Cut(text, "/")
	if !isRange {
		last = first
	}
	from, err := time.Parse(time.DateOnly, first)
	to, errTo := time.Parse(time.DateOnly, last)
	if err != nil || errTo != nil || to.Before(from) {
		return dateRange{}, fmt.Errorf("dates has no day %s: write a day such as 2026-12-25, or a range such as 2026-12-24/2027-01-01", text)
	}
	return dateRange{from: from.Unix(), to: to.Unix() + day}, nil
}

// At tells whether it is quiet at a time. If it is, until says when that ends, and is zero if it never
// does. Quiet times without a gap between them are one.
func (h Hours) At(now time.Time) (until time.Time, quiet bool) {
	if h.zone == nil {
		return time.Time{}, false
	}
	for at := now.Unix(); at-now.Unix() < toSeconds(Horizon); {
		offset := toSeconds(datetime.Offset(h.zone, time.Unix(at, 0)))
		end := h.findEnd(at + offset)
		if end == at+offset {
			return time.Unix(at, 0).In(now.Location()), at > now.Unix()
		}
		if end-at-offset > toSeconds(Horizon) {
			break
		}
		at = datetime.NextOffsetChange(h.zone, time.Unix(at, 0), time.Unix(min(end-offset, at+week), 0)).Unix()
	}
	return time.Time{}, true
}

func toSeconds(d time.Duration) int64 { return int64(d / time.Second) }

// findEnd is when the quiet time ends that includes a time on the wall, if nobody sets the clock; that
// time itself if it is not quiet.
func (h Hours) findEnd(wall int64) int64 {
	end, lastDateEnd := wall, wall
	for isExtended := true; isExtended; {
		isExtended = false
		for _, d := range h.dates {
			if d.from <= end && end < d.to {
				end, lastDateEnd, isExtended = d.to, d.to, true
			}
		}
		for _, w := range h.weekly {
			if to := w.findEnd(end); to > end {
				end, isExtended = to, true
			}
		}
		if end-lastDateEnd > week { // The windows alone fill each week.
			return end + toSeconds(Horizon)
		}
	}
	return end
}

// findEnd is when a window ends that includes a time on the wall; 0 if none does. It may have begun on
// the day before.
func (w window) findEnd(wall int64) int64 {
	midnight := wall - wall%day
	for _, today := range []int64{midnight, midnight - day} {
		from := today + w.from
		if w.weekdays[weekdayOf(today)] && from <= wall && wall < from+w.length {
			return from + w.length
		}
	}
	return 0
}

// weekdayOf is the day of the week of a day on the wall. The first of January 1970 was a Thursday.
func weekdayOf(midnight int64) int64 { return (midnight/day + int64(time.Thursday)) % 7 }
