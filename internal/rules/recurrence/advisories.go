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

// ListAllWarnings returns the results of ListWarnings and ListAdvisories together.
func ListAllWarnings(spec *v1alpha1.WorkItemScheduleSpec, now time.Time) []string {
	return append(ListWarnings(spec), ListAdvisories(spec, now)...)
}

// ListAdvisories describes settings that are valid but probably unintended, as ListWarnings does.
//
// The difference is that "validate --strict" fails on a warning, but not on an advisory.
func ListAdvisories(spec *v1alpha1.WorkItemScheduleSpec, now time.Time) []string {
	rule, err := ParseSpec(spec)
	if err != nil {
		return nil
	}
	var warnings []string
	if e, isCron := rule.pattern.(cronExpression); isCron && !e.isMacro() {
		path, _ := findCronField(spec)
		warnings = listQuartzWarnings(path, e)
	}
	skipsByDefault := spec.Recurrence != nil && spec.Recurrence.OnExcluded == ""
	if skipsByDefault {
		warnings = append(warnings, rule.listSkipWarnings(now)...)
	}
	if spec.Digest != nil && onlyMinutes.MatchString(spec.Digest.Within) {
		warnings = append(warnings, "spec.digest.within "+spec.Digest.Within+" is in minutes, not months; write months as in 3mo")
	}
	// A reminder such as 3m is taken for a mistyped 3mo only if the due times are at least a week apart.
	next := rule.Next(now)
	timeBetweenItems := rule.Next(next).Sub(next)
	if warning := lifecycle.CheckReminderUnits(spec.Template.Spec.Reminders, timeBetweenItems); warning != "" {
		warnings = append(warnings, "spec.template.spec.reminders: "+warning)
	}
	return warnings
}

var (
	// weekdayNumber matches a day of the week from 1 to 7. Its groups are the separator before it, the digit, and an optional L.
	weekdayNumber = regexp.MustCompile(`(^|[,-])([1-7])(?:\b|([Ll]))`)
	// quartzFriday matches Quartz's examples for the last and the nth Friday, which few users mean as Saturday.
	quartzFriday = regexp.MustCompile(`(^|,)6[Ll#]`)
	sundayAsZero = regexp.MustCompile(`(^|[,-])0`)
)

// listQuartzWarnings warns about a numeric day of the week in an expression that seems to be copied from Quartz or AWS. Those
// schedulers number Sunday as 1, and cron numbers it as 0. So 6L is the last Friday in Quartz, but the last Saturday in cron.
func listQuartzWarnings(path string, e cronExpression) []string {
	field := e.fields[weekdayField]
	firstNumber := weekdayNumber.FindStringSubmatch(field)
	if firstNumber == nil {
		return nil // Names such as FRI mean the same everywhere.
	}
	if sundayAsZero.MatchString(field) {
		return nil // Quartz has no day 0, so the author uses the numbering of cron.
	}
	// Quartz requires a ? in one of the two day fields, whereas users of cron write *.
	looksLikeQuartz := e.fields[dayField] == "?" || quartzFriday.MatchString(field)
	if !looksLikeQuartz {
		return nil
	}
	// For 6L, the warning is: "... has 6L for the day of the week, where 6 is Saturday, not Friday as in Quartz and AWS; write
	// SAT#L to confirm it, or FRI#L for their meaning".
	digit := firstNumber[2]
	return []string{fmt.Sprintf("%s has %s for the day of the week, where %s is %s, not %s as in Quartz and AWS; "+
		"write %s to confirm it, or %s for their meaning",
		path, field, digit, cronNumbering.toWeekday(digit), quartzNumbering.toWeekday(digit),
		cronNumbering.replaceWithNames(field), quartzNumbering.replaceWithNames(field))}
}

// weekdayNumbering is a way to number the days of the week. Its value is the number of Sunday.
type weekdayNumbering int

const (
	cronNumbering   weekdayNumbering = 0
	quartzNumbering weekdayNumbering = 1
)

// toWeekday returns the day that a digit from 1 to 7 stands for.
func (sunday weekdayNumbering) toWeekday(digit string) time.Weekday {
	daysAfterSunday := int(digit[0]-'0') - int(sunday)
	return time.Weekday(daysAfterSunday % 7)
}

// replaceWithNames returns a weekday field with names in place of numbers. In cronNumbering, 1-3,6L becomes MON-WED,SAT#L.
func (sunday weekdayNumbering) replaceWithNames(field string) string {
	return weekdayNumber.ReplaceAllStringFunc(field, func(text string) string {
		groups := weekdayNumber.FindStringSubmatch(text)
		separator := groups[1]
		weekday := sunday.toWeekday(groups[2])
		isLastOfMonth := groups[3] != ""
		name := strings.ToUpper(weekday.String()[:3])
		if isLastOfMonth {
			name += "#L"
		}
		return separator + name
	})
}

// listSkipWarnings warns about the first future deadline that an exclusion skips, provided that the pattern has no other deadline
// in the month before or after. Skipping one Friday of a weekly schedule is probably intended, but a quarterly schedule that
// skips 1 January loses a whole quarter.
func (r Rule) listSkipWarnings(now time.Time) []string {
	const (
		maxCheckedMatches = 120
		maxCheckedYears   = 10 // In ten years, a yearly date falls on most days of the week.
	)
	searchEnd := now.AddDate(maxCheckedYears, 0, 0)
	var previous time.Time
	// Start a month ago, so that the loop also sees the deadline before the first future one. The pattern takes wall-clock
	// times, so with now in UTC the start is approximate. The loop converts a match before it compares the match with now.
	match := r.pattern.Next(now.UTC().Add(-minMonthlyGap))
	for range maxCheckedMatches {
		if match.IsZero() || !match.Before(searchEnd) {
			break
		}
		next := r.pattern.Next(computeEndOfDay(match)) // An exclusion covers a whole day, so one match per day is enough.
		excludedBy, isExcluded := findExclusion(r.exclusions, match)
		isOnlyOneInMonth := match.Sub(previous) >= minMonthlyGap && next.Sub(match) >= minMonthlyGap
		if isExcluded && isOnlyOneInMonth && r.resolveLocalTime(match).After(now) {
			return []string{fmt.Sprintf("spec.recurrence.exclude has %s, so the deadline on %s gets no item; to move it, "+
				"set onExcluded to NextWorkingDay or PreviousWorkingDay with a weekend such as SAT-SUN in exclude, or to Skip to confirm",
				excludedBy.text, match.Format(time.DateOnly))}
		}
		previous = match
		match = next
	}
	return nil
}
