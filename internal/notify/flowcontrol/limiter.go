// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"maps"
	"math/rand/v2"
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
	// minPollInterval is the shortest time after which a queued outbox tries again without being enqueued.
	minPollInterval = 5 * time.Second
	// PollsPerSecond bounds the total rate at which the outboxes that wait for one provider poll.
	PollsPerSecond = 100
)

// Limiter grants the slots of all providers. A provider has one slot for each request that may be in flight, and its
// rate limits delay them. When a slot becomes free, the Limiter offers it to a queued outbox by enqueuing that outbox
// for a reconcile. It is safe for concurrent use.
type Limiter struct {
	// Jitter returns a random number in [0, 1). It may be replaced before the first use.
	Jitter func() float64

	clock   clock.WithTicker
	enqueue func(types.NamespacedName)

	mu        sync.Mutex
	providers map[types.UID]*providerLimiter
	// survivors is the number of providers that the last pruning kept.
	survivors int
	// offers has the outboxes that were offered a slot and have not called Acquire yet.
	offers map[types.NamespacedName]*providerLimiter
	// toEnqueue has the new offers, which unlock passes to enqueue.
	toEnqueue []types.NamespacedName
}

// providerLimiter holds the slots and the queue of one provider.
type providerLimiter struct {
	generation int64
	// corrected is the time of the provider's last configuration change.
	corrected *metav1.Time
	inFlight  int
	queue     fairQueue
	// offered has the outboxes that were offered a slot of this provider, in order.
	offered []Candidate
	// concurrency is the number of requests that may be in flight.
	concurrency int
	// timer enqueues the next outbox when it is time to prepare its request.
	timer *time.Timer
	// rateLimit counts reservations even before the limit is known, because the Lease watch may deliver them first.
	rateLimit rateLimit
	// adaptive is replaced when the spec changes.
	adaptive *adaptiveLimit
}

// NewLimiter returns a Limiter that calls enqueue to request a reconcile of an outbox. enqueue may block.
func NewLimiter(clk clock.WithTicker, enqueue func(types.NamespacedName)) *Limiter {
	return &Limiter{
		Jitter: rand.Float64,
		clock:  clk, enqueue: enqueue, providers: map[types.UID]*providerLimiter{}, offers: map[types.NamespacedName]*providerLimiter{},
	}
}

// Slot is the permission to send one request to a provider.
type Slot struct {
	limiter  *Limiter
	owner    *providerLimiter
	provider *v1alpha1.NotificationProvider
	once     sync.Once
	// Reservation is nil if the provider has no rate limit.
	Reservation *Reservation
	// adaptive is the adaptive limit under which the slot was granted.
	adaptive *adaptiveLimit
	// throttles is the value of adaptive.Throttles when the slot was granted.
	throttles int
	granted   time.Time
	// start is the time for which the request is scheduled; zero until then.
	start time.Time
}

// Acquire tries to get a slot for an outbox and never blocks. Without a slot it returns how long to wait; the outbox
// is enqueued earlier if a slot becomes free. concurrency is the number of requests that may be in flight. Before
// notBefore, the outbox neither joins the queue nor causes offers to others.
func (l *Limiter) Acquire(
	provider *v1alpha1.NotificationProvider, c Candidate, concurrency int, notBefore time.Time,
) (s *Slot, wait time.Duration) {
	l.mu.Lock()
	pl := l.getProvider(provider)
	pl.concurrency = concurrency
	ahead := pl.countOffersAhead(c)
	offer, wasOffered := l.takeOffer(c.Key)
	c.sequence = offer.sequence // Without a slot it returns to its position in the queue.
	now := l.clock.Now()
	isPaused := now.Before(notBefore)
	switch {
	case isPaused:
		wait = notBefore.Sub(now)
	case pl.inFlight >= concurrency || !pl.canPrepare(now):
		wait = pl.addToQueue(c)
	case !wasOffered && pl.queue.hasBefore(c):
		wait = pl.addToQueue(c)
		if len(pl.offered) == 0 {
			l.offerSlots(pl, 1)
		}
	case pl.inFlight+ahead >= concurrency: // The free slots were offered to other outboxes.
		wait = pl.addToQueue(c)
	case pl.isLimited() && pl.hasMoreUrgentOffer(c): // Slots are free, but the rate limit may allow only one request.
		wait = pl.addToQueue(c)
	default:
		s = l.grantSlot(pl, provider, c)
		if !wasOffered {
			pl.queue.recordTurn(c.Namespace)
		}
	}
	if wasOffered && s == nil {
		pl.queue.restoreTurn(offer)
	}
	if pl.isLimited() && !isPaused {
		l.offerSlots(pl, 1)
	}
	l.unlock()
	return s, wait
}

// SetOrder sets the order of a provider's queue.
func (l *Limiter) SetOrder(provider *v1alpha1.NotificationProvider, order Order) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.getProvider(provider).queue.setOrder(order)
}

// Queue adds an outbox to the queue of a paused provider, so that it has its position when the pause ends.
func (l *Limiter) Queue(provider *v1alpha1.NotificationProvider, c Candidate) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.offers[c.Key] != nil {
		return // EndReconcile would pass the unused offer back to this outbox, in a loop.
	}
	l.getProvider(provider).queue.add(c)
}

// grantSlot takes a free slot. The caller holds the mutex.
func (l *Limiter) grantSlot(pl *providerLimiter, provider *v1alpha1.NotificationProvider, c Candidate) *Slot {
	pl.queue.remove(c.Key)
	pl.inFlight++
	metrics.AddInFlight(provider.Namespace, provider.Name, 1)
	s := &Slot{limiter: l, owner: pl, provider: provider, adaptive: pl.adaptive, throttles: pl.adaptive.Throttles, granted: l.clock.Now()}
	s.adaptive.startPreparing(s)
	if pl.rateLimit.limit != nil {
		s.Reservation = pl.rateLimit.newReservation(provider.UID, s.granted)
	}
	return s
}

// addToQueue queues an outbox and returns its poll interval.
func (pl *providerLimiter) addToQueue(c Candidate) time.Duration {
	pl.queue.add(c)
	return pl.pollInterval()
}

// takeOffer removes and returns the offer that was made to an outbox, if there is one.
func (l *Limiter) takeOffer(key types.NamespacedName) (offer Candidate, wasOffered bool) {
	pl, wasOffered := l.offers[key]
	if wasOffered {
		delete(l.offers, key)
		i := slices.IndexFunc(pl.offered, func(c Candidate) bool { return c.Key == key })
		offer = pl.offered[i]
		pl.offered = slices.Delete(pl.offered, i, i+1)
	}
	return offer, wasOffered
}

// countOffersAhead returns how many outboxes with an open offer go before a candidate. Outboxes are not reconciled in
// the order in which they were enqueued.
func (pl *providerLimiter) countOffersAhead(c Candidate) int {
	n := 0
	for i, other := range pl.offered {
		if other.Key == c.Key {
			return i
		}
		// An outbox of another namespace has its offer because it was that namespace's turn.
		if other.Rank <= c.Rank && (other.Namespace != c.Namespace || pl.queue.compareClaims(other, c) < 0) {
			n++
		}
	}
	return n
}

// hasMoreUrgentOffer reports whether a more urgent outbox of a candidate's namespace has an open offer.
func (pl *providerLimiter) hasMoreUrgentOffer(c Candidate) bool {
	return slices.ContainsFunc(pl.offered, func(other Candidate) bool {
		return other.Namespace == c.Namespace && other.Urgency > c.Urgency
	})
}

// getProvider returns the state of a provider. A configuration change ends the wait after a 429. A change of the spec
// also drops the adaptive limit, because the receiver may be a different one.
func (l *Limiter) getProvider(provider *v1alpha1.NotificationProvider) *providerLimiter {
	pl := l.getOrCreateProvider(provider.UID)
	corrected := providerhealth.LastConfigChange(provider)
	if pl.generation != provider.Generation {
		pl.adaptive = &adaptiveLimit{}
	} else if !pl.corrected.Equal(corrected) {
		pl.adaptive.Lift(l.clock.Now())
	}
	pl.generation = provider.Generation
	pl.corrected = corrected
	pl.rateLimit.limit = ratelimit.ForAttempts(provider)
	return pl
}

// pruneThreshold is the number of new providers at which the state of idle ones is dropped.
const pruneThreshold = 1024

// getOrCreateProvider returns the state of a provider. Creating one may prune the idle providers whose reservations
// have expired.
func (l *Limiter) getOrCreateProvider(provider types.UID) *providerLimiter {
	if pl := l.providers[provider]; pl != nil {
		return pl
	}
	if len(l.providers) >= l.survivors+pruneThreshold {
		now := l.clock.Now()
		maps.DeleteFunc(l.providers, func(_ types.UID, pl *providerLimiter) bool {
			isIdle := pl.inFlight == 0 && pl.queue.len() == 0 && len(pl.offered) == 0
			return isIdle && pl.rateLimit.ledger.IsExpired(now)
		})
		l.survivors = len(l.providers)
	}
	l.providers[provider] = &providerLimiter{
		queue:     newFairQueue(),
		adaptive:  &adaptiveLimit{},
		rateLimit: rateLimit{unconfirmed: map[string]*Reservation{}},
	}
	return l.providers[provider]
}

// pollInterval returns how long a queued outbox waits if it gets no offer. It grows with the queue; see
// PollsPerSecond.
func (pl *providerLimiter) pollInterval() time.Duration {
	return max(minPollInterval, time.Duration(pl.queue.len())*time.Second/PollsPerSecond)
}

// offerSlots removes up to n outboxes from the queue that may prepare their request now. The caller holds the mutex
// and releases it with unlock.
func (l *Limiter) offerSlots(pl *providerLimiter, n int) {
	if pl.isLimited() {
		if !l.mayOffer(pl) {
			return
		}
		n = 1
	}
	for _, c := range pl.queue.pop(n) {
		l.takeOffer(c.Key) // It may have an offer from an earlier provider with the same name.
		l.offers[c.Key] = pl
		pl.offered = append(pl.offered, c)
		l.toEnqueue = append(l.toEnqueue, c.Key)
	}
}

// unlock releases the mutex and then enqueues the outboxes that were offered a slot, because enqueue may block.
func (l *Limiter) unlock() {
	keys := l.toEnqueue
	l.toEnqueue = nil
	l.mu.Unlock()
	for _, key := range keys {
		l.enqueue(key)
	}
}

// EndReconcile must be called after each reconcile of an outbox. If the outbox did not use its offer, for example
// because another replica has sent it, the slot is offered to the next one.
func (l *Limiter) EndReconcile(key types.NamespacedName) {
	l.mu.Lock()
	pl := l.offers[key]
	if offer, wasOffered := l.takeOffer(key); wasOffered {
		pl.queue.restoreTurn(offer)
		l.offerSlots(pl, 1)
	}
	l.unlock()
}

// Release frees the slot after its request, and offers it to the next outboxes.
func (s *Slot) Release(res outcome.Result) { s.releaseOnce(func() { s.observeResult(res) }) }

// Cancel frees the slot without a request.
func (s *Slot) Cancel() { s.releaseOnce(func() {}) }

// releaseOnce frees the slot on its first call. observe runs with the mutex held.
func (s *Slot) releaseOnce(observe func()) {
	s.once.Do(func() {
		s.limiter.mu.Lock()
		s.owner.inFlight--
		s.adaptive.stopPreparing(s)
		s.Reservation.release()
		observe()
		// Make one offer more than there are slots, because the first outbox may no longer need one.
		s.limiter.offerSlots(s.owner, 2)
		metrics.AddInFlight(s.provider.Namespace, s.provider.Name, -1)
		s.limiter.unlock()
	})
}
