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

// unknownOrder means that nothing states or proves an order.
const unknownOrder DateOrder = ""

var dateOrders = []DateOrder{DayFirst, MonthFirst, YearFirst}

// ParseDateOrder parses DMY, MDY or YMD, or a pattern such as dd/mm/yyyy. An empty text gives an empty order.
func ParseDateOrder(text string) (DateOrder, error) {
	upper := []byte(strings.ToUpper(text))
	letters := slices.DeleteFunc(upper, func(b byte) bool { return b < 'A' || b > 'Z' })
	order := DateOrder(slices.Compact(letters)) // DDMMYYYY becomes DMY.
	if text != "" && !slices.Contains(dateOrders, order) {
		return "", fmt.Errorf("invalid --date-format value %q: must be DMY, MDY or YMD", text)
	}
	return order, nil
}

var (
	// shortDatePattern matches a date whose meaning can depend on the order. Its groups are the weekday, the first part, the
	// separator, the second and third part, and the time.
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
	// style identifies the dates that are written alike, and so have the same order: "1/1" for 03/04/2027, or "1-Jan" for
	// 03-Apr-27. It is empty if text has one meaning.
	style string
	// readings has text with the year first, for each order that gives a valid date.
	readings map[DateOrder]string
	// isMidnight is set if the cell shows the time 00:00, which text lacks.
	isMidnight bool
}

func newDateCell(cell spreadsheet.Cell) dateCell {
	text := cmp.Or(cell.Date, cell.Text)
	text = collapseWhitespace(strings.TrimPrefix(text, "'"))
	if placeholderPattern.MatchString(text) {
		return dateCell{}
	}
	// Spreadsheets store a day as its midnight, and many exports write it so.
	d := dateCell{text: midnightPattern.ReplaceAllString(text, ""), isMidnight: midnightPattern.MatchString(cell.Text)}
	m := shortDatePattern.FindStringSubmatch(d.text)
	if m == nil {
		return d
	}
	weekday := m[1]
	separator := m[3]
	parts := []string{m[2], m[4], m[5]}
	clock := m[6]

	hasMonthName := strings.ContainsFunc(parts[0]+parts[1], unicode.IsLetter)
	isShortYear := len(parts[2]) == 2
	if hasMonthName && !isShortYear {
		return d // 3 Apr 2027 has one meaning, unlike 03-Apr-27.
	}
	d.style = "1" + separator + "1"
	if hasMonthName {
		d.style = "1" + separator + "Jan"
	}
	d.readings = map[DateOrder]string{}
	for _, order := range dateOrders {
		pick := func(letter string) string { return parts[strings.Index(string(order), letter)] }
		if day, ok := formatDay(pick("Y"), pick("M"), pick("D")); ok {
			d.readings[order] = weekday + day + clock
		}
	}
	return d
}

// isOrderDependent reports whether a cell is written like 03/04/27, which can be read only in a given order.
func (d dateCell) isOrderDependent() bool { return d.style != "" }

// hasMonthName reports whether an order-dependent cell is written like 03-Apr-27.
func (d dateCell) hasMonthName() bool { return strings.HasSuffix(d.style, "Jan") }

func (d dateCell) hasTimeOfDay() bool { return strings.Contains(d.text, ":") }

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
	if d.isOrderDependent() {
		return true
	}
	if d.text == "" {
		return false
	}
	_, err := parseDue(d.text, time.UTC, 0)
	return !errors.Is(err, errNumber) && !errors.Is(err, errNotADate)
}

// findOrders returns the orders in which a cell gives the day of a local time: DMY for 03/04/2027 and "2027-04-03 09:00:00". A
// cell with one meaning gives all orders or none.
func (d dateCell) findOrders(local string) []DateOrder {
	var orders []DateOrder
	for _, order := range dateOrders {
		if day, ok := d.readDay(order); ok && strings.HasPrefix(local, day) {
			orders = append(orders, order)
		}
	}
	return orders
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
	if d.isOrderDependent() {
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
	// stale marks, for each style, the orders that give such a deadline.
	stale := map[string]map[DateOrder]bool{}
	for _, cell := range cells {
		if len(cell.readings) == 0 {
			continue
		}
		if _, isSeen := c.orders[cell.style]; !isSeen {
			c.orders[cell.style] = slices.Clone(dateOrders)
			stale[cell.style] = map[DateOrder]bool{}
		}
		c.orders[cell.style] = slices.DeleteFunc(c.orders[cell.style], func(o DateOrder) bool { return cell.readings[o] == "" })
		for order, text := range cell.readings {
			at, _, err := datetime.Parse(text, time.UTC)
			if err == nil && at.Year() < now.Year()-staleYears {
				stale[cell.style][order] = true
			}
		}
	}
	// Every day of a month is also a two-digit year: 13/04/27 can be 2013-04-27. So no date can disprove that the year comes
	// first. That order is ruled out if it gives an implausible date and another order gives none.
	for style, orders := range c.orders {
		hasPlausibleOrder := slices.ContainsFunc(orders, func(o DateOrder) bool { return !stale[style][o] })
		if stale[style][YearFirst] && hasPlausibleOrder {
			c.orders[style] = slices.DeleteFunc(orders, func(o DateOrder) bool { return o == YearFirst })
		}
	}
	return c
}

// resolve returns a date in a form that has one meaning, and the order in which it was read if that is certain. own is the order in
// which an earlier run read the cell's row, if any.
func (c *dateColumn) resolve(cell dateCell, own DateOrder) (string, DateOrder, error) {
	if !cell.isOrderDependent() {
		return cell.text, unknownOrder, nil
	}
	if len(cell.readings) == 0 {
		return "", unknownOrder, errors.New("no such date exists; check the day and the month")
	}
	if order := cmp.Or(c.chosen, own, c.earlier[cell.style]); order != unknownOrder {
		if text := cell.readings[order]; text != "" {
			return text, order, nil
		}
		if c.chosen != unknownOrder {
			return "", unknownOrder, fmt.Errorf("the date does not fit %s", c.chosenBy)
		}
		return "", unknownOrder, fmt.Errorf("the date does not fit %s, the order of an earlier run; fix the cell, or use "+
			"--date-format if all dates have another order", order)
	}

	// Neither the user nor an earlier run gives an order, so the other dates of the column must decide.
	orders := c.listPossibleOrders(cell.style)
	texts, choices := cell.listReadings(orders)
	if len(texts) > 1 {
		return "", unknownOrder, fmt.Errorf("the date is ambiguous; use --date-format %s", strings.Join(choices, " or "))
	}
	allTexts, _ := cell.listReadings(dateOrders)
	isDecidedByOtherRows := len(allTexts) > 1
	if isDecidedByOtherRows && !slices.Contains(c.inferred, orders[0]) {
		c.inferred = append(c.inferred, orders[0])
	}
	if len(orders) > 1 {
		return texts[0], unknownOrder, nil // A date such as 04/04/2027 is certain, but its order is not.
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
			texts = append(texts, text)
			choices = append(choices, fmt.Sprintf("%s for %s", order, spreadsheet.Quote(text)))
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
	if numberPattern.MatchString(text) {
		return at, errNumber
	}
	if errors.Is(err, datetime.ErrFormat) {
		return at, errNotADate
	}
	if err != nil {
		return at, err
	}
	// Parse has shown that the date is not relative. ParseFrom also applies timeOfDay.
	return datetime.ParseFrom(text, at.In(zone), timeOfDay)
}
