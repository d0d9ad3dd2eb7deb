// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

// model holds the rules of a space and the violation of the current step.
type model struct {
	*rules
	violation string
	// gaps counts the requests of processes that were frozen for longer than their claim between their last check and
	// the network, and the acknowledgements that may end silently (see beginSilence).
	gaps int
}

func newModel(c *config) *model { return &model{rules: newRules(c)} }

// initialState returns the first state of the space. Unless the space is settled, the items are due and have not been
// reconciled.
func (m *model) initialState() state {
	s := state{now: startTime, provider: !m.providerInitiallyMissing}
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
	if m.hasGrouping() {
		m.runEntrant(&s)
	}
	if m.isSettled {
		m.settle(&s)
	}
	for _, e := range m.history {
		must(m.applyEdit(&s, 0, e), "the user cannot make the edit %q", e)
		m.settle(&s)
	}
	if m.isItemUncached {
		s.items[0].n = 1
		for d := range s.dispatchers {
			s.dispatchers[d].behind.items[0] = 1
		}
	}
	s.left = m.budget
	return s
}

// findUrgentDispatcher returns the name of a running dispatcher that must send or cancel a request before time
// advances, or "" if there is none.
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

// hasRequestInFlight reports whether a process that is not frozen has a request in flight, which it would cancel in
// time.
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

// hasTimerOrClaim reports whether advancing the clock can have any effect.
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

// exchange swaps the dispatchers' identities in every object, or replaces the identity of a crashed dispatcher.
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
