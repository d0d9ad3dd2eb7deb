// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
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
)

// Summary is the content of one digest.
type Summary struct {
	// Title and Description are valid values for a WorkItem's spec.
	Title, Description string
	// Overdue, Upcoming and Snoozed count the matching items, including those that did not fit. Each item counts once.
	Overdue, Upcoming, Snoozed int
}

// section is a part of the list.
type section struct {
	heading string
	items   []*v1alpha1.WorkItem
}

// Summarize returns an entry's digest at now. If the query has a NamespaceSelector, items must contain only items of the
// selected namespaces. All other criteria are applied here.
func (q *Query) Summarize(entry v1alpha1.ScheduledFor, items []v1alpha1.WorkItem, now time.Time) Summary {
	var overdue, upcoming, snoozed []*v1alpha1.WorkItem
	assignee, isFiltered := q.assigneeFilter(entry)
	for i := range items {
		switch item := &items[i]; {
		case isFiltered && !apiutil.IsSameAssignee(assignee, item.Spec.Assignee), !q.Matches(item, now):
		case !item.Spec.DueAt().After(now):
			overdue = append(overdue, item)
		case isSnoozed(item, now):
			snoozed = append(snoozed, item)
		default:
			upcoming = append(upcoming, item)
		}
	}
	summary := Summary{Overdue: len(overdue), Upcoming: len(upcoming), Snoozed: len(snoozed)}
	summary.Title = q.formatTitle(entry, summary)
	sections := []section{{"Overdue", overdue}, {"Due within " + datetime.DescribePeriod(q.within), upcoming}, {"Snoozed", snoozed}}
	summary.Description = q.formatDescription(sections, !isFiltered, now)
	return summary
}

func isSnoozed(item *v1alpha1.WorkItem, now time.Time) bool {
	due := item.Spec.DueAt()
	return due.After(item.Spec.DueTime.Time) && due.After(now)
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

// formatDescription returns the template's description, as many lines as fit, the remainder and the time of the snapshot.
func (q *Query) formatDescription(sections []section, showAssignee bool, now time.Time) string {
	text := ""
	if introduction := apiutil.Shorten(strings.TrimSpace(q.schedule.Spec.Template.Spec.Description), maxIntroduction); introduction != "" {
		text = introduction + "\n\n"
	}
	footer := "As of " + now.In(q.zone).Format("Mon 2 Jan 2006 15:04") + " (" + q.zone.String() + ")."
	total := 0
	for _, s := range sections {
		total += len(s.items)
	}
	if total == 0 {
		return text + "No items are overdue or due within " + datetime.DescribePeriod(q.within) + ".\n\n" + footer
	}
	list, listed := q.formatList(sections, showAssignee, now, maxWeightedLength-weightedLength(text+formatRemainder(total)+footer))
	if text += list; listed < total {
		text += formatRemainder(total - listed)
	}
	return text + footer
}

func formatRemainder(count int) string { return fmt.Sprintf("… and %d more.\n\n", count) }

// formatList renders the sections in order, and stops at the first line that would exceed the weight limit.
func (q *Query) formatList(sections []section, showAssignee bool, now time.Time, limit int) (list string, listed int) {
	var out strings.Builder
	limit-- // The list ends with an empty line.
	for _, s := range sections {
		slices.SortFunc(s.items, func(a, b *v1alpha1.WorkItem) int {
			return cmp.Or(a.Spec.DueTime.Compare(b.Spec.DueTime.Time), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
		})
		for i, item := range s.items {
			line := q.formatLine(item, showAssignee, now) + "\n"
			if i == 0 {
				line = fmt.Sprintf("\n%s (%d)\n%s", s.heading, len(s.items), line)
			}
			if limit -= weightedLength(line); limit < 0 {
				break // The limit stays negative, so later sections are left out too.
			}
			out.WriteString(line)
			listed++
		}
	}
	return strings.TrimPrefix(out.String()+"\n", "\n"), listed
}

func (q *Query) formatLine(item *v1alpha1.WorkItem, showAssignee bool, now time.Time) string {
	name := item.Name // Commands need it, and the items of one schedule have the same title.
	if q.NamespaceSelector != nil {
		name = item.Namespace + "/" + name
	}
	details := []string{name, "due " + q.formatTime(item.Spec.DueTime.Time, now)}
	if assignee := toLine(item.Spec.Assignee, maxAssignee); showAssignee && assignee != "" {
		details = append(details, assignee)
	}
	if isSnoozed(item, now) {
		details = append(details, "snoozed until "+q.formatTime(item.Spec.SnoozedUntil.Time, now))
	}
	if intent.IsAcknowledged(item) {
		details = append(details, "acknowledged")
	}
	title := cmp.Or(toLine(item.Spec.Title, maxItemTitle), "Untitled")
	return message.Bullet + title + " (" + strings.Join(details, ", ") + ")"
}

// formatTime formats a time in the schedule's time zone. It omits the current year.
func (q *Query) formatTime(t, now time.Time) string {
	if t = t.In(q.zone); t.Year() != now.In(q.zone).Year() {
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
