// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

var dueHeaderPattern = regexp.MustCompile(`due|deadline|expir|enddate|valid(until|to)`)

// checkReport rejects a file from the command "export". Its columns for the outcome of a deadline occur in no list of tasks.
func checkReport(header spreadsheet.Row) error {
	all := columns{header: header}
	if all.findNamed("outcome") < 0 || all.findNamed("outcometime", "historygaps") < 0 {
		return nil
	}
	return errors.New(`the file is a report from "export", which cannot be imported; to change an item, use "reschedule", "assign" or ` +
		`"complete", or edit and import the file that it came from`)
}

// checkHiddenColumns rejects a hidden column that decides whether or when an item notifies, unless the user has chosen it.
func (p *parser) checkHiddenColumns(table *spreadsheet.Table) error {
	for _, field := range []Field{FieldDue, FieldTime, FieldStatus, FieldCompletedAt} {
		column, isUsed := p.columns.index[field]
		if isUsed && table.IsHidden[column] && p.Mapping[field] == "" {
			return fmt.Errorf("the %s column %s is hidden; confirm it with %s, or choose another",
				field, p.columns.describe(column), formatColumnFlag(field, p.columns.readHeader(field)))
		}
	}
	return nil
}

// checkOtherDateColumns guards against reading the due dates from the wrong column. It looks for dates in the visible columns
// that the import ignores.
func (p *parser) checkOtherDateColumns(table *spreadsheet.Table) error {
	if p.Mapping.isSpecified(FieldDue) {
		return nil // The user has decided with --column.
	}
	due := p.columns.index[FieldDue]
	var undated, endAtMidnight []spreadsheet.Row
	if strings.HasPrefix(extractHeaderName(p.columns.readHeader(FieldDue)), "enddate") {
		undated = filter(table.Rows, func(row spreadsheet.Row) bool { return newDateCell(row.Cell(due)).text == "" })
		endAtMidnight = filter(table.Rows, func(row spreadsheet.Row) bool {
			return midnightPattern.MatchString(" " + p.columns.readCell(row, FieldTime).Text)
		})
	}
	for column, header := range table.Header.Cells {
		if p.columns.isUsed(column) || table.IsHidden[column] {
			continue
		}
		isRival := table.IsHidden[due] || dueHeaderPattern.MatchString(normalizeHeader(header.Text))
		// A calendar has no end date for an event of one day. A contract with only a start date has no deadline.
		isEventDate := slices.Contains([]string{"date", "eventdate"}, extractHeaderName(header.Text))
		// Outlook ends an all-day event at the start of the next day.
		isEventStart := extractHeaderName(header.Text) == "startdate" && hasDates(endAtMidnight, column)
		if (isRival && hasDates(table.Rows, column)) || (isEventDate && hasDates(undated, column)) || isEventStart {
			return fmt.Errorf("row %d: both %s and %s can have the due dates; choose one with %s or %s", table.Header.Number,
				p.columns.describe(due), p.columns.describe(column),
				formatColumnFlag(FieldDue, p.columns.readHeader(FieldDue)), formatColumnFlag(FieldDue, header.Text))
		}
	}
	return nil
}

func hasValues(rows []spreadsheet.Row, column int) bool {
	return slices.ContainsFunc(rows, func(row spreadsheet.Row) bool { return !row.Cell(column).IsEmpty() })
}

// hasDates reports whether any row has a date in a column. A number such as 46000 does not count: a workbook can store a date
// that way, but the number could also be an amount.
func hasDates(rows []spreadsheet.Row, column int) bool {
	return slices.ContainsFunc(rows, func(row spreadsheet.Row) bool {
		cell := row.Cell(column)
		return isDate(cell) && !isPlainNumber(cell)
	})
}

// checkQuotes rejects a CSV file that loses rows because of stray quotes. If line 3 opens a quote and line 6 closes it,
// the lines between them become the text of one cell. A line in such a cell counts as a lost row if it has a date in the position
// of the due column.
func (p *parser) checkQuotes(table *spreadsheet.Table) error {
	if !p.columns.has(FieldDue) {
		return nil
	}
	var rows []int
	for _, row := range table.Rows {
		enclosed := table.ListEnclosedCells(row, p.columns.index[FieldDue])
		if slices.ContainsFunc(enclosed, isDate) {
			rows = append(rows, row.Number)
		}
	}
	if len(rows) > 0 {
		return fmt.Errorf("%s: a quoted cell contains lines that look like rows; if they are rows, remove the quote at the start of the "+
			"cell, and otherwise save the file as xlsx", spreadsheet.FormatRows(rows))
	}
	return nil
}

// checkConvertedDates rejects the rows in which a spreadsheet program may have swapped day and month.
//
// Suppose that a user enters 03/04/2027 and 13/04/2027, both in April. A program that expects the month first converts the first
// cell to 2027-03-04. It leaves the second as text, because there is no month 13. So both kinds of cells in the due column are
// the sign. A correct date such as 2027-04-20 does not disprove it, because the user may have pasted the other dates later.
func (p *parser) checkConvertedDates() {
	if !slices.ContainsFunc(p.Entries, (*Entry).isLeftAsText) {
		return
	}
	for _, entry := range filter(p.Entries, (*Entry).canBeSwapped) {
		p.refusals.add(entry.Row, "day and month may be swapped, such as %s for %s, because a spreadsheet program seems to have "+
			"converted only the dates with a day up to 12; check these cells, and then write all dates like 2027-03-01",
			extractDay(entry.due.local), swapDayAndMonth(entry.due.local))
	}
}

// isLeftAsText reports whether a row's due cell is like 13/04/2027: it has only numbers, and its day is above 12. A spreadsheet
// program that takes the 13 for a month cannot convert such a cell to a date.
func (e *Entry) isLeftAsText() bool {
	const monthsPerYear = 12
	hasOnlyNumbers := e.dueCell.isOrderDependent() && !strings.HasSuffix(e.dueCell.style, "Jan")
	due, _ := time.Parse(time.DateTime, e.due.local) // Raw text (see formatLocalTime) gives the zero time, whose day is 1.
	return hasOnlyNumbers && due.Day() > monthsPerYear
}

// canBeSwapped reports whether a row's due cell is like 2027-03-04: the year comes first, as in a date that a spreadsheet program
// has converted, and swapping day and month gives another valid date.
func (e *Entry) canBeSwapped() bool {
	isYearFirst := strings.Index(e.dueCell.text, "-") == len("2006")
	return isYearFirst && !e.dueCell.isOrderDependent() && swapDayAndMonth(e.due.local) != ""
}
