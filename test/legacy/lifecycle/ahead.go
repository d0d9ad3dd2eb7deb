// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// Heed returns a decision without the repetitions for providers that ring by themselves until somebody
// answers. Once somebody has, and does not have the item any more, they need one to ring again. They also do
// if none of the notifications so far made them ring.
func (d Decision) Heed(item *v1alpha1.WorkItem, hears map[string]Hearing) Decision {
	var fired []Firing
	for _, f := range d.Fired {
		if f.Transition == v1alpha1.TransitionRepeated {
			f.Notify = slices.DeleteFunc(slices.Clone(f.Notify), func(t v1alpha1.NotifyTarget) bool {
				return hears[t.ProviderName].rings() && ringing(item, d.Occurrence, t.ProviderName)
			})
			if len(f.Notify) == 0 {
				continue
			}
		}
		fired = append(fired, f)
	}
	d.Fired = fired
	return d
}

// ringing tells whether a provider has an incident of an occurrence, or is going to, that nobody has acknowledged.
func ringing(item *v1alpha1.WorkItem, occurrence int32, provider string) bool {
	all, last := item.Status.Notifications, ""
	for _, in := range all {
		if in.Occurrence == occurrence && in.ProviderName == provider && !intent.IsFollowUp(in.Transition) &&
			in.Transition != v1alpha1.TransitionReminder && !inVain(item, &in) {
			last = in.OutboxName
		}
	}
	return last != "" && !slices.ContainsFunc(all, func(in v1alpha1.Intent) bool {
		return in.Acknowledges == last && in.Phase != v1alpha1.NotificationSuperseded
	})
}

// inVain tells whether a notification was given up, which may never have arrived. One that was superseded for a
// reason that falls away is sent after all, if the item still names its provider for it. One that a person
// abandoned is needed by nobody.
func inVain(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Phase == v1alpha1.NotificationSuperseded && in.Reason != v1alpha1.ReasonAbandoned {
		return !intent.IsReversible(in.Reason) || !intent.IsTargeted(item, in)
	}
	return in.Phase == v1alpha1.NotificationDeadLettered
}
