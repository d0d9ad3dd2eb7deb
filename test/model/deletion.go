// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// This file models the deletion of an item. Only the first incident has a deletion resolve, and only in a space with a
// slot for it.

// createDeletionResolve mirrors createDeletionResolves (controllers/workitem/deletion.go), up to its first API request.
func (m *model) createDeletionResolve(s *state, e, i int) {
	p, k := &s.entrants[e].p[i], m.deletionSlot
	switch {
	case k < 0 || p.boxes[k] != 0 || !m.itemInfo[p.item.c].needsDeletionResolve || m.off == deletionResolve:
		m.createMissingOutboxes(s, e, i, 0)
	case p.committed:
		p.pc = toCreateResolve
	default:
		p.pc = toConfirmIncident
	}
}

// confirmIncident mirrors the read in submitDeletionResolves (controllers/workitem/deletion.go).
func (m *model) confirmIncident(s *state, e, i int) {
	if live := s.items[i].cur; live != 0 && !m.itemInfo[live].needsDeletionResolve {
		m.createMissingOutboxes(s, e, i, 0)
		return
	}
	s.entrants[e].p[i].pc = toCreateResolve
}

// submitDeletionResolve mirrors the write in submitDeletionResolves (controllers/workitem/deletion.go). A failure does
// not delay the trigger.
func (m *model) submitDeletionResolve(s *state, e, i int, apiRes apiResult) {
	k := m.deletionSlot
	switch {
	case s.boxes[k].cur != 0:
	case apiRes == apiFailed:
		s.facts[k].hasCreateFailed = true
	default:
		s.facts[k] = fact{}
		s.write(boxKind, k, m.newDeletionResolve())
		m.handleOutboxEvent(s, k)
	}
	if apiRes != apiSucceeded {
		s.entrants[e].p[i].dirty = true
	}
	m.createMissingOutboxes(s, e, i, 0)
}

// newDeletionResolve returns the deletion resolve as the API server stores it.
func (r *rules) newDeletionResolve() id {
	q := desiredKey{slot: r.deletionSlot}
	if _, ok := r.desired[q]; !ok {
		payload, _ := provider.RenderResolve(v1alpha1.ProviderPagerDuty, r.identity(0).Key())
		ob := outbox.NewDeletionResolve(namespace, r.identity(q.slot), payload)
		ob.UID, ob.Generation = outboxUID(q.slot), 1
		r.desired[q] = r.boxes.put(ob)
	}
	return r.desired[q]
}

// isOrphan reports whether a slot belongs to a deleted item, so that the garbage collector deletes its outbox.
func (m *model) isOrphan(s *state, k int) bool {
	return k != m.deletionSlot && s.items[m.slots[k].item].cur == 0
}

// collectGarbage deletes a slot's outbox or Lease if its owner is gone, and reports whether it did.
func (m *model) collectGarbage(s *state, k int) bool {
	switch {
	case !m.hasGarbage(s, k):
		return false
	case s.boxes[k].cur != 0:
		m.deleteOutbox(s, k)
	default:
		m.collectLease(s, k)
	}
	return true
}

func (m *model) hasGarbage(s *state, k int) bool {
	if s.boxes[k].cur != 0 {
		return m.isOrphan(s, k)
	}
	return s.leases[k].cur != 0
}
