// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

// workbook is an open xlsx file.
type workbook struct {
	file  *excelize.File
	parts archive
	// epoch is the day from which the workbook counts dates.
	epoch time.Time
	// formats has the kind of each cell format.
	formats       []formatKind
	sharedStrings int
}

// sheet identifies a sheet of a workbook.
type sheet struct {
	name, id string
	isHidden bool
}

// readWorkbook reads an xlsx file.
func readWorkbook(data []byte, options Options) (t *Table, err error) {
	defer func() {
		// excelize panics on some malformed workbooks.
		if cause := recover(); cause != nil {
			t = nil
			err = newDamagedError(fmt.Errorf("%v", cause))
		}
	}()
	w := &workbook{epoch: time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)}
	w.parts, err = readArchive(data)
	if err != nil {
		return nil, err
	}
	// With equal limits, excelize writes no temporary files.
	w.file, err = excelize.OpenReader(bytes.NewReader(data),
		excelize.Options{UnzipSizeLimit: MaxExpandedSize, UnzipXMLSizeLimit: MaxExpandedSize, ShortDatePattern: "yyyy-mm-dd"})
	if err != nil {
		return nil, newDamagedError(err)
	}
	defer func() { _ = w.file.Close() }()
	if properties := w.file.WorkBook.WorkbookPr; properties != nil && properties.Date1904 {
		w.epoch = time.Date(1904, time.January, 1, 0, 0, 0, 0, time.UTC)
	}
	w.formats = w.classifyFormats()
	w.sharedStrings = len(sharedString.FindAllIndex(w.parts["xl/sharedstrings.xml"], -1))
	w.removeEmptyStyles()
	return w.readTable(options)
}

var sharedString = regexp.MustCompile(`<(?:\w+:)?si[\s/>]`)

// emptyStyle matches an attribute that some exporters write, and for which excelize drops the cell.
var emptyStyle = regexp.MustCompile(`(<(?:\w+:)?c\s[^<>]*?)\bs=(?:""|'')`)

func (w *workbook) removeEmptyStyles() {
	w.file.Pkg.Range(func(name, value any) bool {
		content, _ := value.([]byte)
		if bytes.Contains(content, []byte(` s=""`)) || bytes.Contains(content, []byte(` s=''`)) {
			w.file.Pkg.Store(name, emptyStyle.ReplaceAll(content, []byte("$1")))
		}
		return true
	})
}

func (w *workbook) readTable(options Options) (*Table, error) {
	var sheets []sheet
	for _, s := range w.file.WorkBook.Sheets.Sheet {
		sheets = append(sheets, sheet{name: s.Name, id: s.ID, isHidden: s.State != "" && s.State != "visible"})
	}
	chosen, err := w.chooseSheet(sheets, options)
	if err != nil {
		return nil, err
	}
	rows, l, err := w.readSheet(chosen, excelize.TotalRows)
	if err != nil {
		return nil, fmt.Errorf("sheet %s: %w", Quote(chosen.name), err)
	}
	t, err := newTable(rows, options.ScoreHeader)
	if err != nil {
		return nil, fmt.Errorf("sheet %s: %w", Quote(chosen.name), err)
	}
	t.Sheet = chosen.name
	t.IsHidden = l.isHidden
	others := slices.DeleteFunc(sheets, func(s sheet) bool { return s == chosen })
	if len(others) > 0 && options.Sheet == "" {
		t.Notes = append(t.Notes, "skipped the other sheets: "+quoteNames(others))
	}
	return t, nil
}

// chooseSheet returns the requested sheet, or else the only visible one that has a table.
func (w *workbook) chooseSheet(sheets []sheet, options Options) (sheet, error) {
	if options.Sheet != "" {
		wanted := cleanText(options.Sheet)
		at := slices.IndexFunc(sheets, func(s sheet) bool { return strings.EqualFold(cleanText(s.name), wanted) })
		if at < 0 {
			return sheet{}, fmt.Errorf("the workbook has no sheet %s; use --sheet with one of %s", Quote(options.Sheet), quoteNames(sheets))
		}
		return sheets[at], nil
	}
	switch {
	case len(sheets) == 0:
		return sheet{}, newDamagedError(errors.New("it has no sheets"))
	case len(sheets) == 1:
		return sheets[0], nil
	case len(sheets) > maxSheets:
		return sheet{}, fmt.Errorf("the workbook has more than %d sheets; choose one with --sheet", maxSheets)
	}
	var best []sheet
	bestRank := rankUnused
	for _, s := range sheets {
		switch rank := w.rankSheet(s, options.ScoreHeader); {
		case rank > bestRank:
			best = []sheet{s}
			bestRank = rank
		case rank == bestRank:
			best = append(best, s)
		}
	}
	if len(best) > 1 && bestRank > rankUnused {
		return sheet{}, fmt.Errorf("the workbook has several sheets with data; use --sheet with one of %s", quoteNames(best))
	}
	return best[0], nil
}

// maxSheets is the number of sheets that are searched for a table.
const maxSheets = 64

// The ranks of sheets, from the least to the most likely to have the table.
const (
	// rankUnused is for a hidden or empty sheet.
	rankUnused = iota
	rankNoHeader
	// rankOneKnownColumn is lower than rankTable, because a single known word can be the heading of a cover sheet.
	rankOneKnownColumn
	rankTable
)

func (w *workbook) rankSheet(s sheet, scoreHeader func(Row) int) int {
	if s.isHidden {
		return rankUnused
	}
	rows, _, err := w.readSheet(s, maxHeaderRows)
	if err != nil {
		return rankTable // The sheet may have the table. The error is reported if it is chosen.
	}
	if len(rows) == 0 {
		return rankUnused
	}
	switch _, score := findHeader(rows, scoreHeader); score {
	case 0:
		return rankNoHeader
	case 1:
		return rankOneKnownColumn
	}
	return rankTable
}

func quoteNames(sheets []sheet) string {
	var names []string
	for _, s := range sheets {
		names = append(names, s.name)
	}
	return quoteAll(names)
}

// readSheet returns up to limit non-empty rows.
func (w *workbook) readSheet(s sheet, limit int) ([]Row, layout, error) {
	name, err := w.parts.findSheet(s.id)
	if err != nil {
		return nil, layout{}, err
	}
	l, err := scanLayout(w.parts[name], w.sharedStrings)
	if err != nil {
		return nil, layout{}, err
	}
	rows, err := w.readRows(s, &l, limit)
	if err != nil {
		return nil, layout{}, err
	}
	// Missing or damaged relationships matter only to a link column, whose cells then report their own errors.
	targets, _ := w.parts.readRelationships(name)
	if err := l.applyLinks(rows, targets); err != nil {
		return nil, layout{}, err
	}
	// This comes last, so that the copies of a merged cell have its link.
	if err := l.applyMerges(rows); err != nil {
		return nil, layout{}, err
	}
	return rows, l, nil
}

// readRows reads a sheet both with and without number formats, because text is needed as users see it, and a formatted date
// can be ambiguous or lack its year.
func (w *workbook) readRows(s sheet, l *layout, limit int) ([]Row, error) {
	shown, shownErr := w.file.Rows(s.name)
	stored, storedErr := w.file.Rows(s.name)
	if err := cmp.Or(shownErr, storedErr); err != nil {
		return nil, newDamagedError(err)
	}
	var c collector
	for number := 1; number <= excelize.TotalRows && len(c.rows) < limit; number++ {
		if !shown.Next() || !stored.Next() {
			break
		}
		row := Row{Number: number, isHidden: shown.GetRowOpts().Hidden}
		texts, shownErr := shown.Columns()
		values, storedErr := stored.Columns(excelize.Options{RawCellValue: true})
		if err := cmp.Or(shownErr, storedErr); err != nil {
			return nil, newDamagedError(err)
		}
		width := max(len(texts), len(values), l.widths[number])
		row.Cells = make([]Cell, width)
		texts = append(texts, make([]string, width-len(texts))...)
		values = append(values, make([]string, width-len(values))...)
		for i := range row.Cells {
			row.Cells[i] = w.newCell(texts[i], values[i], l.cells[position{number, i}])
		}
		if err := c.add(row); err != nil {
			return nil, err
		}
	}
	return c.rows, nil
}
