// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"iter"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"
)

// Columns are those of the CSV file and the workbook. Scripts depend on them, so new ones go at the end.
var Columns = []string{
	"Namespace", "Name", "Title", "Assignee", "Priority", "Due", "Outcome", "Outcome time", "By", "Note", "Days overdue", "New due",
	"Notified", "Actions", "Notifications", "Description", "Labels", "Time zone", "History gaps", "Notice", "Current assignee",
	"Snoozed until", "Due day", "New due day", "Assignee when due", "Moved from", "Postponed by",
}

// CellType is what the text of a Cell stands for.
type CellType int

// The types of cells. An empty cell is text.
const (
	CellText CellType = iota
	CellNumber
	// CellDay has the layout time.DateOnly.
	CellDay
	// CellTime has the layout time.DateTime. Spreadsheets recognize a time only without a zone, so the zone has its own column.
	CellTime
)

// Cell is a value in a table.
type Cell struct {
	Text string
	Type CellType
}

// Table returns a row for each deadline of items, which are Items or EarlierOverdue.
func (r *Report) Table(items []Item) iter.Seq[[]Cell] { return r.listTable(items, r.describeLimits()) }

// CountRows returns the number of rows that Table yields.
func CountRows(items []Item) int { return len(listRows(items)) }

func (r *Report) listTable(items []Item, limits string) iter.Seq[[]Cell] {
	return func(yield func([]Cell) bool) {
		for _, row := range listRows(items) {
			if !yield(r.inZoneOf(row.Deadline).listCells(row.Item, row.Deadline, limits)) {
				return
			}
		}
	}
}

func (r *Report) listCells(item *Item, d *Deadline, limits string) []Cell {
	typed := func(text string, cellType CellType) Cell {
		if text == "" {
			return Cell{}
		}
		return Cell{Text: text, Type: cellType}
	}
	text := func(value string) Cell { return Cell{Text: cleanText(value)} }
	instant := func(at time.Time) Cell { return typed(r.formatTime(at, time.DateTime), CellTime) }
	due := func(at time.Time) Cell {
		if d.Calendar.IsAllDay {
			return typed(formatDay(d.Calendar, at), CellDay)
		}
		return instant(at)
	}
	var daysOverdue Cell
	if d.OverdueSeconds > 0 {
		daysOverdue = typed(strconv.Itoa(d.daysOverdue(r.zone())), CellNumber)
	}
	return []Cell{
		text(item.Namespace),
		text(item.Name),
		text(d.Title),
		text(r.describeOwner(d.Assignee, d.IsAssigneeUnknown)),
		text(string(d.Priority)),
		due(d.DueTime),
		text(d.Outcome.Label()),
		instant(d.OutcomeTime),
		text(r.describeUser(d.By, d.LinkUser)),
		text(d.Note),
		daysOverdue,
		due(d.NewDueTime),
		text(strings.Join(d.listNotified(), ", ")),
		text(strings.Join(r.describeActions(d), "\n")),
		text(strings.Join(r.describeNotifications(d), "\n")),
		text(item.Description),
		text(labels.Set(item.Labels).String()),
		text(r.TimeZone),
		text(r.describeGaps(item)),
		{Text: limits},
		text(r.omitPrefix(item.Assignee)),
		instant(d.SnoozedUntil),
		typed(d.DueDay, CellDay),
		typed(d.NewDueDay, CellDay),
		text(r.describeOwner(d.AssigneeWhenDue, d.IsAssigneeWhenDueUnknown)),
		due(d.MovedFrom),
		text(r.omitPrefix(d.PostponedBy)),
	}
}
