// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// prepareDates decides how the dates of each column are read.
func (p *parser) prepareDates() error {
	var dueCells []dateCell
	for i := range p.Entries {
		dueCells = append(dueCells, p.Entries[i].dueCell)
	}
	if err := p.prepareDueColumn(dueCells); err != nil {
		return err
	}
	p.doneColumns = map[Field]*dateColumn{
		FieldStatus:      p.newDoneColumn(FieldStatus, dueCells),
		FieldCompletedAt: p.newDoneColumn(FieldCompletedAt, dueCells),
	}
	return nil
}

// prepareDueColumn sets p.dueColumn, which knows the date order and the time zone of the due dates. It fails if the header states
// another order than --date-format. It also fails if the header has a remark such as "(Pacific)", which may be a time zone but is
// not recognized.
func (p *parser) prepareDueColumn(cells []dateCell) error {
	header := p.columns.readHeader(FieldDue)
	column, zoneName := p.newColumnWithHeader(header, cells)
	// p.DateOrder is the value of --date-format. column.chosen differs from it only if the header states another order, as in
	// "Due (dd/mm/yyyy)".
	if p.DateOrder != unknownOrder && column.chosen != p.DateOrder {
		return fmt.Errorf("the header %s contradicts --date-format %s; fix the header or omit the flag",
			spreadsheet.Quote(header), p.DateOrder)
	}
	column.earlierOrders = p.findEarlierOrders()
	p.dueColumn = column
	p.HeaderZone = zoneName

	mayNameUnknownZone := zoneName == "" && hasUnknownRemark(header)
	isSettled := p.IsZoneChosen && p.Mapping.isSpecified(FieldDue)
	// For a date without a time, the zone makes little difference.
	if mayNameUnknownZone && !isSettled && slices.ContainsFunc(cells, dateCell.hasTimeOfDay) {
		return fmt.Errorf("the remark in the header %s may be a time zone; write UTC or a name such as America/New_York instead, or "+
			"ignore it with %s and --time-zone", spreadsheet.Quote(header), formatColumnFlag(FieldDue, header))
	}
	return nil
}

// newDoneColumn returns the date order and the time zone for a column that can have dates of completion. field is FieldStatus or
// FieldCompletedAt. What the column's header does not state is taken from the due column.
//
// dueCells are extra evidence for the order: the due date 13/04/2027 shows that the day comes first in this column too.
func (p *parser) newDoneColumn(field Field, dueCells []dateCell) *dateColumn {
	cells := slices.Clone(dueCells)
	for i := range p.Entries {
		cell := p.columns.readCell(p.Entries[i].cells, field)
		cells = append(cells, newDateCell(cell), newDateCell(trimRemark(cell))) // listDoneDates can read either.
	}
	column, _ := p.newColumnWithHeader(p.columns.readHeader(field), cells)
	column.chosen = cmp.Or(column.chosen, p.dueColumn.chosen)
	column.zone = cmp.Or(column.zone, p.dueColumn.zone)

	// The items record only the order of their due dates. Reuse that order only if it fits the dates of this column too.
	column.earlierOrders = map[string]DateOrder{}
	for style, order := range p.dueColumn.earlierOrders {
		if slices.Contains(column.fittingOrders[style], order) {
			column.earlierOrders[style] = order
		}
	}
	return column
}

// newColumnWithHeader returns a column with the date order and the time zone that its header states, as in "Due (dd/mm/yyyy)" or
// "Due (UTC)". zoneName is empty if the header states no zone. The header takes precedence over --date-format, because the flag
// applies to the whole file.
func (p *parser) newColumnWithHeader(header string, cells []dateCell) (column *dateColumn, zoneName string) {
	column = newDateColumn(cells, p.DateOrder, p.Now)
	if order := findHeaderOrder(header); order != unknownOrder {
		column.chosen = order
		column.chosenBy = "the header; fix the cell, or write the year first"
	}
	column.zone, zoneName = findHeaderZone(header, p.Zone, p.Now.Year())
	return column, zoneName
}

// findEarlierOrders returns the order of day and month in which earlier imports read most due dates. The map has one entry for
// each dateCell.style.
//
// Suppose that only the row with 13/04/2027 showed that the day comes first, and the user has deleted that row. A new row with
// 03/04/2027 then still means 3 April.
func (p *parser) findEarlierOrders() map[string]DateOrder {
	recorded := orderVotes{}
	inferred := orderVotes{} // For old records, which have the due date but not its order.
	for i := range p.Entries {
		entry := &p.Entries[i]
		recorded.add(entry.lastImport.DateStyle, entry.lastImport.DateOrder)
		inferred.add(entry.dueCell.style, entry.lastImport.inferOrder(entry.dueCell))
	}
	ofRemovedRows := orderVotes{}
	for _, item := range p.missing {
		lastImport := readRecord(item)
		ofRemovedRows.add(lastImport.DateStyle, lastImport.DateOrder)
	}

	// For each style, the first of these sources that has any votes decides.
	orders := map[string]DateOrder{}
	for _, votes := range []orderVotes{recorded, ofRemovedRows, inferred} {
		for style, counts := range votes {
			if orders[style] == unknownOrder {
				orders[style] = slices.MaxFunc(dateOrders, func(a, b DateOrder) int { return counts[a] - counts[b] })
			}
		}
	}
	return orders
}

// orderVotes counts the dates of each style and order.
type orderVotes map[string]map[DateOrder]int

func (v orderVotes) add(style string, order DateOrder) {
	if order == unknownOrder {
		return
	}
	if v[style] == nil {
		v[style] = map[DateOrder]int{}
	}
	v[style][order]++
}
