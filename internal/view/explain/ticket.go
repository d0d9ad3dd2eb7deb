// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// adviseOnHeldTicket returns advice for a notification that may have created a ticket.
func adviseOnHeldTicket(ob *v1alpha1.NotificationOutbox, reason string) string {
	advice := adviseClosingTicket(ob)
	if reason == outcome.ReasonUnclearAnswer {
		advice += "If the response was incomplete, increase spec.timeout. " +
			"Otherwise fix spec.ticket.idField, or the URL if the response is not from the tracker. "
	}
	return advice + "Then replay the notification."
}

func adviseClosingTicket(ob *v1alpha1.NotificationOutbox) string {
	return "To find the ticket, " + adviseWhereToLook(ob) + ". If it exists, close it, because the operator cannot update it. "
}

// adviseOnLostTicket returns advice and a command for a notification whose ticket the tracker no longer has.
func (e explainer) adviseOnLostTicket(ob *v1alpha1.NotificationOutbox) (do, command string) {
	const ifItExists = " If the ticket still exists, correct the provider's token, idField or updateMethod, and replay the notification."
	if outbox.IsRenewedBySnooze(ob) && e.Item.Status.Phase == v1alpha1.PhaseOverdue {
		return "If the ticket was deleted or transferred, snooze the item for a minute to get a new one." + renotifyEffect + ifItExists,
			e.renotifyCommand()
	}
	return "If the ticket was deleted or transferred, tell its readers yourself, and mark the notification as sent." + ifItExists,
		outbox.MarkSentCommand(ob)
}

// adviseOnOtherTicket returns advice and a command for a follow-up that has found an unrelated ticket.
func adviseOnOtherTicket(ob *v1alpha1.NotificationOutbox) (do, command string) {
	return "If the repository was renamed, set spec.ticket.url and previousURLs, and replay the notification. " +
		"Otherwise update or close the original ticket by hand, and abandon the notification.", outbox.AbandonCommand(ob.Namespace, ob.Name)
}

// adviseOnUnsendableTicket returns advice and a command for a follow-up that has no ticket at the provider's URL, or whose
// expression failed.
func (e explainer) adviseOnUnsendableTicket(ob *v1alpha1.NotificationOutbox) (do, command string) {
	if own := e.Item.Status.Notification(ob.Name); own != nil && e.findKnownTicket(own) == "" {
		return adviseClosingTicket(ob) + "Then abandon the notification.", outbox.AbandonCommand(ob.Namespace, ob.Name)
	}
	return "If the repository was renamed, add its old URL to spec.ticket.previousURLs and replay the notification. " +
		"Otherwise update or close the ticket by hand, and mark the notification as sent.", outbox.ReplayCommand(ob)
}

// findKnownTicket returns the ID of the latest ticket that the item has for a notification's deadline and provider, or "".
func (e explainer) findKnownTicket(own *v1alpha1.Intent) string {
	for _, in := range slices.Backward(e.Item.Status.Notifications) {
		if id, _, isTicket := outcome.ParseTicketReceipt(in.Receipt); isTicket && intent.IsSameTicket(&in, own) {
			return id
		}
	}
	return ""
}

// adviseKeepingTicket names the ticket of the current deadline, which a search for an unknown one finds too.
func (e explainer) adviseKeepingTicket(ob *v1alpha1.NotificationOutbox) string {
	id := e.findKnownTicket(&v1alpha1.Intent{ProviderName: ob.Spec.ProviderName, Deadline: e.Item.Status.Deadline})
	if id == "" {
		return ""
	}
	return "Keep the ticket " + id + ", which the operator updates. "
}

// adviseOnPausedTracker returns advice for a repository that was renamed, is read-only or was not found, and "" for any other pause.
func adviseOnPausedTracker(p *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) string {
	if !apiutil.TraitsOf(p.Spec.Type).HasTickets {
		return ""
	}
	if pause.Reason == outcome.ReasonRedirected {
		return "If the repository was renamed, first add its old URL to spec.ticket.previousURLs, so that its tickets continue. " +
			"Then fix the address: " + locateAddress(p) + "."
	}
	if pause.Reason == outcome.ReasonEndpointNotFound {
		return "Give the token access to the repository and its issues, or set their API URL: " + locateAddress(p) + "."
	}
	if pause.Reason == outcome.ReasonForbidden {
		return "Fix the credential: " + locateCredentials(p) + ". If the repository is archived, unarchive it or choose another one: " +
			locateAddress(p) + "."
	}
	return ""
}
