// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Item is the page of one work item, on the team board or behind an answer link. Its strings are unescaped user input.
type Item struct {
	Frame Frame
	// Now is when the page was rendered.
	Now time.Time
	// Result is the result of the submitted action, or nil if there was none.
	Result *ActionResult
	// Handover is set if the item has another assignee or due date than its notification named.
	Handover *Sentence
	// Warnings describe what the user may not expect about the item.
	Warnings []Sentence
	Problems []Problem
	// State is a short label such as Overdue. IsOverdue highlights it.
	State     string
	IsOverdue bool
	Title     string
	// Due is the due time, or zero if unknown. SnoozedUntil is the end of the snooze, or zero if there is none.
	Due, SnoozedUntil time.Time
	Calendar          deadline.Calendar
	// SnoozeInZone is the result of DescribeInZone for SnoozedUntil.
	SnoozeInZone string
	// SnoozedBy and SnoozeNote are empty if the snooze has no record, as after kubectl patch.
	SnoozedBy, SnoozeNote string
	// Distance, such as "in 3 days", is set for an unfinished item. IsLate is true after the due time, even during a snooze.
	Distance string
	IsLate   bool
	// Facts are for every reader, and Details for administrators.
	Facts, Details []Fact
	Description    string
	Links          []Link
	// Acknowledgement is nil if the item is unacknowledged.
	Acknowledgement *Acknowledgement
	// Actions is nil if the user may only read the item.
	Actions *Actions
	// Upcoming lists the notifications that will be sent if the user takes no action.
	Upcoming []Event
	// IsOperatorLate is true if notifications that Upcoming omits may be due and not recorded yet.
	IsOperatorLate bool
	// AwaitsClass is true if Upcoming is unknown, because the controller has not looked up a new item's class yet.
	AwaitsClass bool
	// Inherited is nil if the item inherits nothing, and on the answer page.
	Inherited *Inherited
	// History lists the past acknowledgements and notifications, newest first.
	History []Event
	// BoardURL leads from the answer page to the item on the board. ListURL leads from there back to the list.
	BoardURL, ListURL string
	// EditURL is empty if the user cannot edit the item. Origin is a sentence on where the item is defined.
	EditURL, Origin string
	// Records replaces History for a signed-in user.
	Records *History
}

// Inherited describes the values that an item gets from its class and from its namespace.
type Inherited struct {
	ClassName           string
	FromClass, FromTeam []string
}

// ActionResult is the result of a submitted action.
type ActionResult struct {
	// IsSuccess is true if the action was applied.
	IsSuccess bool
	Message   Sentence
	// Warnings describe what the user may not expect about the action.
	Warnings []Sentence
}

// Problem is something that prevents a notification. Cause, if set, is the operator's own message.
type Problem struct{ Text, Cause string }

// Fact is a labelled detail of an item.
type Fact struct{ Name, Value string }

// Link is a titled link. URL has the scheme http or https for an item's link, and is relative for a download or a Notice.
type Link struct{ Title, URL string }

// Acknowledgement describes the acknowledgement of an item.
type Acknowledgement struct {
	// By is the user's name or, without one, the channel they used.
	By string
	// Since is zero if unknown. Until is zero if the acknowledgement does not expire.
	Since, Until time.Time
	Note         string
}

// Event is a one-time or recurring notification event.
type Event struct {
	// At is zero for a recurring event.
	At time.Time
	// InZone is the result of DescribeInZone for At.
	InZone string
	// Recipient may be empty. Description describes the notification.
	Recipient, Description string
	// Problem explains why the notification was not delivered. It is empty if it was.
	Problem string
}

// Write renders the page to w.
func (i Item) Write(w io.Writer) error { return render(w, itemTemplate, i) }

// Confirmation asks whether to take an action that the user may not intend.
type Confirmation struct {
	Frame Frame
	Title string
	// Label is the action in lower case, such as "snooze".
	Label       string
	Problems    []Sentence
	Consequence Sentence
	// Postponed lists the notifications that the action delays.
	Postponed []Event
	// Action and Fields are what the user submitted.
	Action string
	Fields map[string]string
}

// Write renders the page to w.
func (c Confirmation) Write(w io.Writer) error { return render(w, confirmationTemplate, c) }
