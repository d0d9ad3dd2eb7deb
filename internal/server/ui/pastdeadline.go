// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	_ "embed"
	"io"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

var (
	//go:embed pastdeadline.html
	pastDeadlinePage     string
	pastDeadlineTemplate = NewTemplate(pastDeadlinePage)
)

// PastDeadline is the page of a deadline that has ended, while its item has moved on.
type PastDeadline struct {
	Frame            Frame
	ListURL, ItemURL string
	// Outcome is a label such as "Completed late". Title and Note are user input.
	Outcome, Title, Note string
	Calendar             deadline.Calendar
	// End is when the deadline ended, and NewDue the date to which it was postponed. Each time may be zero.
	Due, End, NewDue time.Time
	// By has completed or cancelled the deadline.
	By, PostponedBy string
	Facts           []Fact
}

// Write renders the page to w.
func (p PastDeadline) Write(w io.Writer) error { return render(w, pastDeadlineTemplate, p) }
