// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Cell is one cell of a row.
type Cell struct {
	// Text is the value as a spreadsheet program shows it, without surrounding whitespace.
	Text string
	// Date is the value in ISO 8601 order if a workbook stores a date, or a plain number that can be one. Unlike Text, it has all
	// parts of the date.
	Date string
	// Rounded is what a spreadsheet program shows for a long number, such as 1.209E+15. Text then has all stored digits.
	Rounded string
	// Link is the target of the cell's hyperlink, if a workbook has one.
	Link string
	// Problem is the reason why the cell has no usable value, such as a formula error.
	Problem string
}

// IsEmpty reports whether the cell has no content.
func (c Cell) IsEmpty() bool { return c == Cell{} }

// Row is a row that has at least one value.
type Row struct {
	// Number is the row number that a spreadsheet program shows.
	Number int
	// Cells ends with the last cell that has a value.
	Cells []Cell

	// fields is the number of fields in a line of a text file, including empty ones.
	fields int
	// isHidden is set if the row is hidden or filtered out, and hasWideCell if one of its cells spans several columns.
	isHidden, hasWideCell bool
}

// Cell returns the cell in a column, counted from 0. It is empty if the row does not have that column.
func (r Row) Cell(column int) Cell {
	if column < 0 || column >= len(r.Cells) {
		return Cell{}
	}
	return r.Cells[column]
}

// listValues returns the text of the cells that are not empty.
func (r Row) listValues() []string {
	var values []string
	for _, cell := range r.Cells {
		if !cell.IsEmpty() {
			values = append(values, cell.Text)
		}
	}
	return values
}

// ColumnName returns the letters of a column that is counted from 0.
func ColumnName(column int) string {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	name := ""
	for ; column >= 0; column = column/len(letters) - 1 {
		name = string(letters[column%len(letters)]) + name
	}
	return name
}

// Position names a cell for a message, such as "row 7, column C".
func Position(row, column int) string {
	return fmt.Sprintf("row %d, column %s", row, ColumnName(column))
}

// Quote shortens and quotes a value for a message. The result is safe to print on a terminal.
func Quote(text string) string {
	const limit = 60
	count := 0
	for i := range text {
		count++
		if count > limit {
			return strconv.Quote(text[:i] + "…")
		}
	}
	return strconv.Quote(text)
}

// FormatRows names rows for a message, such as "row 3" or "rows 3-5, 9". numbers must be in ascending order.
func FormatRows(numbers []int) string {
	const maxRanges = 10
	if len(numbers) == 1 {
		return "row " + strconv.Itoa(numbers[0])
	}
	var ranges []string
	for len(numbers) > 0 && len(ranges) < maxRanges {
		last := 0
		for last+1 < len(numbers) && numbers[last+1] == numbers[last]+1 {
			last++
		}
		text := strconv.Itoa(numbers[0])
		if last > 0 {
			text += "-" + strconv.Itoa(numbers[last])
		}
		ranges = append(ranges, text)
		numbers = numbers[last+1:]
	}
	text := "rows " + strings.Join(ranges, ", ")
	if len(numbers) > 0 {
		text += fmt.Sprintf(" and %d more", len(numbers))
	}
	return text
}

// invisibles replaces characters that users cannot see, and that copying from a web page or document adds.
var invisibles = strings.NewReplacer(
	"\r\n", "\n", "\r", "\n", "\v", "\n", "\u00a0", " ", "\u202f", " ",
	"\ufeff", "", "\u200b", "", "\u200e", "", "\u200f", "", "\u2060", "", "\u00ad", "",
)

// cleanText gives the same result for values that look the same.
func cleanText(text string) string {
	if text == "" {
		return "" // Most cells of a sparse file.
	}
	text = invisibles.Replace(text)
	text = strings.TrimFunc(text, unicode.IsSpace)
	return norm.NFC.String(text)
}
