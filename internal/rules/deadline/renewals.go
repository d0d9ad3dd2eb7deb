// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Series is the due times that spec.renewal gives after one of an item's due times.
type Series struct {
	every datetime.Interval
	// The intervals count from the date of day, which is in UTC. Each due time has the time of day and the zone of clock.
	day, clock time.Time
	// offset is the number of intervals that precede the series.
	offset           int
	isFromCompletion bool
	// local is the series in the reader's zone, if the item has none and so renews in UTC.
	local *Series
}

// SeriesAfter returns the series that follows an item's current due time, or nil if the item does not renew. The zone of due is
// the reader's.
func SeriesAfter(item *v1alpha1.WorkItem, due time.Time) *Series {
	every, ok := findInterval(item)
	if !ok {
		return nil
	}
	return inZones(Zone(item, nil), due.Location(), func(zone *time.Location) Series { return seriesOf(item, every, due.In(zone)) })
}

// Skipped returns the dates of an item's series that passed before a deadline ended, or nil. The record must have its AnchorTime.
// Its OutcomeTime is from a user, and can be far ahead of now.
func Skipped(item *v1alpha1.WorkItem, ended *v1alpha1.DeadlineRecord, now time.Time) *v1alpha1.SkippedDates {
	if _, ok := findInterval(item); !ok || item.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		return nil
	}
	if !ended.DueTime.Before(ended.OutcomeTime) {
		return nil
	}
	record := *ended
	record.Skipped = &v1alpha1.SkippedDates{Every: item.Spec.Renewal.Every}
	if zone := Zone(item, nil); zone != nil {
		record.Skipped.TimeZone = zone.String()
	}
	count := SkippedSeries(&record, time.UTC).CountUpTo(apiutil.Earlier(ended.OutcomeTime.Time, now))
	if count == 0 {
		return nil
	}
	record.Skipped.Count = int32(count) //nolint:gosec // CountUpTo returns less than 2^22.
	return record.Skipped
}

// SkippedSeries returns the series that begins with the skipped dates of a record, or nil if it has none.
func SkippedSeries(record *v1alpha1.DeadlineRecord, reader *time.Location) *Series {
	if record.Skipped == nil || record.DueTime == nil {
		return nil
	}
	every, err := datetime.ParseInterval(record.Skipped.Every)
	if err != nil {
		return nil // Only a manually edited status has such an interval.
	}
	anchor := cmp.Or(record.AnchorTime, record.DueTime)
	recordedZone, _ := v1alpha1.LoadZone(record.Skipped.TimeZone)
	return inZones(recordedZone, reader, func(zone *time.Location) Series { return newSeries(every, anchor.In(zone), record.DueTime.Time) })
}

// inZones builds a series in an item's own zone, which may be nil.
func inZones(own, reader *time.Location, build func(*time.Location) Series) *Series {
	series := build(cmp.Or(own, time.UTC))
	if own == nil && reader != time.UTC {
		series.local = new(build(reader))
	}
	return &series
}

// seriesOf returns the series that follows an item's current due time, in the zone of due.
func seriesOf(item *v1alpha1.WorkItem, every datetime.Interval, due time.Time) Series {
	anchor := findAnchor(item, every, due)
	if item.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		return Series{every: every, clock: anchor, isFromCompletion: true}.countedFrom(due)
	}
	return newSeries(every, anchor, due)
}

// newSeries returns the dates after due that count from an anchor.
func newSeries(every datetime.Interval, anchor, due time.Time) Series {
	series := Series{every: every, clock: anchor}.countedFrom(anchor)
	series.offset = series.CountUpTo(due)
	return series
}

func (s Series) countedFrom(start time.Time) Series {
	s.day = datetime.StartOfDay(start.In(s.clock.Location()), time.UTC)
	return s
}

// IfOpenUntil returns the series for a due time that is not completed before the given time. It differs only if the intervals count
// from the completion.
func (s Series) IfOpenUntil(at time.Time) Series {
	if !s.isFromCompletion || !at.After(s.At(0)) {
		return s
	}
	if s.local != nil {
		s.local = new(s.local.countedFrom(at))
	}
	return s.countedFrom(at)
}

// At returns the nth due time, counted from 1.
func (s Series) At(n int) time.Time {
	due := datetime.AtTimeOfDay(s.every.After(s.day, s.offset+n), s.clock)
	if s.local == nil {
		return due
	}
	// As in a renewal, the reader's zone decides the day. In UTC, 23:59 on 31 January in Berlin would be followed by 1 May.
	local := s.local.At(n)
	if local.YearDay() != due.In(local.Location()).YearDay() {
		return local
	}
	return due
}

// CountUpTo returns the number of due times up to and including a time.
func (s Series) CountUpTo(limit time.Time) int {
	// Months differ in length, so a search finds the number instead of a division.
	const largestStep = 1 << 21 // Together, the steps reach the year 9999 even if the interval is one day.
	step := 1
	for step < largestStep && !s.At(step).After(limit) {
		step *= 2
	}
	count := 0
	for ; step > 0; step /= 2 {
		if !s.At(count + step).After(limit) {
			count += step
		}
	}
	return count
}

// IsNear reports whether a due time follows another by less than half an interval, so that both stand for one date of the series.
func (s Series) IsNear(first, second time.Time) bool {
	return second.Sub(first) < s.every.After(first, 1).Sub(first)/2
}

// PeriodNumber returns the number of whole intervals from the year 0 to a due time. It grows by one along a series.
func (s Series) PeriodNumber(due time.Time) int {
	const monthsPerYear, secondsPerDay, daysUntil1970 = 12, 24 * 60 * 60, 719_528
	day := datetime.StartOfDay(due.In(s.clock.Location()), time.UTC)
	months, days := s.every.Length()
	if months > 0 {
		return (day.Year()*monthsPerYear + int(day.Month()) - 1) / months
	}
	return (int(day.Unix()/secondsPerDay) + daysUntil1970) / days
}
