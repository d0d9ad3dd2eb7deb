// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// tellsEnd tells whether a provider hears that an item is not overdue any more. The types of
// providers have written their default into the spec.
func tellsEnd(provider *v1alpha1.NotificationProvider) bool {
	return provider != nil && provider.Spec.OnEnd == v1alpha1.EndTell
}

// Arrived tells whether the provider may have taken an outbox over. It is certain that it has not
// if it refused every attempt, or if there was none.
func Arrived(ob *v1alpha1.NotificationOutbox) bool {
	st := &ob.Status
	return st.Phase == v1alpha1.OutboxSent || int(st.Attempts-st.EarlierRejections) > len(st.History) ||
		slices.ContainsFunc(st.History, func(a v1alpha1.Attempt) bool { return a.Outcome != v1alpha1.OutcomeRejected })
}

// awaitsClearing tells whether the provider still has to hear that an outbox does not hold any
// more. The outbox is kept until then: it knows what the provider calls the message.
func awaitsClearing(f Facts) bool {
	if f.Item == nil || Refers(f.Outbox.Spec.Transition) || !tellsEnd(f.Provider) {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	return in != nil && holdsNow(f.Item, in) || slices.ContainsFunc(ClearingsOf(f.Item.Status.Notifications, f.Outbox.Name), MayLeaveIncidentOpen)
}

// MayLeaveIncidentOpen reports whether an intent is a Cleared that is pending or needs a replay. An e-mail that
// missed one invalid address leaves nothing open.
func MayLeaveIncidentOpen(in *v1alpha1.Intent) bool {
	isDone := in.Phase == v1alpha1.NotificationSent || in.Phase == v1alpha1.NotificationSuperseded || in.Reason == outcome.ReasonPartiallyDelivered
	return in.Transition == v1alpha1.TransitionCleared && !isDone
}

// NumberOf is the number of a Cleared, a Repeated or an Acknowledged; 0 if an intent has none.
func NumberOf(in *v1alpha1.Intent) int {
	n, err := strconv.Atoi(detailIn(in.IdempotencyKey, in.Transition))
	if err != nil {
		return 0
	}
	return n
}

// Refers tells whether notifications of a transition are about earlier notifications, and not about the
// item alone.
func Refers(t v1alpha1.Transition) bool {
	return t == v1alpha1.TransitionCleared || t == v1alpha1.TransitionAcknowledged
}

// About returns the notifications that one of a transition that Refers is about, in their order. They
// stand before it.
func About(all []v1alpha1.Intent, in *v1alpha1.Intent) []*v1alpha1.Intent {
	var out []*v1alpha1.Intent
	for i := range all {
		earlier := &all[i]
		if earlier.OutboxName == in.OutboxName {
			break
		}
		if !Refers(earlier.Transition) && isAbout(in, earlier) {
			out = append(out, earlier)
		}
	}
	return out
}

func isAbout(in, earlier *v1alpha1.Intent) bool {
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
		case in != nil && later.Transition == v1alpha1.TransitionCleared && isAbout(later, in):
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
