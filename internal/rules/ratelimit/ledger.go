// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package ratelimit schedules the requests to a provider within its rate limit.
//
// Every replica feeds the reservations of all replicas into its own Ledger, in the order in which the API
// server stored them, and so arrives at the same schedule. It is a rule package and reads no clock.
package ratelimit

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const (
	// MaxWait is the longest time between a reservation and its request. A reservation that would have to
	// wait longer is not used.
	MaxWait = 30 * time.Second
	// Retention is how long a reservation can matter: the longest period, with room to spare.
	Retention = 25 * time.Hour
)

// Interval returns the average time between requests.
func Interval(limit v1alpha1.RateLimit) time.Duration {
	return limit.Period.Duration / time.Duration(max(limit.Requests, 1))
}

// Ledger holds the recent reservations for one provider. It combines a sliding window, which enforces the
// limit, with a token bucket, which spaces requests. The zero value is empty.
type Ledger struct {
	// observed has the sorted times of reservations that are not scheduled yet. Scheduling needs the limit,
	// which is unknown when a reservation is observed.
	observed []time.Time
	// scheduled has the times of the latest requests.
	scheduled []time.Time
	limit     v1alpha1.RateLimit
	// refilled is when the token bucket is full again.
	refilled time.Time
	latest   time.Time
}

// Observe counts a reservation of another process.
func (l *Ledger) Observe(at time.Time) {
	i, _ := slices.BinarySearchFunc(l.observed, at, time.Time.Compare)
	l.observed = slices.Insert(l.observed, i, at)
	l.latest = datetime.Later(l.latest, at)
	expired, _ := slices.BinarySearchFunc(l.observed, l.latest.Add(-Retention), time.Time.Compare)
	l.observed = l.observed[expired:]
}

// Reserve counts a reservation of this process and returns the time for its request. If ok is false, the
// request must not be made. The reservation counts anyway, as it does in every other replica.
func (l *Ledger) Reserve(limit v1alpha1.RateLimit, now time.Time) (at time.Time, ok bool) {
	at = datetime.Later(now, l.Next(limit))
	l.Observe(now)
	return at, at.Sub(now) <= MaxWait
}

// Next returns the earliest time for another request. It may be in the past.
func (l *Ledger) Next(limit v1alpha1.RateLimit) time.Time {
	if limit != l.limit {
		earlier := l.scheduled
		l.limit = limit
		l.scheduled = nil
		l.refilled = time.Time{}
		for _, at := range earlier {
			l.schedule(at)
		}
	}
	for _, reserved := range l.observed {
		wait := max(l.findFreeTime().Sub(reserved), 0)
		l.schedule(reserved.Add(min(wait, MaxWait)))
	}
	l.observed = nil
	return l.findFreeTime()
}

// IsExpired reports whether the ledger no longer affects any request.
func (l *Ledger) IsExpired(now time.Time) bool { return now.Sub(l.latest) > Retention }

// findFreeTime returns when both the token bucket and the sliding window allow another request.
func (l *Ledger) findFreeTime() time.Time {
	// The empty bucket has its first token after one interval.
	at := l.refilled.Add(Interval(l.limit) - l.refillTime())
	if len(l.scheduled) < int(l.limit.Requests) {
		return at
	}
	// The receiver counts arrivals, whose latency varies, so the window is 1% longer here.
	period := l.limit.Period.Duration
	return datetime.Later(at, l.scheduled[0].Add(period+period/100))
}

func (l *Ledger) schedule(at time.Time) {
	l.scheduled = append(l.scheduled, at)
	if excess := len(l.scheduled) - int(l.limit.Requests); excess > 0 {
		l.scheduled = l.scheduled[excess:]
	}
	// The bucket never goes into debt, or requests made under a higher limit would block it for many periods.
	missing := max(l.refilled.Sub(at), 0) + Interval(l.limit)
	l.refilled = at.Add(min(missing, l.refillTime()))
}

// refillTime returns how long an empty bucket takes to fill.
func (l *Ledger) refillTime() time.Duration {
	return time.Duration(cmp.Or(l.limit.Burst, l.limit.Requests)) * Interval(l.limit)
}
