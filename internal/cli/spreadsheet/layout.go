// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// maxDepth is several times the depth of the XML that spreadsheet programs write.
const maxDepth = 64

// layout has what the row iterator of excelize does not report about a sheet. The iterator also takes malformed XML for the
// end of the sheet, and the other functions of excelize allocate every cell up to the last one.
type layout struct {
	merges []cellRange
	links  []link
	// cells has the cells with a value that are not plain text or numbers.
	cells map[position]cellInfo
	// widths has the number of columns up to the last problem of a row, by row number.
	widths   map[int]int
	isHidden [MaxColumns]bool
}

// position is a row number and a column that is counted from 0.
type position struct{ row, column int }

type cellInfo struct {
	// style is an index into the workbook's cell formats.
	style int
	// isISODate is set if the value is a date as text, not as a number of days.
	isISODate bool
	problem   string
}

// cellRange is a rectangle of cells. Columns are counted from 0.
type cellRange struct{ top, bottom, left, right int }

// parseRange parses the attribute "ref" of an element, such as B2 or B2:C5.
func parseRange(element xml.StartElement) (cellRange, error) {
	first, last, _ := strings.Cut(findAttribute(element, "ref"), ":")
	left, top, firstErr := excelize.CellNameToCoordinates(first)
	right, bottom, lastErr := excelize.CellNameToCoordinates(cmp.Or(last, first))
	return cellRange{top: top, bottom: bottom, left: left - 1, right: right - 1}, cmp.Or(firstErr, lastErr)
}

// findRow returns the index of the row with that number. If there is none, it returns the index of the next row and false.
func findRow(rows []Row, number int) (int, bool) {
	return slices.BinarySearchFunc(rows, number, func(row Row, number int) int { return row.Number - number })
}

// The values of a cell's attribute "t" that the scanner distinguishes.
const (
	cellTypeISODate       = "d"
	cellTypeError         = "e"
	cellTypeSharedString  = "s"
	cellTypeFormulaString = "str"
)

// layoutScanner holds the position within the XML of a sheet.
type layoutScanner struct {
	layout

	sharedStrings      int
	depth, row, column int
	// The remaining fields describe the current cell.
	cellType               string
	info                   cellInfo
	hasFormula, hasValue   bool
	isInFormula, isInValue bool
}

// scanLayout reads the layout of a sheet, and rejects a sheet that is malformed or too wide. sharedStrings is the number of
// strings that cells can refer to.
func scanLayout(content []byte, sharedStrings int) (layout, error) {
	s := layoutScanner{
		cells: map[position]cellInfo{}, widths: map[int]int{},
		sharedStrings: sharedStrings,
	}
	decoder := newDecoder(content)
	for {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return s.layout, nil
		}
		if err != nil {
			return layout{}, newDamagedError(err)
		}
		switch token := token.(type) {
		case xml.StartElement:
			if err := s.startElement(token); err != nil {
				return layout{}, newDamagedError(err)
			}
		case xml.CharData:
			s.readText(token)
		case xml.EndElement:
			if err := s.endElement(token); err != nil {
				return layout{}, err
			}
		}
	}
}

func (s *layoutScanner) startElement(element xml.StartElement) error {
	s.depth++
	if s.depth > maxDepth {
		return errors.New("the XML is nested too deeply")
	}
	switch element.Name.Local {
	case "row":
		number, _ := strconv.Atoi(findAttribute(element, "r"))
		if number == 0 {
			number = s.row + 1 // The number is optional.
		}
		if number <= s.row || number > excelize.TotalRows {
			return errors.New("the row numbers are invalid")
		}
		s.row = number
		s.column = -1 // startCell advances to column 0.
	case "c":
		return s.startCell(element)
	case "col":
		s.readColumns(element)
	case "f": // A formula.
		s.hasFormula = true
		s.isInFormula = true
	case "v", "t": // A value, or the text of an inline string.
		s.isInValue = true
	case "mergeCell":
		cells, err := parseRange(element)
		if err != nil {
			return err
		}
		s.merges = append(s.merges, cells)
	case "hyperlink":
		// A link without an ID leads to a place in the workbook. One with an invalid range must not block the import.
		id := findAttribute(element, "id")
		if cells, err := parseRange(element); err == nil && id != "" {
			s.links = append(s.links, link{cellRange: cells, id: id, fragment: findAttribute(element, "location")})
		}
	}
	return nil
}

// startCell detects what makes excelize drop a cell or move it to another column without an error.
func (s *layoutScanner) startCell(element xml.StartElement) error {
	s.cellType = findAttribute(element, "t")
	s.hasFormula = false
	s.hasValue = false
	styleText := cmp.Or(findAttribute(element, "s"), "0")
	style, err := strconv.Atoi(styleText)
	s.info = cellInfo{style: style, isISODate: s.cellType == cellTypeISODate}
	if err != nil {
		s.info.problem = damagedCell
	}
	s.column++
	name := findAttribute(element, "r")
	if name == "" {
		return nil // A cell without a name such as B2 follows the previous one.
	}
	columnNumber, _, err := excelize.CellNameToCoordinates(name)
	if err != nil {
		return err
	}
	column := columnNumber - 1
	if column < s.column {
		return fmt.Errorf("the cell %s is out of order", name)
	}
	s.column = column
	return nil
}

const damagedCell = "the cell is damaged; open the workbook in a spreadsheet program, check the cell and save it"

func (s *layoutScanner) readColumns(element xml.StartElement) {
	first, _ := strconv.Atoi(findAttribute(element, "min"))
	last, _ := strconv.Atoi(findAttribute(element, "max"))
	isHidden, _ := strconv.ParseBool(findAttribute(element, "hidden"))
	for column := max(first, 1); column <= min(last, MaxColumns); column++ {
		s.isHidden[column-1] = isHidden || findAttribute(element, "width") == "0"
	}
}

func (s *layoutScanner) readText(text xml.CharData) {
	if s.isInValue {
		s.hasValue = true
	}
	if s.isInValue && s.cellType == cellTypeSharedString {
		index, err := strconv.Atoi(strings.TrimSpace(string(text)))
		if err != nil || index < 0 || index >= s.sharedStrings {
			s.info.problem = damagedCell
		}
	}
	if !s.isInFormula {
		return
	}
	if m := linkFormulaPattern.FindSubmatch(text); m != nil {
		cell := cellRange{top: s.row, bottom: s.row, left: s.column, right: s.column}
		s.links = append(s.links, link{cellRange: cell, target: string(m[1])})
	}
}

func (s *layoutScanner) endElement(element xml.EndElement) error {
	s.depth--
	s.isInFormula = false
	s.isInValue = false
	if len(s.links) > maxLinks {
		return fmt.Errorf("the sheet has more than the limit of %d links; save it as CSV", maxLinks)
	}
	if element.Name.Local != "c" {
		return nil
	}
	if !s.hasValue && !s.hasFormula {
		return nil // A cell that has only a style may be in any column.
	}
	if s.column >= MaxColumns {
		return newColumnLimitError(s.row, s.column)
	}
	switch {
	case s.cellType == cellTypeError:
		s.info.problem = "the cell has a formula error; fix the formula"
	case !s.hasValue && s.cellType != cellTypeFormulaString: // A text result can be empty.
		s.info.problem = "the formula has no stored result; open the workbook in a spreadsheet program and save it"
	}
	if s.info.problem != "" {
		s.widths[s.row] = s.column + 1
	}
	if s.info != (cellInfo{}) {
		s.cells[position{s.row, s.column}] = s.info
	}
	return nil
}

func findAttribute(element xml.StartElement, name string) string {
	for _, attribute := range element.Attr {
		if attribute.Name.Local == name {
			return attribute.Value
		}
	}
	return ""
}

// applyMerges copies the value of each merged cell to the other rows that it spans, as in one owner for several tasks.
func (l layout) applyMerges(rows []Row) error {
	visitedCells := 0
	for _, m := range l.merges {
		top, found := findRow(rows, m.top)
		if !found || rows[top].Cell(m.left).IsEmpty() {
			continue
		}
		if m.right > m.left {
			rows[top].hasWideCell = true
		}
		for i := top + 1; i < len(rows) && rows[i].Number <= m.bottom; i++ {
			missing := max(m.left+1-len(rows[i].Cells), 0)
			visitedCells += 1 + missing
			if visitedCells > MaxCells {
				return errors.New("the merged cells span more cells than the limit allows; unmerge them")
			}
			rows[i].Cells = append(rows[i].Cells, make([]Cell, missing)...)
			rows[i].Cells[m.left] = rows[top].Cells[m.left]
		}
	}
	return nil
}
