// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"text/template"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// rules return CEL expressions. value is an expression for a string, such as self or e.after.
var rules = template.FuncMap{
	"isDuration": isDuration,
	"length":     length,
	"between":    between,
	"isMonths":   isMonths,
	"isInterval": isInterval,
	"isZone":     isZone,
	"isDate":     isDate,
	"isTime":     isTime,
	"isUTCTime":  isUTCTime,
}

func isDuration(value string) string {
	return fmt.Sprintf("(%[1]s != '' && %[1]s.matches('%[2]s'))", value, v1alpha1.DurationPattern)
}

// length returns a valid duration as the time that long after 1970, because CEL cannot multiply a duration.
func length(value string) string {
	return fmt.Sprintf("(timestamp(int('0' + %[1]s.find('[0-9]+w').replace('w', '')) * 604800 + "+
		"int('0' + %[1]s.find('[0-9]+d').replace('d', '')) * 86400) + "+
		"duration('0s' + %[1]s.find('([0-9.]+(h|m|s|ms|us|µs|ns))+$')))", value)
}

func between(value, shortest, longest string) (string, error) {
	from, isFromValid := v1alpha1.ParseDuration(shortest)
	to, isToValid := v1alpha1.ParseDuration(longest)
	if !isFromValid || !isToValid {
		return "", fmt.Errorf("invalid range from %s to %s", shortest, longest)
	}
	return fmt.Sprintf("(%s && [%s - timestamp(0)].all(d, d >= duration('%s') && d <= duration('%s')))",
		isDuration(value), length(value), from, to), nil
}

func isMonths(value string) string {
	return fmt.Sprintf("%s.matches('%s')", value, v1alpha1.MonthsPattern)
}

// isInterval allows months, years, and 1 to 9999 whole days.
func isInterval(value string) string {
	return fmt.Sprintf("(%s.matches('%s') || %s && [%s].all(t, "+
		"t >= timestamp(86400) && t <= timestamp(9999 * 86400) && t == timestamp(int(t) / 86400 * 86400)))",
		value, v1alpha1.IntervalMonthsPattern, isDuration(value), length(value))
}

// isZone needs optionalOldSelf. It allows an unknown zone that is already stored, which would otherwise block every write.
// For a new one, getHours fails, and the API server adds the rule's message to that error.
func isZone() string {
	return "(oldSelf.hasValue() && oldSelf.value() == self) || " +
		"!(self in ['Local', 'localtime']) && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$') && timestamp(0).getHours(self) >= 0"
}

// isDate allows a day that exists, with or without Kustomize's suffix. A day such as 30 February fails the pattern, and not a
// conversion, whose error would precede the message. In every zone, the years give times that a status can store.
func isDate() string {
	const days = "(0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|[12][0-9])"
	return fmt.Sprintf("self.matches('^[0-9]{4}-(%s)(%s)?$') && [int(self.substring(0, 4))].all(y, y > 1970 && y < 9999 && "+
		"(!self.contains('-02-29') || y %% 4 == 0 && (y %% 100 != 0 || y %% 400 == 0)))", days, v1alpha1.DateSuffix)
}

// isTime allows an RFC 3339 time in whole seconds. An offset could move a time of the year 9999 beyond what Go can encode.
func isTime() string {
	return isTimeWithSuffix(`(\\.0{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])`) +
		" && timestamp(self) <= timestamp('9999-12-31T23:59:59Z')"
}

// isUTCTime allows only the spelling that the operator writes.
func isUTCTime() string { return isTimeWithSuffix("Z") }

func isTimeWithSuffix(pattern string) string {
	return "self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}" + pattern + "$') && " +
		"timestamp(self) >= timestamp('1970-01-01T00:00:00Z')"
}
