// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

var (
	// layoutPattern matches dd/mm/yyyy and its translations, such as TT.MM.JJJJ or jj/mm/aaaa.
	layoutPattern = regexp.MustCompile(`(?:^|\PL)(` + layoutPart + `)[-/. ](` + layoutPart + `)[-/. ](` + layoutPart + `)(?:\PL|$)`)
	// orderPattern matches the same without separators.
	orderPattern = regexp.MustCompile(`\b(d+m+y+|m+d+y+|y+m+d+)\b`)
	// layoutSpellings reduces other ways to state an order to those two.
	layoutSpellings = strings.NewReplacer("(dd/mm)", "(dmy)", "(mm/dd)", "(mdy)", "day first", "dmy", "month first", "mdy",
		"day", "d", "month", "m", "year", "y")
)

const layoutPart = `d+|m+|y+|t+|j+|a+|g+|r+`

// findHeaderOrder returns the order that a header such as "Due (dd/mm/yyyy)" states, or unknownOrder.
func findHeaderOrder(header string) DateOrder {
	header = layoutSpellings.Replace(strings.ToLower(header))
	m := layoutPattern.FindStringSubmatch(header)
	if m == nil {
		order, _ := ParseDateOrder(orderPattern.FindString(header)) // The pattern matches only valid orders.
		return order
	}
	parts := m[1:]
	if parts[0][0] == 'm' {
		return MonthFirst
	}
	if parts[1][0] != 'm' {
		return unknownOrder // No order in use ends with the month.
	}
	// The first letter alone does not decide: j is the day in jj/mm/aaaa, but the year in JJJJ-MM-TT and JJ.MM.TT.
	startsWithYear := len(parts[0]) == len("yyyy") || parts[0][0] == 'y'
	endsWithDay := strings.ContainsAny(parts[2], "dt")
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

// findHeaderZone returns the time zone that a header such as "Due (UTC)" states, and its name. zone is nil if there is none.
func findHeaderZone(header string, local *time.Location, year int) (zone *time.Location, name string) {
	header = strings.ReplaceAll(header, "\u2212", "-")
	for _, name := range zoneNamePattern.FindAllString(header, -1) {
		if zone, ok := datetime.LoadZone(name); ok {
			return zone, name
		}
	}
	for _, pattern := range []*regexp.Regexp{zoneWordPattern, trailingZonePattern} {
		m := pattern.FindStringSubmatch(header)
		if m == nil {
			continue
		}
		word := cmp.Or(m[1:]...) // Each alternative of a pattern has its own group.
		name = strings.ToUpper(strings.ReplaceAll(word, " ", ""))
		if zone, err := datetime.ParseZone(name, local, year); err == nil {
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

// newDateColumn applies a column's header and the flags. The header takes precedence, because it describes this column.
func (p *parser) newDateColumn(field Field, cells []dateCell) (*dateColumn, error) {
	header := p.columns.readHeader(field)
	c := newDateColumn(cells, p.DateOrder, p.Now)
	if order := findHeaderOrder(header); order != unknownOrder {
		contradictsFlag := p.DateOrder != unknownOrder && p.DateOrder != order
		if contradictsFlag && field == FieldDue {
			return nil, fmt.Errorf("the header %s contradicts --date-format %s; fix the header or omit the flag",
				spreadsheet.Quote(header), p.DateOrder)
		}
		c.chosen = order
		c.chosenBy = "the header; fix the cell, or write the year first"
	}
	zone, zoneName := findHeaderZone(header, p.Zone, p.Now.Year())
	c.zone = zone
	if field != FieldDue {
		return c, nil
	}
	p.HeaderZone = zoneName
	if zoneName != "" || !hasUnknownRemark(header) {
		return c, nil
	}
	// A day is the same in most time zones, so only times of day need the warning.
	if slices.ContainsFunc(cells, dateCell.hasTimeOfDay) {
		p.Warnings = append(p.Warnings, fmt.Sprintf("the remark in the header %s is ignored; if it is a time zone, write UTC or a name "+
			"such as America/New_York instead", spreadsheet.Quote(header)))
	}
	return c, nil
}
