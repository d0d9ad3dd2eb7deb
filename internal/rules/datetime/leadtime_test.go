// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// countBack finds the same day some months earlier by stepping through the calendar.
func countBack(due time.Time, months int) time.Time {
	at := due
	for months > 0 || at.Day() > due.Day() {
		if at.Day() == 1 {
			months--
		}
		at = at.Add(-24 * time.Hour)
	}
	return at
}

func TestMonthsMatchTheCalendar(t *testing.T) {
	t.Parallel()
	sydney := time.FixedZone("", 11*60*60) // Its date differs from that in UTC.
	for text, months := range map[string]int{"1mo": 1, "2mo": 2, "3mo": 3, "6mo": 6, "11mo": 11, "1y": 12, "18mo": 18, "2y": 24} {
		lead, err := datetime.ParseLeadTime(text)
		if err != nil {
			t.Fatal(err)
		}
		for due := time.Date(2027, 1, 1, 9, 0, 0, 0, sydney); due.Year() <= 2050; due = due.AddDate(0, 0, 1) {
			if got, want := lead.Before(due), due.Sub(countBack(due, months)); got != want || got > lead.Longest() {
				t.Fatalf("%s before %s: got %s, want %s and at most %s", text, due, got, want, lead.Longest())
			}
		}
	}
}

func TestLeadTimeErrorsNameTheUnits(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"3M", "3 months", "0mo", "100mo", "10y", "1y6mo", "1mo2d", "1.5y"} {
		if _, err := datetime.ParseLeadTime(text); fmt.Sprint(err) != "write months as 1mo to 99mo and years as 1y to 9y, without another unit" {
			t.Errorf("%s: got %v", text, err)
		}
	}
}
