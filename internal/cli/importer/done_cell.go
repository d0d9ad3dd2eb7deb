// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"
	"slices"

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
