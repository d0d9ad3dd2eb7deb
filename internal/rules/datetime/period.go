// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

const (
	dayLength      = 24 * time.Hour
	shortestPeriod = time.Minute
	longestPeriod  = 520 * 7 * dayLength
)

// ParseDuration is v1alpha1.ParseDuration with an error that describes the problem and suggests a fix. It does not quote the input.
func ParseDuration(text string) (time.Duration, error) {
	length, ok := v1alpha1.ParseDuration(text)
	if !ok {
		return 0, errors.New(explainDurationSyntax(text))
	}
	return length, nil
}

// ParsePeriod parses a duration from 1m to 520w. It drops a fraction of a second, because statuses and keys store whole seconds.
func ParsePeriod(text string) (time.Duration, error) {
	length, err := ParseDuration(text)
	if err != nil {
		return 0, err
	}
	if length < shortestPeriod {
		return 0, errors.New("the minimum period is 1m")
	}
	if length > longestPeriod {
		return 0, errors.New("the maximum period is 520w")
	}
	return length.Truncate(time.Second), nil
}

// Patterns of common mistakes.
var (
	unitlessPattern  = regexp.MustCompile(`^[0-9]+$`)
	decimalPattern   = regexp.MustCompile(`[0-9][.][0-9]+[wd]|[0-9],[0-9]`)
	unorderedPattern = regexp.MustCompile(`^([0-9]+[wdhms])+$`)
	overflowPattern  = regexp.MustCompile(`[0-9]{4,}w|[0-9]{5,}d|[0-9]{6,}h|[0-9]{8,}m|[0-9]{10,}s`)
)

// explainDurationSyntax returns the error message for text that is not a duration. The first mistake that
// matches wins, so the order matters: "1000w" is too long, although it also matches unorderedPattern.
func explainDurationSyntax(text string) string {
	switch {
	case text == "":
		return "the period is empty: use a value such as 30d, 2w, 36h or 1d12h"
	case strings.HasPrefix(text, "-"):
		return "a period cannot be negative: remove the minus sign"
	case unitlessPattern.MatchString(text):
		return fmt.Sprintf("the unit is missing: use %[1]sm, %[1]sh, %[1]sd or %[1]sw", text)
	case calendarUnitPattern.MatchString(text):
		return "months and years are not supported here: use weeks (w), days (d) or a smaller unit, such as 90d"
	case decimalPattern.MatchString(text):
		return "use whole numbers, such as 1d12h for one and a half days"
	case overflowPattern.MatchString(text):
		return "the maximum period is 520w"
	case unorderedPattern.MatchString(text):
		return "use each unit at most once, largest first: weeks (w), days (d), hours (h), minutes (m), as in 1d12h"
	}
	return "use a period such as 30d, 2w, 36h or 1d12h: weeks (w), days (d), hours (h), minutes (m) and seconds (s), without spaces"
}

// FormatPeriod formats a duration compactly, such as 30d, 36h, 1h30m or 30s.
func FormatPeriod(d time.Duration) string {
	if d > 0 && d%dayLength == 0 {
		return fmt.Sprintf("%dd", d/dayLength)
	}
	// Drop the trailing zero units that String writes, as in "36h0m0s" and "1h30m0s".
	return strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(d.String())
}

// DescribePeriod formats a duration in the largest unit that divides it, such as "1 day" or "90 minutes".
func DescribePeriod(d time.Duration) string {
	describe := func(unit time.Duration, name string) string { return apiutil.Pluralize(int(d/unit), name, name+"s") }
	switch {
	case d%dayLength == 0:
		return describe(dayLength, "day")
	case d%time.Hour == 0:
		return describe(time.Hour, "hour")
	case d%time.Minute == 0:
		return describe(time.Minute, "minute")
	}
	return describe(time.Second, "second")
}
