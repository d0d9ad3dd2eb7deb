// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// DateOrder is the order of day, month and year in a date such as 01/02/27.
type DateOrder string

// The orders that are in use.
const (
	DayFirst   DateOrder = "DMY"
	MonthFirst DateOrder = "MDY"
	YearFirst  DateOrder = "YMD"
)

var dateOrders = []DateOrder{DayFirst, MonthFirst, YearFirst}

// ParseDateOrder parses DMY, MDY or YMD, or a pattern such as dd/mm/yyyy. An empty text gives an empty order.
func ParseDateOrder(text string) (DateOrder, error) {
	letters := slices.DeleteFunc([]byte(strings.ToUpper(text)), func(b byte) bool { return b < 'A' || b > 'Z' })
	order := DateOrder(slices.Compact(letters))
	if text != "" && !slices.Contains(dateOrders, order) {
		return "", fmt.Errorf("invalid --date-format value %q: must be DMY, MDY or YMD", text)
	}
	return order, nil
}

var (
	// shortDatePattern matches a date whose meaning can depend on the order: a weekday, three parts, and the time.
	shortDatePattern = regexp.MustCompile(`(?i)^((?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? )?` +
		`(\d\d?|[a-z]{3,9})([-/., ]+)(\d\d?|[a-z]{3,9})[-/., ]+(\d{4}|\d\d)\.?((?:[, ]|T\d).*)?$`)
	midnightPattern    = regexp.MustCompile(`(?i)[ T,]+(0?0:00(:00([.,]0+)?)?|12:00(:00)? ?AM)$`)
	plainNumberPattern = regexp.MustCompile(`^\d{5}([.,]\d+)?$`)
	numberPattern      = regexp.MustCompile(`^\d{1,6}([.,]\d+)?$`)
	// placeholderPattern matches what users write in place of a date that does not exist.
	placeholderPattern = regexp.MustCompile(`(?i)^(\p{Pd}*|n/?a|none|never|null|false|tb[acd]|perpetual|unlimited|` +
		`no[ _](expiry|expiration|information)|not[ _](supported|applicable))$`)
)

// dateCell is the due date of a row.
type dateCell struct {
	// text is empty if the row has no date.
	text string
	// style identifies the dates that are written alike, and so have the same order. It is empty if text has one meaning.
	style string
	// readings has text with the year first, for each order that gives a valid date.
	readings map[DateOrder]string
	// isMidnight is set if the cell shows the time 00:00, which text lacks.
	isMidnight bool
}

func newDateCell(cell spreadsheet.Cell) dateCell {
	text := strings.Join(strings.Fields(strings.TrimPrefix(cmp.Or(cell.Date, cell.Text), "'")), " ")
	if placeholderPattern.MatchString(text) {
		return dateCell{}
	}
	// Spreadsheets store a day as its midnight, and many exports write it so.
	d := dateCell{text: midnightPattern.ReplaceAllString(text, ""), isMidnight: midnightPattern.MatchString(cell.Text)}
	m := shortDatePattern.FindStringSubmatch(d.text)
	if m == nil {
		return d
	}
	parts, isShortYear := []string{m[2], m[4], m[5]}, len(m[5]) == 2
	hasMonthName := strings.ContainsFunc(m[2]+m[4], unicode.IsLetter)
	if hasMonthName && !isShortYear {
		return d
	}
	if d.style, d.readings = "1"+m[3]+"1", map[DateOrder]string{}; hasMonthName {
		d.style = "1" + m[3] + "Jan"
	}
	for _, order := range dateOrders {
		pick := func(letter string) string { return parts[strings.Index(string(order), letter)] }
		if day, ok := formatDay(pick("Y"), pick("M"), pick("D")); ok {
			d.readings[order] = m[1] + day + m[6]
		}
	}
	return d
}

// isDate reports whether a cell is a date in any order of day, month and year.
func isDate(cell spreadsheet.Cell) bool {
	d := newDateCell(cell)
	_, err := parseDue(d.text, time.UTC, 0)
	return len(d.readings) > 0 || err == nil
}

// isPlainNumber reports whether a workbook's cell counts as a date although it has no date format.
func isPlainNumber(cell spreadsheet.Cell) bool {
	return cell.Date != "" && plainNumberPattern.MatchString(cell.Text)
}

// isUsable reports whether a cell is meant as a date, even if an ambiguous or impossible one.
func (d dateCell) isUsable() bool {
	_, err := parseDue(d.text, time.UTC, 0)
	return d.style != "" || (d.text != "" && !errors.Is(err, errNumber) && !errors.Is(err, errNotADate))
}

// findOrders returns the orders in which a cell is on the day of a time that starts with 2006-01-02. It returns all of them for a cell
// that has only this meaning.
func (d dateCell) findOrders(local string) []DateOrder {
	return slices.DeleteFunc(slices.Clone(dateOrders), func(order DateOrder) bool {
		day, ok := d.readDay(order)
		return !ok || !strings.HasPrefix(local, day)
	})
}

// listDays returns the distinct days that a cell can mean.
func (d dateCell) listDays() []string {
	var days []string
	for _, order := range dateOrders {
		if day, ok := d.readDay(order); ok && !slices.Contains(days, day) {
			days = append(days, day)
		}
	}
	return days
}

// readDay returns the day of a cell as 2006-01-02, if it is a date in an order.
func (d dateCell) readDay(order DateOrder) (day string, ok bool) {
	text := d.text
	if d.style != "" {
		text = d.readings[order]
	}
	at, err := parseDue(text, time.UTC, 0)
	return at.UTC().Format(time.DateOnly), err == nil
}

// extractDay returns the day of a local time.
func extractDay(local string) string {
	day, _, _ := strings.Cut(local, " ")
	return day
}

// formatDay returns a date as 2006-01-02. A two-digit year is in this century.
func formatDay(year, month, day string) (text string, ok bool) {
	if len(year) == 2 {
		year = "20" + year
	}
	if strings.EqualFold(month, "Sept") {
		month = "Sep"
	}
	for _, layout := range []string{"2006 1 2", "2006 Jan 2", "2006 January 2"} {
		if at, err := time.Parse(layout, year+" "+month+" "+day); err == nil {
			return at.Format(time.DateOnly), true
		}
	}
	return "", false
}

// dateColumn decides the order of the dates in a column.
type dateColumn struct {
	// chosen is the order that the user specified, or empty. chosenBy names where, with the remedy for a date that does not fit.
	chosen   DateOrder
	chosenBy string
	// earlier has the order of each style in earlier runs.
	earlier map[string]DateOrder
	// zone is the time zone in the header, or nil.
	zone *time.Location
	// orders has, for each style, the orders that fit all of its dates.
	orders map[string][]DateOrder
	// inferred lists the orders that other rows decided for an ambiguous date.
	inferred []DateOrder
}

func newDateColumn(cells []dateCell, chosen DateOrder, now time.Time) *dateColumn {
	// A deadline that passed this long ago is implausible.
	const staleYears = 5
	c := &dateColumn{chosen: chosen, chosenBy: "--date-format " + string(chosen), orders: map[string][]DateOrder{}}
	stale := map[string]map[DateOrder]bool{}
	for _, cell := range cells {
		if len(cell.readings) == 0 {
			continue
		}
		if stale[cell.style] == nil {
			c.orders[cell.style], stale[cell.style] = slices.Clone(dateOrders), map[DateOrder]bool{}
		}
		c.orders[cell.style] = slices.DeleteFunc(c.orders[cell.style], func(o DateOrder) bool { return cell.readings[o] == "" })
		for order, text := range cell.readings {
			at, _, err := datetime.Parse(text, time.UTC)
			stale[cell.style][order] = stale[cell.style][order] || (err == nil && at.Year() < now.Year()-staleYears)
		}
	}
	// Every day of a month is also a two-digit year, so no date can disprove that the year comes first. It is ruled out if it
	// gives an implausible date and another order gives none.
	for style, orders := range c.orders {
		if stale[style][YearFirst] && slices.ContainsFunc(orders, func(o DateOrder) bool { return !stale[style][o] }) {
			c.orders[style] = slices.DeleteFunc(orders, func(o DateOrder) bool { return o == YearFirst })
		}
	}
	return c
}

// resolve returns a date in a form that has one meaning, and the order in which it was read if that is certain. own is the order in
// which an earlier run read the cell's row, if any.
func (c *dateColumn) resolve(cell dateCell, own DateOrder) (string, DateOrder, error) {
	switch order := cmp.Or(c.chosen, own, c.earlier[cell.style]); {
	case cell.style == "":
		return cell.text, "", nil
	case len(cell.readings) == 0:
		return "", "", errors.New("no such date exists; check the day and the month")
	case cell.readings[order] != "":
		return cell.readings[order], order, nil
	case c.chosen != "":
		return "", "", fmt.Errorf("the date does not fit %s", c.chosenBy)
	case order != "":
		return "", "", fmt.Errorf("the date does not fit %s, the order of an earlier run; fix the cell, or use --date-format if all dates "+
			"have another order", order)
	}
	orders := c.listPossibleOrders(cell.style)
	texts, choices := cell.listReadings(orders)
	if len(texts) > 1 {
		return "", "", fmt.Errorf("the date is ambiguous; use --date-format %s", strings.Join(choices, " or "))
	}
	if all, _ := cell.listReadings(dateOrders); len(all) > 1 && !slices.Contains(c.inferred, orders[0]) {
		c.inferred = append(c.inferred, orders[0])
	}
	if len(orders) > 1 {
		return texts[0], "", nil
	}
	return texts[0], orders[0], nil
}

// listPossibleOrders returns the orders that the dates of a style have not ruled out.
func (c *dateColumn) listPossibleOrders(style string) []DateOrder {
	if len(c.orders[style]) == 0 {
		return dateOrders // The rows contradict each other, so they prove nothing.
	}
	return c.orders[style]
}

// listReadings returns the distinct dates that orders give, and a description of each.
func (d dateCell) listReadings(orders []DateOrder) (texts, choices []string) {
	for _, order := range orders {
		if text := d.readings[order]; text != "" && !slices.Contains(texts, text) {
			texts, choices = append(texts, text), append(choices, fmt.Sprintf("%s for %s", order, spreadsheet.Quote(text)))
		}
	}
	return texts, choices
}

var (
	errNumber   = errors.New("the value is a number; format the column as dates and save the file again")
	errNotADate = errors.New("the value is not a date; use a date such as 2027-03-01 or 2027-03-01 09:00, or --skip-undated")
)

// parseDue parses a resolved date in a time zone. Unlike a flag, a cell cannot be relative, such as "monday" or 14d, because
// each run would move it.
func parseDue(text string, zone *time.Location, timeOfDay time.Duration) (time.Time, error) {
	at, _, err := datetime.Parse(text, zone)
	switch {
	case numberPattern.MatchString(text):
		return at, errNumber
	case errors.Is(err, datetime.ErrFormat):
		return at, errNotADate
	case err != nil:
		return at, err
	}
	return datetime.ParseFrom(text, at.In(zone), timeOfDay)
}
