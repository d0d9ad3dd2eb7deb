// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// checkIgnoredColumns warns about columns that are not read, although they say when a row is due or that it is finished. The CSV
// report of "export" has both kinds.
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

func (p *parser) checkZoneColumn(column int) {
	zone := p.Zone.String()
	if p.Zone == time.Local {
		zone = "the local time zone"
	}
	zone = cmp.Or(p.HeaderZone, zone)
	for i := range p.Entries {
		e := &p.Entries[i]
		stated := e.cells.Cell(column).Text
		if stated == "" || e.localDue == "" {
			continue
		}
		if p.isDueSameIn(e, stated) {
			continue
		}
		p.warn(e.Row, "%s is ignored, so the dates are read in %s instead of %s; use --time-zone, or write the zone into each date",
			p.columns.describe(column), zone, spreadsheet.Quote(stated))
	}
}

// isDueSameIn reports whether a zone gives a row's due time anyway, for example because the cell names its own zone.
func (p *parser) isDueSameIn(e *Entry, name string) bool {
	zone, ok := datetime.LoadZone(name)
	if !ok {
		return false
	}
	text, _, err := p.dates.resolve(e.date, e.dateOrder)
	if err != nil {
		return false
	}
	due, err := parseDue(text, zone, p.TimeOfDay)
	return err == nil && due.Equal(e.Item.Spec.DueTime.Time)
}

func (p *parser) checkOutcomeColumn(column int) {
	for i := range p.Entries {
		e := &p.Entries[i]
		outcome := e.cells.Cell(column).Text
		firstWord, _, _ := strings.Cut(outcome, " ") // As in "Completed on time".
		state, _ := parseStatus(spreadsheet.Cell{Text: firstWord}, "")
		if state == notFinished || e.Item.Spec.State != notFinished {
			continue
		}
		p.warn(e.Row, "%s is ignored, so a row with an outcome such as %s counts as not finished and notifies; "+
			`delete these rows, or add a status column with "done" or "cancelled"`, p.columns.describe(column), spreadsheet.Quote(outcome))
	}
}
