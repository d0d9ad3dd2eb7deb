// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"errors"
	"regexp"
	"strings"
	"time"
)

var yearsAndMonthsPattern = regexp.MustCompile(`^(?:([0-9]{1,2})y)?(?:([0-9]{1,3})mo)?$`)

// ParseMonths parses a positive number of calendar months or years, such as 3mo, 1y or 1y6mo.
func ParseMonths(text string) (interval Interval, ok bool) {
	m := yearsAndMonthsPattern.FindStringSubmatch(text)
	if m == nil {
		return Interval{}, false
	}
	months := int(monthsPerYear*parseNumber(m[1]) + parseNumber(m[2]))
	return Interval{months: months}, months > 0
}

// ParseRelativeBound parses one end of a range of due times that is given as a period from now, such as 30d, 3mo or -7d.
// It returns ErrFormat if the text is not a period.
func ParseRelativeBound(text string, now time.Time) (time.Time, error) {
	unsigned, isPast := strings.CutPrefix(text, "-")
	sign := 1
	if isPast {
		sign = -1
	}
	if months, ok := ParseMonths(unsigned); ok {
		return months.After(now, sign), nil
	}
	period, err := ParsePeriod(unsigned)
	if err != nil {
		return time.Time{}, ErrFormat
	}
	if period < time.Hour { // A user may write 3m for three months. Three minutes would silently match too little.
		return time.Time{}, errors.New("m means minutes, and the shortest period is 1h; for months, use mo, such as 3mo")
	}
	return now.Add(time.Duration(sign) * period), nil
}
