// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// NextDelivery returns when an item next notifies a provider if no user acts, or zero if it never does.
func NextDelivery(item *v1alpha1.WorkItem, now time.Time) time.Time {
	for upcoming := range lifecycle.Forecast(item, nil, now) {
		if len(upcoming.Notify) > 0 {
			return upcoming.At
		}
	}
	return time.Time{}
}

// NotifiesNewAssignee reports whether an item that was just reassigned notifies an assignee with their own address at once.
func NotifiesNewAssignee(item *v1alpha1.WorkItem, now time.Time) bool {
	providers := lifecycle.Providers{}
	for _, in := range item.Status.Notifications {
		isUnsent := in.Transition == v1alpha1.TransitionOverdue && intent.IsPending(in.Phase)
		if isUnsent && intent.IsStillTrue(item, &in) {
			return true // It goes to the new assignee, so nothing else fires.
		}
		providers[in.ProviderName] = intent.Capabilities{HasUnknownSettings: true} // The user may not be allowed to read providers.
	}
	hasRecipients := func(firing lifecycle.Firing) bool { return len(firing.Notify) > 0 }
	return slices.ContainsFunc(lifecycle.ImmediateFirings(item, providers, now), hasRecipients)
}
