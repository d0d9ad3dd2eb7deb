// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"encoding/json"
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// This file models PagerDuty, and checks I13 and I14 against its incidents.

// incidentState is the state of an incident in PagerDuty.
type incidentState uint8

const (
	incidentClosed incidentState = iota
	incidentTriggered
	incidentAcknowledged
)

// Values of incidentEvent.action.
const (
	actionTrigger     = "trigger"
	actionAcknowledge = "acknowledge"
	actionResolve     = "resolve"
)

// incidentEvent is a request to PagerDuty. An incident is identified by the slot whose idempotency key it has.
type incidentEvent struct {
	action   string
	incident int
}

// parseIncidentEvent returns the zero value if the provider is not PagerDuty.
func (r *rules) parseIncidentEvent(ob *v1alpha1.NotificationOutbox) incidentEvent {
	if !r.pagerDuty {
		return incidentEvent{}
	}
	var body struct {
		Action string `json:"event_action"`
		Key    string `json:"dedup_key"`
	}
	must(json.Unmarshal([]byte(ob.Spec.Payload.Body), &body) == nil, "the body of %s is not JSON", ob.Name)
	for k := range r.slots {
		if r.identity(k).Key() == body.Key {
			return incidentEvent{action: body.Action, incident: k}
		}
	}
	panic("the space has no slot for the incident " + body.Key)
}

// beginSilence records that an acknowledgement was committed. If it ends before the item reports a notification that was
// delivered just now, that notification counts as the one that ends it, which is a documented gap.
func (m *model) beginSilence(s *state, item *itemInfo) {
	for k := range m.slots {
		if s.facts[k].effects > 0 && item.intent[k].Phase != v1alpha1.NotificationSent {
			m.gaps++
			return
		}
	}
	s.isSilenced = true
}

// applyEvent applies an accepted request to the silence of its item and to its incident.
func (m *model) applyEvent(s *state, event incidentEvent) {
	incident := &s.facts[event.incident].incident
	switch {
	case !m.pagerDuty:
		s.isSilenced = false
	case event.action == actionTrigger && *incident == incidentClosed:
		*incident = incidentTriggered
	case event.action == actionAcknowledge && *incident == incidentTriggered:
		*incident = incidentAcknowledged
	case event.action == actionResolve:
		*incident = incidentClosed
	}
}

// checkIncidentEvent runs when a request is sent to PagerDuty. A resolve is the last event of its incident, and it never
// leaves an overdue item without an alert.
func (m *model) checkIncidentEvent(s *state, d, k int) {
	event, me := m.outboxInfo[s.dispatchers[d].d[k].box.c].event, holderNames[self(d)]
	f, name := &s.facts[event.incident], m.slotName(event.incident)
	if event.action == actionTrigger && f.isResolveSent {
		m.reportViolation("I14: %s triggers the incident of %s after its resolve", me, name)
	}
	if event.action != actionResolve {
		return
	}
	f.isResolveSent = true
	if m.isInFlight(s, incidentEvent{action: actionTrigger, incident: event.incident}) {
		m.reportViolation("I14: %s resolves the incident of %s while its trigger is in flight", me, name)
	}
	if m.itemInfo[s.items[0].cur].active && !m.isAlerting(s, event.incident) {
		m.reportViolation("I14: %s resolves the incident of %s, which is overdue and has no other", me, name)
	}
}

func (m *model) isInFlight(s *state, event incidentEvent) bool {
	for d := range s.dispatchers {
		for k := range m.slots {
			if p := &s.dispatchers[d].d[k]; p.pc == calling && m.outboxInfo[p.box.c].event == event {
				return true
			}
		}
	}
	return false
}

// isAlerting reports whether an incident other than except is triggered and not acknowledged.
func (m *model) isAlerting(s *state, except int) bool {
	for k := range m.slots {
		if k != except && s.facts[k].incident == incidentTriggered {
			return true
		}
	}
	return false
}

// findLastingSilence describes an overdue, unacknowledged item that alerts no one in a quiescent state (I13).
func (m *model) findLastingSilence(s *state) string {
	item := &m.itemInfo[s.items[0].cur]
	switch {
	case !item.active || item.acknowledged:
	case m.pagerDuty && !m.isAlerting(s, -1):
		return "I13: the item is overdue and unacknowledged, but no incident alerts"
	case s.isSilenced:
		return "I13: the acknowledgement has ended without a notification"
	}
	return ""
}

// findStrandedIncident describes an incident that should have been resolved in a quiescent state (I14).
func (m *model) findStrandedIncident(s *state) string {
	item, resolve := &m.itemInfo[s.items[0].cur], m.deletionSlot
	if resolve >= 0 && s.items[0].cur == 0 && s.facts[resolve].hasCreateFailed {
		return "" // The item reports DeletionResolveMissing until a retry succeeds, which is a documented limit.
	}
	for k := range m.slots {
		incident := s.facts[k].incident
		isReplaced := incident == incidentAcknowledged && !item.acknowledged
		if isReplaced || (incident != incidentClosed && !item.active) {
			return fmt.Sprintf("I14: the incident of %s stays open", m.slotName(k))
		}
	}
	if resolve >= 0 && s.items[0].cur != 0 && !item.active && s.boxes[resolve].cur != 0 {
		return "I14: the deletion resolve of a finished item is not discarded"
	}
	return ""
}
