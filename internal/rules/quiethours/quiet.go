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
	dates  []span
}

// window is a quiet time that comes back: it begins at from, in seconds of the day, on some days of
// the week.
type window struct {
	from, length int64
	on           [7]bool
}

// span is a quiet time on the wall. Its end is not part of it.
type span struct{ from, to int64 }

// Read reads quiet hours. An error says what is wrong first, and what to write instead. With an unknown
// time zone it is never quiet; any other entry that is wrong is left out. It is never quiet without
// quiet hours either.
func Read(q *v1alpha1.QuietHours) (Hours, error) {
	if q == nil {
		return Hours{}, nil
	}
	zone, err := zoneOf(q.TimeZone)
	if err != nil {
		return Hours{}, err
	}
	h := Hours{zone: zone}
	var first error
	for _, w := range q.Weekly {
		read, err := windowOf(w)
		if err == nil {
			h.weekly = append(h.weekly, read)
		}
		first = cmp.Or(first, err)
	}
	for _, d := range q.Dates {
		read, err := spanOf(string(d))
		if err == nil {
			h.dates = append(h.dates, read)
		}
		first = cmp.Or(first, err)
	}
	return h, first
}

// zones has the time zones that were loaded, by name. Loading one reads a file.
var zones sync.Map

func zoneOf(name string) (*time.Location, error) {
	if zone, ok := zones.Load(name); ok {
		return zone.(*time.Location), nil
	}
	zone, err := load(name)
	if err != nil {
		return nil, unknownZone(name)
	}
	zones.Store(name, zone)
	return zone, nil
}

// load loads a time zone. The two names that mean the time zone of the machine are none.
func load(name string) (*time.Location, error) {
	if name == "" || strings.EqualFold(name, "Local") || strings.EqualFold(name, "localtime") {
		return nil, errors.New("not the name of a time zone")
	}
	return time.LoadLocation(name)
}

// unknownZone is the error for a name that no time zone has. It looks for a better one only when
// somebody reads it.
type unknownZone string

func (name unknownZone) Error() string {
	return fmt.Sprintf("timeZone %s is unknown, so it is never quiet: write %s", string(name), meant(string(name)))
}

// meant is what somebody may have meant who wrote an unknown time zone.
func meant(name string) string {
	if upper := strings.ToUpper(name); upper != name && known(upper) {
		return upper
	}
	place := strings.Split(strings.ToLower(name), "/")
	for i, part := range place {
		words := strings.FieldsFunc(part, func(r rune) bool { return r == '_' || r == ' ' || r == '-' })
		for j, word := range words {
			words[j] = strings.ToUpper(word[:1]) + word[1:]
		}
		place[i] = strings.Join(words, "_")
	}
	for _, region := range []string{"", "Europe/", "America/", "Asia/", "Africa/", "Australia/", "Pacific/", "Atlantic/", "Indian/"} {
		if full := region + strings.Join(place, "/"); known(full) {
			return full
		}
	}
	return "the name of a time zone in the IANA database, such as Europe/Berlin, America/New_York or UTC"
}

func known(name string) bool {
	_, err := load(name)
	return err == nil
}

func windowOf(w v1alpha1.QuietTime) (window, error) {
	from, okFrom := timeOfDay(w.From)
	to, okTo := timeOfDay(w.To)
	if !okFrom || !okTo || from == day {
		return window{}, fmt.Errorf("weekly has no time from %s to %s: write times of day such as 20:00 and 07:00", w.From, w.To)
	}
	if to <= from {
		to += day
	}
	read := window{from: from, length: to - from}
	for d := range read.on {
		read.on[d] = len(w.Weekdays) == 0
		for _, name := range w.Weekdays {
			read.on[d] = read.on[d] || string(name) == time.Weekday(d).String()
		}
	}
	return read, nil
}

// timeOfDay reads a time such as 07:30, in seconds of the day. 24:00 is the end of the day.
func timeOfDay(text string) (of int64, ok bool) {
	hour, minutes, _ := strings.Cut(text, ":")
	h, errH := strconv.ParseUint(hour, 10, 8)
	m, errM := strconv.ParseUint(minutes, 10, 8)
	of = int64(h*60+m) * minute
	return of, len(text) == 5 && len(hour) == 2 && errH == nil && errM == nil && m < 60 && of <= day
}

func spanOf(text string) (span, error) {
	first, last, ranges := strings.Cut(text, "/")
	if !ranges {
		last = first
	}
	from, err := time.Parse(time.DateOnly, first)
	to, errTo := time.Parse(time.DateOnly, last)
	if err != nil || errTo != nil || to.Before(from) {
		return span{}, fmt.Errorf("dates has no day %s: write a day such as 2026-12-25, or a range such as 2026-12-24/2027-01-01", text)
	}
	return span{from: from.Unix(), to: to.Unix() + day}, nil
}

// At tells whether it is quiet at a time. If it is, until says when that ends, and is zero if it never
// does. Quiet times without a gap between them are one.
func (h Hours) At(now time.Time) (until time.Time, quiet bool) {
	if h.zone == nil {
		return time.Time{}, false
	}
	for at := now.Unix(); at-now.Unix() < seconds(Horizon); {
		offset := seconds(datetime.Offset(h.zone, time.Unix(at, 0)))
		end := h.end(at + offset)
		if end == at+offset {
			return time.Unix(at, 0).In(now.Location()), at > now.Unix()
		}
		if end-at-offset > seconds(Horizon) {
			break
		}
		at = datetime.NextOffsetChange(h.zone, time.Unix(at, 0), time.Unix(min(end-offset, at+week), 0)).Unix()
	}
	return time.Time{}, true
}

func seconds(d time.Duration) int64 { return int64(d / time.Second) }

// end is when the quiet time ends that includes a time on the wall, if nobody sets the clock; that
// time itself if it is not quiet.
func (h Hours) end(wall int64) int64 {
	end, dated := wall, wall
	for again := true; again; {
		again = false
		for _, d := range h.dates {
			if d.from <= end && end < d.to {
				end, dated, again = d.to, d.to, true
			}
		}
		for _, w := range h.weekly {
			if to := w.end(end); to > end {
				end, again = to, true
			}
		}
		if end-dated > week { // The windows alone fill each week.
			return end + seconds(Horizon)
		}
	}
	return end
}

// end is when a window ends that includes a time on the wall; 0 if none does. It may have begun on
// the day before.
func (w window) end(wall int64) int64 {
	midnight := wall - wall%day
	for _, today := range []int64{midnight, midnight - day} {
		from := today + w.from
		if w.on[weekday(today)] && from <= wall && wall < from+w.length {
			return from + w.length
		}
	}
	return 0
}

// weekday is the day of the week of a day on the wall. The first of January 1970 was a Thursday.
func weekday(midnight int64) int64 { return (midnight/day + int64(time.Thursday)) % 7 }
