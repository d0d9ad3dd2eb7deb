// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

var dueHeaderPattern = regexp.MustCompile(`due|deadline|expir|enddate|valid(until|to)`)

// checkColumns reports the columns that were recognized by their header, but may not be the ones that the user means.
func (p *parser) checkColumns(table *spreadsheet.Table) error {
	c := p.columns
	for _, field := range []Field{FieldDue, FieldStatus, FieldCompletedAt} {
		isHidden := c.has(field) && table.IsHidden[c.index[field]]
		if isHidden && p.Mapping[field] == "" {
			p.Warnings = append(p.Warnings, fmt.Sprintf("the %s column %s is hidden; confirm it or choose another with "+
				"--column %[1]s=HEADER", field, c.describe(c.index[field])))
		}
	}
	if _, isChosen := p.Mapping[FieldDue]; isChosen {
		return nil
	}
	due := c.index[FieldDue]
	isDueHidden := table.IsHidden[due]
	for i, cell := range table.Header.Cells {
		if c.isUsed(i) || table.IsHidden[i] {
			continue
		}
		// Any column with dates competes with a hidden due column, but only one such as "Expiry" with a visible one.
		isCompeting := isDueHidden || dueHeaderPattern.MatchString(normalizeHeader(cell.Text))
		if !isCompeting || !hasDates(table.Rows, i) {
			continue
		}
		if isDueHidden {
			return fmt.Errorf("row %d: the due column %s is hidden, and %s also has dates; choose one with --column due=HEADER",
				table.Header.Number, c.describe(due), c.describe(i))
		}
		p.Warnings = append(p.Warnings, fmt.Sprintf("the dates in %s are not tracked, only those in %s; choose with "+
			"--column due=HEADER", c.describe(i), c.describe(due)))
	}
	return nil
}

// hasDates reports whether any row has a date in a column. A plain number such as 46000 does not count.
func hasDates(rows []spreadsheet.Row, column int) bool {
	return slices.ContainsFunc(rows, func(row spreadsheet.Row) bool {
		cell := row.Cell(column)
		return isDate(cell) && !isPlainNumber(cell)
	})
}

// checkQuotes warns about cells that contain rows of the table. Two stray quotes are valid CSV, and make one cell of the lines
// between them.
func (p *parser) checkQuotes(table *spreadsheet.Table) {
	if !p.columns.has(FieldDue) {
		return
	}
	var rows []int
	for _, row := range table.Rows {
		enclosed := table.ListEnclosedCells(row, p.columns.index[FieldDue])
		if slices.ContainsFunc(enclosed, isDate) {
			rows = append(rows, row.Number)
		}
	}
	if len(rows) > 0 {
		p.Warnings = append(p.Warnings, spreadsheet.FormatRows(rows)+": a quoted cell contains lines that look like rows, and they are "+
			"not imported; if they are rows, remove the quote at the start of the cell")
	}
}

// checkConvertedDates warns about a column that a spreadsheet program has read in the wrong order. It then converts the dates with a
// day up to 12, which swaps day and month, and leaves the others as text. Correct dates prove nothing, because the
// wrong ones may have been pasted below them.
func (p *parser) checkConvertedDates() {
	var converted []*Entry
	hasUnconverted := false
	for i := range p.Entries {
		e := &p.Entries[i]
		at, _ := time.Parse(time.DateTime, e.localDue)
		isNumericText := e.date.isOrderDependent() && !e.date.hasMonthName()
		if isNumericText && at.Day() > monthsPerYear {
			hasUnconverted = true
		}
		isDateCell := !e.date.isOrderDependent() && isYearFirst(e.date.text)
		if isDateCell && swapDayAndMonth(e.localDue) != "" {
			converted = append(converted, e)
		}
	}
	if !hasUnconverted || len(converted) == 0 {
		return
	}
	var rows []int
	for _, e := range converted {
		rows = append(rows, e.Row)
	}
	example := converted[0].localDue
	p.Warnings = append(p.Warnings, fmt.Sprintf("%s: day and month may be swapped, such as %s for %s, because a spreadsheet "+
		"program seems to have converted only the dates with a day up to 12; check these cells, and then write all dates like "+
		"2027-03-01", spreadsheet.FormatRows(rows), example[:len(time.DateOnly)], swapDayAndMonth(example)))
}

func isYearFirst(text string) bool { return strings.Index(text, "-") == len("2006") }
