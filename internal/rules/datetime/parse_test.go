// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/test/util/timezones"
)

var india = time.FixedZone("IST", 5*3600+1800)

// spellings maps a day or an instant to texts that mean it in India.
var spellings = map[string][]string{
	"2027-03-01": {"2027-03-01", " 2027-3-1\n", "2027/03/01", "2027.03.01", "20270301", "2027‑03‑01", `"2027-03-01"`, "1st of March 2027"},
	"2027-03-15": {
		"15 Mar 2027", "Mar 15, 2027", "March 15th, 2027", "15-Mar-2027", "15MAR2027", "2027-Mar-15", "Monday, 15 March 2027",
		"15/03/2027", "3/15/2027", "15.03.2027", "15.\u00a0March 2027",
	},
	"2027-05-05":           {"05/05/2027", "5 May 2027"},
	"2027-09-04":           {"Sat, Sept 4, 2027", "4 September 2027"},
	"2027-10-01":           {"1 Oct 2027"},
	"2027-03-01T11:30:00Z": {"2027-03-01 17:00", "2027-03-01T17:00", "March 1, 2027 at 5\u202fpm", "Mon Mar  1 17:00:00 IST 2027", "20270301T1700"},
	"2027-03-01T17:00:00Z": {
		"2027-03-01T17:00:00Z", "2027-03-01t17:00:00.999z", "2027-03-01T18:00:00+0100", "2027-03-01T12:00-05:00",
		"2027-03-01 18:00:00+01", "2027-03-01T17:00:00,123456789+00:00", "2027-03-01 18:00 UTC+1", "2027-03-01 17:00UTC",
		"notAfter=Mar  1 17:00:00 2027 GMT", "Not After : Mar  1 17:00:00 2027 GMT", "Mar 01, 2027 17:00 UTC",
		"Mon Mar  1 17:00:00 UTC 2027", "Mon Mar  1 06:00:00 PM CET 2027", "Mon 01 Mar 2027 09:00:00 AM PST",
		"Mon, 01 Mar 2027 17:00:00 GMT", "Mon Mar 1 18:00:00 2027 +0100", "Mon 2027-03-01 17:00:00 UTC",
		"2027-03-01 11:00:00.5 -0600 CST m=+0.000012", "Mon Mar 01 2027 18:00:00 GMT+0100 (Central European Standard Time)",
		"2027-03-01T18:00+01:00[Europe/Paris]", "2027-03-01 12:00 America/New_York",
		"20270301T170000Z", "20270301170000Z", "2027-03-01T170000Z", "1803920400", "1803920400000",
	},
}

func formatDate(at time.Time, isDay bool) string {
	if isDay {
		return at.Format(time.DateOnly)
	}
	return at.UTC().Format(time.RFC3339)
}

func TestParse_AcceptsUnambiguousSpellings(t *testing.T) {
	t.Parallel()
	for want, texts := range spellings {
		for _, text := range texts {
			if at, isDay, err := datetime.Parse(text, india); err != nil || formatDate(at, isDay) != want {
				t.Errorf("%q: got %s and %v, want %s", text, formatDate(at, isDay), err, want)
			}
		}
	}
}

func TestParse_NamesTheCause(t *testing.T) {
	t.Parallel()
	for want, texts := range map[string][]string{
		"ambiguous; write the year first: 2027-03-01 or 2027-01-03": {"01/03/2027", "1.3.2027", "01-03-2027 17:00"},
		"the number is ambiguous":                                   {"2027030117"},
		"CST is unknown or ambiguous":                               {"2027-03-01 17:00 CST"},
		"unknown time zone Europe/Belin":                            {"2027-03-01 17:00 Europe/Belin"},
		"out of range for the month":                                {"2027-02-29", "31 Apr 2027"},
		"out of range":                                              {"2027-03-01 25:00", "2027-03-01 13:00 PM", "2027-03-01 17:00+99:00"},
		"no time zone has the UTC offset":                           {"2027-03-01 09:00-17:00", "2027-03-01 10:00\u201311:30", "2027-03-01 9:00-13", "2027-03-01T09:00:00+15:00"},
		"is a Monday, not a Friday":                                 {"Fri 1 Mar 2027"},
		"longer than 128 bytes":                                     {strings.Repeat("1", 1<<20)},
		"unknown format": {
			"", "soon", "n/a", "tomorrow", "17:00", "30d", "2027", "2027-03", "March 2027", "1 March", "27-03-01", "15/03/27", "2027-15-03",
			"2027-03-01 2027-04-01", "2027-03-01 17:00 18:00", "2027-03-01 17", "46447",
		},
	} {
		for _, text := range texts {
			if at, _, err := datetime.Parse(text, india); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%.40q: got %s and %v, want %q", text, at, err, want)
			}
		}
	}
}

func TestParse_AcceptsTheOffsetOfEveryZone(t *testing.T) {
	t.Parallel()
	for _, name := range timezones.ListAll(t) {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}
		for year := 2000; year <= 2030; year++ {
			for _, month := range []time.Month{time.January, time.July} {
				want := time.Date(year, month, 1, 12, 0, 0, 0, zone)
				if got, _, err := datetime.Parse(want.Format(time.RFC3339), india); err != nil || !got.Equal(want) {
					t.Fatalf("%s: got %s and %v, want %s", zone, got, err, want)
				}
			}
		}
	}
}

func TestCheckTimeRange(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"2027-03-01 10:00-11:00":      true,
		"2027-03-01 9:00\u20135:00":   true,
		"2027-03-01 22:00-06:00 CET":  true,
		"March 1, 2027 9am-11":        true,
		"2027-03-01 10:00 -11:00":     true,
		"10:00-11:00":                 true,
		"2027-03-01T10:00:00-11:00":   false,
		"2027-03-01T10:00:00.5-11:00": false,
		"2027-03-01 10:00:00-05":      false,
		"2027-03-01 10:00 -0500":      false,
		"2027-03-01 10:00 UTC-11":     false,
		"2027-03-01 10:00+11:00":      false,
		"2027-03-01-05:00":            false,
	} {
		if _, err := datetime.ParseFrom(text, time.Time{}, 0); err != nil {
			t.Errorf("%q: %v", text, err)
		}
		if warning := datetime.CheckTimeRange(text); (warning != "") != want {
			t.Errorf("%q: got %q, want a warning: %t", text, warning, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, texts := range spellings {
		for _, text := range texts {
			f.Add(text)
		}
	}
	now := time.Date(2026, 12, 24, 12, 0, 0, 0, time.UTC)
	f.Fuzz(func(t *testing.T, text string) {
		at, isDay, err := datetime.Parse(text, time.UTC)
		fromNow, fromNowErr := datetime.ParseFrom(text, now, 0)
		if errors.Is(err, datetime.ErrOffset) {
			return // The standard library accepts any offset below 24 hours.
		}
		if want, stdErr := time.Parse(time.RFC3339, text); stdErr == nil && len(text) <= 128 && at.Unix() != want.Unix() {
			t.Fatalf("%q: got %s and %v, the standard library has %s", text, at, err, want)
		}
		if year := at.UTC().Year(); err != nil || year < 1970 || year > 9999 {
			return
		}
		if fromNowErr != nil || !fromNow.Equal(at) {
			t.Errorf("%q: Parse gives %s, ParseFrom %s and %v", text, at, fromNow, fromNowErr)
		}
		if again, _, err := datetime.Parse(formatDate(at, isDay), india); err != nil || !again.Equal(at) {
			t.Errorf("%q: %s is read back as %s and %v", text, at, again, err)
		}
	})
}
