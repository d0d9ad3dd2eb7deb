// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"encoding/json"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/ticket"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// MayUpdateTicket reports whether a provider can have the URL at which a receipt was issued, without reading its Secrets.
func MayUpdateTicket(p *v1alpha1.NotificationProvider, receipt string) bool {
	return ticket.MayUpdate(p, receipt)
}

// ticketClosing is the body of the deletion resolve of a ticket. No intent vouches for that outbox, so it holds no request. The
// dispatcher renders the requests with the provider's expressions, and only for the receipt in the status.
type ticketClosing struct {
	Ticket string       `json:"ticket"`
	Item   message.Data `json:"item"`
}

// NewTicketClosing returns the payload of the deletion resolve for a ticket key. item is the result of message.NewItemEvent.
func NewTicketClosing(ticketKey string, item message.Event) v1alpha1.Payload {
	body := message.Fit(item, maxBodyBytes, func(e message.Event) string {
		return message.MustJSON(ticketClosing{Ticket: ticketKey, Item: e.Data})
	})
	return v1alpha1.Payload{Format: v1alpha1.ProviderTicket, Body: body}
}

// parseTicketClosing returns the zero value if an outbox has another body.
func parseTicketClosing(ob *v1alpha1.NotificationOutbox) ticketClosing {
	var closing ticketClosing
	if err := json.Unmarshal([]byte(ob.Spec.Payload.Body), &closing); err != nil {
		return ticketClosing{}
	}
	return closing
}

// RenderTicketClosing returns the requests of a ticket's deletion resolve. It returns the same errors as Validate.
func RenderTicketClosing(p *v1alpha1.NotificationProvider, ob *v1alpha1.NotificationOutbox, deleted time.Time) (v1alpha1.Payload, error) {
	return RenderPayload(p, message.NewDeletionEvent(ob, parseTicketClosing(ob).Item, deleted))
}
