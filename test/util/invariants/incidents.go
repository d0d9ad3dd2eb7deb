// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Values of incidentEvent.Action.
const (
	actionTrigger = "trigger"
	actionResolve = "resolve"
)

// incidentEvent is the body of a request to PagerDuty.
type incidentEvent struct {
	Action string `json:"event_action"`
	Key    string `json:"dedup_key"`
}

// parseIncidentEvent returns the zero value for the body of any other provider.
func parseIncidentEvent(body string) (event incidentEvent) {
	if json.Unmarshal([]byte(body), &event) != nil {
		return incidentEvent{}
	}
	return event
}

func incidentKeyOf(in *v1alpha1.Intent) string {
	return cmp.Or(in.IncidentKey, in.PreviousKey, in.IdempotencyKey)
}

// findTrigger returns the index of the first intent that triggers an incident, or -1.
func findTrigger(st *v1alpha1.WorkItemStatus, key string) int {
	return slices.IndexFunc(st.Notifications, func(in v1alpha1.Intent) bool { return !isFollowUp(&in) && incidentKeyOf(&in) == key })
}

// isOnlyAlert reports whether an incident is about an ongoing occurrence, and no later incident has been opened in its
// place. The incident of a reminder does not count, because it may be about an earlier due time.
func isOnlyAlert(st *v1alpha1.WorkItemStatus, key string) bool {
	n := findTrigger(st, key)
	if n < 0 {
		return false
	}
	trigger := &st.Notifications[n]
	if st.Phase != v1alpha1.PhaseOverdue || trigger.Occurrence != st.Occurrence || trigger.Transition == v1alpha1.TransitionReminder {
		return false
	}
	return !slices.ContainsFunc(st.Notifications[n+1:], func(later v1alpha1.Intent) bool {
		return later.Transition == v1alpha1.TransitionRepeated && later.ProviderName == trigger.ProviderName &&
			later.Phase == v1alpha1.NotificationSent && incidentKeyOf(&later) != key
	})
}

// checkResolveIsDue checks the first half of I14: the incident of an overdue item is not resolved unless another one has
// replaced it. It looks at the items at the time of the resolve's first claim, which precedes its requests.
func (c *checker) checkResolveIsDue(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	created := ob.first()
	event := parseIncidentEvent(created.obj.Spec.Payload.Body)
	if event.Action != actionResolve || len(c.callsOf(created.obj)) == 0 {
		return
	}
	claimed := created.rv
	for _, lease := range sortByCreation(c.history.leases) {
		if first := lease.first(); first.obj.Name == created.obj.Name && first.rv > created.rv {
			claimed = first.rv
			break
		}
	}
	for _, item := range sortByCreation(c.history.items) {
		v, existed := item.at(claimed)
		if !existed || v.obj.DeletionTimestamp != nil || (item.deleted != 0 && item.deleted < claimed) {
			continue
		}
		if isOnlyAlert(&v.obj.Status, event.Key) {
			c.addViolation("I14", "%s resolves the incident %s while %s is overdue", created.obj.Name, event.Key, v.obj.Name)
		}
	}
}

// checkIncidentsResolved checks the second half of I14: an incident that may be open belongs to an item that still needs
// it, or has an outbox that shows the missing resolve.
func (c *checker) checkIncidentsResolved() {
	if c.world.InProgress {
		return
	}
	for _, key := range c.listOpenIncidents() {
		if !c.isIncidentExpected(key) && !c.hasVisibleResolve(key) {
			c.addViolation("I14", "the incident %s stays open, and no outbox shows that", key)
		}
	}
}

// listOpenIncidents returns the incidents for which no resolve was accepted after the last trigger that may have been.
func (c *checker) listOpenIncidents() []string {
	triggered, resolved := map[string]time.Time{}, map[string]time.Time{}
	for _, call := range c.world.Calls {
		event, mayBeAccepted := parseIncidentEvent(string(call.Body)), call.Status < http.StatusMultipleChoices
		switch {
		case event.Action == actionTrigger && mayBeAccepted:
			triggered[event.Key] = call.Time
		case event.Action == actionResolve && mayBeAccepted && call.Status != 0:
			resolved[event.Key] = call.Time
		}
	}
	maps.DeleteFunc(triggered, func(key string, at time.Time) bool { return resolved[key].After(at) })
	return slices.Sorted(maps.Keys(triggered))
}

// isIncidentExpected reports whether an incident is about a deadline that still applies, or its provider has not always
// had onEnd: Tell.
func (c *checker) isIncidentExpected(key string) bool {
	for _, item := range c.history.items {
		last := item.last().obj
		n := findTrigger(&last.Status, key)
		if n < 0 {
			continue
		}
		st, trigger := &last.Status, &last.Status.Notifications[n]
		isOngoing := st.Phase == v1alpha1.PhaseOverdue && trigger.Occurrence == st.Occurrence
		isUpcoming := st.Phase == v1alpha1.PhaseOpen && trigger.Occurrence == st.Occurrence+1
		exists := item.deleted == 0 && last.DeletionTimestamp == nil
		if exists && (isOngoing || isUpcoming) {
			return true
		}
	}
	for _, ob := range c.history.outboxes {
		if spec := &ob.first().obj.Spec; parseIncidentEvent(spec.Payload.Body).Key == key && c.hasIgnoredEnd(spec.ProviderName) {
			return true
		}
	}
	return false
}

func (c *checker) hasIgnoredEnd(provider string) bool {
	for k, p := range c.history.providers {
		if k.name == provider && slices.ContainsFunc(p.versions, func(v version[*v1alpha1.NotificationProvider]) bool {
			return v.obj.Spec.OnEnd == v1alpha1.EndIgnore
		}) {
			return true
		}
	}
	return false
}

// hasVisibleResolve reports whether a resolve of an incident is pending, has failed, or was waived by a user. A dormant
// outbox has no phase and does not count.
func (c *checker) hasVisibleResolve(key string) bool {
	visible := []v1alpha1.OutboxPhase{v1alpha1.OutboxPending, v1alpha1.OutboxHeld, v1alpha1.OutboxDeadLettered}
	for _, ob := range c.history.outboxes {
		last := ob.last().obj
		if parseIncidentEvent(last.Spec.Payload.Body) != (incidentEvent{Action: actionResolve, Key: key}) {
			continue
		}
		isWaived := last.Status.Decision != nil && last.Status.Decision.Action != v1alpha1.DecisionReplay
		if isWaived || (ob.deleted == 0 && slices.Contains(visible, last.Status.Phase)) {
			return true
		}
	}
	return false
}
