// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// checkIgnoredColumns checks the columns with a time zone, an outcome or another status. The import does not read them, but the
// user may expect that it does, for example when importing the CSV report of the command "export".
func (p *parser) checkIgnoredColumns() {
	for column, cell := range p.columns.header.Cells {
		if p.columns.isUsed(column) {
			continue
		}
		switch name := extractHeaderName(cell.Text); {
		case name == "tz" || strings.Contains(name, "timezone"):
			p.checkZoneColumn(column)
		case name == "outcome", strings.HasSuffix(name, "status") && !p.columns.has(FieldStatus):
			p.checkStatusColumn(column)
		}
	}
}

// checkZoneColumn rejects the rows whose due time may be wrong because the import ignores a column such as "Time zone".
func (p *parser) checkZoneColumn(column int) {
	appliedZone := p.Zone.String()
	if p.Zone == time.Local {
		appliedZone = "the local time zone"
	}
	appliedZone = cmp.Or(p.HeaderZone, appliedZone)
	for _, entry := range p.Entries {
		statedZone := entry.cells.Cell(column).Text
		if statedZone == "" || entry.due.local == "" || p.isDueSameIn(entry, statedZone) {
			continue
		}
		rowZone := appliedZone
		if entry.dayZone != nil {
			rowZone = entry.dayZone.String()
		}
		p.refusals.add(entry.Row, "%s is ignored, so the dates would be read in %s instead of %s; use --time-zone, write the zone "+
			"into each date, or rename the column",
			p.columns.describe(column), rowZone, spreadsheet.Quote(statedZone))
	}
}

// isDueSameIn reports whether reading a row's due cell in the named time zone gives the due time that the row already has. That
// is the case if the import uses the same zone, or if the cell names its own. It returns false for an unknown zone.
func (p *parser) isDueSameIn(entry *Entry, zoneName string) bool {
	zone, ok := v1alpha1.LoadZone(zoneName)
	if !ok {
		return false
	}
	text, _, _ := p.dueColumn.resolve(entry.dueCell, entry.due.order) // setDue has resolved the cell without an error.
	due, err := parseDue(text, zone, p.TimeOfDay)
	return err == nil && due.Equal(entry.Item.Spec.DueTime.Time)
}

// checkStatusColumn rejects the rows that would notify, although an ignored column such as "Event Status" shows them as finished.
func (p *parser) checkStatusColumn(column int) {
	if p.Mapping.isSpecified(FieldStatus) {
		return // The user has decided with --column.
	}
	for _, entry := range p.Entries {
		cell := entry.cells.Cell(column)
		if entry.decision.state == notFinished && mentionsFinishing(cell) {
			p.refusals.add(entry.Row, "%s has a value such as %s, but is not read, so the row would notify; read it with %s, or "+
				"ignore it with %s", p.columns.describe(column), spreadsheet.Quote(cell.Text),
				formatColumnFlag(FieldStatus, p.columns.header.Cell(column).Text), formatColumnFlag(FieldStatus, p.columns.readHeader(FieldStatus)))
		}
	}
}
