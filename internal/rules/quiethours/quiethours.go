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

// window is a weekly quiet period. It starts on each selected weekday. from is the time since midnight, and both
// from and length are in seconds.
type window struct {
	from, length int64
	weekdays     [7]bool
}

// dateRange is the half-open wall-clock interval [from, to).
type dateRange struct{ from, to int64 }

// Parse parses quiet hours. It skips invalid entries, so the result is usable even with an error. The error describes
// the first problem and suggests a fix. The result is never quiet if spec is nil or its time zone is unknown.
func Parse(spec *v1alpha1.QuietHours) (Hours, error) {
	if spec == nil {
		return Hours{}, nil
	}
	zone, ok := v1alpha1.LoadZone(spec.TimeZone)
	if !ok {
		return Hours{}, unknownZoneError(spec.TimeZone)
	}
	hours := Hours{zone: zone}
	var firstErr error
	for _, entry := range spec.Weekly {
		parsed, err := parseWindow(entry)
		if err != nil {
			firstErr = cmp.Or(firstErr, err)
			continue
		}
		hours.weekly = append(hours.weekly, parsed)
	}
	for _, entry := range spec.Dates {
		parsed, err := parseDateRange(string(entry))
		if err != nil {
			firstErr = cmp.Or(firstErr, err)
			continue
		}
		hours.dates = append(hours.dates, parsed)
	}
	return hours, firstErr
}

// unknownZoneError is the error for an unknown time zone name. It searches for a suggestion only when Error is called.
type unknownZoneError string

func (name unknownZoneError) Error() string {
	return fmt.Sprintf("timeZone %s is unknown, so quiet hours are disabled: use %s", string(name), datetime.SuggestZone(string(name)))
}

// parseWindow parses an entry of weekly. The window may end at 24:00, but not start then. No weekdays means every day.
func parseWindow(w v1alpha1.QuietTime) (window, error) {
	from, okFrom := parseTimeOfDay(w.From)
	to, okTo := parseTimeOfDay(w.To)
	if !okFrom || !okTo || from == day {
		return window{}, fmt.Errorf("weekly has an invalid window from %s to %s: use times of day such as 20:00 and 07:00", w.From, w.To)
	}
	if to <= from {
		to += day // A window such as 20:00 to 07:00 ends on the next day.
	}
	parsed := window{from: from, length: to - from}
	for weekday := range parsed.weekdays {
		name := v1alpha1.Weekday(time.Weekday(weekday).String())
		parsed.weekdays[weekday] = len(w.Weekdays) == 0 || slices.Contains(w.Weekdays, name)
	}
	return parsed, nil
}

// parseTimeOfDay parses a time such as 07:30 into seconds since midnight. 24:00 is the end of the day.
func parseTimeOfDay(text string) (sinceMidnight int64, ok bool) {
	hourText, minuteText, _ := strings.Cut(text, ":")
	if len(hourText) != 2 || len(minuteText) != 2 {
		return 0, false
	}
	hours, hourErr := strconv.ParseUint(hourText, 10, 8)
	minutes, minuteErr := strconv.ParseUint(minuteText, 10, 8)
	if hourErr != nil || minuteErr != nil || minutes >= 60 {
		return 0, false
	}
	sinceMidnight = int64(hours*60+minutes) * minute
	return sinceMidnight, sinceMidnight <= day
}

// parseDateRange parses one date, or the first and the last date of a range, separated by a slash. Both days are included.
func parseDateRange(text string) (dateRange, error) {
	first, last, isRange := strings.Cut(text, "/")
	if !isRange {
		last = first
	}
	from, errFrom := time.Parse(time.DateOnly, first)
	to, errTo := time.Parse(time.DateOnly, last)
	if errFrom != nil || errTo != nil || to.Before(from) {
		return dateRange{}, fmt.Errorf(
			"dates has the invalid entry %s: use a date such as 2026-12-25, or a range such as 2026-12-24/2027-01-01", text)
	}
	// time.Parse has read both dates as UTC, which is how this package represents wall-clock times.
	return dateRange{from: from.Unix(), to: to.Unix() + day}, nil
}

// At reports whether now is within quiet hours. If so, until is the end of the quiet period, or zero if it never ends.
// Otherwise, until is now, rounded down to seconds. Adjacent and overlapping periods are merged.
func (h Hours) At(now time.Time) (until time.Time, quiet bool) {
	if h.zone == nil {
		return time.Time{}, false
	}
	// Move a cursor forward from now until it is outside quiet hours. findEnd gives the end as a wall-clock time, such as
	// 07:00. DST may change the UTC offset before then, so the cursor stops at each change and computes the end again.
	start := now.Unix()
	cursor := start
	for cursor-start < toSeconds(Horizon) {
		offset := toSeconds(datetime.Offset(h.zone, time.Unix(cursor, 0)))
		wall := cursor + offset
		wallEnd := h.findEnd(wall)
		if wallEnd == wall {
			// The cursor is outside quiet hours. It has moved only if now is within them.
			isNowQuiet := cursor > start
			return time.Unix(cursor, 0).In(now.Location()), isNowQuiet
		}
		if wallEnd-wall > toSeconds(Horizon) {
			break
		}
		// Go to the end, but stop where DST changes the offset. NextOffsetChange can search only a week at a time.
		target := min(wallEnd-offset, cursor+week)
		cursor = datetime.NextOffsetChange(h.zone, time.Unix(cursor, 0), time.Unix(target, 0)).Unix()
	}
	return time.Time{}, true // The quiet period lasts beyond Horizon.
}

// FindStart returns the start of the quiet period that contains at, or earliest if the period started before that.
// at must be within quiet hours.
func (h Hours) FindStart(at, earliest time.Time) time.Time {
	end, _ := h.At(at)
	// A second belongs to the same quiet period as at if At returns the same end for both. Search for the first one.
	secondsToSearch := int(max(at.Unix()-earliest.Unix(), 0))
	secondsToStart := sort.Search(secondsToSearch, func(seconds int) bool {
		until, isQuiet := h.At(time.Unix(earliest.Unix()+int64(seconds), 0))
		return isQuiet && until.Equal(end)
	})
	start := time.Unix(earliest.Unix()+int64(secondsToStart), 0).In(earliest.Location())
	return datetime.Later(earliest, start) // start is in whole seconds, so it can be just before earliest.
}

func toSeconds(d time.Duration) int64 { return int64(d / time.Second) }

// findEnd returns the end of the quiet period that contains the wall-clock time wall, ignoring offset changes. If wall
// is not in a quiet period, it returns wall. For a period that never ends, the result is beyond Horizon.
func (h Hours) findEnd(wall int64) int64 {
	end := wall
	// From weeklySince to end, weekly windows alone cover the time. If that exceeds a week, the windows never end.
	weeklySince := wall
	// One period can lead into another, such as a holiday into a night, so repeat until end stops moving.
	for {
		previousEnd := end
		for _, dates := range h.dates {
			if dates.from <= end && end < dates.to {
				end = dates.to
				weeklySince = dates.to
			}
		}
		for _, weekly := range h.weekly {
			end = max(end, weekly.findEnd(end))
		}
		if end-weeklySince > week {
			return end + toSeconds(Horizon) // The weekly windows cover the entire week.
		}
		if end == previousEnd {
			return end
		}
	}
}

// findEnd returns the end of the window if it contains the wall-clock time wall, and 0 otherwise.
func (w window) findEnd(wall int64) int64 {
	today := wall - wall%day
	yesterday := today - day // A window such as 20:00 to 07:00 may have started yesterday.
	for _, startDay := range []int64{today, yesterday} {
		from := startDay + w.from
		if w.weekdays[weekdayOf(startDay)] && from <= wall && wall < from+w.length {
			return from + w.length
		}
	}
	return 0
}

// weekdayOf returns the weekday of a wall-clock day. 1 January 1970 was a Thursday.
func weekdayOf(midnight int64) int64 { return (midnight/day + int64(time.Thursday)) % 7 }
