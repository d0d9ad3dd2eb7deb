// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// MayLeaveIncidentOpen reports whether an intent is a Cleared that is still to be delivered: it is pending, held or
// dead-lettered.
func MayLeaveIncidentOpen(in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionCleared {
		return false
	}
	if in.Phase == v1alpha1.NotificationSent || in.Phase == v1alpha1.NotificationSuperseded {
		return false
	}
	// An email that missed only an invalid address is dead-lettered, but leaves nothing open.
	return in.Reason != outcome.ReasonPartiallyDelivered
}

// IsFollowUp reports whether a transition's notifications update earlier ones. Those are called the follow-up's triggers.
func IsFollowUp(t v1alpha1.Transition) bool {
	return t == v1alpha1.TransitionCleared || t == v1alpha1.TransitionAcknowledged
}

// ReferencedBy returns the triggers that a notification refers to, oldest first:
//   - for a follow-up, those that it names (see RefersTo) and the retriggers of their incident;
//   - for a retrigger (see IsRetrigger), the earlier triggers of its incident.
func ReferencedBy(intents []v1alpha1.Intent, in *v1alpha1.Intent) []*v1alpha1.Intent {
	// Triggers normally come first. But an Acknowledged can be revived after a later retrigger has opened its incident.
	includesLater := in.Transition == v1alpha1.TransitionAcknowledged
	incidentKey := in.IncidentKey // A follow-up has none. It takes the key of the trigger that it names.
	var triggers []*v1alpha1.Intent
	for i := range intents {
		candidate := &intents[i]
		if candidate.OutboxName == in.OutboxName && !includesLater {
			break
		}
		if IsFollowUp(candidate.Transition) {
			continue
		}
		isNamed := IsFollowUp(in.Transition) && RefersTo(in, candidate)
		if isNamed || IncidentKey(candidate) == incidentKey {
			triggers = append(triggers, candidate)
			incidentKey = IncidentKey(candidate)
		}
	}
	return triggers
}

// RefersTo reports whether a follow-up updates this trigger. The follow-up must be an Acknowledged or a Cleared.
func RefersTo(followUp, trigger *v1alpha1.Intent) bool {
	if trigger.ProviderName != followUp.ProviderName || trigger.Occurrence != followUp.Occurrence {
		return false
	}
	if followUp.Transition == v1alpha1.TransitionAcknowledged {
		return followUp.Acknowledges == trigger.OutboxName
	}
	if IsResolve(followUp) {
		return followUp.Cleared.OutboxName == trigger.OutboxName
	}
	// A provider without incidents, such as Slack, gets one Cleared for all its notifications of the occurrence.
	return true
}

// HasClearing reports whether the trigger with this outbox name is followed by a Cleared that refers to it and satisfies
// the predicate.
func HasClearing(intents []v1alpha1.Intent, outboxName string, matches func(*v1alpha1.Intent) bool) bool {
	index := slices.IndexFunc(intents, func(in v1alpha1.Intent) bool { return in.OutboxName == outboxName })
	if index < 0 {
		return false
	}
	trigger := &intents[index]
	return slices.ContainsFunc(intents[index+1:], func(later v1alpha1.Intent) bool {
		return later.Transition == v1alpha1.TransitionCleared && RefersTo(&later, trigger) && matches(&later)
	})
}

// IsCleared reports whether a trigger has a Cleared that is not superseded. That Cleared need not have been sent yet.
func IsCleared(intents []v1alpha1.Intent, trigger *v1alpha1.Intent) bool {
	return HasClearing(intents, trigger.OutboxName, func(cleared *v1alpha1.Intent) bool {
		return cleared.Phase != v1alpha1.NotificationSuperseded
	})
}
