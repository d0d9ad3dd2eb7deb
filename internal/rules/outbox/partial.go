// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// HasPartialDelivery reports whether an attempt was accepted for only some of the recipients.
func HasPartialDelivery(st *v1alpha1.NotificationOutboxStatus) bool { return len(st.Recipients) > 0 }

// ReadProgress returns the stored state of each recipient, for the next attempt.
func ReadProgress(st *v1alpha1.NotificationOutboxStatus) []outcome.Recipient {
	var out []outcome.Recipient
	for _, r := range st.Recipients {
		out = append(out, outcome.Recipient{ID: r.ID, State: outcome.RecipientState(r.State), Address: r.Address, Message: r.Message})
	}
	return out
}

// recordProgress stores the state of each recipient. An outbox must not reveal the addresses of a provider
// in another namespace.
func recordProgress(st *v1alpha1.NotificationOutboxStatus, res outcome.Result, isCrossNamespace bool) {
	if res.Recipients == nil {
		return
	}
	st.Recipients = nil
	st.Receipt = apiutil.Truncate(res.Receipt, 1024)
	for _, r := range res.Recipients {
		stored := v1alpha1.RecipientStatus{ID: r.ID, State: v1alpha1.RecipientState(r.State)}
		if !isCrossNamespace {
			stored.Address = apiutil.Truncate(r.Address, 320)
			stored.Message = apiutil.Truncate(r.Message, 256)
		}
		st.Recipients = append(st.Recipients, stored)
	}
}

// stopIfProgressIsLost ends a partial delivery at the third copy if status.recipients is missing. An
// outdated CRD prunes that field, so every retry would go to all recipients again.
func stopIfProgressIsLost(st *v1alpha1.NotificationOutboxStatus, res outcome.Result) outcome.Result {
	if res.Reason != outcome.ReasonRecipientsDeferred || HasPartialDelivery(st) {
		return res
	}
	copies := 0
	for _, a := range st.History {
		if a.Outcome == v1alpha1.OutcomeAccepted {
			copies++
		}
	}
	if copies >= 2 {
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

// endAtDeadline is the decision for an outbox whose retry deadline has passed.
func endAtDeadline(st *v1alpha1.NotificationOutboxStatus) Decision {
	d := finishAs(v1alpha1.OutboxDeadLettered, v1alpha1.ReasonDeadlineExceeded)
	if HasPartialDelivery(st) {
		d.Reason = outcome.ReasonPartiallyDelivered
		d.Message = conditions.Message{
			"the retry deadline passed before the server accepted all recipients; a replay sends the message only to the remaining ones",
		}
	}
	return d
}
