// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Series is the due times that spec.renewal gives after one of an item's due times.
type Series struct {
	every datetime.Interval
	// The series starts with the interval after anchor and offset intervals.
	anchor           time.Time
	offset           int
	isFromCompletion bool
}

// SeriesAfter returns the series that follows a due time, or nil if the item does not renew. Days are counted in the item's Zone,
// which defaults to that of due.
func SeriesAfter(item *v1alpha1.WorkItem, due time.Time) *Series {
	every, ok := findInterval(item)
	if !ok {
		return nil
	}
	due = due.In(Zone(item, due.Location()))
	if item.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		return &Series{every: every, anchor: due, isFromCompletion: true}
	}
	anchor := findAnchor(item, every, due)
	return &Series{every: every, anchor: anchor, offset: countIntervals(anchor, every, due)}
}

// IfOpenUntil returns the series for a due time that is not completed before the given time. It differs only if the intervals count
// from the completion.
func (s Series) IfOpenUntil(at time.Time) Series {
	if s.isFromCompletion && at.After(s.anchor) {
		s.anchor = datetime.AtTimeOfDay(at.In(s.anchor.Location()), s.anchor)
	}
	return s
}

// At returns the nth due time, counted from 1.
func (s Series) At(n int) time.Time { return s.every.After(s.anchor, s.offset+n) }

// CountUpTo returns the number of due times up to and including a time.
func (s Series) CountUpTo(limit time.Time) int {
	return max(countIntervals(s.anchor, s.every, limit)-s.offset, 0)
}

// ListSkipped returns the due times that a renewal to next skips if it is made at the given time. They have passed, and are on
// a day before next, unless that is zero. It returns at most limit.
func (s Series) ListSkipped(next, at time.Time, limit int) []time.Time {
	s = s.IfOpenUntil(at)
	zone := s.anchor.Location()
	nextDay := datetime.StartOfDay(next.In(zone), zone)
	var skipped []time.Time
	for n := 1; n <= limit; n++ {
		due := s.At(n)
		hasReachedNext := !next.IsZero() && !due.Before(nextDay)
		if due.After(at) || hasReachedNext {
			break
		}
		skipped = append(skipped, due)
	}
	return skipped
}

// IsNear reports whether a due time follows another by less than half an interval, so that both stand for one date of the series.
func (s Series) IsNear(first, second time.Time) bool {
	return second.Sub(first) < s.every.After(first, 1).Sub(first)/2
}

// PeriodNumber returns the number of whole intervals from the year 0 to a due time. It grows by one along a series.
func (s Series) PeriodNumber(due time.Time) int {
	const monthsPerYear, secondsPerDay, daysUntil1970 = 12, 24 * 60 * 60, 719_528
	day := datetime.StartOfDay(due.In(s.anchor.Location()), time.UTC)
	months, days := s.every.Length()
	if months > 0 {
		return (day.Year()*monthsPerYear + int(day.Month()) - 1) / months
	}
	return (int(day.Unix()/secondsPerDay) + daysUntil1970) / days
}
