// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// PhaseOf returns the phase of an intent according to its outbox, or the recorded phase if ob is nil.
func PhaseOf(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationPhase {
	switch {
	case ob == nil:
		return in.Phase
	case apiutil.IsFinished(&ob.Status):
		return v1alpha1.NotificationPhase(ob.Status.Phase)
	default:
		return v1alpha1.NotificationPending
	}
}

// IsReopened reports whether an outbox is pending although its intent has finished. Either the outbox was replayed or
// revived, or the caller has read an old version of the outbox from a stale cache.
func IsReopened(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	return !intent.IsPending(in.Phase) && intent.IsPending(PhaseOf(in, ob))
}

// syncWithOutbox copies the delivery result from an outbox to its intent, because the intent can outlive the outbox.
func syncWithOutbox(f Facts, d Decision, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) {
	if !intent.IsFollowUp(in.Transition) {
		copyTriggerResult(in, ob, findCapabilities(f, in))
	}
	copyPhase(in, ob)
	// IsGivenUp reads only these two fields, to see whether the occurrence is still ongoing after this decision.
	nextStatus := &v1alpha1.WorkItemStatus{Phase: d.Phase, Occurrence: d.Occurrence}
	if intent.IsGivenUp(nextStatus, in, ob) {
		// The outbox was superseded after an attempt that may have arrived. GivenUp prevents a revival, which could send a
		// duplicate.
		in.Reason = v1alpha1.ReasonGivenUp
	}
}

// copyTriggerResult copies what later notifications need to update the incident, ticket or message of a trigger.
func copyTriggerResult(trigger *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, provider intent.Capabilities) {
	if provider.OpensIncidents || provider.UpdatesInPlace {
		trigger.Receipt = ob.Status.Receipt
		trigger.TicketIdentity = ob.Status.TicketIdentity
	}
	if ob.Status.Phase == v1alpha1.OutboxSuperseded && apiutil.MayHaveArrived(ob) {
		// Superseded alone would suggest that nothing was sent. But an attempt may have arrived, and then needs its follow-up.
		trigger.Outcome = v1alpha1.OutcomeAmbiguous
	} else {
		trigger.Outcome = ""
	}
}

// copyPhase copies the phase of an outbox to its intent. If the phase changes, so does the reason.
func copyPhase(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) {
	oldPhase := in.Phase
	in.Phase = PhaseOf(in, ob)
	if in.Phase == oldPhase {
		return
	}
	if intent.IsPending(oldPhase) && intent.IsPending(in.Phase) {
		return // The intent only moved from Recorded to Pending. It keeps the reason that applySuppression gave it.
	}
	reason := apiutil.DeliveredCondition(&ob.Status).Reason
	if intent.IsPending(in.Phase) || reason == v1alpha1.ReasonSent {
		// The old reason no longer applies to an outbox that is pending again. The reason Sent would only repeat the phase.
		in.Reason = ""
		return
	}
	in.Reason = reason
}
