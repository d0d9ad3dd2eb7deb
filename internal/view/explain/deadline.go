// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// describeDeadline states when the work is due, and any snooze. It reads the spec, so it also holds for an edit that the
// controller has not seen yet.
func (e explainer) describeDeadline() string {
	d := deadline.Of(e.Item)
	state := d.StateAt(e.Now)
	if !d.IsActive() {
		return "The item is " + strings.ToLower(string(state)) + "."
	}
	if state == deadline.Undated {
		return "The item has no due time, so it never becomes overdue."
	}
	if d.IsSnoozedAt(e.Now) {
		return e.describeSnoozedDeadline(d)
	}
	return "The item " + e.describeDue(d.Due.Time) + "."
}

// describeDue returns a text such as "was due at TIME". An all-day item also names its due time, at which it notifies.
func (e explainer) describeDue(due time.Time) string {
	calendar := deadline.CalendarOf(e.Item)
	when := "at " + e.formatTime(due)
	if calendar.IsAllDay {
		when = "on " + calendar.Day(due) + " in " + calendar.Zone.String() + ", with its due time " + when
	}
	if calendar.IsDueToday(due, e.Now) {
		return "is due today, " + when
	}
	if e.Now.Before(due) {
		return "is due " + when
	}
	return "was due " + when
}

// formatDue returns a timestamp. That of an all-day item starts with its day.
func (e explainer) formatDue(due time.Time) string {
	return deadline.CalendarOf(e.Item).In(due, time.UTC).Format(time.RFC3339)
}

func (e explainer) describeSnoozedDeadline(d deadline.Deadline) string {
	text := "The due time is " + e.formatDue(d.Due.Time) + ". The item is snoozed until " + e.formatTime(d.SnoozeEnd.Time) + "."
	if late := e.Now.Sub(deadline.CalendarOf(e.Item).End(d.Due.Time)); late >= time.Second {
		text += " The work is " + duration.HumanDuration(late) + " late."
	}
	return text
}

// describePreviousDeadline returns a further sentence about the deadline before the current one, or "".
func (e explainer) describePreviousDeadline() string {
	previous := deadline.Of(e.Item).Previous
	if previous == nil {
		return ""
	}
	text := " The previous due time, " + e.formatDue(previous.DueTime.Time) + ", was completed"
	if user := apiutil.DescribeUser(previous.By, previous.LinkUser); user != "" {
		text += " by " + user
	}
	return text + "."
}

// describeWarnings returns a further sentence for each way in which the item is probably not what its users expect.
func (e explainer) describeWarnings() string {
	var text strings.Builder
	for _, warning := range lifecycle.ListWarnings(e.Item, e.Now) {
		text.WriteString(" Warning: " + warning.Message + ".")
	}
	if reverted := deadline.Of(e.Item).Reverted; reverted != nil {
		user := cmp.Or(apiutil.DescribeUser(reverted.By, reverted.LinkUser), "an unknown user")
		text.WriteString(" Warning: the completion by " + user + " " + snapshot.RevertedCompletionClause +
			". If a manifest sets spec.state, remove that field from it, and complete the item again.")
	}
	return text.String()
}
