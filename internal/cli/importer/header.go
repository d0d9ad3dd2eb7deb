// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"regexp"
	"strings"
	"time"
)

var (
	// layoutPattern matches dd/mm/yyyy and its translations, such as TT.MM.JJJJ or jj/mm/aaaa.
	layoutPattern = regexp.MustCompile(`(?:^|\PL)(` + layoutPart + `)[-/. ](` + layoutPart + `)[-/. ](` + layoutPart + `)(?:\PL|$)`)
	// orderPattern matches the same without separators.
	orderPattern = regexp.MustCompile(`\b(d+m+y+|m+d+y+|y+m+d+)\b`)
	// layoutSpellings rewrites hints such as "day first" or "day/month/year", so that one of these patterns matches them.
	layoutSpellings = strings.NewReplacer("(dd/mm)", "(dmy)", "(mm/dd)", "(mdy)", "day first", "dmy", "month first", "mdy",
		"day", "d", "month", "m", "year", "y")
)

const layoutPart = `d+|m+|y+|t+|j+|a+|g+|r+`

// findHeaderOrder returns the order of day, month and year that a header such as "Due (dd/mm/yyyy)" states, or unknownOrder.
func findHeaderOrder(header string) DateOrder {
	header = layoutSpellings.Replace(strings.ToLower(header))
	if match := layoutPattern.FindStringSubmatch(header); match != nil {
		return findLayoutOrder(match[1], match[2], match[3])
	}
	order, _ := ParseDateOrder(orderPattern.FindString(header)) // A match is a valid order, and no match gives unknownOrder.
	return order
}

// findLayoutOrder returns the order that the three parts of a layout such as dd/mm/yyyy state, or unknownOrder. The layout can be
// translated, as in the French jj/mm/aaaa or the German tt.mm.jjjj. The month is always m, but the letters for day and year vary.
func findLayoutOrder(first, second, third string) DateOrder {
	if strings.HasPrefix(first, "m") {
		return MonthFirst
	}
	if !strings.HasPrefix(second, "m") {
		return unknownOrder // No order in use ends with the month.
	}
	// The month is in the middle, so the layout starts with the day or the year. The letter j can be either: the French day or
	// the German year. A part with four letters is a year, and a last part with d or t (German "Tag") is a day.
	startsWithYear := len(first) == len("yyyy") || strings.HasPrefix(first, "y")
	endsWithDay := strings.ContainsAny(third, "dt")
	if startsWithYear || endsWithDay {
		return YearFirst
	}
	return DayFirst
}

var (
	zoneNamePattern = regexp.MustCompile(`[A-Z][a-z]*(?:/[A-Z][\w+-]*)+|US/\w+`)
	// zoneWordPattern matches UTC, an offset, or an abbreviation in a remark. Only upper case counts, because "(est.)" is a word.
	zoneWordPattern = regexp.MustCompile(`(?i:(?:^|\PL)(gmt` + offsetSuffix + `)|(utc` + offsetSuffix + `))(?:\PL|$)|` +
		`[(\[](?:.*[ ,])?([-+]\d\d:?\d\d|Z|MSK|[A-Z]{1,3}T)\b`)
	// trailingZonePattern matches the last word of a header such as "Due EST", which may be an abbreviation.
	trailingZonePattern = regexp.MustCompile(`[ _]([A-Z]{3,4})$`)
	// knownHintPattern matches the words of a remark that are not a time zone.
	knownHintPattern = regexp.MustCompile(`(?i)\b(?:[dmytjagrhs]+|day|month|year|first|local|date|time|iso|am|pm|optional|required)\b`)
	letterPattern    = regexp.MustCompile(`\pL`)
)

const offsetSuffix = `(?: ?[-+] ?\d\d?(?:[:.]?\d+)?)?`

// findHeaderZone returns the time zone that a header such as "Due (UTC)" states, and its name. zone is nil if the header states
// none. A full name such as Europe/Berlin takes precedence over an offset or an abbreviation.
func findHeaderZone(header string, importZone *time.Location, year int) (zone *time.Location, name string) {
	header = strings.ReplaceAll(header, "\u2212", "-") // An offset may have a typographic minus sign.
	for _, name := range zoneNamePattern.FindAllString(header, -1) {
		if zone := parseZone(name, importZone, year); zone != nil {
			return zone, name
		}
	}
	for _, pattern := range []*regexp.Regexp{zoneWordPattern, trailingZonePattern} {
		match := pattern.FindStringSubmatch(header)
		if match == nil {
			continue
		}
		word := cmp.Or(match[1:]...) // Each alternative of a pattern has its own group.
		name = strings.ToUpper(strings.ReplaceAll(word, " ", ""))
		if zone := parseZone(name, importZone, year); zone != nil {
			return zone, name
		}
	}
	return nil, ""
}

// hasUnknownRemark reports whether a header has a remark that may be a time zone, such as "(Pacific)" or "(IST)".
func hasUnknownRemark(header string) bool {
	remark := headerRemark.FindString(header)
	unknown := knownHintPattern.ReplaceAllString(remark, "")
	return letterPattern.MatchString(unknown)
}
