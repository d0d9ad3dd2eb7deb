// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"crypto/sha256"
	"encoding/binary"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

const (
	// peerTTL is how long another replica is assumed to be alive after its last claim. Its absence is noticed sooner
	// if it does not claim the outboxes that it ranks first for.
	peerTTL = 24 * time.Hour
	// yieldPerRank is how long this replica waits for each replica that ranks before it. It is longer than it takes to
	// create a Lease and observe it.
	yieldPerRank = 250 * time.Millisecond
	// peerBusyTimeout is how long after its last claim a replica that misses an outbox is assumed to be busy, not
	// gone.
	peerBusyTimeout = 2 * time.Second
)

// peers distributes new outboxes among the replicas, so that they rarely race for one. Each outbox ranks the replicas
// by rendezvous hashing. Replicas discover each other through their claims, so this needs no writes. Correctness does
// not depend on it: a replica that does not rank first tries a little later, and the claim decides.
type peers struct {
	self string

	mu sync.Mutex
	// seen has the time of the last claim of each other replica.
	seen map[string]time.Time
}

func newPeers(self string) *peers {
	return &peers{self: self, seen: map[string]time.Time{}}
}

// observeClaim records a new claim.
func (p *peers) observeClaim(holder string, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if holder == "" || holder == p.self {
		return
	}
	if _, known := p.seen[holder]; !known {
		for other, at := range p.seen {
			if now.Sub(at) > peerTTL {
				delete(p.seen, other)
			}
		}
	}
	p.seen[holder] = now
}

// rank returns how many replicas rank before this one for an outbox.
func (p *peers) rank(outbox types.UID, now time.Time) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.listAhead(outbox, now))
}

// remainingYield returns how much longer to wait for the replicas that rank before this one.
func (known *record) remainingYield(rank int, now time.Time) time.Duration {
	if rank == 0 {
		return 0
	}
	if known.yieldingSince.IsZero() {
		known.yieldingSince = now
	}
	return time.Duration(rank)*yieldPerRank - now.Sub(known.yieldingSince)
}

// listAhead returns the replicas that rank before this one for an outbox.
func (p *peers) listAhead(outbox types.UID, now time.Time) []string {
	var out []string
	own := rendezvousWeight(p.self, outbox)
	for other, at := range p.seen {
		if now.Sub(at) <= peerTTL && rendezvousWeight(other, outbox) > own {
			out = append(out, other)
		}
	}
	return out
}

// rendezvousWeight returns the same value in every replica.
func rendezvousWeight(replica string, outbox types.UID) uint64 {
	sum := sha256.Sum256([]byte(replica + "/" + string(outbox)))
	return binary.BigEndian.Uint64(sum[:])
}

// dropUnresponsive is called when this replica has claimed an outbox for which others rank first. Those without a
// recent claim are assumed to be gone until their next one.
func (p *peers) dropUnresponsive(outbox types.UID, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, other := range p.listAhead(outbox, now) {
		if now.Sub(p.seen[other]) > peerBusyTimeout {
			delete(p.seen, other)
		}
	}
}

// yieldToPeers returns how many replicas rank before this one for an outbox, and how much longer to wait for them.
// Once the outbox is claimed, only its Lease decides which replica continues.
func (r *Reconciler) yieldToPeers(f outbox.Facts) (rank int, wait time.Duration) {
	if known := r.tracker.get(f.Outbox); known.hasUncachedLease || !known.lease.at.IsZero() {
		return 0, 0
	}
	rank = r.peers.rank(f.Outbox.UID, f.Now)
	r.tracker.update(f.Outbox, func(known *record) { wait = known.remainingYield(rank, f.Now) })
	return rank, wait
}
