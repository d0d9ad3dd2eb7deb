// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

const minuteLayout = "2006-01-02 15:04"

var dueLayout = deadline.Layout{Day: time.DateOnly, Time: minuteLayout}

// Label returns the outcome in words.
func (o Outcome) Label() string {
	labels := map[Outcome]string{OutcomeCompletedOnTime: "Completed on time", OutcomeCompletedLate: "Completed late"}
	return cmp.Or(labels[o], string(o))
}

// formatTime formats a time in the report's zone. It returns "" for the zero time.
func (r *Report) formatTime(at time.Time, layout string) string {
	if at.IsZero() {
		return ""
	}
	return at.In(r.zone()).Format(layout)
}

func (r *Report) formatMinute(at time.Time) string { return r.formatTime(at, minuteLayout) }

// formatDue returns the day of an all-day item, or else the time. It returns "" for the zero time.
func (r *Report) formatDue(calendar deadline.Calendar, due time.Time) string {
	if due.IsZero() {
		return ""
	}
	return calendar.Format(due, r.zone(), dueLayout)
}

// inZoneOf returns the report that formats the times of a deadline's row. They are in the zone that decides its day. Otherwise, work
// that was done on its evening in Los Angeles would be "on time" a day late in Berlin.
func (r *Report) inZoneOf(d *Deadline) *Report {
	zone := d.Calendar.Zone
	if zone == nil {
		return r
	}
	zoned := *r
	zoned.options.Query.Now = r.options.Query.Now.In(zone)
	zoned.TimeZone = zone.String()
	return &zoned
}

func (r *Report) omitPrefix(user string) string {
	return strings.TrimPrefix(user, r.options.UserPrefix)
}

func (r *Report) describeUser(by string, linkUser *v1alpha1.LinkUser) string {
	return apiutil.DescribeUser(r.omitPrefix(by), linkUser)
}

func (r *Report) describeOwner(name string, isUnknown bool) string {
	return r.omitPrefix(describeAssignee(name, isUnknown))
}

// withShownNames returns an action whose users are named as on the board.
func (r *Report) withShownNames(a Action) Action {
	a.By = r.omitPrefix(a.By)
	a.Assignee = r.omitPrefix(a.Assignee)
	return a
}

// formatDay returns the day of an all-day item's due time, and otherwise "".
func formatDay(calendar deadline.Calendar, due time.Time) string {
	if due.IsZero() {
		return ""
	}
	return calendar.Day(due)
}

func (r *Report) describeScope() string {
	scope := cmp.Or(r.options.Scope, "all namespaces")
	if r.Namespace != "" {
		scope = "namespace " + r.Namespace
	}
	if r.Selector != "" {
		scope += ", labels " + r.Selector
	}
	return scope
}

// describePeriod names the first and last day, or the times if the period does not consist of whole days.
func (r *Report) describePeriod() string {
	// The end is formatted with a shift of -time.Second, because a period excludes it: an end at 1 January 00:00 is shown as
	// 31 December.
	format := func(at time.Time, shift time.Duration) string {
		isStartOfDay := r.formatTime(at, time.DateOnly) != r.formatTime(at.Add(-time.Second), time.DateOnly)
		if isStartOfDay {
			return r.formatTime(at.Add(shift), time.DateOnly)
		}
		return r.formatTime(at, minuteLayout)
	}
	switch {
	case !r.options.Query.HasDueRange():
		return "All dates"
	case r.To.IsZero():
		return "From " + format(r.From, 0)
	case r.From.IsZero():
		return "Up to " + format(r.To, -time.Second)
	}
	return format(r.From, 0) + " to " + format(r.To, -time.Second)
}

// describeGaps returns the known gaps in an item's history, or "" if there are none.
func (r *Report) describeGaps(item *Item) string {
	var gaps []string
	h := item.History
	switch {
	case h.StartsLate && h.StartTime.IsZero():
		gaps = append(gaps, "No history is recorded; only the current state is known.")
	case h.StartsLate:
		gaps = append(gaps, "History starts late, at "+r.formatTime(h.StartTime, minuteLayout)+".")
	}
	if h.Truncated {
		gaps = append(gaps, fmt.Sprintf("History is truncated (older actions dropped: %d, notifications: %d).",
			h.DroppedActions, h.DroppedNotifications))
	}
	if h.Truncated && !h.StartsLate && h.GapEnd.IsZero() {
		gaps = append(gaps, "No deadline is missing.")
	}
	if !h.GapEnd.IsZero() {
		gaps = append(gaps, "Deadlines before "+r.formatMinute(h.GapEnd)+" may be missing.")
	}
	return strings.Join(gaps, " ")
}

// describeActions returns lines such as "2026-12-01 09:00 Completed by ada: renewed".
func (r *Report) describeActions(d *Deadline) []string {
	lines := make([]string, len(d.Actions))
	for i, a := range d.Actions {
		lines[i] = r.formatAction(a, r.withShownNames(a).Summarize(r.formatMinute))
	}
	return lines
}

// formatAction adds an action's time and note to its summary.
func (r *Report) formatAction(a Action, summary string) string {
	line := strings.TrimSpace(r.formatMinute(a.findTime()) + " " + summary)
	// The client supplies the time, so an auditor must be able to see that an action was backdated.
	if !a.RecordedTime.IsZero() && a.RecordedTime.Sub(a.findTime()).Abs() > recordingDelay {
		line += " (recorded " + r.formatMinute(a.RecordedTime) + ")"
	}
	// On one line, a note cannot pass for another entry.
	return line + prefixIfSet(": ", joinLines(a.Note))
}

// describeNotifications returns lines such as "2026-12-01 09:00 Reminder sent to mail (ada@example.com)".
func (r *Report) describeNotifications(d *Deadline) []string {
	lines := make([]string, len(d.Notifications))
	for i, n := range d.Notifications {
		lines[i] = r.formatTime(n.Time, minuteLayout) + " " + n.Summarize()
	}
	return lines
}

// Summarize returns a text such as "Snoozed until 2026-12-01 09:00 by ada". It omits the time and the note.
func (a Action) Summarize(formatTime func(time.Time) string) string {
	text := string(a.Type)
	switch {
	case a.Type == v1alpha1.ActionRescheduled && a.NewDueTime.IsZero():
		text += " to no due time"
	case a.Type == v1alpha1.ActionRescheduled:
		text += " to " + cmp.Or(a.Calendar.Day(a.NewDueTime), formatTime(a.NewDueTime))
	case a.Type == v1alpha1.ActionAssigned:
		text += " to " + cmp.Or(a.Assignee, "no assignee")
	case a.Type == v1alpha1.ActionReopened:
		text = history.DescribeUndone(a.Undone)
		// Releasing an acknowledgement leaves an earlier snooze in place, and sets none.
		if !a.Until.IsZero() && a.Undone != v1alpha1.UndoneAcknowledgement {
			text += " and snoozed until " + formatTime(a.Until)
		}
	case !a.Until.IsZero():
		text += " until " + formatTime(a.Until)
	}
	return text + prefixIfSet(" by ", apiutil.DescribeUser(a.By, a.LinkUser))
}

// Describe is like Summarize, but for a page, which shows a renewal in one line. Scripts depend on the texts of Summarize.
func (a Action) Describe(formatTime, formatDue func(time.Time) string) string {
	if !a.renewedUntil.IsZero() {
		return "Renewed until " + formatDue(a.renewedUntil) + prefixIfSet(" by ", apiutil.DescribeUser(a.By, a.LinkUser))
	}
	if a.Type == v1alpha1.ActionRescheduled {
		return a.Summarize(formatDue)
	}
	return a.Summarize(formatTime)
}

// Describe is like Summarize, but for a page, which does not call all-day work overdue on its day.
func (n Notification) Describe(calendar deadline.Calendar, due time.Time) string {
	return n.summarize(NameOverdueNotification(calendar, due, n.Time))
}

// NameOverdueNotification returns what a page calls an overdue notification that is sent at the given time. That of an
// all-day item is sent while the work is still on time, unless a snooze has delayed it.
func NameOverdueNotification(calendar deadline.Calendar, due, at time.Time) string {
	if calendar.IsAllDay && !calendar.IsLate(due, at) {
		return "Due date notification"
	}
	return "Overdue notification"
}

// Summarize returns a text such as "Reminder sent to mail (ada@example.com)". It omits the time.
func (n Notification) Summarize() string { return n.summarize("Overdue notification") }

func (n Notification) summarize(overdueLabel string) string {
	what := map[v1alpha1.Transition]string{
		v1alpha1.TransitionOverdue:   overdueLabel,
		v1alpha1.TransitionEscalated: fmt.Sprintf("Escalation step %d", n.EscalationLevel),
		v1alpha1.TransitionRepeated:  "Repeat",
	}[n.Transition]
	if n.Count > 1 {
		what = fmt.Sprintf("Last of %d repeats", n.Count)
	}
	result := map[v1alpha1.NotificationPhase]string{
		v1alpha1.NotificationSent:         "sent to",
		v1alpha1.NotificationDeadLettered: "failed for",
		v1alpha1.NotificationHeld:         "unconfirmed for",
	}[n.Result]
	words := []string{cmp.Or(what, string(n.Transition)), cmp.Or(result, string(n.Result)), n.describeRecipient()}
	if n.Result == v1alpha1.NotificationSent && n.Reason == outcome.ReasonRecipientRefused {
		return strings.Join(words, " ") + ", because the owner was not reached"
	}
	if n.Reason == v1alpha1.ReasonNamespaceNotReached {
		return strings.Join(words, " ") + ", because the team's channel or address was not reached"
	}
	return strings.Join(words, " ") + prefixIfSet(": ", n.Reason)
}

func (n Notification) describeRecipient() string {
	if n.Recipient == "" {
		return n.Provider
	}
	return n.Provider + " (" + n.Recipient + ")"
}

// describeLimits returns the notice and the warnings.
func (r *Report) describeLimits() string {
	return strings.Join(append([]string{r.Notice}, r.Warnings...), " ")
}

// DescribeEarlierOverdue returns a sentence for the readers of a format that omits EarlierOverdue, or "" if that is empty.
func (r *Report) DescribeEarlierOverdue() string {
	if r.earlierCount == 0 {
		return ""
	}
	return "Not in this period: " + apiutil.Pluralize(r.earlierCount, "earlier deadline that was", "earlier deadlines that were") +
		" still overdue; see the HTML report or the workbook."
}

// listNotified returns the distinct recipients of the notifications that were sent.
func (d *Deadline) listNotified() []string {
	var names []string
	for _, n := range d.Notifications {
		if name := n.describeRecipient(); n.Result == v1alpha1.NotificationSent && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func prefixIfSet(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}

func joinLines(text string) string { return strings.Join(strings.Fields(cleanText(text)), " ") }

// cleanText converts every kind of line break to a newline, and removes other control characters except tabs.
func cleanText(text string) string {
	return strings.Map(func(c rune) rune {
		switch {
		case strings.ContainsRune("\r\n\u0085\u2028\u2029", c):
			return '\n'
		case c != '\t' && unicode.IsControl(c):
			return -1
		}
		return c
	}, strings.ReplaceAll(text, "\r\n", "\n"))
}
