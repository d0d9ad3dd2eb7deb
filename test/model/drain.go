// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import "fmt"

// Draining a state checks liveness. No more faults are injected, every request succeeds, and time advances to the next
// timer until the system is quiescent. The final state is checked against I9 to I14, and then every process is
// restarted on the same data.

// maxDrainSteps is the number of steps after which a drain is considered not to terminate.
const maxDrainSteps = 400

// drained is the set of states that are known to drain without a violation.
type drained map[sum]struct{}

// drain runs a state until it is quiescent and returns the violation, if any. It passes each step to trace, which may
// be nil.
func (m *model) drain(s *state, enc *encoder, known drained, trace func(step, *state, *state)) string {
	cur := *s
	cur.left = budget{}
	m.violation = ""
	var path []sum
	for range maxDrainSteps {
		m.runNoOpReconciles(&cur)
		key := enc.sum(&cur)
		if _, ok := known[key]; ok {
			break
		}
		path = append(path, key)
		before := cur
		st, moved := m.drainStep(&cur)
		if m.violation != "" {
			if moved && trace != nil {
				trace(st, &before, &cur)
			}
			return m.violation
		}
		if !moved {
			if reason := m.checkQuiescentState(&cur); reason != "" {
				return reason
			}
			break
		}
		if trace != nil {
			trace(st, &before, &cur)
		}
		if len(path) == maxDrainSteps {
			return fmt.Sprintf("I9: the system is not quiescent after %d steps", maxDrainSteps)
		}
	}
	for _, key := range path {
		known[key] = struct{}{}
	}
	return ""
}

// settle runs a state until it is quiescent.
func (m *model) settle(s *state) {
	for range maxDrainSteps {
		m.runNoOpReconciles(s)
		if _, moved := m.drainStep(s); !moved {
			return
		}
	}
	panic("the history of the space does not become quiescent")
}

// checkQuiescentState checks a quiescent state and then restarts every process. Reconciling the same data again must
// cause no writes and no requests to the provider (I10).
func (m *model) checkQuiescentState(s *state) string {
	if reason := m.findFinalStateViolation(s); reason != "" {
		return reason
	}
	again := *s
	m.restartProcesses(&again)
	before := again
	for range maxDrainSteps {
		m.runNoOpReconciles(&again)
		if _, moved := m.drainStep(&again); !moved {
			return ""
		}
		for k := range m.slots {
			if before.boxes[k].cur != again.boxes[k].cur || before.leases[k].cur != again.leases[k].cur || before.facts[k].calls != again.facts[k].calls {
				return "I10: restarted processes write an outbox or Lease, or send a request"
			}
		}
		for i := range m.itemCount {
			if before.items[i].cur != again.items[i].cur {
				return "I10: restarted processes write an item"
			}
		}
	}
	return "I10: restarted processes never become quiescent"
}

// drainStep takes the first enabled step. moved is false if there is none.
func (m *model) drainStep(s *state) (st step, moved bool) {
	for d := range s.dispatchers {
		if w := &s.dispatchers[d]; w.stalled {
			w.stalled = false
			return step{actor: actorDispatcher + uint8(d), what: resumes}, true
		}
		if m.groups[d] && m.closeWindow(s, d) {
			return step{actor: actorDispatcher + uint8(d), what: closesWindow}, true
		}
		for k := range m.slots {
			if st, moved := m.drainOutbox(s, d, k); moved {
				return st, true
			}
		}
	}
	for e := range s.entrants {
		for i := range m.itemCount {
			p := &s.entrants[e].p[i]
			st := step{actor: actorEntrant + uint8(e), index: uint8(i), pc: p.pc, what: requests}
			switch {
			case p.pc != idle:
				m.stepItem(s, e, i, apiSucceeded)
				return st, true
			case p.dirty:
				m.reconcileItem(s, e, i, cacheVersions{})
				st.what = reconciles
				return st, true
			}
		}
	}
	if !s.provider {
		m.createProvider(s)
		return step{actor: actorWorld, what: providerCreated}, true
	}
	for k := range m.slots {
		if m.collectGarbage(s, k) {
			return step{actor: actorWorld, what: collects, index: uint8(k)}, true
		}
	}
	return m.drainTime(s)
}

func (m *model) drainOutbox(s *state, d, k int) (st step, moved bool) {
	p := &s.dispatchers[d].d[k]
	st = step{actor: actorDispatcher + uint8(d), index: uint8(k), pc: p.pc, what: requests}
	switch {
	case m.isWaitingForGroup(s, d, k):
		return st, false
	case p.pc == calling && m.mustCancel(s, d, k):
		st.what, st.arg = cancels, uint8(cancelled)
		m.endRequest(s, d, k, cancelled, false)
	case p.pc == calling:
		res := m.respond(s, d, k)
		st.what, st.arg, st.hadEffect = getsResponse, uint8(res), res == accepted
		m.endRequest(s, d, k, res, st.hadEffect)
	case p.pc == toSend:
		m.send(s, d, k)
	case p.pc != idle:
		m.stepOutbox(s, d, k, apiSucceeded)
	case p.dirty:
		st.what = reconciles
		m.reconcileOutbox(s, d, k, cacheVersions{})
	default:
		return st, false
	}
	return st, true
}

// shortTimerHorizon is how many seconds ahead a timer may be and still fire in a space in which no TTL expires.
const shortTimerHorizon = 300

// resyncInterval is the delay, in seconds, from which a timer is only a periodic resync.
const resyncInterval = 3600

// drainTime advances the clock to the next timer, unless the system is quiescent.
func (m *model) drainTime(s *state) (st step, moved bool) {
	next := instant(0)
	sooner := func(t instant) {
		if t > s.now && (next == 0 || t < next) {
			next = t
		}
	}
	for e := range s.entrants {
		for i := range m.itemCount {
			sooner(s.entrants[e].p[i].timer)
		}
	}
	for d := range s.dispatchers {
		for k := range m.slots {
			sooner(s.dispatchers[d].d[k].timer)
		}
	}
	if next == 0 || (m.budget.Long == 0 && next-s.now > shortTimerHorizon) || int(next)-int(s.now) >= resyncInterval {
		return step{}, false
	}
	s.now = next
	return step{actor: actorWorld, what: ticks}, true
}
