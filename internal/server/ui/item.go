// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io"
	"time"
)

// Item is the page of one work item. All its texts are as users have written them.
type Item struct {
	// News says what became of an answer; nil if there was none.
	News *News
	// State is a word for what the item is, such as Overdue. Late tells that its time has passed.
	State string
	Late  bool
	Title string
	// Due is when it is due; zero if that is not known. Snoozed is the end of a snooze; zero without one.
	Due, Snoozed time.Time
	// Facts are what else is known in a word or two.
	Facts       []Fact
	Description string
	Links       []Link
	// Holder says who has the item; nil if nobody has.
	Holder *Holder
	// Form takes an answer; nil if there is nothing to answer.
	Form *Form
	// Ahead is what happens if nobody answers. Without any, that is nothing.
	Ahead []Event
	// Told are the notifications, the latest first.
	Told []Event
	// Place is the namespace and the name of the item.
	Place string
}

// News is what became of an answer.
type News struct {
	// Good tells that it was written.
	Good bool
	Says Sentence
}

// Fact is one thing that is known of an item.
type Fact struct{ Name, Value string }

// Link is a page that helps with an item. URL is http or https.
type Link struct{ Title, URL string }

// Holder is who has an item.
type Holder struct {
	// Who is their name, or how they answered.
	Who string
	// Since and Until are zero if that is not known.
	Since, Until time.Time
	Note         string
}

// Form is what takes an answer.
type Form struct {
	// Seal is a value that the form sends back as it is.
	Seal string
	// Name and Note are what was typed before.
	Name, Note string
	// Snoozes are the times until which the item can be put off.
	Snoozes []Snooze
}

// Snooze is a time until which an item can be put off.
type Snooze struct {
	// Value is what the form sends.
	Value string
	// Label says when that is, and Zone in which time zone, if that matters.
	Label, Zone string
}

// Event is something that happens at a time, or again and again.
type Event struct {
	// At is zero for what happens again and again.
	At time.Time
	// Who is told, and What. Who may be empty.
	Who, What string
	// Problem says why that has not arrived; empty if it has.
	Problem string
}

// Write writes the page.
func (i Item) Write(w io.Writer) error { return render(w, itemTemplate, i) }
