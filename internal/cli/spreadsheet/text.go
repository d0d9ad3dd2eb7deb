// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"fmt"
	"regexp"
	"strings"
)

// separators are the field separators that are detected. The first wins a tie.
const separators = ",;\t|"

// separatorLine is the first line with which a file can name its separator. Excel does not show it as a row.
var separatorLine = regexp.MustCompile(`(?i)^"?sep=([\t -~])"?[,;\t]*\n`)

// readText reads a CSV or TSV file.
func readText(data []byte, options Options) (*Table, error) {
	text, note, err := decodeText(data, options.Encoding)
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
	if note != "" {
		t.Notes = append(t.Notes, note)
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
//
// It replaces encoding/csv, which either rejects a value such as `19" rack` or, with LazyQuotes, lets an unclosed quote
// swallow the following rows. That package also cannot limit the number of fields.
func splitRows(text string, separator byte, limit int) ([]Row, error) {
	var c collector
	var buffer []Cell // The rows can share it, because the collector copies their cells.
	for number := 1; text != "" && len(c.rows) < limit; number++ {
		row := Row{Number: number, Cells: buffer[:0]}
		for {
			value, rest, ok := cutField(text, separator)
			if !ok {
				return append(c.rows, row), fmt.Errorf("%s: the opening quote is not closed; add the closing quote, and double "+
					"quotes within the value", Position(number, row.fields))
			}
			if row.fields < MaxColumns {
				row.Cells = append(row.Cells, Cell{Text: value})
			} else if strings.TrimSpace(value) != "" {
				return append(c.rows, row), newColumnLimitError(number, row.fields)
			}
			row.fields++
			text = rest[min(len(rest), 1):] // After the separator or the line feed.
			isLastField := rest == "" || rest[0] != separator
			if isLastField {
				break
			}
		}
		if err := c.add(row); err != nil {
			return c.rows, err
		}
		buffer = row.Cells
	}
	return c.rows, nil
}

// cutField returns the first field of text. rest is empty or begins with the separator or a line feed. ok is false if a
// quote is not closed.
func cutField(text string, separator byte) (value, rest string, ok bool) {
	trimmed := strings.TrimLeft(text, " ")
	trimmed = strings.TrimPrefix(trimmed, "=") // Exports write ="007" to keep Excel from converting a value.
	if quoted, isQuoted := strings.CutPrefix(trimmed, `"`); isQuoted {
		end := findClosingQuote(quoted)
		if end < 0 {
			return "", "", false
		}
		value = quoted[:end]
		rest = strings.TrimLeft(quoted[end+1:], " ")
		isEndOfField := rest == "" || rest[0] == separator || rest[0] == '\n'
		if isEndOfField {
			return strings.ReplaceAll(value, `""`, `"`), rest, true
		}
		if strings.Contains(value, "\n") {
			return "", "", false // The quote that was found probably opens a field of a later row.
		}
		// The quotes are part of the value, as in `"Blue" cluster`.
	}
	end := 0
	for end < len(text) && text[end] != separator && text[end] != '\n' {
		end++
	}
	return text[:end], text[end:], true
}

// findClosingQuote returns the index of the first quote that is not doubled, or -1.
func findClosingQuote(text string) int {
	at := 0
	for {
		next := strings.IndexByte(text[at:], '"')
		if next < 0 {
			return -1
		}
		at += next
		if !strings.HasPrefix(text[at:], `""`) {
			return at
		}
		at += len(`""`)
	}
}
