// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

const (
	// firstScreen is about the number of items that a phone shows without scrolling.
	firstScreen = 6
	// reservedLines is the number of items in each section that get a line before the remaining items of any section.
	reservedLines = 3
)

// section is a part of the list.
type section struct {
	heading string
	items   []*v1alpha1.WorkItem
	// isCritical is set for the section "Critical", which has the critical items of all other sections.
	isCritical bool
}

// arrangeSections sorts the items of each section and drops the empty sections. If the list is longer than firstScreen,
// the critical items move to a new first section. Otherwise, a reader would have to scroll past overdue items of low
// priority to see a critical item that is due tomorrow.
func arrangeSections(sections []section) []section {
	total := 0
	for _, s := range sections {
		total += len(s.items)
	}
	if total > firstScreen {
		sections = moveCriticalItemsFirst(sections)
	}
	sections = slices.DeleteFunc(sections, func(s section) bool { return len(s.items) == 0 })
	for _, s := range sections {
		slices.SortFunc(s.items, compareItems)
	}
	return sections
}

// moveCriticalItemsFirst moves the critical items of all sections into a new first section.
func moveCriticalItemsFirst(sections []section) []section {
	isCritical := func(item *v1alpha1.WorkItem) bool { return item.Spec.Priority == v1alpha1.PriorityCritical }
	critical := section{heading: "Critical", isCritical: true}
	for i := range sections {
		for _, item := range sections[i].items {
			if isCritical(item) {
				critical.items = append(critical.items, item)
			}
		}
		sections[i].items = slices.DeleteFunc(sections[i].items, isCritical)
	}
	return slices.Insert(sections, 0, critical)
}

// compareItems orders the items of a section, starting with the highest priority and the earliest due time.
func compareItems(a, b *v1alpha1.WorkItem) int {
	return cmp.Or(
		rankPriority(a)-rankPriority(b),
		deadline.CurrentDueTime(a).Compare(deadline.CurrentDueTime(b).Time),
		cmp.Compare(a.Namespace, b.Namespace),
		cmp.Compare(a.Name, b.Name),
	)
}

// rankPriority returns 0 for a critical item, and higher numbers for lower priorities.
func rankPriority(item *v1alpha1.WorkItem) int {
	// Entry.Priority treats an empty priority as Normal.
	return slices.Index(itemquery.Priorities, itemquery.Entry{Item: item}.Priority())
}

// lineFormatter returns the line for an item in a section, without a line break.
type lineFormatter func(*v1alpha1.WorkItem, *section) string

// formatSections returns the list of a digest, with a weightedLength of at most limit. Each section has a heading and the
// items that fit. A line such as "… and 12 more." counts the other items. The list is "" if there are no sections.
func formatSections(sections []section, limit int, formatLine lineFormatter) (list string, rows []Row) {
	lines := selectLines(sections, limit, formatLine)
	var out strings.Builder
	for _, s := range sections {
		out.WriteString(formatHeading(s))
		omitted := 0
		for _, item := range s.items {
			if line, fits := lines[item]; fits {
				out.WriteString(line)
				rows = append(rows, newRow(item))
			} else {
				omitted++
			}
		}
		if omitted > 0 {
			out.WriteString(formatRemainder(omitted))
		}
		out.WriteString("\n")
	}
	return out.String(), rows
}

func formatHeading(s section) string { return fmt.Sprintf("%s (%d)\n", s.heading, len(s.items)) }

func formatRemainder(count int) string { return fmt.Sprintf("… and %d more.\n", count) }

// selectLines chooses which items to show, so that the weightedLength of the list is at most limit. It returns the line of
// each chosen item.
func selectLines(sections []section, limit int, formatLine lineFormatter) map[*v1alpha1.WorkItem]string {
	room := limit
	for _, s := range sections {
		// Reserve room for the heading and for "… and N more". N is not known yet, so assume that all items are omitted.
		room -= weightedLength(formatHeading(s) + formatRemainder(len(s.items)) + "\n")
	}
	lines := map[*v1alpha1.WorkItem]string{}
	for _, c := range rankCandidates(sections) {
		line := formatLine(c.item, c.section) + "\n"
		room -= weightedLength(line)
		if room < 0 {
			break // A later, shorter line might still fit, but it would be shown in place of one that ranks higher.
		}
		lines[c.item] = line
	}
	return lines
}

// candidate is an item that is shown if there is room for its line.
type candidate struct {
	item    *v1alpha1.WorkItem
	section *section
	rank    rank
}

// rank decides which candidate gets a line first. The fields are compared in order, and the lower value wins.
type rank struct {
	// round is 0 for the first item of each section, 1 for the second, and so on up to reservedLines. All later items have
	// the round reservedLines, so their priority decides among them.
	round    int
	priority int
	// position counts from 0 in each section, so that the sections take turns among items of equal priority.
	position int
}

// lastRound is the round of the items that get a line only after all others.
const lastRound = reservedLines + 1

func (r rank) compare(other rank) int {
	return cmp.Or(r.round-other.round, r.priority-other.priority, r.position-other.position)
}

// rankCandidates returns all items in the order in which they get a line:
//  1. The first reservedLines items of each section.
//  2. The remaining items, by priority.
//  3. The repetitions of scheduled work. A daily schedule has 30 future items in 30 days, which would displace other
//     work. So for each entry of a schedule, only the first future item is ranked in steps 1 and 2.
func rankCandidates(sections []section) []candidate {
	type scheduleEntry struct{ namespace, schedule, entry string }
	var candidates []candidate
	hasFutureItem := map[scheduleEntry]bool{}
	for i := range sections {
		s := &sections[i]
		position := 0
		for _, item := range s.items {
			if item.Status.Phase == itemquery.PhaseScheduled {
				entry := scheduleEntry{item.Namespace, item.Labels[v1alpha1.LabelSchedule], item.Labels[v1alpha1.LabelEntry]}
				if hasFutureItem[entry] {
					candidates = append(candidates, candidate{item, s, rank{round: lastRound}})
					continue
				}
				hasFutureItem[entry] = true
			}
			itemRank := rank{round: min(position, reservedLines), priority: rankPriority(item), position: position}
			candidates = append(candidates, candidate{item, s, itemRank})
			position++
		}
	}
	slices.SortStableFunc(candidates, func(a, b candidate) int { return a.rank.compare(b.rank) })
	return candidates
}
