// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"context"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

// Under a rate limit, a request is prepared ahead of its scheduled time, because claiming an outbox takes several API
// requests. The lead follows recent preparation times, within these bounds.
const (
	minLead = 250 * time.Millisecond
	maxLead = 5 * time.Second
)

// adaptiveLimit is a provider's adaptive rate limit with the requests that are being prepared under it. The Limiter's
// mutex guards it.
type adaptiveLimit struct {
	ratelimit.Adaptive
	// preparing is the number of slots whose request has not started.
	preparing int
	// lead is how long before its scheduled time a request is prepared; 0 means minLead.
	lead time.Duration
	// probe is the one request that tests whether the provider accepts requests again after a 429.
	probe *Slot
}

// isLimited reports whether a configured or an adaptive rate limit applies.
func (pl *providerLimiter) isLimited() bool {
	return pl.rateLimit.limit != nil || pl.adaptive.IsLimited()
}

// findPrepareTime returns when both limits allow the next request to be prepared. ok is false while that
// depends on a request in progress.
func (pl *providerLimiter) findPrepareTime(now time.Time) (at time.Time, ok bool) {
	at, ok = pl.adaptive.findPacedTime(now)
	if pl.rateLimit.limit == nil || !ok {
		return at, ok
	}
	claimAt, ok := pl.rateLimit.findClaimTime(max(pl.adaptive.lead, minLead))
	return datetime.Later(at, claimAt), ok
}

// findPacedTime returns when the next request may be prepared. ok is false while a request probes the provider.
func (a *adaptiveLimit) findPacedTime(now time.Time) (at time.Time, ok bool) {
	switch {
	case !a.IsLimited():
		return now, true
	case a.IsProbing():
		return a.Next(), a.probe == nil
	}
	ahead := time.Duration(a.preparing) * a.Spacing(now)
	return a.Next().Add(ahead - max(a.lead, minLead)), true
}

// updateLead records how long it took to prepare a request. A late request wastes capacity, while an early one only
// waits, so the lead grows at once and shrinks slowly.
func (a *adaptiveLimit) updateLead(d time.Duration) {
	d = min(d, maxLead)
	a.lead = max(d, a.lead-(a.lead-d)/16)
}

// canPrepare reports whether the rate limits allow another request to be prepared now.
func (pl *providerLimiter) canPrepare(now time.Time) bool {
	at, ok := pl.findPrepareTime(now)
	return ok && !now.Before(at)
}

// startPreparing records that a slot was granted.
func (a *adaptiveLimit) startPreparing(s *Slot) {
	a.preparing++
	if a.IsProbing() {
		a.probe = s
	}
}

// stopPreparing records that a slot was released.
func (a *adaptiveLimit) stopPreparing(s *Slot) {
	if s.start.IsZero() {
		a.preparing--
	}
	if a.probe == s {
		a.probe = nil
	}
}

// mayOffer reports whether the rate limits allow one more outbox to prepare its request now. If it is too early, it
// starts a timer that makes the offer in time.
func (l *Limiter) mayOffer(pl *providerLimiter) bool {
	if len(pl.offered) > 0 || pl.inFlight >= pl.concurrency || pl.queue.len() == 0 {
		return false
	}
	now := l.clock.Now()
	at, ok := pl.findPrepareTime(now)
	if !ok {
		return false // The time depends on a request in progress.
	}
	if !now.Before(at) {
		return true
	}
	if pl.timer != nil {
		pl.timer.Stop()
	}
	pl.timer = time.AfterFunc(at.Sub(now), func() {
		l.mu.Lock()
		l.offerSlots(pl, 1)
		l.unlock()
	})
	return false
}

// Wait blocks until the request may be sent. It returns false if the request must not be sent: the provider has
// responded with 429 to another request meanwhile, other replicas have used up the rate limit, or ctx has ended.
func (s *Slot) Wait(ctx context.Context) bool {
	if !s.awaitReservation(ctx) {
		return false
	}
	at, ok := s.scheduleRequest()
	if !ok {
		return false
	}
	wait := at.Sub(s.limiter.clock.Now())
	if wait <= 0 {
		return true
	}
	if !s.limiter.sleep(ctx, wait, nil) {
		return false
	}
	s.limiter.mu.Lock()
	defer s.limiter.mu.Unlock()
	return !s.isRevoked()
}

// sleep waits for a duration, or until interrupt is closed. It returns false if ctx ends first.
func (l *Limiter) sleep(ctx context.Context, d time.Duration, interrupt <-chan struct{}) bool {
	timer := l.clock.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C():
	case <-interrupt:
	case <-ctx.Done():
		return false
	}
	return true
}

// scheduleRequest takes the next start time, and enqueues the next outbox to prepare its request.
func (s *Slot) scheduleRequest() (at time.Time, ok bool) {
	s.limiter.mu.Lock()
	defer s.limiter.unlock()
	if s.isRevoked() {
		return at, false
	}
	now := s.limiter.clock.Now()
	s.start = datetime.Later(now, s.adaptive.Next())
	s.adaptive.RecordStart(s.start)
	s.adaptive.preparing--
	if s.owner.isLimited() {
		s.adaptive.updateLead(now.Sub(s.granted))
		s.limiter.offerSlots(s.owner, 1)
	}
	return s.start, true
}

// isRevoked reports whether the provider has responded with 429 since the slot was granted.
func (s *Slot) isRevoked() bool { return s.adaptive.Throttles != s.throttles }

// observeResult updates the adaptive rate limit with the result of a request.
func (s *Slot) observeResult(res outcome.Result) {
	now := s.limiter.clock.Now()
	if hold := ratelimit.HoldAfter(s.provider.Spec.Retry, res); hold > 0 {
		s.adaptive.RecordThrottle(s.start, now, hold)
	} else {
		s.adaptive.RecordResponse(s.start, now, res.Class == outcome.Accepted)
	}
}

// ObservePause takes the pause that is in force and returns the one to obey. A 429 that another replica received also
// starts the adaptive limit here. A pause for a 429 that this process received ends exactly at its Retry-After,
// although the status rounds that up to a whole second.
func (l *Limiter) ObservePause(provider *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) *v1alpha1.ProviderPause {
	if pause == nil || pause.Reason != outcome.ReasonRateLimited || pause.Until == nil {
		return pause
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	pl := l.getProvider(provider)
	now := l.clock.Now()
	pl.adaptive.RecordPeerThrottle(now, pause.Until.Time)
	end := pl.adaptive.HeldUntil()
	endsWithOwnHold := pause.Until.Sub(end) <= time.Second
	if endsWithOwnHold && !now.Before(end) {
		return nil
	}
	return pause
}
