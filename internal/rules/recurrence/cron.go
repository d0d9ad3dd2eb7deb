// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	cron "github.com/netresearch/go-cron"
)

// The positions of the cron fields.
const (
	minuteField = iota
	hourField
	dayField
	monthField
	weekdayField
)

// cronField describes one of the five cron fields.
type cronField struct {
	name, allowed string
	// first is the lowest value, and size is the number of distinct values. names lists the names of the values from first on.
	first, size int
	names       []string
}

var cronFields = [...]cronField{
	minuteField: {name: "minute", allowed: "0 to 59", size: 60},
	hourField:   {name: "hour", allowed: "0 to 23", size: 24},
	dayField: {
		name: "day of the month", allowed: "1 to 31, L (last day), LW (last weekday) or 15W (weekday nearest to the 15th)",
		first: 1, size: 31,
	},
	monthField: {
		name: "month", allowed: "1 to 12, or JAN to DEC", first: 1, size: 12,
		names: strings.Fields("jan feb mar apr may jun jul aug sep oct nov dec"),
	},
	weekdayField: {
		name: "day of the week", allowed: "0 to 7, where 0 and 7 are Sunday, SUN to SAT, MON#1 (first Monday) or FRI#L (last Friday)",
		size: 7, names: strings.Fields("sun mon tue wed thu fri sat"),
	},
}

// cronParser keeps the meaning of every expression that a Kubernetes CronJob accepts. In particular, a day matches if
// either day field does.
var cronParser = cron.MustNewParser(
	cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow | cron.Descriptor | cron.Extended | cron.RobfigCompat,
).WithMaxSearchYears(searchYears)

// lastOccurrence matches 5L, which the parser knows only as 5#L.
var lastOccurrence = regexp.MustCompile(`\b([0-7])[Ll]\b`)

// cronExpression is a valid cron expression. It operates on wall-clock times, which are given as if the zone were UTC.
type cronExpression struct {
	*cron.SpecSchedule
	// fields holds the five fields as written, or nothing for a macro.
	fields []string
}

// isMacro reports whether the expression is a macro such as @daily, which has no fields.
func (e cronExpression) isMacro() bool { return len(e.fields) == 0 }

// parseCron parses a cron expression, and rejects one that never matches. path is the name of the spec field, such as
// recurrence.cron, and appears in errors.
func parseCron(path, text string) (cronExpression, error) {
	if strings.Contains(text, "TZ=") { // The parser would accept a prefix such as CRON_TZ=Europe/Berlin.
		return cronExpression{}, fmt.Errorf("%s must not include a time zone: set timeZone instead", path)
	}
	parse := parseCronFields
	if strings.HasPrefix(text, "@") {
		parse = parseCronMacro
	}
	e, err := parse(path, text)
	if err != nil {
		return cronExpression{}, err
	}
	e.Location = time.UTC // Rule applies the schedule's time zone.
	// The parser accepts a lone comma as a field with no values. Check for that first, because Next would search for decades.
	// Only the minute and the hour need the check: Next skips whole days or months if one of the other fields is empty.
	hasEmptyField := e.Minute == 0 || e.Hour == 0
	if hasEmptyField || e.Next(searchStart).IsZero() {
		return cronExpression{}, fmt.Errorf(
			"%s %q never matches because none of its months has that day: use a day that exists, such as 28", path, text)
	}
	return e, nil
}

// parseCronMacro parses a macro such as @daily.
func parseCronMacro(path, text string) (cronExpression, error) {
	var e cronExpression
	if text == "@quarterly" { // Neither the parser nor a CronJob has this macro.
		text = "0 0 1 1,4,7,10 *"
	}
	e.SpecSchedule = compileCron(text)
	if e.SpecSchedule == nil {
		return e, fmt.Errorf("%s %q is not supported: use five fields, such as 0 9 1 * *, or @yearly, @quarterly, @monthly, "+
			"@weekly, @daily or @hourly", path, text)
	}
	return e, nil
}

// parseCronFields parses an expression with five fields, such as 0 9 1 * *.
func parseCronFields(path, text string) (cronExpression, error) {
	e := cronExpression{fields: strings.Fields(text)}
	if len(e.fields) != len(cronFields) {
		return e, fmt.Errorf("%s %q has %d fields, but must have five (minute, hour, day, month, weekday), "+
			"such as 0 9 1 * *", path, text, len(e.fields))
	}
	// An error must name the invalid field, so the loop compiles the expression with one more field each time: first "0 * * * *",
	// then "0 9 * * *", and so on. The last iteration compiles the whole expression.
	partial := []string{"*", "*", "*", "*", "*"}
	for position, field := range e.fields {
		if position == weekdayField {
			partial[position] = e.translateWeekdays()
		} else {
			partial[position] = field
			terms := e.listTerms(position)
			if i := slices.IndexFunc(terms, cronTerm.isWrapped); i >= 0 {
				return e, fmt.Errorf("%s has the invalid value %q for the %s: the range %s ends before it starts; split it in two, "+
					"as in 22-23,0-2 or NOV-DEC,JAN-FEB", path, field, cronFields[position].name, terms[i].text)
			}
		}
		e.SpecSchedule = compileCron(strings.Join(partial, " "))
		if e.SpecSchedule == nil || e.hasUnsupportedSyntax(position) {
			return e, fmt.Errorf("%s has the invalid value %q for the %s: use %s; * matches any value, 1,4 is a list, "+
				"1-5 is a range and */2 is a step", path, field, cronFields[position].name, cronFields[position].allowed)
		}
	}
	return e, nil
}

// compileCron runs the parser. It returns nil for invalid text, and for a delay such as @every 1h, which is not tied to the calendar.
func compileCron(text string) *cron.SpecSchedule {
	parsed, err := cronParser.Parse(text)
	if spec, ok := parsed.(*cron.SpecSchedule); ok && err == nil {
		return spec
	}
	return nil
}

// hasUnsupportedSyntax reports whether a field has an offset from the last day (L-3), or a step in a range that wraps around
// (FRI-MON/2). The cron library accepts both. The operator rejects them, because any replacement for the library would have to
// support everything that schedules use.
func (e cronExpression) hasUnsupportedSyntax(position int) bool {
	isOffsetFromLastDay := func(c cron.DomConstraint) bool { return c.Type == cron.DomLastOffset }
	isWrappedWithStep := func(t cronTerm) bool { return t.isWrapped() && t.step > 0 }
	return slices.ContainsFunc(e.DomConstraints, isOffsetFromLastDay) || slices.ContainsFunc(e.listTerms(position), isWrappedWithStep)
}

// translateWeekdays rewrites the weekday field for the cron library. It splits a range that wraps around, so FRI-MON becomes
// FRI-7,0-MON, where 7 and 0 are both Sunday. It also turns 5L (the last Friday) into the library's spelling, 5#L.
func (e cronExpression) translateWeekdays() string {
	var texts []string
	for _, term := range e.listTerms(weekdayField) {
		text := term.text
		if term.isWrapped() {
			low, high, _ := strings.Cut(text, "-")
			text = low + "-7,0-" + high
		}
		texts = append(texts, text)
	}
	return lastOccurrence.ReplaceAllString(strings.Join(texts, ","), "$1#L")
}

// cronTerm is an element of a field's list, such as 5, 1-7 or */2.
type cronTerm struct {
	text string
	// low and high are the bounds as written. They are equal unless isRange is set, and zero for *, L and MON#1.
	low, high int
	isRange   bool
	// step is zero if the term has none.
	step int
}

// isWrapped reports whether the term is a range that ends before it starts, such as FRI-MON.
func (t cronTerm) isWrapped() bool { return t.low > t.high }

// listTerms splits the field at a position, such as dayField, at its commas. It does not validate the terms.
func (e cronExpression) listTerms(position int) []cronTerm {
	field := cronFields[position]
	var terms []cronTerm
	for text := range strings.SplitSeq(e.fields[position], ",") {
		span, step, _ := strings.Cut(text, "/")
		low, high, hasHyphen := strings.Cut(span, "-")
		isWildcard := low == "*" || low == "?"
		isRange := hasHyphen && !isWildcard // The parser reads *-5 as *.
		if !isRange {
			high = low
		}
		term := cronTerm{text: text, low: field.lookUpValue(low), high: field.lookUpValue(high), isRange: isRange}
		term.step, _ = strconv.Atoi(step)
		terms = append(terms, term)
	}
	return terms
}

// lookUpValue returns the value of a number, a name or a day such as 15W, and zero for anything else.
func (f cronField) lookUpValue(text string) int {
	if i := slices.Index(f.names, strings.ToLower(text)); i >= 0 {
		return f.first + i
	}
	value, _ := strconv.Atoi(strings.TrimRight(text, "Ww"))
	return value
}
