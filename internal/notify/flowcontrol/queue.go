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
	// came is its number in the line; 0 before it joins one. It decides between equals.
	came int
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

// place is that of a candidate in a line.
type place struct {
	Candidate
	index int
}

// line is a heap of candidates. The one that goes first is on top.
type line []*place

var _ heap.Interface = (*line)(nil)

// Len implements heap.Interface.
func (l line) Len() int { return len(l) }

// Less implements heap.Interface.
func (l line) Less(i, j int) bool {
	return cmp.Or(l[i].compare(l[j].Candidate), cmp.Compare(l[i].came, l[j].came)) < 0
}

// Swap implements heap.Interface.
func (l line) Swap(i, j int) {
	l[i], l[j] = l[j], l[i]
	l[i].index, l[j].index = i, j
}

// Push implements heap.Interface.
func (l *line) Push(x any) {
	if p, ok := x.(*place); ok {
		p.index = len(*l)
		*l = append(*l, p)
	}
}

// Pop implements heap.Interface.
func (l *line) Pop() any {
	last := len(*l) - 1
	p := (*l)[last]
	(*l)[last] = nil
	*l = (*l)[:last]
	return p
}

// lines are the outboxes that wait for a slot at one provider, by their rank and their namespace. The
// namespaces that share a provider take turns, however much one of them has to say.
type lines struct {
	of     [ranks]map[string]*line
	places map[types.NamespacedName]*place
	came   int
	// rounds is how often somebody was taken out.
	rounds int
	// turns is when each namespace had its last turn; the count goes on with each.
	turns map[string]int
	turn  int
}

func newLines() lines {
	l := lines{places: map[types.NamespacedName]*place{}, turns: map[string]int{}}
	for rank := range l.of {
		l.of[rank] = map[string]*line{}
	}
	return l
}

// ranks is how many ranks are told apart.
const ranks = 4

func (l *lines) len() int { return len(l.places) }

// join adds a candidate, unless it waits already.
func (l *lines) join(c Candidate) {
	if l.places[c.Key] != nil {
		return
	}
	if c.came == 0 {
		l.came++
		c.came = l.came
	}
	c.Rank = min(c.Rank, ranks-1)
	p := &place{Candidate: c}
	l.places[c.Key] = p
	waiting := l.of[c.Rank][c.Key.Namespace]
	if waiting == nil {
		waiting = &line{}
		l.of[c.Rank][c.Key.Namespace] = waiting
	}
	heap.Push(waiting, p)
}

// remove takes a candidate out that need not wait any more.
func (l *lines) remove(key types.NamespacedName) {
	if p := l.places[key]; p != nil {
		delete(l.places, key)
		waiting := l.of[p.Rank][key.Namespace]
		heap.Remove(waiting, p.index)
		if waiting.Len() == 0 {
			delete(l.of[p.Rank], key.Namespace)
		}
	}
}

// manyTurns is how many namespaces are remembered at least.
const manyTurns = 1024

// served notes that a namespace had its turn.
func (l *lines) served(namespace string) {
	l.turn++
	l.turns[namespace] = l.turn
	if len(l.turns) > 2*manyTurns {
		maps.DeleteFunc(l.turns, func(_ string, turn int) bool { return turn <= l.turn-manyTurns })
	}
}

// unserved notes that a candidate was taken out of the line for nothing: its namespace is where it was.
func (l *lines) unserved(c Candidate) {
	l.turns[c.Key.Namespace] = min(l.turns[c.Key.Namespace], c.turn)
}

// compare orders candidates of any namespaces: below zero if a goes first. Urgency counts within one namespace, and
// between those that had no turn yet.
func (l *lines) compare(a, b Candidate) int {
	if a.Key.Namespace == b.Key.Namespace {
		return a.compare(b)
	}
	return cmp.Or(cmp.Compare(l.turns[a.Key.Namespace], l.turns[b.Key.Namespace]), a.compare(b))
}

// first is who goes first in a rank; nil if nobody waits.
func (l *lines) first(rank int) *place {
	var first *place
	for _, waiting := range l.of[rank] {
		if p := (*waiting)[0]; first == nil || cmp.Or(l.compare(p.Candidate, first.Candidate), cmp.Compare(p.came, first.came)) < 0 {
			first = p
		}
	}
	return first
}

// hasBefore tells whether an outbox waits that goes before a candidate.
func (l *lines) hasBefore(c Candidate) bool {
	for rank := range min(c.Rank+1, ranks) {
		if first := l.first(rank); first != nil && first.Key != c.Key && l.compare(first.Candidate, c) < 0 {
			return true
		}
	}
	return false
}

// next takes up to n candidates out, those of the lowest rank first. Every fourth time it begins
// with another rank: the replica that goes first with those may be gone, or not reach the provider.
func (l *lines) next(n int) []Candidate {
	var out []Candidate
	l.rounds++
	first := 0
	if l.rounds%ranks == 0 {
		first = l.rounds / ranks % ranks
	}
	for i := range ranks {
		for rank := (first + i) % ranks; len(out) < n; {
			next := l.first(rank)
			if next == nil {
				break
			}
			l.remove(next.Key)
			next.turn = l.turns[next.Key.Namespace]
			l.served(next.Key.Namespace)
			out = append(out, next.Candidate)
		}
	}
	return out
}
