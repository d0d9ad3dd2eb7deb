// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

func TestParsePeriod_AcceptsValidPeriods(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	for text, want := range map[string]time.Duration{
		"1m":        time.Minute,
		"90m":       90 * time.Minute,
		"1.5h":      90 * time.Minute,
		"24h0m0s":   day,
		"90.9s":     90 * time.Second,
		"36h":       36 * time.Hour,
		"30d":       30 * day,
		"2w":        14 * day,
		"1d12h":     36 * time.Hour,
		"1w2d3h4m":  9*day + 3*time.Hour + 4*time.Minute,
		"0d5m":      5 * time.Minute,
		"007d":      7 * day,
		"520w":      520 * 7 * day,
		"3640d":     520 * 7 * day,
		"87360h":    520 * 7 * day,
		"5241600m":  520 * 7 * day,
		"519w6d24h": 520 * 7 * day,
	} {
		if got, err := datetime.ParsePeriod(text); err != nil || got != want {
			t.Errorf("%s: got %s and %v, want %s", text, got, err, want)
		}
	}
}

func TestParsePeriod_ExplainsInvalidPeriods(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":             "is empty",
		"30":           "use 30m, 30h, 30d or 30w",
		"-1d":          "cannot be negative",
		"1.5d":         "whole numbers",
		"1,5d":         "whole numbers",
		"12h1d":        "largest first",
		"1d1d":         "each unit at most once",
		"59s":          "the minimum period is 1m",
		"1d 12h":       "without spaces",
		" 1d":          "without spaces",
		"1d\n":         "without spaces",
		"30D":          "weeks (w), days (d)",
		"1M":           "weeks (w), days (d)",
		"2y":           "weeks (w), days (d)",
		"soon":         "such as 30d",
		"٣d":           "such as 30d",
		"0m":           "the minimum period is 1m",
		"0w0d":         "the minimum period is 1m",
		"520w1m":       "the maximum period is 520w",
		"1000w":        "the maximum period is 520w",
		"99999999999d": "the maximum period is 520w",
	} {
		if got, err := datetime.ParsePeriod(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %s and %v, want %q", text, got, err, want)
		}
	}
}

func TestFormattedPeriodsKeepTheirLength(t *testing.T) {
	t.Parallel()
	for d, want := range map[time.Duration][2]string{
		720 * time.Hour:  {"30d", "30 days"},
		24 * time.Hour:   {"1d", "1 day"},
		36 * time.Hour:   {"36h", "36 hours"},
		10 * time.Hour:   {"10h", "10 hours"},
		90 * time.Minute: {"1h30m", "90 minutes"},
		10 * time.Minute: {"10m", "10 minutes"},
		90 * time.Second: {"1m30s", "90 seconds"},
		30 * time.Second: {"30s", "30 seconds"},
	} {
		if got := [2]string{datetime.FormatPeriod(d), datetime.DescribePeriod(d)}; got != want {
			t.Errorf("%s: got %q, want %q", d, got, want)
		}
	}
}
