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
		if !isKnown {
			kind = otherFormat
		}
		formats[i] = kind
	}
	return formats
}

func classifyFormat(code string) formatKind {
	if strings.EqualFold(code, "General") {
		return generalFormat
	}
	placeholders := strings.ToLower(literalPattern.ReplaceAllString(code, ""))
	// "m" and "mm" can be minutes, so they do not show a date.
	hasDatePart := strings.ContainsAny(placeholders, "yd") || strings.Contains(placeholders, "mmm")
	if hasDatePart && !strings.Contains(placeholders, "#") {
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
		cell.Text = value
		cell.Date = value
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
	// A long number, such as an ID, is shown like 1.209E+15. Its digits are stored as they are, or in that notation too.
	if IsScientific(shown) {
		hasOnlyDigits := strings.Trim(value, "0123456789") == ""
		if hasOnlyDigits {
			cell.Text = value
			cell.Rounded = shown
			return cell
		}
		const maxWrittenOut = 1e21
		if kind == generalFormat && number < maxWrittenOut {
			cell.Text = strconv.FormatFloat(number, 'f', -1, 64)
			cell.Rounded = shown
			return cell
		}
	}
	if kind == otherFormat && shown != value {
		return cell // A number that is shown like $46,000 is not a date.
	}
	cell.Date = w.formatDate(number, kind == dateFormat)
	return cell
}

// formatDate returns the value of Cell.Date for a stored number, or "" if the number is not a date.
func (w *workbook) formatDate(days float64, hasDateFormat bool) string {
	const (
		maxDays       = 3_000_000
		secondsPerDay = 24 * 60 * 60
	)
	isInRange := days > 0 && days < maxDays // This is false for NaN too.
	if !isInRange {
		return ""
	}
	seconds := int64(math.Round(days * secondsPerDay))
	at := time.Unix(w.epoch.Unix()+seconds, 0).UTC()
	switch year := at.Year(); {
	case year < 1970:
		return "" // Such a small number is a year or a count.
	case year >= 2100 && !hasDateFormat:
		return "" // A user may have typed digits such as 270301.
	case year > 9999:
		return ""
	}
	return at.Format(time.DateTime)
}
