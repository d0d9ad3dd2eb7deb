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
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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
	// Rows are the items that Description lists, in order.
	Rows []Row
}

// Work is what a digest chooses from.
type Work struct {
	// Items includes those with the phase Scheduled. If the query has a NamespaceSelector, they must be in the selected namespaces.
	Items []v1alpha1.WorkItem
	// Omissions explains why scheduled work is missing.
	Omissions []error
}

// Summarize returns the digest for one entry of the schedule's spec.each, as of now.
func (q *Query) Summarize(entry v1alpha1.ScheduledFor, work Work, now time.Time) Summary {
	var overdue, today, upcoming, snoozed []*v1alpha1.WorkItem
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
		case isDueToday(item, now):
			today = append(today, item)
		default:
			upcoming = append(upcoming, item)
		}
	}
	summary := Summary{Overdue: len(overdue), Upcoming: len(today) + len(upcoming), Snoozed: len(snoozed)}
	summary.Title = q.formatTitle(entry, summary)
	sections := arrangeSections([]section{
		{heading: "Overdue", items: overdue},
		{heading: "Due today", items: today},
		{heading: "Due within " + q.within.Describe(), items: upcoming},
		{heading: "Snoozed", items: snoozed},
	})
	showAssignee := !isFiltered // The digest of one assignee names them in its title.
	summary.Description, summary.Rows = q.formatDescription(sections, work.Omissions, showAssignee, now)
	return summary
}

// formatDescription returns the text of a digest. The list gets the room that the introduction and the footer leave.
func (q *Query) formatDescription(sections []section, omissions []error, showAssignee bool, now time.Time) (string, []Row) {
	introduction := q.formatIntroduction()
	footer := q.formatFooter(omissions, now)
	listLimit := maxWeightedLength - weightedLength(introduction+footer)
	list, rows := formatSections(sections, listLimit, func(item *v1alpha1.WorkItem, s *section) string {
		return q.formatLine(item, s, showAssignee, now)
	})
	if list == "" {
		list = "No items are overdue or due within " + q.within.Describe() + ".\n\n"
	}
	return introduction + list + footer, rows
}

// isOverdue reports whether both the due time and any snooze have passed. The item must have a due time.
func isOverdue(item *v1alpha1.WorkItem, now time.Time) bool {
	return !deadline.Of(item).AlertTime.After(now) && !isDueToday(item, now)
}

func isDueToday(item *v1alpha1.WorkItem, now time.Time) bool {
	return deadline.CalendarOf(item).IsDueToday(deadline.CurrentDueTime(item).Time, now)
}

// isSnoozed reports whether an item has a running snooze that lasts beyond its due time.
func isSnoozed(item *v1alpha1.WorkItem, now time.Time) bool {
	d := deadline.Of(item)
	return d.IsSnoozedAt(now) && d.IsSnoozedPastDue()
}

// formatTitle returns a title such as "Weekly review (Ada): 2 overdue, 5 due within 30 days". If that is too long, only the
// first part, which is the title of the schedule's template, is truncated.
func (q *Query) formatTitle(entry v1alpha1.ScheduledFor, counts Summary) string {
	suffix := fmt.Sprintf(": %d overdue, %d due within %s", counts.Overdue, counts.Upcoming, q.within.Describe())
	if counts.Snoozed > 0 {
		suffix += fmt.Sprintf(", %d snoozed", counts.Snoozed)
	}
	if assignee, isFiltered := q.assigneeFilter(entry); isFiltered {
		suffix = " (" + cmp.Or(toLine(assignee, maxAssignee), "unassigned") + ")" + suffix
	}
	limit := maxTitle - len([]rune(suffix))
	return cmp.Or(toLine(q.schedule.Spec.Template.Spec.Title, limit), "Digest") + suffix
}

// formatIntroduction returns the paragraph above the list: the description of the schedule's template, if it has one.
func (q *Query) formatIntroduction() string {
	text := strings.TrimSpace(q.schedule.Spec.Template.Spec.Description)
	text = apiutil.Shorten(text, maxIntroduction)
	if text == "" {
		return ""
	}
	if weightedLength(text) > maxWeightedLength/2 { // A text of many emoji, which weigh 6 each, would crowd out the list.
		text = apiutil.Shorten(text, maxIntroduction/2)
	}
	return text + "\n\n"
}

// formatFooter returns the text below the list, which gives the time of the digest. If the future items of some schedules
// are missing, it also gives the number of those schedules and the first cause.
func (q *Query) formatFooter(omissions []error, now time.Time) string {
	footer := "As of " + now.In(q.zone).Format("Mon 2 Jan 2006 15:04") + " (" + q.zone.String() + ")."
	if len(omissions) == 0 {
		return footer
	}
	return fmt.Sprintf("Some work of %s is missing (%s).\n\n%s", apiutil.Pluralize(len(omissions), "schedule", "schedules"),
		toLine(omissions[0].Error(), maxOmission), footer)
}

// formatLine returns the line for an item, such as "• Renew the certificate (High, renew-cert, due Mon 1 Mar 09:00, Ada)".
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
	dueLabel := "due "
	if s.isCritical && isOverdue(item, now) { // In the other sections, the heading shows whether an item is overdue.
		dueLabel = "overdue since "
	}
	if s.isCritical && isDueToday(item, now) {
		dueLabel = "due today, "
	}
	d := deadline.Of(item)
	details = append(details, dueLabel+q.formatDue(deadline.CalendarOf(item), d.Due.Time, now))
	if assignee := toLine(item.Spec.Assignee, maxAssignee); showAssignee && assignee != "" {
		details = append(details, assignee)
	}
	if isSnoozed(item, now) {
		details = append(details, "snoozed until "+q.formatDue(deadline.Calendar{}, d.SnoozeEnd.Time, now))
	}
	if intent.IsAcknowledged(item) {
		details = append(details, "acknowledged")
	}
	if item.Status.Phase == itemquery.PhaseScheduled {
		details = append(details, "scheduled") // The item is only a preview of one that its schedule will create.
	}
	return message.Bullet + formatItemTitle(item) + " (" + strings.Join(details, ", ") + ")"
}

func formatItemTitle(item *v1alpha1.WorkItem) string {
	return cmp.Or(toLine(item.Spec.Title, maxItemTitle), "Untitled")
}

// formatName returns the name to show next to an item's title, or "". A name that a user chose is shown, because kubectl
// commands need it. A generated name means nothing to a reader, so it is shown only if the item has no title. A digest
// of several namespaces adds the namespace, as in "prod/renew-cert", or shows only "prod" if there is no name to show.
func (q *Query) formatName(item *v1alpha1.WorkItem) string {
	name := item.Name
	if hasGeneratedName(item) && item.Spec.Title != "" {
		name = item.Labels[v1alpha1.LabelEntry] // The entry of spec.each, if any, distinguishes the items of one schedule.
	}
	if q.NamespaceSelector == nil {
		return name // All items are in the schedule's namespace.
	}
	return strings.TrimSuffix(item.Namespace+"/"+name, "/")
}

// hasGeneratedName reports whether the API server, a schedule, a source, an import or the board chose an item's name.
func hasGeneratedName(item *v1alpha1.WorkItem) bool {
	generator := cmp.Or(item.GenerateName, item.Labels[boarditem.Label],
		item.Labels[v1alpha1.LabelSchedule], item.Labels[v1alpha1.LabelSource], item.Labels[v1alpha1.LabelImport])
	return generator != ""
}

// formatDue formats a due time or the end of a snooze. It omits the current year.
func (q *Query) formatDue(calendar deadline.Calendar, due, now time.Time) string {
	zone := q.zone
	clock := " 15:04"
	if q.schedule.Spec.TimeZone == "" && calendar.Zone != nil {
		zone = calendar.Zone
		clock += " MST" // The footer names UTC.
	}
	day := "Mon 2 Jan"
	if calendar.In(due, zone).Year() != now.In(q.zone).Year() {
		day = "2 Jan 2006"
	}
	return calendar.Format(due, zone, deadline.Layout{Day: day, Time: day + clock})
}

// maxWeightedLength is the limit of a description, as measured by weightedLength.
const maxWeightedLength = 4096

// weightedLength returns the length of text, in which an ASCII character counts 1 and any other UTF-16 unit counts 3. For
// example, "ä" counts 3 and an emoji 6.
//
// The weights make a digest fit in a Slack message, which would otherwise lose its end, including the line "… and 12 more".
// Slack may count "ä" as the six bytes of its JSON escape, \u00e4, which is twice its weight. A description of weight 4,096
// can therefore grow to 8,192 bytes in this way, and the Slack provider allows 10,000 for the whole message.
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

// toLine reduces text to one line of at most limit characters. It removes invalid UTF-8 and turns control characters into
// spaces, so that the API server accepts the text. It also removes text direction marks, which would reorder the rest of the
// line.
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
