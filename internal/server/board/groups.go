// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// group is a heading in the list. In the order of urgency, the entries of each group are adjacent.
type group string

const (
	groupOverdue  group = "Overdue"
	groupWeek     group = "Next 7 days"
	groupMonth    group = "Next 30 days"
	groupLater    group = "Later"
	groupUndated  group = "No due date"
	groupFinished group = "Finished"
)

// findGroup returns the group of an entry. It counts calendar days, so that one date is not split between two upcoming groups.
func (inv *inventory) findGroup(e itemquery.Entry) group {
	switch {
	case isFinished(e):
		return groupFinished
	case inv.isOverdue(e):
		return groupOverdue
	case e.Due.IsZero():
		return groupUndated
	case ui.CountDays(inv.now, e.Due) <= 7:
		return groupWeek
	case ui.CountDays(inv.now, e.Due) <= 30:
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
