// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"net/http"
	"strconv"
	"strings"
	"time"
)

// MaxRetryAfter caps the result of ParseRetryAfter. At about 146 years, it leaves room to add a backoff without
// overflow.
const MaxRetryAfter = time.Duration(1 << 62)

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
	date, err := http.ParseTime(value)
	if err != nil {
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
