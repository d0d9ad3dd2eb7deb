// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"fmt"
	"slices"
	"time"
)

// TicketBody is the spec.ticket.body of Tracker.
const TicketBody = `{'Item': event.data.name, 'UID': event.data.uid, 'Occurrence': event.data.occurrence, ` +
	`'Transition': event.data.transition, 'Due': event.data.dueTime}`

// TicketRequest is a request that Tracker processed.
type TicketRequest struct {
	At time.Time
	// Ticket is the position of the request that created the ticket.
	Ticket int
	// IsUnconfirmed is as in Request.
	IsUnconfirmed bool

	Item, UID, Transition string
	Occurrence            int
	Due                   time.Time
}

// String implements fmt.Stringer.
func (r TicketRequest) String() string {
	return fmt.Sprintf("ticket %d %s %s (occurrence %d, due %s)", r.Ticket, r.Item, r.Transition, r.Occurrence, formatTime(r.Due))
}

// checkTickets checks the requests to Tracker. A restore changes an item's UID, so it is not compared with its backup.
func checkTickets(h History, report *Report) {
	verify := func(check Check, r TicketRequest, holds bool) {
		report.record(check, h.End, holds, "%s", r)
	}
	hasOccurred := func(from, to time.Time, kinds ...Kind) bool {
		return slices.ContainsFunc(h.Actions, func(a Action) bool { return slices.Contains(kinds, a.Kind) && !a.At.Before(from) && !a.At.After(to) })
	}
	for i, r := range h.Tickets {
		if renewed, ok := findRenewal(h, r.Item, r.Due); ok && r.Transition != cleared {
			verify(NewTicket, r, !h.Tickets[r.Ticket].At.Before(renewed))
		}
		if creation := h.Tickets[r.Ticket]; r.Ticket != i {
			verify(OwnTicketUpdated, r, creation.Item == r.Item && creation.Occurrence == r.Occurrence)
			continue
		}
		verify(OnlyTriggersCreate, r, r.Transition != cleared && r.Transition != "Acknowledged")
		if r.IsUnconfirmed || hasOccurred(r.At.Add(-time.Second), r.At.Add(Grace), Stop, Crash, StopPeer, CrashPeer) {
			continue // The receipt may be lost.
		}
		last, isOver := r, false
		for j, later := range h.Tickets[i+1:] {
			isSecondTicket := later.Ticket == i+1+j && later.UID == r.UID && later.Occurrence == r.Occurrence
			mayBeNextDeadline := !later.Due.Equal(r.Due) && hasOccurred(time.Time{}, later.At, Renew, Complete, CompletePrevious, Cancel)
			verify(OneTicket, later, !isSecondTicket || mayBeNextDeadline)
			isOver = isOver || (later.UID == r.UID && later.Occurrence > r.Occurrence)
			if later.Ticket == i {
				last = later
			}
		}
		if isOver && !hasOccurred(r.At, h.End, Delete, Restore) {
			verify(TicketClosed, last, last.Transition == cleared)
		}
	}
}
