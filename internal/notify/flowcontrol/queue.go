// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"cmp"
	"container/heap"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// Candidate is an outbox that needs a slot.
type Candidate struct {
	Key types.NamespacedName
	// Rank is the number of replicas that rank before this one for the outbox. A lower rank gets a free slot first.
	Rank int
	// Urgency is the urgency of the WorkItem. The highest goes first.
	Urgency int
	// WasRejected is true if the provider rejected the last attempt. Other outboxes go first.
	WasRejected bool
	// Since is when the transition was committed. The oldest goes first.
	Since time.Time
	// sequence is the order of arrival, which breaks ties. It is 0 until the candidate is queued.
	sequence int
	// turn is the last turn of its namespace before this candidate was removed from the queue.
	turn int
}

// compare returns a negative number if c goes before other.
func (c Candidate) compare(other Candidate) int {
	return cmp.Or(cmp.Compare(other.Urgency, c.Urgency), compareBool(c.WasRejected, other.WasRejected), c.Since.Compare(other.Since))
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

// queueItem is a candidate with its index in the heap.
type queueItem struct {
	Candidate
	index int
}

// candidateHeap has the candidate that goes first on top.
type candidateHeap []*queueItem

var _ heap.Interface = (*candidateHeap)(nil)

// Len implements heap.Interface.
func (l candidateHeap) Len() int { return len(l) }

// Less implements heap.Interface.
func (l candidateHeap) Less(i, j int) bool {
	return cmp.Or(l[i].compare(l[j].Candidate), cmp.Compare(l[i].sequence, l[j].sequence)) < 0
}

// Swap implements heap.Interface.
func (l candidateHeap) Swap(i, j int) {
	l[i], l[j] = l[j], l[i]
	l[i].index, l[j].index = i, j
}

// Push implements heap.Interface.
func (l *candidateHeap) Push(x any) {
	if p, ok := x.(*queueItem); ok {
		p.index = len(*l)
		*l = append(*l, p)
	}
}

// Pop implements heap.Interface.
func (l *candidateHeap) Pop() any {
	last := len(*l) - 1
	p := (*l)[last]
	(*l)[last] = nil
	*l = (*l)[:last]
	return p
}

// fairQueue holds the outboxes that wait for a slot of one provider, by rank and namespace. The namespaces that share
// a provider take turns, regardless of their backlog.
type fairQueue struct {
	heaps    [ranks]map[string]*candidateHeap
	items    map[types.NamespacedName]*queueItem
	sequence int
	// rounds counts the calls of pop.
	rounds int
	// turns has the last turn of each namespace, and turn is the latest of all.
	turns map[string]int
	turn  int
}

func newFairQueue() fairQueue {
	l := fairQueue{items: map[types.NamespacedName]*queueItem{}, turns: map[string]int{}}
	for rank := range l.heaps {
		l.heaps[rank] = map[string]*candidateHeap{}
	}
	return l
}

// ranks is the number of distinct ranks. Higher ranks are treated as the last one.
const ranks = 4

func (l *fairQueue) len() int { return len(l.items) }

// add queues a candidate, unless it is queued already.
func (l *fairQueue) add(c Candidate) {
	if l.items[c.Key] != nil {
		return
	}
	if c.sequence == 0 {
		l.sequence++
		c.sequence = l.sequence
	}
	c.Rank = min(c.Rank, ranks-1)
	p := &queueItem{Candidate: c}
	l.items[c.Key] = p
	waiting := l.heaps[c.Rank][c.Key.Namespace]
	if waiting == nil {
		waiting = &candidateHeap{}
		l.heaps[c.Rank][c.Key.Namespace] = waiting
	}
	heap.Push(waiting, p)
}

// remove removes a candidate if it is queued.
func (l *fairQueue) remove(key types.NamespacedName) {
	if p := l.items[key]; p != nil {
		delete(l.items, key)
		waiting := l.heaps[p.Rank][key.Namespace]
		heap.Remove(waiting, p.index)
		if waiting.Len() == 0 {
			delete(l.heaps[p.Rank], key.Namespace)
		}
	}
}

// minTrackedNamespaces is the number of recent turns whose namespaces are always kept.
const minTrackedNamespaces = 1024

// recordTurn records that a namespace had its turn.
func (l *fairQueue) recordTurn(namespace string) {
	l.turn++
	l.turns[namespace] = l.turn
	if len(l.turns) > 2*minTrackedNamespaces {
		maps.DeleteFunc(l.turns, func(_ string, turn int) bool { return turn <= l.turn-minTrackedNamespaces })
	}
}

// restoreTurn undoes the turn of a candidate that was offered a slot and did not get it.
func (l *fairQueue) restoreTurn(c Candidate) {
	l.turns[c.Key.Namespace] = min(l.turns[c.Key.Namespace], c.turn)
}

// compare returns a negative number if a goes before b. Urgency counts within one namespace, and between namespaces
// that have had no turn yet.
func (l *fairQueue) compare(a, b Candidate) int {
	if a.Key.Namespace == b.Key.Namespace {
		return a.compare(b)
	}
	return cmp.Or(cmp.Compare(l.turns[a.Key.Namespace], l.turns[b.Key.Namespace]), a.compare(b))
}

// peek returns the first candidate of a rank; nil if there is none.
func (l *fairQueue) peek(rank int) *queueItem {
	var first *queueItem
	for _, waiting := range l.heaps[rank] {
		if p := (*waiting)[0]; first == nil || cmp.Or(l.compare(p.Candidate, first.Candidate), cmp.Compare(p.sequence, first.sequence)) < 0 {
			first = p
		}
	}
	return first
}

// hasBefore reports whether a queued outbox goes before a candidate.
func (l *fairQueue) hasBefore(c Candidate) bool {
	for rank := range min(c.Rank+1, ranks) {
		if first := l.peek(rank); first != nil && first.Key != c.Key && l.compare(first.Candidate, c) < 0 {
			return true
		}
	}
	return false
}

// pop removes up to n candidates, those of the lowest rank first. Every fourth call rotates the starting rank, because
// the replica that ranks first for the others may be gone or unable to reach the provider.
func (l *fairQueue) pop(n int) []Candidate {
	var out []Candidate
	l.rounds++
	first := 0
	if l.rounds%ranks == 0 {
		first = l.rounds / ranks % ranks
	}
	for i := range ranks {
		for rank := (first + i) % ranks; len(out) < n; {
			next := l.peek(rank)
			if next == nil {
				break
			}
			l.remove(next.Key)
			next.turn = l.turns[next.Key.Namespace]
			l.recordTurn(next.Key.Namespace)
			out = append(out, next.Candidate)
		}
	}
	return out
}
