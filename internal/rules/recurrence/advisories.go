// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// ListAllWarnings returns ListWarnings and ListAdvisories.
func ListAllWarnings(spec *v1alpha1.WorkItemScheduleSpec, now time.Time) []string {
	return append(ListWarnings(spec), ListAdvisories(spec, now)...)
}

// ListAdvisories returns the warnings that "validate --strict" ignores, because a release has accepted these settings without one.
func ListAdvisories(spec *v1alpha1.WorkItemScheduleSpec, now time.Time) []string {
	rule, err := ParseSpec(spec)
	if err != nil {
		return nil
	}
	var warnings []string
	if e, isCron := rule.pattern.(cronExpression); isCron && len(e.fields) > 0 {
		path, _ := findCronField(spec)
		warnings = listQuartzWarnings(path, e)
	}
	if spec.Recurrence != nil && spec.Recurrence.OnExcluded == "" {
		warnings = append(warnings, rule.listSkipWarnings(now)...)
	}
	if spec.Digest != nil && onlyMinutes.MatchString(spec.Digest.Within) {
		warnings = append(warnings, "spec.digest.within "+spec.Digest.Within+" is in minutes, not months; use days, such as 90d")
	}
	next := rule.Next(now)
	period := rule.Next(next).Sub(next)
	if warning := lifecycle.CheckReminderUnits(spec.Template.Spec.Reminders, period); warning != nil {
		warnings = append(warnings, "spec.template.spec.reminders: "+warning.String())
	}
	return warnings
}

var (
	// weekdayNumber matches a day of the week that Quartz also has, and the L or # that follows it.
	weekdayNumber = regexp.MustCompile(`(^|[,-])([1-7])(?:\b|([Ll]))`)
	// quartzFriday matches Quartz's examples for the last and the nth Friday, which few users mean as Saturday.
	quartzFriday = regexp.MustCompile(`(^|,)6[Ll#]`)
	sundayAsZero = regexp.MustCompile(`(^|[,-])0`)
)

// listQuartzWarnings reports a numeric weekday in an expression that seems to come from Quartz or AWS, where 1 is Sunday.
func listQuartzWarnings(path string, e cronExpression) []string {
	field := e.fields[weekdayField]
	first := weekdayNumber.FindStringSubmatch(field)
	if first == nil {
		return nil
	}
	if sundayAsZero.MatchString(field) {
		return nil // Quartz counts from 1, so the author knows this numbering.
	}
	looksLikeQuartz := e.fields[dayField] == "?" || quartzFriday.MatchString(field)
	if !looksLikeQuartz {
		return nil
	}
	// A shift converts the number of a day to a time.Weekday.
	const cronShift, quartzShift = 0, -1
	toWeekday := func(digit string, shift int) time.Weekday {
		number := int(digit[0] - '0')
		return time.Weekday((number + shift) % 7)
	}
	withNames := func(shift int) string {
		return weekdayNumber.ReplaceAllStringFunc(field, func(text string) string {
			m := weekdayNumber.FindStringSubmatch(text)
			separator := m[1]
			name := strings.ToUpper(toWeekday(m[2], shift).String()[:3])
			if isLastOfMonth := m[3] != ""; isLastOfMonth {
				name += "#L"
			}
			return separator + name
		})
	}
	digit := first[2]
	return []string{fmt.Sprintf("%s has %s for the day of the week, where %s is %s, not %s as in Quartz and AWS; "+
		"write %s to confirm it, or %s for their meaning",
		path, field, digit, toWeekday(digit, cronShift), toWeekday(digit, quartzShift), withNames(cronShift), withNames(quartzShift))}
}

// listSkipWarnings reports the next excluded due time that is the only one in about a month.
func (r Rule) listSkipWarnings(now time.Time) []string {
	const searchedDays, searchedYears = 120, 10 // Ten years cover most weekdays of a date.
	searchEnd := now.AddDate(searchedYears, 0, 0)
	var previous time.Time
	at := r.pattern.Next(now.UTC().Add(-minMonthlyGap)) // Start in the past, to find the predecessor of the next due time.
	for range searchedDays {
		if at.IsZero() || !at.Before(searchEnd) {
			break
		}
		next := r.pattern.Next(computeEndOfDay(at))
		by, isExcluded := findExclusion(r.exclusions, at)
		isOnlyOneInMonth := at.Sub(previous) >= minMonthlyGap && next.Sub(at) >= minMonthlyGap
		if isExcluded && isOnlyOneInMonth && r.resolveLocalTime(at).After(now) {
			return []string{fmt.Sprintf("spec.recurrence.exclude has %s, so the deadline on %s gets no item; to move it, "+
				"set onExcluded to NextWorkingDay or PreviousWorkingDay with a weekend such as SAT-SUN in exclude, or to Skip to confirm",
				by.text, at.Format(time.DateOnly))}
		}
		previous = at
		at = next
	}
	return nil
}
