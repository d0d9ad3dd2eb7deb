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
	// initialRampUp is how long an estimated rate takes to double. The estimate comes from one burst and may be far too
	// low. While the rate is an estimate, initialRampUp is also the longest interval between two requests.
	initialRampUp = 12 * time.Second
	// After a 429, the rate drops to startFraction of the rate that caused the 429, and returns to that rate within
	// steadyRampUp. The rise is slowest near the old rate, and then speeds up, because the limit may have changed.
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
	// Throttles counts the 429 responses that caused a pause. If the count changes while the caller prepares a request,
	// the caller must not send that request.
	Throttles int
}

// throttle is the state at the time of a 429.
type throttle struct {
	at, until time.Time
	// rate is the rate at that time; 0 if there was no limit.
	rate       float64
	retryAfter time.Duration
}

// HoldAfter returns how long requests must pause after a result. Only a 429 causes a pause.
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

// rate returns the allowed requests per second at a time, or 0 if there is no limit. At p.since, the rate is just below
// p.ceiling. It then rises on a cubic curve, and passes the ceiling to find out whether the provider accepts more.
func (p *Adaptive) rate(at time.Time) float64 {
	if p.ceiling == 0 {
		return 0
	}
	if p.isEstimate {
		// An estimate may be far too low, so the rate rises quickly. x goes from 0 to 1 in initialRampUp, which doubles it.
		x := at.Sub(p.since).Seconds() / initialRampUp.Seconds()
		minRate := 1 / initialRampUp.Seconds() // However low the estimate is, one request is sent in each initialRampUp.
		return max(p.ceiling*startFraction*(1+x*x*x), minRate)
	}
	// x starts at -1, which gives startFraction of the ceiling, and is 0 after steadyRampUp, which gives the ceiling.
	x := at.Sub(p.since).Seconds()/steadyRampUp.Seconds() - 1
	return p.ceiling * (1 + (1-startFraction)*x*x*x)
}

// RecordStart records the start of a request, and sets the earliest time for the next one. at must not be before Next.
func (p *Adaptive) RecordStart(at time.Time) {
	if p.IsProbing() {
		return // This request is the probe after a pause. RecordResponse or RecordThrottle sets p.next.
	}
	if !p.IsLimited() {
		return
	}
	if at.Sub(p.since) > limitTTL { // There has been no 429 for a long time, so the limit is dropped.
		*p = Adaptive{accepted: p.accepted, Throttles: p.Throttles}
		return
	}
	// Count the spacing from the planned start, p.next, so that small delays do not add up and lower the rate. Make up for
	// at most a quarter of the spacing, so that no burst follows an idle period.
	spacing := p.Spacing(at)
	countedStart := datetime.Later(p.next, at.Add(-spacing/4))
	p.next = countedStart.Add(spacing)
}

// RecordResponse records the end of a request that did not get a 429. If the request was the probe after a pause,
// sending resumes at a new rate. Only accepted requests count towards the estimate of that rate.
func (p *Adaptive) RecordResponse(start, now time.Time, accepted bool) {
	if accepted {
		if len(p.accepted) == maxAcceptedSamples {
			p.accepted = p.accepted[1:]
		}
		p.accepted = append(p.accepted, start)
	}
	if !p.isProbe(start) {
		return
	}
	p.updateCeiling()
	p.throttle = nil
	p.since = now
	p.next = start.Add(p.Spacing(now)) // The probe counts as the first request at the new rate.
}

// isProbe reports whether the request that began at start is the probe after the current pause. A request that began
// earlier was already in flight when the 429 arrived.
func (p *Adaptive) isProbe(start time.Time) bool {
	return p.throttle != nil && !start.Before(p.throttle.until)
}

// updateCeiling sets the ceiling to the rate that caused the last 429. If there was no limit at the time of the 429,
// that rate is unknown, and the ceiling is an estimate.
func (p *Adaptive) updateCeiling() {
	if wasUnlimited := p.throttle.rate == 0; wasUnlimited {
		p.ceiling = p.estimateRate(p.throttle)
		p.isEstimate = true
		return
	}
	// A provider needs up to reactionTime to notice too many requests, and the rate rises meanwhile. Use the earlier rate.
	// The rate's curve begins at p.since, so go back no further than that.
	exceededAt := datetime.Later(p.throttle.at.Add(-reactionTime), p.since)
	p.ceiling = p.rate(exceededAt)
	p.isEstimate = false
}

// estimateRate estimates the requests per second that a provider accepts, from the burst of requests before a 429. For
// example, 10 accepted requests in 1 second, followed by a pause of 4 seconds, give 10 requests in 5 seconds.
func (p *Adaptive) estimateRate(throttled *throttle) float64 {
	// Retry-After is rounded up to whole seconds, so the provider may need up to a second less.
	pause := max(throttled.retryAfter-time.Second, 0)
	highestRate := 1 / max(pause, time.Second).Seconds() // The provider accepts at least one request per pause.
	// The start of the burst is unknown. Try each accepted request before the 429 as the start, and keep the highest rate.
	requests := 0
	for _, burstStart := range slices.Backward(p.accepted) {
		if burstStart.After(throttled.at) {
			continue
		}
		requests++
		period := max(throttled.at.Sub(burstStart)+pause, time.Second)
		highestRate = math.Max(highestRate, float64(requests)/period.Seconds())
	}
	return highestRate
}

// RecordThrottle records a 429 for a request that began at start, and pauses requests for the duration hold. A burst
// can get many 429 responses, but only the first one causes a pause.
func (p *Adaptive) RecordThrottle(start, now time.Time, hold time.Duration) {
	if p.isProbe(start) {
		p.holdUntil(now.Add(hold)) // The probe got a 429 too, so pause again.
		return
	}
	if p.throttle != nil {
		return // The request was already in flight when an earlier 429 started the current pause.
	}
	if start.Before(p.since) {
		return // This is a late response: the request began before sending resumed after the last pause.
	}
	p.startHold(now, hold)
}

// RecordPeerThrottle records that another process got a 429, whose pause ends at until. If this process has no limit yet,
// it treats the 429 as its own: it pauses, probes and then spaces its requests, instead of resuming at full speed.
//
// A process that has a limit keeps it, so that a 429 slows down only the process that got it, which is usually the faster
// one. The caller must still obey the pause.
func (p *Adaptive) RecordPeerThrottle(now, until time.Time) {
	if !p.IsLimited() && now.Before(until) {
		p.startHold(now, until.Sub(now))
	}
}

// startHold records a new 429 and starts its pause.
func (p *Adaptive) startHold(now time.Time, hold time.Duration) {
	p.throttle = &throttle{at: now, retryAfter: hold, rate: p.rate(now)}
	p.holdUntil(now.Add(hold))
}

// holdUntil counts a 429 and sets the end of its pause. p.throttle must be set.
func (p *Adaptive) holdUntil(until time.Time) {
	p.throttle.until = until
	p.next = until
	p.heldUntil = until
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
