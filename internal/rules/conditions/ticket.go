// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

// The Degraded condition of a WorkItem whose ticket stays open. The arguments are the provider, the ticket's ID and a command.
const (
	TicketOrphaned = Template("the ticket $2 is still open, because the Ticket provider $1 no longer exists; " +
		"create it again, or replace it in the item with one for the same repository; if you have closed the ticket, run `$3`")
	TicketReplaced = Template("the ticket $2 may still be open, because $1 no longer found it at its URL and opened another one; " +
		"close it by hand in the repository where it was opened, and run `$3`")
	TicketIDUnknown = Template("a request of $1 may have opened a ticket whose ID is not known, because its response was lost or a " +
		"backup lacks it; search the tracker for the item's title, close any such ticket by hand, and run `$3`")
	TicketClosingExpired = Template("the ticket $2 may still be open, because $1 failed to close it; close it by hand, and run `$3`")
)

// TicketUnconfirmed is the TicketUnconfirmed condition of an outbox.
const TicketUnconfirmed = "a request may have created the ticket, but its ID is not known"

// TicketUnknown is the Delivered condition of a deletion resolve whose ticket is unconfirmed. The argument is a command.
const TicketUnknown = Template("the WorkItem was deleted after a request that may have created a ticket whose ID is not known; " +
	"search the tracker for the item's title, close any open ticket by hand, and run `$1`")

// CreationAbandoned is the Delivered condition of a follow-up that has no ticket for that reason.
const CreationAbandoned = "a user has abandoned the notification that may have created the ticket"
