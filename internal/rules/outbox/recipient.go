// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// CurrentRecipient returns the recipient of an attempt made now: the one for the item's assignee or, for a
// follow-up, the recipient of its trigger. "" means the provider's default recipient, which is also the fallback for a
// rejected one.
func CurrentRecipient(f Facts) v1alpha1.Recipient {
	if HasPartialDelivery(&f.Outbox.Status) {
		return "" // Finish the delivery to the default recipients, even if the assignee has changed.
	}
	to := f.Outbox.Spec.Payload.Recipient
	if !intent.IsFollowUp(f.Outbox.Spec.Transition) && f.Item != nil && f.Provider != nil {
		to = apiutil.RoutingOf(f.Provider).FindRecipient(f.Item.Spec.Assignee)
	}
	wasRecipientRejected := slices.ContainsFunc(f.Outbox.Status.History, func(a v1alpha1.Attempt) bool {
		return a.Recipient == to && a.Reason == outcome.ReasonRecipientRefused
	})
	if wasRecipientRejected {
		return ""
	}
	return to
}

// DeliveredTo returns the recipient that may have received an outbox. It returns "" for the provider's default
// recipient, and if no attempt may have arrived.
func DeliveredTo(ob *v1alpha1.NotificationOutbox) v1alpha1.Recipient {
	for _, a := range slices.Backward(ob.Status.History) {
		if a.Outcome != v1alpha1.OutcomeRejected {
			return a.Recipient
		}
	}
	return ""
}

// RerouteRejection turns the permanent rejection of a specific recipient into a retry to the default recipient, since
// neither the notification nor the provider is at fault. An ambiguous result is left unchanged, because the recipient
// may have been notified.
func RerouteRejection(
	res outcome.Result, to v1alpha1.Recipient, item *v1alpha1.WorkItem, provider *v1alpha1.NotificationProvider,
) outcome.Result {
	if !res.IsRecipientSpecific || res.Class != outcome.Rejected || res.Follow == outcome.FollowRetry {
		return res
	}
	subject := string(to)
	setting := "spec.recipients of the provider " + provider.Name
	if item != nil {
		routing := apiutil.RoutingOf(provider)
		if routing.FindEntry(item.Spec.Assignee) == to {
			subject += ", the recipient for assignee " + strconv.Quote(item.Spec.Assignee) + ","
		} else if routing.FindRecipient(item.Spec.Assignee) == to {
			setting = "the assignee of the item " + item.Name
		}
	}
	res.Follow = outcome.FollowRetry
	res.Reason = outcome.ReasonRecipientRefused
	res.Message = subject + " was rejected, so the default recipient is notified instead. Check " + setting +
		" and the receiver's settings: " + res.Message
	return res
}
