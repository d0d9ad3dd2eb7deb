// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"slices"
	"strconv"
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

// FindUnconfirmedRequest sums up the ambiguous attempts of an outbox and an earlier summary, which may be nil. The time is that of the
// first attempt, because any of them may have created a ticket, even one that the history has dropped.
func FindUnconfirmedRequest(earlier *v1alpha1.UnconfirmedRequest, ob *v1alpha1.NotificationOutbox) *v1alpha1.UnconfirmedRequest {
	found := earlier.DeepCopy()
	for _, attempt := range ob.Status.History {
		if attempt.Outcome != v1alpha1.OutcomeAmbiguous || ob.Status.FirstAttemptTime == nil {
			continue
		}
		request := newUnconfirmedRequest(int(attempt.HTTPStatus), ob.Status.FirstAttemptTime.Time)
		found = cmp.Or(found, request)
		if request.HTTPStatus == 0 {
			found.HTTPStatus = 0 // This is more likely to hide a ticket than an error is.
		}
	}
	return found
}

// newUnconfirmedRequest treats a success without a ticket's ID as a lost response.
func newUnconfirmedRequest(httpStatus int, start time.Time) *v1alpha1.UnconfirmedRequest {
	const firstError, lastError = 400, 999
	request := &v1alpha1.UnconfirmedRequest{Time: apiutil.Timestamp(start)}
	if httpStatus >= firstError && httpStatus <= lastError {
		request.HTTPStatus = int32(httpStatus)
	}
	return request
}

// DescribeUnconfirmed says why the result of a request is not known. request is nil if the status does not record it.
func DescribeUnconfirmed(request *v1alpha1.UnconfirmedRequest) string {
	if request == nil {
		return conditions.ResponseUnknown
	}
	at := request.Time.UTC().Format(time.RFC3339)
	if request.HTTPStatus == 0 {
		return conditions.ResponseLost.With(at)
	}
	return conditions.ResponseInconclusive.With(strconv.Itoa(int(request.HTTPStatus)), at)
}

// CauseUnconfirmed selects the outboxes that stand for a reported ticket whose ID is not known.
const CauseUnconfirmed = "Unconfirmed"

// AbandonUnconfirmedCommand returns the command that ends all such reports of a provider in a namespace.
func AbandonUnconfirmedCommand(namespace, provider string) string {
	return AbandonCommand(namespace, "--provider "+provider+" --cause "+CauseUnconfirmed)
}

// ReportsUnconfirmed reports whether an outbox is the dead letter of a deleted item whose ticket's ID is not known.
func ReportsUnconfirmed(ob *v1alpha1.NotificationOutbox) bool {
	return IsDeletionResolve(ob) && HasTicket(ob) && ob.Status.Phase == v1alpha1.OutboxDeadLettered && ob.Status.Receipt == ""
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
	if !IsTicketUnconfirmed(closing) { // Otherwise the condition describes an earlier request, which this one cannot rule out.
		markUnconfirmed(&st, closing.Generation, nil, now)
	}
	return st
}

func markUnconfirmed(st *v1alpha1.NotificationOutboxStatus, generation int64, request *v1alpha1.UnconfirmedRequest, now time.Time) {
	meta.SetStatusCondition(&st.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionTicketUnconfirmed, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonAttemptRunning,
		Message: conditions.TicketUnconfirmed.With(DescribeUnconfirmed(request)), ObservedGeneration: generation,
		LastTransitionTime: *apiutil.Timestamp(now),
	})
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
	closing *v1alpha1.NotificationOutbox, res outcome.Result, isOnlyRequest bool, start time.Time,
) v1alpha1.NotificationOutboxStatus {
	st := RecordReceipt(closing, res.Receipt, res.TicketIdentity)
	isStored := res.Receipt != "" && st.Receipt == res.Receipt && outcome.IsSameTicketIdentity(st.TicketIdentity, res.TicketIdentity)
	if res.Class != outcome.Rejected && !isStored {
		st = RecordCreationStart(closing, start) // The write before the request may have failed.
		if isOnlyRequest {
			markUnconfirmed(&st, closing.Generation, newUnconfirmedRequest(res.HTTPStatus, start), start)
		}
		return st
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
	doubt := conditions.TicketUnconfirmed.With(DescribeUnconfirmed(nil))
	if c := meta.FindStatusCondition(closing.Status.Conditions, v1alpha1.ConditionTicketUnconfirmed); c != nil {
		doubt = c.Message
	}
	return conditions.TicketUnknown.With(doubt, AbandonCommand(closing.Namespace, closing.Name))
}

// decideWithoutTicket returns the next step for an activated deletion resolve that lacks the receipt of its ticket.
func decideWithoutTicket(f Facts) Decision {
	if end := apiutil.TimeOf(f.Outbox.Status.NextAttemptTime); f.Now.Before(end) {
		return WaitFor(CauseBackoff, end) // A request in flight may still bring the receipt.
	}
	if HasNothingToClose(f) {
		return requireUncachedItem(f, Decision{Action: Collect})
	}
	abandonAll := AbandonUnconfirmedCommand(f.Outbox.Namespace, f.Outbox.Spec.ProviderName)
	message := describeUnknownTicket(f.Outbox) + conditions.ClearAllUnconfirmed.With(abandonAll)
	return finishAs(v1alpha1.OutboxDeadLettered, outcome.ReasonTicketNotFound).WithMessage(message)
}

// checkUnconfirmedCreation supersedes a follow-up for a ticket that is not known to exist. It would be dead-lettered, although the item
// reports the doubt itself, or a user has already settled it by abandoning each notification that may have created the ticket.
func checkUnconfirmedCreation(f Facts) (Decision, bool) {
	if !intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return Decision{}, false
	}
	var isReported, isAbandoned, isUnexplained bool
	for _, s := range listTicketRecords(f) {
		if intent.IsFollowUp(s.Transition) || intent.WasNeverSent(s.Intent) {
			continue
		}
		if s.Receipt != "" || s.hasWrittenTicket() {
			return Decision{}, false // The ticket is at another URL, and the dead letter says what to do.
		}
		_, reason := s.result()
		switch {
		case s.isReportedAsUnconfirmed():
			isReported = true
		case reason == v1alpha1.ReasonAbandoned:
			isAbandoned = true
		default:
			isUnexplained = true
		}
	}
	if isReported {
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonNothingToClear).WithMessage(conditions.CreationUnconfirmed), true
	}
	return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonAbandoned).WithMessage(conditions.CreationAbandoned), isAbandoned && !isUnexplained
}

// isReportedAsUnconfirmed reports whether the item has recorded that a sibling may have created a ticket, or will with its result.
func (s sibling) isReportedAsUnconfirmed() bool {
	if s.CreationOutcome == v1alpha1.OutcomeAmbiguous {
		return true
	}
	hasNewResult := s.outbox != nil && intent.IsPending(s.Phase) && apiutil.IsFinished(&s.outbox.Status)
	return hasNewResult && HasUnconfirmedTicketRequest(s.outbox)
}
