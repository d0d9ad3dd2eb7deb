// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

// The writes to the API server. Each invalidates the versions that others hold, and
// wakes whoever watches the object.

func (m *model) writeItem(s *state, i int, put id, begins int32) {
	before := s.items[i].cur
	m.checkItem(s, i, put, begins)
	s.write(itemKind, i, put)
	for e := range s.entrants {
		p := &s.entrants[e].p[i]
		p.item.current, p.dirty = false, true
	}
	if m.itemInfo[before].outboxInputs == m.itemInfo[put].outboxInputs && m.itemInfo[before].occurrence == m.itemInfo[put].occurrence {
		return
	}
	for k := range m.slots {
		if m.slots[k].item == i {
			m.enqueueOutbox(s, k)
		}
	}
}

func (m *model) enqueueOutbox(s *state, k int) {
	for d := range s.dispatchers {
		s.dispatchers[d].d[k].dirty = true
	}
}

// boxChanged is the event of an outbox: to the dispatchers, and to the entrants as far
// as its item has an intent of the name.
func (m *model) handleOutboxEvent(s *state, k int) {
	for d := range s.dispatchers {
		p := &s.dispatchers[d].d[k]
		p.box.current, p.dirty = false, true
	}
	i := m.slots[k].item
	for e := range s.entrants {
		s.entrants[e].p[i].dirty = true
	}
}

func (m *model) storeNewOutbox(s *state, k int, put id) {
	m.checkCreated(s, k, put)
	s.write(boxKind, k, put)
	m.handleOutboxEvent(s, k)
}

// writeBox writes a status; op is the state of the delivery that does.
func (m *model) writeOutbox(s *state, k int, put id, op uint8) {
	m.checkOutbox(s, k, put, op)
	s.write(boxKind, k, put)
	m.handleOutboxEvent(s, k)
}

func (m *model) deleteOutbox(s *state, k int) {
	m.checkDeleted(s, k)
	s.write(boxKind, k, 0)
	m.handleOutboxEvent(s, k)
	s.facts[k].collected = true
}

// writeLease writes a Lease. Nobody is woken: who waits for it has a timer.
func (m *model) writeLease(s *state, k int, put id) {
	s.write(leaseKind, k, put)
	for d := range s.dispatchers {
		s.dispatchers[d].d[k].lease.current = false
	}
}

// collectLease is what the garbage collector does with a Lease without an owner.
func (m *model) collectLease(s *state, k int) {
	m.writeLease(s, k, 0)
	m.enqueueOutbox(s, k)
}
