// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package quiethours parses a provider's quiet hours and computes whether they apply at a given time, and until when.
//
// Quiet hours are matched against the local wall-clock time. An hour that a DST change repeats is quiet both times, and
// an hour that it skips is never quiet.
package quiethours

import (
	"cmp"
	"fmt"
	"slices"
	"sort" //nolint:depguard // Package slices cannot search a range of numbers.
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Horizon limits the search for the end of a quiet period. A longer period is treated as endless.
const Horizon = 10 * 365 * 24 * time.Hour

// Wall-clock times are represented as Unix seconds, as if the time zone were UTC.
const (
	minute = 60
	day    = 24 * 60 * minute
	week   = 7 * day
)

// Hours holds parsed quiet hours. The zero value is never quiet.
type Hours struct {
	zone   *time.Location
	weekly []window
	dates  []dateRange
}

// window is a weekly quiet period. It starts on the selected weekdays, from seconds after midnight.
type window struct {
	from, length int64
	weekdays     [7]bool
}

// dateRange is the half-open wall-clock interval [from, to).
type dateRange struct{ from, to int64 }

// Parse parses quiet hours. It skips invalid entries and returns the first error, which suggests a fix. The result is
// never quiet if q is nil or its time zone is unknown.
func Parse(q *v1alpha1.QuietHours) (Hours, error) {
	if q == nil {
		return Hours{}, nil
	}
	zone, ok := datetime.LoadZone(q.TimeZone)
	if !ok {
		return Hours{}, unknownZoneError(q.TimeZone)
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

// unknownZoneError is the error for an unknown time zone name. It searches for a suggestion only when Error is called.
type unknownZoneError string

func (name unknownZoneError) Error() string {
	return fmt.Sprintf("timeZone %s is unknown, so quiet hours are disabled: use %s", string(name), datetime.SuggestZone(string(name)))
}

func parseWindow(w v1alpha1.QuietTime) (window, error) {
	from, okFrom := parseTimeOfDay(w.From)
	to, okTo := parseTimeOfDay(w.To)
	if !okFrom || !okTo || from == day {
		return window{}, fmt.Errorf("weekly has an invalid window from %s to %s: use times of day such as 20:00 and 07:00", w.From, w.To)
	}
	if to <= from {
		to += day
	}
	parsed := window{from: from, length: to - from}
	for d := range parsed.weekdays {
		name := v1alpha1.Weekday(time.Weekday(d).String())
		parsed.weekdays[d] = len(w.Weekdays) == 0 || slices.Contains(w.Weekdays, name)
	}
	return parsed, nil
}

// parseTimeOfDay parses a time such as 07:30 into seconds since midnight. 24:00 is the end of the day.
func parseTimeOfDay(text string) (sinceMidnight int64, ok bool) {
	hour, minutes, _ := strings.Cut(text, ":")
	if len(hour) != 2 || len(minutes) != 2 {
		return 0, false
	}
	h, errH := strconv.ParseUint(hour, 10, 8)
	m, errM := strconv.ParseUint(minutes, 10, 8)
	if errH != nil || errM != nil || m >= 60 {
		return 0, false
	}
	sinceMidnight = int64(h*60+m) * minute
	return sinceMidnight, sinceMidnight <= day
}

func parseDateRange(text string) (dateRange, error) {
	first, last, isRange := strings.Cut(text, "/")
	if !isRange {
		last = first
	}
	from, err := time.Parse(time.DateOnly, first)
	to, errTo := time.Parse(time.DateOnly, last)
	if err != nil || errTo != nil || to.Before(from) {
		return dateRange{}, fmt.Errorf(
			"dates has the invalid entry %s: use a date such as 2026-12-25, or a range such as 2026-12-24/2027-01-01", text)
	}
	return dateRange{from: from.Unix(), to: to.Unix() + day}, nil
}

// At reports whether now is within quiet hours. If so, until is the end of the quiet period, or zero if it never ends.
// Adjacent and overlapping periods are merged.
func (h Hours) At(now time.Time) (until time.Time, quiet bool) {
	if h.zone == nil {
		return time.Time{}, false
	}
	for at := now.Unix(); at-now.Unix() < toSeconds(Horizon); {
		offset := toSeconds(datetime.Offset(h.zone, time.Unix(at, 0)))
		wall := at + offset
		end := h.findEnd(wall)
		if end == wall {
			// at is outside quiet hours. If the loop has advanced it, now is quiet until at.
			return time.Unix(at, 0).In(now.Location()), at > now.Unix()
		}
		if end-wall > toSeconds(Horizon) {
			break
		}
		// end assumes the current UTC offset. Advance to it, by at most a week, but stop where DST changes the offset.
		limit := time.Unix(min(end-offset, at+week), 0)
		at = datetime.NextOffsetChange(h.zone, time.Unix(at, 0), limit).Unix()
	}
	return time.Time{}, true
}

// FindStart returns the start of the quiet period that contains at, or limit if the period started before that.
func (h Hours) FindStart(at, limit time.Time) time.Time {
	end, _ := h.At(at)
	// Search the seconds from limit to at for the first whose quiet period has the same end.
	seconds := int(max(at.Unix()-limit.Unix(), 0))
	offset := sort.Search(seconds, func(i int) bool {
		until, isQuiet := h.At(time.Unix(limit.Unix()+int64(i), 0))
		return isQuiet && until.Equal(end)
	})
	start := time.Unix(limit.Unix()+int64(offset), 0).In(limit.Location())
	return datetime.Later(limit, start)
}

func toSeconds(d time.Duration) int64 { return int64(d / time.Second) }

// findEnd returns the end of the quiet period that contains wall, ignoring offset changes. If wall is not in a quiet
// period, it returns wall.
func (h Hours) findEnd(wall int64) int64 {
	end := wall
	lastDateEnd := wall
	for isExtended := true; isExtended; {
		isExtended = false
		for _, d := range h.dates {
			if d.from <= end && end < d.to {
				end = d.to
				lastDateEnd = d.to
				isExtended = true
			}
		}
		for _, w := range h.weekly {
			if to := w.findEnd(end); to > end {
				end = to
				isExtended = true
			}
		}
		if end-lastDateEnd > week { // The weekly windows cover the entire week.
			return end + toSeconds(Horizon)
		}
	}
	return end
}

// findEnd returns the end of the window if it contains wall, and 0 otherwise. The window may have started on the
// previous day.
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

// weekdayOf returns the weekday of a wall-clock day. 1 January 1970 was a Thursday.
func weekdayOf(midnight int64) int64 { return (midnight/day + int64(time.Thursday)) % 7 }
