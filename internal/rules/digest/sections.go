// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

const (
	// firstScreen is about the number of items that a phone shows without scrolling.
	firstScreen = 6
	// reservedLines is the number of lines that each section gets before priority decides.
	reservedLines = 3
)

// section is a part of the list.
type section struct {
	heading string
	items   []*v1alpha1.WorkItem
	// isCritical is set for the section that takes the critical items from the others.
	isCritical bool
}

// arrangeSections sorts the items by priority and due time, and omits empty sections. In a long list, critical items get the first
// section, because overdue ones of any priority would push those that are due tomorrow out of sight.
func arrangeSections(sections []section) []section {
	total := 0
	for _, s := range sections {
		total += len(s.items)
	}
	critical := section{heading: "Critical", isCritical: true}
	if total > firstScreen {
		isCritical := func(item *v1alpha1.WorkItem) bool { return item.Spec.Priority == v1alpha1.PriorityCritical }
		for i := range sections {
			for _, item := range sections[i].items {
				if isCritical(item) {
					critical.items = append(critical.items, item)
				}
			}
			sections[i].items = slices.DeleteFunc(sections[i].items, isCritical)
		}
	}
	sections = slices.Insert(sections, 0, critical)
	sections = slices.DeleteFunc(sections, func(s section) bool { return len(s.items) == 0 })
	for _, s := range sections {
		slices.SortFunc(s.items, func(a, b *v1alpha1.WorkItem) int {
			return cmp.Or(
				rankPriority(a)-rankPriority(b),
				a.CurrentDueTime().Compare(b.CurrentDueTime().Time),
				cmp.Compare(a.Namespace, b.Namespace),
				cmp.Compare(a.Name, b.Name),
			)
		})
	}
	return sections
}

func rankPriority(item *v1alpha1.WorkItem) int {
	return slices.Index(itemquery.Priorities, itemquery.Entry{Item: item}.Priority())
}

// formatSections renders every heading, and as many lines as fit into the weight limit. It returns "" if there are no sections.
func formatSections(sections []section, limit int, formatLine func(*v1alpha1.WorkItem, *section) string) string {
	formatHeading := func(s section) string { return fmt.Sprintf("%s (%d)\n", s.heading, len(s.items)) }
	formatRemainder := func(count int) string { return fmt.Sprintf("… and %d more.\n", count) }
	for _, s := range sections {
		limit -= weightedLength(formatHeading(s) + formatRemainder(len(s.items)) + "\n")
	}
	lines := map[*v1alpha1.WorkItem]string{}
	for _, c := range rankCandidates(sections) {
		line := formatLine(c.item, c.section) + "\n"
		limit -= weightedLength(line)
		if limit < 0 {
			break
		}
		lines[c.item] = line
	}
	var out strings.Builder
	for _, s := range sections {
		out.WriteString(formatHeading(s))
		omitted := 0
		for _, item := range s.items {
			if line, fits := lines[item]; fits {
				out.WriteString(line)
			} else {
				omitted++
			}
		}
		if omitted > 0 {
			out.WriteString(formatRemainder(omitted))
		}
		out.WriteString("\n")
	}
	return out.String()
}

// candidate is an item that competes for a line. A lower rank wins.
type candidate struct {
	item    *v1alpha1.WorkItem
	section *section
	rank    []int
}

// rankCandidates returns all items in the order in which they get a line: the first of each section, then by priority with the
// sections taking turns. The later due times of a schedule come last, so that a daily one does not displace other work.
func rankCandidates(sections []section) []candidate {
	type scheduleEntry struct{ namespace, schedule, entry string }
	var all []candidate
	hasScheduledItem := map[scheduleEntry]bool{}
	for i := range sections {
		position := 0
		for _, item := range sections[i].items {
			if item.Status.Phase == itemquery.PhaseScheduled {
				key := scheduleEntry{item.Namespace, item.Labels[v1alpha1.LabelSchedule], item.Labels[v1alpha1.LabelEntry]}
				if hasScheduledItem[key] {
					lastRank := []int{reservedLines + 1}
					all = append(all, candidate{item, &sections[i], lastRank})
					continue
				}
				hasScheduledItem[key] = true
			}
			// The first element is the same for all items beyond the reserved lines, so priority decides among those.
			rank := []int{min(position, reservedLines), rankPriority(item), position}
			all = append(all, candidate{item, &sections[i], rank})
			position++
		}
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return slices.Compare(a.rank, b.rank) })
	return all
}
