// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ratelimit

import (
	"math"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

const (
	// initialRampUp is how long the rate takes to double while it is only an estimate from a burst, which may be far
	// too low. It is also the longest interval between two requests, however long Retry-After was.
	initialRampUp = 12 * time.Second
	// steadyRampUp is how long the rate takes to return to the one that caused a 429, starting from startFraction of
	// it. Near the old rate it hardly rises. Later it rises faster, because the limit may have changed.
	steadyRampUp  = time.Minute
	startFraction = 0.92
	// limitTTL is how long a limit is kept without another 429.
	limitTTL = 10 * time.Minute
	// reactionTime is how long a provider may take to notice too many requests. Most receivers count per second.
	reactionTime = time.Second
	// minHold is the pause after a 429 without Retry-After.
	minHold = time.Second
	// maxAcceptedSamples is the number of accepted requests that are kept for the first estimate.
	maxAcceptedSamples = 128
)

// Adaptive limits the request rate of one process to a provider whose limit is not configured; Ledger enforces
// configured limits. There is no limit until the provider responds with 429. Then no request is sent until Retry-After
// has passed, and one request probes. After that, requests are spaced, at first slightly below the rate that the
// provider accepted. The rate then rises until the next 429, like the window of TCP CUBIC. Processes that share a
// limit need no coordination: the faster one is throttled more often.
//
// The zero value has no limit. Adaptive reads no clock: every time is an argument, and must not be before that of the
// previous call.
type Adaptive struct {
	// ceiling is the rate, in requests per second, at the last 429, or an estimate if isEstimate is set. It is 0 while
	// no limit is known.
	ceiling    float64
	isEstimate bool
	// since is when the rate began to rise.
	since time.Time
	// next is the earliest time for the next request.
	next time.Time
	// throttle is the last 429, until the probe after it succeeds. Other accepted requests do not clear it, because
	// they may have started earlier.
	throttle *throttle
	// heldUntil is the end of the last pause that the provider asked for.
	heldUntil time.Time
	// accepted has the start times of the last accepted requests.
	accepted []time.Time
	// Throttles counts the 429 responses that caused a pause. A request that was prepared before the last one must not
	// be sent.
	Throttles int
}

// throttle is the state at the time of a 429.
type throttle struct {
	at, until time.Time
	// rate is the rate at that time; 0 if there was no limit.
	rate       float64
	retryAfter time.Duration
}

// HoldAfter returns the pause after a 429, and 0 for any other result.
func HoldAfter(policy v1alpha1.RetryPolicy, res outcome.Result) time.Duration {
	if res.Reason != outcome.ReasonRateLimited {
		return 0
	}
	return RetryAfter(policy, max(res.RetryAfter, minHold))
}

// IsLimited reports whether requests have to be spaced or have to wait.
func (p *Adaptive) IsLimited() bool { return p.ceiling > 0 || p.throttle != nil }

// IsProbing reports whether only one request at a time may be sent, to test whether the provider accepts requests again.
func (p *Adaptive) IsProbing() bool { return p.throttle != nil }

// Next returns the earliest time for the next request. It may be in the past.
func (p *Adaptive) Next() time.Time { return p.next }

// HeldUntil returns the end of the last pause that the provider asked for; zero if there was none.
func (p *Adaptive) HeldUntil() time.Time { return p.heldUntil }

// Spacing returns the interval between two requests; 0 if there is no limit.
func (p *Adaptive) Spacing(now time.Time) time.Duration {
	rate := p.rate(now)
	if rate == 0 {
		return 0
	}
	return time.Duration(float64(time.Second) / rate)
}

// rate returns the requests per second at a time; 0 if there is no limit.
func (p *Adaptive) rate(at time.Time) float64 {
	if p.ceiling == 0 {
		return 0
	}
	if p.isEstimate {
		// x is 1 after initialRampUp, when the rate has doubled.
		x := at.Sub(p.since).Seconds() / initialRampUp.Seconds()
		return max(p.ceiling*startFraction*(1+x*x*x), 1/initialRampUp.Seconds())
	}
	// x starts at -1, which gives startFraction of the ceiling, and is 0 after steadyRampUp, which gives the ceiling.
	x := at.Sub(p.since).Seconds()/steadyRampUp.Seconds() - 1
	return p.ceiling * (1 + (1-startFraction)*x*x*x)
}

// RecordStart records the start of a request. at must not be before Next.
func (p *Adaptive) RecordStart(at time.Time) {
	if p.throttle == nil && p.ceiling > 0 && at.Sub(p.since) > limitTTL {
		*p = Adaptive{accepted: p.accepted, Throttles: p.Throttles}
	}
	if p.throttle != nil || !p.IsLimited() {
		return
	}
	spacing := p.Spacing(at)
	// A request that is slightly late does not delay the next one.
	p.next = datetime.Later(p.next, at.Add(-spacing/4)).Add(spacing)
}

// RecordResponse records the end of a request that did not get a 429. Only accepted requests count towards the estimate of
// the provider's rate.
func (p *Adaptive) RecordResponse(start, now time.Time, accepted bool) {
	if accepted {
		if len(p.accepted) == maxAcceptedSamples {
			p.accepted = p.accepted[1:]
		}
		p.accepted = append(p.accepted, start)
	}
	if p.throttle == nil || start.Before(p.throttle.until) {
		return
	}
	p.updateCeiling()
	p.throttle = nil
	p.since = now
	p.next = start.Add(p.Spacing(now))
}

// updateCeiling sets the new limit after a 429.
func (p *Adaptive) updateCeiling() {
	r := p.throttle
	if r.rate == 0 {
		p.ceiling = p.estimateRate(r)
		p.isEstimate = true
		return
	}
	// The provider may have reacted late, and the rate may have risen since.
	exceededAt := datetime.Later(r.at.Add(-reactionTime), p.since)
	p.ceiling = p.rate(exceededAt)
	p.isEstimate = false
}

// estimateRate estimates the requests per second that a provider accepts after it throttled a burst. It accepts no
// more until the pause is over. So for each of the last accepted requests, the number of requests since then is
// divided by the time from then until the end of the pause. The highest result is the estimate. The pause was rounded
// up to whole seconds.
func (p *Adaptive) estimateRate(r *throttle) float64 {
	rest := max(r.retryAfter-time.Second, 0)
	best := 1 / max(rest, time.Second).Seconds()
	requests := 0
	for _, start := range slices.Backward(p.accepted) {
		if start.After(r.at) {
			continue
		}
		requests++
		period := max(r.at.Sub(start)+rest, time.Second)
		best = math.Max(best, float64(requests)/period.Seconds())
	}
	return best
}

// RecordThrottle records a 429 for a request that began at start. hold is the length of the pause that follows.
func (p *Adaptive) RecordThrottle(start, now time.Time, hold time.Duration) {
	switch r := p.throttle; {
	case r == nil && start.Before(p.since):
		return // It began before the last 429, and its response arrived after the probe.
	case r == nil:
		p.startHold(now, hold)
	case !start.Before(r.until): // It was the probe.
		r.until = now.Add(hold)
		p.next = r.until
		p.heldUntil = r.until
		p.Throttles++
	}
}

// RecordPeerThrottle records that another process got a 429. If this process has no limit yet, it pauses too.
func (p *Adaptive) RecordPeerThrottle(now, until time.Time) {
	if !p.IsLimited() && now.Before(until) {
		p.startHold(now, until.Sub(now))
	}
}

func (p *Adaptive) startHold(now time.Time, hold time.Duration) {
	r := &throttle{at: now, until: now.Add(hold), retryAfter: hold, rate: p.rate(now)}
	p.throttle = r
	p.next = r.until
	p.heldUntil = r.until
	p.Throttles++
}

// Lift ends a pause early after a configuration change. One request then probes the provider.
func (p *Adaptive) Lift(now time.Time) {
	if p.throttle != nil && now.Before(p.throttle.until) {
		p.throttle.until = now
		p.next = now
		p.heldUntil = now
	}
}

// RetryAfter returns the pause that a provider asked for, capped by the retry policy.
func RetryAfter(policy v1alpha1.RetryPolicy, requested time.Duration) time.Duration {
	return min(max(requested, 0), policy.MaxBackoff.Duration)
}
