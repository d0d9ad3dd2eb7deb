// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// fate is the result of a request to the API server.
type fate uint8

// A request succeeds, is applied but its response is lost, or fails without an effect.
const (
	answeredFate fate = iota
	answerLost
	failed
)

// stepBox makes the next request of a delivery and advances to the one after it.
func (m *model) stepBox(s *state, d, k int, fate fate) {
	p := &s.dispatchers[d].d[k]
	switch p.pc {
	case toConfirm: // confirmItem (controllers/dispatcher/reconciler.go)
		p.item, p.confirmed = s.items[m.slots[k].item].cur, true
		m.act(s, d, k)
	case toRevive: // revive (controllers/dispatcher/actions.go)
		p.item = s.items[m.slots[k].item].cur
		v := m.verdict(m.verdictOf(s, d, k))
		if v.revived == 0 {
			p.rest(s.now + staleRetry)
			return
		}
		p.put, p.pc = v.revived, toWrite
	case toSeeHidden: // read (controllers/dispatcher/lease.go)
		p.lease = s.leases[k].newest()
		m.acquire(s, d, k)
	case toClaim:
		m.writeClaim(s, d, k, fate)
	case toReread:
		m.decideAgain(s, d, k)
	case toWrite, toBegin, toEnd, toDecide, toUnannotate:
		m.writeStatus(s, d, k, fate)
	case toDelete: // collect (controllers/dispatcher/actions.go)
		if !p.box.current {
			p.rest(s.now + staleRetry)
			return
		}
		m.deletedBox(s, k)
		p.rest(0)
	case toLaunch:
		m.launch(s, d, k)
	case toSettle:
		m.settle(s, d, k, fate)
	case toRebase:
		m.rebase(s, d, k)
	}
}

// writeClaim mirrors create and update (controllers/dispatcher/lease.go).
func (m *model) writeClaim(s *state, d, k int, fate fate) {
	p := &s.dispatchers[d].d[k]
	if fate == failed {
		p.fail()
		return
	}
	lease := &s.leases[k]
	switch {
	case p.act == claim.Create && lease.cur != 0:
		p.hidden = true
		p.rest(s.now + lookAgain)
		return
	case p.act != claim.Create && !p.lease.current:
		p.rest(s.now + lookAgain)
		return
	}
	if p.act == claim.TakeOver {
		m.takesOver(s, d, k)
	}
	put := m.claimOf(s, d, k, p.start)
	m.writeLease(s, k, put)
	p.lease = view{c: put, current: true}
	p.created = p.act == claim.Create
	if fate == answerLost {
		p.fail()
		return
	}
	m.claimed(s, d, k)
}

func (m *model) claimOf(s *state, d, k int, start instant) id {
	p := &s.dispatchers[d].d[k]
	return m.claim(claimKey{
		action: p.act, lease: p.lease.c, box: p.box.c, slot: k, who: self(d), now: start, created: s.now, skew: m.dispatcherSkew[d],
	})
}

// claimed mirrors what follows a claim in prepareAttempt (controllers/dispatcher/attempt.go), and in finish and
// applyDecision (controllers/dispatcher/actions.go).
func (m *model) claimed(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	proof := p.created && m.boxInfo[p.box.c].untouched() && m.fresh(s, p)
	switch {
	case p.aim == outbox.ApplyDecision:
		p.put, p.pc = m.decided(s, d, k), toDecide
	case p.aim == outbox.Finish && (proof || m.off == readAfterClaim):
		p.put, p.pc = m.ended(s, d, k), toEnd
	case p.aim == outbox.Attempt && proof:
		m.begun1(s, d, k)
	case p.aim == outbox.Attempt && m.off == readAfterClaim:
		m.begin(s, d, k)
	default:
		p.pc = toReread
	}
}

// trustCacheFor mirrors trustCacheFor (controllers/dispatcher/freshness.go), in seconds.
const trustCacheFor = 2

// fresh mirrors isTrusted (controllers/dispatcher/freshness.go). Unless events may arrive very late, a cache that lags
// by more than trustCacheFor has had no event for that long.
func (m *model) fresh(s *state, p *delivery) bool {
	return p.box.next == 0 || m.eventsVeryLate || s.now-p.box.next < trustCacheFor
}

// begun1 begins a first attempt: the created Lease is its record.
func (m *model) begun1(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	p.num, p.startAt, p.looked = 1, m.moment(p.now), true
	p.ready()
	f := &s.facts[k]
	f.beginner, f.number = self(d), 1
}

// decideAgain mirrors decideAgain and the rest of prepareAttempt (controllers/dispatcher/attempt.go), and the rest of
// finish (controllers/dispatcher/actions.go).
func (m *model) decideAgain(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	if s.boxes[k].cur == 0 {
		p.rest(s.now + staleRetry)
		return
	}
	p.box, p.now, p.looked = s.boxes[k].newest(), s.now, true
	p.box.at = 0
	q := m.verdictOf(s, d, k)
	q.claimed, q.lost, q.unspent = true, p.lost, m.unspent(d, p)
	v := m.verdict(q)
	switch {
	case v.action == outbox.Finish:
		p.end = v.end
		p.put, p.pc = m.ended(s, d, k), toEnd
		p.now = m.moment(p.now)
	case v.action != outbox.Attempt || p.aim != outbox.Attempt:
		p.rest(s.now + 1)
	case p.created && m.boxInfo[p.box.c].untouched():
		m.begun1(s, d, k)
	case m.unspent(d, p):
		p.num, p.startAt = m.boxInfo[p.box.c].number, m.moment(p.now)
		p.ready()
	default:
		m.begin(s, d, k)
	}
}

// begin mirrors beginAttempt (controllers/dispatcher/attempt.go), up to its write.
func (m *model) begin(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	p.put, p.startAt = m.status(m.key(s, d, k, begin)), m.moment(p.now)
	p.num = m.boxInfo[p.put].attempts
	p.pc, p.now = toBegin, m.moment(p.now)
	if m.off == countFirst {
		p.ready()
		f := &s.facts[k]
		f.beginner, f.number = self(d), p.num
	}
}

// writeStatus mirrors updateStatus (controllers/dispatcher/reconciler.go) and removeDecision
// (controllers/dispatcher/actions.go), and what follows them. A conflict ends the reconciliation, as in Reconcile
// (controllers/dispatcher/reconciler.go).
func (m *model) writeStatus(s *state, d, k int, fate fate) {
	p := &s.dispatchers[d].d[k]
	if fate == failed {
		p.fail()
		return
	}
	if !p.box.current {
		p.rest(s.now + staleRetry)
		return
	}
	put := p.put
	if p.pc == toUnannotate {
		put = m.status(m.key(s, d, k, unannotate))
	}
	m.writeBox(s, k, put, p.pc)
	p.box = view{c: put, current: true}
	if p.pc == toBegin {
		f := &s.facts[k]
		f.beginner, f.number = self(d), p.num
	}
	if fate == answerLost {
		p.fail()
		return
	}
	switch p.pc {
	case toBegin:
		p.ready()
	case toDecide:
		p.pc, p.put = toUnannotate, 0
	case toWrite:
		p.rest(p.timer)
	default:
		p.rest(0)
	}
}
