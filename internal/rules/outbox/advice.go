// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"strconv"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// rejectionAdvice returns the remedy to append to the message of a permanent rejection. Only the generic reason Refused,
// such as HTTP 400 or 413, gets one. For any other reason it returns "".
func rejectionAdvice(ob *v1alpha1.NotificationOutbox, res outcome.Result) string {
	if res.Reason != outcome.ReasonRefused {
		return ""
	}
	if res.IsComment {
		return "; then run `" + ReplayCommand(ob) + "`"
	}
	size := strconv.Itoa(len(ob.Spec.Payload.Body))
	advice := "; a replay sends the same " + size + " bytes, so fix the receiver before you run `" + ReplayCommand(ob) + "`"
	if !IsRenewedBySnooze(ob) {
		return advice
	}
	advice += ". To send a new message instead, "
	if res.HTTPStatus == outcome.StatusTooLarge {
		advice += "shorten the item's description and "
	}
	snooze := apiutil.PluginCommand(ob.Namespace, "snooze "+ob.Spec.WorkItemRef.Name+" --for 1m")
	return advice + "run `" + snooze + "`: the providers in spec.notify are then notified, and escalation starts again"
}

// timeoutAdvice returns the remedy to append to the message of a timeout.
func timeoutAdvice(provider *v1alpha1.NotificationProvider) string {
	field, _ := provider.Spec.AnswerTimeout()
	return "; if the receiver needs more time, increase " + field + ", or make the receiver respond before it processes the request"
}

// IsRenewedBySnooze reports whether a user can replace the message of an outbox by snoozing the item briefly. After the
// snooze, the item becomes overdue again and new messages are rendered. Reminders and follow-ups are not replaced in that
// way.
func IsRenewedBySnooze(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Spec.Transition != v1alpha1.TransitionReminder && !intent.IsFollowUp(ob.Spec.Transition)
}

// decisionAdvice returns the commands that a user can run after the retries of an outbox have stopped, as a suffix for its
// message. It returns "" if there is no such advice for the reason.
func decisionAdvice(ob *v1alpha1.NotificationOutbox, st *v1alpha1.NotificationOutboxStatus, reason string) string {
	replay := "; to send the notification again, run `" + ReplayCommand(ob) + "`"
	switch reason {
	case v1alpha1.ReasonDeadlineExceeded:
		return replay
	case v1alpha1.ReasonAmbiguousOutcome, v1alpha1.ReasonDuplicateLimitReached:
		if HasTicket(ob) && st.Receipt == "" {
			// If the user marked the outbox as sent, the operator would still lack the ticket's ID for later updates.
			return "; close the ticket if it exists, and run `" + ReplayCommand(ob) + "`"
		}
		return replay + "; if it has arrived, run `" + MarkSentCommand(ob) + "`"
	}
	return ""
}

// TrimDecisionAdvice returns the message of a finished outbox without the commands, which may no longer apply.
func TrimDecisionAdvice(ob *v1alpha1.NotificationOutbox, reason, message string) string {
	return strings.TrimSuffix(message, decisionAdvice(ob, &ob.Status, reason))
}

// ReplayCommand returns the command that replays an outbox.
func ReplayCommand(ob *v1alpha1.NotificationOutbox) string {
	return apiutil.PluginCommand(ob.Namespace, "outbox replay "+ob.Name)
}

// MarkSentCommand returns the command that marks an outbox as sent.
func MarkSentCommand(ob *v1alpha1.NotificationOutbox) string {
	return apiutil.PluginCommand(ob.Namespace, "outbox resolve "+ob.Name+` --mark sent --reason "confirmed at the receiver"`)
}

// redactForOtherNamespace replaces the receiver's response in a result with a generic message. It is for an outbox whose
// provider is in another namespace. The response may contain the receiver's address or a recipient, which users of the
// outbox's namespace must not see. The full response appears only in an Event on the provider.
func redactForOtherNamespace(res outcome.Result) outcome.Result {
	switch {
	case res.IsComplete():
		res.Message = "the receiver accepted the notification"
	case res.HTTPStatus != 0:
		res.Message = outcome.StatusMessage(res.HTTPStatus) + seeEvents
	default:
		res.Message = "the delivery attempt failed with reason " + res.Reason + seeEvents
	}
	return res
}

const seeEvents = "; for details, see the Events in the provider's namespace"

// NotReadyMessage returns the message for an outbox whose provider is not Ready. Across namespaces it omits the
// provider's own message, which can name a Secret.
func NotReadyMessage(ob *v1alpha1.NotificationOutbox, reason, message string) string {
	if !apiutil.IsCrossNamespace(ob.Namespace, ob.Spec.ProviderName) {
		return message
	}
	return conditions.ProviderNotReady.With(ob.Spec.ProviderName, reason)
}
