// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"crypto/sha256"
	"encoding/binary"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	// peerTTL is how long another replica is taken to be alive after its last claim. That it is
	// gone shows sooner, when it does not claim what was left to it.
	peerTTL = 24 * time.Hour
	// yieldPerRank is how long an outbox is left to each replica that goes before this one. It is
	// longer than it takes to create a Lease and to see it.
	yieldPerRank = 250 * time.Millisecond
	// peerBusyTimeout is how long after its last claim a replica that does not claim what was left to it
	// is taken to be busy. After that it is taken to be gone.
	peerBusyTimeout = 2 * time.Second
)

// peers shares new outboxes out among the replicas, so that they rarely race for one. Each
// outbox has its own order of replicas, by rendezvous hashing. The other replicas are known by
// their claims, so nothing is written for this. Nothing depends on it either: a replica that
// does not go first tries a little later, and the claim decides.
type peers struct {
	self string

	mu sync.Mutex
	// seen is when the last claim of each other replica was made.
	seen map[string]time.Time
}

func newPeers(self string) *peers {
	return &peers{self: self, seen: map[string]time.Time{}}
}

// observeClaim notes a claim that was made just now.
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

// rank is how many replicas go before this one with an outbox.
func (p *peers) rank(outbox types.UID, now time.Time) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.listAhead(outbox, now))
}

// remainingYield is how long an outbox is still left to the replicas that go before this one.
func (known *record) remainingYield(rank int, now time.Time) time.Duration {
	if rank == 0 {
		return 0
	}
	if known.yieldingSince.IsZero() {
		known.yieldingSince = now
	}
	return time.Duration(rank)*yieldPerRank - now.Sub(known.yieldingSince)
}

// listAhead are the replicas that go before this one with an outbox.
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

// rendezvousWeight is the same number in every replica.
func rendezvousWeight(replica string, outbox types.UID) uint64 {
	sum := sha256.Sum256([]byte(replica + "/" + string(outbox)))
	return binary.BigEndian.Uint64(sum[:])
}

// dropUnresponsive notes that this replica claimed an outbox that was left to others. Those that have
// claimed nothing lately are taken to be gone, until they claim something.
func (p *peers) dropUnresponsive(outbox types.UID, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, other := range p.listAhead(outbox, now) {
		if now.Sub(p.seen[other]) > peerBusyTimeout {
			delete(p.seen, other)
		}
	}
}
