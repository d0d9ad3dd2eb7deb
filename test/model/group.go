// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"iter"
	"math/bits"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// This file models grouped requests. Each member is claimed, counted and recorded by the same steps as an individual
// delivery, in any order. The members share only the request: they are sent together, get the same result, and are
// cancelled together. The model groups as few as two members, like the dispatcher when the third one's claim fails.

// slotSet has a bit for each slot.
type slotSet uint8

func (set slotSet) first() int { return bits.TrailingZeros8(uint8(set)) }

func (set slotSet) all() iter.Seq[int] {
	return func(yield func(int) bool) {
		for rest := set; rest != 0 && yield(rest.first()); {
			rest &= rest - 1
		}
	}
}

// members returns the slots that the request of this delivery lists. k is its own slot.
func (p *delivery) members(k int) slotSet { return p.group | 1<<k }

// isLaterMember reports whether the delivery is in a group, but not its first member. k is its own slot.
func (p *delivery) isLaterMember(k int) bool { return p.members(k).first() != k }

// isPreparing reports whether a delivery is acquiring its claim or counting its attempt.
func (p *delivery) isPreparing() bool {
	return p.pc == toReadLease || p.pc == toClaim || p.pc == toReread || p.pc == toBegin
}

// hasGrouping reports whether any dispatcher sends grouped requests.
func (c *config) hasGrouping() bool { return c.groups[0] || c.groups[1] }

// canGroup reports whether a dispatcher may list an outbox in a grouped request.
func (m *model) canGroup(s *state, d, k int) bool {
	return m.groups[d] && m.outboxInfo[s.dispatchers[d].d[k].box.c].isGroupable
}

// findReadyMembers returns the deliveries that would be sent together with k, which is ready. It returns none while
// another member is still being prepared.
func (m *model) findReadyMembers(s *state, d, k int) slotSet {
	if !m.canGroup(s, d, k) {
		return 1 << k
	}
	var ready slotSet
	for o := range m.slots {
		p := &s.dispatchers[d].d[o]
		switch {
		case m.slots[o].transition != m.slots[k].transition || !m.canGroup(s, d, o):
		case p.isPreparing():
			return 0
		case p.pc == toLaunch:
			ready |= 1 << o
		}
	}
	return ready
}

// isWaitingForGroup reports whether a delivery has no step of its own, because the next one is shared by its group. The
// first member takes the shared steps.
func (m *model) isWaitingForGroup(s *state, d, k int) bool {
	switch p := &s.dispatchers[d].d[k]; p.pc {
	case toLaunch:
		return m.findReadyMembers(s, d, k).first() != k
	case toSend, calling:
		return p.isLaterMember(k)
	}
	return false
}

// checkClaims checks the claims of the members that are ready with k, and returns those that may be sent.
func (m *model) checkClaims(s *state, d, k int) (trusted slotSet) {
	for o := range m.findReadyMembers(s, d, k).all() {
		if m.checkClaim(s, d, o) {
			trusted |= 1 << o
		}
	}
	if bits.OnesCount8(uint8(trusted)) > 1 {
		for o := range trusted.all() {
			s.dispatchers[d].d[o].group = trusted
		}
	}
	return trusted
}

// isContentRejected reports whether a request lists the notification that the provider always rejects.
func (m *model) isContentRejected(s *state, d, k int) bool {
	return m.rejectsFirstSlot && s.dispatchers[d].d[k].members(k).first() == 0
}

// closeWindow reconciles all enqueued outboxes of a dispatcher in one step, and reports whether there were any.
func (m *model) closeWindow(s *state, d int) (hasMembers bool) {
	for k := range m.slots {
		if p := &s.dispatchers[d].d[k]; p.pc == idle && p.dirty {
			m.reconcileOutbox(s, d, k, cacheVersions{})
			hasMembers = true
		}
	}
	return hasMembers
}

// runEntrant runs the WorkItem controller until it is idle. The spaces with grouping do this after every step, because
// the other spaces cover its interleavings.
func (m *model) runEntrant(s *state) {
	for i := range m.itemCount {
		for p := &s.entrants[0].p[i]; p.pc != idle || p.dirty || (p.timer != 0 && p.timer <= s.now); {
			if p.pc == idle {
				m.reconcileItem(s, 0, i, cacheVersions{})
			} else {
				m.stepItem(s, 0, i, apiSucceeded)
			}
		}
	}
}

// checkRepeatIsVisible runs after a notification had an effect. Its outbox must already show an ambiguous attempt for
// every effect but one.
func (m *model) checkRepeatIsVisible(s *state, k int) {
	effects, box := s.facts[k].effects, s.boxes[k].cur
	if shown := m.outboxInfo[box].ambiguousAttempts; box != 0 && effects > shown+1 {
		m.reportViolation("I12: %s arrives %d times, but its outbox shows %d ambiguous attempts", m.slotName(k), effects, shown)
	}
}

// findLostMember describes a notification that never arrived, although its item is active and the provider accepts it.
func (m *model) findLostMember(s *state, k int) string {
	isActive := m.itemInfo[s.items[m.slots[k].item].cur].active
	isAcceptable := !m.rejectsFirstSlot || k != 0
	if m.hasGrouping() && isActive && isAcceptable && s.facts[k].effects == 0 {
		return fmt.Sprintf("I9: %s is %s and never arrived", m.slotName(k), m.outboxInfo[s.boxes[k].cur].phase)
	}
	return ""
}

// reduceHistory returns what the grouping rules and checkRepeatIsVisible read from a history.
func reduceHistory(history []v1alpha1.Attempt) (out []v1alpha1.Attempt) {
	for _, a := range history {
		out = append(out, v1alpha1.Attempt{Outcome: a.Outcome, Reason: a.Reason, HTTPStatus: a.HTTPStatus})
	}
	return out
}

func countAmbiguous(history []v1alpha1.Attempt) (n uint8) {
	for _, a := range history {
		n += bit(a.Outcome == v1alpha1.OutcomeAmbiguous)
	}
	return n
}

// isGroupable wraps outbox.GroupingWait. The wait itself is not modelled: nothing is written or claimed during it, so it
// is equivalent to a slow process.
func (r *rules) isGroupable(ob *v1alpha1.NotificationOutbox) bool {
	_, ok := outbox.GroupingWait(outbox.Facts{Outbox: ob, Provider: r.providers[r.slotOf(ob.Name)]})
	return ok
}
