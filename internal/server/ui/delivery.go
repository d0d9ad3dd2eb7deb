// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io"
	"time"
)

// Delivery is the page that shows the notifications of one work item: their providers, attempts and the processes that
// sent them. Timestamps in its texts must be in UTC, as in 2026-12-01T12:00:00Z.
type Delivery struct {
	// BoardURL is the URL of the overview page.
	BoardURL string
	// State is a short label such as Overdue. IsOverdue is true once the due time has passed.
	State     string
	IsOverdue bool
	// Title is user input. Name is the item's namespace and name.
	Title, Name string
	// Warning reports that the data is stale. It is empty otherwise.
	Warning string
	// Due is the due time, or zero if there is none. RelativeDue is the same time relative to now.
	Due         time.Time
	RelativeDue string
	// Facts are additional details of the item.
	Facts []Fact
	// Description and Links are user input.
	Description string
	Links       []Link
	// Advice describes what happens next.
	Advice Advice
	// Processes are the processes that handled the notifications.
	Processes []Process
	// Steps are the transitions that caused notifications, newest first. Omitted reports how many are omitted.
	Steps   []Step
	Omitted string
	History History
	// ReadErrors lists the objects that could not be read, so the page may be incomplete.
	ReadErrors []string
}

// History is the record of an item's user actions and notifications.
type History struct {
	// Records are ordered newest first.
	Records []Record
	// Limits describes what may be missing.
	Limits string
}

// Record is an entry of a History.
type Record struct {
	// Due is the deadline that the entry applied to. Either time may be zero.
	At, Due time.Time
	// Note is the user's comment, if any.
	Summary, Note string
}

// Advice explains the cause of a state, what happens next and what the user can do.
type Advice struct{ Why, Next, Do, Command string }

// Process is an operator process that sends notifications.
type Process struct {
	// Letter labels the process in the diagram, and Color is its palette index.
	Letter string
	Color  int
	Name   string
}

// Step is an event that caused notifications, such as the item becoming overdue. Its timelines share one time scale.
type Step struct {
	Name      string
	At        time.Time
	Timelines []Timeline
}

// Timeline is the timeline of one notification, drawn from left to right. Positions and widths are percentages.
type Timeline struct {
	// Provider is the notified provider, and State the delivery state. Style is good, bad, unsure or open.
	Provider, State, Style string
	// AltText is the text alternative of the diagram.
	AltText string
	// WasRetried is true if there were several attempts, and WasTakenOver if another process took over the claim.
	WasRetried, WasTakenOver bool
	// Claims, Marks and Gaps are the shapes in the diagram.
	Claims []Claim
	Marks  []Mark
	Gaps   []Gap
	// Attempts are the same attempts as text, and Notes add further details.
	Attempts []Attempt
	Notes    []string
	// Advice is nil if there is no problem.
	Advice *Advice
}

// Claim is the period during which a process holds the claim on a notification.
type Claim struct {
	Process

	X, Width string
}

// Mark is a delivery attempt in the diagram. Kind is good, bad, unsure or open.
type Mark struct{ X, Style, Symbol string }

// Gap is the delay between two attempts.
type Gap struct{ X, Duration string }

// Attempt describes a delivery attempt as text.
type Attempt struct {
	Process

	Symbol, Style string
	At            time.Time
	Description   string
}

// Write renders the page to w.
func (d Delivery) Write(w io.Writer) error { return render(w, deliveryTemplate, d) }
