// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// HasPartialDelivery reports whether an attempt was accepted for only some of the recipients.
func HasPartialDelivery(st *v1alpha1.NotificationOutboxStatus) bool { return len(st.Recipients) > 0 }

// ReadProgress returns the stored state of each recipient, for the next attempt.
func ReadProgress(st *v1alpha1.NotificationOutboxStatus) []outcome.Recipient {
	var recipients []outcome.Recipient
	for _, r := range st.Recipients {
		recipients = append(recipients, outcome.Recipient{
			ID: r.ID, State: outcome.RecipientState(r.State), Address: r.Address, Message: r.Message,
		})
	}
	return recipients
}

// recordProgress stores the state of each recipient, so that a retry goes only to the remaining ones. The texts are cut to the
// CRD's limits.
func recordProgress(st *v1alpha1.NotificationOutboxStatus, res outcome.Result, isCrossNamespace bool) {
	if res.Recipients == nil {
		return // The delivery is not partial, or this attempt has no result per recipient. Any stored progress still holds.
	}
	st.Recipients = nil
	st.Receipt = apiutil.Truncate(res.Receipt, 1024) // The retry needs it to use the same email thread.
	for _, r := range res.Recipients {
		stored := v1alpha1.RecipientStatus{ID: r.ID, State: v1alpha1.RecipientState(r.State)}
		// An outbox must not reveal the addresses of a provider in another namespace.
		if !isCrossNamespace {
			stored.Address = apiutil.Truncate(r.Address, 320)
			stored.Message = apiutil.Truncate(r.Message, 256)
		}
		st.Recipients = append(st.Recipients, stored)
	}
}

// stopIfProgressIsLost stops the retries of a partial delivery if the API server does not store which recipients have the
// message. That happens with an outdated CRD, which lacks status.recipients. Every retry then goes to all recipients again.
//
// Once the third copy has been sent, the result becomes a permanent failure. Any other result is returned unchanged.
func stopIfProgressIsLost(st *v1alpha1.NotificationOutboxStatus, res outcome.Result) outcome.Result {
	if res.Reason != outcome.ReasonRecipientsDeferred {
		return res // The result is not a partial delivery that will be retried.
	}
	if HasPartialDelivery(st) {
		return res // The progress of earlier attempts was stored.
	}
	copies := 1 // The history does not have the current attempt yet.
	for _, attempt := range st.History {
		if attempt.Outcome == v1alpha1.OutcomeAccepted {
			copies++
		}
	}
	if copies >= 3 {
		res.Follow = outcome.FollowDeadLetter
		res.Reason = outcome.ReasonPartiallyDelivered
		res.Message = "retries stopped because status.recipients is not stored; update the NotificationOutbox CRD: " + res.Message
	}
	return res
}

// requeueRejectedRecipients makes a replay include the recipients that were rejected permanently.
func requeueRejectedRecipients(st *v1alpha1.NotificationOutboxStatus) {
	for i := range st.Recipients {
		if r := &st.Recipients[i]; r.State == v1alpha1.RecipientRejected {
			r.State = v1alpha1.RecipientDeferred
		}
	}
}

// endAtDeadline returns the decision for an outbox whose retry deadline has passed.
func endAtDeadline(st *v1alpha1.NotificationOutboxStatus) Decision {
	if !HasPartialDelivery(st) {
		return finishAs(v1alpha1.OutboxDeadLettered, v1alpha1.ReasonDeadlineExceeded)
	}
	return finishAs(v1alpha1.OutboxDeadLettered, outcome.ReasonPartiallyDelivered).WithMessage("the retry deadline passed before the server accepted all recipients; a replay sends the message only to the remaining ones")
}
