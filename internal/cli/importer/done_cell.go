// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// For "no date", exports write the first or last day of their calendar, such as 1900-01-01, the Unix epoch or 9999-12-31.
const (
	firstRealDay = "1970-01-02"
	lastRealDay  = "9998-12-31"
)

// shortPlaceholders are the days that placeholders with two-digit years are read as, such as 1/1/70 and 30-Dec-99.
var shortPlaceholders = []string{"2069-12-31", "2070-01-01", "2099-12-30"}

var (
	digitsPattern = regexp.MustCompile(`\d+`)
	// zeroDatePattern matches 0000-00-00, and Excel's 1/0/1900 for an empty cell.
	zeroDatePattern = regexp.MustCompile(`^(0+[-/.]|\d+[-/.]0+[-/.]|1900[-/.]|\d+[-/.]\d+[-/.]000)`)
)

// trimRemark returns the day with which a cell starts, such as 2026-11-19 for "2026-11-19 by Ada". It returns a cell unchanged if
// all of it is a date, or if it does not start with one.
func trimRemark(cell spreadsheet.Cell) spreadsheet.Cell {
	if cell.Text == "" {
		return cell // Most rows are not done, and parsing their empty cells is slow.
	}
	if len(newDateCell(cell).listDays()) > 0 {
		return cell
	}
	const numbersPerDay = 3
	for _, number := range slices.Backward(digitsPattern.FindAllStringIndex(cell.Text, numbersPerDay)) {
		start := spreadsheet.Cell{Text: cell.Text[:number[1]]}
		if len(newDateCell(start).listDays()) > 0 {
			return start
		}
	}
	return cell
}

// isPlaceholderDate reports whether a cell has the form of a date, but stands for none.
func isPlaceholderDate(cell spreadsheet.Cell) bool {
	date := trimRemark(cell)
	if !isDate(date) {
		return zeroDatePattern.MatchString(cell.Text)
	}
	return slices.ContainsFunc(newDateCell(date).listDays(), func(day string) bool {
		return day < firstRealDay || day > lastRealDay || slices.Contains(shortPlaceholders, day)
	})
}

// doneCell is a row's cell for one of the doneFields.
type doneCell struct {
	spreadsheet.Cell

	// dates is usually the one date that the cell means. It has several if the order of day and month is unknown, and none if the
	// cell does not start with a valid date.
	dates []parsedDate
	// hasRemark is set if other text follows the date.
	hasRemark bool
	// planned has the local times of the dates that were entered in advance. A date that is in the future in one import stays
	// planned in later imports, because the item's record remembers it. Otherwise, the row would count as done as soon as the day
	// has passed, whether or not the work was done.
	planned []string
}

type doneCells map[Field]doneCell

func (p *parser) readDoneCells(entry *Entry) doneCells {
	cells := doneCells{}
	for field, column := range p.doneColumns {
		cell := doneCell{Cell: p.columns.readCell(entry.cells, field)}
		// Try the whole cell first. It may end with an abbreviation that only the import's time zone defines, such as IST.
		cell.dates = p.parseDoneDates(entry, column, newDateCell(cell.Cell))
		if day := trimRemark(cell.Cell); len(cell.dates) == 0 && day.Text != cell.Text {
			cell.hasRemark = true
			cell.dates = p.parseDoneDates(entry, column, newDateCell(day))
		}
		for _, date := range cell.dates {
			// Today's date is not in the future, even if the import runs before the default time of day.
			isInFuture := date.earliest().After(p.Now)
			wasInFuture := slices.Contains(entry.lastImport.PlannedDone, date.local)
			if isInFuture || wasInFuture {
				cell.planned = append(cell.planned, date.local)
			}
		}
		cells[field] = cell
	}
	return cells
}

// completionDate returns the date in the completed-at column, or else in the status column. It returns nil if neither cell has
// a valid, unambiguous date without a remark. A remark can change the meaning, as in "2026-11-19 to 21".
func (cells doneCells) completionDate() *parsedDate {
	for _, cell := range []doneCell{cells[FieldCompletedAt], cells[FieldStatus]} {
		if len(cell.dates) == 1 && !cell.hasRemark {
			return &cell.dates[0]
		}
	}
	return nil
}

func (p *parser) parseDoneDates(entry *Entry, column *dateColumn, cell dateCell) []parsedDate {
	if cell.text == "" {
		return nil
	}
	zone := cmp.Or(entry.dayZone, p.Zone)
	date, err := p.parseDate(column, cell, unknownOrder, zone)
	if err == nil {
		return []parsedDate{date}
	}
	// The column gave no usable order for this cell. Try each order that the other dates have not ruled out.
	var dates []parsedDate
	for _, order := range column.listPossibleOrders(cell.style) {
		date, err := p.parseDate(column, cell, order, zone)
		if err != nil {
			continue
		}
		if date.local == entry.lastImport.LocalDone {
			// The last import read the cell as this date. It knew the order, for example from --date-format.
			return []parsedDate{date}
		}
		dates = append(dates, date)
	}
	return dates
}

// earliest returns the time of a date, or the start of its day if the cell has no time of day.
func (d parsedDate) earliest() time.Time {
	if d.isDay {
		return d.day
	}
	return d.at.Time
}

// isLongBefore reports whether a date is more than maxDaysEarly calendar days before a due time. It is false if due is nil.
func (d parsedDate) isLongBefore(due *metav1.Time) bool {
	if due == nil {
		return false
	}
	// d.day is the start of a day, so it takes one more day to reach the end of the last day that is allowed.
	endOfLastDay := d.day.AddDate(0, 0, maxDaysEarly+1)
	return !due.Time.Before(endOfLastDay)
}
