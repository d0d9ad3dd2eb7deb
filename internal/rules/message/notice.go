// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Notice is the human-readable form of an event. All fields are plain text; each provider type must encode them so
// that its service does not interpret them as markup.
type Notice struct {
	// Headline is the one-line summary for a subject or a push notification.
	Headline string
	// State and Title are the parts of the default headline, such as "3 days overdue" and the item's title. For custom
	// text, State is empty and Title is its first line. State is also empty for a digest.
	State, Title string
	// Due is the missed or upcoming due time, or the new one of a rescheduled item, in the provider's time zone. It is
	// zero if the event has none.
	Due time.Time
	// Calendar is that of the item. A service must not convert an all-day Due to its reader's time zone.
	Calendar deadline.Calendar
	// Facts are short name-value pairs, most important first.
	Facts []Fact
	// Description is the optional detail text, with its original line breaks.
	Description string
	// Sections is the structure of a digest's Description, for services that can format lists. It is otherwise empty.
	Sections []Section
	// RowLinks are the links of the titles in a digest, by the index of their line in Description.
	RowLinks map[int]Link
	// MainLink is the link to show as a button. It may be nil.
	MainLink *Link
	// Links are the other links. Each has a title.
	Links []Link
	// Actions are the commands that have an effect on the item in this state.
	Actions []Action
	// AnswerURL is the answer link, which offers the actions in a browser. It may be empty, and is otherwise the MainLink.
	AnswerURL string
}

// AnswerTitle is the link text for AnswerURL.
const AnswerTitle = "Take action"

// ItemFact is the name of the Fact that has the item's namespace and name.
const ItemFact = "Work item"

const completeLabel = "Mark as done"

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

// Notice returns the human-readable form of the event. If Text is set, the result contains only that text, the cluster
// and the links.
func (e Event) Notice() Notice {
	var n Notice
	switch {
	case e.Text != "":
		n = e.newCustomNotice()
	case e.Type == TypeTest:
		n = e.newTestNotice()
	case e.isDigest():
		n = e.newDigestNotice()
	case e.IsFollowUp():
		n = e.newFollowUpNotice()
	default:
		n = e.newTaskNotice()
	}
	n.Calendar = e.calendar
	lineBreaks := strings.NewReplacer("\r\n", "\n", "\r", "\n")
	n.Description = strings.TrimSpace(lineBreaks.Replace(n.Description))
	if e.isDigest() {
		n.RowLinks = matchRowLinks(n.Description, e.rowLinks)
		n.Sections = splitSections(n.Description, n.RowLinks)
	}
	e.arrangeLinks(&n)
	return n
}

// newCustomNotice returns the notice for a provider's custom Text. Its first line is the headline, and the rest is the
// description.
func (e Event) newCustomNotice() Notice {
	firstLine, rest, _ := strings.Cut(strings.TrimSpace(e.Text), "\n")
	headline := collapseSpace(firstLine)
	return Notice{
		Headline:    headline,
		Title:       headline,
		Description: rest,
		Facts:       dropEmpty(Fact{"Cluster", e.Data.Cluster}),
		Links:       e.links(),
		AnswerURL:   e.Data.AnswerURL,
	}
}

// newBaseNotice returns a notice that has only the headline and its parts. Data.Headline takes precedence over the default
// headline, because it may have been customized or truncated.
func (e Event) newBaseNotice() Notice {
	return Notice{
		Headline: cmp.Or(collapseSpace(e.Data.Headline), e.defaultHeadline()),
		State:    e.describeState(),
		Title:    e.describeItem(),
	}
}

// newTestNotice returns the notice for a test notification, whose Data names a provider instead of an item.
func (e Event) newTestNotice() Notice {
	n := e.newBaseNotice()
	n.Description = e.Data.Description
	n.Facts = dropEmpty(
		Fact{"Provider", e.qualifiedName()},
		Fact{"Sent", formatTime(e.parseTime(e.Time))},
	)
	return n
}

// newDigestNotice returns the notice for a digest. A digest is not a task, so it has no due time and no actions.
func (e Event) newDigestNotice() Notice {
	n := e.newBaseNotice()
	n.Description = e.Data.Description
	n.Facts = dropEmpty(Fact{"Cluster", e.Data.Cluster})
	n.Links = e.links()
	return n
}

// newTaskNotice returns the notice for an item that is due soon or overdue, with all that a recipient needs to act.
func (e Event) newTaskNotice() Notice {
	n := e.newBaseNotice()
	n.Due = e.shownDue()
	n.Description = e.Data.Description
	n.Facts = dropEmpty(
		Fact{"Assignee", collapseSpace(e.Data.Assignee)},
		Fact{"Priority", e.Data.Priority},
		Fact{"Cluster", e.Data.Cluster},
		Fact{ItemFact, e.qualifiedName()},
	)
	n.Links = e.links()
	n.Actions = e.listActions()
	n.AnswerURL = e.Data.AnswerURL
	return n
}

// newFollowUpNotice returns the notice for an Acknowledged or Cleared event. The notice usually reports only the change,
// because the earlier message has the item's details. A notice that replaces the earlier message repeats the details.
func (e Event) newFollowUpNotice() Notice {
	n := e.newBaseNotice()
	n.Facts = e.listFollowUpFacts()
	if note := strings.TrimSpace(cmp.Or(e.Data.CompletionNote, e.Data.AcknowledgementNote)); note != "" {
		n.Description = "Note: " + note
	}
	if e.isSeriesEnd() {
		n.Description = e.Data.Description
	}
	isRescheduled := e.Data.Reason == string(v1alpha1.ClearRescheduled)
	repeatsDueTime := e.ReplacesMessage && !e.isRenewed // A renewed item shows its due time as "Next due" instead.
	if isRescheduled || repeatsDueTime {
		n.Due = e.shownDue()
	}
	if !e.ReplacesMessage {
		return n
	}
	n.Description += "\n\n" + e.Data.Description // If either part is empty, Event.Notice trims the line breaks.
	n.Links = e.links()
	n.AnswerURL = e.Data.AnswerURL
	if e.Type == TypeAcknowledged || e.Data.Reason == string(v1alpha1.ClearSnoozed) { // The same due time is still open.
		n.Actions = e.listActions()
	}
	return n
}

// listFollowUpFacts returns the details of the change that a follow-up reports, and then which item it concerns.
func (e Event) listFollowUpFacts() []Fact {
	var nextDue string
	if e.isRenewed {
		nextDue = formatDue(e.calendar, e.shownDue(), longDay)
	}
	return dropEmpty(
		Fact{"Snoozed until", e.describeSnoozeEnd()},
		Fact{"Next due", nextDue},
		Fact{"Completed by", apiutil.DescribeActor(collapseSpace(e.Data.CompletedBy))},
		Fact{"Cluster", e.Data.Cluster},
		Fact{ItemFact, e.qualifiedName()},
	)
}

// describeSnoozeEnd returns the end of the snooze that the event announces, or "".
func (e Event) describeSnoozeEnd() string {
	if e.Data.Reason != string(v1alpha1.ClearSnoozed) {
		return "" // In other events, SnoozedUntil is a snooze that has ended.
	}
	return formatTime(e.parseTime(e.Data.SnoozedUntil))
}

// currentDueTime returns Data.DueTime, or the time to which a user has corrected it.
func (e Event) currentDueTime() string { return cmp.Or(e.correctedDueTime, e.Data.DueTime) }

func (e Event) qualifiedName() string { return e.Data.Namespace + "/" + e.Data.Name }

// WithBody prepares the event for services that show a headline and a separate body, such as email. A custom Text of one
// line would leave the body empty. WithBody moves such a line to the headline, so that the notice keeps its default body.
func (e Event) WithBody() Event {
	if text := strings.TrimSpace(e.Text); text != "" && !strings.Contains(text, "\n") {
		e.Data.Headline = text
		e.Text = ""
	}
	return e
}

// listActions returns the kubectl commands that a message offers. Each names the due time with --due, because a user
// may run it from an old message, after the item has moved to its next due time.
func (e Event) listActions() []Action {
	if e.OmitsCommands {
		return nil
	}
	itemArgs := " " + e.Data.Name + " -n " + e.Data.Namespace
	if due := e.currentDueTime(); due != "" {
		itemArgs += " --due " + due
	}
	var actions []Action
	if !e.IsAcknowledged {
		actions = append(actions, Action{"Acknowledge", "kubectl workitem ack" + itemArgs + " --for 24h"})
	}
	if e.Type != TypeReminder { // A reminder offers no snooze, because the two hours could last beyond the due time.
		actions = append(actions, Action{"Snooze", "kubectl workitem snooze" + itemArgs + " --for 2h"})
	}
	return append(actions, Action{completeLabel, "kubectl workitem complete" + itemArgs})
}

// links returns the event's links, using the URL where the title is empty.
func (e Event) links() []Link {
	var links []Link
	for _, link := range e.Data.Links {
		links = append(links, Link{Title: cmp.Or(collapseSpace(link.Title), link.URL), URL: link.URL})
	}
	return links
}

// DueText returns the due day, or the due time with its time zone, or "" if there is none.
func (n Notice) DueText() string { return formatDue(n.Calendar, n.Due, longDay) }

// parseTime returns one of the event's times in the provider's or else the item's time zone, or zero if it is empty.
func (e Event) parseTime(text string) time.Time {
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return time.Time{}
	}
	return t.In(cmp.Or(e.zone, e.calendar.Zone, time.UTC))
}

func dropEmpty(facts ...Fact) []Fact {
	var kept []Fact
	for _, fact := range facts {
		if fact.Value != "" {
			kept = append(kept, fact)
		}
	}
	return kept
}

// collapseSpace collapses white space, because titles may contain line breaks.
func collapseSpace(s string) string { return strings.Join(strings.Fields(s), " ") }
