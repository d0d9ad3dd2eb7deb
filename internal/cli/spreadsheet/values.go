// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// formatKind is what a number format makes of a number.
type formatKind int

const (
	generalFormat formatKind = iota
	dateFormat
	// otherFormat is one such as a currency or a percentage.
	otherFormat
)

// literalPattern matches the parts of a number format that are not placeholders: text, escapes, colors and locales.
var literalPattern = regexp.MustCompile(`(?i)"[^"]*"|[\\_*].|\[[^\]]*\]|general`)

// classifyFormats returns the kind of each of the workbook's cell formats.
func (w *workbook) classifyFormats() []formatKind {
	styles := w.file.Styles
	if styles == nil || styles.CellXfs == nil {
		return nil
	}
	// These are the built-in formats of ECMA-376, section 18.8.30, with those for Asian calendars.
	kinds := map[int]formatKind{0: generalFormat}
	for _, ids := range [][2]int{{14, 22}, {27, 36}, {50, 58}, {71, 81}} {
		for id := ids[0]; id <= ids[1]; id++ {
			kinds[id] = dateFormat
		}
	}
	if styles.NumFmts != nil {
		for _, format := range styles.NumFmts.NumFmt {
			kinds[format.NumFmtID] = classifyFormat(format.FormatCode)
		}
	}
	formats := make([]formatKind, len(styles.CellXfs.Xf))
	for i, xf := range styles.CellXfs.Xf {
		if xf.NumFmtID == nil {
			continue
		}
		kind, isKnown := kinds[*xf.NumFmtID]
		if formats[i] = kind; !isKnown {
			formats[i] = otherFormat
		}
	}
	return formats
}

func classifyFormat(code string) formatKind {
	switch placeholders := strings.ToLower(literalPattern.ReplaceAllString(code, "")); {
	case strings.EqualFold(code, "General"):
		return generalFormat
	case (strings.ContainsAny(placeholders, "yd") || strings.Contains(placeholders, "mmm")) && !strings.Contains(placeholders, "#"):
		return dateFormat
	}
	return otherFormat
}

var scientificPattern = regexp.MustCompile(`^\d(\.\d+)?E\+\d+$`)

// IsScientific reports whether text is a large number in the notation of spreadsheet programs, which may lack digits.
func IsScientific(text string) bool { return scientificPattern.MatchString(text) }

// newCell combines the text that a spreadsheet program shows with the stored value.
func (w *workbook) newCell(shown, value string, info cellInfo) Cell {
	cell := Cell{Text: shown, Problem: info.problem}
	if info.isISODate { // excelize would drop its time zone, and count its days from 1900 in any workbook.
		cell.Text, cell.Date = value, value
		return cell
	}
	number, err := strconv.ParseFloat(value, 64)
	if err != nil {
		return cell
	}
	kind := generalFormat
	if info.style >= 0 && info.style < len(w.formats) {
		kind = w.formats[info.style]
	}
	const maxDigits = 1e21
	switch {
	case IsScientific(shown) && strings.Trim(value, "0123456789") == "":
		cell.Text, cell.Rounded = value, shown
	case IsScientific(shown) && kind == generalFormat && number < maxDigits:
		cell.Text, cell.Rounded = strconv.FormatFloat(number, 'f', -1, 64), shown
	case kind != otherFormat || shown == value:
		cell.Date = w.formatDate(number, kind == dateFormat)
	}
	return cell
}

// formatDate returns the value of Cell.Date for a stored number. Numbers before 1970 are years or counts, not dates.
// A number after the year 2099 is a date only if the cell has that format, because a user may have typed digits such as 270301.
func (w *workbook) formatDate(days float64, hasDateFormat bool) string {
	const maxDays, secondsPerDay = 3_000_000, 24 * 60 * 60
	if isInRange := days > 0 && days < maxDays; !isInRange {
		return ""
	}
	at := time.Unix(w.epoch.Unix()+int64(math.Round(days*secondsPerDay)), 0).UTC()
	if isTyped := at.Year() >= 2100 && !hasDateFormat; isTyped || at.Year() < 1970 || at.Year() > 9999 {
		return ""
	}
	return at.Format(time.DateTime)
}
