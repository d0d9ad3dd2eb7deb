// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

// Where calls are spaced, each is prepared before its turn, because it takes some requests to the
// API server to claim an outbox. How long before depends on how long that took lately; these are
// the bounds.
const (
	shortestLead = 250 * time.Millisecond
	longestLead  = 5 * time.Second
)

// pacing is what a gate knows of the limit of its provider. The mutex of the gates guards it.
type pacing struct {
	pace *ratelimit.Adaptive
	// limit is how many calls may be under way at once.
	limit int
	// preparing is how many slots are taken by outboxes whose call is not begun.
	preparing int
	// lead is how long before its turn a call is prepared; 0 is shortestLead.
	lead time.Duration
	// probe is the one call that shows whether the provider takes calls again.
	probe *Slot
	// alarm wakes the next outbox when its time to prepare comes.
	alarm *time.Timer
}

// paced is the part of a slot that has to do with the pace of its provider.
type paced struct {
	pace *ratelimit.Adaptive
	// refusals is how many there were when the slot was given.
	refusals int
	// given is when that was.
	given time.Time
	// begun tells that the call has had its turn, and start when.
	begun bool
	start time.Time
}

// isLimited reports whether a configured or an adaptive rate limit applies.
func (gt *gate) isLimited() bool { return gt.limiter != nil || gt.pace.Limited() }

// prepareAt returns when both limits allow the next request to be prepared. ever is false while that
// depends on a request in progress.
func (gt *gate) prepareAt(now time.Time) (at time.Time, ever bool) {
	at, ever = gt.findPacedTime(now)
	if gt.limiter == nil || !ever {
		return at, ever
	}
	claimAt, ever := gt.limiter.findClaimTime(max(gt.lead, shortestLead))
	if claimAt.After(at) {
		at = claimAt
	}
	return at, ever
}

// findPacedTime is prepareAt for the adaptive limit. ever is false while a request probes the provider.
func (gt *gate) findPacedTime(now time.Time) (at time.Time, ever bool) {
	switch {
	case !gt.pace.Limited():
		return now, true
	case gt.pace.Probing():
		return gt.pace.Next(), gt.probe == nil
	}
	ahead := time.Duration(gt.preparing) * gt.pace.Spacing(now)
	return gt.pace.Next().Add(ahead - max(gt.lead, shortestLead)), true
}

// took notes how long it took to prepare a call. A call that is late loses its turn, and one that
// is early only waits. So the lead grows at once and shrinks slowly.
func (gt *gate) took(d time.Duration) {
	d = min(d, longestLead)
	gt.lead = max(d, gt.lead-(gt.lead-d)/16)
}

// open tells whether the pace of the provider lets one more call be prepared now.
func (gt *gate) open(now time.Time) bool {
	at, ever := gt.prepareAt(now)
	return ever && !now.Before(at)
}

// prepare notes that a slot is taken.
func (gt *gate) prepare(s *Slot, now time.Time) {
	s.paced = paced{pace: gt.pace, refusals: gt.pace.Refusals, given: now}
	gt.preparing++
	if gt.pace.Probing() {
		gt.probe = s
	}
}

// prepared notes that a call has begun, or is not made.
func (gt *gate) prepared(s *Slot) {
	if s.pace != gt.pace {
		return // The spec has changed since.
	}
	if !s.begun {
		gt.preparing--
	}
	if gt.probe == s {
		gt.probe = nil
	}
}

// spaced is how many of up to n outboxes may prepare their call now, at a provider with a limit.
// If it is too early, it sets an alarm that wakes the next outbox in time.
func (g *Limiter) spaced(gt *gate, n int) int {
	if len(gt.offered) > 0 || gt.inFlight >= gt.limit || gt.waiting.len() == 0 {
		return 0
	}
	now := g.clock.Now()
	at, ever := gt.prepareAt(now)
	switch {
	case !ever:
		return 0
	case !now.Before(at):
		return min(n, 1)
	}
	if gt.alarm != nil {
		gt.alarm.Stop()
	}
	gt.alarm = time.AfterFunc(at.Sub(now), func() {
		g.mu.Lock()
		next := g.offer(gt, 1)
		g.mu.Unlock()
		g.wakeAll(next)
	})
	return 0
}

// Wait waits until the call may be made. It returns false if the call must not be made: the
// provider has refused another one for a limit meanwhile, other replicas have used up the rate limit, or
// ctx has ended.
func (s *Slot) Wait(ctx context.Context) bool {
	if !s.awaitReservation(ctx) {
		return false
	}
	at, mine := s.begin()
	if wait := at.Sub(s.gates.clock.Now()); mine && wait > 0 {
		if !s.gates.sleep(ctx, wait, nil) {
			return false
		}
		s.gates.mu.Lock()
		defer s.gates.mu.Unlock()
		return !s.outdated()
	}
	return mine
}

// sleep waits for a duration, or until interrupt is closed. It returns false if ctx ends first.
func (g *Limiter) sleep(ctx context.Context, d time.Duration, interrupt <-chan struct{}) bool {
	timer := g.clock.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C():
	case <-interrupt:
	case <-ctx.Done():
		return false
	}
	return true
}

// begin takes the next turn, and wakes the next outbox to prepare its call.
func (s *Slot) begin() (at time.Time, mine bool) {
	s.gates.mu.Lock()
	if s.outdated() {
		s.gates.mu.Unlock()
		return at, false
	}
	at = s.gates.clock.Now()
	ready := at.Sub(s.given)
	if next := s.pace.Next(); next.After(at) {
		at = next
	}
	s.pace.Call(at)
	s.begun, s.start = true, at
	var next []types.NamespacedName
	if s.gate.pace == s.pace {
		s.gate.preparing--
		if s.gate.isLimited() {
			s.gate.took(ready)
			next = s.gates.offer(s.gate, 1)
		}
	}
	s.gates.mu.Unlock()
	s.gates.wakeAll(next)
	return at, true
}

// outdated tells whether the provider has refused a call for a limit since the slot was given.
func (s *Slot) outdated() bool { return s.pace.Refusals != s.refusals }

// answered adapts the pace to the answer to a call.
func (s *Slot) answered(res outcome.Result) {
	now := s.gates.clock.Now()
	if hold := ratelimit.HoldAfter(s.provider.Spec.Retry, res); hold > 0 {
		s.pace.Refused(s.start, now, hold)
	} else {
		s.pace.Answered(s.start, now, res.Class == outcome.Accepted)
	}
}

// ObservePause returns the pause of a provider as the gates see it. A pause for a limit that another
// replica was told of changes the pace here, too. One that this process was told of ends exactly
// when the provider said, and not with the whole second to which the status rounds it up.
func (g *Limiter) ObservePause(provider *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) *v1alpha1.ProviderPause {
	if pause == nil || pause.Reason != outcome.ReasonRateLimited || pause.Until == nil {
		return pause
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	gt, now := g.gate(provider), g.clock.Now()
	gt.pace.Told(now, pause.Until.Time)
	if end := gt.pace.HeldUntil(); !now.Before(end) && pause.Until.Sub(end) <= time.Second {
		return nil
	}
	return pause
}
