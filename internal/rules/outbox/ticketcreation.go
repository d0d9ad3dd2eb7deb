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

// FindClosing returns the name of the deletion resolve for the ticket that an outbox's request may open, or "". thread is the receipt
// of the ticket, or "" for a creation.
func FindClosing(f Facts, thread string) string {
	if !HasTicket(f.Outbox) || IsDeletionResolve(f.Outbox) || f.Item == nil || !sendsResolved(f.Provider) {
		return ""
	}
	own := FindIntent(f)
	if intent.ClosesTicket(own) || (intent.IsFollowUp(own.Transition) && thread == "") {
		return "" // The request opens no ticket.
	}
	key := intent.TicketKey(f.Item.UID, own.Deadline, intent.TicketOwner(own))
	return intent.TicketDeletionIdentity(f.Item.Name, key, f.Outbox.Spec.ProviderName).Name()
}

// IsTicketUnconfirmed reports whether a request may have created a ticket whose ID a deletion resolve lacks.
func IsTicketUnconfirmed(closing *v1alpha1.NotificationOutbox) bool {
	return meta.IsStatusConditionTrue(closing.Status.Conditions, v1alpha1.ConditionTicketUnconfirmed)
}

// HasNoTicket reports whether a deletion resolve is for a ticket that no request can have created so far.
func HasNoTicket(closing *v1alpha1.NotificationOutbox) bool {
	return HasTicket(closing) && closing.Status.Receipt == "" && !IsTicketUnconfirmed(closing)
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

// RecordCreationStart returns the status of a deletion resolve just before a request that creates a ticket.
func RecordCreationStart(closing *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *closing.Status.DeepCopy()
	meta.SetStatusCondition(&st.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionTicketUnconfirmed, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonAttemptRunning,
		Message: conditions.TicketUnconfirmed, ObservedGeneration: closing.Generation, LastTransitionTime: *apiutil.Timestamp(now),
	})
	return st
}

// RecordReceipt returns the status of a deletion resolve that has learned of a ticket. It keeps an earlier ticket, which the item
// must first give a deletion resolve of its own.
func RecordReceipt(closing *v1alpha1.NotificationOutbox, receipt, ticketIdentity string) v1alpha1.NotificationOutboxStatus {
	st := *closing.Status.DeepCopy()
	if st.Receipt == "" {
		st.Receipt = receipt
		st.TicketIdentity = ticketIdentity
	}
	return st
}

// RecordCreationResult returns the status of a deletion resolve after a creation. isOnlyRequest is false if an earlier one may
// have created a ticket, which no result of this one rules out.
func RecordCreationResult(
	closing *v1alpha1.NotificationOutbox, res outcome.Result, isOnlyRequest bool, now time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := RecordReceipt(closing, res.Receipt, res.TicketIdentity)
	isStored := res.Receipt != "" && st.Receipt == res.Receipt && outcome.IsSameTicketIdentity(st.TicketIdentity, res.TicketIdentity)
	if res.Class != outcome.Rejected && !isStored {
		return RecordCreationStart(closing, now) // The write before the request may have failed.
	}
	if isOnlyRequest {
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionTicketUnconfirmed)
	}
	return st
}

// canConfirmTicket reports whether a deletion resolve no longer needs its TicketUnconfirmed condition. The item must know its ticket,
// and have the result of each notification that may have created another one. The item then reports those itself.
func canConfirmTicket(f Facts) bool {
	if !IsTicketUnconfirmed(f.Outbox) {
		return false
	}
	triggers := intent.FindIncident(f.Item, f.ResolvedIncident).Triggers
	for _, trigger := range triggers {
		phase, _ := sibling{Intent: trigger, outbox: findOutboxOf(f, trigger)}.result()
		if phase != trigger.Phase {
			return false
		}
		if intent.IsPending(phase) || phase == v1alpha1.NotificationHeld {
			return false // Only its outbox knows of a lost response, and that is deleted with the item.
		}
	}
	return slices.ContainsFunc(triggers, intent.HasTicketReceipt)
}

func describeUnknownTicket(closing *v1alpha1.NotificationOutbox) string {
	return conditions.TicketUnknown.With(AbandonCommand(closing.Namespace, closing.Name))
}

// decideWithoutTicket returns the next step for an activated deletion resolve that lacks the receipt of its ticket.
func decideWithoutTicket(f Facts) Decision {
	if end := apiutil.TimeOf(f.Outbox.Status.NextAttemptTime); f.Now.Before(end) {
		return WaitFor(CauseBackoff, end) // A request in flight may still bring the receipt.
	}
	if HasNothingToClose(f) {
		return requireUncachedItem(f, Decision{Action: Collect})
	}
	return finishAs(v1alpha1.OutboxDeadLettered, outcome.ReasonTicketNotFound).WithMessage(describeUnknownTicket(f.Outbox))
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
