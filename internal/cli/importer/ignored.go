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

// checkIgnoredColumns warns about columns with a time zone or an outcome. The import does not read them, but the user may expect
// that it does, for example when importing the CSV report of the command "export".
func (p *parser) checkIgnoredColumns() {
	for column, cell := range p.columns.header.Cells {
		if p.columns.isUsed(column) {
			continue
		}
		switch name := extractHeaderName(cell.Text); {
		case name == "tz" || strings.Contains(name, "timezone"):
			p.checkZoneColumn(column)
		case name == "outcome":
			p.checkOutcomeColumn(column)
		}
	}
}

// checkZoneColumn warns about a column such as "Time zone", which the import ignores. The warning lists the rows whose due time
// may be wrong as a result.
func (p *parser) checkZoneColumn(column int) {
	appliedZone := p.Zone.String()
	if p.Zone == time.Local {
		appliedZone = "the local time zone"
	}
	appliedZone = cmp.Or(p.HeaderZone, appliedZone)
	for i := range p.Entries {
		entry := &p.Entries[i]
		statedZone := entry.cells.Cell(column).Text
		if statedZone == "" || entry.localDue == "" {
			continue
		}
		if p.isDueSameIn(entry, statedZone) {
			continue
		}
		p.warn(entry.Row, "%s is ignored, so the dates are read in %s instead of %s; use --time-zone, or write the zone into each date",
			p.columns.describe(column), appliedZone, spreadsheet.Quote(statedZone))
	}
}

// isDueSameIn reports whether reading a row's due cell in the named time zone gives the due time that the row already has. That
// is the case if the import uses the same zone, or if the cell names its own. It returns false for an unknown zone.
func (p *parser) isDueSameIn(entry *Entry, zoneName string) bool {
	zone, ok := v1alpha1.LoadZone(zoneName)
	if !ok {
		return false
	}
	text, _, err := p.dueColumn.resolve(entry.dueCell, entry.dateOrder)
	if err != nil {
		return false
	}
	due, err := parseDue(text, zone, p.TimeOfDay)
	return err == nil && due.Equal(entry.Item.Spec.DueTime.Time)
}

// checkOutcomeColumn warns about the rows that are finished according to an ignored column "Outcome", but are imported as active.
func (p *parser) checkOutcomeColumn(column int) {
	for i := range p.Entries {
		entry := &p.Entries[i]
		outcome := entry.cells.Cell(column).Text
		firstWord, _, _ := strings.Cut(outcome, " ") // As in "Completed on time".
		// parseStatus gets an empty header, so that only a word such as "completed" counts as finished. It needs the header only
		// to accept a date or a check mark in a column such as "Done".
		state, _ := parseStatus(spreadsheet.Cell{Text: firstWord}, "")
		isFinishedOnlyByOutcome := state != notFinished && entry.Item.Spec.State == notFinished
		if !isFinishedOnlyByOutcome {
			continue
		}
		p.warn(entry.Row, "%s is ignored, so a row with an outcome such as %s counts as not finished and notifies; "+
			`delete these rows, or add a status column with "done" or "cancelled"`, p.columns.describe(column), spreadsheet.Quote(outcome))
	}
}
