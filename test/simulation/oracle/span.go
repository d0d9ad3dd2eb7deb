// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"strings"
	"time"
)

// span is a period that includes from and excludes to.
type span struct{ from, to time.Time }

func (s span) has(t time.Time) bool { return !t.Before(s.from) && t.Before(s.to) }

func (s span) overlaps(o span) bool { return later(s.from, o.from).Before(earlier(s.to, o.to)) }

// spans are disjoint periods in chronological order.
type spans []span

func (ss spans) has(t time.Time) bool { return len(ss.within(span{t, t.Add(1)})) > 0 }

// plus appends a later span, and joins it with the last one if they touch.
func (ss spans) plus(s span) spans {
	if last := len(ss) - 1; last >= 0 && ss[last].to.Equal(s.from) {
		ss[last].to = s.to
		return ss
	}
	return append(ss, s)
}

func (ss spans) within(limit span) spans {
	var out spans
	for _, s := range ss {
		s = (span{later(s.from, limit.from), earlier(s.to, limit.to)})
		if s.from.Before(s.to) {
			out = append(out, s)
		}
	}
	return out
}

func (ss spans) without(holes ...span) spans {
	for _, hole := range holes {
		if hole.from.Before(hole.to) {
			ss = append(ss.within(span{to: hole.from}), ss.within(span{hole.to, never})...)
		}
	}
	return ss
}

// findRun returns the first time at which the spans have lasted for d without interruption.
func (ss spans) findRun(d time.Duration) (time.Time, bool) {
	for _, s := range ss {
		if s.to.Sub(s.from) >= d {
			return s.from.Add(d), true
		}
	}
	return time.Time{}, false
}

var never = time.Date(9999, time.January, 1, 0, 0, 0, 0, time.UTC)

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// formatTime omits the date on the day on which the fake clock starts, because a short sequence ends on that day.
func formatTime(t time.Time) string {
	return strings.TrimPrefix(t.UTC().Format(time.DateTime), "2000-01-01 ")
}
