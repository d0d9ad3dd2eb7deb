// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"k8s.io/utils/ptr"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// addTicket completes the message of an outbox that may update a ticket. msg.Thread must be set.
func addTicket(msg *delivery.Message, f outbox.Facts) {
	if !outbox.HasTicket(f.Outbox) {
		return
	}
	msg.TicketIdentity = outbox.FindTicketIdentity(f, msg.Thread)
	if !outbox.IsDeletionResolve(f.Outbox) {
		return
	}
	payload, err := providertypes.RenderTicketClosing(f.Provider, f.Outbox, outbox.EnqueueTime(f.Outbox).Time)
	ticket := ptr.Deref(payload.Ticket, v1alpha1.TicketPayload{})
	msg.Body = []byte(payload.Body)
	msg.Update = []byte(ticket.Update)
	msg.Comment = []byte(ticket.Comment)
	msg.ContentType = payload.ContentType
	msg.IsFallback = err != nil || payload.ExpressionError != "" // The sender then reports the expression.
}
