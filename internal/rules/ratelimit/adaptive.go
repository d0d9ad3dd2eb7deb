// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ratelimit

import (
	"math"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

const (
	// initialRampUp is how long the pace takes to double while it is only a guess from a burst.
	// The guess may be far too low. The time between two calls is never longer than this
	// either, however long the pause was that the provider asked for.
	initialRampUp = 12 * time.Second
	// steadyRampUp is how long the pace takes to return to the one at which the provider has
	// refused a call. It begins at the part startFraction of it. Near the old pace it hardly rises.
	// Later it rises faster, because the limit may have changed.
	steadyRampUp  = time.Minute
	startFraction = 0.92
	// limitTTL is how long a limit is remembered if the provider does not refuse a call for it
	// again.
	limitTTL = 10 * time.Minute
	// reactionTime is how long a provider may take to notice too many calls. Most receivers count
	// calls by the second.
	reactionTime = time.Second
	// minHold is the pause after a provider has refused a call for a limit without asking
	// for a time.
	minHold = time.Second
	// maxAcceptedSamples is how many accepted calls are remembered for the first guess.
	maxAcceptedSamples = 128
)

// Adaptive is how fast one process may call a provider. It adapts to limits that are not configured;
// package ratelimit enforces those that are. There is no limit until the provider answers 429:
// too many calls. After such an answer, no call is made until the pause that the provider asked
// for is over. Then one call probes. After that the calls are spaced, at first a little more
// slowly than the provider has accepted them. The pace then rises until the next refusal, like the
// window of TCP CUBIC. Several processes that share a limit need not know each other: the faster
// one is refused more often.
//
// The zero value has no limit. Pace reads no clock: every time is an argument, and must not be
// before that of the previous call.
type Adaptive struct {
	// ceiling is the pace, in calls per second, at which the provider last refused a call. If
	// guessed is true, it is a guess. It is 0 while no limit is known.
	ceiling    float64
	isEstimate bool
	// since is when the pace began to rise.
	since time.Time
	// next is when the next call may be made.
	next time.Time
	// throttle is the last refusal, until the probe after it is accepted. Other accepted calls
	// do not end it: they may have begun before the refusal.
	throttle *throttle
	// heldUntil is the end of the last pause that the provider asked for.
	heldUntil time.Time
	// accepted has the times at which the last accepted calls began.
	accepted []time.Time
	// Refusals counts the refusals that caused a pause. A call that was prepared before the
	// last one must not be made.
	Refusals int
}

// throttle has what was known when a provider refused a call for a limit.
type throttle struct {
	at, until time.Time
	// rate is the pace at that time; 0 if there was none.
	rate       float64
	retryAfter time.Duration
}

// HoldAfter is the pause after an answer that says that the provider gets too many calls; 0 for
// any other answer.
func HoldAfter(policy v1alpha1.RetryPolicy, res outcome.Result) time.Duration {
	if res.Reason != outcome.ReasonRateLimited {
		return 0
	}
	return RetryAfter(policy, max(res.RetryAfter, minHold))
}

// Limited tells whether calls have to be spaced or have to wait.
func (p *Adaptive) Limited() bool { return p.ceiling > 0 || p.throttle != nil }

// Probing tells whether only one call at a time may be made, to find out whether the provider
// accepts calls again.
func (p *Adaptive) Probing() bool { return p.throttle != nil }

// Next is when the next call may be made. If that time has passed, it may be made at once.
func (p *Adaptive) Next() time.Time { return p.next }

// HeldUntil is the end of the last pause that the provider asked for; zero if there was none.
func (p *Adaptive) HeldUntil() time.Time { return p.heldUntil }

// Spacing is the time between two calls; 0 if there is no limit.
func (p *Adaptive) Spacing(now time.Time) time.Duration {
	rate := p.rate(now)
	if rate == 0 {
		return 0
	}
	return time.Duration(float64(time.Second) / rate)
}

// rate is the pace at a time, in calls per second; 0 if there is no limit.
func (p *Adaptive) rate(at time.Time) float64 {
	if p.ceiling == 0 {
		return 0
	}
	if p.isEstimate {
		x := at.Sub(p.since).Seconds() / initialRampUp.Seconds()
		return max(p.ceiling*startFraction*(1+x*x*x), 1/initialRampUp.Seconds())
	}
	x := at.Sub(p.since).Seconds()/steadyRampUp.Seconds() - 1
	return p.ceiling * (1 + (1-startFraction)*x*x*x)
}

// Call notes that a call begins. at must not be before Next.
func (p *Adaptive) Call(at time.Time) {
	if p.throttle == nil && p.ceiling > 0 && at.Sub(p.since) > limitTTL {
		*p = Adaptive{accepted: p.accepted, Refusals: p.Refusals}
	}
	if p.throttle != nil || !p.Limited() {
		return
	}
	spacing := p.Spacing(at)
	// A call that is a little late does not delay the next one.
	if late := at.Add(-spacing / 4); p.next.Before(late) {
		p.next = late
	}
	p.next = p.next.Add(spacing)
}

// Answered notes the end of a call that began at start and was not refused for a limit. Only
// accepted calls show how many calls the provider takes.
func (p *Adaptive) Answered(start, now time.Time, accepted bool) {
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
	p.throttle, p.since = nil, now
	p.next = start.Add(p.Spacing(now))
}

// updateCeiling sets the new limit after a refusal.
func (p *Adaptive) updateCeiling() {
	r := p.throttle
	if r.rate == 0 {
		p.ceiling, p.isEstimate = p.estimateRate(r), true
		return
	}
	// The provider may have reacted late, and the pace may have risen since.
	at := r.at.Add(-reactionTime)
	if at.Before(p.since) {
		at = p.since
	}
	p.ceiling, p.isEstimate = p.rate(at), false
}

// estimateRate estimates how many calls per second a provider accepts that has refused one of a burst.
// It accepts no more until the pause is over. So for each of the last accepted calls, the
// number of calls since then is divided by the time from then until the end of the pause. The
// highest result is the estimate. The pause was rounded up to whole seconds.
func (p *Adaptive) estimateRate(r *throttle) float64 {
	rest := max(r.retryAfter-time.Second, 0)
	best, n := 1/max(rest, time.Second).Seconds(), 0
	for _, start := range slices.Backward(p.accepted) {
		if !start.After(r.at) {
			n++
			best = math.Max(best, float64(n)/max(r.at.Sub(start)+rest, time.Second).Seconds())
		}
	}
	return best
}

// Refused notes that a call which began at start was refused for a limit, and how long the
// pause is that follows.
func (p *Adaptive) Refused(start, now time.Time, hold time.Duration) {
	switch r := p.throttle; {
	case r == nil && start.Before(p.since):
		return // It began before the last refusal, and its answer came after the probe.
	case r == nil:
		p.startHold(now, hold)
	case !start.Before(r.until): // It was the probe.
		r.until = now.Add(hold)
		p.next, p.heldUntil = r.until, r.until
		p.Refusals++
	}
}

// Told notes that another process was refused a call for a limit. If this process knows of no
// limit yet, it begins to pause, too.
func (p *Adaptive) Told(now, until time.Time) {
	if !p.Limited() && now.Before(until) {
		p.startHold(now, until.Sub(now))
	}
}

func (p *Adaptive) startHold(now time.Time, hold time.Duration) {
	r := &throttle{at: now, until: now.Add(hold), retryAfter: hold, rate: p.rate(now)}
	p.throttle, p.next, p.heldUntil = r, r.until, r.until
	p.Refusals++
}

// Lift ends a pause early, because somebody says that the provider accepts calls again. One
// call probes that.
func (p *Adaptive) Lift(now time.Time) {
	if p.throttle != nil && now.Before(p.throttle.until) {
		p.throttle.until, p.next, p.heldUntil = now, now, now
	}
}

// RetryAfter is the pause that a provider asks for, limited by the policy.
func RetryAfter(policy v1alpha1.RetryPolicy, requested time.Duration) time.Duration {
	return min(max(requested, 0), policy.MaxBackoff.Duration)
}
