// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// listTickets returns the ID of each provider's latest ticket for the deadline with this number.
func listTickets(st *v1alpha1.WorkItemStatus, number int32) map[string]string {
	tickets := map[string]string{}
	if number == 0 {
		return tickets // The status has no numbers, so a receipt may be that of an earlier deadline.
	}
	for _, in := range st.Notifications {
		if in.Deadline == number {
			addTicket(tickets, in.ProviderName, in.Receipt)
		}
	}
	return tickets
}

// listOutboxTickets returns the tickets of an outbox's deadline, including one that the outbox has just created.
func listOutboxTickets(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox) map[string]string {
	tickets := map[string]string{}
	if in := item.Status.Notification(ob.Name); in != nil {
		tickets = listTickets(&item.Status, in.Deadline)
	}
	if ob.Spec.Payload.Format == v1alpha1.ProviderTicket {
		addTicket(tickets, ob.Spec.ProviderName, ob.Spec.Payload.ReplyTo)
		addTicket(tickets, ob.Spec.ProviderName, ob.Status.Receipt)
	}
	return tickets
}

func addTicket(tickets map[string]string, provider, receipt string) {
	// The provider may be gone when a line is written, so only the form of the receipt identifies a ticket.
	if id, _, ok := outcome.ParseTicketReceipt(receipt); ok {
		tickets[provider] = id
	}
}
