// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package legacy

import (
	"cmp"
	"container/heap"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// candidate is an outbox that needs a slot.
type candidate struct {
	key types.NamespacedName
	// rank is how many other replicas go before this one with the outbox. Those of a lower rank
	// get a free slot first.
	rank int
	// urgency is that of its WorkItem: the highest goes first.
	urgency int
	// refused tells that the provider refused this very notification the last time. The others
	// go first.
	refused bool
	// since is when its transition was committed: the oldest goes first.
	since time.Time
	// came is its number in the line; 0 before it joins one. It decides between equals.
	came int
	// turn is the last turn that its namespace had before this candidate was taken out of the line.
	turn int
}

func newCandidate(f outbox.Facts, rank int) candidate {
	if f.Provider.Spec.RateLimit != nil {
		rank = 0 // Whichever replica gets the next request must use it for the most urgent outbox.
	}
	return candidate{
		key: client.ObjectKeyFromObject(f.Outbox), rank: rank, urgency: urgencyOf(f.Item),
		refused: outbox.WasLastAttemptRejected(&f.Outbox.Status), since: outbox.PendingSince(f),
	}
}

// urgencyOf is how urgent the notifications of a WorkItem are; Normal if there is none.
func urgencyOf(item *v1alpha1.WorkItem) int {
	if item == nil {
		return kube.Urgency(v1alpha1.PriorityNormal)
	}
	return kube.Urgency(item.Spec.Priority)
}

// compare orders the outboxes that wait for one provider: below zero if c goes first.
func (c candidate) compare(other candidate) int {
	return cmp.Or(cmp.Compare(other.urgency, c.urgency), compareBool(c.refused, other.refused), c.since.Compare(other.since))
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
	candidate
	index int
}

// line is a heap of candidates. The one that goes first is on top.
type line []*place

var _ heap.Interface = (*line)(nil)

// Len implements heap.Interface.
func (l line) Len() int { return len(l) }

// Less implements heap.Interface.
func (l line) Less(i, j int) bool {
	return cmp.Or(l[i].compare(l[j].candidate), cmp.Compare(l[i].came, l[j].came)) < 0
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
func (l *lines) join(c candidate) {
	if l.places[c.key] != nil {
		return
	}
	if c.came == 0 {
		l.came++
		c.came = l.came
	}
	c.rank = min(c.rank, ranks-1)
	p := &place{candidate: c}
	l.places[c.key] = p
	waiting := l.of[c.rank][c.key.Namespace]
	if waiting == nil {
		waiting = &line{}
		l.of[c.rank][c.key.Namespace] = waiting
	}
	heap.Push(waiting, p)
}

// remove takes a candidate out that need not wait any more.
func (l *lines) remove(key types.NamespacedName) {
	if p := l.places[key]; p != nil {
		delete(l.places, key)
		waiting := l.of[p.rank][key.Namespace]
		heap.Remove(waiting, p.index)
		if waiting.Len() == 0 {
			delete(l.of[p.rank], key.Namespace)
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
func (l *lines) unserved(c candidate) {
	l.turns[c.key.Namespace] = min(l.turns[c.key.Namespace], c.turn)
}

// compare orders candidates of any namespaces: below zero if a goes first. Urgency counts within one namespace, and
// between those that had no turn yet.
func (l *lines) compare(a, b candidate) int {
	if a.key.Namespace == b.key.Namespace {
		return a.compare(b)
	}
	return cmp.Or(cmp.Compare(l.turns[a.key.Namespace], l.turns[b.key.Namespace]), a.compare(b))
}

// first is who goes first in a rank; nil if nobody waits.
func (l *lines) first(rank int) *place {
	var first *place
	for _, waiting := range l.of[rank] {
		if p := (*waiting)[0]; first == nil || cmp.Or(l.compare(p.candidate, first.candidate), cmp.Compare(p.came, first.came)) < 0 {
			first = p
		}
	}
	return first
}

// hasBefore tells whether an outbox waits that goes before a candidate.
func (l *lines) hasBefore(c candidate) bool {
	for rank := range min(c.rank+1, ranks) {
		if first := l.first(rank); first != nil && first.key != c.key && l.compare(first.candidate, c) < 0 {
			return true
		}
	}
	return false
}

// next takes up to n candidates out, those of the lowest rank first. Every fourth time it begins
// with another rank: the replica that goes first with those may be gone, or not reach the provider.
func (l *lines) next(n int) []candidate {
	var out []candidate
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
			l.remove(next.key)
			next.turn = l.turns[next.key.Namespace]
			l.served(next.key.Namespace)
			out = append(out, next.candidate)
		}
	}
	return out
}
