// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

const (
	// minPollInterval is the least time that an outbox waits for a slot if it is not woken.
	minPollInterval = 5 * time.Second
	// PollsPerSecond is how many passes a second the outboxes that wait for one provider make
	// all together if they are not woken.
	PollsPerSecond = 100
)

// Limiter hands out the slots of all providers. A provider has as many as it may get calls at
// once, and fewer once it has said that it gets too
// many calls. take never blocks; without a slot it returns how long to wait.
type Limiter struct {
	clock   clock.WithTicker
	enqueue func(types.NamespacedName)

	mu        sync.Mutex
	providers map[types.UID]*providerLimiter
	// offers are the outboxes that were told of a free slot and have not asked for it yet.
	offers map[types.NamespacedName]*providerLimiter
	// rateLimits are kept apart from the gates, because they must outlive an idle gate.
	rateLimits map[types.UID]*rateLimit
}

// providerLimiter hands out the slots of one provider.
type providerLimiter struct {
	generation int64
	// corrected is when somebody last corrected the provider.
	corrected *metav1.Time
	inFlight  int
	queue     fairQueue
	// offered are the outboxes that were woken for a slot of this gate, in their order.
	offered []Candidate
	// rateLimit is nil if the provider has no rate limit.
	rateLimit *rateLimit
	adaptiveState
}

func NewLimiter(clk clock.WithTicker, enqueue func(types.NamespacedName)) *Limiter {
	return &Limiter{
		clock: clk, enqueue: enqueue, providers: map[types.UID]*providerLimiter{}, offers: map[types.NamespacedName]*providerLimiter{}, rateLimits: map[types.UID]*rateLimit{},
	}
}

// Slot is the permission to make one call to a provider.
type Slot struct {
	limiter  *Limiter
	owner    *providerLimiter
	provider *v1alpha1.NotificationProvider
	once     sync.Once
	// Reservation is nil if the provider has no rate limit.
	Reservation *Reservation
	slotTiming
}

// Acquire takes a slot for an outbox. Without one it returns how long to wait; the outbox is
// woken earlier if a slot comes free. limit is how many calls may be in flight at once. Before
// notBefore the outbox neither joins the line nor wakes another one.
func (g *Limiter) Acquire(provider *v1alpha1.NotificationProvider, c Candidate, concurrency int, notBefore time.Time) (s *Slot, wait time.Duration) {
	g.mu.Lock()
	pl := g.getProvider(provider)
	pl.concurrency = concurrency
	ahead := pl.countOffersAhead(c)
	offer, wasOffered := g.takeOffer(c.Key)
	c.sequence = offer.sequence // Without a slot it goes back to its place.
	var next []types.NamespacedName
	now := g.clock.Now()
	isPaused := now.Before(notBefore)
	switch {
	case isPaused:
		wait = notBefore.Sub(now)
	case pl.inFlight >= concurrency || !pl.canPrepare(now):
		wait = pl.addToQueue(c)
	case !wasOffered && pl.queue.hasBefore(c):
		wait = pl.addToQueue(c)
		if len(pl.offered) == 0 {
			next = g.offerSlots(pl, 1)
		}
	case pl.inFlight+ahead >= concurrency: // What is free is for others that were woken.
		wait = pl.addToQueue(c)
	default:
		s = g.grantSlot(pl, provider, c)
		if !wasOffered {
			pl.queue.recordTurn(c.Key.Namespace)
		}
	}
	if wasOffered && s == nil {
		pl.queue.restoreTurn(offer)
	}
	if pl.isLimited() && !isPaused {
		next = append(next, g.offerSlots(pl, 1)...)
	}
	g.mu.Unlock()
	g.enqueueAll(next)
	return s, wait
}

// grantSlot gives away a free slot. The caller holds the mutex.
func (g *Limiter) grantSlot(pl *providerLimiter, provider *v1alpha1.NotificationProvider, c Candidate) *Slot {
	pl.queue.remove(c.Key)
	pl.inFlight++
	metrics.InFlight(provider.Namespace, provider.Name, 1)
	s := &Slot{limiter: g, owner: pl, provider: provider}
	pl.startPreparing(s, g.clock.Now())
	if pl.rateLimit != nil {
		s.Reservation = pl.rateLimit.newReservation(provider.UID, g.clock.Now())
	}
	return s
}

// addToQueue puts an outbox in line for a slot. It returns how long to wait if nobody wakes it.
func (pl *providerLimiter) addToQueue(c Candidate) time.Duration {
	pl.queue.add(c)
	return pl.pollInterval()
}

// takeOffer notes that an outbox asks for a slot, or has no use for one. It tells whether the
// outbox was woken for a slot, and as which candidate.
func (g *Limiter) takeOffer(key types.NamespacedName) (offer Candidate, wasOffered bool) {
	pl, wasOffered := g.offers[key]
	if wasOffered {
		delete(g.offers, key)
		i := slices.IndexFunc(pl.offered, func(c Candidate) bool { return c.Key == key })
		offer = pl.offered[i]
		pl.offered = slices.Delete(pl.offered, i, i+1)
	}
	return offer, wasOffered
}

// countOffersAhead is how many of the outboxes that were woken for a slot, and have not asked for it yet,
// go before a candidate. The workers do not look at them in the order in which they were woken.
func (pl *providerLimiter) countOffersAhead(c Candidate) int {
	n := 0
	for i, other := range pl.offered {
		if other.Key == c.Key {
			return i
		}
		// Another namespace was woken because it was its turn.
		if other.Rank <= c.Rank && (other.Key.Namespace != c.Key.Namespace || other.compare(c) < 0) {
			n++
		}
	}
	return n
}

// getProvider returns the gate of a provider. A correction of the provider ends the wait after a 429. After a change of the spec the
// limit is forgotten, too: it may lead to another receiver.
func (g *Limiter) getProvider(provider *v1alpha1.NotificationProvider) *providerLimiter {
	pl, ok := g.providers[provider.UID]
	if !ok {
		g.pruneIdle()
		pl = &providerLimiter{queue: newFairQueue()}
		g.providers[provider.UID] = pl
	}
	pl.rateLimit = nil
	if limit := provider.Spec.RateLimit; limit != nil {
		pl.rateLimit = g.getRateLimit(provider.UID)
		pl.rateLimit.limit = *limit
	}
	corrected := providerhealth.LastCorrection(provider)
	if ok && pl.generation == provider.Generation && pl.corrected.Equal(corrected) {
		return pl
	}
	if ok && pl.generation == provider.Generation {
		pl.pace.Lift(g.clock.Now())
	} else {
		pl.adaptiveState = adaptiveState{pace: &ratelimit.Adaptive{}, timer: pl.timer, concurrency: pl.concurrency}
	}
	pl.generation, pl.corrected = provider.Generation, corrected
	return pl
}

// pruneThreshold is how many gates are kept before those of providers that nobody calls are
// forgotten.
const pruneThreshold = 1024

func (g *Limiter) pruneIdle() {
	if len(g.providers) < pruneThreshold {
		return
	}
	for uid, pl := range g.providers {
		if pl.inFlight == 0 && pl.queue.len() == 0 && len(pl.offered) == 0 {
			delete(g.providers, uid)
		}
	}
}

// pollInterval is how long an outbox waits for a slot if nobody wakes it. The more outboxes wait,
// the longer it is: together they make PollsPerSecond passes a second.
func (pl *providerLimiter) pollInterval() time.Duration {
	return max(minPollInterval, time.Duration(pl.queue.len())*time.Second/PollsPerSecond)
}

// offerSlots takes up to n outboxes out of the line that may prepare their call now. The caller
// holds the mutex, and wakes them after it has released it.
func (g *Limiter) offerSlots(pl *providerLimiter, n int) []types.NamespacedName {
	if pl.isLimited() {
		n = g.limitOffers(pl, n)
	}
	if n == 0 {
		return nil
	}
	var out []types.NamespacedName
	for _, c := range pl.queue.pop(n) {
		g.takeOffer(c.Key) // It may have been woken for a slot at an earlier provider of the same name.
		g.offers[c.Key] = pl
		pl.offered = append(pl.offered, c)
		out = append(out, c.Key)
	}
	return out
}

func (g *Limiter) enqueueAll(keys []types.NamespacedName) {
	for _, key := range keys {
		g.enqueue(key)
	}
}

// EndReconcile notes the end of a pass over an outbox. If the outbox was woken for a slot and did
// not ask for it, because another replica has sent it, the next one is woken.
func (g *Limiter) EndReconcile(key types.NamespacedName) {
	g.mu.Lock()
	pl := g.offers[key]
	var next []types.NamespacedName
	if offer, wasOffered := g.takeOffer(key); wasOffered {
		pl.queue.restoreTurn(offer)
		next = g.offerSlots(pl, 1)
	}
	g.mu.Unlock()
	g.enqueueAll(next)
}

// Release gives a slot back after a call, and wakes those that go next.
func (s *Slot) Release(res outcome.Result) { s.releaseOnce(func() { s.adaptPace(res) }) }

// Cancel gives a slot back without a call having been made.
func (s *Slot) Cancel() { s.releaseOnce(func() {}) }

// releaseOnce gives a slot back, once. note takes in what the call has shown.
func (s *Slot) releaseOnce(observe func()) {
	s.once.Do(func() {
		s.limiter.mu.Lock()
		s.owner.inFlight--
		s.owner.stopPreparing(s)
		s.Reservation.release()
		observe()
		// One more than there are slots: the first may have no use for its slot any more.
		next := s.limiter.offerSlots(s.owner, 2)
		s.limiter.mu.Unlock()
		metrics.InFlight(s.provider.Namespace, s.provider.Name, -1)
		s.limiter.enqueueAll(next)
	})
}
