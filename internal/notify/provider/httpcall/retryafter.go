// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"strconv"
	"strings"
	"time"
)

// MaxRetryAfter caps the result of ParseRetryAfter. At about 146 years, it leaves room to add a backoff without
// overflow.
const MaxRetryAfter = time.Duration(1 << 62)

// The three HTTP-date formats of RFC 9110 section 5.6.7, most common first. GMT is a literal because the RFC allows no
// other zone.
const (
	imfFixdate  = "Mon, 02 Jan 2006 15:04:05 GMT"
	rfc850Date  = "Monday, 02-Jan-06 15:04:05 GMT"
	asctimeDate = "Mon Jan _2 15:04:05 2006"
)

// ParseRetryAfter parses a Retry-After header (RFC 9110 section 10.2.3), which is either a number of seconds or a
// date. It returns the delay from now, capped at MaxRetryAfter, or 0 if the value is empty, negative, in the past or
// malformed.
func ParseRetryAfter(header string, now time.Time) time.Duration {
	value := strings.Trim(header, " \t")
	if value == "" {
		return 0
	}
	if strings.Trim(value, "0123456789") == "" {
		return parseSeconds(value)
	}
	date, ok := parseDate(value, now)
	if !ok {
		return 0
	}
	// Sub saturates, so a distant date cannot overflow.
	return min(max(date.Sub(now), 0), MaxRetryAfter)
}

// parseSeconds parses a string that contains only digits.
func parseSeconds(digits string) time.Duration {
	seconds, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || seconds > int64(MaxRetryAfter/time.Second) {
		return MaxRetryAfter
	}
	return time.Duration(seconds) * time.Second
}

func parseDate(value string, now time.Time) (time.Time, bool) {
	for _, layout := range []string{imfFixdate, asctimeDate} {
		if date, err := time.Parse(layout, value); err == nil {
			return date, true
		}
	}
	date, err := time.Parse(rfc850Date, value)
	if err != nil {
		return time.Time{}, false
	}
	// RFC 9110 section 5.6.7: a two-digit year that appears more than 50 years in the future means the most recent
	// past year with those digits.
	if date.After(now.AddDate(50, 0, 0)) {
		date = date.AddDate(-100, 0, 0)
	}
	return date, true
}
