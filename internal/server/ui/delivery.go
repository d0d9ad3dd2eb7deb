// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/view/diagram"
)

// Delivery is the page that shows the notifications of one work item: their providers, attempts and the processes that
// sent them. Timestamps in its texts must be in UTC, as in 2026-12-01T12:00:00Z.
type Delivery struct {
	Frame Frame
	// BoardURL is the URL of the overview page.
	BoardURL string
	// State is a short label such as Overdue. IsOverdue highlights it.
	State     string
	IsOverdue bool
	// Title is user input. Name is the item's namespace and name.
	Title, Name string
	// Warning reports that the data is stale. It is empty otherwise.
	Warning string
	// Due is the due time, or zero if there is none. RelativeDue is the same time relative to now.
	Due         time.Time
	RelativeDue string
	Calendar    deadline.Calendar
	// SnoozeEnd is zero unless the item is snoozed.
	SnoozeEnd time.Time
	// Facts are additional details of the item.
	Facts []Fact
	// Inherited is nil if the item inherits nothing.
	Inherited *Inherited
	// Description and Links are user input.
	Description string
	Links       []Link
	// Advice describes what happens next.
	Advice diagram.Advice
	// Processes are the processes that handled the notifications.
	Processes []diagram.Process
	// Steps are the transitions that caused notifications, newest first. Omitted reports how many are omitted.
	Steps   []diagram.Step
	Omitted string
	History History
	// ReadErrors lists the objects that could not be read, so the page may be incomplete.
	ReadErrors []string
}

// History is the record of an item's user actions and notifications.
type History struct {
	// Records are ordered newest first.
	Records  []Record
	Calendar deadline.Calendar
	// Limits describes what may be missing.
	Limits string
}

// Record is an entry of a History.
type Record struct {
	// InZone is the result of DescribeInZone for At.
	InZone string
	// Due is the deadline that the entry applied to. Either time may be zero.
	At, Due time.Time
	// Note is the user's comment, if any.
	Summary, Note string
}

// Write renders the page to w.
func (d Delivery) Write(w io.Writer) error { return render(w, deliveryTemplate, d) }
