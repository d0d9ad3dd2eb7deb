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
	// isExtended is set if the expression uses syntax that a Kubernetes CronJob lacks.
	isExtended bool
}

// parseCron parses the expression in the field with the given path. Errors suggest a fix.
func parseCron(path, text string) (cronExpression, error) {
	if strings.Contains(text, "TZ=") { // The parser accepts this prefix.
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
	e.Location = time.UTC
	// A field that is only a comma has no values, and the search would visit every minute.
	hasEmptyField := e.Minute == 0 || e.Hour == 0
	if hasEmptyField || e.Next(searchStart).IsZero() {
		return cronExpression{}, fmt.Errorf(
			"%s %q never matches because none of its months has that day: use a day that exists, such as 28", path, text)
	}
	return e, nil
}

func parseCronMacro(path, text string) (cronExpression, error) {
	e := cronExpression{isExtended: text == "@quarterly"}
	if e.isExtended {
		text = "0 0 1 1,4,7,10 *"
	}
	e.SpecSchedule = compileCron(text)
	if e.SpecSchedule == nil {
		return e, fmt.Errorf("%s %q is not supported: use five fields, such as 0 9 1 * *, or @yearly, @quarterly, @monthly, "+
			"@weekly, @daily or @hourly", path, text)
	}
	return e, nil
}

func parseCronFields(path, text string) (cronExpression, error) {
	e := cronExpression{fields: strings.Fields(text)}
	if len(e.fields) != len(cronFields) {
		return e, fmt.Errorf("%s %q has %d fields, but must have five (minute, hour, day, month, weekday), "+
			"such as 0 9 1 * *", path, text, len(e.fields))
	}
	// Each field is added separately, so that an error can name it.
	checked := []string{"*", "*", "*", "*", "*"}
	for i, field := range e.fields {
		checked[i] = field
		if i == weekdayField {
			checked[i] = lastOccurrence.ReplaceAllString(e.expandWrappedWeekdays(), "$1#L")
		}
		terms := e.listTerms(i)
		if wrapped := slices.IndexFunc(terms, cronTerm.isWrapped); wrapped >= 0 && i != weekdayField {
			return e, fmt.Errorf("%s has the invalid value %q for the %s: the range %s ends before it starts; split it in two, "+
				"as in 22-23,0-2 or NOV-DEC,JAN-FEB", path, field, cronFields[i].name, terms[wrapped].text)
		}
		e.SpecSchedule = compileCron(strings.Join(checked, " "))
		if e.SpecSchedule == nil || e.hasUnsupportedSyntax(i) {
			return e, fmt.Errorf("%s has the invalid value %q for the %s: use %s; * matches any value, 1,4 is a list, "+
				"1-5 is a range and */2 is a step", path, field, cronFields[i].name, cronFields[i].allowed)
		}
	}
	// The weekdays of a CronJob end with 6, so it has neither 5-7 nor FRI-MON.
	passesSaturday := slices.ContainsFunc(e.listTerms(weekdayField), func(t cronTerm) bool { return t.high == 7 || t.isWrapped() })
	hasSpecialDay := len(e.DomConstraints) > 0 || len(e.DowConstraints) > 0 // Such as L, 15W or MON#1.
	e.isExtended = passesSaturday || hasSpecialDay
	return e, nil
}

// compileCron returns nil if the text is invalid or is not a calendar rule, such as @every.
func compileCron(text string) *cron.SpecSchedule {
	parsed, err := cronParser.Parse(text)
	if spec, ok := parsed.(*cron.SpecSchedule); ok && err == nil {
		return spec
	}
	return nil
}

// hasUnsupportedSyntax reports whether a field uses one of the parser's features that are not part of the API: L-3, and a step in a
// range that wraps around. Once accepted, they would have to keep their meaning with any future parser.
func (e cronExpression) hasUnsupportedSyntax(field int) bool {
	isOffsetFromLastDay := func(c cron.DomConstraint) bool { return c.Type == cron.DomLastOffset }
	isWrappedWithStep := func(t cronTerm) bool { return t.isWrapped() && t.step > 0 }
	return slices.ContainsFunc(e.DomConstraints, isOffsetFromLastDay) || slices.ContainsFunc(e.listTerms(field), isWrappedWithStep)
}

// expandWrappedWeekdays returns the weekday field with each range such as SAT-SUN or FRI-MON split in two.
func (e cronExpression) expandWrappedWeekdays() string {
	var texts []string
	for _, t := range e.listTerms(weekdayField) {
		if t.isWrapped() {
			low, high, _ := strings.Cut(t.text, "-")
			t.text = low + "-7,0-" + high
		}
		texts = append(texts, t.text)
	}
	return strings.Join(texts, ",")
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

func (t cronTerm) isWrapped() bool { return t.low > t.high }

// listTerms splits a field.
func (e cronExpression) listTerms(field int) []cronTerm {
	var terms []cronTerm
	for text := range strings.SplitSeq(e.fields[field], ",") {
		span, step, _ := strings.Cut(text, "/")
		low, high, isRange := strings.Cut(span, "-")
		t := cronTerm{text: text, low: cronFields[field].lookUpValue(low)}
		t.high = t.low
		if isRange && low != "*" && low != "?" { // The parser ignores a bound after a wildcard.
			t.high = cronFields[field].lookUpValue(high)
			t.isRange = true
		}
		t.step, _ = strconv.Atoi(step)
		terms = append(terms, t)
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
