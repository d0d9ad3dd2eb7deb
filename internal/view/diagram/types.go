// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagram

import "time"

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

// Mark is a delivery attempt in the diagram. Style is good, bad, unsure or open.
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
