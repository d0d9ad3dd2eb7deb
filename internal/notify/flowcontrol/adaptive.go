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
	minLead = 250 * time.Millisecond
	maxLead = 5 * time.Second
)

// adaptiveState is what a gate knows of the limit of its provider. The mutex of the gates guards it.
type adaptiveState struct {
	pace *ratelimit.Adaptive
	// concurrency is how many calls may be under way at once.
	concurrency int
	// preparing is how many slots are taken by outboxes whose call is not begun.
	preparing int
	// lead is how long before its turn a call is prepared; 0 is minLead.
	lead time.Duration
	// probe is the one call that shows whether the provider takes calls again.
	probe *Slot
	// timer wakes the next outbox when its time to prepare comes.
	timer *time.Timer
}

// slotTiming is the part of a slot that has to do with the pace of its provider.
type slotTiming struct {
	pace *ratelimit.Adaptive
	// holds is how many there were when the slot was given.
	holds int
	// granted is when that was.
	granted time.Time
	// hasStarted tells that the call has had its turn, and start when.
	hasStarted bool
	start      time.Time
}

// isLimited reports whether a configured or an adaptive rate limit applies.
func (pl *providerLimiter) isLimited() bool { return pl.rateLimit != nil || pl.pace.Limited() }

// findPrepareTime returns when both limits allow the next request to be prepared. ever is false while that
// depends on a request in progress.
func (pl *providerLimiter) findPrepareTime(now time.Time) (at time.Time, ok bool) {
	at, ok = pl.findPacedTime(now)
	if pl.rateLimit == nil || !ok {
		return at, ok
	}
	claimAt, ok := pl.rateLimit.findClaimTime(max(pl.lead, minLead))
	if claimAt.After(at) {
		at = claimAt
	}
	return at, ok
}

// findPacedTime is findPrepareTime for the adaptive limit. ever is false while a request probes the provider.
func (pl *providerLimiter) findPacedTime(now time.Time) (at time.Time, ok bool) {
	switch {
	case !pl.pace.Limited():
		return now, true
	case pl.pace.Probing():
		return pl.pace.Next(), pl.probe == nil
	}
	ahead := time.Duration(pl.preparing) * pl.pace.Spacing(now)
	return pl.pace.Next().Add(ahead - max(pl.lead, minLead)), true
}

// updateLead notes how long it took to prepare a call. A call that is late loses its turn, and one that
// is early only waits. So the lead grows at once and shrinks slowly.
func (pl *providerLimiter) updateLead(d time.Duration) {
	d = min(d, maxLead)
	pl.lead = max(d, pl.lead-(pl.lead-d)/16)
}

// canPrepare tells whether the pace of the provider lets one more call be prepared now.
func (pl *providerLimiter) canPrepare(now time.Time) bool {
	at, ok := pl.findPrepareTime(now)
	return ok && !now.Before(at)
}

// startPreparing notes that a slot is taken.
func (pl *providerLimiter) startPreparing(s *Slot, now time.Time) {
	s.slotTiming = slotTiming{pace: pl.pace, holds: pl.pace.Refusals, granted: now}
	pl.preparing++
	if pl.pace.Probing() {
		pl.probe = s
	}
}

// stopPreparing notes that a call has begun, or is not made.
func (pl *providerLimiter) stopPreparing(s *Slot) {
	if s.pace != pl.pace {
		return // The spec has changed since.
	}
	if !s.hasStarted {
		pl.preparing--
	}
	if pl.probe == s {
		pl.probe = nil
	}
}

// limitOffers is how many of up to n outboxes may prepare their call now, at a provider with a limit.
// If it is too early, it sets an alarm that wakes the next outbox in time.
func (g *Limiter) limitOffers(pl *providerLimiter, n int) int {
	if len(pl.offered) > 0 || pl.inFlight >= pl.concurrency || pl.queue.len() == 0 {
		return 0
	}
	now := g.clock.Now()
	at, ok := pl.findPrepareTime(now)
	switch {
	case !ok:
		return 0
	case !now.Before(at):
		return min(n, 1)
	}
	if pl.timer != nil {
		pl.timer.Stop()
	}
	pl.timer = time.AfterFunc(at.Sub(now), func() {
		g.mu.Lock()
		next := g.offerSlots(pl, 1)
		g.mu.Unlock()
		g.enqueueAll(next)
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
	at, ok := s.scheduleRequest()
	if wait := at.Sub(s.limiter.clock.Now()); ok && wait > 0 {
		if !s.limiter.sleep(ctx, wait, nil) {
			return false
		}
		s.limiter.mu.Lock()
		defer s.limiter.mu.Unlock()
		return !s.isRevoked()
	}
	return ok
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

// scheduleRequest takes the next turn, and wakes the next outbox to prepare its call.
func (s *Slot) scheduleRequest() (at time.Time, ok bool) {
	s.limiter.mu.Lock()
	if s.isRevoked() {
		s.limiter.mu.Unlock()
		return at, false
	}
	at = s.limiter.clock.Now()
	ready := at.Sub(s.granted)
	if next := s.pace.Next(); next.After(at) {
		at = next
	}
	s.pace.Call(at)
	s.hasStarted, s.start = true, at
	var next []types.NamespacedName
	if s.owner.pace == s.pace {
		s.owner.preparing--
		if s.owner.isLimited() {
			s.owner.updateLead(ready)
			next = s.limiter.offerSlots(s.owner, 1)
		}
	}
	s.limiter.mu.Unlock()
	s.limiter.enqueueAll(next)
	return at, true
}

// isRevoked tells whether the provider has refused a call for a limit since the slot was given.
func (s *Slot) isRevoked() bool { return s.pace.Refusals != s.holds }

// adaptPace adapts the pace to the answer to a call.
func (s *Slot) adaptPace(res outcome.Result) {
	now := s.limiter.clock.Now()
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
	pl, now := g.getProvider(provider), g.clock.Now()
	pl.pace.Told(now, pause.Until.Time)
	if end := pl.pace.HeldUntil(); !now.Before(end) && pause.Until.Sub(end) <= time.Second {
		return nil
	}
	return pause
}
