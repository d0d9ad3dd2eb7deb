// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

// model is one world, with its rules, and what the step that is made breaks.
type model struct {
	*rules
	violation string
	// gaps counts the calls of processes that were frozen between their last check and
	// the network, for longer than their claims.
	gaps int
}

// newModel is a world with the rules of a space.
func newModel(c *config) *model { return &model{rules: newRules(c)} }

// first is the world at dawn: the items are due, and nothing has happened.
func (m *model) initialState() state {
	s := state{now: startTime, left: m.budget, provider: !m.providerInitiallyMissing}
	for i := range m.itemCount {
		s.items[i] = register{cur: m.initialItem(i), at: startTime}
		s.due[i] = 1
		for e := range s.entrants {
			s.entrants[e].p[i].dirty = true
		}
	}
	for d := range s.dispatchers {
		s.dispatchers[d].startedAt = startTime
	}
	return s
}

// urgent says what a process that is not frozen has to do before time goes on; empty if
// nothing.
func (m *model) findUrgentDispatcher(s *state) string {
	for d := range s.dispatchers {
		if s.dispatchers[d].stalled {
			continue
		}
		for k := range m.slots {
			if s.dispatchers[d].d[k].pc == toSend || m.mustCancel(s, d, k) {
				return holderNames[self(d)]
			}
		}
	}
	return ""
}

// inFlight tells whether a process that is not frozen has a call in flight: it would be
// cancelled in time.
func (m *model) hasRequestInFlight(s *state) bool {
	for d := range s.dispatchers {
		for k := range m.slots {
			if s.dispatchers[d].d[k].pc == calling && !s.dispatchers[d].stalled {
				return true
			}
		}
	}
	return false
}

// waits tells whether time can matter: somebody has a timer or a claim.
func (m *model) hasTimerOrClaim(s *state) bool {
	for e := range s.entrants {
		for i := range m.itemCount {
			if s.entrants[e].p[i].timer > s.now {
				return true
			}
		}
	}
	for d := range s.dispatchers {
		for k := range m.slots {
			if p := &s.dispatchers[d].d[k]; p.timer > s.now || p.start > 0 {
				return true
			}
		}
	}
	return false
}

// runNoOpReconciles runs the enqueued reconciliations that make no request. Run later, they would see the same state,
// or an event would enqueue another one.
func (m *model) runNoOpReconciles(s *state) {
	m.normalizeTimes(s)
	s.trim()
	for e := range s.entrants {
		for i := range m.itemCount {
			p := &s.entrants[e].p[i]
			if p.pc != idle || (!p.dirty && (p.timer == 0 || p.timer > s.now)) {
				continue
			}
			m.reconcileItem(s, e, i, cacheVersions{})
			if p.pc != idle {
				*p = reconciliation{dirty: true}
			}
		}
	}
	for d := range s.dispatchers {
		for k := range m.slots {
			p := &s.dispatchers[d].d[k]
			if p.pc != idle || s.dispatchers[d].stalled || (!p.dirty && (p.timer == 0 || p.timer > s.now)) {
				continue
			}
			m.reconcileOutbox(s, d, k, cacheVersions{})
			if p.pc != idle {
				p.finishReconcile(0)
				p.dirty = true
			}
		}
	}
}

// exchange exchanges the identities of the dispatchers in everything that is written, or
// replaces that of a dead one.
func (m *model) exchange(s *state, swap bool, dead holderID) {
	of := func(kind kind, c *id) {
		if *c != 0 {
			*c = m.rename(renameKey{of: kind, c: *c, swap: swap, dead: dead})
		}
	}
	for k := range m.slots {
		for _, kind := range []kind{boxKind, leaseKind} {
			r := s.register(kind, k)
			of(kind, &r.cur)
			for j := range r.n {
				of(kind, &r.old[j])
			}
		}
		s.facts[k].attemptHolder = renameKey{swap: swap, dead: dead}.name(s.facts[k].attemptHolder)
		for e := range s.entrants {
			for i := range m.itemCount {
				of(boxKind, &s.entrants[e].p[i].boxes[k])
			}
		}
		for d := range s.dispatchers {
			p := &s.dispatchers[d].d[k]
			of(boxKind, &p.box.c)
			of(boxKind, &p.put)
			of(leaseKind, &p.lease.c)
			p.lost.holder = renameKey{swap: swap, dead: dead}.name(p.lost.holder)
		}
	}
}
