// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package quiethours_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
)

var (
	nights   = v1alpha1.QuietTime{From: "20:00", To: "07:00"}
	weekends = v1alpha1.QuietTime{From: "00:00", To: "24:00", Weekdays: []v1alpha1.Weekday{"Saturday", "Sunday"}}
)

// TestAt uses Berlin time. 24 December 2026 is a Thursday.
func TestAt(t *testing.T) {
	t.Parallel()
	const never = "never"
	for name, tc := range map[string]struct {
		weekly []v1alpha1.QuietTime
		dates  []v1alpha1.QuietDate
		at     string
		until  string // Empty if not quiet.
	}{
		"in the evening":                   {weekly: []v1alpha1.QuietTime{nights}, at: "2026-12-21T20:00:00+01:00", until: "2026-12-22T07:00:00+01:00"},
		"after midnight":                   {weekly: []v1alpha1.QuietTime{nights}, at: "2026-12-22T06:59:59+01:00", until: "2026-12-22T07:00:00+01:00"},
		"at its end":                       {weekly: []v1alpha1.QuietTime{nights}, at: "2026-12-22T07:00:00+01:00"},
		"before it begins":                 {weekly: []v1alpha1.QuietTime{nights}, at: "2026-12-21T19:59:59+01:00"},
		"a night and a weekend are merged": {weekly: []v1alpha1.QuietTime{nights, weekends}, at: "2026-12-18T21:00:00+01:00", until: "2026-12-21T07:00:00+01:00"},
		"a night that begins on a Friday":  {weekly: []v1alpha1.QuietTime{{From: "20:00", To: "07:00", Weekdays: []v1alpha1.Weekday{"Friday"}}}, at: "2026-12-19T03:00:00+01:00", until: "2026-12-19T07:00:00+01:00"},
		"the night after it":               {weekly: []v1alpha1.QuietTime{{From: "20:00", To: "07:00", Weekdays: []v1alpha1.Weekday{"Friday"}}}, at: "2026-12-19T21:00:00+01:00"},
		"a date":                           {dates: []v1alpha1.QuietDate{"2026-12-25"}, at: "2026-12-25T00:00:00+01:00", until: "2026-12-26T00:00:00+01:00"},
		"the evening before a date":        {dates: []v1alpha1.QuietDate{"2026-12-25"}, at: "2026-12-24T23:59:59+01:00"},
		"a range of dates and a night":     {weekly: []v1alpha1.QuietTime{nights}, dates: []v1alpha1.QuietDate{"2026-12-24/2027-01-01"}, at: "2026-12-23T22:00:00+01:00", until: "2027-01-02T07:00:00+01:00"},
		"equal times mean a whole day":     {weekly: []v1alpha1.QuietTime{{From: "08:00", To: "08:00", Weekdays: []v1alpha1.Weekday{"Monday"}}}, at: "2026-12-22T07:00:00+01:00", until: "2026-12-22T08:00:00+01:00"},
		"every day never ends":             {weekly: []v1alpha1.QuietTime{{From: "00:00", To: "24:00"}}, at: "2026-12-22T07:00:00+01:00", until: never},
		"day and night never end":          {weekly: []v1alpha1.QuietTime{nights, {From: "07:00", To: "20:00"}}, at: "2026-12-22T07:00:00+01:00", until: never},
		"all dates never end":              {dates: []v1alpha1.QuietDate{"2026-01-01/9999-12-31"}, at: "2026-12-22T07:00:00+01:00", until: never},
		"one free minute a week":           {weekly: []v1alpha1.QuietTime{{From: "00:00", To: "24:00", Weekdays: []v1alpha1.Weekday{"Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"}}, {From: "00:01", To: "24:00", Weekdays: []v1alpha1.Weekday{"Sunday"}}}, at: "2026-12-22T07:00:00+01:00", until: "2026-12-27T00:00:00+01:00"},
		"the last day of a leap year":      {weekly: []v1alpha1.QuietTime{nights}, at: "2040-12-31T21:00:00+01:00", until: "2041-01-01T07:00:00+01:00"},
		// The clock goes from 02:00 to 03:00.
		"DST skips the end":           {weekly: []v1alpha1.QuietTime{{From: "20:00", To: "02:30"}}, at: "2026-03-29T01:30:00+01:00", until: "2026-03-29T03:00:00+02:00"},
		"DST skips the whole window":  {weekly: []v1alpha1.QuietTime{{From: "02:00", To: "03:00"}}, at: "2026-03-29T03:00:00+02:00"},
		"DST starts during the night": {weekly: []v1alpha1.QuietTime{nights}, at: "2026-03-28T20:00:00+01:00", until: "2026-03-29T07:00:00+02:00"},
		// The clock goes from 03:00 back to 02:00.
		"DST repeats the whole window":     {weekly: []v1alpha1.QuietTime{{From: "02:00", To: "03:00"}}, at: "2026-10-25T02:00:00+02:00", until: "2026-10-25T03:00:00+01:00"},
		"DST ends during the night":        {weekly: []v1alpha1.QuietTime{nights}, at: "2026-10-24T20:00:00+02:00", until: "2026-10-25T07:00:00+01:00"},
		"DST repeats the end, first time":  {weekly: []v1alpha1.QuietTime{{From: "20:00", To: "02:30"}}, at: "2026-10-25T01:00:00+02:00", until: "2026-10-25T02:30:00+02:00"},
		"DST repeats the end, second time": {weekly: []v1alpha1.QuietTime{{From: "20:00", To: "02:30"}}, at: "2026-10-25T02:10:00+01:00", until: "2026-10-25T02:30:00+01:00"},
	} {
		hours, err := quiethours.Parse(&v1alpha1.QuietHours{TimeZone: "Europe/Berlin", Weekly: tc.weekly, Dates: tc.dates})
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		at, err := time.Parse(time.RFC3339, tc.at)
		if err != nil {
			t.Fatal(err)
		}
		until, isQuiet := hours.At(at)
		got := ""
		switch {
		case isQuiet && until.IsZero():
			got = never
		case isQuiet:
			got = until.UTC().Format(time.RFC3339)
		}
		want := tc.until
		if end, err := time.Parse(time.RFC3339, want); err == nil {
			want = end.UTC().Format(time.RFC3339)
		}
		if got != want {
			t.Errorf("%s: quiet until %q, want %q", name, got, want)
		}
	}
}

func TestParse_SuggestsAFix(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		q    v1alpha1.QuietHours
		want string
	}{
		"a city":         {v1alpha1.QuietHours{TimeZone: "Berlin"}, "use Europe/Berlin"},
		"lower case":     {v1alpha1.QuietHours{TimeZone: "america/new_york"}, "use America/New_York"},
		"lower-case utc": {v1alpha1.QuietHours{TimeZone: "utc"}, "use UTC"},
		"an offset":      {v1alpha1.QuietHours{TimeZone: "UTC+2"}, "such as Europe/Berlin"},
		"a slash":        {v1alpha1.QuietHours{TimeZone: "/"}, "such as Europe/Berlin"},
		"Local":          {v1alpha1.QuietHours{TimeZone: "Local"}, "such as Europe/Berlin"},
		"localtime":      {v1alpha1.QuietHours{TimeZone: "localtime"}, "such as Europe/Berlin"},
		"empty":          {v1alpha1.QuietHours{}, "such as Europe/Berlin"},
		"invalid time":   {v1alpha1.QuietHours{TimeZone: "UTC", Weekly: []v1alpha1.QuietTime{{From: "8:00", To: "25:00"}}}, "use times of day such as 20:00"},
		"invalid day":    {v1alpha1.QuietHours{TimeZone: "UTC", Dates: []v1alpha1.QuietDate{"2027-02-29"}}, "use a date such as 2026-12-25"},
		"reversed range": {v1alpha1.QuietHours{TimeZone: "UTC", Dates: []v1alpha1.QuietDate{"2027-02-02/2027-02-01"}}, "use a date such as 2026-12-25"},
	} {
		hours, err := quiethours.Parse(&tc.q)
		if err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: got %v, want an error with %q", name, err, tc.want)
		}
		if _, isQuiet := hours.At(time.Date(2027, 2, 1, 12, 0, 0, 0, time.UTC)); isQuiet {
			t.Errorf("%s: it is quiet", name)
		}
	}
}

// An invalid entry must not disable the others: a typo in a list of holidays must not cause notifications at night.
func TestParse_KeepsValidEntries(t *testing.T) {
	t.Parallel()
	hours, err := quiethours.Parse(&v1alpha1.QuietHours{
		TimeZone: "UTC", Weekly: []v1alpha1.QuietTime{nights}, Dates: []v1alpha1.QuietDate{"2027-02-29", "2027-03-01"},
	})
	if err == nil {
		t.Error("want an error")
	}
	until, isQuiet := hours.At(time.Date(2027, 2, 28, 22, 0, 0, 0, time.UTC))
	if want := time.Date(2027, 3, 2, 7, 0, 0, 0, time.UTC); !isQuiet || !until.Equal(want) {
		t.Errorf("quiet: %t until %s, want until %s", isQuiet, until, want)
	}
}

func TestParse_NoQuietHoursIsNeverQuiet(t *testing.T) {
	t.Parallel()
	hours, err := quiethours.Parse(nil)
	if _, isQuiet := hours.At(time.Unix(0, 0)); err != nil || isQuiet {
		t.Errorf("quiet: %t, error %v", isQuiet, err)
	}
}

var seed = flag.Uint64("seed", 1, "the seed of TestAt_MatchesBruteForce")

// unusualZones lists time zones with unusual offset changes: at midnight, by half an hour, by a day, for Ramadan,
// backwards in summer, or frequent.
var unusualZones = strings.Fields(`UTC Europe/Berlin Europe/Dublin Europe/Moscow Europe/Istanbul Europe/Volgograd America/New_York
	America/Los_Angeles America/St_Johns America/Havana America/Sao_Paulo America/Santiago America/Asuncion America/Caracas
	America/Nuuk America/Scoresbysund America/Argentina/San_Luis Africa/Cairo Africa/Casablanca Africa/Juba Asia/Amman
	Asia/Beirut Asia/Gaza Asia/Kathmandu Asia/Kolkata Asia/Pyongyang Asia/Tehran Asia/Tokyo Asia/Ulaanbaatar
	Australia/Adelaide Australia/Eucla Australia/Lord_Howe Antarctica/Casey Antarctica/Troll Atlantic/Azores
	Pacific/Apia Pacific/Auckland Pacific/Chatham Pacific/Fakaofo Pacific/Kiritimati Pacific/Norfolk Etc/GMT+12`)

// TestAt_MatchesBruteForce compares At with a minute-by-minute check of the local time.
func TestAt_MatchesBruteForce(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(*seed, 0))
	ends := 0
	for n := range 2000 {
		zone, err := time.LoadLocation(unusualZones[n%len(unusualZones)])
		if err != nil {
			t.Fatal(err)
		}
		at := time.Unix(random.Int64N(2*365*24*60)*60, 0).AddDate(5+random.IntN(60), 0, 0)
		if _, set := at.In(zone).ZoneBounds(); !set.IsZero() && n%4 != 0 { //nolint:forbidigo // It only picks an input.
			at = set.Truncate(time.Minute).Add(time.Duration(random.IntN(4*24*60)-3*24*60) * time.Minute)
		}
		q := randomHours(random, at.In(zone))
		hours, err := quiethours.Parse(&q)
		if err != nil {
			t.Fatalf("seed %d: %+v: %v", *seed, q, err)
		}
		want := at
		const longest = 30 * 24 * time.Hour
		for want.Sub(at) < longest && isQuietByBruteForce(&q, want.In(zone)) {
			want = want.Add(time.Minute)
		}
		until, isQuiet := hours.At(at)
		switch {
		case isQuiet != want.After(at):
			t.Fatalf("seed %d: %+v is quiet at %s: %t", *seed, q, at.In(zone), isQuiet)
		case want.Sub(at) >= longest:
			if !until.IsZero() && until.Before(want) {
				t.Fatalf("seed %d: %+v is quiet at %s until %s, want longer than %s", *seed, q, at.In(zone), until.In(zone), want.In(zone))
			}
		case isQuiet && !until.Equal(want):
			t.Fatalf("seed %d: %+v is quiet at %s until %s, want %s", *seed, q, at.In(zone), until.In(zone), want.In(zone))
		case isQuiet:
			ends++
		}
	}
	if ends < 500 {
		t.Errorf("seed %d: only %d quiet times had an end to compare", *seed, ends)
	}
}

// randomHours generates quiet hours near a time.
func randomHours(random *rand.Rand, near time.Time) v1alpha1.QuietHours {
	q := v1alpha1.QuietHours{TimeZone: near.Location().String()}
	for range 1 + random.IntN(4) {
		from, to := random.IntN(24*60), random.IntN(24*60+1)
		if random.IntN(2) == 0 { // Favour common times, to get adjacent windows and DST hours.
			from, to = from/360*360, to/30%8*30
		}
		w := v1alpha1.QuietTime{From: fmt.Sprintf("%02d:%02d", from/60, from%60), To: fmt.Sprintf("%02d:%02d", to/60, to%60)}
		for d := range 7 {
			if random.IntN(3) == 0 {
				w.Weekdays = append(w.Weekdays, v1alpha1.Weekday(time.Weekday(d).String()))
			}
		}
		q.Weekly = append(q.Weekly, w)
	}
	for range random.IntN(3) {
		first := near.AddDate(0, 0, random.IntN(6)-3)
		q.Dates = append(q.Dates, v1alpha1.QuietDate(first.Format(time.DateOnly)+"/"+first.AddDate(0, 0, random.IntN(4)).Format(time.DateOnly)))
	}
	return q
}

// isQuietByBruteForce is the reference implementation: it checks the local date and time of now against each entry.
func isQuietByBruteForce(q *v1alpha1.QuietHours, now time.Time) bool {
	clock, date := now.Format("15:04"), now.Format(time.DateOnly)
	today, yesterday := now.Weekday(), (now.Weekday()+6)%7
	for _, w := range q.Weekly {
		begins := func(d time.Weekday) bool {
			return len(w.Weekdays) == 0 || slices.Contains(w.Weekdays, v1alpha1.Weekday(d.String()))
		}
		if w.From < w.To {
			if begins(today) && w.From <= clock && clock < w.To {
				return true
			}
		} else if (begins(today) && w.From <= clock) || (begins(yesterday) && clock < w.To) {
			return true
		}
	}
	for _, d := range q.Dates {
		if first, last, _ := strings.Cut(string(d), "/"); first <= date && date <= last {
			return true
		}
	}
	return false
}
