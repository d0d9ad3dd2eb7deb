// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

var (
	// clockPattern matches a text that starts with a time of day, such as 07:30 or 5pm.
	clockPattern  = regexp.MustCompile(`(?i)^\d\d?(:\d\d| ?[ap]m)`)
	allDayPattern = regexp.MustCompile(`(?i)^all[ -]day$`)
)

// hasOnlyTimes reports whether a column has times of day and no dates.
func hasOnlyTimes(rows []spreadsheet.Row, column int) bool {
	isTime := func(row spreadsheet.Row) bool { return clockPattern.MatchString(row.Cell(column).Text) }
	isOtherDate := func(row spreadsheet.Row) bool { return !isTime(row) && isDate(row.Cell(column)) }
	return slices.ContainsFunc(rows, isTime) && !slices.ContainsFunc(rows, isOtherDate)
}

// separateTimeColumn takes the time of day out of the columns that compete for the due date, such as "Due date" and "Due time", or
// that the user has joined with +.
func separateTimeColumn(table *spreadsheet.Table, candidates map[Field][]int) {
	found := candidates[FieldDue]
	if len(found) < 2 {
		return
	}
	at := slices.IndexFunc(found, func(column int) bool { return hasOnlyTimes(table.Rows, column) })
	if at < 0 {
		return
	}
	if candidates[FieldTime] == nil {
		candidates[FieldTime] = []int{found[at]}
	}
	candidates[FieldDue] = slices.Delete(found, at, at+1)
}

// findTimeColumn looks for the time of day of the due column: "End time" for "End date", or else "Time". It fails if that can as
// well belong to another date.
func (c columns) findTimeColumn(table *spreadsheet.Table) error {
	dueName := extractHeaderName(c.readHeader(FieldDue))
	if column := c.findUnused(strings.TrimSuffix(dueName, "date") + "time"); hasOnlyTimes(table.Rows, column) {
		c.index[FieldTime] = column
		return nil
	}
	column := c.findUnused("time")
	if !hasValues(table.Rows, column) {
		return nil
	}
	due := c.index[FieldDue]
	if column != due+1 {
		if hasDates(table.Rows, column-1) {
			return nil // It belongs to the date that it follows.
		}
		for other := range c.header.Cells {
			if other != due && other != column && hasDates(table.Rows, other) {
				return fmt.Errorf("row %d: %s can belong to %s or to %s; read it with %s, or ignore it with %s", c.header.Number,
					c.describe(column), c.describe(due), c.describe(other),
					formatColumnFlag(FieldTime, c.header.Cell(column).Text), formatColumnFlag(FieldTime, ""))
			}
		}
	}
	c.index[FieldTime] = column
	return nil
}

// addTime returns a due cell with the time of day that its row has in another column.
func (c columns) addTime(due spreadsheet.Cell, row spreadsheet.Row) spreadsheet.Cell {
	clock := c.readCell(row, FieldTime)
	if placeholderPattern.MatchString(clock.Text) || allDayPattern.MatchString(clock.Text) {
		return due // The pattern matches an empty cell too.
	}
	day := newDateCell(due)
	if day.text == "" || due.Problem != "" || isPlainNumber(due) {
		return due
	}
	remedy := " in " + c.describe(c.index[FieldTime]) + "; correct it, or ignore that column with " + formatColumnFlag(FieldTime, "")
	_, clockErr := parseDue("2006-01-02 "+clock.Text, time.UTC, 0)
	switch {
	case !clockPattern.MatchString(clock.Text) || errors.Is(clockErr, errNotADate):
		due.Problem = spreadsheet.Quote(clock.Text) + " is no time of day such as 14:30" + remedy
	case !day.hasTimeOfDay():
		return spreadsheet.Cell{Text: day.text + " " + clock.Text}
	case !strings.Contains(day.text, clock.Text):
		due.Problem = "the row has a second time of day" + remedy
	}
	return due
}
