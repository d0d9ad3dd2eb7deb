// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// The outbox that creates or reopens a ticket is deleted with its item, possibly during the request. The dispatcher therefore
// records that request and its result in the ticket's deletion resolve too.

// FindUninformedClosing returns the name of the deletion resolve that must learn of an outbox's request, or "". thread is the receipt
// of the ticket, or "" for a creation. A reopened ticket has a new deletion resolve, which may not have copied the receipt yet.
func FindUninformedClosing(f Facts, thread string) string {
	if !HasTicket(f.Outbox) || IsDeletionResolve(f.Outbox) || f.Item == nil || !sendsResolved(f.Provider) {
		return ""
	}
	own := FindIntent(f)
	isUpdate := thread != ""
	if intent.ClosesTicket(own) || (intent.IsFollowUp(own.Transition) && !isUpdate) {
		return "" // The request opens no ticket.
	}
	key := intent.TicketKey(f.Item.UID, own.Deadline, intent.TicketOwner(own))
	name := intent.TicketDeletionIdentity(f.Item.Name, key, f.Outbox.Spec.ProviderName).Name()
	if closing := f.FindOutbox(name); isUpdate && closing != nil && closing.Status.Receipt != "" {
		return ""
	}
	return name
}

// HasNoTicket reports whether a deletion resolve is for a ticket that no request can have created so far.
func HasNoTicket(closing *v1alpha1.NotificationOutbox) bool {
	isUnconfirmed := meta.IsStatusConditionTrue(closing.Status.Conditions, v1alpha1.ConditionTicketUnconfirmed)
	return HasTicket(closing) && closing.Status.Receipt == "" && !isUnconfirmed
}

// HasNothingToClose reports whether f.Outbox is a deletion resolve that stands for no ticket, not even for an unconfirmed one.
func HasNothingToClose(f Facts) bool {
	return HasNoTicket(f.Outbox) && !intent.IsUnconfirmedTicketKey(f.ResolvedIncident)
}

// HasUnconfirmedTicketRequest reports whether a request of a finished outbox may have written a ticket without a response, and no
// user has been asked to look for that ticket. The outbox may be trimmed.
func HasUnconfirmedTicketRequest(ob *v1alpha1.NotificationOutbox) bool {
	st := &ob.Status
	if !HasTicket(ob) || st.Phase == v1alpha1.OutboxHeld || IsWaived(ob) {
		return false
	}
	if replay := st.Decision; replay != nil {
		// The earlier attempts were considered when the outbox was held or dead-lettered.
		return slices.ContainsFunc(st.History, func(a v1alpha1.Attempt) bool {
			return a.Outcome == v1alpha1.OutcomeAmbiguous && !a.StartTime.Before(replay.Time)
		})
	}
	if st.Phase != v1alpha1.OutboxSent {
		return apiutil.MayHaveArrived(ob)
	}
	const accepted = 1
	return ob.Spec.PreviousKey != "" || st.Attempts > countRejections(st)+accepted
}

func countRejections(st *v1alpha1.NotificationOutboxStatus) int32 {
	count := st.EarlierRejections
	for _, attempt := range st.History {
		if attempt.Outcome == v1alpha1.OutcomeRejected {
			count++
		}
	}
	return count
}

// RecordCreationStart returns the status of a deletion resolve just before a request that creates its ticket.
func RecordCreationStart(closing *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *closing.Status.DeepCopy()
	if HasNoTicket(closing) {
		meta.SetStatusCondition(&st.Conditions, metav1.Condition{
			Type: v1alpha1.ConditionTicketUnconfirmed, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonAttemptRunning,
			Message: conditions.TicketUnconfirmed, ObservedGeneration: closing.Generation, LastTransitionTime: *apiutil.Timestamp(now),
		})
	}
	return st
}

// RecordUpdateStart returns the status of a deletion resolve just before a request that updates or reopens its ticket.
func RecordUpdateStart(closing *v1alpha1.NotificationOutbox, receipt, ticketIdentity string) v1alpha1.NotificationOutboxStatus {
	st := *closing.Status.DeepCopy()
	if st.Receipt == "" {
		setReceiptToResolve(&st, receipt, ticketIdentity)
	}
	return st
}

// RecordCreationResult returns the status of a deletion resolve after a creation. isOnlyRequest is false if an earlier one may
// have created a ticket, which a rejection of this one does not rule out.
func RecordCreationResult(
	closing *v1alpha1.NotificationOutbox, res outcome.Result, isOnlyRequest bool, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := *closing.Status.DeepCopy()
	if st.Receipt != "" {
		return st
	}
	if res.Class != outcome.Rejected {
		st = RecordCreationStart(closing, now) // The write before the request may have failed.
	}
	setReceiptToResolve(&st, res.Receipt, res.TicketIdentity)
	if res.Class == outcome.Rejected && isOnlyRequest {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionTicketUnconfirmed)
	}
	return st
}

func setReceiptToResolve(st *v1alpha1.NotificationOutboxStatus, receipt, ticketIdentity string) {
	st.Receipt = receipt
	st.TicketIdentity = ticketIdentity
	if receipt != "" {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionTicketUnconfirmed)
	}
}

// decideWithoutTicket returns the next step for an activated deletion resolve that lacks the receipt of its ticket.
func decideWithoutTicket(f Facts) Decision {
	if end := apiutil.TimeOf(f.Outbox.Status.NextAttemptTime); f.Now.Before(end) {
		return WaitFor(CauseBackoff, end) // A request in flight may still bring the receipt.
	}
	if HasNothingToClose(f) {
		return requireUncachedItem(f, Decision{Action: Collect})
	}
	message := conditions.TicketUnknown.With(AbandonCommand(f.Outbox.Namespace, f.Outbox.Name))
	return finishAs(v1alpha1.OutboxDeadLettered, outcome.ReasonTicketNotFound).WithMessage(message)
}

// checkAbandonedCreation abandons a follow-up whose ticket only abandoned notifications can have created. It would be dead-lettered,
// and ask the user for the same decision again.
func checkAbandonedCreation(f Facts) (Decision, bool) {
	if !intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return Decision{}, false
	}
	isAbandoned := false
	for _, s := range listTicketRecords(f) {
		if intent.IsFollowUp(s.Transition) || intent.WasNeverSent(s.Intent) {
			continue
		}
		if _, reason := s.result(); reason != v1alpha1.ReasonAbandoned || s.Receipt != "" || s.hasWrittenTicket() {
			return Decision{}, false
		}
		isAbandoned = true
	}
	return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonAbandoned).WithMessage(conditions.CreationAbandoned), isAbandoned
}
