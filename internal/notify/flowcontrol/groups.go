// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Groups collects the outboxes that may share a message. The first member of a group opens a window. When that closes,
// all members that joined during it are ready, and the next one opens another window. Nothing is stored: after a restart
// the outboxes join again. Groups is safe for concurrent use, and its zero value is ready to use.
type Groups struct {
	mu      sync.Mutex
	byName  map[types.NamespacedName]*group
	members map[types.NamespacedName]membership
}

type group struct {
	// collecting has the members of the open window. The window stays open if they leave, or else a notification that is
	// replaced more often than the window closes would never be sent.
	collecting map[types.NamespacedName]Candidate
	// closes is the end of the open window; zero if there is none.
	closes time.Time
	ready  fairQueue
	// readySince and contested are as in GroupState.
	readySince, contested time.Time
}

type membership struct {
	group   *group
	readyAt time.Time
}

// GroupState is a snapshot of a group.
type GroupState struct {
	// Ready has the first of the members that are ready, in the order in which they should be sent.
	Ready []Candidate
	// ReadySince is since when the group has had members that are ready.
	ReadySince time.Time
	// Closes is when more members become ready; zero if none is waiting.
	Closes time.Time
	// Contested is when another replica last claimed a member; zero if none did.
	Contested time.Time
}

// Join adds an outbox to a group, or updates its urgency, and returns when it is ready. The open window closes after
// wait at the latest.
func (gs *Groups) Join(name types.NamespacedName, wait time.Duration, c Candidate, now time.Time) (readyAt time.Time) {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	g := gs.getOrCreate(name)
	g.closeWindow(now)
	if _, isReady := g.ready.items[c.Key]; isReady {
		g.ready.add(c)
		return apiutil.Earlier(gs.members[c.Key].readyAt, now)
	}
	if joined, isMember := g.collecting[c.Key]; isMember {
		c.Since = joined.Since
	} else {
		gs.remove(c.Key)
	}
	g.closes = apiutil.Earlier(g.closes, now.Add(wait))
	// All members get the same rank and sequence. Ties are then broken by name, so that all replicas begin with the same
	// member.
	c.Rank = 0
	c.sequence = 1
	g.collecting[c.Key] = c
	gs.members[c.Key] = membership{group: g, readyAt: g.closes}
	return g.closes
}

func (gs *Groups) getOrCreate(name types.NamespacedName) *group {
	if gs.byName == nil {
		gs.byName = map[types.NamespacedName]*group{}
		gs.members = map[types.NamespacedName]membership{}
	}
	if gs.byName[name] == nil {
		gs.byName[name] = &group{collecting: map[types.NamespacedName]Candidate{}, ready: newFairQueue()}
	}
	return gs.byName[name]
}

// closeWindow makes the members of the open window ready if it has ended.
func (g *group) closeWindow(now time.Time) {
	if g.closes.IsZero() || now.Before(g.closes) {
		return
	}
	if g.ready.len() == 0 {
		g.readySince = g.closes
	}
	for _, c := range g.collecting {
		g.ready.add(c)
	}
	clear(g.collecting)
	g.closes = time.Time{}
}

// Peek returns the state of a group with up to n ready members. It drops a group that has nothing left to do.
func (gs *Groups) Peek(name types.NamespacedName, n int, now time.Time) GroupState {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	g := gs.getOrCreate(name)
	g.closeWindow(now)
	if g.ready.len() == 0 && g.closes.IsZero() {
		delete(gs.byName, name)
	}
	// Only pop yields the fair order, so pop the members and put them back.
	ready := g.ready.pop(n)
	for _, c := range ready {
		g.ready.add(c)
		g.ready.restoreTurn(c)
	}
	return GroupState{Ready: ready, ReadySince: g.readySince, Closes: g.closes, Contested: g.contested}
}

// Leave removes an outbox from its group, if it has one. Its namespace has then had its turn.
func (gs *Groups) Leave(member types.NamespacedName) {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	gs.remove(member)
}

// Concede is Leave for an outbox that another replica has claimed. It reports whether the outbox was in a group.
func (gs *Groups) Concede(member types.NamespacedName, now time.Time) bool {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	g := gs.remove(member)
	if g != nil {
		g.contested = now
	}
	return g != nil
}

// Contest records that a claim on a member failed, presumably because another replica is working on the group.
func (gs *Groups) Contest(name types.NamespacedName, now time.Time) {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	gs.getOrCreate(name).contested = now
}

// remove returns the group that the outbox was in, or nil.
func (gs *Groups) remove(member types.NamespacedName) *group {
	g := gs.members[member].group
	if g == nil {
		return nil
	}
	delete(gs.members, member)
	delete(g.collecting, member)
	g.ready.remove(member)
	g.ready.recordTurn(member.Namespace)
	return g
}
