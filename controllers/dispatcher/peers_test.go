// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newKnownPeers returns replicas that have seen each other claim at noon.
func newKnownPeers(names ...string) []*peers {
	var out []*peers
	for _, name := range names {
		p := newPeers(name)
		for _, other := range names {
			p.observeClaim(other, noon)
		}
		out = append(out, p)
	}
	return out
}

func outboxUID(n int) types.UID { return types.UID(fmt.Sprintf("outbox-%d", n)) }

func TestNewOutboxesAreDistributedAmongReplicas(t *testing.T) {
	t.Parallel()
	const outboxes = 3000
	first := map[string]int{}
	replicas := newKnownPeers("a", "b", "c")
	for n := range outboxes {
		seen := map[int]bool{}
		for _, p := range replicas {
			rank := p.rank(outboxUID(n), noon)
			if rank == 0 {
				first[p.self]++
			}
			seen[rank] = true
		}
		if len(seen) != len(replicas) {
			t.Fatalf("outbox %d has the replica ranks %v", n, seen)
		}
	}
	for name, n := range first {
		if n < outboxes/4 || n > outboxes/2 {
			t.Errorf("%s is the first for %d of %d outboxes", name, n, outboxes)
		}
	}
}

func TestYieldToPeersExpires(t *testing.T) {
	t.Parallel()
	var known record
	if wait := known.remainingYield(0, noon); wait != 0 {
		t.Errorf("rank 0 waits %s, want 0", wait)
	}
	for after, want := range []time.Duration{2 * yieldPerRank, yieldPerRank, 0} {
		if wait := known.remainingYield(2, noon.Add(time.Duration(after)*yieldPerRank)); wait != want {
			t.Errorf("rank 2 waits %s, want %s", wait, want)
		}
	}
}

func TestUnresponsivePeersAreDropped(t *testing.T) {
	t.Parallel()
	if rank := newPeers("a").rank("x", noon); rank != 0 {
		t.Errorf("a single replica has rank %d", rank)
	}
	p := newKnownPeers("a", "b")[0]
	mine, theirs := types.UID(""), types.UID("")
	for n := 0; mine == "" || theirs == ""; n++ {
		if p.rank(outboxUID(n), noon) == 0 {
			mine = outboxUID(n)
		} else {
			theirs = outboxUID(n)
		}
	}
	p.dropUnresponsive(theirs, noon.Add(peerBusyTimeout))
	if p.rank(theirs, noon.Add(peerBusyTimeout)) != 1 {
		t.Errorf("a peer that claimed recently was dropped")
	}
	later := noon.Add(peerBusyTimeout + time.Millisecond)
	p.dropUnresponsive(mine, later)
	p.dropUnresponsive(theirs, later)
	if rank := p.rank(theirs, later); rank != 0 {
		t.Errorf("rank %d after the other peer was dropped", rank)
	}
	p.observeClaim("b", later)
	if p.rank(theirs, later) != 1 {
		t.Errorf("a dropped peer that claims again is not counted")
	}
	if p.rank(theirs, later.Add(peerTTL+1)) != 0 {
		t.Errorf("a peer is still counted %s after its last claim", peerTTL+1)
	}
}
