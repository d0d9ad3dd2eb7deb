// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// isReassigned reports whether the assignee has changed since the status was committed.
func isReassigned(item *v1alpha1.WorkItem) bool {
	return !lacksUID(&item.Status) && !apiutil.IsSameAssignee(item.Status.Assignee, item.Spec.Assignee)
}

// findEndedAcknowledgement returns the hash of the item's acknowledgement if a reassignment has ended it, or "".
//
// If the controller missed several edits, it cannot know whether the acknowledgement came before or after the reassignment.
// The acknowledgement then counts as ended, because an unnecessary notification does less harm than a new assignee who is
// never notified.
func findEndedAcknowledgement(item *v1alpha1.WorkItem, now time.Time) string {
	ack := item.Spec.Acknowledgement
	if ack == nil {
		return ""
	}
	hash := hashAcknowledgement(ack)
	if hash == item.Status.EndedAcknowledgementDigest {
		return hash // An earlier reassignment ended this acknowledgement.
	}
	if !isReassigned(item) {
		return ""
	}
	if intent.IsByAssignee(item, ack) {
		return "" // The new assignee has acknowledged the item.
	}
	// The generation of a restored item starts again at 1, so it does not show the number of edits.
	isSingleEdit := item.Generation == item.Status.ObservedGeneration+1 && !intent.IsRestored(item)
	if isSingleEdit && !intent.IsAcknowledged(item) && !mayReturnWithUndo(item, ack, now) {
		return "" // The status shows no acknowledgement yet, so the one edit both reassigned and acknowledged the item.
	}
	return hash
}

// mayReturnWithUndo reports whether an acknowledgement from an earlier edit may only be without effect because of a renewal, a
// completion or a snooze. Undoing that must not silence the item for its new assignee.
func mayReturnWithUndo(item *v1alpha1.WorkItem, ack *v1alpha1.Acknowledgement, now time.Time) bool {
	st := &item.Status
	if st.Phase == v1alpha1.PhaseOverdue || st.History == nil {
		return false
	}
	until := item.AcknowledgedUntil()
	hasExpired := until != nil && !now.Before(until.Time)
	return !hasExpired && slices.Contains(st.History.Observed.Recorded, v1alpha1.DigestOf(ack))
}

// findReassignedTargets returns the providers that may have to notify the new assignee of an overdue item. The providers in
// rerouted have another recipient for the new assignee than for the previous one. The providers in unknown are missing, so
// their recipients cannot be compared.
func findReassignedTargets(d *Decision, item *v1alpha1.WorkItem, providers Providers) (rerouted, unknown []v1alpha1.NotifyTarget) {
	if !isReassigned(item) {
		return nil, nil
	}
	for _, target := range listNotifiedTargets(d, item) {
		provider := providers[target.ProviderName]
		switch {
		case provider.HasUnknownSettings:
			// A notification that waits for the provider will go to the new recipient anyway. An escalation or an
			// ordinary repeat does not count: the previous assignee could stop it with an acknowledgement.
			if !hasPendingOverdueOrHandover(item, d.Occurrence, target.ProviderName) {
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
		// A provider that was notified and then removed from the spec gets a repeat too. That repeat is suppressed for now,
		// and is revived if a user adds the provider again.
		mayBeAddedAgain := d.followsSpecEdits() && !intent.WasNeverSent(&in)
		if intent.IsTargeted(item, &in) || mayBeAddedAgain {
			targets = append(targets, target)
		}
	}
	return targets
}

// hasNewRecipient reports whether a provider has different recipients for the new assignee (in the spec) and the previous
// assignee (in the status).
func hasNewRecipient(item *v1alpha1.WorkItem, routing apiutil.Routing) bool {
	return routing.FindRoute(item.Namespace, item.Spec.Assignee) != routing.FindRoute(item.Namespace, item.Status.Assignee)
}

func hasPendingOverdueOrHandover(item *v1alpha1.WorkItem, occurrence int32, provider string) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		if in.Transition != v1alpha1.TransitionOverdue && in.Cause != v1alpha1.RepeatReassigned {
			return false
		}
		return in.ProviderName == provider && intent.IsAboutOverdue(&in, occurrence) && intent.IsPending(in.Phase)
	})
}
