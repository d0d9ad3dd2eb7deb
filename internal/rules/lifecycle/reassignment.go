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
		return "" // The new assignee has acknowledged the item.
	}
	// A restored item counts its generations anew.
	isSingleEdit := item.Generation == item.Status.ObservedGeneration+1 && !intent.IsRestored(item)
	if isSingleEdit && !intent.IsAcknowledged(item) {
		return "" // The same edit reassigned and acknowledged the item.
	}
	return hash
}

// findReassignedTargets returns the providers of this occurrence that may have to notify a new assignee. The rerouted
// ones have a different recipient for that assignee. The unknown ones are missing, so their recipients cannot be compared.
func findReassignedTargets(d *Decision, item *v1alpha1.WorkItem, providers Providers) (rerouted, unknown []v1alpha1.NotifyTarget) {
	if !isReassigned(item) {
		return nil, nil
	}
	for _, target := range listNotifiedTargets(d, item) {
		provider := providers[target.ProviderName]
		switch {
		case provider.HasUnknownRecipients:
			// A notification that waits for the provider will go to the new recipient anyway.
			if !hasPendingNotification(item, d.Occurrence, target.ProviderName) {
				unknown = append(unknown, target)
			}
		case hasNewRecipient(item, provider.Routing):
			rerouted = append(rerouted, target)
		}
	}
	return rerouted, unknown
}

// listNotifiedTargets returns the distinct providers that have a notification of the overdue occurrence, and that can
// get a repeat.
func listNotifiedTargets(d *Decision, item *v1alpha1.WorkItem) []v1alpha1.NotifyTarget {
	var targets []v1alpha1.NotifyTarget
	for _, in := range item.Status.Notifications {
		target := v1alpha1.NotifyTarget{ProviderName: in.ProviderName}
		if !intent.IsAboutOverdue(&in, d.Occurrence) || slices.Contains(targets, target) {
			continue
		}
		// A provider that was notified and then removed from the spec counts too. Its repeat is suppressed, and is revived
		// if the provider is added again.
		mayReturn := d.followsSpecEdits() && !intent.WasNeverSent(&in)
		if intent.IsTargeted(item, &in) || mayReturn {
			targets = append(targets, target)
		}
	}
	return targets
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
