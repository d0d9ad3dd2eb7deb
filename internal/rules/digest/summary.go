// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest

import (
	"cmp"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Limits in characters.
const (
	maxTitle = 256
	// maxItemTitle and maxAssignee keep an item's line readable on a phone.
	maxItemTitle = 80
	maxAssignee  = 40
	// maxIntroduction leaves room for the list, whatever the length of the template's description.
	maxIntroduction = 600
	maxOmission     = 160
)

// Summary is the content of one digest.
type Summary struct {
	// Title and Description are valid values for a WorkItem's spec.
	Title, Description string
	// Overdue, Upcoming and Snoozed count the matching items, including those that did not fit. Each item counts once.
	Overdue, Upcoming, Snoozed int
}

// Work is what a digest chooses from.
type Work struct {
	// Items includes those with the phase Scheduled. If the query has a NamespaceSelector, they must be in the selected namespaces.
	Items []v1alpha1.WorkItem
	// Omissions explains why scheduled work is missing.
	Omissions []error
}

// Summarize returns an entry's digest at now.
func (q *Query) Summarize(entry v1alpha1.ScheduledFor, work Work, now time.Time) Summary {
	var overdue, upcoming, snoozed []*v1alpha1.WorkItem
	assignee, isFiltered := q.assigneeFilter(entry)
	for i := range work.Items {
		item := &work.Items[i]
		if isFiltered && !apiutil.IsSameAssignee(assignee, item.Spec.Assignee) {
			continue
		}
		if !q.Matches(item, now) {
			continue
		}
		switch {
		case isOverdue(item, now):
			overdue = append(overdue, item)
		case isSnoozed(item, now):
			snoozed = append(snoozed, item)
		default:
			upcoming = append(upcoming, item)
		}
	}
	summary := Summary{Overdue: len(overdue), Upcoming: len(upcoming), Snoozed: len(snoozed)}
	summary.Title = q.formatTitle(entry, summary)
	sections := arrangeSections([]section{
		{heading: "Overdue", items: overdue},
		{heading: "Due within " + datetime.DescribePeriod(q.within), items: upcoming},
		{heading: "Snoozed", items: snoozed},
	})
	introduction := q.formatIntroduction()
	footer := q.formatFooter(work.Omissions, now)
	listLimit := maxWeightedLength - weightedLength(introduction+footer)
	showAssignee := !isFiltered
	list := formatSections(sections, listLimit, func(item *v1alpha1.WorkItem, s *section) string {
		return q.formatLine(item, s, showAssignee, now)
	})
	if list == "" {
		list = "No items are overdue or due within " + datetime.DescribePeriod(q.within) + ".\n\n"
	}
	summary.Description = introduction + list + footer
	return summary
}

func isOverdue(item *v1alpha1.WorkItem, now time.Time) bool { return !item.DueAt().After(now) }

func isSnoozed(item *v1alpha1.WorkItem, now time.Time) bool {
	due := item.DueAt()
	return due.After(item.CurrentDueTime().Time) && due.After(now)
}

// formatTitle appends the counts to the template's title, which is truncated if both do not fit.
func (q *Query) formatTitle(entry v1alpha1.ScheduledFor, s Summary) string {
	suffix := fmt.Sprintf(": %d overdue, %d due within %s", s.Overdue, s.Upcoming, datetime.DescribePeriod(q.within))
	if s.Snoozed > 0 {
		suffix += fmt.Sprintf(", %d snoozed", s.Snoozed)
	}
	if assignee, ok := q.assigneeFilter(entry); ok {
		suffix = " (" + cmp.Or(toLine(assignee, maxAssignee), "unassigned") + ")" + suffix
	}
	limit := maxTitle - len([]rune(suffix))
	return cmp.Or(toLine(q.schedule.Spec.Template.Spec.Title, limit), "Digest") + suffix
}

func (q *Query) formatIntroduction() string {
	text := strings.TrimSpace(q.schedule.Spec.Template.Spec.Description)
	text = apiutil.Shorten(text, maxIntroduction)
	if text == "" {
		return ""
	}
	if weightedLength(text) > maxWeightedLength/2 { // Many emoji, for example, would leave too little room for the list.
		text = apiutil.Shorten(text, maxIntroduction/2)
	}
	return text + "\n\n"
}

// formatFooter returns what the digest lacks, and the time of the snapshot.
func (q *Query) formatFooter(omissions []error, now time.Time) string {
	footer := "As of " + now.In(q.zone).Format("Mon 2 Jan 2006 15:04") + " (" + q.zone.String() + ")."
	if len(omissions) == 0 {
		return footer
	}
	return fmt.Sprintf("Some work of %s is missing (%s).\n\n%s", apiutil.Pluralize(len(omissions), "schedule", "schedules"),
		toLine(omissions[0].Error(), maxOmission), footer)
}

func (q *Query) formatLine(item *v1alpha1.WorkItem, s *section, showAssignee bool, now time.Time) string {
	var details []string
	priority := item.Spec.Priority
	isAboveNormal := priority == v1alpha1.PriorityCritical || priority == v1alpha1.PriorityHigh
	if isAboveNormal && !s.isCritical { // The heading of the critical section names the priority.
		details = append(details, string(priority))
	}
	if name := q.formatName(item); name != "" {
		details = append(details, name)
	}
	due := "due "
	if s.isCritical && isOverdue(item, now) {
		due = "overdue since "
	}
	details = append(details, due+q.formatTime(item.CurrentDueTime().Time, now))
	if assignee := toLine(item.Spec.Assignee, maxAssignee); showAssignee && assignee != "" {
		details = append(details, assignee)
	}
	if isSnoozed(item, now) {
		details = append(details, "snoozed until "+q.formatTime(item.Spec.SnoozedUntil.Time, now))
	}
	if intent.IsAcknowledged(item) {
		details = append(details, "acknowledged")
	}
	if item.Status.Phase == itemquery.PhaseScheduled {
		details = append(details, "scheduled")
	}
	title := cmp.Or(toLine(item.Spec.Title, maxItemTitle), "Untitled")
	return message.Bullet + title + " (" + strings.Join(details, ", ") + ")"
}

// formatName returns the name that a user gave to an item, which commands need. A generated name means nothing to a reader, so only
// the entry is left of it, which distinguishes the items of one schedule.
func (q *Query) formatName(item *v1alpha1.WorkItem) string {
	name := item.Name
	generator := cmp.Or(item.GenerateName,
		item.Labels[v1alpha1.LabelSchedule], item.Labels[v1alpha1.LabelSource], item.Labels[v1alpha1.LabelImport])
	if generator != "" && item.Spec.Title != "" {
		name = item.Labels[v1alpha1.LabelEntry]
	}
	if q.NamespaceSelector != nil {
		name = strings.TrimSuffix(item.Namespace+"/"+name, "/")
	}
	return name
}

// formatTime formats a time in the schedule's time zone. It omits the current year.
func (q *Query) formatTime(t, now time.Time) string {
	t = t.In(q.zone)
	if t.Year() != now.In(q.zone).Year() {
		return t.Format("2 Jan 2006 15:04")
	}
	return t.Format("Mon 2 Jan 15:04")
}

// maxWeightedLength is the limit of a description, as measured by weightedLength.
const maxWeightedLength = 4096

// weightedLength returns the length of text with a surcharge for characters outside ASCII. The API server counts characters, but
// Slack may count six bytes for each UTF-16 unit, and a message that is too long loses its end, with the remainder count.
func weightedLength(text string) int {
	weight := 0
	for _, r := range text {
		if r < utf8.RuneSelf {
			weight++
		} else {
			weight += 3 * utf16.RuneLen(r)
		}
	}
	return weight
}

// toLine reduces text to one line of at most limit characters that admission accepts. It drops directional formatting,
// which would reorder the rest of the line.
func toLine(text string, limit int) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case r == utf8.RuneError, unicode.Is(unicode.Bidi_Control, r):
			return -1
		case unicode.IsControl(r):
			return ' '
		}
		return r
	}, text)
	return apiutil.Shorten(strings.Join(strings.Fields(text), " "), limit)
}
