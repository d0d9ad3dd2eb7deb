// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Notice is the human-readable form of an event. All fields are plain text; each provider type must encode them so
// that its service does not interpret them as markup.
type Notice struct {
	// Headline is a one-line summary of the item and its transition.
	Headline string
	// Due is the missed or upcoming due time, or the new one of a rescheduled item. It is zero if the event has none.
	Due time.Time
	// Facts are short name-value pairs, most important first.
	Facts []Fact
	// Description is the optional detail text, with its original line breaks.
	Description string
	// Links are the item's links. Each has a title.
	Links []Link
	// Actions are what the recipient can do. A test notification has none.
	Actions []Action
	// AnswerURL is the answer link, which offers the actions in a browser. It may be empty.
	AnswerURL string
}

// AnswerTitle is the link text for AnswerURL.
const AnswerTitle = "Answer"

// Fact is a labelled property of an item.
type Fact struct {
	// Name is the label, such as Assignee.
	Name string
	// Value is never empty.
	Value string
}

// Action is an action that a recipient can take on an item.
type Action struct {
	// Label describes the action.
	Label string
	// Command is the shell command that performs the action.
	Command string
}

// Notice returns the human-readable form of the event. If Text is set, the result contains only that text and the
// links.
func (e Event) Notice() Notice {
	if e.Text != "" {
		headline, rest, _ := strings.Cut(strings.TrimSpace(e.Text), "\n")
		return Notice{Headline: collapseSpace(headline), Description: strings.TrimSpace(rest), Links: e.links(), AnswerURL: e.Data.AnswerURL}
	}
	if e.Type == TypeCleared {
		return e.clearedNotice()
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
		snoozed = formatForDisplay(until.UTC())
	}
	for _, fact := range []Fact{
		{"Snoozed until", snoozed}, {"Assignee", collapseSpace(e.Data.Assignee)}, {"Priority", e.Data.Priority}, {about, e.Data.Namespace + "/" + e.Data.Name},
	} {
		if fact.Value != "" {
			n.Facts = append(n.Facts, fact)
		}
	}
	if e.Type != TypeTest {
		at := " " + e.Data.Name + " -n " + e.Data.Namespace
		n.Actions = []Action{
			{"It is done", "kubectl workitem complete" + at},
			{"Not now", "kubectl workitem snooze" + at + " --for 2h"},
		}
	}
	return n
}

// clearedNotice returns the notice for an item that is no longer overdue. It omits the details, which the recipients
// already have.
func (e Event) clearedNotice() Notice {
	prefixes := map[v1alpha1.ClearReason]string{
		v1alpha1.ClearCompleted: "Done: ", v1alpha1.ClearCancelled: "Cancelled: ",
		v1alpha1.ClearRescheduled: "Rescheduled: ", v1alpha1.ClearSnoozed: "Snoozed: ",
	}
	reason := v1alpha1.ClearReason(e.Data.Reason)
	n := Notice{Headline: prefixes[reason] + collapseSpace(e.Data.Title), Facts: []Fact{{"Work item", e.Data.Namespace + "/" + e.Data.Name}}}
	if due, err := time.Parse(time.RFC3339, e.Data.DueTime); err == nil && reason == v1alpha1.ClearRescheduled {
		n.Due = due.UTC()
	}
	if until, err := time.Parse(time.RFC3339, e.Data.SnoozedUntil); err == nil {
		n.Facts = append([]Fact{{"Snoozed until", formatForDisplay(until.UTC())}}, n.Facts...)
	}
	return n
}

// links returns the event's links, using the URL where the title is empty.
func (e Event) links() []Link {
	var links []Link
	for _, link := range e.Data.Links {
		link.Title = collapseSpace(link.Title)
		if link.Title == "" {
			link.Title = link.URL
		}
		links = append(links, link)
	}
	return links
}

func (e Event) headline() string {
	title := collapseSpace(e.Data.Title)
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

// DueText returns the formatted due time with its time zone, or "" if there is none.
func (n Notice) DueText() string {
	if n.Due.IsZero() {
		return ""
	}
	return formatForDisplay(n.Due)
}

// formatForDisplay formats a time for display, including its time zone.
func formatForDisplay(t time.Time) string { return t.Format("Monday, 2 January 2006, 15:04 MST") }

// collapseSpace collapses white space, because titles may contain line breaks.
func collapseSpace(s string) string { return strings.Join(strings.Fields(s), " ") }
