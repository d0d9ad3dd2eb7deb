// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io"
	"time"
)

// Delivery is the page that draws who was told of one work item, by which process, and how often. Times in its sentences
// are in UTC, as in 2026-12-01T12:00:00Z.
type Delivery struct {
	// Board is the address of the page with all items.
	Board string
	// State is a word for what the item is, such as Overdue. Late tells that its time has passed.
	State string
	Late  bool
	// Title is as a user has written it, and Place the namespace and the name.
	Title, Place string
	// Old says since when the page is not up to date; empty if it is.
	Old string
	// Due is when it is due; zero without a due time. Since says how far away that is.
	Due   time.Time
	Since string
	// Facts are what else is known in a word or two.
	Facts []Fact
	// Advice says what comes next.
	Advice Advice
	// Processes are those that had a part in it.
	Processes []Process
	// Steps are the occasions on which people were told, the latest first. More says how many are not drawn.
	Steps []Step
	More  string
	// Unread says what could not be read, so that something may be missing.
	Unread []string
}

// Advice says why something is as it is, what comes next and what a person can do about it.
type Advice struct{ Why, Next, Do, Command string }

// Process is a process that notifies.
type Process struct {
	// Letter stands for it in the drawing, in the colour of this number.
	Letter string
	Colour int
	Name   string
}

// Step is an occasion on which people were told, such as that an item became overdue. Its strips have one scale.
type Step struct {
	Name   string
	At     time.Time
	Strips []Strip
}

// Strip is one notification, drawn from left to right. Places and widths are in percent.
type Strip struct {
	// Provider is who was notified, and State how that stands. Kind is good, bad, unsure or open.
	Provider, State, Kind string
	// Says is what the drawing shows, in words.
	Says string
	// Repeated tells that there was more than one call, and Taken that another process took over.
	Repeated, Taken bool
	// Holds are the claims of processes, Marks the calls, and Gaps the waits between them.
	Holds []Hold
	Marks []Mark
	Gaps  []Gap
	// Calls are the calls in words, and Notes what else is known.
	Calls []Call
	Notes []string
	// Advice is nil if all is well.
	Advice *Advice
}

// Hold is the time for which a process has a notification to itself.
type Hold struct {
	Process

	X, Width string
}

// Mark is a call. Kind is good, bad, unsure or open.
type Mark struct{ X, Kind, Sign string }

// Gap is the time between two calls.
type Gap struct{ X, Length string }

// Call is a call in words.
type Call struct {
	Process

	Sign, Kind string
	At         time.Time
	Says       string
}

// Write writes the page.
func (d Delivery) Write(w io.Writer) error { return render(w, deliveryTemplate, d) }
