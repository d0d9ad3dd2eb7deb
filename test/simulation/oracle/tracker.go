// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// TicketOperation is what a request does to a ticket.
type TicketOperation string

// The operations of Tracker.
const (
	CreateTicket    TicketOperation = "create"
	UpdateTicket    TicketOperation = "update"
	CommentOnTicket TicketOperation = "comment on"
)

// TicketFields is the body of a request to Tracker. An update keeps the fields that it omits.
type TicketFields struct {
	Title string `json:"title"`
	State string `json:"state"`
	Body  string `json:"body"`
}

// TicketRequest is a request that Tracker processed.
type TicketRequest struct {
	TicketFields

	At        time.Time
	Operation TicketOperation
	Ticket    int
	// IsUnconfirmed is as in Request.
	IsUnconfirmed bool
	// IsForDeletion is true for a request of a dormant outbox.
	IsForDeletion bool

	// The remaining fields identify the notification.
	Key, Item, Transition string
	Committed             time.Time
}

// String implements fmt.Stringer.
func (r TicketRequest) String() string {
	content := strings.TrimSpace(r.State + " " + r.Title)
	if r.Operation == CommentOnTicket {
		content, _, _ = strings.Cut(r.Body, "\n")
	}
	text := fmt.Sprintf("%s ticket %d for %s (committed %s): %s", r.Operation, r.Ticket, r.Transition, formatTime(r.Committed), content)
	if r.IsUnconfirmed {
		text += ", unconfirmed"
	}
	return text
}

// asMessage returns what the rules for retries need to know of a request.
func (r TicketRequest) asMessage() *message {
	return &message{At: r.At, Provider: Tracker, IsUnconfirmed: r.IsUnconfirmed, item: r.Item}
}

func (r TicketRequest) isFollowUp() bool {
	return r.Transition == cleared || r.Transition == "Acknowledged"
}

// notifiesOf reports whether a request is a reminder or an alert whose title has a due time.
func (r TicketRequest) notifiesOf(due time.Time) bool {
	return !r.isFollowUp() && strings.HasSuffix(r.Title, due.UTC().Format(titleLayout))
}

// ticket is the state of a ticket after some requests.
type ticket struct {
	creation     TicketRequest
	title, state string
	// work is the deadline of the latest reminder or alert.
	work *work
	// committed is the latest commit time of the notifications that have written the ticket.
	committed time.Time
	// isLost is true if the operator may not know the ticket's number.
	isLost bool
	// isAheadOfBackup is true if a restore has made the operator forget the last change of the ticket.
	isAheadOfBackup bool
	// hasSilentChange is true if no comment has followed the last change of the title or the state.
	hasSilentChange bool
}

func (t *ticket) isOpen() bool { return t.state == "open" }

// String implements fmt.Stringer.
func (t *ticket) String() string {
	return fmt.Sprintf("ticket %d (%s, %q)", t.creation.Ticket, t.state, t.title)
}

func findTicket(tickets []*ticket, number int) *ticket {
	if i := slices.IndexFunc(tickets, func(t *ticket) bool { return t.creation.Ticket == number }); i >= 0 {
		return tickets[i]
	}
	return nil
}

// listTickets returns the state of the tickets after some requests. It omits those that a restored backup cannot know.
func (j *ticketJudge) listTickets(requests []TicketRequest) []*ticket {
	var tickets []*ticket
	for _, r := range requests {
		if r.Operation == CreateTicket && !j.discarded.has(r.At) {
			tickets = append(tickets, &ticket{creation: r, title: r.Title, state: r.State})
		}
		if t := findTicket(tickets, r.Ticket); t != nil {
			j.applyRequest(t, r)
		}
	}
	return tickets
}

func (j *ticketJudge) applyRequest(t *ticket, r TicketRequest) {
	if r.Operation == CommentOnTicket {
		t.hasSilentChange = false
		return
	}
	title := cmp.Or(r.Title, t.title)
	state := cmp.Or(r.State, t.state)
	hasChanged := title != t.title || state != t.state
	t.title = title
	t.state = state
	if j.discarded.has(r.At) {
		t.isAheadOfBackup = t.isAheadOfBackup || hasChanged
		return
	}
	t.isAheadOfBackup = false
	t.hasSilentChange = t.hasSilentChange || hasChanged
	t.committed = later(t.committed, r.Committed)
	// An update proves that the operator knows the number, but not that a backup in the next seconds has it.
	isUnconfirmedCreation := r.Operation == CreateTicket && j.mayBeRetried(r.asMessage())
	mayMissBackup := slices.ContainsFunc(j.discarded, func(s span) bool { return r.At.Before(s.from) && !j.wasObserved(t.creation.At, s.from) })
	t.isLost = isUnconfirmedCreation || mayMissBackup
	if r.Operation == CreateTicket || !r.isFollowUp() {
		t.work = j.findWork(r)
	}
}
