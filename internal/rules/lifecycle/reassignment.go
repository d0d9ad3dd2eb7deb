// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// isReassigned reports whether the assignee has changed since the status was committed.
func isReassigned(item *v1alpha1.WorkItem) bool {
	return !isFromOlderVersion(&item.Status) && !apiutil.IsSameAssignee(item.Status.Assignee, item.Spec.Assignee)
}

// findEndedAcknowledgement returns the hash of the item's acknowledgement if a reassignment has ended it, or "".
//
// If the controller missed several edits, it cannot know whether the acknowledgement came before the reassignment. It
// then ends, because an unnecessary notification does less harm than a new assignee who is never notified.
func findEndedAcknowledgement(item *v1alpha1.WorkItem) string {
	ack := item.Spec.Acknowledgement
	if ack == nil {
		return ""
	}
	hash := hashAcknowledgement(ack)
	if hash == item.Status.EndedAcknowledgementDigest {
		return hash // An earlier reassignment ended it.
	}
	if !isReassigned(item) {
		return ""
	}
	if intent.IsByAssignee(item, ack) {
		return ""
	}
	// A restored item counts its generations anew.
	isSingleEdit := item.Generation == item.Status.ObservedGeneration+1 && !intent.IsRestored(item)
	if isSingleEdit && !intent.IsAcknowledged(item) {
		return "" // The same edit reassigned and acknowledged the item.
	}
	return hash
}

// findReassignedTargets returns, after a reassignment, the providers that were notified in this occurrence and that route
// the new assignee to a different recipient, and those for which that is unknown.
func findReassignedTargets(d *Decision, item *v1alpha1.WorkItem, providers Providers) (rerouted, unknown []v1alpha1.NotifyTarget) {
	if !isReassigned(item) {
		return nil, nil
	}
	isSeen := map[string]bool{}
	for _, in := range item.Status.Notifications {
		if isSeen[in.ProviderName] || !intent.IsAboutOverdue(&in, d.Occurrence) {
			continue
		}
		// The repeat to a provider that was removed is suppressed, and is revived if the provider is added again.
		mayReturn := d.NotifyOccurrence == d.Occurrence && !intent.WasNeverSent(&in)
		if !intent.IsTargeted(item, &in) && !mayReturn {
			continue
		}
		isSeen[in.ProviderName] = true
		target := v1alpha1.NotifyTarget{ProviderName: in.ProviderName}
		provider := providers[in.ProviderName]
		switch {
		case provider.HasUnknownRecipients:
			// A notification that waits for the provider will go to the new recipient anyway.
			if !hasPendingNotification(item, d.Occurrence, in.ProviderName) {
				unknown = append(unknown, target)
			}
		case hasNewRecipient(item, provider.Routing):
			rerouted = append(rerouted, target)
		}
	}
	return rerouted, unknown
}

// hasNewRecipient reports whether a provider routes the assignee in the spec to another recipient than the one in the status.
func hasNewRecipient(item *v1alpha1.WorkItem, routing apiutil.Routing) bool {
	return routing.FindRecipient(item.Spec.Assignee) != routing.FindRecipient(item.Status.Assignee)
}

func hasPendingNotification(item *v1alpha1.WorkItem, occurrence int32, provider string) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		return in.ProviderName == provider && intent.IsAboutOverdue(&in, occurrence) && intent.IsPending(in.Phase)
	})
}
