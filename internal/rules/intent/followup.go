// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// MayLeaveIncidentOpen reports whether an intent is a Cleared that is pending or needs a replay. An e-mail that
// missed one invalid address leaves nothing open.
func MayLeaveIncidentOpen(in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionCleared {
		return false
	}
	if in.Phase == v1alpha1.NotificationSent || in.Phase == v1alpha1.NotificationSuperseded {
		return false
	}
	return in.Reason != outcome.ReasonPartiallyDelivered
}

// IsFollowUp reports whether a transition's notifications refer to earlier notifications, which are called their
// triggers.
func IsFollowUp(t v1alpha1.Transition) bool {
	return t == v1alpha1.TransitionCleared || t == v1alpha1.TransitionAcknowledged
}

// ReferencedBy returns, in order, the triggers of a follow-up or the earlier triggers of a retrigger's incident. They
// precede in, except that an Acknowledged can be revived after a later retrigger has opened its incident.
func ReferencedBy(all []v1alpha1.Intent, in *v1alpha1.Intent) []*v1alpha1.Intent {
	var out []*v1alpha1.Intent
	key := in.IncidentKey
	for i := range all {
		earlier := &all[i]
		if earlier.OutboxName == in.OutboxName && in.Transition != v1alpha1.TransitionAcknowledged {
			break
		}
		if IsFollowUp(earlier.Transition) {
			continue
		}
		isNamed := IsFollowUp(in.Transition) && RefersTo(in, earlier)
		if isNamed || IncidentKey(earlier) == key {
			out = append(out, earlier)
			key = IncidentKey(earlier) // With its trigger's key, a follow-up also finds the retriggers.
		}
	}
	return out
}

// RefersTo reports whether earlier is a trigger of the follow-up in. A Cleared that names no outbox refers to all
// notifications of its provider and occurrence.
func RefersTo(in, earlier *v1alpha1.Intent) bool {
	if earlier.ProviderName != in.ProviderName || earlier.Occurrence != in.Occurrence {
		return false
	}
	if in.Transition == v1alpha1.TransitionAcknowledged {
		return in.Acknowledges == earlier.OutboxName
	}
	namesNoOutbox := in.Cleared == nil || in.Cleared.OutboxName == ""
	return namesNoOutbox || in.Cleared.OutboxName == earlier.OutboxName
}

// HasClearing reports whether the notification with this outbox name has a Cleared that matches.
func HasClearing(all []v1alpha1.Intent, outboxName string, matches func(*v1alpha1.Intent) bool) bool {
	own := slices.IndexFunc(all, func(in v1alpha1.Intent) bool { return in.OutboxName == outboxName })
	if own < 0 {
		return false
	}
	return slices.ContainsFunc(all[own+1:], func(later v1alpha1.Intent) bool {
		return later.Transition == v1alpha1.TransitionCleared && RefersTo(&later, &all[own]) && matches(&later)
	})
}

// IsCleared reports whether a notification has a Cleared that is not superseded.
func IsCleared(all []v1alpha1.Intent, in *v1alpha1.Intent) bool {
	return HasClearing(all, in.OutboxName, func(c *v1alpha1.Intent) bool { return c.Phase != v1alpha1.NotificationSuperseded })
}
