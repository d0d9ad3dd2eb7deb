// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// dateColumn decides how the dates in a column are read: in which order of day, month and year, and in which time zone.
type dateColumn struct {
	// chosen is the order that the header or --date-format specifies, or unknownOrder. chosenBy names that source in the error
	// for a date that does not fit.
	chosen   DateOrder
	chosenBy string
	// earlierOrders has the order in which earlier runs read each dateCell.style.
	earlierOrders map[string]DateOrder
	// fittingOrders has, for each style, the orders that fit all of its dates.
	fittingOrders map[string][]DateOrder
	// notes reports the orders that inferDate chose for an ambiguous date.
	notes []string
	// zone is the time zone of the dates if a header states one, or nil. zoneName is its name in the column's own header.
	zone     *time.Location
	zoneName string
}

// newDateColumn finds out which orders of day, month and year fit the cells of a column. Each style, such as 03/04/2027 or
// 03.04.2027, is examined separately. flagOrder is the value of --date-format, or unknownOrder.
func newDateColumn(cells []dateCell, flagOrder DateOrder, now time.Time) *dateColumn {
	// A cell without readings, such as 2027-04-03 or the impossible 31/02/2027, says nothing about the order.
	evidence := filter(cells, func(cell dateCell) bool { return len(cell.readings) > 0 })
	fittingOrders := map[string][]DateOrder{}
	for style, cellsOfStyle := range groupBy(evidence, func(cell dateCell) string { return cell.style }) {
		fittingOrders[style] = findFittingOrders(cellsOfStyle, now)
	}
	return &dateColumn{chosen: flagOrder, chosenBy: "--date-format " + string(flagOrder), fittingOrders: fittingOrders}
}

// findFittingOrders returns the orders in which all cells are valid dates. For example, 13/04/2027 rules out MonthFirst.
func findFittingOrders(cells []dateCell, now time.Time) []DateOrder {
	fitting := filter(dateOrders, func(order DateOrder) bool {
		return !slices.ContainsFunc(cells, func(cell dateCell) bool { return cell.readings[order] == "" })
	})
	// YearFirst fits almost any column with two-digit years: 13/04/27 can be read as 2013-04-27. Such columns would always be
	// ambiguous. So drop YearFirst if it gives a deadline many years ago, while another order gives only plausible dates.
	isPlausible := func(order DateOrder) bool { return !hasImplausibleDate(cells, order, now) }
	if !isPlausible(YearFirst) && slices.ContainsFunc(fitting, isPlausible) {
		return slices.DeleteFunc(fitting, func(order DateOrder) bool { return order == YearFirst })
	}
	return fitting
}

// hasImplausibleDate reports whether reading the cells in an order gives a deadline that passed many years ago.
func hasImplausibleDate(cells []dateCell, order DateOrder, now time.Time) bool {
	const maxYearsAgo = 5
	return slices.ContainsFunc(cells, func(cell dateCell) bool {
		at, _, err := datetime.Parse(cell.readings[order], time.UTC)
		return err == nil && at.Year() < now.Year()-maxYearsAgo
	})
}

// resolve rewrites a cell such as 03/04/2027 to a text with one meaning, such as 2027-04-03. It also returns the order of day and
// month that it used, or unknownOrder if the order is not needed or not certain.
//
// The order comes from the first of these sources that has one:
//  1. The header or --date-format.
//  2. rowOrder, in which an earlier import read this row.
//  3. The order in which earlier imports read the column.
//  4. The other dates of the column.
func (c *dateColumn) resolve(cell dateCell, rowOrder DateOrder) (string, DateOrder, error) {
	if !cell.isOrderDependent() {
		return cell.text, unknownOrder, nil
	}
	if len(cell.readings) == 0 {
		return "", unknownOrder, errors.New("no such date exists; check the day and the month")
	}
	order := cmp.Or(c.chosen, rowOrder, c.earlierOrders[cell.style])
	if order == unknownOrder {
		return c.inferDate(cell)
	}
	if text := cell.readings[order]; text != "" {
		return text, order, nil
	}
	if c.chosen != unknownOrder {
		return "", unknownOrder, fmt.Errorf("the date does not fit %s", c.chosenBy)
	}
	return "", unknownOrder, fmt.Errorf("the date does not fit %s, the order of an earlier run; fix the cell, or use "+
		"--date-format if all dates have another order", order)
}

// inferDate is the last step of resolve, and has the same results. It infers the order from the other dates of the column: if one
// of them is 13/04/2027, the day comes first, so 03/04/2027 means 3 April.
func (c *dateColumn) inferDate(cell dateCell) (string, DateOrder, error) {
	possibleOrders := c.listPossibleOrders(cell.style)
	dates, descriptions := cell.listReadings(possibleOrders)
	if len(dates) > 1 {
		return "", unknownOrder, fmt.Errorf("the date is ambiguous; use --date-format %s", strings.Join(descriptions, " or "))
	}
	// Exactly one date is left. resolve has checked that the cell has a reading, and an order that fits the column fits this cell.
	order := possibleOrders[0]

	// If the cell alone would be ambiguous, remember the order, so that the preview can show what was assumed.
	datesInAnyOrder, _ := cell.listReadings(dateOrders)
	isDecidedByOtherRows := len(datesInAnyOrder) > 1
	note := "read ambiguous dates as " + string(order) + ", which fits all rows; to change that, use --date-format"
	if isDecidedByOtherRows && !slices.Contains(c.notes, note) {
		c.notes = append(c.notes, note)
	}

	if len(possibleOrders) > 1 {
		return dates[0], unknownOrder, nil // A date such as 04/04/2027 is certain, but its order is not.
	}
	return dates[0], order, nil
}

// listPossibleOrders returns the orders that the dates of a style have not ruled out.
func (c *dateColumn) listPossibleOrders(style string) []DateOrder {
	if len(c.fittingOrders[style]) == 0 {
		return dateOrders // The rows contradict each other, so they prove nothing.
	}
	return c.fittingOrders[style]
}

// listReadings returns the distinct dates that a cell means in the given orders. For each date, it also returns a description for
// an error message, such as `DMY for "2027-04-03"`.
func (d dateCell) listReadings(orders []DateOrder) (dates, descriptions []string) {
	for _, order := range orders {
		if text := d.readings[order]; text != "" && !slices.Contains(dates, text) {
			dates = append(dates, text)
			descriptions = append(descriptions, fmt.Sprintf("%s for %s", order, spreadsheet.Quote(text)))
		}
	}
	return dates, descriptions
}
