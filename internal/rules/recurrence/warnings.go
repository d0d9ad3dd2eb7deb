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

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// ListWarnings describes the valid settings of a schedule that probably do not mean what their author intended. Each
// warning starts with the path of its field and names an alternative.
func ListWarnings(spec *v1alpha1.WorkItemScheduleSpec) []string {
	path, text := findCronField(spec)
	var warnings []string
	if e, err := parseCron(path, text); err == nil && !e.isMacro() {
		for _, warning := range slices.Concat(listDayFieldWarnings(e), listStepWarnings(e), listShortMonthWarnings(e)) {
			warnings = append(warnings, path+" "+warning)
		}
	}
	if spec.Digest != nil && spec.Template.Spec.ClassName != "" {
		warnings = append(warnings, "spec.template.spec.className is ignored, because digests have no class; name the providers in notify")
	}
	return slices.Concat(warnings, listRetentionWarnings(spec.KeepFinished), itemfields.CheckTimeZone(&spec.Template.Spec))
}

// findCronField returns the path and the value of the field that holds a schedule's cron expression. For an interval, the value is empty.
func findCronField(spec *v1alpha1.WorkItemScheduleSpec) (path, text string) {
	if spec.Recurrence != nil {
		return "spec.recurrence.cron", spec.Recurrence.Cron
	}
	return "spec.schedule", spec.Schedule
}

// listDayFieldWarnings reports an expression that restricts both the day of the month and the day of the week. Users expect
// 0 9 1-7 * MON to mean the first Monday, but it means days 1 to 7 and also every Monday.
func listDayFieldWarnings(e cronExpression) []string {
	matchesEveryDay := func(t cronTerm) bool {
		isWildcard := strings.HasPrefix(t.text, "*") || strings.HasPrefix(t.text, "?")
		return isWildcard && t.step <= 1
	}
	if slices.ContainsFunc(e.listTerms(dayField), matchesEveryDay) || slices.ContainsFunc(e.listTerms(weekdayField), matchesEveryDay) {
		return nil
	}
	return []string{fmt.Sprintf("is due on day %s of the month and also on day of the week %s; %s",
		e.fields[dayField], e.fields[weekdayField], suggestSingleDayField(e))}
}

// suggestSingleDayField returns the remedy for an expression that restricts both day fields. If the intention is clear, the
// remedy quotes the corrected expression. For example, days 8-14 with MON must mean the second Monday, which is MON#2.
func suggestSingleDayField(e cronExpression) string {
	weeksOfMonth := map[string]int{"1-7": 1, "8-14": 2, "15-21": 3, "22-28": 4}
	week, isOneWeek := weeksOfMonth[e.fields[dayField]]
	// The field must be a plain weekday, such as MON or 1. That excludes a list (MON,TUE), a range (MON-FRI), a step (1/2), and
	// a field that already selects a week: MON#2, or 5L or 5l for the last Friday.
	isOneWeekday := !strings.ContainsAny(e.fields[weekdayField], ",-/#Ll")
	if !isOneWeek || !isOneWeekday {
		return "set one of them to *; MON#1 is the first Monday of the month, and FRI#L is the last Friday"
	}
	intended := slices.Clone(e.fields)
	intended[dayField] = "*"
	intended[weekdayField] = fmt.Sprintf("%s#%d", e.fields[weekdayField], week)
	return fmt.Sprintf("for only the day that matches both, use %q", strings.Join(intended, " "))
}

// listStepWarnings reports steps that look like a fixed interval but are not one. For example, */45 for the minute means minutes
// 0 and 45 of every hour.
func listStepWarnings(e cronExpression) []string {
	restartsEvery := [...]string{minuteField: "hour", hourField: "day", dayField: "month", monthField: "year", weekdayField: "week"}
	var warnings []string
	for position, field := range cronFields {
		for _, term := range e.listTerms(position) {
			if term.step <= 1 {
				continue
			}
			// A step is a fixed interval if it divides the field evenly, as 15 divides 60 minutes. A step in the day of the month
			// never does, because months differ in length.
			isFixedInterval := position != dayField && field.size%term.step == 0
			// An explicit range such as 9-17/5 shows that the author expects the steps to restart. But a step that exceeds the
			// field, such as 0-59/90 for the minute, is a mistake even with a range.
			isDeliberate := term.isRange && term.step <= field.size
			if isFixedInterval || isDeliberate {
				continue
			}
			warnings = append(warnings, fmt.Sprintf(
				"has %s for the %s, which is not a fixed interval because it restarts every %s; use %s",
				term.text, field.name, restartsEvery[position], suggestInterval(position, term.step)))
		}
	}
	return warnings
}

// suggestInterval returns the remedy for a cron step that is not a fixed interval. position is the step's field, such as
// dayField. It suggests recurrence.every where possible. That setting has no unit below a day, so most steps of hours and all
// steps of minutes get the advice to divide the field evenly.
func suggestInterval(position, step int) string {
	every := func(count int, unit string) string {
		return fmt.Sprintf("recurrence.every: %d%s with recurrence.start", count, unit)
	}
	size := cronFields[position].size
	switch {
	case position == dayField:
		return every(step, "d")
	case position == monthField:
		return every(step, "mo")
	case position == weekdayField: // A step such as MON/2 is taken to mean every second week.
		return every(step, "w")
	case position == hourField && step%size == 0: // 48 hours are 2d.
		return every(step/size, "d")
	}
	return fmt.Sprintf("a step that divides %d", size)
}

// listShortMonthWarnings reports a day of the month, such as 31, that some of the selected months do not have.
func listShortMonthWarnings(e cronExpression) []string {
	if strings.ContainsAny(e.fields[dayField], "Ll") { // L and LW cover the short months.
		return nil
	}
	const (
		nonLeapYear = 2001
		leapDay     = 29
	)
	// Find the highest day in the list. A range counts with its first day, because 25-31 still matches in a short month.
	latestTerm := slices.MaxFunc(e.listTerms(dayField), func(a, b cronTerm) int { return a.low - b.low })
	day := latestTerm.low
	var skipped []string
	for month := time.January; month <= time.December; month++ {
		lastDay := time.Date(nonLeapYear, month+1, 0, 0, 0, 0, 0, time.UTC).Day() // Day 0 of the next month ends this month.
		isSelected := e.Month&(1<<month) != 0
		if isSelected && day > lastDay {
			skipped = append(skipped, month.String())
		}
	}
	if len(skipped) == 0 {
		return nil
	}
	if day == leapDay {
		skipped[0] += " (except in leap years)" // For day 29, the only skipped month is February.
	}
	return []string{fmt.Sprintf("has day %d, which skips %s; for the last day of the month, use L", day, strings.Join(skipped, ", "))}
}

var onlyMinutes = regexp.MustCompile(`^(\d+)m$`)

// listRetentionWarnings warns about a spec.keepFinished such as 12m, which means 12 minutes but was probably meant as 12 months.
// A number above maxMonths is unlikely to mean months, and gets no warning.
func listRetentionWarnings(keepFinished string) []string {
	const maxMonths = 120
	match := onlyMinutes.FindStringSubmatch(keepFinished)
	if match == nil {
		return nil
	}
	count, err := strconv.Atoi(match[1])
	if err != nil || count > maxMonths {
		return nil
	}
	return []string{fmt.Sprintf("spec.keepFinished %s is in minutes, not months, so finished items are deleted almost immediately; "+
		"write months as in 12mo, and at most 520w", keepFinished)}
}
