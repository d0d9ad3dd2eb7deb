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
	//go:embed deadlineform.html
	deadlineFormPage string
	//go:embed deadlinepreview.html
	deadlinePreviewPage string

	deadlineFormTemplate    = NewTemplate(deadlineFormPage)
	deadlinePreviewTemplate = NewTemplate(deadlinePreviewPage)
)

// DeadlineForm is the page on which a user enters a new deadline or edits one.
type DeadlineForm struct {
	Frame           Frame
	IsNew           bool
	Heading, Button string
	BackURL         string
	// Failure is why the form was not saved.
	Failure string
	// Values, Problems and Hidden are indexed by the name of a field.
	Values, Problems, Hidden map[string]string
	// Teams and Reminders are empty if the deadline exists.
	Teams, Reminders, Renewals, Priorities []Choice
	Owners                                 []string
	DateHint                               string
	// IsOwnerOptional applies to a new deadline.
	IsOwnerOptional bool
	// Notifications describes the settings of an existing deadline.
	Notifications []string
}

// FormField is a field of a DeadlineForm.
type FormField struct{ Name, Problem string }

// Field returns the field with a name.
func (f DeadlineForm) Field(name string) FormField {
	return FormField{Name: name, Problem: f.Problems[name]}
}

// Write renders the page to w.
func (f DeadlineForm) Write(w io.Writer) error { return render(w, deadlineFormTemplate, f) }

// DeadlinePreview is the page on which a user checks a new deadline, and chooses its notifications.
type DeadlinePreview struct {
	Frame Frame
	// Failure is why the deadline was not added.
	Failure  string
	Warnings []string
	Title    string
	Due      time.Time
	Calendar deadline.Calendar
	Facts    []Fact
	Options  []NotificationOption
	Hidden   map[string]string
}

// NotificationOption is one choice of notification settings.
type NotificationOption struct {
	ID, Usage  string
	Steps      []string
	First      Sentence
	IsSelected bool
	// ClassUse says which class the choice uses or replaces. It and Warning may be empty.
	ClassUse, Warning string
}

// Write renders the page to w.
func (p DeadlinePreview) Write(w io.Writer) error { return render(w, deadlinePreviewTemplate, p) }
