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
)

// dateCell is a cell that may have a date, before the order of day, month and year is known.
type dateCell struct {
	// text is empty if the cell is empty or has a placeholder such as n/a.
	text string
	// style identifies the dates that are written alike, and so have the same order: "1/1" for 03/04/2027, or "1-Jan" for
	// 03-Apr-27. It is empty if text has one meaning.
	style string
	// readings has the meaning of text in each order that gives a valid date. For 03/04/2027, it has 2027-04-03 for DayFirst and
	// 2027-03-04 for MonthFirst.
	readings map[DateOrder]string
	// isMidnight is set if the cell shows the time 00:00. That time is removed from text.
	isMidnight bool
}

// newDateCell normalizes the text of a cell, and finds its meanings if they depend on the order of day, month and year.
func newDateCell(cell spreadsheet.Cell) dateCell {
	// Prefer the date that a workbook stores, because the text that it shows can lack a part such as the year.
	text := cmp.Or(cell.Date, cell.Text)
	text = strings.TrimPrefix(text, "'") // In a spreadsheet, a leading apostrophe marks a value as text.
	text = collapseWhitespace(text)
	if placeholderPattern.MatchString(text) {
		return dateCell{}
	}
	// Many exports write a plain day as "2027-04-03 00:00". Remove that time, so that the default time of day applies.
	text = midnightPattern.ReplaceAllString(text, "")
	style, readings := findReadings(text)
	// isMidnight depends on the text that is shown, because a workbook stores a plain day with the time 00:00 too.
	return dateCell{text: text, style: style, readings: readings, isMidnight: midnightPattern.MatchString(cell.Text)}
}

// findReadings returns the meanings of a date such as 03/04/2027: 2027-04-03 for DayFirst, and 2027-03-04 for MonthFirst. It
// omits an order that gives no valid date. style names the notation with placeholders, such as "1/1" for this date or "1-Jan" for
// 03-Apr-27. Both results are empty if the text needs no order, like 2027-04-03.
func findReadings(text string) (style string, readings map[DateOrder]string) {
	match := shortDatePattern.FindStringSubmatch(text)
	if match == nil {
		return "", nil
	}
	weekday := match[1]
	separator := match[3]
	parts := []string{match[2], match[4], match[5]}
	clock := match[6]

	hasMonthName := strings.ContainsFunc(parts[0]+parts[1], unicode.IsLetter)
	isShortYear := len(parts[2]) == 2
	if hasMonthName && !isShortYear {
		return "", nil // 3 Apr 2027 has one meaning, unlike 03-Apr-27.
	}
	readings = map[DateOrder]string{}
	for _, order := range dateOrders {
		// The letters of an order give the positions: in DMY, the year is the third part.
		year := parts[strings.Index(string(order), "Y")]
		month := parts[strings.Index(string(order), "M")]
		day := parts[strings.Index(string(order), "D")]
		if date, ok := formatDay(year, month, day); ok {
			readings[order] = weekday + date + clock
		}
	}
	if hasMonthName {
		return "1" + separator + "Jan", readings
	}
	return "1" + separator + "1", readings
}

// isOrderDependent reports whether a cell is written like 03/04/27, which can be read only in a given order.
func (d dateCell) isOrderDependent() bool { return d.style != "" }

func (d dateCell) hasTimeOfDay() bool { return strings.Contains(d.text, ":") }

// isDate reports whether a cell is a valid date in at least one order of day, month and year.
func isDate(cell spreadsheet.Cell) bool {
	d := newDateCell(cell)
	_, err := parseDue(d.text, time.UTC, 0)
	return len(d.readings) > 0 || err == nil
}

// isPlainNumber reports whether a workbook's cell is a number such as 46000, which counts as a date although it is not formatted
// as one.
func isPlainNumber(cell spreadsheet.Cell) bool {
	return cell.Date != "" && plainNumberPattern.MatchString(cell.Text)
}

// listDays returns the distinct days that a cell can mean, in the form 2006-01-02.
func (d dateCell) listDays() []string {
	var days []string
	for _, order := range dateOrders {
		if day, ok := d.readDay(order); ok && !slices.Contains(days, day) {
			days = append(days, day)
		}
	}
	return days
}

// readDay reads a cell in the given order, and returns its day in the form 2006-01-02. ok is false if that is not a valid date.
// It uses UTC as formatLocalTime does, so that the day can be compared with the local time in a record.
func (d dateCell) readDay(order DateOrder) (day string, ok bool) {
	text := d.text
	if d.isOrderDependent() {
		text = d.readings[order]
	}
	at, err := parseDue(text, time.UTC, 0)
	return at.UTC().Format(time.DateOnly), err == nil
}

// extractDay returns the day of a local time, such as 2027-04-03 for "2027-04-03 09:00:00".
func extractDay(local string) string {
	day, _, _ := strings.Cut(local, " ")
	return day
}

// formatDay returns a date in the form 2006-01-02, if it exists. The month can be a number or an English name. A two-digit year is
// in this century.
func formatDay(year, month, day string) (text string, ok bool) {
	if len(year) == 2 {
		year = "20" + year
	}
	if strings.EqualFold(month, "Sept") {
		month = "Sep" // The time package knows only abbreviations with three letters.
	}
	for _, layout := range []string{"2006 1 2", "2006 Jan 2", "2006 January 2"} {
		if at, err := time.Parse(layout, year+" "+month+" "+day); err == nil {
			return at.Format(time.DateOnly), true
		}
	}
	return "", false
}

var errNotADate = errors.New("the value is not a date; use a date such as 2027-03-01 or 2027-03-01 09:00, or TBD if there is none")

// parseDue parses a date whose order is clear, such as 2027-04-03 or "3 Apr 2027 14:00". zone and timeOfDay are the defaults for
// a text that lacks them. Relative dates such as "monday" or 14d are rejected, because every import would move the deadline.
func parseDue(text string, zone *time.Location, timeOfDay time.Duration) (time.Time, error) {
	at, _, err := datetime.Parse(text, zone)
	if numberPattern.MatchString(text) {
		return at, errors.New("the value is a number; format the column as dates and save the file again")
	}
	if errors.Is(err, datetime.ErrFormat) {
		return at, errNotADate
	}
	if err != nil {
		return at, err
	}
	// The text is parsed twice, because Parse rejects relative dates, but only ParseFrom applies timeOfDay. The second argument
	// only supplies the time zone here.
	return datetime.ParseFrom(text, at.In(zone), timeOfDay)
}
