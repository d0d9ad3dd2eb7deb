// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// The API request that an entrant's reconciliation makes next; idle if there is none.
const (
	idle uint8 = iota
	toObserve
	toCommit
	toConfirmIncident
	toCreateResolve
	toSource
	toCreate
	toFind
	toReport
)

// reconciliation is an entrant's state for one item. It mirrors reconciliation (controllers/workitem/reconciler.go).
type reconciliation struct {
	pc uint8
	// dirty is true if an event has enqueued the item. timer is when it is requeued.
	dirty bool
	timer instant
	// now is the time of the reconciliation, and item is the version that it read.
	now  instant
	item view
	// boxes are the known outboxes. absent marks those that the API server does not have, and todo those that have yet
	// to be read.
	boxes        [maxSlots]id
	absent, todo uint8
	missing      bool
	committed    bool
	slot         uint8
	source       id
}

// finishReconcile ends a reconciliation. The next one begins at timer, or after an event.
func (p *reconciliation) finishReconcile(timer instant) {
	*p = reconciliation{dirty: p.dirty, timer: timer}
}

// cacheVersions selects the cached versions that a reconciliation reads.
type cacheVersions struct {
	item  uint8
	boxes [maxSlots]uint8
	lease uint8
}

// reconcileItem begins a reconciliation with the cached versions that at selects. It mirrors Reconcile
// (controllers/workitem/reconciler.go) and the first half of gatherFacts (controllers/workitem/facts.go).
func (m *model) reconcileItem(s *state, e, i int, at cacheVersions) {
	p := &s.entrants[e].p[i]
	*p = reconciliation{now: m.normalizeInstant(s.now), item: s.items[i].back(at.item), missing: !s.provider}
	p.item.at, p.item.next = 0, 0
	if p.item.c == 0 {
		p.finishReconcile(0)
		return
	}
	intents := m.itemInfo[p.item.c].intents
	for k := range m.slots {
		if intents&(1<<k) != 0 || k == m.deletionSlot {
			p.boxes[k] = s.boxes[k].back(at.boxes[k]).c
		}
	}
	if plan := m.planOf(p, e); m.off != reportFinal {
		p.todo = plan.unverified | plan.reopened
	} else {
		p.todo = plan.unverified
	}
	m.observeNext(s, e, i)
}

func (m *model) planOf(p *reconciliation, e int) plan {
	return m.plan(planKey{item: p.item.c, boxes: p.boxes, absent: p.absent, missing: p.missing, now: p.now, skew: m.entrantSkew[e]})
}

// observeNext continues gatherFacts (controllers/workitem/facts.go) and then run (controllers/workitem/reconciler.go),
// up to the next API request.
func (m *model) observeNext(s *state, e, i int) {
	p := &s.entrants[e].p[i]
	for k := range m.slots {
		if p.todo&(1<<k) != 0 {
			p.pc, p.slot = toObserve, uint8(k)
			return
		}
	}
	if m.planOf(p, e).changed {
		p.pc = toCommit
		return
	}
	m.createDeletionResolve(s, e, i)
}

// createMissingOutboxes mirrors createMissingOutboxes and getCurrentItem (controllers/workitem/commit.go), starting at
// slot from, and then the rest of run (controllers/workitem/reconciler.go).
func (m *model) createMissingOutboxes(s *state, e, i, from int) {
	p := &s.entrants[e].p[i]
	plan := m.planOf(p, e)
	for k := from; k < len(m.slots); k++ {
		if plan.missing&(1<<k) == 0 {
			continue
		}
		p.slot = uint8(k)
		if p.committed || m.off == sourceRead {
			p.pc, p.source = toCreate, p.item.c
		} else {
			p.pc = toSource
		}
		return
	}
	if plan.write {
		p.pc = toReport
		return
	}
	p.finishReconcile(plan.requeueAt)
}

// stepItem makes the next request of a reconciliation and advances to the one after it.
func (m *model) stepItem(s *state, e, i int, apiRes apiResult) {
	p := &s.entrants[e].p[i]
	k := int(p.slot)
	switch p.pc {
	case toObserve: // observeOutbox (controllers/workitem/facts.go), reading from the API server.
		p.todo &^= 1 << k
		p.boxes[k] = s.boxes[k].cur
		if p.boxes[k] == 0 && m.itemInfo[p.item.c].open&(1<<k) != 0 {
			p.absent |= 1 << k
		}
		m.observeNext(s, e, i)
	case toCommit, toReport:
		m.commitStatus(s, e, i, apiRes)
	case toConfirmIncident:
		m.confirmIncident(s, e, i)
	case toCreateResolve:
		m.submitDeletionResolve(s, e, i, apiRes)
	case toSource:
		m.getCurrentItem(s, e, i)
	case toCreate:
		m.createOutbox(s, e, i, apiRes)
	case toFind: // createOutbox (controllers/workitem/commit.go) reads the outbox after AlreadyExists.
		p.boxes[k] = s.boxes[k].cur
		m.createMissingOutboxes(s, e, i, k+1)
	}
}

// commitStatus mirrors commitStatus and isLostRace (controllers/workitem/commit.go).
func (m *model) commitStatus(s *state, e, i int, apiRes apiResult) {
	p := &s.entrants[e].p[i]
	plan := m.planOf(p, e)
	if apiRes == apiFailed {
		p.fail()
		return
	}
	if !p.item.current && m.off != precondition {
		p.finishReconcile(s.now + staleRetry)
		return
	}
	report := p.pc == toReport
	m.writeItem(s, i, plan.put, plan.begins)
	if apiRes == apiResponseLost {
		p.fail()
		return
	}
	p.item, p.committed = view{c: plan.put, current: true}, true
	if report {
		p.finishReconcile(m.planOf(p, e).requeueAt)
		return
	}
	m.createDeletionResolve(s, e, i)
}

// fail ends a reconciliation with an error, so it is retried soon.
func (p *reconciliation) fail() {
	p.finishReconcile(0)
	p.dirty = true
}

// getCurrentItem mirrors getCurrentItem (controllers/workitem/commit.go).
func (m *model) getCurrentItem(s *state, e, i int) {
	p := &s.entrants[e].p[i]
	k := int(p.slot)
	live := &m.itemInfo[s.items[i].cur]
	isObsolete := !live.active && m.slots[k].transitionOrDefault() != v1alpha1.TransitionCleared
	if isObsolete || live.open&^live.suppressed&(1<<k) == 0 {
		m.createMissingOutboxes(s, e, i, k+1)
		return
	}
	p.pc, p.source = toCreate, s.items[i].cur
}

// createOutbox mirrors createOutbox (controllers/workitem/commit.go). It omits the cache of recently created outboxes,
// which only saves requests.
func (m *model) createOutbox(s *state, e, i int, apiRes apiResult) {
	p := &s.entrants[e].p[i]
	k := int(p.slot)
	if apiRes == apiFailed {
		p.fail()
		return
	}
	if s.boxes[k].cur != 0 {
		p.pc = toFind
		return
	}
	box := m.newOutbox(p.source, k)
	// The model has one UID for each slot, so it omits an outbox that is created again after its item was deleted.
	if !m.isOrphan(s, k) || !s.facts[k].created {
		m.storeNewOutbox(s, k, box)
	}
	if apiRes == apiResponseLost {
		p.fail()
		return
	}
	p.boxes[k] = box
	m.createMissingOutboxes(s, e, i, k+1)
}
