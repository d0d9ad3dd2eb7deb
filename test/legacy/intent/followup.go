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
	isDone := in.Phase == v1alpha1.NotificationSent || in.Phase == v1alpha1.NotificationSuperseded || in.Reason == outcome.ReasonPartiallyDelivered
	return in.Transition == v1alpha1.TransitionCleared && !isDone
}

// IsFollowUp tells whether notifications of a transition are about earlier notifications, and not about the
// item alone.
func IsFollowUp(t v1alpha1.Transition) bool {
	return t == v1alpha1.TransitionCleared || t == v1alpha1.TransitionAcknowledged
}

// ReferencedBy returns the notifications that one of a transition that Refers is about, in their order. They
// stand before it.
func ReferencedBy(all []v1alpha1.Intent, in *v1alpha1.Intent) []*v1alpha1.Intent {
	var out []*v1alpha1.Intent
	for i := range all {
		earlier := &all[i]
		if earlier.OutboxName == in.OutboxName {
			break
		}
		if !IsFollowUp(earlier.Transition) && RefersTo(in, earlier) {
			out = append(out, earlier)
		}
	}
	return out
}

func RefersTo(in, earlier *v1alpha1.Intent) bool {
	if earlier.ProviderName != in.ProviderName || earlier.Occurrence != in.Occurrence {
		return false
	}
	if in.Transition == v1alpha1.TransitionAcknowledged {
		return in.Acknowledges == earlier.OutboxName
	}
	return in.Cleared == nil || in.Cleared.OutboxName == "" || in.Cleared.OutboxName == earlier.OutboxName
}

// ClearingsOf returns the intents by which a provider hears that a notification does not hold any more.
func ClearingsOf(all []v1alpha1.Intent, outboxName string) []*v1alpha1.Intent {
	var (
		out []*v1alpha1.Intent
		in  *v1alpha1.Intent
	)
	for i := range all {
		switch later := &all[i]; {
		case later.OutboxName == outboxName:
			in = later
		case in != nil && later.Transition == v1alpha1.TransitionCleared && RefersTo(later, in):
			out = append(out, later)
		}
	}
	return out
}

// IsCleared tells whether a provider was told, or will be, that a notification does not hold any more.
func IsCleared(all []v1alpha1.Intent, in *v1alpha1.Intent) bool {
	return slices.ContainsFunc(ClearingsOf(all, in.OutboxName), func(c *v1alpha1.Intent) bool {
		return c.Phase != v1alpha1.NotificationSuperseded
	})
}
