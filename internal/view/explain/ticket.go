// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// adviseOnHeldTicket returns advice for a notification that may have created a ticket.
func adviseOnHeldTicket(ob *v1alpha1.NotificationOutbox, reason string) string {
	advice := adviseClosingTicket(ob)
	if reason == outcome.ReasonUnclearAnswer {
		advice += "Fix spec.ticket.idField, or the URL if the response is not from the tracker. "
	}
	return advice + "Then replay the notification."
}

func adviseClosingTicket(ob *v1alpha1.NotificationOutbox) string {
	return "To find the ticket, " + adviseWhereToLook(ob) + ". If it exists, close it, because the operator cannot update it. "
}

// adviseOnLostTicket returns advice for a notification whose ticket the operator cannot update.
func adviseOnLostTicket(ob *v1alpha1.NotificationOutbox) string {
	advice := "If the repository was renamed, add its old URL to spec.ticket.previousURLs and replay the notification. " +
		"If the provider's URL, token or updateMethod was wrong, correct it and replay. " +
		"Otherwise update or close the ticket by hand, and mark the notification as sent."
	if outbox.IsRenewedBySnooze(ob) {
		advice += " To get a new ticket, snooze the item for a minute before you mark the notification."
	}
	return advice
}

// adviseOnPausedTracker returns advice for a repository that was renamed or archived, and "" for any other pause.
func adviseOnPausedTracker(p *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) string {
	if !apiutil.TraitsOf(p.Spec.Type).HasTickets {
		return ""
	}
	if pause.Reason == outcome.ReasonRedirected {
		return "If the repository was renamed, first add its old URL to spec.ticket.previousURLs, so that its tickets continue. " +
			"Then fix the address: " + locateAddress(p) + "."
	}
	if strings.Contains(pause.Message, outcome.ArchivedAdvice) {
		return "Unarchive the repository, or choose another one: " + locateAddress(p) + "."
	}
	return ""
}
