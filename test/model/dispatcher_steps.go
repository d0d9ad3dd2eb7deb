// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// apiResult is the result of a request to the API server.
type apiResult uint8

// A request succeeds, is applied but its response is lost, or fails without an effect.
const (
	apiSucceeded apiResult = iota
	apiResponseLost
	apiFailed
)

// stepOutbox makes the next request of a delivery and advances to the one after it.
func (m *model) stepOutbox(s *state, d, k int, apiRes apiResult) {
	p := &s.dispatchers[d].d[k]
	switch p.pc {
	case toConfirm: // confirmItem (controllers/dispatcher/actions.go)
		p.item, p.confirmed = s.items[m.slots[k].item].cur, true
		m.act(s, d, k)
	case toRevive: // revive (controllers/dispatcher/actions.go)
		p.item = s.items[m.slots[k].item].cur
		v := m.decide(m.decisionKeyOf(s, d, k))
		if v.revived == 0 {
			p.finishReconcile(s.now + staleRetry)
			return
		}
		p.put, p.pc = v.revived, toWrite
	case toReadLease: // read (controllers/dispatcher/lease.go)
		p.lease = s.leases[k].newest()
		m.acquire(s, d, k)
	case toClaim:
		m.writeClaim(s, d, k, apiRes)
	case toReread:
		m.decideAgain(s, d, k)
	case toWrite, toBegin, toEnd, toDecide, toUnannotate:
		m.writeStatus(s, d, k, apiRes)
	case toDelete: // collect (controllers/dispatcher/actions.go)
		if !p.box.current {
			p.finishReconcile(s.now + staleRetry)
			return
		}
		m.deleteOutbox(s, k)
		p.finishReconcile(0)
	case toLaunch:
		m.launch(s, d, k)
	case toRecord:
		m.recordOnce(s, d, k, apiRes)
	case toRebase:
		m.rebase(s, d, k)
	}
}

// writeClaim mirrors create and update (controllers/dispatcher/lease.go).
func (m *model) writeClaim(s *state, d, k int, apiRes apiResult) {
	p := &s.dispatchers[d].d[k]
	if apiRes == apiFailed {
		p.fail()
		return
	}
	lease := &s.leases[k]
	switch {
	case p.act == claim.Create && lease.cur != 0 && m.off == memberClaim && s.dispatchers[d].d[0].pc == toLaunch:
		m.beginFirstAttempt(s, d, k)
		return
	case p.act == claim.Create && lease.cur != 0:
		p.hasUncachedLease = true
		p.finishReconcile(s.now + leaseRetry)
		return
	case p.act != claim.Create && !p.lease.current:
		p.finishReconcile(s.now + leaseRetry)
		return
	}
	if p.act == claim.TakeOver {
		m.checkTakeover(s, d, k)
	}
	put := m.claimOf(s, d, k, p.start)
	m.writeLease(s, k, put)
	p.lease = view{c: put, current: true}
	p.created = p.act == claim.Create
	if apiRes == apiResponseLost {
		p.fail()
		return
	}
	m.continueAfterClaim(s, d, k)
}

func (m *model) claimOf(s *state, d, k int, start instant) id {
	p := &s.dispatchers[d].d[k]
	return m.claim(claimKey{
		action: p.act, lease: p.lease.c, box: p.box.c, slot: k, holder: self(d), now: start, created: s.now, skew: m.dispatcherSkew[d],
	})
}

// continueAfterClaim mirrors what follows a claim in countAttempt (controllers/dispatcher/attempt.go), and in finish
// and applyDecision (controllers/dispatcher/actions.go).
func (m *model) continueAfterClaim(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	proof := p.created && m.outboxInfo[p.box.c].isUntouched() && p.lastSentAttempt == 0 && m.isCacheTrusted(s, p)
	switch {
	case p.aim == outbox.ApplyDecision:
		p.put, p.pc = m.decided(s, d, k), toDecide
	case p.aim == outbox.Finish && (proof || m.off == readAfterClaim):
		p.put, p.pc = m.ended(s, d, k), toEnd
	case p.aim == outbox.Attempt && proof:
		m.beginFirstAttempt(s, d, k)
	case p.aim == outbox.Attempt && m.off == readAfterClaim:
		m.beginAttempt(s, d, k)
	default:
		p.pc = toReread
	}
}

// trustCacheFor mirrors trustCacheFor (controllers/dispatcher/tracker.go), in seconds.
const trustCacheFor = 2

// isCacheTrusted mirrors isCacheTrusted (controllers/dispatcher/tracker.go). Unless events may arrive very late, a cache
// that lags by more than trustCacheFor has had no event for that long.
func (m *model) isCacheTrusted(s *state, p *delivery) bool {
	return p.box.next == 0 || m.eventsVeryLate || s.now-p.box.next < trustCacheFor
}

// beginFirstAttempt begins a first attempt: the created Lease is its record.
func (m *model) beginFirstAttempt(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	p.num, p.startAt, p.outboxRead = 1, m.normalizeInstant(p.now), true
	p.ready()
	f := &s.facts[k]
	f.attemptHolder, f.number = self(d), 1
}

// decideAgain mirrors decideAgain and the rest of countAttempt (controllers/dispatcher/attempt.go), and the rest of
// finish (controllers/dispatcher/actions.go).
func (m *model) decideAgain(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	if s.boxes[k].cur == 0 {
		p.finishReconcile(s.now + staleRetry)
		return
	}
	p.box, p.now, p.outboxRead = s.boxes[k].newest(), s.now, true
	p.box.at = 0
	if k == m.deletionSlot { // This is a second request, but a deleted item does not return in between.
		p.item, p.confirmed = s.items[m.slots[k].item].cur, true
	}
	q := m.decisionKeyOf(s, d, k)
	q.claimed, q.lost, q.hasUnsentAttempt = true, p.lost, m.hasUnsentAttempt(d, p)
	v := m.decide(q)
	switch {
	case v.action == outbox.Finish:
		p.end = v.end
		p.put, p.pc = m.ended(s, d, k), toEnd
		p.now = m.normalizeInstant(p.now)
	case v.action != outbox.Attempt || p.aim != outbox.Attempt:
		p.finishReconcile(s.now + 1)
	case p.created && m.outboxInfo[p.box.c].isUntouched():
		m.beginFirstAttempt(s, d, k)
	case m.hasUnsentAttempt(d, p):
		p.num, p.startAt = m.outboxInfo[p.box.c].number, m.normalizeInstant(p.now)
		p.ready()
	default:
		m.beginAttempt(s, d, k)
	}
}

// beginAttempt mirrors beginAttempt (controllers/dispatcher/attempt.go), up to its write.
func (m *model) beginAttempt(s *state, d, k int) {
	p := &s.dispatchers[d].d[k]
	p.put, p.startAt = m.status(m.key(s, d, k, opBeginAttempt)), m.normalizeInstant(p.now)
	p.num = m.outboxInfo[p.put].attempts
	p.pc, p.now = toBegin, m.normalizeInstant(p.now)
	if m.off == countFirst {
		p.ready()
		f := &s.facts[k]
		f.attemptHolder, f.number = self(d), p.num
	}
}

// writeStatus mirrors updateStatus (controllers/dispatcher/reconciler.go) and removeDecision
// (controllers/dispatcher/actions.go), and what follows them. A conflict ends the reconciliation, as in Reconcile
// (controllers/dispatcher/reconciler.go).
func (m *model) writeStatus(s *state, d, k int, apiRes apiResult) {
	p := &s.dispatchers[d].d[k]
	if apiRes == apiFailed {
		p.fail()
		return
	}
	if !p.box.current {
		p.finishReconcile(s.now + staleRetry)
		return
	}
	put := p.put
	if p.pc == toUnannotate {
		put = m.status(m.key(s, d, k, opUnannotate))
	}
	m.writeOutbox(s, k, put, p.pc)
	p.box = view{c: put, current: true}
	if p.pc == toBegin {
		f := &s.facts[k]
		f.attemptHolder, f.number = self(d), p.num
	}
	if apiRes == apiResponseLost {
		p.fail()
		return
	}
	switch p.pc {
	case toBegin:
		p.ready()
	case toDecide:
		p.pc, p.put = toUnannotate, 0
	case toWrite:
		p.finishReconcile(p.timer)
	default:
		p.finishReconcile(0)
	}
}
