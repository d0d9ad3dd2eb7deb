// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// checkIgnoredColumns checks the columns with a time zone, an outcome or another status. They decide neither the due time nor
// the state, but the user may expect that they do.
func (p *parser) checkIgnoredColumns() {
	p.checkTimeHeader()
	for column, cell := range p.columns.header.Cells {
		if p.columns.isUsed(column) {
			continue
		}
		switch name := extractHeaderName(cell.Text); {
		case name == "tz" || strings.Contains(name, "timezone"):
			p.checkStatedZones(column, func(entry *Entry) string { return entry.cells.Cell(column).Text })
		case name == "outcome", strings.HasSuffix(name, "status") && !p.columns.has(FieldStatus):
			p.checkStatusColumn(column)
		}
	}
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
