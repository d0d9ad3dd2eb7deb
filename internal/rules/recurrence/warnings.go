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
)

// ListWarnings describes the valid settings of a schedule that probably do not mean what their author intended. Each
// warning starts with the path of its field and names an alternative.
func ListWarnings(spec *v1alpha1.WorkItemScheduleSpec) []string {
	path, text := findCronField(spec)
	var warnings []string
	if e, err := parseCron(path, text); err == nil && len(e.fields) > 0 {
		for _, warning := range slices.Concat(listDayFieldWarnings(e), listStepWarnings(e), listShortMonthWarnings(e)) {
			warnings = append(warnings, path+" "+warning)
		}
	}
	return append(warnings, listRetentionWarnings(spec.KeepFinished)...)
}

func findCronField(spec *v1alpha1.WorkItemScheduleSpec) (path, text string) {
	if spec.Recurrence != nil {
		return "spec.recurrence.cron", spec.Recurrence.Cron
	}
	return "spec.schedule", spec.Schedule
}

// listDayFieldWarnings reports two restricted day fields, which users expect to narrow each other.
func listDayFieldWarnings(e cronExpression) []string {
	isWildcard := func(t cronTerm) bool { return t.step <= 1 && strings.IndexAny(t.text, "*?") == 0 }
	days := e.listTerms(dayField)
	weekdays := e.listTerms(weekdayField)
	if slices.ContainsFunc(days, isWildcard) || slices.ContainsFunc(weekdays, isWildcard) {
		return nil
	}
	remedy := "set one of them to *; MON#1 is the first Monday of the month, and FRI#L is the last Friday"
	weeks := map[string]int{"1-7": 1, "8-14": 2, "15-21": 3, "22-28": 4}
	week, isOneWeek := weeks[e.fields[dayField]]
	isOneWeekday := !strings.ContainsAny(e.fields[weekdayField], ",-/#Ll")
	if isOneWeek && isOneWeekday {
		intended := slices.Clone(e.fields)
		intended[dayField] = "*"
		intended[weekdayField] = fmt.Sprintf("%s#%d", e.fields[weekdayField], week)
		remedy = fmt.Sprintf("for only the day that matches both, use %q", strings.Join(intended, " "))
	}
	return []string{fmt.Sprintf("is due on day %s of the month and also on day of the week %s; %s",
		e.fields[dayField], e.fields[weekdayField], remedy)}
}

// listStepWarnings reports steps that look like an interval but are not one. A step within an explicit range is taken
// as deliberate, unless it exceeds the whole field.
func listStepWarnings(e cronExpression) []string {
	cycles := [...]string{minuteField: "hour", hourField: "day", dayField: "month", monthField: "year", weekdayField: "week"}
	var warnings []string
	for i, field := range cronFields {
		for _, t := range e.listTerms(i) {
			isUneven := t.step > 1 && (i == dayField || field.size%t.step != 0) // Months differ in length.
			isDeliberate := t.isRange && t.step <= field.size
			if isUneven && !isDeliberate {
				warnings = append(warnings, fmt.Sprintf(
					"has %s for the %s, which is not a fixed interval because it restarts every %s; use %s",
					t.text, field.name, cycles[i], suggestInterval(i, t.step)))
			}
		}
	}
	return warnings
}

func suggestInterval(field, step int) string {
	size := cronFields[field].size
	unit := map[int]string{dayField: "d", monthField: "mo", weekdayField: "w"}[field]
	if field == hourField && step%size == 0 {
		unit = "d"
		step /= size
	}
	if unit == "" {
		return fmt.Sprintf("a step that divides %d", size)
	}
	return fmt.Sprintf("recurrence.every: %d%s with recurrence.start", step, unit)
}

// listShortMonthWarnings reports a day that some of the selected months do not have.
func listShortMonthWarnings(e cronExpression) []string {
	if strings.ContainsAny(e.fields[dayField], "Ll") { // L and LW cover the short months.
		return nil
	}
	const commonYear, leapDay = 2001, 29
	latestTerm := slices.MaxFunc(e.listTerms(dayField), func(a, b cronTerm) int { return a.low - b.low })
	day := latestTerm.low
	var skipped []string
	for month := time.January; month <= time.December; month++ {
		length := time.Date(commonYear, month+1, 0, 0, 0, 0, 0, time.UTC).Day()
		isSelected := e.Month&(1<<month) != 0
		if isSelected && day > length {
			skipped = append(skipped, month.String())
		}
	}
	if len(skipped) == 0 {
		return nil
	}
	if day == leapDay {
		skipped[0] += " (except in leap years)"
	}
	return []string{fmt.Sprintf("has day %d, which skips %s; for the last day of the month, use L", day, strings.Join(skipped, ", "))}
}

var onlyMinutes = regexp.MustCompile(`^(\d+)m$`)

// listRetentionWarnings reports a number of minutes that is small enough to have been meant as months.
func listRetentionWarnings(keepFinished string) []string {
	const maxMonths, daysPerMonth, maxDays = 120, 31, 3640
	match := onlyMinutes.FindStringSubmatch(keepFinished)
	if match == nil {
		return nil
	}
	count, err := strconv.Atoi(match[1])
	if err != nil || count > maxMonths {
		return nil
	}
	return []string{fmt.Sprintf("spec.keepFinished %s is in minutes, not months, so finished items are deleted almost immediately; "+
		"for %d months, use %dd", keepFinished, count, min(count*daysPerMonth, maxDays))}
}
