// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import (
	"regexp"
	"strconv"
	"time"
)

// A manager of a163f13e reads only these spellings, and would silently skip a reminder such as 1.5h after a rollback.
var (
	storedPeriodPattern   = regexp.MustCompile(`^(\d+(mo|y)|(\d+w)?(\d+d)?(\d+h)?(\d+m)?)$`)
	storedIntervalPattern = regexp.MustCompile(`^[1-9]\d*(d|w|mo|y)$`)
)

// SpellPeriod returns the text to store for a valid reminder or repeat.
func SpellPeriod(text string, length time.Duration) string {
	if storedPeriodPattern.MatchString(text) {
		return text
	}
	return FormatPeriod(length)
}

// SpellInterval returns the text to store for a valid renewal.
func SpellInterval(text string, interval Interval) string {
	if storedIntervalPattern.MatchString(text) {
		return text
	}
	return strconv.Itoa(interval.days) + "d"
}
