// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

var emptyDigest = apiutil.Hash("")

// Trim saves memory in the cache: it removes the parts of a finished outbox that no decision needs. It modifies the outbox,
// and reports whether it did. A trimmed outbox must never be sent.
func Trim(ob *v1alpha1.NotificationOutbox) (isTrimmed bool) {
	if !apiutil.IsFinished(&ob.Status) {
		return false
	}
	if IsDeletionResolve(ob) {
		return false // decideDeletionResolve needs the incident key from the body, even after the outbox has finished.
	}
	ob.Labels = nil
	dropPayload(ob)
	// A Sent status never changes again. Any other may be changed and written back, so it must stay complete.
	needsAttempts := HasTicket(ob) && ob.Status.Attempts > 1 // HasUnconfirmedTicketRequest reads them.
	if ob.Status.Phase == v1alpha1.OutboxSent && !needsAttempts {
		ob.Status = summarizeSent(ob)
	}
	return true
}

// dropPayload removes the message from an outbox, without changing the results of TransitionTime and isWellFormed.
func dropPayload(ob *v1alpha1.NotificationOutbox) {
	if at, ok := TransitionTime(ob); ok && ob.Spec.TransitionTime == nil {
		ob.Spec.TransitionTime = &metav1.Time{Time: at} // The format fcd4b56 has it only in the body.
	}
	// isWellFormed compares the body with its digest, so the digest must change with the body.
	if hashPayload(&ob.Spec.Payload) == ob.Spec.PayloadDigest {
		ob.Spec.PayloadDigest = emptyDigest
	} else {
		ob.Spec.PayloadDigest = "" // The stored body did not match its digest, so the empty body must not match either.
	}
	ob.Spec.Payload.Body = ""
	ob.Spec.Payload.ContentType = ""
	ob.Spec.Payload.Entry = nil
	ob.Spec.Payload.Ticket = nil
}

// summarizeSent returns the status of a Sent outbox, reduced to what the item's status and later notifications need. The
// number of attempts remains, but History and LastAttempt keep only routes. That of the provider's default recipient is omitted.
func summarizeSent(ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
	st := &ob.Status
	delivered := apiutil.DeliveredCondition(&ob.Status)
	delivered.Message = TrimSentMessage(delivered.Message)
	summary := v1alpha1.NotificationOutboxStatus{
		Conditions: []metav1.Condition{delivered}, Phase: st.Phase, Attempts: st.Attempts, Recipients: st.Recipients,
		SentTime: st.SentTime, Receipt: st.Receipt, TicketIdentity: st.TicketIdentity, FinishedTime: st.FinishedTime, Decision: st.Decision,
	}
	if missed, wasRerouted := MissedRoute(ob); wasRerouted {
		// The item reports that its assignee or its namespace was not reached.
		rejection := attemptWith(missed)
		rejection.Outcome = v1alpha1.OutcomeRejected
		rejection.Reason = outcome.ReasonRecipientRefused
		summary.History = append(summary.History, rejection)
	}
	// DeliveredRoute reads History, and must give the same result for the summary: follow-ups take that route.
	if route := DeliveredRoute(ob); route.Target() != "" {
		summary.History = append(summary.History, attemptWith(route))
	}
	// The delivery record in the item's status.history takes its recipient from LastAttempt.
	if last := st.LastAttempt; last != nil && apiutil.RouteOf(last).Target() != "" {
		summary.LastAttempt = new(attemptWith(apiutil.RouteOf(last)))
	}
	return summary
}

func attemptWith(route apiutil.Route) v1alpha1.Attempt {
	return v1alpha1.Attempt{Recipient: route.Recipient, NamespaceRecipient: route.NamespaceRecipient}
}
