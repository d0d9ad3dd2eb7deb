// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// step is one atomic action of an actor. Its result is the difference between the states before and after it.
type step struct {
	// actor is a process or the environment. index is the item or slot that the step applies to.
	actor, index uint8
	what         what
	// pc is the pending request. arg is an edit, a decision or a result.
	pc        uint8
	apiResult apiResult
	arg       uint8
	hadEffect bool
	stale     uint8
}

// The actors of steps.
const (
	actorEntrant uint8 = iota // The next value is the second entrant.
	_
	actorDispatcher // The next value is the second dispatcher.
	_
	actorUser
	actorProvider
	actorWorld
)

// what is a kind of step.
type what uint8

// The kinds.
const (
	reconciles what = iota + 1
	requests
	crashes
	resumes
	stalls
	getsResponse
	cancels
	renews
	ticks
	longTicks
	edits
	decides
	providerCreated
	collects
	closesWindow
)

// next calls emit with every enabled step and the state that it leads to.
func (m *model) next(s *state, emit func(step, *state)) {
	if m.hasGrouping() {
		emitStep := emit
		emit = func(st step, n *state) {
			m.runEntrant(n)
			emitStep(st, n)
		}
	}
	for e := range s.entrants {
		m.nextEntrant(s, e, emit)
	}
	for d := range s.dispatchers {
		m.nextDispatcher(s, d, emit)
	}
	m.nextEnvironment(s, emit)
}

func (m *model) nextEntrant(s *state, e int, emit func(step, *state)) {
	busy := false
	for i := range m.itemCount {
		p := &s.entrants[e].p[i]
		st := step{actor: actorEntrant + uint8(e), index: uint8(i), pc: p.pc}
		if p.pc == idle {
			m.nextItemReconcile(s, e, i, st, emit)
			continue
		}
		busy = true
		st.what = requests
		isWrite := p.pc == toCommit || p.pc == toCreateResolve || p.pc == toCreate || p.pc == toReport
		m.requests(s, st, isWrite, emit, func(n *state, f apiResult) { m.stepItem(n, e, i, f) })
	}
	if busy && s.left.Crashes > 0 {
		n := *s
		n.left.Crashes--
		n.entrants[e] = entrant{}
		for i := range m.itemCount {
			n.entrants[e].p[i].dirty = true
		}
		emit(step{actor: actorEntrant + uint8(e), what: crashes}, &n)
	}
}

// requests makes an API request once with each possible result.
func (m *model) requests(s *state, st step, isWrite bool, emit func(step, *state), do func(*state, apiResult)) {
	n := *s
	do(&n, apiSucceeded)
	emit(st, &n)
	if !isWrite || s.left.LostWrites == 0 {
		return
	}
	for _, f := range []apiResult{apiResponseLost, apiFailed} {
		n := *s
		n.left.LostWrites--
		do(&n, f)
		st.apiResult = f
		emit(st, &n)
	}
}

// nextItemReconcile begins reconciliations of an item: from an up-to-date cache if the item is enqueued, and from stale
// versions.
func (m *model) nextItemReconcile(s *state, e, i int, st step, emit func(step, *state)) {
	st.what = reconciles
	if s.entrants[e].p[i].dirty {
		m.reconcileItemAt(s, e, i, cacheVersions{}, st, emit)
	}
	if s.left.Stale == 0 {
		return
	}
	b := &s.entrants[e].behind
	for item := range b.items[i] + 1 {
		m.forEachOutboxVersion(b, i, func(boxes [maxSlots]uint8, cost uint8) {
			if item > 0 {
				cost++
			}
			if cost > 0 && cost <= s.left.Stale {
				st.stale = cost
				m.reconcileItemAt(s, e, i, cacheVersions{item: item, boxes: boxes}, st, emit)
			}
		})
	}
}

// forEachOutboxVersion calls f for each combination of versions that a cache may return for an item's outboxes.
func (m *model) forEachOutboxVersion(b *behind, i int, f func([maxSlots]uint8, uint8)) {
	var at [maxSlots]uint8
	var visit func(k int, cost uint8)
	visit = func(k int, cost uint8) {
		if k == len(m.slots) {
			f(at, cost)
			return
		}
		most := b.boxes[k]
		if m.slots[k].item != i {
			most = 0
		}
		for v := range most + 1 {
			at[k] = v
			visit(k+1, cost+min(v, 1))
		}
		at[k] = 0
	}
	visit(0, 0)
}

func (m *model) reconcileItemAt(s *state, e, i int, at cacheVersions, st step, emit func(step, *state)) {
	n := *s
	m.reconcileItem(&n, e, i, at)
	if n.entrants[e].p[i].pc == idle {
		return // The reconciliation made no request.
	}
	b := &n.entrants[e].behind
	b.items[i] = at.item
	for k := range m.slots {
		if m.slots[k].item == i {
			b.boxes[k] = at.boxes[k]
		}
	}
	n.left.Stale -= st.stale
	// The pending watch events will enqueue the item again.
	n.entrants[e].p[i].dirty = st.stale > 0
	emit(st, &n)
}

func (m *model) nextDispatcher(s *state, d int, emit func(step, *state)) {
	w := &s.dispatchers[d]
	actor := actorDispatcher + uint8(d)
	m.crash(s, d, emit)
	if w.stalled {
		n := *s
		n.dispatchers[d].stalled = false
		emit(step{actor: actor, what: resumes}, &n)
		return
	}
	if m.groups[d] {
		if n := *s; m.closeWindow(&n, d) {
			emit(step{actor: actor, what: closesWindow}, &n)
		}
	}
	for k := range m.slots {
		p := &w.d[k]
		st := step{actor: actor, index: uint8(k), pc: p.pc}
		switch {
		case p.pc == idle && !m.groups[d]:
			m.nextOutboxReconcile(s, d, k, st, emit)
		case p.pc != idle && !m.isWaitingForGroup(s, d, k):
			m.nextDeliveryStep(s, d, k, st, emit)
			m.nextStall(s, d, k, st, emit)
		}
		if m.canRenew(s, d, k) {
			st.what = renews
			m.requests(s, st, p.renewal != renewalRead, func(st step, n *state) {
				if st.apiResult != apiFailed { // A failed renewal is equivalent to none.
					emit(st, n)
				}
			}, func(n *state, f apiResult) { m.renew(n, d, k, f) })
		}
	}
}

// nextDeliveryStep makes the next request of a delivery, or ends the one in flight.
func (m *model) nextDeliveryStep(s *state, d, k int, st step, emit func(step, *state)) {
	st.what = requests
	switch p := &s.dispatchers[d].d[k]; p.pc {
	case calling:
		m.nextRequestResult(s, d, k, st, emit)
	case toSend:
		n := *s
		m.send(&n, d, k)
		emit(st, &n)
	default:
		m.requests(s, st, p.isWrite(), emit, func(n *state, f apiResult) { m.stepOutbox(n, d, k, f) })
	}
}

// isWrite reports whether the next request of a delivery is a write whose response may be lost.
func (p *delivery) isWrite() bool {
	switch p.pc {
	case toClaim, toBegin, toEnd, toDecide, toRecord:
		return true
	}
	return false
}

// nextStall freezes a process during a request, or between its last claim check and the network.
func (m *model) nextStall(s *state, d, k int, st step, emit func(step, *state)) {
	pc := s.dispatchers[d].d[k].pc
	if s.left.Stalls == 0 || (pc != calling && pc != toLaunch) {
		return
	}
	n := *s
	n.left.Stalls--
	n.dispatchers[d].stalled = true
	for o := range m.slots {
		if p := &n.dispatchers[d].d[o]; p.pc == calling || p.pc == toLaunch {
			p.frozen = true
		}
	}
	if pc == toLaunch && m.checkClaims(&n, d, k) == 0 {
		return
	}
	st.what = stalls
	emit(st, &n)
}

// nextRequestResult ends a request in flight with each possible result.
func (m *model) nextRequestResult(s *state, d, k int, st step, emit func(step, *state)) {
	end := func(res result, effect bool, st step, spend func(*budget)) {
		n := *s
		spend(&n.left)
		m.endRequest(&n, d, k, res, effect)
		st.arg, st.hadEffect = uint8(res), effect
		emit(st, &n)
	}
	free := func(*budget) {}
	if m.mustCancel(s, d, k) {
		st.what = cancels
		end(cancelled, false, st, free)
		end(cancelled, true, st, free)
	}
	st.what = getsResponse
	res := m.respond(s, d, k)
	end(res, res == accepted, st, free)
	if s.left.LostCalls > 0 {
		spend := func(b *budget) { b.LostCalls-- }
		end(responseLost, false, st, spend)
		end(responseLost, true, st, spend)
	}
	if s.left.Rejections > 0 {
		for a := range m.rejectionStatuses {
			end(firstRejection+result(a), false, st, func(b *budget) { b.Rejections-- })
		}
	}
}

// crash stops a dispatcher at this instant, and starts another process in its place.
func (m *model) crash(s *state, d int, emit func(step, *state)) {
	if s.left.Crashes == 0 || !m.hasInMemoryState(s, d) {
		return
	}
	n := *s
	n.left.Crashes--
	m.restartDispatcher(&n, d)
	emit(step{actor: actorDispatcher + uint8(d), what: crashes}, &n)
	for k := range m.slots {
		if p := &s.dispatchers[d].d[k]; p.pc == calling && !p.isLaterMember(k) {
			n := *s
			n.left.Crashes--
			m.effect(&n, d, k)
			m.restartDispatcher(&n, d)
			emit(step{actor: actorDispatcher + uint8(d), what: crashes, index: uint8(k), hadEffect: true}, &n)
		}
	}
}

func (m *model) hasInMemoryState(s *state, d int) bool {
	for k := range m.slots {
		p := &s.dispatchers[d].d[k]
		if p.pc != idle || p.lastSentAttempt > 0 || p.hasUncachedLease || m.leaseInfo[s.leases[k].cur].holder == self(d) {
			return true
		}
	}
	return false
}

func (m *model) restartDispatcher(s *state, d int) {
	for k := range m.slots {
		if p := &s.dispatchers[d].d[k]; p.pc == calling {
			f := &s.facts[k]
			f.barrier, f.ambiguous = max(f.barrier, p.ends), true
		}
	}
	s.dispatchers[d] = dispatcher{startedAt: s.now}
	for k := range m.slots {
		s.dispatchers[d].d[k].dirty = true
	}
	m.exchange(s, false, self(d))
}

// restartProcesses replaces every process with a new one.
func (m *model) restartProcesses(s *state) {
	for d := range s.dispatchers {
		m.restartDispatcher(s, d)
	}
	for e := range s.entrants {
		s.entrants[e] = entrant{}
		for i := range m.itemCount {
			s.entrants[e].p[i].dirty = true
		}
	}
}

// nextOutboxReconcile begins reconciliations of an outbox.
func (m *model) nextOutboxReconcile(s *state, d, k int, st step, emit func(step, *state)) {
	st.what = reconciles
	if s.dispatchers[d].d[k].dirty {
		m.reconcileOutboxAt(s, d, k, cacheVersions{}, st, emit)
	}
	if s.left.Stale == 0 {
		return
	}
	b, i := &s.dispatchers[d].behind, m.slots[k].item
	for item := range b.items[i] + 1 {
		for box := range b.boxes[k] + 1 {
			for lease := range b.leases[k] + 1 {
				st.stale = min(item, 1) + min(box, 1) + min(lease, 1)
				if st.stale == 0 || st.stale > s.left.Stale {
					continue
				}
				at := cacheVersions{item: item, lease: lease}
				at.boxes[k] = box
				m.reconcileOutboxAt(s, d, k, at, st, emit)
			}
		}
	}
}

func (m *model) reconcileOutboxAt(s *state, d, k int, at cacheVersions, st step, emit func(step, *state)) {
	n := *s
	m.reconcileOutbox(&n, d, k, at)
	if n.dispatchers[d].d[k].pc == idle {
		return
	}
	b := &n.dispatchers[d].behind
	b.items[m.slots[k].item], b.boxes[k], b.leases[k] = at.item, at.boxes[k], at.lease
	n.left.Stale -= st.stale
	n.dispatchers[d].d[k].dirty = st.stale > 0
	emit(st, &n)
}

// nextEnvironment emits the steps of the clock, the users and the cluster.
func (m *model) nextEnvironment(s *state, emit func(step, *state)) {
	if m.findUrgentDispatcher(s) == "" && m.hasTimerOrClaim(s) {
		if s.left.Ticks > 0 {
			n := *s
			n.left.Ticks--
			n.now += tick
			emit(step{actor: actorWorld, what: ticks}, &n)
		}
		if s.left.Long > 0 && !m.hasRequestInFlight(s) {
			n := *s
			n.left.Long--
			n.now += longTick
			m.timeOutReconciles(&n)
			emit(step{actor: actorWorld, what: longTicks}, &n)
		}
	}
	if s.left.Edits > 0 {
		for i := range m.itemCount {
			m.nextEdit(s, i, emit)
		}
	}
	if s.left.Decisions > 0 {
		for k := range m.slots {
			m.nextDecision(s, k, emit)
		}
	}
	if !s.provider {
		n := *s
		m.createProvider(&n)
		emit(step{actor: actorWorld, what: providerCreated}, &n)
	}
	for k := range m.slots {
		if m.hasGarbage(s, k) {
			n := *s
			m.collectGarbage(&n, k)
			emit(step{actor: actorWorld, what: collects, index: uint8(k)}, &n)
		}
	}
}

// timeOutReconciles ends the reconciliations that were running before a long tick, because kube.ReconcileTimeout bounds
// each of them. Jobs that send a request have their own timeouts.
func (m *model) timeOutReconciles(s *state) {
	for e := range s.entrants {
		for i := range m.itemCount {
			if p := &s.entrants[e].p[i]; p.pc != idle {
				p.fail()
			}
		}
	}
	for d := range s.dispatchers {
		for k := range m.slots {
			if p := &s.dispatchers[d].d[k]; p.pc != idle && p.pc != toSend && !p.hasRunningJob() {
				p.fail()
			}
		}
	}
}

func (m *model) nextEdit(s *state, i int, emit func(step, *state)) {
	for nth, e := range m.edits {
		if m.isScripted && nth != int(m.budget.Edits-s.left.Edits) {
			continue
		}
		if n := *s; m.applyEdit(&n, i, e) {
			n.left.Edits--
			emit(step{actor: actorUser, what: edits, index: uint8(i), arg: uint8(e)}, &n)
		}
	}
}

// applyEdit makes a user's edit, and reports whether that was possible and changed anything.
func (m *model) applyEdit(s *state, i int, e edit) bool {
	switch {
	case s.items[i].cur == 0:
		return false
	case e == backUp:
		s.backup = s.items[i].cur
	case e == restore:
		m.restoreBackup(s)
	case e == remove:
		m.storeItem(s, i, 0)
	default:
		put := m.edit(editKey{item: s.items[i].cur, edit: e, now: s.now})
		if put == 0 {
			return false
		}
		if e == reopen || e == activate {
			s.due[i]++
		}
		m.writeItem(s, i, put, 0)
	}
	return true
}

func (m *model) nextDecision(s *state, k int, emit func(step, *state)) {
	if s.boxes[k].cur == 0 || m.outboxInfo[s.boxes[k].cur].annotated {
		return
	}
	for a, action := range m.decisions {
		if phase := m.outboxInfo[s.boxes[k].cur].phase; action == v1alpha1.DecisionReplay && phase != v1alpha1.OutboxHeld && phase != v1alpha1.OutboxDeadLettered {
			continue // The dispatcher would reject the decision.
		}
		n := *s
		n.left.Decisions--
		m.writeOutbox(&n, k, m.status(statusKey{op: opAnnotate, box: s.boxes[k].cur, slot: k, asked: action}), idle)
		emit(step{actor: actorUser, what: decides, index: uint8(k), arg: uint8(a)}, &n)
	}
}

func (m *model) createProvider(s *state) {
	s.provider = true
	for e := range s.entrants {
		for i := range m.itemCount {
			s.entrants[e].p[i].dirty = true
		}
	}
	for k := range m.slots {
		m.enqueueOutbox(s, k)
	}
}
