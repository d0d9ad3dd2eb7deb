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

// prepareDueColumn decides how the due dates are read, and reports a header that cannot be applied.
func (p *parser) prepareDueColumn(cells []dateCell) error {
	header := p.columns.readHeader(FieldDue)
	column, zoneName := p.newColumnWithHeader(header, cells)
	if p.DateOrder != unknownOrder && column.chosen != p.DateOrder {
		return fmt.Errorf("the header %s contradicts --date-format %s; fix the header or omit the flag",
			spreadsheet.Quote(header), p.DateOrder)
	}
	column.earlierOrders = p.findEarlierOrders()
	p.dueColumn = column
	p.HeaderZone = zoneName

	// A day is the same in most time zones, so only times of day need the warning.
	mayNameUnknownZone := zoneName == "" && hasUnknownRemark(header)
	if mayNameUnknownZone && slices.ContainsFunc(cells, dateCell.hasTimeOfDay) {
		p.Warnings = append(p.Warnings, fmt.Sprintf("the remark in the header %s is ignored; if it is a time zone, write UTC or a name "+
			"such as America/New_York instead", spreadsheet.Quote(header)))
	}
	return nil
}

// newDoneColumn decides how the dates of completion in a field's column are read. Unless its header says otherwise, they are read
// like the due dates. The due dates also help to tell day from month here, but not the other way round.
func (p *parser) newDoneColumn(field Field, dueCells []dateCell) *dateColumn {
	cells := slices.Clone(dueCells)
	for i := range p.Entries {
		cell := p.columns.readCell(p.Entries[i].cells, field)
		cells = append(cells, newDateCell(cell))
	}
	column, _ := p.newColumnWithHeader(p.columns.readHeader(field), cells)
	column.chosen = cmp.Or(column.chosen, p.dueColumn.chosen)
	column.zone = cmp.Or(column.zone, p.dueColumn.zone)

	// The records have only the order of the due dates. If it does not fit this column, earlier runs did not use it here.
	column.earlierOrders = map[string]DateOrder{}
	for style, order := range p.dueColumn.earlierOrders {
		if slices.Contains(column.fittingOrders[style], order) {
			column.earlierOrders[style] = order
		}
	}
	return column
}

// newColumnWithHeader returns a column with the date order and the time zone that its header states, and the name of that zone.
// The header takes precedence over --date-format, because it describes this very column.
func (p *parser) newColumnWithHeader(header string, cells []dateCell) (column *dateColumn, zoneName string) {
	column = newDateColumn(cells, p.DateOrder, p.Now)
	if order := findHeaderOrder(header); order != unknownOrder {
		column.chosen = order
		column.chosenBy = "the header; fix the cell, or write the year first"
	}
	column.zone, zoneName = findHeaderZone(header, p.Zone, p.Now.Year())
	return column, zoneName
}

// findEarlierOrders returns, for each dateCell.style, the order of day and month in which earlier runs read most due dates. New
// rows are then read like the old ones, even if the row that proved the order is gone.
func (p *parser) findEarlierOrders() map[string]DateOrder {
	recorded := orderVotes{}
	inferred := orderVotes{}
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
