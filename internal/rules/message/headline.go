// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// maxNameLength limits a user's name in a headline, in characters, so that it leaves room for the title.
const maxNameLength = 60

// defaultHeadline returns a one-line summary of the event, such as "[prod] 3 days overdue: Renew the certificate".
func (e Event) defaultHeadline() string {
	headline := e.describeItem()
	if state := e.describeState(); state != "" {
		headline = state + ": " + headline
	}
	if e.Data.Cluster != "" {
		return "[" + e.Data.Cluster + "] " + headline
	}
	return headline
}

// describeItem returns the item's title on one line. A schedule creates an item with the same title for each entry of its
// spec.each, so the entry's name is added, as in "Rotate keys (staging)". A digest's title already names the assignee.
func (e Event) describeItem() string {
	if e.Data.Entry != "" && !e.Data.Digest {
		return collapseSpace(e.Data.Title) + " (" + e.Data.Entry + ")"
	}
	return collapseSpace(e.Data.Title)
}

// describeState returns the part of the headline before the title, such as "3 days overdue". It is empty for a digest.
// Delivery can be delayed, so a reminder for a later day gives the date instead of the time remaining.
func (e Event) describeState() string {
	if e.isDigest() {
		return ""
	}
	switch e.Type {
	case TypeTest:
		return "Test"
	case TypeCleared:
		if e.isSeriesEnd() {
			return "Not renewed"
		}
		if e.Data.Cause == causeDeleted {
			return "Deleted"
		}
		if e.Data.Cause != "" {
			return e.describeCause()
		}
		return e.Data.Reason // A word such as "Completed" or "Snoozed".
	case TypeAcknowledged:
		return e.describeAcknowledgement()
	case TypeReminder:
		if e.isHandover {
			return e.describeAssignee() + ", due " + e.describeUpcoming()
		}
		return "Due " + e.describeUpcoming()
	}
	return e.describeOverdue()
}

// describeUpcoming returns when the item of a reminder is due.
func (e Event) describeUpcoming() string {
	if e.IsDueToday() {
		return e.describeToday()
	}
	return cmp.Or(formatDue(e.calendar, e.shownDue(), shortDay), "soon")
}

// describeToday names the day, because quiet hours can delay a message to the next one, and its text never changes.
func (e Event) describeToday() string {
	return "today (" + formatDue(e.calendar, e.shownDue(), "2 January") + ")"
}

// describeOverdue returns the state of an overdue item, such as "Escalation 2, 3 days overdue".
func (e Event) describeOverdue() string {
	overdue := strings.TrimSpace(e.describeLateness() + " overdue") // The lateness is empty in the first two minutes.
	if e.IsDueToday() {
		overdue = "due " + e.describeToday()
	}
	switch e.Type {
	case TypeEscalated:
		return fmt.Sprintf("Escalation %d, %s", e.Data.EscalationLevel, overdue)
	case TypeRepeated:
		return e.describeCause() + ", " + overdue
	}
	return strings.ToUpper(overdue[:1]) + overdue[1:]
}

// describeAcknowledgement returns a text such as "Acknowledged by Ada until 2 December 2026, 09:00 CET".
func (e Event) describeAcknowledgement() string {
	text := "Acknowledged"
	if by := shortenName(apiutil.DescribeActor(e.Data.AcknowledgedBy)); by != "" {
		text += " by " + by
	}
	if until := e.parseTime(e.Data.AcknowledgedUntil); !until.IsZero() {
		text += " until " + formatDate(until)
	}
	return text
}

// describeCause returns why a notification is repeated.
func (e Event) describeCause() string {
	switch v1alpha1.RepeatCause(e.Data.Cause) {
	case v1alpha1.RepeatAcknowledgementEnded:
		return "Acknowledgement ended"
	case v1alpha1.RepeatReassigned:
		return e.describeAssignee()
	}
	return "Still open"
}

func (e Event) describeAssignee() string {
	if assignee := shortenName(e.Data.Assignee); assignee != "" {
		return "Assigned to " + assignee
	}
	return "Unassigned"
}

func shortenName(name string) string { return apiutil.Shorten(collapseSpace(name), maxNameLength) }

// describeLateness returns how late the item was at the time of the event, rounded down, such as "3 days". An all-day item
// counts calendar days. For others, the number is at least 2: one day is "24 hours". The result is empty below two minutes.
func (e Event) describeLateness() string {
	due := e.shownDue()
	if due.IsZero() {
		return ""
	}
	at := e.parseTime(e.Time)
	if !e.calendar.IsLate(due, at) {
		return ""
	}
	if e.calendar.IsAllDay {
		return apiutil.Pluralize(-e.calendar.DaysUntil(due, at), "day", "days")
	}
	late := at.Sub(due)
	switch {
	case late >= 48*time.Hour:
		return fmt.Sprintf("%d days", late/(24*time.Hour))
	case late >= 2*time.Hour:
		return fmt.Sprintf("%d hours", late/time.Hour)
	case late >= 2*time.Minute:
		return fmt.Sprintf("%d minutes", late/time.Minute)
	}
	return ""
}
