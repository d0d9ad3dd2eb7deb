// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// separators are the field separators that are detected. The first wins a tie.
const separators = ",;\t|"

// separatorLine is the first line with which a file can name its separator. Excel does not show it as a row.
var separatorLine = regexp.MustCompile(`(?i)^"?sep=([\t -~])"?[,;\t]*\n`)

// readText reads a CSV or TSV file.
func readText(data []byte, options Options) (*Table, error) {
	text, err := decodeText(data, options.Encoding)
	if err != nil {
		return nil, err
	}
	candidates := separators
	if m := separatorLine.FindStringSubmatch(text); m != nil {
		candidates = m[1]
		text = text[len(m[0]):]
	}
	separator := chooseSeparator(text, candidates, options.ScoreHeader)
	allRows := len(text) // No text has more rows than bytes.
	rows, err := splitRows(text, separator, allRows)
	if err != nil {
		return nil, err
	}
	t, err := newTable(rows, options.ScoreHeader)
	if err != nil {
		return nil, err
	}
	t.separator = string(separator)
	for _, row := range t.Rows {
		// The values of such a row may have moved to the wrong columns.
		if len(row.Cells) > t.Header.fields {
			return nil, fmt.Errorf("%s: the row has more values than the header has columns; put values that contain %q in double quotes",
				Position(row.Number, len(row.Cells)-1), separator)
		}
	}
	return t, nil
}

// ListEnclosedCells reads a row of a text file as if its multiline cells had no quotes. It returns the cell in a column for each
// line that then has as many fields as the header or the row. It omits the row's own cell.
func (t *Table) ListEnclosedCells(row Row, column int) []Cell {
	if t.separator == "" {
		return nil
	}
	// Separators within other cells are properly quoted, so only the positions of those cells matter.
	texts := make([]string, min(row.fields, MaxColumns))
	for i, cell := range row.Cells {
		if strings.Contains(cell.Text, "\n") {
			texts[i] = cell.Text
		}
	}
	var cells []Cell
	for line := range strings.SplitSeq(strings.Join(texts, t.separator), "\n") {
		fields := strings.Split(line, t.separator)
		isRow := len(fields) == t.Header.fields || len(fields) == row.fields
		hasCell := column < len(fields) && fields[column] != ""
		if isRow && hasCell {
			cells = append(cells, Cell{Text: fields[column]})
		}
	}
	return cells
}

// chooseSeparator returns the candidate that gives the best header, and among those the most columns.
func chooseSeparator(text, candidates string, scoreHeader func(Row) int) byte {
	best := candidates[0]
	bestRank := 0
	for _, separator := range []byte(candidates) {
		rows, _ := splitRows(text, separator, maxHeaderRows) // The error is reported if this separator is chosen.
		at, score := findHeader(rows, scoreHeader)
		if score > 0 {
			rows = rows[at : at+1] // The columns of the header count. Without a header, those of the widest row do.
		}
		for _, row := range rows {
			// A higher score outweighs any number of columns.
			if rank := score*(MaxColumns+1) + len(row.Cells); rank > bestRank {
				best = separator
				bestRank = rank
			}
		}
	}
	return best
}

// splitRows returns up to limit non-empty rows. After an error, it returns what it has read, including the start of
// that row, so that a header with too many columns still shows its separator.
func splitRows(text string, separator byte, limit int) ([]Row, error) {
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma = rune(separator)
	reader.FieldsPerRecord = -1
	reader.LazyQuotes = true // For a value such as 19" rack.
	reader.TrimLeadingSpace = !unicode.IsSpace(reader.Comma)
	reader.ReuseRecord = true
	var c collector
	var row Row
	for len(c.rows) < limit {
		rest := text[reader.InputOffset():]
		record := strings.TrimLeft(rest, "\n")
		row.Number += 1 + len(rest) - len(record) // The reader skips empty lines.
		if line, _, _ := strings.Cut(record, "\n"); strings.Count(line, string(separator)) > maxLineFields {
			return c.rows, newColumnLimitError(row.Number, maxLineFields)
		}
		values, err := reader.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return c.rows, err
		}
		row.fields = len(values)
		row.Cells = row.Cells[:0] // The collector copies the cells.
		for _, value := range values[:min(len(values), MaxColumns)] {
			row.Cells = append(row.Cells, Cell{Text: trimTextFormula(value)})
		}
		if column := findStrayQuote(record, values, reader.TrimLeadingSpace); column >= 0 {
			return append(c.rows, row), fmt.Errorf("%s: the opening quote is not closed at the end of the cell; put the whole value in "+
				"quotes, and double the quotes within it", Position(row.Number, column))
		}
		if extra := slices.IndexFunc(values[len(row.Cells):], func(value string) bool { return strings.TrimSpace(value) != "" }); extra >= 0 {
			return append(c.rows, row), newColumnLimitError(row.Number, MaxColumns+extra)
		}
		if err := c.add(row); err != nil {
			return c.rows, err
		}
	}
	return c.rows, nil
}

// trimTextFormula turns ="007" into 007. Exports write that to keep Excel from converting a value.
func trimTextFormula(value string) string {
	text, isFormula := strings.CutPrefix(value, `="`)
	text, isClosed := strings.CutSuffix(text, `"`)
	if isFormula && isClosed {
		return text
	}
	return value
}

// findStrayQuote returns the first column of a record that starts with a quote, but is not properly quoted, or -1. With LazyQuotes,
// a value such as `"Blue" cluster` swallows the following cells and rows.
func findStrayQuote(record string, values []string, isTrimmed bool) int {
	for column, value := range values {
		if isTrimmed {
			record = strings.TrimLeftFunc(record, func(r rune) bool { return r != '\n' && unicode.IsSpace(r) })
		}
		written := value
		if strings.HasPrefix(record, `"`) {
			written = `"` + strings.ReplaceAll(value, `"`, `""`) + `"`
		}
		if !strings.HasPrefix(record, written) {
			return column
		}
		record = record[min(len(record), len(written)+1):] // After the separator.
	}
	return -1
}
