// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package ratelimit schedules the requests to a provider within its configured rate limit, and within the adaptive limit
// that follows a 429.
//
// Every replica feeds the reservations of all replicas into its own Ledger, in the order in which the API
// server stored them, and so arrives at the same schedule. It is a rule package and reads no clock.
package ratelimit

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const (
	// MaxWait is the longest time between a reservation and its request. A reservation that would have to
	// wait longer is not used.
	MaxWait = 30 * time.Second
	// Retention is how long a reservation can matter: the longest period, with room to spare.
	Retention = 25 * time.Hour
)

// ForAttempts returns the limit on a provider's delivery attempts, or nil if it has none. An attempt for a ticket makes
// several requests, so such a provider gets only a part of spec.rateLimit.
func ForAttempts(provider *v1alpha1.NotificationProvider) *v1alpha1.RateLimit {
	if provider.Spec.RateLimit == nil || !apiutil.TraitsOf(provider.Spec.Type).HasTickets {
		return provider.Spec.RateLimit
	}
	perAttempt := int32(2) // The check and the update.
	if apiutil.CommentsOnTickets(provider) {
		perAttempt++
	}
	limit := *provider.Spec.RateLimit
	limit.Burst = max(cmp.Or(limit.Burst, limit.Requests)/perAttempt, 1)
	if limit.Requests < perAttempt {
		limit.Period.Duration = Interval(limit) * time.Duration(perAttempt)
	}
	limit.Requests = max(limit.Requests/perAttempt, 1)
	return &limit
}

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
	// scheduled is the sliding window: the times of the last limit.Requests requests, in the order of scheduling.
	scheduled []time.Time
	limit     v1alpha1.RateLimit
	// refilled is when the token bucket is full again.
	refilled time.Time
	// latest is the time of the newest reservation.
	latest time.Time
}

// Observe counts a reservation that was made at the given time. It forgets the unscheduled reservations that are more than
// Retention older than the newest. For a reservation of this process, call Reserve, which also returns the time to send.
func (l *Ledger) Observe(at time.Time) {
	position, _ := slices.BinarySearchFunc(l.observed, at, time.Time.Compare)
	l.observed = slices.Insert(l.observed, position, at)
	l.latest = datetime.Later(l.latest, at)

	cutoff := l.latest.Add(-Retention)
	firstRetained, _ := slices.BinarySearchFunc(l.observed, cutoff, time.Time.Compare)
	l.observed = l.observed[firstRetained:]
}

// Reserve counts a reservation of this process and returns the time for its request. If the wait would exceed MaxWait,
// ok is false and the request must not be sent. The reservation still counts, because the other replicas count it too,
// and all ledgers must agree.
func (l *Ledger) Reserve(limit v1alpha1.RateLimit, now time.Time) (at time.Time, ok bool) {
	at = datetime.Later(now, l.Next(limit))
	l.Observe(now) // The ledger stores when the reservation was made. The following call of Next schedules its request.
	return at, at.Sub(now) <= MaxWait
}

// Next returns the earliest time for another request, after those of all known reservations. It may be in the past.
// Next reserves nothing, but it does update the ledger: it applies limit and schedules the observed reservations.
func (l *Ledger) Next(limit v1alpha1.RateLimit) time.Time {
	if limit != l.limit {
		l.changeLimit(limit)
	}
	l.scheduleObserved()
	return l.findFreeTime()
}

// changeLimit rebuilds the window and the bucket for a new limit. Requests that are already scheduled keep their times,
// and count against the new limit.
func (l *Ledger) changeLimit(limit v1alpha1.RateLimit) {
	requests := l.scheduled
	l.limit = limit
	l.scheduled = nil
	l.refilled = time.Time{}
	for _, at := range requests {
		l.schedule(at)
	}
}

// scheduleObserved schedules a request for each observed reservation, at the first free time. The wait is capped at
// MaxWait: a reservation that would wait longer is not used, but still counts as a request at the end of MaxWait.
func (l *Ledger) scheduleObserved() {
	for _, reservedAt := range l.observed {
		wait := max(l.findFreeTime().Sub(reservedAt), 0)
		l.schedule(reservedAt.Add(min(wait, MaxWait)))
	}
	l.observed = nil
}

// IsExpired reports whether the ledger no longer affects any request.
func (l *Ledger) IsExpired(now time.Time) bool { return now.Sub(l.latest) > Retention }

// findFreeTime returns when both the token bucket and the sliding window allow another request.
func (l *Ledger) findFreeTime() time.Time {
	// The bucket is stored only as the time at which it is full, so count back to its first token. For example, a bucket
	// of 5 tokens gains one each second. If it is full at second 10, it counts as empty at second 5, and has a token from
	// second 6.
	emptyAt := l.refilled.Add(-l.refillTime())
	tokenAt := emptyAt.Add(Interval(l.limit))
	if len(l.scheduled) < int(l.limit.Requests) {
		return tokenAt // The window has room for another request.
	}
	// The window is full until its oldest request is one period old. Wait 1% longer, because network latency varies, so
	// two requests can reach the receiver closer together than they were sent.
	period := l.limit.Period.Duration
	windowOpensAt := l.scheduled[0].Add(period + period/100)
	return datetime.Later(tokenAt, windowOpensAt)
}

// schedule adds a request to the sliding window, and takes a token for it from the bucket.
func (l *Ledger) schedule(at time.Time) {
	l.scheduled = append(l.scheduled, at)
	if excess := len(l.scheduled) - int(l.limit.Requests); excess > 0 {
		l.scheduled = l.scheduled[excess:]
	}
	// Taking a token adds one interval to the time until the bucket is full. That time is capped at the refill time of an
	// empty bucket. Without the cap, lowering the limit would let earlier requests block new ones for many periods.
	timeUntilFull := max(l.refilled.Sub(at), 0) + Interval(l.limit)
	l.refilled = at.Add(min(timeUntilFull, l.refillTime()))
}

// refillTime returns how long an empty bucket takes to fill. The bucket holds Burst tokens, or Requests if Burst is unset.
func (l *Ledger) refillTime() time.Duration {
	return time.Duration(cmp.Or(l.limit.Burst, l.limit.Requests)) * Interval(l.limit)
}
