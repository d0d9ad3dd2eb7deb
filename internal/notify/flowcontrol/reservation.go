// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/google/uuid"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

// watchTimeout is how long a replica waits to see its own reservation in the Lease watch. After that it
// goes by what it has seen: a broken watch must not stop notifications.
const watchTimeout = 15 * time.Second

// rateLimit enforces the rate limit of one provider across replicas, without additional writes. The claim before each
// attempt carries a reservation, and a replica sends only once the watch has delivered its own reservation, and with
// it all earlier ones. The Limiter's mutex guards it.
//
// Watch events are unordered during a relist, and across the namespaces in --watch-namespaces. Two replicas that race then can
// both send. A new process sees only the latest reservation of each existing outbox.
type rateLimit struct {
	// limit is nil if the provider has no rate limit.
	limit  *v1alpha1.RateLimit
	ledger ratelimit.Ledger
	// started has the actual starts of this process's requests. One may be much later than its reservation, because
	// the other claims of a grouped request follow it.
	started ratelimit.Ledger
	// unconfirmed has this process's reservations that the watch has not delivered yet, by ID.
	unconfirmed map[string]*Reservation
	// jitter, in [0, 1), changes with each reservation, so that replicas rarely claim at the same moment.
	jitter float64
}

// Reservation is the position of one request in the schedule of a rate limit.
type Reservation struct {
	rateLimit *rateLimit
	// limit applies if the provider's limit is removed before the reservation is confirmed.
	limit *v1alpha1.RateLimit
	// ID is the value of the annotation: provider UID, time and a random part, separated by spaces.
	ID string
	// confirmed is closed once sendAt and isGranted are set.
	confirmed chan struct{}
	sendAt    time.Time
	isGranted bool
}

func (rl *rateLimit) newReservation(provider types.UID, now time.Time) *Reservation {
	id := string(provider) + " " + now.UTC().Format(time.RFC3339Nano) + " " + uuid.NewString()
	rl.unconfirmed[id] = &Reservation{rateLimit: rl, limit: rl.limit, ID: id, confirmed: make(chan struct{})}
	return rl.unconfirmed[id]
}

// findClaimTime returns when to claim the next outbox, if a claim takes up to lead. ok is false while
// enough claims are unconfirmed to sustain the rate: more of them would only collide with other replicas.
func (rl *rateLimit) findClaimTime(lead time.Duration) (at time.Time, ok bool) {
	interval := ratelimit.Interval(*rl.limit)
	inProgress := time.Duration(len(rl.unconfirmed)) * interval
	jitter := time.Duration(rl.jitter * float64(min(interval/4, time.Second)))
	at = rl.ledger.Next(*rl.limit).Add(inProgress - lead - jitter)
	return at, inProgress <= lead
}

// ObserveReservation counts a reservation from the Lease watch. Only for those that predate this process
// does it rely on the clock of their holder.
func (l *Limiter) ObserveReservation(id string, predatesStart bool) {
	parts := strings.Fields(id)
	if len(parts) < 2 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	rl := &l.getOrCreateProvider(types.UID(parts[0])).rateLimit
	at := l.clock.Now()
	rl.jitter = l.Jitter()
	if own := rl.unconfirmed[id]; own != nil {
		own.confirm(at)
		return
	}
	if written, err := time.Parse(time.RFC3339Nano, parts[1]); err == nil && predatesStart {
		at = at.Add(-max(at.Sub(written), 0)) // Keeps the monotonic reading.
	}
	rl.ledger.Observe(at)
}

// confirm schedules the request, unless that has happened. The caller holds the mutex.
func (r *Reservation) confirm(now time.Time) {
	if rl := r.rateLimit; rl.unconfirmed[r.ID] != nil {
		r.release()
		r.sendAt, r.isGranted = rl.ledger.Reserve(*cmp.Or(rl.limit, r.limit), now)
		close(r.confirmed)
	}
}

// release stops expecting a reservation in the watch. r may be nil. The caller holds the mutex.
func (r *Reservation) release() {
	if r != nil {
		delete(r.rateLimit.unconfirmed, r.ID)
	}
}

// awaitReservation waits until the rate limit allows the request. It returns false if the request must not
// be made.
func (s *Slot) awaitReservation(ctx context.Context) bool {
	r := s.Reservation
	l := s.limiter
	if r == nil {
		return true
	}
	if !l.sleep(ctx, watchTimeout, r.confirmed) {
		return false
	}
	l.mu.Lock()
	r.confirm(l.clock.Now())
	wait := max(r.sendAt.Sub(l.clock.Now()), 0)
	s.granted = s.granted.Add(wait) // The wait is not part of the time that preparing a request takes.
	l.offerSlots(s.owner, 1)
	l.unlock()
	if !r.isGranted {
		return false
	}
	if wait > 0 && !l.sleep(ctx, wait, nil) {
		return false
	}
	return s.awaitStart(ctx)
}

// awaitStart delays a request that would exceed the rate limit because it, or an earlier one, is late.
func (s *Slot) awaitStart(ctx context.Context) bool {
	r := s.Reservation
	l := s.limiter
	l.mu.Lock()
	now := l.clock.Now()
	at, ok := r.rateLimit.started.Reserve(*cmp.Or(r.rateLimit.limit, r.limit), now)
	wait := at.Sub(now)
	s.granted = s.granted.Add(wait)
	l.mu.Unlock()
	if !ok {
		return false
	}
	if wait == 0 {
		return true
	}
	return l.sleep(ctx, wait, nil)
}

// EstimateBacklog returns about how long the rate limit of a provider delays its queue; 0 if the limit
// allows a request now.
func (l *Limiter) EstimateBacklog(provider *v1alpha1.NotificationProvider) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	pl := l.getProvider(provider)
	if pl.rateLimit.limit == nil {
		return 0
	}
	wait := pl.rateLimit.ledger.Next(*pl.rateLimit.limit).Sub(l.clock.Now())
	if wait <= 0 {
		return 0
	}
	behindFirst := max(pl.queue.len()-1, 0)
	return wait + time.Duration(behindFirst)*ratelimit.Interval(*pl.rateLimit.limit)
}
