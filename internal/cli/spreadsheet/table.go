// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Table is the header and the data rows of a sheet.
type Table struct {
	// Sheet is the name of the sheet. It is empty for a text file.
	Sheet  string
	Header Row
	Rows   []Row
	// Notes reports what was assumed or left out. Each non-empty row of the sheet is in Header, Rows or a note.
	Notes []string
	// IsHidden marks the hidden columns.
	IsHidden [MaxColumns]bool

	// separator is empty for a workbook.
	separator string
}

// ErrNoHeader means that Options.ScoreHeader accepted no row.
var ErrNoHeader = errors.New("no header row with known column names was found")

// findHeader returns the index and the score of the first row with the highest score. The score is 0 if there is none.
func findHeader(rows []Row, scoreHeader func(Row) int) (index, score int) {
	for i, row := range rows[:min(len(rows), maxHeaderRows)] {
		if s := scoreHeader(row); s > score {
			index = i
			score = s
		}
	}
	return index, score
}

// newHeaderError quotes the row that is most likely the header, so that the user can map its columns.
func newHeaderError(rows []Row) error {
	if len(rows) == 0 {
		return errors.New("the file has no rows")
	}
	searched := rows[:min(len(rows), maxHeaderRows)]
	widest := slices.MaxFunc(searched, func(a, b Row) int { return len(a.listValues()) - len(b.listValues()) })
	return fmt.Errorf("%w (row %d has %s)", ErrNoHeader, widest.Number, quoteAll(widest.listValues()))
}

func newSecondTableError(header Row) error {
	return fmt.Errorf("row %d starts a second table with other columns; move it to its own file or sheet", header.Number)
}

func quoteAll(values []string) string {
	const limit = 12
	var quoted []string
	for _, value := range values[:min(len(values), limit)] {
		quoted = append(quoted, Quote(value))
	}
	if len(values) > limit {
		quoted = append(quoted, "…")
	}
	return strings.Join(quoted, ", ")
}

// newTable separates the header and the data from the other rows of a sheet.
func newTable(rows []Row, scoreHeader func(Row) int) (*Table, error) {
	at, score := findHeader(rows, scoreHeader)
	if score == 0 {
		return nil, newHeaderError(rows)
	}
	// An earlier header starts a table whose rows would be skipped. One directly above the chosen header has no rows.
	earlier := rows[:max(0, at-1)]
	if slices.ContainsFunc(earlier, func(row Row) bool { return scoreHeader(row) > 1 }) {
		return nil, newSecondTableError(rows[at])
	}
	t := &Table{Header: rows[at]}
	body := rows[at+1:]
	if len(body) > MaxRows {
		return nil, errTooManyRows
	}
	var repeats, remarks, hidden []Row
	footer := findFooter(t.Header, body)
	for i, row := range body {
		switch {
		case slices.EqualFunc(row.Cells, t.Header.Cells, hasSameText):
			repeats = append(repeats, row)
		case score > 1 && scoreHeader(row) >= score: // One known word, such as "Done", can be a value.
			return nil, newSecondTableError(row)
		case i >= footer || isRemark(row):
			remarks = append(remarks, row)
		default:
			t.Rows = append(t.Rows, row)
			if row.isHidden {
				hidden = append(hidden, row)
			}
		}
	}
	t.addNote("skipped %s above the header: %s", rows[:at])
	t.addNote("skipped the repeated header in %s: %s", repeats)
	t.addNote("skipped the headings, notes or totals in %s: %s", remarks)
	t.addNote("included the hidden %s: %s", hidden)
	return t, nil
}

func hasSameText(a, b Cell) bool { return strings.EqualFold(a.Text, b.Text) }

// addNote adds a note about rows, if there are any. format takes their numbers and their first values.
func (t *Table) addNote(format string, rows []Row) {
	if len(rows) == 0 {
		return
	}
	var numbers []int
	var values []string
	for _, row := range rows {
		numbers = append(numbers, row.Number)
		values = append(values, row.listValues()[0])
	}
	t.Notes = append(t.Notes, fmt.Sprintf(format, FormatRows(numbers), quoteAll(slices.Compact(values))))
}

// findFooter returns the index of the first row of the free text below a table, or len(body). The rows of a footer have
// one value each and follow an empty row.
func findFooter(header Row, body []Row) int {
	footer := len(body)
	if len(header.listValues()) == 1 {
		return footer // In a table with one column, the rows of data have one value too.
	}
	for i := len(body) - 1; i > 0; i-- {
		isFreeText := len(body[i].listValues()) == 1 || isRemark(body[i])
		if !isFreeText {
			break
		}
		followsEmptyRow := body[i].Number > body[i-1].Number+1
		if followsEmptyRow {
			footer = i
		}
	}
	return footer
}

var (
	remarkPattern = regexp.MustCompile(`(?i)^(\x60{3}|# |// |\*+ |(notes?|source|legend):|(generated|exported|printed|last updated)\b|` +
		`\(?\d+ (rows?|records?|items?)\b)`)
	// totalPattern matches the values of a row, joined by tabs: a label, and numbers that are too short for a date.
	totalPattern = regexp.MustCompile(`(?i)^((grand |sub)?totals?|sum|count)( (rows|records|items))?:?` +
		`([ \t]\d{1,7}([.,]\d+)?( (rows|records|items))?)*$`)
)

// isRemark reports whether a row is a section heading, a comment or a total.
func isRemark(row Row) bool {
	values := row.listValues()
	isText := len(values) == 1 && (row.hasWideCell || remarkPattern.MatchString(values[0]))
	return isText || totalPattern.MatchString(strings.Join(values, "\t"))
}
