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

// warnOfHiddenColumns warns if the due date, the status or the date of completion is read from a hidden column. These values
// decide whether an item notifies, and the user does not see them in the workbook. A column chosen with --column needs no
// warning.
func (p *parser) warnOfHiddenColumns(table *spreadsheet.Table) {
	for _, field := range []Field{FieldDue, FieldStatus, FieldCompletedAt} {
		column, isUsed := p.columns.index[field]
		isChosen := p.Mapping[field] != ""
		if isUsed && table.IsHidden[column] && !isChosen {
			p.Warnings = append(p.Warnings, fmt.Sprintf("the %s column %s is hidden; confirm it or choose another with "+
				"--column %[1]s=HEADER", field, p.columns.describe(column)))
		}
	}
}

// checkOtherDateColumns guards against reading the due dates from the wrong column. It looks for dates in the visible columns
// that the import ignores:
//   - If the due column is hidden, every such column is an error.
//   - If the due column is visible, a column with a header such as "Expiry" gives a warning.
func (p *parser) checkOtherDateColumns(table *spreadsheet.Table) error {
	if p.Mapping.isSpecified(FieldDue) {
		return nil // The user has decided with --column.
	}
	due := p.columns.index[FieldDue]
	for column, header := range table.Header.Cells {
		if p.columns.isUsed(column) || table.IsHidden[column] {
			continue
		}
		if table.IsHidden[due] && hasDates(table.Rows, column) {
			return fmt.Errorf("row %d: the due column %s is hidden, and %s also has dates; choose one with --column due=HEADER",
				table.Header.Number, p.columns.describe(due), p.columns.describe(column))
		}
		if dueHeaderPattern.MatchString(normalizeHeader(header.Text)) && hasDates(table.Rows, column) {
			p.Warnings = append(p.Warnings, fmt.Sprintf("the dates in %s are not tracked, only those in %s; choose with "+
				"--column due=HEADER", p.columns.describe(column), p.columns.describe(due)))
		}
	}
	return nil
}

// hasDates reports whether any row has a date in a column. A number such as 46000 does not count: a workbook can store a date
// that way, but the number could also be an amount.
func hasDates(rows []spreadsheet.Row, column int) bool {
	return slices.ContainsFunc(rows, func(row spreadsheet.Row) bool {
		cell := row.Cell(column)
		return isDate(cell) && !isPlainNumber(cell)
	})
}

// checkQuotes warns about rows that are lost because of stray quotes in a CSV file. If line 3 opens a quote and line 6 closes it,
// the lines between them become the text of one cell. A line in such a cell counts as a lost row if it has a date in the position
// of the due column.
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

// checkConvertedDates warns if a spreadsheet program seems to have swapped day and month before the file was saved.
//
// Suppose that a user enters 03/04/2027 and 13/04/2027, both in April. A program that expects the month first converts the first
// cell to 2027-03-04. It leaves the second as text, because there is no month 13. So the warning appears if the due column has
// both kinds of cells. A correct date such as 2027-04-20 does not prevent the warning, because the user may have pasted the other
// dates later.
func (p *parser) checkConvertedDates() {
	var converted []*Entry
	hasUnconverted := false
	for i := range p.Entries {
		entry := &p.Entries[i]
		if entry.isLeftAsText() {
			hasUnconverted = true
		}
		if entry.canBeSwapped() {
			converted = append(converted, entry)
		}
	}
	if !hasUnconverted || len(converted) == 0 {
		return
	}
	var rows []int
	for _, entry := range converted {
		rows = append(rows, entry.Row)
	}
	example := converted[0].localDue
	p.Warnings = append(p.Warnings, fmt.Sprintf("%s: day and month may be swapped, such as %s for %s, because a spreadsheet "+
		"program seems to have converted only the dates with a day up to 12; check these cells, and then write all dates like "+
		"2027-03-01", spreadsheet.FormatRows(rows), example[:len(time.DateOnly)], swapDayAndMonth(example)))
}

// isLeftAsText reports whether a row's due cell is like 13/04/2027: it has only numbers, and its day is above 12. A spreadsheet
// program that takes the 13 for a month cannot convert such a cell to a date.
func (e *Entry) isLeftAsText() bool {
	if !e.dueCell.isOrderDependent() || e.dueCell.hasMonthName() {
		return false
	}
	// If localDue is raw text (see formatLocalTime), due is the zero time, and the result is false.
	due, _ := time.Parse(time.DateTime, e.localDue)
	return due.Day() > monthsPerYear
}

// canBeSwapped reports whether a row's due cell is like 2027-03-04: the year comes first, as in a date that a spreadsheet program
// has converted, and swapping day and month gives another valid date.
func (e *Entry) canBeSwapped() bool {
	isConverted := !e.dueCell.isOrderDependent() && isYearFirst(e.dueCell.text)
	return isConverted && swapDayAndMonth(e.localDue) != ""
}

func isYearFirst(text string) bool { return strings.Index(text, "-") == len("2006") }
