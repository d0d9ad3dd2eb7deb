// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"fmt"
	"unicode/utf8"
)

// The limits bound the memory and time that any file can take.
const (
	// MaxFileSize is the size of a file in bytes.
	MaxFileSize = 10 << 20
	// MaxExpandedSize is the size of a decompressed workbook in bytes. It also limits the text of all cells, because any
	// number of cells can refer to one stored string.
	MaxExpandedSize = 32 << 20
	// MaxRows is the number of non-empty rows below the header.
	MaxRows = 20_000
	// MaxColumns is the number of the last column that may have a value.
	MaxColumns = 256
	// MaxCells is the number of cells, counting each row up to its last value.
	MaxCells = 500_000
	// MaxCellLength is the number of characters in a cell. It is the same as in Excel.
	MaxCellLength = 32_767
	// maxLineFields bounds the memory of the CSV reader. Excel writes at most 16,384 columns.
	maxLineFields = 1 << 16
	// maxLinks is the number of hyperlinks in a sheet. Excel allows 65,530.
	maxLinks = 100_000
	// maxHeaderRows is the number of non-empty rows that are searched for the header.
	maxHeaderRows = 50
)

var errTooManyRows = fmt.Errorf("the table has more than the limit of %d rows; split it", MaxRows)

// collector gathers the non-empty rows of a sheet within the limits.
type collector struct {
	rows        []Row
	cells, size int
}

// add normalizes the text of a row and appends the row unless it is empty.
func (c *collector) add(row Row) error {
	width := 0
	for i := range row.Cells {
		cell := &row.Cells[i]
		c.size += len(cell.Text)
		if utf8.RuneCountInString(cell.Text) > MaxCellLength {
			return fmt.Errorf("%s is longer than the limit of %d characters; shorten it", Position(row.Number, i), MaxCellLength)
		}
		cell.Text = cleanText(cell.Text)
		if !cell.IsEmpty() {
			width = i + 1
		}
	}
	if width > 0 {
		row.Cells = append([]Cell(nil), row.Cells[:width]...) // The copy releases the empty cells.
		c.rows = append(c.rows, row)
		c.cells += width
	}
	switch {
	case len(c.rows) > MaxRows+maxHeaderRows:
		return errTooManyRows
	case c.cells > MaxCells:
		return fmt.Errorf("the table has more than the limit of %d cells; remove columns or split it", MaxCells)
	case c.size > MaxExpandedSize:
		return fmt.Errorf("the text of the cells is larger than the limit of %d MiB; split the table", MaxExpandedSize>>20)
	}
	return nil
}

func newColumnLimitError(row, column int) error {
	return fmt.Errorf("%s is beyond the limit of %d columns; delete the columns that you do not need", Position(row, column), MaxColumns)
}
