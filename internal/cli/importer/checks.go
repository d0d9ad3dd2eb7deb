// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

var dueHeaderPattern = regexp.MustCompile(`due|deadline|expir|enddate|valid(until|to)`)

// checkColumns reports the columns that were recognized by their header, but may not be the ones that the user means.
func (p *parser) checkColumns(table *spreadsheet.Table) error {
	c := p.columns
	for _, field := range []Field{FieldDue, FieldStatus, FieldCompletedAt} {
		if c.has(field) && table.IsHidden[c.index[field]] && p.Mapping[field] == "" {
			p.Warnings = append(p.Warnings, fmt.Sprintf("the %s column %s is hidden; confirm it or choose another with --column %[1]s=HEADER",
				field, c.describe(c.index[field])))
		}
	}
	if _, isChosen := p.Mapping[FieldDue]; isChosen {
		return nil
	}
	due := c.index[FieldDue]
	for i, cell := range table.Header.Cells {
		isCandidate := !c.isUsed(i) && !table.IsHidden[i] && (table.IsHidden[due] || dueHeaderPattern.MatchString(normalizeHeader(cell.Text)))
		if !isCandidate || !slices.ContainsFunc(table.Rows, func(row spreadsheet.Row) bool { return isDate(row.Cell(i)) && !isPlainNumber(row.Cell(i)) }) {
			continue
		}
		if table.IsHidden[due] {
			return fmt.Errorf("row %d: the due column %s is hidden, and %s also has dates; choose one with --column due=HEADER",
				table.Header.Number, c.describe(due), c.describe(i))
		}
		p.Warnings = append(p.Warnings, fmt.Sprintf("the dates in %s are not tracked, only those in %s; choose with --column due=HEADER",
			c.describe(i), c.describe(due)))
	}
	return nil
}

// checkQuotes warns about cells that contain rows of the table. Two stray quotes are valid CSV, and make one cell of the lines
// between them.
func (p *parser) checkQuotes(table *spreadsheet.Table) {
	if !p.columns.has(FieldDue) {
		return
	}
	var rows []int
	for _, row := range table.Rows {
		if slices.ContainsFunc(table.ListEnclosedCells(row, p.columns.index[FieldDue]), isDate) {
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
		isText := e.date.style != "" && !strings.ContainsFunc(e.date.style, unicode.IsLetter)
		if isText && at.Day() > monthsPerYear {
			hasUnconverted = true
		}
		isDateCell := e.date.style == "" && isYearFirst(e.date.text)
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
	p.Warnings = append(p.Warnings, fmt.Sprintf("%s: day and month may be swapped, such as %s for %s, because a spreadsheet program seems to "+
		"have converted only the dates with a day up to 12; check these cells, and then write all dates like 2027-03-01",
		spreadsheet.FormatRows(rows), converted[0].localDue[:len(time.DateOnly)], swapDayAndMonth(converted[0].localDue)))
}

func isYearFirst(text string) bool { return strings.Index(text, "-") == len("2006") }
