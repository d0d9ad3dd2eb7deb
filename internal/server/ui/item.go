// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io"
	"time"
)

// Item is the answer page of one work item. Its strings are unescaped user input.
type Item struct {
	Frame Frame
	// Result is the result of the submitted action, or nil if there was none.
	Result *ActionResult
	// Handover is set if the item has a new assignee.
	Handover *Sentence
	// Warnings describe what the user may not expect about the item or the action.
	Warnings []Sentence
	// State is a short label such as Overdue. IsOverdue is true if the item's phase is Overdue.
	State     string
	IsOverdue bool
	Title     string
	// Due is the due time, or zero if unknown. SnoozedUntil is the end of the snooze, or zero if there is none.
	Due, SnoozedUntil time.Time
	// Lateness, such as "13d ago", is set if a snoozed item is past its due time.
	Lateness string
	// Facts are additional details of the item.
	Facts       []Fact
	Description string
	Links       []Link
	// Acknowledgement is nil if the item is unacknowledged.
	Acknowledgement *Acknowledgement
	// Form is nil if no action is available.
	Form *Form
	// Upcoming lists the notifications that will be sent if the user takes no action.
	Upcoming []Event
	// History lists the past notifications, newest first.
	History []Event
	// Name is the item's namespace and name.
	Name string
	// BoardURL is the external URL of the board, if there is one.
	BoardURL string
	// User is the name of the signed-in user. It is empty if the page was opened with an answer link.
	User string
	// EditURL is empty if the user cannot edit the item. Origin is a sentence on where the item is defined.
	EditURL, Origin string
	// Records replaces History for a signed-in user.
	Records *History
}

// ActionResult is the result of a submitted action.
type ActionResult struct {
	// IsSuccess is true if the action was applied.
	IsSuccess bool
	Message   Sentence
	// Warnings describe what the user may not expect about the action.
	Warnings []Sentence
}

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

// Form is the form for acknowledging, completing or snoozing an item.
type Form struct {
	// Seal is a signed record of the state that the page showed, and when. The form submits it unchanged.
	Seal string
	// Name and Note are the previously entered values.
	Name, Note string
	// AcknowledgeFor is how long an acknowledgement lasts, such as "24 hours". If it is empty, that action is not offered.
	AcknowledgeFor string
	// CanRelease is true if the user can end the current acknowledgement.
	CanRelease bool
	// CanUndoSnooze is true if the user can end the current snooze.
	CanUndoSnooze bool
	// CanUndoRenewal is true if the user can return to the completed due time.
	CanUndoRenewal bool
	// IsFinished is true if the only action is to reopen the item.
	IsFinished bool
	// Assignment is nil if the user cannot reassign the item.
	Assignment *Assignment
	// NextDate is nil if the item cannot be renewed.
	NextDate *NextDate
	// LateSnoozes are the snooze options that end after an upcoming due time. Snoozes are the other options.
	Snoozes, LateSnoozes []Snooze
}

// Assignment is the field that reassigns an item.
type Assignment struct {
	// Assignee is the current assignee. Warning, if set, names a limit or a side effect of changing it.
	Assignee, Warning string
}

// NextDate is the field for the due date that follows a completion.
type NextDate struct {
	// Value is a date such as 2027-03-01, or empty.
	Value string
	// Default is the suggested next due time, of which Value is the date. The date can differ in the browser's time zone, so
	// zone.js recomputes Value from Default, with the browser's UTC offset at OffsetTime. Both are in RFC 3339, and are empty
	// if the user entered Value.
	Default, OffsetTime string
}

// Snooze is one snooze option.
type Snooze struct {
	// Value is the submitted form value.
	Value string
	// Label describes when the snooze ends. Zone is the time zone, where relevant.
	Label, Zone string
}

// Event is a one-time or recurring notification event.
type Event struct {
	// At is zero for a recurring event.
	At time.Time
	// Recipient may be empty. Description describes the notification.
	Recipient, Description string
	// Problem explains why the notification was not delivered. It is empty if it was.
	Problem string
}

// Write renders the page to w.
func (i Item) Write(w io.Writer) error { return render(w, itemTemplate, i) }

// Confirmation asks whether to take an action that silences a due time.
type Confirmation struct {
	Frame Frame
	Title string
	// Label is the action in lower case, such as "snooze".
	Label       string
	Problems    []Sentence
	Consequence Sentence
	// Postponed lists the notifications that the action delays.
	Postponed []Event
	// Action, Seal, Zone, Name, Note and NextDate are the values that the user submitted with the Form.
	Action, Seal, Zone, Name, Note, NextDate string
}

// Write renders the page to w.
func (c Confirmation) Write(w io.Writer) error { return render(w, confirmationTemplate, c) }
