// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/third_party/forked/golang/btree"
)

// Candidate is an outbox or a group that needs a slot.
type Candidate struct {
	// Key is the name under which the candidate is reconciled.
	Key types.NamespacedName
	// Namespace is the namespace whose turn the candidate takes.
	Namespace string
	// Rank is the number of replicas that rank before this one for the outbox. A lower rank gets a free slot first.
	Rank int
	// Urgency is the urgency of the WorkItem. The highest goes first.
	Urgency int
	// GoesLast lets the others of the same urgency go first, for example because the provider rejected the last attempt.
	GoesLast bool
	// Since is when the candidate began to wait. The oldest goes first.
	Since time.Time
	// LastAttempt is when its last attempt began, or zero.
	LastAttempt time.Time
	// sequence is the order of arrival, which breaks ties. It is 0 until the candidate is queued.
	sequence int
	// turn is the last turn of its namespace before this candidate was removed from the queue.
	turn int
}

// Order is the order in which the candidates of a provider get its slots.
type Order int

const (
	// ByUrgency is for a provider that works.
	ByUrgency Order = iota
	// InTurns is for probes of the circuit breaker. The candidate whose last attempt is oldest goes first. Otherwise some on which the
	// receiver always fails would use every probe.
	InTurns
	// SparingUrgent is InTurns for an outage, and begins with the least urgent candidate. A probe that fails must wait for its claim and
	// its backoff, so it arrives after the whole backlog if the receiver recovers meanwhile.
	SparingUrgent
)

// compareClaims returns a negative number if a has the better claim to a slot, whatever their namespaces are.
func (q *fairQueue) compareClaims(a, b Candidate) int {
	if q.order != ByUrgency && !a.LastAttempt.Equal(b.LastAttempt) {
		return a.LastAttempt.Compare(b.LastAttempt)
	}
	if q.order == SparingUrgent && a.Urgency != b.Urgency {
		return cmp.Compare(a.Urgency, b.Urgency)
	}
	return cmp.Or(cmp.Compare(b.Urgency, a.Urgency), compareBool(a.GoesLast, b.GoesLast), a.Since.Compare(b.Since))
}

func compareBool(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// goesBefore is the total order within one namespace.
func (q *fairQueue) goesBefore(a, b Candidate) bool {
	return cmp.Or(q.compareClaims(a, b), cmp.Compare(a.sequence, b.sequence), cmp.Compare(a.Key.Name, b.Key.Name)) < 0
}

// fairQueue holds the outboxes that wait for a slot of one provider, by rank and namespace. The namespaces that share
// a provider take turns, regardless of their backlog.
type fairQueue struct {
	trees    [ranks]map[string]*btree.BTree[Candidate]
	items    map[types.NamespacedName]Candidate
	sequence int
	order    Order
	// rounds counts the calls of pop.
	rounds int
	// turns has the last turn of each namespace, and turn is the latest of all.
	turns map[string]int
	turn  int
}

func newFairQueue() fairQueue {
	q := fairQueue{items: map[types.NamespacedName]Candidate{}, turns: map[string]int{}}
	for rank := range q.trees {
		q.trees[rank] = map[string]*btree.BTree[Candidate]{}
	}
	return q
}

// ranks is the number of distinct ranks. Higher ranks are treated as the last one.
const ranks = 4

const treeDegree = 8

func (q *fairQueue) len() int { return len(q.items) }

// add queues a candidate. One that is queued already keeps its place, unless its urgency or last attempt has changed.
func (q *fairQueue) add(c Candidate) {
	if queued, isQueued := q.items[c.Key]; isQueued {
		q.remove(c.Key)
		queued.Urgency = c.Urgency
		queued.LastAttempt = c.LastAttempt
		c = queued
	}
	if c.sequence == 0 {
		q.sequence++
		c.sequence = q.sequence
	}
	c.Rank = min(c.Rank, ranks-1)
	q.items[c.Key] = c
	waiting := q.trees[c.Rank][c.Namespace]
	if waiting == nil {
		waiting = btree.New(treeDegree, q.goesBefore)
		q.trees[c.Rank][c.Namespace] = waiting
	}
	waiting.ReplaceOrInsert(c)
}

// setOrder sorts the queue again if its order changes.
func (q *fairQueue) setOrder(order Order) {
	if q.order == order {
		return
	}
	queued := slices.Collect(maps.Values(q.items))
	for _, c := range queued {
		q.remove(c.Key)
	}
	q.order = order
	for _, c := range queued {
		q.add(c)
	}
}

// remove removes a candidate if it is queued.
func (q *fairQueue) remove(key types.NamespacedName) {
	if c, isQueued := q.items[key]; isQueued {
		delete(q.items, key)
		waiting := q.trees[c.Rank][c.Namespace]
		waiting.Delete(c)
		if waiting.Len() == 0 {
			delete(q.trees[c.Rank], c.Namespace)
		}
	}
}

// minTrackedNamespaces is the number of recent turns whose namespaces are always kept.
const minTrackedNamespaces = 1024

// recordTurn records that a namespace had its turn.
func (q *fairQueue) recordTurn(namespace string) {
	q.turn++
	q.turns[namespace] = q.turn
	if len(q.turns) > 2*minTrackedNamespaces {
		maps.DeleteFunc(q.turns, func(_ string, turn int) bool { return turn <= q.turn-minTrackedNamespaces })
	}
}

// restoreTurn undoes the turn of a candidate that was offered a slot and did not get it.
func (q *fairQueue) restoreTurn(c Candidate) {
	q.turns[c.Namespace] = min(q.turns[c.Namespace], c.turn)
}

// compare returns a negative number if a goes before b. Urgency counts within one namespace, and between namespaces
// that have had no turn yet.
func (q *fairQueue) compare(a, b Candidate) int {
	if a.Namespace == b.Namespace {
		return q.compareClaims(a, b)
	}
	return cmp.Or(cmp.Compare(q.turns[a.Namespace], q.turns[b.Namespace]), q.compareClaims(a, b))
}

// peek returns the first candidate of a rank.
func (q *fairQueue) peek(rank int) (first Candidate, ok bool) {
	for _, waiting := range q.trees[rank] {
		c, _ := waiting.Min()
		if !ok {
			first = c
			ok = true
			continue
		}
		order := cmp.Or(q.compare(c, first), cmp.Compare(c.sequence, first.sequence), cmp.Compare(c.Namespace, first.Namespace))
		if order < 0 {
			first = c
		}
	}
	return first, ok
}

// hasBefore reports whether a queued outbox goes before a candidate.
func (q *fairQueue) hasBefore(c Candidate) bool {
	for rank := range min(c.Rank+1, ranks) {
		if first, ok := q.peek(rank); ok && first.Key != c.Key && q.compare(first, c) < 0 {
			return true
		}
	}
	return false
}

// pop removes up to n candidates, those of the lowest rank first. Every fourth call rotates the starting rank, because
// the replica that ranks first for the others may be gone or unable to reach the provider.
func (q *fairQueue) pop(n int) []Candidate {
	var out []Candidate
	q.rounds++
	first := 0
	if q.rounds%ranks == 0 {
		first = q.rounds / ranks % ranks
	}
	for i := range ranks {
		rank := (first + i) % ranks
		for len(out) < n {
			next, ok := q.peek(rank)
			if !ok {
				break
			}
			q.remove(next.Key)
			next.turn = q.turns[next.Namespace]
			q.recordTurn(next.Namespace)
			out = append(out, next)
		}
	}
	return out
}
