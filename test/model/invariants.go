// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// broken notes that an invariant is broken by the step that is made. The first one
// counts.
func (m *model) reportViolation(format string, args ...any) {
	if m.violation == "" {
		m.violation = fmt.Sprintf(format, args...)
	}
}

// checkItem is asked before a status of a WorkItem is written.
func (m *model) checkItem(s *state, i int, put id, begins int32) {
	before, after := &m.itemInfo[s.items[i].cur], &m.itemInfo[put]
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
		m.reportViolation("I1: the occurrence goes back from %d to %d", before.occurrence, after.occurrence)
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
		if after.intents&bit == 0 && (before.open&bit != 0 || before.intent[k].Occurrence >= after.occurrence) {
			m.reportViolation("I9: the intent of %s leaves the item as %s", m.slotName(k), before.intent[k].Phase)
		}
		if before.open&bit == 0 && after.open&bit != 0 && s.boxes[k].cur == 0 {
			m.reportViolation("I9: the intent of %s opens again, and there is no outbox", m.slotName(k))
		}
	}
}

// checkCreated is asked before an outbox is created.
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
	f.created = true
}

// checkBox is asked before a status of an outbox is written; op is the state of the
// delivery that does.
func (m *model) checkOutbox(s *state, k int, put id, op uint8) {
	before, after := &m.outboxInfo[s.boxes[k].cur], &m.outboxInfo[put]
	f := &s.facts[k]
	if after.violation != "" {
		m.reportViolation("%s", after.violation)
	}
	if after.attempts < before.attempts {
		m.reportViolation("I8: attempts go back from %d to %d", before.attempts, after.attempts)
	}
	replayed := op == toDecide && after.decision == v1alpha1.DecisionReplay
	if replayed {
		f.ambiguous = false
	}
	revived := before.phase == v1alpha1.OutboxSuperseded && !before.arrived && after.phase == v1alpha1.OutboxPending
	if revived && f.effects > 0 {
		m.reportViolation("I10: the outbox was accepted and is to be sent after all")
	}
	switch final := before.phase == v1alpha1.OutboxSent || before.phase == v1alpha1.OutboxSuperseded; {
	case revived:
	case final && after.phase != before.phase:
		m.reportViolation("I6: the outbox is %s and becomes %s", before.phase, after.phase)
	case before.finished && after.phase != before.phase && op != toDecide:
		m.reportViolation("I6: the outbox is %s and becomes %s without a person's decision", before.phase, after.phase)
	case before.finished && !after.finished && !replayed:
		m.reportViolation("I6: the outbox is %s and becomes %s without a replay", before.phase, after.phase)
	}
	if m.outboxInfo[put].payload != m.outboxInfo[s.boxes[k].cur].payload {
		m.reportViolation("I4: what is to be sent changes")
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
		m.reportViolation("I9: the outbox becomes Sent, and no call was accepted")
	}
	if after := &m.outboxInfo[put]; isSentByRequest(after) && after.guarantee == v1alpha1.GuaranteeEffectivelyOnce && f.effects > 1 {
		m.reportViolation("I11: the outbox is Sent as EffectivelyOnce, and there were %d effects", f.effects)
	}
}

// checkDeleted is asked before an outbox is collected.
func (m *model) checkDeleted(s *state, k int) {
	i := m.slots[k].item
	item, box := &m.itemInfo[s.items[i].cur], &m.outboxInfo[s.boxes[k].cur]
	if !box.finished || box.phase == v1alpha1.OutboxHeld {
		m.reportViolation("I9: an outbox that is %q is collected", box.phase)
	}
	if item.intents&(1<<k) != 0 && item.intent[k].Phase != v1alpha1.NotificationPhase(box.phase) {
		m.reportViolation("I9: the outbox of %s is collected as %s, and the item says %s", m.slotName(k), box.phase, item.intent[k].Phase)
	}
}

// takesOver is asked before a Lease is taken over.
func (m *model) checkTakeover(s *state, d, k int) {
	lease := &s.leases[k]
	if held := s.now - max(lease.at, s.dispatchers[d].startedAt); held < leaseFor {
		m.reportViolation("I7: %s takes the claim of %s over, which it can have watched for %d s at most", holderNames[self(d)], holderNames[m.leaseInfo[lease.cur].holder], held)
	}
}

// calls is asked when a call is made.
func (m *model) checkRequest(s *state, d, k int) {
	p, f := &s.dispatchers[d].d[k], &s.facts[k]
	me := holderNames[self(d)]
	box := &m.outboxInfo[s.boxes[k].cur]
	if !f.intended {
		m.reportViolation("I2: %s calls, and there is no committed intent", me)
	}
	if reason := m.findClaimViolation(s, d, k); reason != "" {
		m.reportUnlessFrozen(p, "I5: %s calls, and %s", me, reason)
	}
	switch {
	case s.boxes[k].cur == 0:
		m.reportUnlessFrozen(p, "I5: %s calls, and the outbox was collected", me)
	case box.finished:
		m.reportUnlessFrozen(p, "I5: %s calls, and the outbox is %s", me, box.phase)
	}
	m.checkOrder(s, d, k)
	m.checkOverlap(s, d, k)
	if s.now < f.barrier {
		m.reportUnlessFrozen(p, "I12: %s calls %d s before the claim of a call runs out whose outcome is not definite", me, f.barrier-s.now)
	}
	if m.hold && f.ambiguous {
		m.reportUnlessFrozen(p, "I12: %s calls after an ambiguous outcome, and the policy is Hold", me)
	}
	counted := box.attempts
	if s.leases[k].cur != 0 || m.off == claimFirst {
		counted = max(counted, 1)
	}
	f.calls = min(f.calls+1, 99)
	if f.calls > counted && s.boxes[k].cur != 0 {
		m.reportViolation("I8: %s makes call %d, and %d attempts are counted", me, f.calls, counted)
	}
	m.checkPayload(s, d, k)
}

// inOrder is asked when a call is made: a Cleared is the last thing that is said of an occurrence.
func (m *model) checkOrder(s *state, d, k int) {
	p, me := &s.dispatchers[d].d[k], holderNames[self(d)]
	for o, other := range m.slots {
		switch {
		case other.item != m.slots[k].item || other.occurrence != m.slots[k].occurrence || o == k:
		case m.slots[k].transitionOrDefault() == v1alpha1.TransitionCleared && s.boxes[o].cur != 0 && !m.outboxInfo[s.boxes[o].cur].finished:
			m.reportUnlessFrozen(p, "I9: %s sends a Cleared, and what it clears is %q", me, m.outboxInfo[s.boxes[o].cur].phase)
		case other.transitionOrDefault() == v1alpha1.TransitionCleared && s.facts[o].calls > 0:
			m.reportUnlessFrozen(p, "I9: %s sends what is cleared already", me)
		}
	}
}

// overlaps is asked when a call is made: whoever else has one in flight must have
// cancelled it before the claim ran out, unless it was frozen.
func (m *model) checkOverlap(s *state, d, k int) {
	for o := range s.dispatchers {
		other := &s.dispatchers[o].d[k]
		switch {
		case o == d || other.pc != calling:
		case other.frozen:
			m.gaps++
		default:
			m.reportUnlessFrozen(&s.dispatchers[d].d[k], "I6: %s calls while a call of %s is in flight", holderNames[self(d)], holderNames[self(o)])
		}
	}
}

// unclaimed says what is wrong with the claim under which a call is made.
func (m *model) findClaimViolation(s *state, d, k int) string {
	p := &s.dispatchers[d].d[k]
	switch holder := m.leaseInfo[s.leases[k].cur].holder; {
	case holder == noHolder:
		return "there is no claim"
	case holder != self(d):
		return "the claim is held by " + holderNames[holder]
	case s.now >= p.start+leaseFor:
		return "its claim has run out"
	case !p.outboxRead:
		return "it has not looked at the outbox after its claim"
	}
	return ""
}

// gapOr reports a violation, unless the process was frozen between its last check and
// the network: nothing stops such a call. That gap is documented.
func (m *model) reportUnlessFrozen(p *delivery, format string, args ...any) {
	if p.frozen {
		m.gaps++
		return
	}
	m.reportViolation(format, args...)
}

// sends compares what is sent with what the first call sent.
func (m *model) checkPayload(s *state, d, k int) {
	p, f := &s.dispatchers[d].d[k], &s.facts[k]
	payload := m.sentPayload(s, p, k)
	if f.payload == 0 {
		f.payload = payload
	}
	if f.payload != payload {
		m.reportViolation("I4: call %d sends %s, and the first call sent %s", f.calls, m.payloads.get(payload), m.payloads.get(f.payload))
	}
}

// atRest says what is wrong with a world in which nothing happens any more by itself.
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
			return fmt.Sprintf("I9: the outbox of %s is %s, and the item says %s", m.slotName(k), box.phase, intent)
		case isSentByRequest(box) && f.effects == 0:
			return fmt.Sprintf("I9: %s is Sent, and no call was accepted", m.slotName(k))
		}
		if reason := m.findWrongGuarantee(s, k); reason != "" {
			return reason
		}
		if reason := m.findMissingNotification(s, k); reason != "" {
			return reason
		}
	}
	for i := range m.itemCount {
		if item := m.items.get(s.items[i].cur); lifecycle.IsActive(item) && item.Status.Phase == "" {
			return "I9: an item that is due is not Overdue"
		}
	}
	return ""
}

// findMissingNotification describes a notification that is required but was not sent: an escalation of an
// unacknowledged item, or a Cleared. A notification that may have been delivered is not sent again.
func (m *model) findMissingNotification(s *state, k int) string {
	item, f := &m.itemInfo[s.items[m.slots[k].item].cur], &s.facts[k]
	switch m.slots[k].transitionOrDefault() {
	case v1alpha1.TransitionEscalated:
		if item.active && !item.acknowledged && f.effects == 0 && !m.outboxInfo[s.boxes[k].cur].arrived {
			return fmt.Sprintf("I9: nobody has the item, and %s is not sent", m.slotName(k))
		}
	case v1alpha1.TransitionOverdue:
		for o := range m.slots {
			if m.slots[o].transitionOrDefault() == v1alpha1.TransitionCleared && !item.active && f.effects > 0 && s.facts[o].effects == 0 {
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
		return fmt.Sprintf("I11: %s shows %s, and %s holds", m.slotName(k), box.guarantee, want)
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
