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
	// Rank is how many other replicas go before this one with the outbox. Those of a lower rank
	// get a free slot first.
	Rank int
	// Urgency is that of its WorkItem: the highest goes first.
	Urgency int
	// WasRejected tells that the provider refused this very notification the last time. The others
	// go first.
	WasRejected bool
	// Since is when its transition was committed: the oldest goes first.
	Since time.Time
	// sequence is its number in the line; 0 before it joins one. It decides between equals.
	sequence int
	// turn is the last turn that its namespace had before this candidate was taken out of the line.
	turn int
}

// compare orders the outboxes that wait for one provider: below zero if c goes first.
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

// queueItem is that of a candidate in a line.
type queueItem struct {
	Candidate
	index int
}

// candidateHeap is a heap of candidates. The one that goes first is on top.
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

// fairQueue are the outboxes that wait for a slot at one provider, by their rank and their namespace. The
// namespaces that share a provider take turns, however much one of them has to say.
type fairQueue struct {
	heaps    [ranks]map[string]*candidateHeap
	items    map[types.NamespacedName]*queueItem
	sequence int
	// rounds is how often somebody was taken out.
	rounds int
	// turns is when each namespace had its last turn; the count goes on with each.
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

// ranks is how many ranks are told apart.
const ranks = 4

func (l *fairQueue) len() int { return len(l.items) }

// add adds a candidate, unless it waits already.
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

// remove takes a candidate out that need not wait any more.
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

// minTrackedNamespaces is how many namespaces are remembered at least.
const minTrackedNamespaces = 1024

// recordTurn notes that a namespace had its turn.
func (l *fairQueue) recordTurn(namespace string) {
	l.turn++
	l.turns[namespace] = l.turn
	if len(l.turns) > 2*minTrackedNamespaces {
		maps.DeleteFunc(l.turns, func(_ string, turn int) bool { return turn <= l.turn-minTrackedNamespaces })
	}
}

// restoreTurn notes that a candidate was taken out of the line for nothing: its namespace is where it was.
func (l *fairQueue) restoreTurn(c Candidate) {
	l.turns[c.Key.Namespace] = min(l.turns[c.Key.Namespace], c.turn)
}

// compare orders candidates of any namespaces: below zero if a goes first. Urgency counts within one namespace, and
// between those that had no turn yet.
func (l *fairQueue) compare(a, b Candidate) int {
	if a.Key.Namespace == b.Key.Namespace {
		return a.compare(b)
	}
	return cmp.Or(cmp.Compare(l.turns[a.Key.Namespace], l.turns[b.Key.Namespace]), a.compare(b))
}

// peek is who goes first in a rank; nil if nobody waits.
func (l *fairQueue) peek(rank int) *queueItem {
	var first *queueItem
	for _, waiting := range l.heaps[rank] {
		if p := (*waiting)[0]; first == nil || cmp.Or(l.compare(p.Candidate, first.Candidate), cmp.Compare(p.sequence, first.sequence)) < 0 {
			first = p
		}
	}
	return first
}

// hasBefore tells whether an outbox waits that goes before a candidate.
func (l *fairQueue) hasBefore(c Candidate) bool {
	for rank := range min(c.Rank+1, ranks) {
		if first := l.peek(rank); first != nil && first.Key != c.Key && l.compare(first.Candidate, c) < 0 {
			return true
		}
	}
	return false
}

// pop takes up to n candidates out, those of the lowest rank first. Every fourth time it begins
// with another rank: the replica that goes first with those may be gone, or not reach the provider.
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
