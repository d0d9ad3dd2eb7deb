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
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// CurrentRecipient returns the recipient of an attempt that is made now. "" means the provider's default recipient.
func CurrentRecipient(f Facts) v1alpha1.Recipient {
	// Only a delivery to the default recipients can be partial, because any other recipient is a single address.
	if HasPartialDelivery(&f.Outbox.Status) {
		return "" // Finish the delivery to the default recipients, even if the assignee has changed.
	}
	if isRerouting(f) {
		return ""
	}
	return preferredRecipient(f)
}

// isRerouting reports whether the next attempt follows at once on a rejection of the preferred recipient; see
// RerouteRejection. After any other result or a block, that recipient is tried first again, because the receiver may have
// rejected everyone for a while.
func isRerouting(f Facts) bool {
	st := &f.Outbox.Status
	showsRejection := apiutil.DeliveredCondition(st).Reason == outcome.ReasonRecipientRefused
	return showsRejection && st.LastAttempt != nil && st.LastAttempt.Recipient == preferredRecipient(f)
}

// preferredRecipient returns who should get a notification, regardless of earlier attempts. That is usually the recipient
// for the item's current assignee.
func preferredRecipient(f Facts) v1alpha1.Recipient {
	if intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return f.Outbox.Spec.Payload.Recipient // A follow-up goes to the recipient of the notification that it updates.
	}
	if f.Item == nil || f.Provider == nil {
		return f.Outbox.Spec.Payload.Recipient // The current recipient cannot be looked up.
	}
	return apiutil.RoutingOf(f.Provider).FindRecipient(f.Item.Spec.Assignee)
}

// SkipsProbe reports whether an outbox need not wait for a probe once a pause has expired, because the pause concerns only the
// default recipient and the outbox is meant for another. pause may be nil.
func SkipsProbe(f Facts, pause *v1alpha1.ProviderPause) bool {
	if f.Provider == nil || !providerhealth.IsForDefaultRecipient(pause) {
		return false
	}
	return !HasPartialDelivery(&f.Outbox.Status) && apiutil.HasOwnDestination(f.Provider, preferredRecipient(f))
}

// IsExemptFrom reports whether an outbox is sent despite a pause, which may be nil. An outbox whose own recipient was rejected
// may need the default one, so it waits.
func IsExemptFrom(f Facts, pause *v1alpha1.ProviderPause) bool {
	if !SkipsProbe(f, pause) {
		return false
	}
	recipient := preferredRecipient(f)
	return !slices.ContainsFunc(f.Outbox.Status.History, func(attempt v1alpha1.Attempt) bool {
		return attempt.Recipient == recipient && attempt.Reason == outcome.ReasonRecipientRefused
	})
}

// ApplicablePause returns the provider's pause, or nil if there is none or the outbox is exempt from it.
func ApplicablePause(f Facts) *v1alpha1.ProviderPause {
	if IsExemptFrom(f, f.Pause) {
		return nil
	}
	return f.Pause
}

// DeliveredTo returns the recipient of the latest attempt that may have arrived. It returns "" for the provider's default
// recipient, and also if every attempt was rejected.
func DeliveredTo(ob *v1alpha1.NotificationOutbox) v1alpha1.Recipient {
	for _, attempt := range slices.Backward(ob.Status.History) {
		if attempt.Outcome != v1alpha1.OutcomeRejected {
			return attempt.Recipient
		}
	}
	return ""
}

// RerouteRejection turns the permanent rejection of one recipient, such as an archived channel, into a retry to the default
// recipient. Neither the notification nor the provider is at fault in that case. Any other result is returned unchanged.
func RerouteRejection(
	res outcome.Result, recipient v1alpha1.Recipient, item *v1alpha1.WorkItem, provider *v1alpha1.NotificationProvider,
) outcome.Result {
	if !res.IsRecipientSpecific {
		return res
	}
	if res.Class != outcome.Rejected {
		return res // The recipient may have been notified.
	}
	if res.Follow == outcome.FollowRetry {
		return res // The rejection is temporary, so the same recipient is tried again.
	}

	// The message names the setting that the recipient came from, so that the user can fix it. That is either an entry in
	// the provider's spec.recipients, or an assignee that is an email address.
	subject := string(recipient)
	setting := "spec.recipients of the provider " + provider.Name
	if item != nil {
		routing := apiutil.RoutingOf(provider)
		if routing.FindEntry(item.Spec.Assignee) == recipient {
			subject += ", the recipient for assignee " + strconv.Quote(item.Spec.Assignee) + ","
		} else if routing.FindRecipient(item.Spec.Assignee) == recipient {
			setting = "the assignee of the item " + item.Name
		}
	}
	res.Follow = outcome.FollowRetry
	res.Reason = outcome.ReasonRecipientRefused
	res.Message = subject + " was rejected, so the default recipient is notified instead. Check " + setting +
		" and the receiver's settings: " + res.Message
	return res
}
