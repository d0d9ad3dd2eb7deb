// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

// This file models writes to the API server. Each write makes the versions that other processes hold stale, and
// enqueues the object for its watchers.

func (m *model) writeItem(s *state, i int, put id, begins int32) {
	m.checkItem(s, i, put, begins)
	m.storeItem(s, i, put)
}

// storeItem stores an item, or deletes it if put is 0.
func (m *model) storeItem(s *state, i int, put id) {
	s.write(itemKind, i, put)
	for e := range s.entrants {
		p := &s.entrants[e].p[i]
		p.item.current, p.dirty = false, true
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

// handleOutboxEvent delivers an outbox event to the dispatchers, and enqueues the owning item for the entrants.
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

// writeOutbox writes the status of an outbox. op is the pc of the writing delivery.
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

// writeLease writes a Lease. It enqueues nothing, because a dispatcher that waits for a Lease has a timer.
func (m *model) writeLease(s *state, k int, put id) {
	s.write(leaseKind, k, put)
	for d := range s.dispatchers {
		s.dispatchers[d].d[k].lease.current = false
	}
}

// collectLease deletes an orphaned Lease, as the garbage collector does.
func (m *model) collectLease(s *state, k int) {
	m.writeLease(s, k, 0)
	m.enqueueOutbox(s, k)
}
