// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"
	"time"
	_ "time/tzdata" // Do not depend on the host's time zone database.

	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

func loadZone(t *testing.T, name string) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

func formatPeriod(p report.Period) string {
	return p.From.Format(time.RFC3339) + " " + p.To.Format(time.RFC3339)
}

func TestPeriodsFollowTheCalendarOfTheTimeZone(t *testing.T) {
	t.Parallel()
	now := at("2026-12-31 23:30").In(loadZone(t, "Europe/Berlin")) // It is already 2027 there.
	for text, want := range map[string]string{
		"last-quarter": "2026-10-01T00:00:00+02:00 2027-01-01T00:00:00+01:00",
		"2026-Q4":      "2026-10-01T00:00:00+02:00 2027-01-01T00:00:00+01:00",
		"this-quarter": "2027-01-01T00:00:00+01:00 2027-04-01T00:00:00+02:00",
		"last-month":   "2026-12-01T00:00:00+01:00 2027-01-01T00:00:00+01:00",
		"2026-12":      "2026-12-01T00:00:00+01:00 2027-01-01T00:00:00+01:00",
		"Next Month":   "2027-02-01T00:00:00+01:00 2027-03-01T00:00:00+01:00",
		"last-year":    "2026-01-01T00:00:00+01:00 2027-01-01T00:00:00+01:00",
		"2026":         "2026-01-01T00:00:00+01:00 2027-01-01T00:00:00+01:00",
	} {
		if got, err := report.ParsePeriod(text, now); err != nil || formatPeriod(got) != want {
			t.Errorf("%s: got %s, %v; want %s", text, formatPeriod(got), err, want)
		}
	}
	for _, text := range []string{"2026-Q5", "2026-13", "2026-0", "Q4", "26", "2026-12-01", "last"} {
		if got, err := report.ParsePeriod(text, now); err == nil {
			t.Errorf("%s: got %s, want an error", text, formatPeriod(got))
		}
	}
}

func TestADateIsAWholeLocalDay(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ zone, text, want string }{
		{"Europe/Berlin", "2026-10-25", "2026-10-25T00:00:00+02:00 2026-10-26T00:00:00+01:00"},
		{"Europe/Berlin", "today", "2027-01-01T00:00:00+01:00 2027-01-02T00:00:00+01:00"},
		{"Europe/Berlin", "2026-12-01 09:00", "2026-12-01T09:00:00+01:00 2026-12-01T09:00:00+01:00"},
		{"Europe/Berlin", "6mo", "2027-07-01T00:30:00+02:00 2027-07-01T00:30:00+02:00"},
		{"America/Santiago", "2024-09-08", "2024-09-08T01:00:00-03:00 2024-09-09T00:00:00-03:00"}, // The day has no midnight.
	} {
		zone := loadZone(t, tt.zone)
		got, err := report.ParseBound(tt.text, at("2026-12-31 23:30").In(zone))
		got.From, got.To = got.From.In(zone), got.To.In(zone)
		if err != nil || formatPeriod(got) != tt.want {
			t.Errorf("%s in %s: got %s, %v; want %s", tt.text, tt.zone, formatPeriod(got), err, tt.want)
		}
	}
}
