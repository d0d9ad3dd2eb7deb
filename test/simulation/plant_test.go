// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// faultKind is a kind of fault that is planted in what the receivers got.
type faultKind string

const (
	lostMessage     faultKind = "lost message"
	repeatedMessage faultKind = "repeated message"
	wrongDueTime    faultKind = "wrong due time"
	staysOpen       faultKind = "incident or ticket that stays open"
)

// PagerDuty's actions on an existing incident.
const (
	acknowledgeEvent = "acknowledge"
	resolveEvent     = "resolve"
)

// arrival describes a request to any receiver.
type arrival struct {
	at       time.Time
	provider string
	// kind is a transition, an action on an incident or an operation on a ticket.
	kind string
	// text is the same for all attempts to deliver a message.
	text          string
	isUnconfirmed bool
	// isIdempotent is true if the request sets a state, so that a copy changes nothing.
	isIdempotent bool
	// ticket and key, the idempotency key, are set for a request to the tracker.
	ticket int
	key    string
}

// plantedFault is a history in which one request has a fault.
type plantedFault struct {
	kind    faultKind
	target  arrival
	history oracle.History
}

var (
	messageKind = regexp.MustCompile(`Reminder|Overdue|Escalated|Repeated|Cleared|acknowledge|resolve`)
	// messageDue finds the due time in a webhook's event and in oracle.Headline, and titleDue that in a ticket's title.
	messageDue = regexp.MustCompile(`(?:"dueTime":"|Z\|)(\d[^"|]+)`)
	titleDue   = regexp.MustCompile(`\(due ([^)]+)\)`)
)

func describeRequest(r oracle.Request) arrival {
	a := arrival{at: r.At, provider: r.Provider, text: r.String(), isUnconfirmed: r.IsUnconfirmed}
	a.kind = messageKind.FindString(a.text)
	isEdit := bytes.Contains(r.Body, []byte(`"ts":`))
	a.isIdempotent = isEdit || a.kind == acknowledgeEvent || a.kind == resolveEvent
	return a
}

func describeTicketRequest(r oracle.TicketRequest) arrival {
	return arrival{
		at: r.At, provider: oracle.Tracker, kind: string(r.Operation), text: r.String(), isUnconfirmed: r.IsUnconfirmed,
		isIdempotent: r.Operation == oracle.UpdateTicket, ticket: r.Ticket, key: r.Key,
	}
}

// plantInMessages plants each kind of fault in each request to PagerDuty, the chat and the webhook.
func plantInMessages(h oracle.History) (out []plantedFault) {
	var texts []string
	for _, r := range h.Requests {
		texts = append(texts, r.String())
	}
	for i, r := range h.Requests {
		target := describeRequest(r)
		plant := func(kind faultKind, requests []oracle.Request) {
			changed := h
			changed.Requests = requests
			out = append(out, plantedFault{kind, target, changed})
		}
		plant(repeatedMessage, slices.Insert(slices.Clone(h.Requests), i, r))

		if body, ok := shiftDueTime(string(r.Body), messageDue, time.RFC3339); ok {
			requests := slices.Clone(h.Requests)
			requests[i].Body = []byte(body)
			plant(wrongDueTime, requests)
		}

		if slices.Contains(texts[:i], target.text) {
			continue // A message is lost only if all its attempts are.
		}
		var others []oracle.Request
		for k, other := range h.Requests {
			if texts[k] != target.text {
				others = append(others, other)
			}
		}
		if target.kind == resolveEvent {
			plant(staysOpen, others)
		} else {
			plant(lostMessage, others)
		}
	}
	return out
}

// plantInTickets plants each kind of fault in each request to the tracker.
func plantInTickets(h oracle.History) (out []plantedFault) {
	for i, r := range h.Tickets {
		plant := func(kind faultKind, replacements ...oracle.TicketRequest) {
			changed := h
			changed.Tickets = slices.Concat(h.Tickets[:i], replacements, h.Tickets[i+1:])
			out = append(out, plantedFault{kind, describeTicketRequest(r), changed})
		}
		again := r
		if r.Operation == oracle.CreateTicket {
			again.Ticket += len(h.Tickets) // No other ticket has this number.
		}
		plant(repeatedMessage, r, again)

		if title, ok := shiftDueTime(r.Title, titleDue, "2 January 2006, 15:04 MST"); ok {
			wrong := r
			wrong.Title = title
			plant(wrongDueTime, wrong)
		}

		// An update notifies no one, and most leave the ticket as it is.
		if r.Operation != oracle.UpdateTicket {
			plant(lostMessage)
		}

		if r.State == "closed" {
			open := r
			open.State = "open"
			plant(staysOpen, open)
		}
	}
	return out
}

// shiftDueTime adds a minute, the smallest change that a title shows, to the first due time in a text and to its copies.
func shiftDueTime(text string, pattern *regexp.Regexp, layout string) (changed string, ok bool) {
	match := pattern.FindStringSubmatch(text)
	if match == nil {
		return "", false
	}
	due, err := time.Parse(layout, match[1])
	if err != nil {
		return "", false
	}
	wrong := strings.Replace(match[0], match[1], due.Add(time.Minute).Format(layout), 1)
	return strings.ReplaceAll(text, match[0], wrong), true
}
