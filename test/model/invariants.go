// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// reportViolation records that the current step violates an invariant. Only the first violation is kept.
func (m *model) reportViolation(format string, args ...any) {
	if m.violation == "" {
		m.violation = fmt.Sprintf(format, args...)
	}
}

// checkItem runs before a WorkItem is written.
func (m *model) checkItem(s *state, i int, put id, begins int32) {
	before, after := &m.itemInfo[s.items[i].cur], &m.itemInfo[put]
	m.checkAdoption(s.items[i].cur, put)
	if after.acknowledged && !before.acknowledged && !m.pagerDuty {
		m.beginSilence(s, after)
	}
	if begins > 0 {
		bit := uint8(1) << begins
		switch {
		case s.begun[i]&bit != 0:
			m.reportViolation("I1: occurrence %d begins a second time", begins)
		case begins != before.occurrence+1:
			m.reportViolation("I1: occurrence %d begins after %d", begins, before.occurrence)
		case int32(s.due[i]) < begins:
			m.reportViolation("I1: occurrence %d begins, and the item was due %d times", begins, s.due[i])
		}
		s.begun[i] |= bit
	}
	if after.occurrence < before.occurrence {
		m.reportViolation("I1: the occurrence decreases from %d to %d", before.occurrence, after.occurrence)
	}
	if after.violation != "" {
		m.reportViolation("%s", after.violation)
	}
	for k := range m.slots {
		bit := uint8(1) << k
		if after.intents&bit != 0 {
			s.facts[k].intended = true
		}
		if before.intents&bit == 0 {
			continue
		}
		if after.intents&m.findAliases(k) == 0 && (before.open&bit != 0 || before.intent[k].Occurrence >= after.occurrence) {
			m.reportViolation("I9: the intent of %s is removed from the item while %s", m.slotName(k), before.intent[k].Phase)
		}
		if before.open&bit == 0 && after.open&bit != 0 && s.boxes[k].cur == 0 {
			m.reportViolation("I9: the intent of %s is reopened without an outbox", m.slotName(k))
		}
	}
}

// checkCreated runs before an outbox is created.
func (m *model) checkCreated(s *state, k int, put id) {
	f := &s.facts[k]
	if !f.intended {
		m.reportViolation("I2: the outbox of %s is created without a committed intent", m.slotName(k))
	}
	if f.created {
		m.reportViolation("I3: the outbox of %s is created a second time", m.slotName(k))
	}
	if ob := m.boxes.get(put); ob.Spec.IdempotencyKey != m.identity(k).Key() || ob.Name != m.identity(k).Name() {
		m.reportViolation("I3: the outbox %s has the key %s", ob.Name, ob.Spec.IdempotencyKey)
	}
	m.checkNotRepeated(s, k)
	f.created = true
}

// checkOutbox runs before the status of an outbox is written. op is the pc of the writing delivery.
func (m *model) checkOutbox(s *state, k int, put id, op uint8) {
	before, after := &m.outboxInfo[s.boxes[k].cur], &m.outboxInfo[put]
	f := &s.facts[k]
	if after.violation != "" {
		m.reportViolation("%s", after.violation)
	}
	if after.attempts < before.attempts {
		m.reportViolation("I8: attempts decrease from %d to %d", before.attempts, after.attempts)
	}
	replayed := op == toDecide && after.decision == v1alpha1.DecisionReplay
	if replayed {
		f.ambiguous = false
	}
	revived := before.phase == v1alpha1.OutboxSuperseded && !before.arrived && after.phase == v1alpha1.OutboxPending
	if revived && f.effects > 0 {
		m.reportViolation("I10: a superseded outbox is requeued although it was accepted")
	}
	switch final := before.phase == v1alpha1.OutboxSent || before.phase == v1alpha1.OutboxSuperseded; {
	case revived:
	case final && after.phase != before.phase:
		m.reportViolation("I6: the outbox is %s and becomes %s", before.phase, after.phase)
	case before.finished && after.phase != before.phase && op != toDecide:
		m.reportViolation("I6: the outbox is %s and becomes %s without a manual decision", before.phase, after.phase)
	case before.finished && !after.finished && !replayed:
		m.reportViolation("I6: the outbox is %s and becomes %s without a replay", before.phase, after.phase)
	}
	if m.outboxInfo[put].payload != m.outboxInfo[s.boxes[k].cur].payload {
		m.reportViolation("I4: the key or body of the outbox changes")
	}
}

// checkOutcome runs before an outcome is written. Only the outcome of the latest attempt may be recorded.
func (m *model) checkOutcome(s *state, d, k int, put id) {
	p, f := &s.dispatchers[d].d[k], &s.facts[k]
	before := &m.outboxInfo[s.boxes[k].cur]
	switch {
	case before.finished:
		m.reportViolation("I6: the outcome of attempt %d by %s is written on an outbox that is %s", p.num, holderNames[self(d)], before.phase)
	case f.attemptHolder != self(d) || f.number != p.num:
		m.reportViolation("I6: the outcome of attempt %d by %s is written after %s had begun attempt %d", p.num, holderNames[self(d)], holderNames[f.attemptHolder], f.number)
	}
	if isSentByRequest(&m.outboxInfo[put]) && f.effects == 0 {
		m.reportViolation("I9: the outbox becomes Sent, but no request was accepted")
	}
	if after := &m.outboxInfo[put]; isSentByRequest(after) && after.guarantee == v1alpha1.GuaranteeEffectivelyOnce && f.effects > 1 {
		m.reportViolation("I11: the outbox is Sent as EffectivelyOnce, and there were %d effects", f.effects)
	}
}

// checkDeleted runs before an outbox is garbage-collected.
func (m *model) checkDeleted(s *state, k int) {
	if k == m.deletionSlot || m.isOrphan(s, k) {
		return // There is no report to wait for.
	}
	i := m.slots[k].item
	item, box := &m.itemInfo[s.items[i].cur], &m.outboxInfo[s.boxes[k].cur]
	if !box.finished || box.phase == v1alpha1.OutboxHeld {
		m.reportViolation("I9: an outbox that is %q is collected", box.phase)
	}
	if item.intents&(1<<k) != 0 && item.intent[k].Phase != v1alpha1.NotificationPhase(box.phase) {
		m.reportViolation("I9: the outbox of %s is collected as %s, but the item reports %s", m.slotName(k), box.phase, item.intent[k].Phase)
	}
}

// checkTakeover runs before a Lease is taken over.
func (m *model) checkTakeover(s *state, d, k int) {
	lease := &s.leases[k]
	if held := s.now - max(lease.at, s.dispatchers[d].startedAt); held < leaseFor {
		m.reportViolation("I7: %s takes over the claim of %s after observing it for at most %d s", holderNames[self(d)], holderNames[m.leaseInfo[lease.cur].holder], held)
	}
}

// checkRequest runs when a request is sent to the provider.
func (m *model) checkRequest(s *state, d, k int) {
	p, f := &s.dispatchers[d].d[k], &s.facts[k]
	me := holderNames[self(d)]
	box := &m.outboxInfo[s.boxes[k].cur]
	if m.pagerDuty {
		m.checkIncidentEvent(s, d, k)
	} else {
		m.checkOrder(s, d, k)
	}
	if m.isOrphan(s, k) && s.boxes[k].cur == 0 {
		return // The garbage collector has deleted the outbox, and deletes its claim.
	}
	if !f.intended && k != m.deletionSlot {
		m.reportViolation("I2: %s sends a request, but there is no committed intent", me)
	}
	if reason := m.findClaimViolation(s, d, k); reason != "" {
		m.reportUnlessFrozen(p, "I5: %s sends a request, but %s", me, reason)
	}
	switch {
	case s.boxes[k].cur == 0:
		m.reportUnlessFrozen(p, "I5: %s sends a request, but the outbox was collected", me)
	case box.finished:
		m.reportUnlessFrozen(p, "I5: %s sends a request, but the outbox is %s", me, box.phase)
	}
	m.checkOverlap(s, d, k)
	if s.now < f.barrier {
		m.reportUnlessFrozen(p, "I12: %s sends a request %d s before the claim of an ambiguous attempt expires", me, f.barrier-s.now)
	}
	if m.hold && f.ambiguous {
		m.reportUnlessFrozen(p, "I12: %s sends a request after an ambiguous outcome, but the policy is Hold", me)
	}
	counted := box.attempts
	if s.leases[k].cur != 0 || m.off == claimFirst {
		counted = max(counted, 1)
	}
	f.calls = min(f.calls+1, 99)
	if f.calls > counted && s.boxes[k].cur != 0 {
		m.reportViolation("I8: %s sends request %d, but %d attempts are counted", me, f.calls, counted)
	}
	m.checkPayload(s, d, k)
}

// checkOrder checks that a Cleared is the last notification of its occurrence.
func (m *model) checkOrder(s *state, d, k int) {
	p, me := &s.dispatchers[d].d[k], holderNames[self(d)]
	for o, other := range m.slots {
		switch {
		case other.item != m.slots[k].item || other.occurrence != m.slots[k].occurrence || o == k:
		case m.slots[k].transitionOrDefault() == v1alpha1.TransitionCleared && s.boxes[o].cur != 0 && !m.outboxInfo[s.boxes[o].cur].finished:
			m.reportUnlessFrozen(p, "I9: %s sends a Cleared, but the notification that it clears is %q", me, m.outboxInfo[s.boxes[o].cur].phase)
		case other.transitionOrDefault() == v1alpha1.TransitionCleared && s.facts[o].calls > 0:
			m.reportUnlessFrozen(p, "I9: %s sends a notification that is already cleared", me)
		}
	}
}

// checkOverlap checks that no other dispatcher has a request in flight. Unless that dispatcher was frozen, it must have
// cancelled its request before its claim expired.
func (m *model) checkOverlap(s *state, d, k int) {
	for o := range s.dispatchers {
		other := &s.dispatchers[o].d[k]
		switch {
		case o == d || other.pc != calling:
		case other.frozen:
			m.gaps++
		default:
			m.reportUnlessFrozen(&s.dispatchers[d].d[k], "I6: %s sends a request while a request of %s is in flight", holderNames[self(d)], holderNames[self(o)])
		}
	}
}

// findClaimViolation describes why the dispatcher's claim does not permit a request, or returns "" if it does.
func (m *model) findClaimViolation(s *state, d, k int) string {
	p := &s.dispatchers[d].d[k]
	switch holder := m.leaseInfo[s.leases[k].cur].holder; {
	case holder == noHolder:
		return "there is no claim"
	case holder != self(d):
		return "the claim is held by " + holderNames[holder]
	case s.now >= p.start+leaseFor:
		return "its claim has expired"
	case !p.outboxRead:
		return "it has not re-read the outbox after its claim"
	}
	return ""
}

// reportUnlessFrozen reports a violation, unless the process was frozen between its last check and the network. Nothing
// can prevent such a request, which is the documented gap.
func (m *model) reportUnlessFrozen(p *delivery, format string, args ...any) {
	if p.frozen {
		m.gaps++
		return
	}
	m.reportViolation(format, args...)
}

// checkPayload checks that a request has the same key and body as the first one.
func (m *model) checkPayload(s *state, d, k int) {
	p, f := &s.dispatchers[d].d[k], &s.facts[k]
	payload := m.sentPayload(s, p, k)
	if f.payload == 0 {
		f.payload = payload
	}
	if f.payload != payload {
		m.reportViolation("I4: request %d sends %s, but the first request sent %s", f.calls, m.payloads.get(payload), m.payloads.get(f.payload))
	}
}

// findFinalStateViolation describes the violation in a quiescent state, or returns "" if there is none.
func (m *model) findFinalStateViolation(s *state) string {
	for k := range m.slots {
		f, box := &s.facts[k], &m.outboxInfo[s.boxes[k].cur]
		item := &m.itemInfo[s.items[m.slots[k].item].cur]
		intent := item.intent[k].Phase
		bit := uint8(1) << k
		switch {
		case !f.intended:
			continue
		case item.open&bit != 0:
			return fmt.Sprintf("I9: the intent of %s stays %s", m.slotName(k), intent)
		case s.boxes[k].cur != 0 && !box.finished:
			return fmt.Sprintf("I9: the outbox of %s stays %q", m.slotName(k), box.phase)
		case s.boxes[k].cur != 0 && item.intents&bit != 0 && intent != v1alpha1.NotificationPhase(box.phase):
			return fmt.Sprintf("I9: the outbox of %s is %s, but the item reports %s", m.slotName(k), box.phase, intent)
		case isSentByRequest(box) && f.effects == 0:
			return fmt.Sprintf("I9: %s is Sent, but no request was accepted", m.slotName(k))
		}
		if reason := m.findWrongGuarantee(s, k); reason != "" {
			return reason
		}
		if reason := cmp.Or(m.findMissingNotification(s, k), m.findLostMember(s, k)); reason != "" {
			return reason
		}
	}
	for i := range m.itemCount {
		if item := &m.itemInfo[s.items[i].cur]; item.active && item.phase == "" {
			return "I9: an item that is due is not Overdue"
		}
	}
	return cmp.Or(m.findLastingSilence(s), m.findStrandedIncident(s))
}

// findMissingNotification describes a notification that is required but was not sent: an escalation of an
// unacknowledged item, or a Cleared. A notification that may have been delivered is not sent again.
func (m *model) findMissingNotification(s *state, k int) string {
	item, f := &m.itemInfo[s.items[m.slots[k].item].cur], &s.facts[k]
	switch m.slots[k].transitionOrDefault() {
	case v1alpha1.TransitionEscalated:
		if item.active && !item.acknowledged && f.effects == 0 && !m.outboxInfo[s.boxes[k].cur].arrived {
			return fmt.Sprintf("I9: the item is unacknowledged, but %s is not sent", m.slotName(k))
		}
	case v1alpha1.TransitionOverdue:
		if m.pagerDuty {
			return "" // See findStrandedIncident.
		}
		for o := range m.slots {
			clears := m.slots[o].item == m.slots[k].item && m.slots[o].transitionOrDefault() == v1alpha1.TransitionCleared
			if clears && !item.active && f.effects > 0 && s.facts[o].effects == 0 {
				return fmt.Sprintf("I9: the item is %s, and %s is not sent", item.phase, m.slotName(o))
			}
		}
	case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged, v1alpha1.TransitionReminder, v1alpha1.TransitionRepeated:
	}
	return ""
}

// findWrongGuarantee describes what is wrong with the guarantee that an outbox reports.
func (m *model) findWrongGuarantee(s *state, k int) string {
	box := &m.outboxInfo[s.boxes[k].cur]
	changes := !box.finished || box.phase == v1alpha1.OutboxHeld
	within := m.keyed && int(s.now) < int(box.first)+m.window
	if s.boxes[k].cur == 0 || box.guarantee == "" || !changes {
		return ""
	}
	want := v1alpha1.GuaranteeAtLeastOnce
	if within {
		want = v1alpha1.GuaranteeEffectivelyOnce
	}
	if box.guarantee != want {
		return fmt.Sprintf("I11: %s reports %s, want %s", m.slotName(k), box.guarantee, want)
	}
	return ""
}

func (m *model) slotName(k int) string {
	id, what := m.identity(k), ""
	if id.Transition != v1alpha1.TransitionOverdue {
		what = string(id.Transition) + " of "
	}
	return fmt.Sprintf("%s%s, occurrence %d, to %s", what, id.WorkItemName, id.Occurrence, id.Provider)
}
