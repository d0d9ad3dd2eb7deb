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
	if warning := lifecycle.CheckReminderUnits(spec.Template.Spec.Reminders, rule.Next(next).Sub(next)); warning != nil {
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
	if first == nil || sundayAsZero.MatchString(field) || (e.fields[dayField] != "?" && !quartzFriday.MatchString(field)) {
		return nil
	}
	toWeekday := func(digit string, shift int) time.Weekday { return time.Weekday((int(digit[0]-'0') + shift) % 7) }
	withNames := func(shift int) string {
		return weekdayNumber.ReplaceAllStringFunc(field, func(text string) string {
			m := weekdayNumber.FindStringSubmatch(text)
			return m[1] + strings.ToUpper(toWeekday(m[2], shift).String()[:3]) + strings.Repeat("#L", len(m[3]))
		})
	}
	return []string{fmt.Sprintf("%s has %s for the day of the week, where %s is %s, not %s as in Quartz and AWS; "+
		"write %s to confirm it, or %s for their meaning",
		path, field, first[2], toWeekday(first[2], 0), toWeekday(first[2], -1), withNames(0), withNames(-1))}
}

// listSkipWarnings reports the next excluded due time that is the only one in about a month.
func (r Rule) listSkipWarnings(now time.Time) []string {
	const searchedDays, searchedYears = 120, 10 // Ten years cover most weekdays of a date.
	previous, at := time.Time{}, r.pattern.Next(now.UTC().Add(-minMonthlyGap))
	for i := 0; i < searchedDays && !at.IsZero() && at.Before(now.AddDate(searchedYears, 0, 0)); i++ {
		next := r.pattern.Next(computeEndOfDay(at))
		by, isExcluded := findExclusion(r.exclusions, at)
		if isExcluded && r.resolveLocalTime(at).After(now) && at.Sub(previous) >= minMonthlyGap && next.Sub(at) >= minMonthlyGap {
			return []string{fmt.Sprintf("spec.recurrence.exclude has %s, so the deadline on %s gets no item; to move it, set onExcluded to "+
				"NextWorkingDay or PreviousWorkingDay with a weekend such as SAT-SUN in exclude, or to Skip to confirm", by.text, at.Format(time.DateOnly))}
		}
		previous, at = at, next
	}
	return nil
}
