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
	// slotRetry is the least time that an outbox waits for a slot if it is not woken.
	slotRetry = 5 * time.Second
	// PollsPerSecond is how many passes a second the outboxes that wait for one provider make
	// all together if they are not woken.
	PollsPerSecond = 100
)

// Limiter hands out the slots of all providers. A provider has as many as it may get calls at
// once, and fewer once it has said that it gets too
// many calls. take never blocks; without a slot it returns how long to wait.
type Limiter struct {
	clock clock.WithTicker
	wake  func(types.NamespacedName)

	mu sync.Mutex
	of map[types.UID]*gate
	// woken are the outboxes that were told of a free slot and have not asked for it yet.
	woken map[types.NamespacedName]*gate
	// limiters are kept apart from the gates, because they must outlive an idle gate.
	limiters map[types.UID]*limiter
}

// gate hands out the slots of one provider.
type gate struct {
	generation int64
	// corrected is when somebody last corrected the provider.
	corrected *metav1.Time
	inFlight  int
	waiting   lines
	// offered are the outboxes that were woken for a slot of this gate, in their order.
	offered []Candidate
	// limiter is nil if the provider has no rate limit.
	limiter *limiter
	pacing
}

func NewLimiter(clk clock.WithTicker, wake func(types.NamespacedName)) *Limiter {
	return &Limiter{
		clock: clk, wake: wake, of: map[types.UID]*gate{}, woken: map[types.NamespacedName]*gate{}, limiters: map[types.UID]*limiter{},
	}
}

// Slot is the permission to make one call to a provider.
type Slot struct {
	gates    *Limiter
	gate     *gate
	provider *v1alpha1.NotificationProvider
	once     sync.Once
	// Reservation is nil if the provider has no rate limit.
	Reservation *Reservation
	paced
}

// Acquire takes a slot for an outbox. Without one it returns how long to wait; the outbox is
// woken earlier if a slot comes free. limit is how many calls may be in flight at once. Before
// notBefore the outbox neither joins the line nor wakes another one.
func (g *Limiter) Acquire(provider *v1alpha1.NotificationProvider, c Candidate, limit int, notBefore time.Time) (s *Slot, wait time.Duration) {
	g.mu.Lock()
	gt := g.gate(provider)
	gt.limit = limit
	ahead := gt.ahead(c)
	was, woken := g.came(c.Key)
	c.came = was.came // Without a slot it goes back to its place.
	var next []types.NamespacedName
	now := g.clock.Now()
	isPaused := now.Before(notBefore)
	switch {
	case isPaused:
		wait = notBefore.Sub(now)
	case gt.inFlight >= limit || !gt.open(now):
		wait = gt.queue(c)
	case !woken && gt.waiting.hasBefore(c):
		wait = gt.queue(c)
		if len(gt.offered) == 0 {
			next = g.offer(gt, 1)
		}
	case gt.inFlight+ahead >= limit: // What is free is for others that were woken.
		wait = gt.queue(c)
	default:
		s = g.admit(gt, provider, c)
		if !woken {
			gt.waiting.served(c.Key.Namespace)
		}
	}
	if woken && s == nil {
		gt.waiting.unserved(was)
	}
	if gt.isLimited() && !isPaused {
		next = append(next, g.offer(gt, 1)...)
	}
	g.mu.Unlock()
	g.wakeAll(next)
	return s, wait
}

// admit gives away a free slot. The caller holds the mutex.
func (g *Limiter) admit(gt *gate, provider *v1alpha1.NotificationProvider, c Candidate) *Slot {
	gt.waiting.remove(c.Key)
	gt.inFlight++
	metrics.InFlight(provider.Namespace, provider.Name, 1)
	s := &Slot{gates: g, gate: gt, provider: provider}
	gt.prepare(s, g.clock.Now())
	if gt.limiter != nil {
		s.Reservation = gt.limiter.newReservation(provider.UID, g.clock.Now())
	}
	return s
}

// queue puts an outbox in line for a slot. It returns how long to wait if nobody wakes it.
func (gt *gate) queue(c Candidate) time.Duration {
	gt.waiting.join(c)
	return gt.patience()
}

// came notes that an outbox asks for a slot, or has no use for one. It tells whether the
// outbox was woken for a slot, and as which candidate.
func (g *Limiter) came(key types.NamespacedName) (was Candidate, woken bool) {
	gt, woken := g.woken[key]
	if woken {
		delete(g.woken, key)
		i := slices.IndexFunc(gt.offered, func(c Candidate) bool { return c.Key == key })
		was = gt.offered[i]
		gt.offered = slices.Delete(gt.offered, i, i+1)
	}
	return was, woken
}

// ahead is how many of the outboxes that were woken for a slot, and have not asked for it yet,
// go before a candidate. The workers do not look at them in the order in which they were woken.
func (gt *gate) ahead(c Candidate) int {
	n := 0
	for i, other := range gt.offered {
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

// gate returns the gate of a provider. A correction of the provider ends the wait after a 429. After a change of the spec the
// limit is forgotten, too: it may lead to another receiver.
func (g *Limiter) gate(provider *v1alpha1.NotificationProvider) *gate {
	gt, ok := g.of[provider.UID]
	if !ok {
		g.sweep()
		gt = &gate{waiting: newLines()}
		g.of[provider.UID] = gt
	}
	gt.limiter = nil
	if limit := provider.Spec.RateLimit; limit != nil {
		gt.limiter = g.getLimiter(provider.UID)
		gt.limiter.limit = *limit
	}
	corrected := providerhealth.LastCorrection(provider)
	if ok && gt.generation == provider.Generation && gt.corrected.Equal(corrected) {
		return gt
	}
	if ok && gt.generation == provider.Generation {
		gt.pace.Lift(g.clock.Now())
	} else {
		gt.pacing = pacing{pace: &ratelimit.Adaptive{}, alarm: gt.alarm, limit: gt.limit}
	}
	gt.generation, gt.corrected = provider.Generation, corrected
	return gt
}

// sweepAbove is how many gates are kept before those of providers that nobody calls are
// forgotten.
const sweepAbove = 1024

func (g *Limiter) sweep() {
	if len(g.of) < sweepAbove {
		return
	}
	for uid, gt := range g.of {
		if gt.inFlight == 0 && gt.waiting.len() == 0 && len(gt.offered) == 0 {
			delete(g.of, uid)
		}
	}
}

// patience is how long an outbox waits for a slot if nobody wakes it. The more outboxes wait,
// the longer it is: together they make PollsPerSecond passes a second.
func (gt *gate) patience() time.Duration {
	return max(slotRetry, time.Duration(gt.waiting.len())*time.Second/PollsPerSecond)
}

// offer takes up to n outboxes out of the line that may prepare their call now. The caller
// holds the mutex, and wakes them after it has released it.
func (g *Limiter) offer(gt *gate, n int) []types.NamespacedName {
	if gt.isLimited() {
		n = g.spaced(gt, n)
	}
	if n == 0 {
		return nil
	}
	var out []types.NamespacedName
	for _, c := range gt.waiting.next(n) {
		g.came(c.Key) // It may have been woken for a slot at an earlier provider of the same name.
		g.woken[c.Key] = gt
		gt.offered = append(gt.offered, c)
		out = append(out, c.Key)
	}
	return out
}

func (g *Limiter) wakeAll(keys []types.NamespacedName) {
	for _, key := range keys {
		g.wake(key)
	}
}

// EndReconcile notes the end of a pass over an outbox. If the outbox was woken for a slot and did
// not ask for it, because another replica has sent it, the next one is woken.
func (g *Limiter) EndReconcile(key types.NamespacedName) {
	g.mu.Lock()
	gt := g.woken[key]
	var next []types.NamespacedName
	if was, woken := g.came(key); woken {
		gt.waiting.unserved(was)
		next = g.offer(gt, 1)
	}
	g.mu.Unlock()
	g.wakeAll(next)
}

// Release gives a slot back after a call, and wakes those that go next.
func (s *Slot) Release(res outcome.Result) { s.release(func() { s.answered(res) }) }

// Cancel gives a slot back without a call having been made.
func (s *Slot) Cancel() { s.release(func() {}) }

// release gives a slot back, once. note takes in what the call has shown.
func (s *Slot) release(note func()) {
	s.once.Do(func() {
		s.gates.mu.Lock()
		s.gate.inFlight--
		s.gate.prepared(s)
		s.Reservation.release()
		note()
		// One more than there are slots: the first may have no use for its slot any more.
		next := s.gates.offer(s.gate, 2)
		s.gates.mu.Unlock()
		metrics.InFlight(s.provider.Namespace, s.provider.Name, -1)
		s.gates.wakeAll(next)
	})
}
