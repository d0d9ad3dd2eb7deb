// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// group is a heading in the list.
type group string

const (
	groupOverdue  group = "Overdue"
	groupToday    group = ui.DueToday
	groupWeek     group = "Next 7 days"
	groupMonth    group = "Next 30 days"
	groupLater    group = "Later"
	groupUndated  group = "No due date"
	groupMissed   group = "Missed or skipped"
	groupFinished group = "Finished"
)

var groupOrder = []group{groupOverdue, groupToday, groupWeek, groupMonth, groupLater, groupUndated, groupMissed, groupFinished}

// sortByGroup makes the entries of each group adjacent, and keeps their order within it. Urgency alone does not do that: in the
// morning, an item at 08:00 comes before an all-day item that notifies at 09:00.
func (inv *inventory) sortByGroup(entries []itemquery.Entry, isDescending bool) []itemquery.Entry {
	groups := make([][]itemquery.Entry, len(groupOrder))
	for _, entry := range entries {
		i := slices.Index(groupOrder, inv.findGroup(entry))
		groups[i] = append(groups[i], entry)
	}
	if isDescending {
		slices.Reverse(groups)
	}
	return slices.Concat(groups...)
}

// findGroup returns the group of an entry. It counts calendar days, so that one date is not split between two upcoming groups.
func (inv *inventory) findGroup(e itemquery.Entry) group {
	switch {
	case e.Phase == itemquery.PhaseMissed || e.Phase == itemquery.PhaseSkipped:
		return groupMissed
	case e.IsFinished():
		return groupFinished
	case inv.isOverdue(e):
		return groupOverdue
	case inv.isDueToday(e):
		return groupToday
	case e.Due.IsZero():
		return groupUndated
	case inv.countDaysUntil(e) <= 7:
		return groupWeek
	case inv.countDaysUntil(e) <= 30:
		return groupMonth
	}
	return groupLater
}

// groupRows puts the rows of one page under their headings. entries are those of all pages, and the first row shows
// entries[first].
func (inv *inventory) groupRows(rows []ui.Row, entries []itemquery.Entry, first int) []ui.Group {
	totals := map[group]int{}
	for _, entry := range entries {
		totals[inv.findGroup(entry)]++
	}
	var groups []ui.Group
	var previous group
	for i, row := range rows {
		current := inv.findGroup(entries[first+i])
		if current != previous {
			groups = append(groups, ui.Group{Label: string(current), Total: totals[current], IsOverdue: current == groupOverdue})
			previous = current
		}
		last := &groups[len(groups)-1]
		last.Rows = append(last.Rows, row)
	}
	return groups
}
