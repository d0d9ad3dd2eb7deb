// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package workbook writes a report as an xlsx file. It is not part of package report, so that the manager does not link the library.
package workbook

import (
	"errors"
	"io"
	"strconv"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// ContentType is the media type of a workbook.
const ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

const (
	deadlinesSheet = "Deadlines"
	earlierSheet   = "Overdue from earlier periods"
	// columnWidth fits a date with its time.
	columnWidth = 20
)

// numberFormats are the same in every locale. "@" keeps text as text, also if a user edits the cell.
var numberFormats = map[report.CellType]string{
	report.CellText: "@", report.CellNumber: "0", report.CellDay: "yyyy-mm-dd", report.CellTime: "yyyy-mm-dd hh:mm",
}

// writer is a workbook with the IDs of its styles.
type writer struct {
	file        *excelize.File
	headerStyle int
	cellStyles  map[report.CellType]int
}

// Write writes a sheet with one row per deadline, and another for those that were still overdue from earlier periods.
func Write(r *report.Report, out io.Writer) (err error) {
	w := &writer{file: excelize.NewFile(), cellStyles: map[report.CellType]int{}}
	defer func() { err = errors.Join(err, w.file.Close()) }()
	if err := w.addStyles(); err != nil {
		return err
	}
	if err := w.file.SetSheetName(w.file.GetSheetName(0), deadlinesSheet); err != nil {
		return err
	}
	if err := w.addSheet(deadlinesSheet, r, r.Items); err != nil {
		return err
	}
	if len(r.EarlierOverdue) > 0 {
		if err := w.addSheet(earlierSheet, r, r.EarlierOverdue); err != nil {
			return err
		}
	}
	return w.file.Write(out)
}

func (w *writer) addStyles() (err error) {
	for cellType := range report.CellType(len(numberFormats)) {
		w.cellStyles[cellType], err = w.file.NewStyle(&excelize.Style{CustomNumFmt: new(numberFormats[cellType])})
		if err != nil {
			return err
		}
	}
	w.headerStyle, err = w.file.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}})
	return err
}

func (w *writer) addSheet(name string, r *report.Report, items []report.Item) error {
	if _, err := w.file.NewSheet(name); err != nil { // It keeps a sheet that exists.
		return err
	}
	lastCell, err := excelize.CoordinatesToCellName(len(report.Columns), 1+report.CountRows(items))
	if err != nil {
		return err
	}
	// A stream starts with the dimension, and some readers stop at it.
	if err := w.file.SetSheetDimension(name, "A1:"+lastCell); err != nil {
		return err
	}
	sheet, err := w.file.NewStreamWriter(name)
	if err != nil {
		return err
	}
	if err := w.addHeader(sheet); err != nil {
		return err
	}
	values := make([]any, len(report.Columns))
	number := 1
	for cells := range r.Table(items) {
		for i, cell := range cells {
			values[i] = w.convert(cell)
		}
		number++
		if err := sheet.SetRow("A"+strconv.Itoa(number), values); err != nil {
			return err
		}
	}
	if err := w.file.AutoFilter(name, "A1:"+lastCell, nil); err != nil {
		return err
	}
	return sheet.Flush()
}

func (w *writer) addHeader(sheet *excelize.StreamWriter) error {
	if err := sheet.SetColWidth(1, len(report.Columns), columnWidth); err != nil {
		return err
	}
	if err := sheet.SetPanes(&excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}); err != nil {
		return err
	}
	var header []any
	for _, column := range report.Columns {
		header = append(header, excelize.Cell{StyleID: w.headerStyle, Value: column})
	}
	return sheet.SetRow("A1", header)
}

// convert returns the value of a cell for the library, or nil if the cell is empty.
func (w *writer) convert(cell report.Cell) any {
	if cell.Text == "" {
		return nil
	}
	var value any
	var err error
	switch cell.Type {
	case report.CellText:
		value = apiutil.ShortenBytes(cell.Text, excelize.TotalCellChars) // The library would cut it without an ellipsis.
	case report.CellNumber:
		value, err = strconv.Atoi(cell.Text)
	case report.CellDay:
		value, err = time.Parse(time.DateOnly, cell.Text)
	case report.CellTime:
		value, err = time.Parse(time.DateTime, cell.Text)
	}
	if err != nil {
		return w.convert(report.Cell{Text: cell.Text}) // East of UTC, the last second of 9999 is in a year that no workbook has.
	}
	return excelize.Cell{StyleID: w.cellStyles[cell.Type], Value: value}
}
