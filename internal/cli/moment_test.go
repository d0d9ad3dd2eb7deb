// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func timeOf(t time.Time) *metav1.Time { return &metav1.Time{Time: t} }

func TestMoment_IsWhatPeopleMean(t *testing.T) {
	t.Parallel()
	zone := time.FixedZone("CET", 3600)
	at := time.Date(2026, 12, 31, 17, 0, 0, 5, zone)
	for text, want := range map[moment]string{
		{span: "90m"}:                        "2026-12-31T17:30:00Z",
		{span: "1w"}:                         "2027-01-07T16:00:00Z",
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
		{until: "thursday"}:                  "2027-01-07T08:00:00Z", // It is one, and 09:00 has passed.
		{until: "thursday 18:00"}:            "2026-12-31T17:00:00Z",
		{}:                                   none,
	} {
		got, err := text.time(at)
		if err != nil || timestamp(got) != want {
			t.Errorf("%+v: got %s and %v, want %s", text, timestamp(got), err, want)
		}
	}
}

func TestAnHourThatTheClocksSkipIsTheLaterOne(t *testing.T) {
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
		"2027-11-07 01:30": "01:30 EDT", // It comes twice: the first time is meant.
	} {
		got, err := (&moment{until: until}).time(time.Date(2027, 3, 13, 12, 0, 0, 0, newYork))
		if err != nil {
			t.Fatal(err)
		}
		if shown := got.In(newYork).Format("15:04 MST"); shown != want {
			t.Errorf("%s: the clocks show %s, want %s", until, shown, want)
		}
	}
}

func TestMoment_EachMistakeHasItsAdvice(t *testing.T) {
	t.Parallel()
	for text, want := range map[moment]string{
		{span: "0s"}:                "write a duration such as",
		{span: "-2h"}:               "write a duration such as",
		{span: "soon"}:              "write a duration such as",
		{span: "2"}:                 "say of what: 2m, 2h or 2d",
		{span: "1.5h"}:              "such as 1h30m",
		{until: "soon"}:             "write a time such as",
		{span: "tomorrow"}:          "belongs to --until",
		{until: "next week"}:        "write a time such as",
		{until: "monday noon"}:      "write a time such as",
		{until: "9"}:                "say of what: 9m, 9h or 9d",
		{until: "1.3.2027"}:         "write the year first: 2027-03-01 or 2027-01-03",
		{until: "31.02.2027"}:       "that month has no such day",
		{until: "17:00 CST"}:        "write the zone as Z, or as an offset such as +01:00",
		{until: "17:00+99:00"}:      "is out of range",
		{until: "today"}:            "2026-12-01T09:00:00Z has passed",
		{until: "2027-02-30 09:00"}: "that month has no such day",
		{until: "2027-02-30"}:       "that month has no such day",
		{until: "25:00"}:            "is out of range",
		{until: "2026-11-30 09:00"}: "has passed",
	} {
		if got, err := text.time(now); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %s and %v, want %q", text, got, err, want)
		}
	}
}

func TestATimeBehindTheNamesIsTaken(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]struct {
		names string
		moment
	}{
		"x 2h":                    {"x", moment{span: "2h"}},
		"x y 3d":                  {"x y", moment{span: "3d"}},
		"x 17:30":                 {"x", moment{until: "17:30"}},
		"x 2026-12-02 09:00":      {"x", moment{until: "2026-12-02 09:00"}},
		"x y 2026-12-02T09:00:00": {"x y", moment{until: "2026-12-02T09:00:00"}},
		"x tomorrow 09:00":        {"x", moment{until: "tomorrow 09:00"}},
		"x 20270301":              {"x 20270301", moment{}},
		"x mar-1-2027":            {"x mar-1-2027", moment{}},
		"x west 17:30":            {"x west", moment{until: "17:30"}},
		"x monday":                {"x monday", moment{}},
		"2h":                      {"2h", moment{}},
		"x y":                     {"x y", moment{}},
	} {
		var m moment
		names := m.take(strings.Fields(line), now)
		if got := strings.Join(names, " "); got != want.names || m != want.moment {
			t.Errorf("%s: got %s and %s", line, got, cmp.Diff(want.moment, m, cmp.AllowUnexported(moment{})))
		}
	}
}

func TestMoment_TakesAWordOnlyWhereATimeIsNeeded(t *testing.T) {
	t.Parallel()
	m := moment{needed: true}
	if names := m.take([]string{"x", "monday"}, now); len(names) != 1 || m.until != "monday" {
		t.Errorf("got %s until %s", names, m.until)
	}
	// The shell has cut --until tomorrow 09:00 into two.
	m = moment{until: "tomorrow"}
	if names := m.take([]string{"x", "09:00"}, now); len(names) != 1 || m.until != "tomorrow 09:00" {
		t.Errorf("got %s until %s", names, m.until)
	}
}

func TestMoment_BlanksAroundATimeMeanNothing(t *testing.T) {
	t.Parallel()
	for _, m := range []moment{{span: " 2h\u00a0"}, {until: " 2026-12-01 11:00\t"}} {
		if got, err := m.time(now); err != nil || !got.Time.Equal(now.Add(2*time.Hour)) {
			t.Errorf("%+v: got %s and %v", m, got, err)
		}
	}
}

// A variable of a script may be empty: "reopen" would tell everybody, and "create" nobody ever.
func TestMoment_AFlagWithoutAValueIsRefused(t *testing.T) {
	t.Parallel()
	s := newShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("x", "ops").State(v1alpha1.StateCompleted).Obj())
	for _, command := range []string{"reopen x --for=", "reopen x --until=", "create y --due="} {
		if out, errOut, code := s.run(command); code != exitUsage || out != "" || !strings.Contains(errOut, "has no value") {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
	}
}
