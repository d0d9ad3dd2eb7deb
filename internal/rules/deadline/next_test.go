// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline_test

import (
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // Do not depend on the host's time zone database.

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// nineOn returns 09:00 UTC on a day.
func nineOn(t *testing.T, day string) *metav1.Time {
	t.Helper()
	return timeIn(t, "UTC", day+" 09:00")
}

func timeIn(t *testing.T, zoneName, text string) *metav1.Time {
	t.Helper()
	zone, err := time.LoadLocation(zoneName)
	if err != nil {
		t.Fatal(err)
	}
	at, err := time.ParseInLocation("2006-01-02 15:04", text, zone)
	if err != nil {
		t.Fatal(err)
	}
	return &metav1.Time{Time: at}
}

func recurringItem(due *metav1.Time, renewal v1alpha1.Renewal) *v1alpha1.WorkItem {
	return &v1alpha1.WorkItem{Spec: v1alpha1.WorkItemSpec{DueTime: &metav1.Time{Time: due.UTC()}, Renewal: &renewal}}
}

func TestDefaultNextDueTime(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		renewal            v1alpha1.Renewal
		due, today, wanted string
	}{
		"early":             {v1alpha1.Renewal{Every: "1y"}, "2027-01-10", "2026-12-01", "2028-01-10 2029-01-10"},
		"years late":        {v1alpha1.Renewal{Every: "1y"}, "2020-01-10", "2026-12-01", "2027-01-10 2028-01-10"},
		"end of the month":  {v1alpha1.Renewal{Every: "1mo"}, "2027-01-31", "2027-01-01", "2027-02-28 2027-03-31 2027-04-30 2027-05-31"},
		"leap day":          {v1alpha1.Renewal{Every: "1y"}, "2028-02-29", "2028-01-01", "2029-02-28 2030-02-28 2031-02-28 2032-02-29"},
		"from a completion": {v1alpha1.Renewal{Every: "90d", From: v1alpha1.RenewFromCompletion}, "2027-01-10", "2027-01-01", "2027-04-01"},
	} {
		item := recurringItem(nineOn(t, tc.due), tc.renewal)
		now := nineOn(t, tc.today).Add(3 * time.Hour)
		for want := range strings.FieldsSeq(tc.wanted) {
			next := deadline.DefaultNextDueTime(item, now)
			if !next.Equal(nineOn(t, want)) {
				t.Fatalf("%s: got %v, want %s", name, next, want)
			}
			deadline.Renew(item, next, deadline.Author{Time: now})
		}
	}
}

func TestDefaultNextDueTimeKeepsTheLocalTimeOfDay(t *testing.T) {
	t.Parallel()
	due := timeIn(t, "Europe/Berlin", "2027-01-01 00:00")
	item := recurringItem(due, v1alpha1.Renewal{Every: "6mo"})
	if got := deadline.DefaultNextDueTime(item, due.Time); !got.Time.Equal(due.AddDate(0, 6, 0)) {
		t.Errorf("got %s, want midnight on 1 July", got.In(due.Location()))
	}
}

// A user in Berlin has renewed from 31 January to 30 April, which moved the time of day in UTC.
func TestDefaultNextDueTimeReturnsToTheEndOfTheMonthInAnotherZone(t *testing.T) {
	t.Parallel()
	item := recurringItem(nineOn(t, "2027-01-31"), v1alpha1.Renewal{Every: "3mo"})
	now := nineOn(t, "2027-01-01").Time
	deadline.Renew(item, timeIn(t, "UTC", "2027-04-30 08:00"), deadline.Author{Time: now})
	if got, want := deadline.DefaultNextDueTime(item, now), timeIn(t, "UTC", "2027-07-31 08:00"); !got.Equal(want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Santiago's clocks skip from 00:00 to 01:00 on 5 September 2027.
func TestDefaultNextDueTimeKeepsTheDayIfMidnightIsSkipped(t *testing.T) {
	t.Parallel()
	due := timeIn(t, "America/Santiago", "2027-08-05 00:00")
	item := recurringItem(due, v1alpha1.Renewal{Every: "1mo"})
	if got, want := deadline.DefaultNextDueTime(item, due.Time), timeIn(t, "America/Santiago", "2027-09-05 01:00"); !got.Equal(want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

// 09:00 on 1 March in Sydney is on 28 February in UTC.
func TestDefaultNextDueTimeIsTheSameWhoeverRenews(t *testing.T) {
	t.Parallel()
	const sydney = "Australia/Sydney"
	for name, tc := range map[string]struct {
		zone, record string
		from         v1alpha1.RenewalBase
	}{
		"zone of the interval":  {zone: sydney, record: `{"timeZone":"UTC"}`},
		"zone of the import":    {record: `{"timeZone":"Australia/Sydney"}`},
		"zone in the header":    {record: `{"timeZone":"UTC","headerZone":"Australia/Sydney"}`},
		"offset in the header":  {record: `{"headerZone":"UTC+11"}`},
		"unknown zone":          {zone: "Australia/Sidney", record: `{"timeZone":"Australia/Sydney"}`},
		"counted from the work": {zone: sydney, from: v1alpha1.RenewFromCompletion},
	} {
		for _, userZone := range []string{"UTC", "America/Los_Angeles", sydney} {
			item := recurringItem(timeIn(t, sydney, "2027-03-01 09:00"), v1alpha1.Renewal{Every: "1mo", From: tc.from, TimeZone: tc.zone})
			item.Annotations = map[string]string{v1alpha1.AnnotationLastImported: tc.record}
			now := timeIn(t, sydney, "2027-03-01 08:00").In(timeIn(t, userZone, "2027-01-01 00:00").Location())
			if got, want := deadline.DefaultNextDueTime(item, now), timeIn(t, sydney, "2027-04-01 09:00"); !got.Equal(want) {
				t.Errorf("%s, user in %s: got %s, want %s", name, userZone, got, want)
			}
		}
	}
}

// Each date is completed and replaced by the next one, and Git then adopts that date.
func TestDefaultNextDueTimeReturnsToADayThatAnEarlierDateHad(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ every, dates, want string }{
		{"3mo", "2027-03-31 2027-06-30", "2027-09-30"},
		{"3mo", "2027-03-31 2027-06-30 2027-09-30", "2027-12-31"},
		{"3mo", "2027-06-30 2027-09-30", "2027-12-30"},
		{"3mo", "2027-05-31 2027-06-30 2027-09-30", "2027-12-30"},
		{"1mo", "2027-02-28", "2027-03-28"},
		{"1mo", "2027-01-30 2027-02-28", "2027-03-30"},
		{"1mo", "2027-01-31 2027-02-28 2027-03-30 2027-04-30", "2027-05-30"},
		{"1mo", "2027-03-30 2027-03-31 2027-04-30", "2027-05-31"},
		{"1y", "2028-02-29 2029-02-28 2030-02-28 2031-02-28", "2032-02-29"},
	} {
		dates := strings.Fields(tc.dates)
		item := recurringItem(nineOn(t, dates[0]), v1alpha1.Renewal{Every: tc.every})
		now := nineOn(t, "2027-01-01").Time
		observe := func() {
			item.Generation++
			item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		}
		observe()
		for _, date := range dates[1:] {
			now = now.Add(time.Minute)
			deadline.Renew(item, nineOn(t, date), deadline.Author{Time: now})
			observe()
			item.Spec.DueTime = nineOn(t, date)
			observe()
		}
		if got := deadline.DefaultNextDueTime(item, now); !got.Equal(nineOn(t, tc.want)) {
			t.Errorf("every %s after %s: got %s, want %s", tc.every, tc.dates, got, tc.want)
		}
	}
}

func TestListSkipped(t *testing.T) {
	t.Parallel()
	monthly := v1alpha1.Renewal{Every: "1mo"}
	for name, tc := range map[string]struct {
		renewal                v1alpha1.Renewal
		due, today, next, want string
	}{
		"on time":           {monthly, "2026-11-30", "2026-11-29", "2026-12-30", ""},
		"a month late":      {monthly, "2026-11-30", "2026-12-31", "2027-01-30", "2026-12-30"},
		"month ends":        {monthly, "2027-01-31", "2027-04-02", "2027-04-30", "2027-02-28 2027-03-31"},
		"dates to come":     {monthly, "2026-11-30", "2026-12-31", "2027-06-30", "2026-12-30"},
		"a past next date":  {monthly, "2026-11-30", "2027-03-01", "2027-01-30", "2026-12-30"},
		"from a completion": {v1alpha1.Renewal{Every: "1mo", From: v1alpha1.RenewFromCompletion}, "2026-11-30", "2026-12-31", "2027-01-31", ""},
	} {
		item := recurringItem(nineOn(t, tc.due), tc.renewal)
		var days []string
		for _, skipped := range deadline.ListSkipped(item, nineOn(t, tc.next), nineOn(t, tc.today).Time) {
			days = append(days, skipped.Format(time.DateOnly))
		}
		if got := strings.Join(days, " "); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestListSkippedIsBounded(t *testing.T) {
	t.Parallel()
	item := recurringItem(nineOn(t, "1970-01-01"), v1alpha1.Renewal{Every: "1d"})
	now := nineOn(t, "2027-01-01").Time
	if got := deadline.ListSkipped(item, deadline.DefaultNextDueTime(item, now), now); len(got) != deadline.MaxSkipped {
		t.Errorf("got %d dates, want %d", len(got), deadline.MaxSkipped)
	}
}
