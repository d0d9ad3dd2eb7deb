// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// addTicket completes the message of an outbox that may update a ticket. msg.Thread must be set.
func addTicket(msg *delivery.Message, f outbox.Facts) {
	if outbox.HasTicket(f.Outbox) {
		msg.TicketIdentity = outbox.FindTicketIdentity(f, msg.Thread)
	}
}
