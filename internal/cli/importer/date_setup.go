// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// prepareDates decides how the dates of each column are read. It fails if the due header states another order than --date-format.
// It also fails if that header has a remark such as "(Pacific)", which may be a time zone but is not recognized.
func (p *parser) prepareDates() error {
	header := p.columns.readHeader(FieldDue)
	p.dueColumn = p.readDateColumn(FieldDue)
	// p.DateOrder is the value of --date-format. The chosen order differs from it only if the header states another one, as in
	// "Due (dd/mm/yyyy)".
	if p.DateOrder != unknownOrder && p.dueColumn.chosen != p.DateOrder {
		return fmt.Errorf("the header %s contradicts --date-format %s; fix the header or omit the flag",
			spreadsheet.Quote(header), p.DateOrder)
	}
	p.dueColumn.earlierOrders = p.findEarlierOrders()
	p.HeaderZone = p.dueColumn.zoneName

	mayNameUnknownZone := p.HeaderZone == "" && hasUnknownRemark(header)
	isSettled := p.IsZoneChosen && p.Mapping.isSpecified(FieldDue)
	// For a date without a time, the zone makes little difference.
	hasTimes := slices.ContainsFunc(p.Entries, func(entry *Entry) bool { return entry.dueCell.hasTimeOfDay() })
	if mayNameUnknownZone && !isSettled && hasTimes {
		return fmt.Errorf("the remark in the header %s may be a time zone; write UTC or a name such as America/New_York instead, or "+
			"ignore it with %s and --time-zone", spreadsheet.Quote(header), formatColumnFlag(FieldDue, header))
	}
	p.doneColumns = map[Field]*dateColumn{FieldStatus: p.newDoneColumn(FieldStatus), FieldCompletedAt: p.newDoneColumn(FieldCompletedAt)}
	return nil
}

// newDoneColumn returns the date order and the time zone for a column that can have dates of completion. field is FieldStatus or
// FieldCompletedAt. What the column's header does not state is taken from the due column.
func (p *parser) newDoneColumn(field Field) *dateColumn {
	column := p.readDateColumn(field)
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

// readDateColumn returns a column with the date order and the time zone that its header states, as in "Due (dd/mm/yyyy)" or
// "Due (UTC)". The header takes precedence over --date-format, because the flag applies to the whole file.
func (p *parser) readDateColumn(field Field) *dateColumn {
	var cells []dateCell
	for _, entry := range p.Entries {
		cells = append(cells, entry.dueCell) // The due date 13/04/2027 shows that the day comes first in other columns too.
		if field != FieldDue {
			cells = append(cells, newDateCell(trimRemark(p.columns.readCell(entry.cells, field))))
		}
	}
	column := newDateColumn(cells, p.DateOrder, p.Now)
	header := p.columns.readHeader(field)
	if order := findHeaderOrder(header); order != unknownOrder {
		column.chosen = order
		column.chosenBy = "the header; fix the cell, or write the year first"
	}
	column.zone, column.zoneName = findHeaderZone(header, p.Zone, p.Now.Year())
	return column
}

// findEarlierOrders returns the order of day and month in which earlier imports read most due dates. The map has one entry for
// each dateCell.style.
//
// Suppose that only the row with 13/04/2027 showed that the day comes first, and the user has deleted that row. A new row with
// 03/04/2027 then still means 3 April.
func (p *parser) findEarlierOrders() map[string]DateOrder {
	recorded := map[string][]DateOrder{}
	inferred := map[string][]DateOrder{} // For old records, which have the due date but not its order.
	for _, entry := range p.Entries {
		last := entry.lastImport
		recorded[last.DateStyle] = append(recorded[last.DateStyle], last.DateOrder)
		inferred[entry.dueCell.style] = append(inferred[entry.dueCell.style], last.inferOrder(entry.dueCell))
	}
	ofRemovedRows := map[string][]DateOrder{}
	for _, c := range p.missing {
		ofRemovedRows[c.last.DateStyle] = append(ofRemovedRows[c.last.DateStyle], c.last.DateOrder)
	}

	// For each style, the first of these sources that has an order decides.
	orders := map[string]DateOrder{}
	for _, source := range []map[string][]DateOrder{recorded, ofRemovedRows, inferred} {
		for style, votes := range source {
			slices.Sort(votes) // A tie must not depend on the order of the rows.
			orders[style] = cmp.Or(orders[style], mostCommon(votes))
		}
	}
	return orders
}
