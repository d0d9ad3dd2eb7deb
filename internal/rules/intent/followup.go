// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// MayLeaveIncidentOpen reports whether an intent is a Cleared that has not been delivered: it is pending, held or
// dead-lettered. The incident that the Cleared is meant to resolve may then still be open.
func MayLeaveIncidentOpen(in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionCleared {
		return false
	}
	if in.Phase == v1alpha1.NotificationSent || in.Phase == v1alpha1.NotificationSuperseded {
		return false
	}
	// An email that reached only some of its recipients is dead-lettered, but counts as delivered here. Email opens no
	// incident, so one failing address need not prevent the deletion of the item.
	return in.Reason != outcome.ReasonPartiallyDelivered
}

// IsFollowUp reports whether a transition's notifications update earlier notifications. The earlier notifications are
// called the follow-up's triggers.
func IsFollowUp(t v1alpha1.Transition) bool {
	return t == v1alpha1.TransitionCleared || t == v1alpha1.TransitionAcknowledged
}

// IsSeriesEnd reports whether a notification announces that an item's renewals have ended. It is a Cleared without triggers, so
// that it arrives as a message of its own.
func IsSeriesEnd(in *v1alpha1.Intent) bool {
	return in.Cleared != nil && in.Cleared.Cause == v1alpha1.ClearNotRenewed
}

// ReferencedBy returns the triggers that a notification refers to, oldest first. A retrigger is a trigger, such as a
// repeat, that reuses the incident of an earlier trigger.
//   - A follow-up refers to the triggers that it names (see RefersTo), and to their retriggers.
//   - A retrigger refers to the earlier triggers of its incident.
func ReferencedBy(intents []v1alpha1.Intent, in *v1alpha1.Intent) []*v1alpha1.Intent {
	// The search normally stops at the notification itself. An Acknowledged also refers to later triggers: it can be
	// superseded and then revived, and a retrigger may have opened the incident in between.
	includesLater := in.Transition == v1alpha1.TransitionAcknowledged
	// A follow-up has no incident key. The loop then takes the key from the named trigger, and finds the retriggers by it.
	incidentKey := in.IncidentKey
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
	if IsTicketChange(followUp) {
		return IsSameTicket(followUp, trigger)
	}
	if trigger.ProviderName != followUp.ProviderName || trigger.Occurrence != followUp.Occurrence {
		return false
	}
	if followUp.Transition == v1alpha1.TransitionAcknowledged {
		return followUp.Acknowledges == trigger.OutboxName
	}
	if IsResolve(followUp) {
		return followUp.Cleared.OutboxName == trigger.OutboxName
	}
	// A provider without incidents, such as Slack, gets one Cleared for all notifications in the thread.
	return IsSameThread(followUp, trigger)
}

// HasClearing reports whether the trigger with this outbox name is followed by a Cleared that withdraws it and satisfies
// the predicate.
func HasClearing(intents []v1alpha1.Intent, outboxName string, matches func(*v1alpha1.Intent) bool) bool {
	index := slices.IndexFunc(intents, func(in v1alpha1.Intent) bool { return in.OutboxName == outboxName })
	if index < 0 {
		return false
	}
	trigger := &intents[index]
	return slices.ContainsFunc(intents[index+1:], func(later v1alpha1.Intent) bool {
		return WithdrawsTriggers(&later) && RefersTo(&later, trigger) && matches(&later)
	})
}

// IsCleared reports whether a trigger has a Cleared that is not superseded. That Cleared need not have been sent yet.
func IsCleared(intents []v1alpha1.Intent, trigger *v1alpha1.Intent) bool {
	return HasClearing(intents, trigger.OutboxName, func(cleared *v1alpha1.Intent) bool {
		return cleared.Phase != v1alpha1.NotificationSuperseded
	})
}
