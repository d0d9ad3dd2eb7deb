// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func mustParseRule(t *testing.T, schedule, zone string) recurrence.Rule {
	t.Helper()
	r, err := recurrence.Parse(schedule, zone)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func mustParseTime(t *testing.T, text string) time.Time {
	t.Helper()
	parsed, err := time.Parse(time.RFC3339, text)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func TestNext_HandlesDSTChanges(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, schedule, zone, after, want string }{
		{"winter", "0 9 15 1,4,7,10 *", "Europe/Berlin", "2026-12-24T00:00:00Z", "2027-01-15T08:00:00Z"},
		{"summer", "0 9 15 1,4,7,10 *", "Europe/Berlin", "2027-01-15T08:00:00Z", "2027-04-15T07:00:00Z"},
		{"02:30 does not exist", "30 2 * * *", "Europe/Berlin", "2027-03-27T12:00:00Z", "2027-03-28T01:00:00Z"},
		{"a skipped hour has one due time", "*/10 2 * * *", "Europe/Berlin", "2027-03-28T01:00:00Z", "2027-03-29T00:00:00Z"},
		{"02:30 is repeated", "30 2 * * *", "Europe/Berlin", "2027-10-30T12:00:00Z", "2027-10-31T00:30:00Z"},
		{"the second time does not count", "30 2 * * *", "Europe/Berlin", "2027-10-31T00:30:00Z", "2027-11-01T01:30:00Z"},
		{"between the two instances", "30 2 * * *", "Europe/Berlin", "2027-10-31T01:10:00Z", "2027-11-01T01:30:00Z"},
		{"a day that does not exist", "0 9 30 12 *", "Pacific/Apia", "2011-12-01T00:00:00Z", "2011-12-30T10:00:00Z"},
		{"no midnight", "0 0 * * *", "Africa/Cairo", "2026-04-23T12:00:00Z", "2026-04-23T22:00:00Z"},
		{"UTC without a zone", "0 9 * * 1", "", "2026-12-24T00:00:00Z", "2026-12-28T09:00:00Z"},
		{"29 February", "0 9 29 2 *", "", "2024-03-01T00:00:00Z", "2028-02-29T09:00:00Z"},
		{"a macro", "@monthly", "", "2026-12-24T00:00:00Z", "2027-01-01T00:00:00Z"},
	} {
		if got := mustParseRule(t, c.schedule, c.zone).Next(mustParseTime(t, c.after)); !got.Equal(mustParseTime(t, c.want)) {
			t.Errorf("%s: %s in %s after %s: got %s, want %s", c.name, c.schedule, c.zone, c.after, got, c.want)
		}
	}
}

func TestParse_SuggestsAFix(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ schedule, zone, want string }{
		{"0 9 31 2 *", "", "never matches"},
		{"0 9 30 2 *", "Europe/Berlin", "use a day that exists"},
		{"0 9 1 * *", "CEST", "such as Europe/Berlin"},
		{"0 9 1 * *", "europe/nowhere", "such as Europe/Berlin"},
		{"0 9 1 * *", "../../etc/passwd", "such as Europe/Berlin"},
		{"0 9 1 * *", "Local", "use an IANA name"},
		{"0 25 1 * *", "", `"25" for the hour: use 0 to 23`},
		{"60 9 1 * *", "", `"60" for the minute: use 0 to 59`},
		{"0 9 L-3 * *", "", `"L-3" for the day of the month: use 1 to 31, L`},
		{"0 9 32W * *", "", `"32W" for the day of the month`},
		{"0 22-2 * * *", "", `"22-2" for the hour: the range 22-2 ends before it starts`},
		{"0 9 * NOV-FEB *", "", `"NOV-FEB" for the month`},
		{"0 9 * * FRI-MON/2", "", `"FRI-MON/2" for the day of the week`},
		{"0 9 * * MON#6", "", `"MON#6" for the day of the week`},
		{"0 9 * * L", "", `"L" for the day of the week`},
		{"H 9 * * *", "", `"H" for the minute`},
		{", 9 * * *", "", "never matches"},
		{"@triggered", "", "use five fields"},
		{"@every_aligned 1h", "", "use five fields"},
		{"0 9 * 13 *", "", `"13" for the month: use 1 to 12`},
		{"0 9 * * 8", "", `"8" for the day of the week: use 0 to 7, where 0 and 7 are Sunday`},
		{"0 9 * *", "", "has 4 fields, but must have five"},
		{"0 0 9 * * *", "", "has 6 fields, but must have five"},
		{"", "", "has 0 fields, but must have five"},
		{"@every 1h", "", "use five fields"},
		{"@fortnightly", "", "use five fields"},
		{"TZ=UTC", "", "set timeZone instead"},
		{"CRON_TZ=Europe/Berlin 0 9 1 * *", "", "set timeZone instead"},
	} {
		if _, err := recurrence.Parse(c.schedule, c.zone); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q in %q: got %v, want %q", c.schedule, c.zone, err, c.want)
		}
	}
}

// minute is a wall-clock minute, with the instant at which the local time first reaches or skips it.
type minute struct {
	fields [5]int
	at     time.Time
}

// listWallClockMinutes returns every local minute in an interval.
func listWallClockMinutes(zone *time.Location, from, until time.Time) []minute {
	all := make([]minute, 0, int(until.Sub(from)/time.Minute))
	start := from.Add(-24 * time.Hour) // An offset change may have just occurred.
	_, offset := start.In(zone).Zone()
	latest := start.Add(time.Duration(offset) * time.Second)
	current := minute{fields: [5]int{latest.Minute(), latest.Hour(), latest.Day(), int(latest.Month()), int(latest.Weekday())}}
	for current.at = start; current.at.Before(until); current.at = current.at.Add(time.Minute) {
		_, offset := current.at.In(zone).Zone()
		for now := current.at.Add(time.Duration(offset) * time.Second); latest.Before(now); {
			latest = latest.Add(time.Minute)
			current.tick(latest)
			if !current.at.Before(from) {
				all = append(all, current)
			}
		}
	}
	return all
}

// tick advances the cron fields by one minute, to now.
func (m *minute) tick(now time.Time) {
	m.fields[0]++
	if m.fields[0] < 60 {
		return
	}
	m.fields[0] = 0
	m.fields[1]++
	if m.fields[1] < 24 {
		return
	}
	m.fields = [5]int{0, 0, now.Day(), int(now.Month()), int(now.Weekday())}
}

// bruteForceDueTimes returns the instants of the minutes that match a cron expression.
func bruteForceDueTimes(all []minute, schedule string) []time.Time {
	matches := newCronMatcher(schedule)
	var out []time.Time
	for _, m := range all {
		if matches(m.fields) && (len(out) == 0 || !m.at.Equal(out[len(out)-1])) {
			out = append(out, m.at)
		}
	}
	return out
}

// newCronMatcher is an independent cron implementation. If both day fields are restricted, either may match.
func newCronMatcher(schedule string) func([5]int) bool {
	parts := strings.Fields(schedule)
	var sets [5][60]bool
	for i, part := range parts {
		limits := [][2]int{{0, 59}, {0, 23}, {1, 31}, {1, 12}, {0, 6}}[i]
		for one := range strings.SplitSeq(part, ",") {
			span, step, _ := strings.Cut(one, "/")
			low, high := limits[0], limits[1]
			if span != "*" {
				from, to, isRange := strings.Cut(span, "-")
				low, _ = strconv.Atoi(from)
				high = low
				if isRange {
					high, _ = strconv.Atoi(to)
				}
			}
			by := 1
			if step != "" {
				by, _ = strconv.Atoi(step)
			}
			for v := low; v <= high; v += by {
				sets[i][v] = true
			}
		}
	}
	eitherDay := !strings.HasPrefix(parts[2], "*") && !strings.HasPrefix(parts[4], "*")
	return func(fields [5]int) bool {
		if !sets[0][fields[0]] || !sets[1][fields[1]] || !sets[3][fields[3]] {
			return false
		}
		day, weekday := sets[2][fields[2]], sets[4][fields[4]]
		return (day && weekday) || (eitherDay && (day || weekday))
	}
}

// randomCronExpression generates an expression that favours the hours of DST changes.
func randomCronExpression(random *rand.Rand) string {
	minutes := []string{"0", "30", "*/10", "15,45", "59", "7-9", "*/10"}
	hours := []string{"*", "0", "1", "2", "3", "2,3", "*/2", "9", "1-3"}
	days := []string{"*", "*", "1", "15", "28-31", "31", "*/5"}
	months := []string{"*", "*", "3,10", "1,4,7,10", "11"}
	weekdays := []string{"*", "*", "0", "1-5", "6"}
	pick := func(from []string) string { return from[random.IntN(len(from))] }
	return strings.Join([]string{pick(minutes), pick(hours), pick(days), pick(months), pick(weekdays)}, " ")
}

func TestNext_MatchesBruteForce(t *testing.T) {
	t.Parallel()
	for _, zone := range []string{
		"UTC", "Europe/Berlin", "America/New_York", "America/St_Johns", "Australia/Lord_Howe", "Antarctica/Troll",
		"Africa/Cairo", "Africa/Casablanca", "Asia/Kathmandu", "Pacific/Apia",
	} {
		t.Run(zone, func(t *testing.T) {
			t.Parallel()
			from := time.Date(2026, 12, 24, 0, 0, 0, 0, time.UTC)
			if zone == "Pacific/Apia" {
				from = time.Date(2011, 1, 1, 0, 0, 0, 0, time.UTC) // This zone skipped a day in 2011.
			}
			location, err := time.LoadLocation(zone)
			if err != nil {
				t.Fatal(err)
			}
			until := from.AddDate(2, 0, 0)
			minutes := listWallClockMinutes(location, from, until)
			random := rand.New(rand.NewPCG(1, 2))
			compared := 0
			for range 12 {
				schedule := randomCronExpression(random)
				r := mustParseRule(t, schedule, zone)
				last := from.Add(-time.Minute)
				for _, want := range bruteForceDueTimes(minutes, schedule) {
					got := r.Next(last)
					if !got.Equal(want) {
						t.Fatalf("%s after %s: got %s, want %s", schedule, last, got, want)
					}
					last = got
					compared++
				}
				if next := r.Next(last); next.Before(until) {
					t.Errorf("%s: unexpected due time %s", schedule, next)
				}
				if got := r.Latest(from.Add(-time.Minute), until.Add(-time.Minute)); !got.Equal(last) && !got.IsZero() {
					t.Errorf("%s: the latest is %s, want %s", schedule, got, last)
				}
			}
			if compared < 1000 {
				t.Errorf("only %d due times were compared", compared)
			}
		})
	}
}

func FuzzParse(f *testing.F) {
	f.Add("0 9 15 1,4,7,10 *", "Europe/Berlin", uint16(0))
	f.Add("0 9 1 1 *", "Europe/Berlin", uint16(1000))
	f.Add("@monthly", "", uint16(0))
	f.Add("TZ=", "UTC", uint16(0))
	f.Add("*/0 0-99999999 ? JAN SUN", "Local", uint16(0))
	f.Fuzz(func(t *testing.T, schedule, zone string, days uint16) {
		now := time.Date(2026, 1, 1+int(days)%(50*365), 0, 0, 0, 0, time.UTC)
		r, err := recurrence.Parse(schedule, zone)
		if err != nil {
			return
		}
		first := r.Next(now)
		if !first.After(now) || !r.Next(first).After(first) {
			t.Errorf("%q in %q does not advance: %s", schedule, zone, first)
		}
		if got := fmt.Sprint(r.Latest(now, first)); got != fmt.Sprint(first) {
			t.Errorf("%q in %q: the latest is %s, want %s", schedule, zone, got, first)
		}
	})
}
