// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

// The Degraded condition of a WorkItem whose ticket stays open. The arguments are the provider, the ticket's ID and a command.
const (
	TicketOrphaned = Template("the ticket $2 is still open, because the Ticket provider $1 no longer exists; " +
		"create it again, or replace it in the item with one for the same repository; if you have closed the ticket, run `$3`")
	TicketReplaced = Template("the ticket $2 may still be open, because $1 no longer found it at its URL and opened another one; " +
		"close it by hand in the repository where it was opened, and run `$3`")
	// TicketIDUnknown has the result of outbox.DescribeUnconfirmed instead of an ID.
	TicketIDUnknown = Template("a request of $1 may have opened a ticket whose ID is not known, because $2; " +
		"search the tracker for the item's title, close any such ticket by hand, and run `$3`")
	// ClearAllUnconfirmed follows TicketIDUnknown or TicketUnknown. The argument is a command.
	ClearAllUnconfirmed  = Template("; to clear all such reports of the provider in this namespace instead, run `$1`")
	TicketClosingExpired = Template("the ticket $2 may still be open, because $1 failed to close it; close it by hand, and run `$3`")
)

// The reasons why the result of a request is not known. The arguments are an HTTP status and a time.
const (
	ResponseUnknown      = "its response was lost or a backup lacks it"
	ResponseLost         = Template("its response was lost at $1 or later, or had no ID")
	ResponseInconclusive = Template("it got HTTP $1 at $2 or later, which a proxy can return after it has forwarded a request")
)

// TicketUnconfirmed is the TicketUnconfirmed condition of an outbox. The argument is one of those reasons.
const TicketUnconfirmed = Template("a request may have created a ticket whose ID is not known, because $1")

// TicketUnknown is the Delivered condition of a deletion resolve whose ticket is unconfirmed. The arguments are TicketUnconfirmed and
// a command.
const TicketUnknown = Template("the WorkItem was deleted, and $1; " +
	"search the tracker for the item's title, close any open ticket by hand, and run `$2`")

// CreationUnconfirmed is the Delivered condition of a follow-up whose ticket may not exist.
const CreationUnconfirmed = "no ticket is known to exist; the WorkItem reports the request that may have opened one"

// CreationAbandoned is the Delivered condition of a follow-up that has no ticket for that reason.
const CreationAbandoned = "a user has abandoned the notification that may have created the ticket"
