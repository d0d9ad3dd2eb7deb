// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

var now = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)

func formatTime(t *metav1.Time) string {
	if t == nil {
		return "<none>"
	}
	return t.UTC().Format(time.RFC3339)
}

func TestTimeFlags_ParsesSupportedFormats(t *testing.T) {
	t.Parallel()
	zone := time.FixedZone("CET", 3600)
	at := time.Date(2026, 12, 31, 17, 0, 0, 5, zone)
	for text, want := range map[TimeFlags]string{
		{duration: "90m"}:                    "2026-12-31T17:30:00Z",
		{duration: "1w"}:                     "2027-01-07T16:00:00Z",
		{duration: "2mo"}:                    "2027-02-28T16:00:00Z",
		{duration: "2y"}:                     "2028-12-31T16:00:00Z", // 2028 has 366 days.
		{until: "3mo"}:                       "2027-03-31T16:00:00Z",
		{until: "1y6mo"}:                     "2028-06-30T16:00:00Z",
		{until: "17:30"}:                     "2026-12-31T16:30:00Z",
		{until: "09:00"}:                     "2027-01-01T08:00:00Z",
		{until: "2027-01-04 09:00"}:          "2027-01-04T08:00:00Z",
		{until: "2027-01-04T09:00"}:          "2027-01-04T08:00:00Z",
		{until: "2027-01-04T09:00:00"}:       "2027-01-04T08:00:00Z",
		{until: "2027-01-04T09:00:00Z"}:      "2027-01-04T09:00:00Z",
		{until: "2027-01-04 09:00:00Z"}:      "2027-01-04T09:00:00Z",
		{until: "2027-01-04T09:00:00+05:30"}: "2027-01-04T03:30:00Z",
		{until: "2027-01-04T09:00:00+0100"}:  "2027-01-04T08:00:00Z",
		{until: "2027-01-04 09:00 -05:00"}:   "2027-01-04T14:00:00Z",
		{until: "2027-01-04 09:00 UTC"}:      "2027-01-04T09:00:00Z",
		{until: "17:00Z"}:                    "2026-12-31T17:00:00Z",
		{until: "2027-01-04"}:                "2027-01-04T08:00:00Z",
		{until: "2027/1/4, 9:00"}:            "2027-01-04T08:00:00Z",
		{until: "2027‑01‑04 09:00"}:          "2027-01-04T08:00:00Z",
		{until: "10:00 tomorrow"}:            "2027-01-01T09:00:00Z",
		{until: "12/31/2027 9:00"}:           "2027-12-31T08:00:00Z",
		{until: "15 Mar 2027"}:               "2027-03-15T08:00:00Z",
		{until: "14d"}:                       "2027-01-14T16:00:00Z",
		{until: "tomorrow"}:                  "2027-01-01T08:00:00Z",
		{until: "Tomorrow 5 pm"}:             "2027-01-01T16:00:00Z",
		{until: "today 5:30PM"}:              "2026-12-31T16:30:00Z",
		{until: "monday"}:                    "2027-01-04T08:00:00Z",
		{until: "Mon 14:00"}:                 "2027-01-04T13:00:00Z",
		{until: "thursday"}:                  "2027-01-07T08:00:00Z", // Today is a Thursday, and 09:00 has passed.
		{until: "thursday 18:00"}:            "2026-12-31T17:00:00Z",
		{}:                                   "<none>",
	} {
		got, err := text.Resolve(at)
		if err != nil || formatTime(got) != want {
			t.Errorf("%+v: got %s and %v, want %s", text, formatTime(got), err, want)
		}
	}
}

func TestTimeFlags_HandlesDSTTransitions(t *testing.T) {
	t.Parallel()
	newYork, err := time.LoadLocation("America/New_York")
	if err != nil {
		t.Fatal(err)
	}
	for until, want := range map[string]string{
		"2027-03-14 01:59": "01:59 EST",
		"2027-03-14 02:30": "03:30 EDT",
		"02:30":            "03:30 EDT",
		"2027-03-14 03:30": "03:30 EDT",
		"2027-11-07 01:30": "01:30 EDT", // Occurs twice; the first is used.
	} {
		got, err := (&TimeFlags{until: until}).Resolve(time.Date(2027, 3, 13, 12, 0, 0, 0, newYork))
		if err != nil {
			t.Fatal(err)
		}
		if shown := got.In(newYork).Format("15:04 MST"); shown != want {
			t.Errorf("%s: got local time %s, want %s", until, shown, want)
		}
	}
}

func TestTimeFlags_ExplainsInvalidValues(t *testing.T) {
	t.Parallel()
	for text, want := range map[TimeFlags]string{
		{duration: "0s"}:            "use a duration such as",
		{duration: "-2h"}:           "use a duration such as",
		{duration: "soon"}:          "use a duration such as",
		{duration: "0mo"}:           "use a duration such as",
		{until: "3 months"}:         "3mo",
		{duration: "2"}:             "add a unit, such as 2m, 2h or 2d",
		{duration: "1.5d"}:          "such as 1d12h",
		{until: "soon"}:             "use a time such as",
		{duration: "tomorrow"}:      "not a duration; use --until",
		{until: "next week"}:        "use a time such as",
		{until: "monday noon"}:      "use a time such as",
		{until: "9"}:                "add a unit, such as 9m, 9h or 9d",
		{until: "1.3.2027"}:         "write the year first: 2027-03-01 or 2027-01-03",
		{until: "31.02.2027"}:       "the day is out of range for the month",
		{until: "17:00 CST"}:        "use Z or an offset such as +01:00",
		{until: "17:00+99:00"}:      "is out of range",
		{until: "today"}:            "2026-12-01T09:00:00Z is in the past",
		{until: "2027-02-30 09:00"}: "the day is out of range for the month",
		{until: "2027-02-30"}:       "the day is out of range for the month",
		{until: "25:00"}:            "is out of range",
		{until: "2026-11-30 09:00"}: "is in the past",
	} {
		if got, err := text.Resolve(now); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %s and %v, want %q", text, got, err, want)
		}
	}
}

func TestTimeFlags_ConsumesTrailingTime(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]struct {
		names string
		TimeFlags
	}{
		"x 2h":                    {"x", TimeFlags{duration: "2h"}},
		"x 3mo":                   {"x", TimeFlags{duration: "3mo"}},
		"x y 3d":                  {"x y", TimeFlags{duration: "3d"}},
		"x 17:30":                 {"x", TimeFlags{until: "17:30"}},
		"x 2026-12-02 09:00":      {"x", TimeFlags{until: "2026-12-02 09:00"}},
		"x y 2026-12-02T09:00:00": {"x y", TimeFlags{until: "2026-12-02T09:00:00"}},
		"x tomorrow 09:00":        {"x", TimeFlags{until: "tomorrow 09:00"}},
		"x 20270301":              {"x 20270301", TimeFlags{}},
		"x mar-1-2027":            {"x mar-1-2027", TimeFlags{}},
		"x west 17:30":            {"x west", TimeFlags{until: "17:30"}},
		"x monday":                {"x monday", TimeFlags{}},
		"2h":                      {"2h", TimeFlags{}},
		"x y":                     {"x y", TimeFlags{}},
	} {
		var m TimeFlags
		names := m.ConsumeArgs(strings.Fields(line), now)
		if got := strings.Join(names, " "); got != want.names || m != want.TimeFlags {
			t.Errorf("%s: got %s and %s", line, got, cmp.Diff(want.TimeFlags, m, cmp.AllowUnexported(TimeFlags{})))
		}
	}
}

func TestTimeFlags_ConsumesWeekdayOnlyIfRequired(t *testing.T) {
	t.Parallel()
	m := TimeFlags{Required: true}
	if names := m.ConsumeArgs([]string{"x", "monday"}, now); len(names) != 1 || m.until != "monday" {
		t.Errorf("got %s until %s", names, m.until)
	}
	// The shell splits --until tomorrow 09:00 into two arguments.
	m = TimeFlags{until: "tomorrow"}
	if names := m.ConsumeArgs([]string{"x", "09:00"}, now); len(names) != 1 || m.until != "tomorrow 09:00" {
		t.Errorf("got %s until %s", names, m.until)
	}
}

func TestTimeFlags_TrimsWhitespace(t *testing.T) {
	t.Parallel()
	for _, m := range []TimeFlags{{duration: " 2h\u00a0"}, {until: " 2026-12-01 11:00\t"}} {
		if got, err := m.Resolve(now); err != nil || !got.Time.Equal(now.Add(2*time.Hour)) {
			t.Errorf("%+v: got %s and %v", m, got, err)
		}
	}
}
