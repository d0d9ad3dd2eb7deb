// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

// TicketOrphaned is the Degraded condition of a WorkItem whose ticket no provider can close.
const TicketOrphaned = Template("the ticket $2 is still open, because the Ticket provider $1 no longer exists; " +
	"create it again, or replace it in the item with one for the same repository; if you have closed the ticket, run `$3`")
