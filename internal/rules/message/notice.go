// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Notice is an event in words for people, for types of providers that people read. All of it
// is text: a type puts it into the form of its service, so that nothing in it is markup there.
type Notice struct {
	// Headline says in one line what has happened to which item.
	Headline string
	// Due is the due time that was missed or is to come, or the new one of an item that was rescheduled;
	// zero if the event has none.
	Due time.Time
	// Facts are what else is known in a word or two, in the order in which people need it.
	Facts []Fact
	// Description has the details, with the line breaks of whoever wrote them; it may be empty.
	Description string
	// Links are pages that help with the item. All have a title.
	Links []Link
	// Answers are what a person can do about it; none for a test.
	Answers []Answer
	// AnswerURL is the page on which they can do it without a shell; empty if there is none.
	AnswerURL string
}

// AnswerTitle is what the link to AnswerURL is called.
const AnswerTitle = "Answer"

// Fact is one thing that is known of an item.
type Fact struct {
	// Name is what it is, such as Assignee.
	Name string
	// Value is never empty.
	Value string
}

// Answer is something that a person can do about an item.
type Answer struct {
	// Does says what it is for, such as "It is done".
	Does string
	// Command is a line for a shell.
	Command string
}

// Notice is the event in words. If it has a Text, the words are that alone, besides the links.
func (e Event) Notice() Notice {
	if e.Text != "" {
		headline, rest, _ := strings.Cut(strings.TrimSpace(e.Text), "\n")
		return Notice{Headline: oneLine(headline), Description: strings.TrimSpace(rest), Links: e.links(), AnswerURL: e.Data.AnswerURL}
	}
	if e.Type == TypeCleared {
		return e.lastWords()
	}
	n := Notice{Headline: e.headline(), Description: strings.TrimSpace(e.Data.Description), Links: e.links(), AnswerURL: e.Data.AnswerURL}
	if due, err := time.Parse(time.RFC3339, e.Data.DueTime); err == nil {
		n.Due = due.UTC()
	}
	about := "Work item"
	if e.Type == TypeTest {
		about = "Provider"
	}
	snoozed := ""
	if until, err := time.Parse(time.RFC3339, e.Data.SnoozedUntil); err == nil {
		snoozed = written(until.UTC())
	}
	for _, fact := range []Fact{
		{"Snoozed until", snoozed}, {"Assignee", oneLine(e.Data.Assignee)}, {"Priority", e.Data.Priority}, {about, e.Data.Namespace + "/" + e.Data.Name},
	} {
		if fact.Value != "" {
			n.Facts = append(n.Facts, fact)
		}
	}
	if e.Type != TypeTest {
		at := " " + e.Data.Name + " -n " + e.Data.Namespace
		n.Answers = []Answer{
			{"It is done", "kubectl workitem complete" + at},
			{"Not now", "kubectl workitem snooze" + at + " --for 2h"},
		}
	}
	return n
}

// lastWords tell that an item is not overdue any more. People know the rest already.
func (e Event) lastWords() Notice {
	words := map[v1alpha1.ClearReason]string{
		v1alpha1.ClearCompleted: "Done: ", v1alpha1.ClearCancelled: "Cancelled: ",
		v1alpha1.ClearRescheduled: "Rescheduled: ", v1alpha1.ClearSnoozed: "Snoozed: ",
	}
	reason := v1alpha1.ClearReason(e.Data.Reason)
	n := Notice{Headline: words[reason] + oneLine(e.Data.Title), Facts: []Fact{{"Work item", e.Data.Namespace + "/" + e.Data.Name}}}
	if due, err := time.Parse(time.RFC3339, e.Data.DueTime); err == nil && reason == v1alpha1.ClearRescheduled {
		n.Due = due.UTC()
	}
	if until, err := time.Parse(time.RFC3339, e.Data.SnoozedUntil); err == nil {
		n.Facts = append([]Fact{{"Snoozed until", written(until.UTC())}}, n.Facts...)
	}
	return n
}

// links are those of the event, all with a title.
func (e Event) links() []Link {
	var links []Link
	for _, link := range e.Data.Links {
		link.Title = oneLine(link.Title)
		if link.Title == "" {
			link.Title = link.URL
		}
		links = append(links, link)
	}
	return links
}

func (e Event) headline() string {
	title := oneLine(e.Data.Title)
	switch e.Type {
	case TypeTest:
		return title
	case TypeReminder:
		if due, err := time.Parse(time.RFC3339, e.Data.DueTime); err == nil {
			return "Due " + due.UTC().Format("2 January 2006, 15:04 MST") + ": " + title
		}
		return "Due soon: " + title
	case TypeEscalated, TypeRepeated:
		return "Still overdue: " + title
	}
	return "Overdue: " + title
}

// DueText is the due time as it reads in a time zone that is named; empty if there is none.
func (n Notice) DueText() string {
	if n.Due.IsZero() {
		return ""
	}
	return written(n.Due)
}

// written is a time for people, with its zone.
func written(t time.Time) string { return t.Format("Monday, 2 January 2006, 15:04 MST") }

// oneLine is a text on one line: people save titles with line breaks.
func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
