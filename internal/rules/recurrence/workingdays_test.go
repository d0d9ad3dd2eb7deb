// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func withPolicy(r *v1alpha1.Recurrence, policy v1alpha1.ExclusionPolicy) *v1alpha1.Recurrence {
	r.OnExcluded = policy
	return r
}

func TestNext_MovedDueTimesMatchBruteForce(t *testing.T) {
	t.Parallel()
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	exclude := []v1alpha1.ExcludedDate{"FRI-SAT", "12-24/01-01", "05-01", "2031-03-20/2031-05-10", "2040-01-01/2041-06-30"}
	isDayOff := func(day time.Time) bool {
		date := day.Format(time.DateOnly)
		return day.Weekday() >= time.Friday || date[5:] >= "12-24" || date[5:] == "01-01" || date[5:] == "05-01" ||
			(date >= "2031-03-20" && date <= "2031-05-10") || (date >= "2040-01-01" && date <= "2041-06-30")
	}
	first := time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		rule  *v1alpha1.Recurrence
		isDue func(day time.Time) bool
		hours []int
	}{
		"quarterly":   {newCron("0 9 1 */3 *", exclude...), func(d time.Time) bool { return d.Day() == 1 && d.Month()%3 == 1 }, []int{9}},
		"same target": {newCron("0 0,23 1,L * *", exclude...), func(d time.Time) bool { return d.Day() == 1 || d.AddDate(0, 0, 1).Day() == 1 }, []int{0, 23}},
		"daily":       {newCron("0 9 * * *", exclude...), func(time.Time) bool { return true }, []int{9}},
		"interval":    {newInterval("10d", "2026-06-01T09:00", exclude...), func(d time.Time) bool { return d.Sub(first)%(240*time.Hour) == 0 }, []int{9}},
	} {
		for policy, step := range map[v1alpha1.ExclusionPolicy]int{v1alpha1.ExclusionNextWorkingDay: 1, v1alpha1.ExclusionPreviousWorkingDay: -1} {
			var want []time.Time
			for day := first; day.Year() <= 2050; day = day.AddDate(0, 0, 1) {
				moved := day
				for isDayOff(moved) {
					moved = moved.AddDate(0, 0, step)
				}
				for _, hour := range c.hours {
					if c.isDue(day) && moved.Sub(day).Abs() <= 92*24*time.Hour {
						want = append(want, time.Date(moved.Year(), moved.Month(), moved.Day(), hour, 0, 0, 0, berlin))
					}
				}
			}
			slices.SortFunc(want, time.Time.Compare)
			count := len(want)
			want = slices.CompactFunc(want, time.Time.Equal)
			if len(want) == count && name != "quarterly" {
				t.Errorf("%s: no two due times move to the same day", name)
			}
			rule, err := recurrence.ParseSpec(&v1alpha1.WorkItemScheduleSpec{Recurrence: withPolicy(c.rule, policy), TimeZone: "Europe/Berlin"})
			if err != nil {
				t.Fatal(err)
			}
			for i := 1; i < len(want); i++ {
				for _, after := range []time.Time{want[i-1], want[i-1].Add(want[i].Sub(want[i-1]) / 2), want[i].Add(-time.Second)} {
					if got := rule.Next(after); !got.Equal(want[i]) {
						t.Fatalf("%s, %s after %s: got %s, want %s", name, policy, after, got, want[i])
					}
				}
			}
		}
	}
}

func TestParseSpec_NeedsWorkingDaysToMoveTo(t *testing.T) {
	t.Parallel()
	for want, exclude := range map[string][]v1alpha1.ExcludedDate{
		"add an entry such as SAT-SUN": {"01-01"},
		"excludes every due time":      {"MON-SUN"},
	} {
		spec := &v1alpha1.WorkItemScheduleSpec{Recurrence: withPolicy(newCron("0 9 1 * *", exclude...), v1alpha1.ExclusionNextWorkingDay)}
		if _, err := recurrence.ParseSpec(spec); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v: got %v, want %q", exclude, err, want)
		}
	}
}

func TestListUpcoming_SkipsWhatHasNoWorkingDayInReach(t *testing.T) {
	t.Parallel()
	const back, forward = v1alpha1.ExclusionPreviousWorkingDay, v1alpha1.ExclusionNextWorkingDay
	for name, c := range map[string]struct {
		cron    string
		policy  v1alpha1.ExclusionPolicy
		exclude v1alpha1.ExcludedDate
		// want has the next three due times after 1 June 2027, with the skipped days in parentheses.
		want string
	}{
		"end, forward":         {"0 9 20 * *", forward, "2027-07-01/2099-12-31", "27-06-21"},
		"end, back":            {"0 9 20 * *", back, "2027-07-01/2099-12-31", "27-06-18"},
		"end on a due day":     {"0 9 1 * *", back, "2027-08-01/2099-12-31", "27-07-01"},
		"last weekend, back":   {"0 9 L * *", back, "2027-08-01/2099-12-31", "27-06-30 27-07-30"},
		"last weekend, onward": {"0 9 L * *", forward, "2027-08-01/2099-12-31", "27-06-30 (27-07-31)"},
		"break, forward":       {"0 9 20 * *", forward, "2027-07-01/2027-11-30", "27-06-21 (27-07-20) (27-08-20) 27-12-01 27-12-20"},
		"break, back":          {"0 9 20 * *", back, "2027-07-01/2027-11-30", "27-06-18 27-06-30 (27-10-20) (27-11-20) 27-12-20"},
		"yearly break":         {"0 9 20 6,12 *", forward, "06-01/09-30", "(27-06-20) 27-12-20 (28-06-20) 28-12-20 (29-06-20) 29-12-20"},
	} {
		rule, err := recurrence.ParseSpec(&v1alpha1.WorkItemScheduleSpec{Recurrence: withPolicy(newCron(c.cron, "SAT-SUN", c.exclude), c.policy)})
		if err != nil {
			t.Errorf("%s: got %v, want it to be valid", name, err)
			continue
		}
		var days []string
		for _, entry := range rule.ListUpcoming(mustParseTime(t, "2027-06-01T12:00:00Z"), 3) {
			day := entry.Time.Format("06-01-02")
			if entry.ExcludedBy != "" {
				day = "(" + day + ")"
			}
			days = append(days, day)
		}
		if got := strings.Join(days, " "); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestDecide_EndingAScheduleMovesNoDeadlineIntoThePast(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2027-01-01T12:00:00Z", "")
	f.Spec.Recurrence = withPolicy(newCron("0 9 20 * *", "SAT-SUN"), v1alpha1.ExclusionPreviousWorkingDay)
	f.run("2027-01-01T12:00:00Z", "2027-01-04T12:00:00Z")
	f.Spec.Recurrence.Exclude = append(f.Spec.Recurrence.Exclude, "2027-01-05/2099-12-31")
	f.run("2027-01-04T12:00:00Z", "2027-12-31T12:00:00Z")
	f.expect("", "")
}

// The holidays are edited at noon on Monday, 4 January.
func TestDecide_AHolidayAtShortNoticeLosesNoDeadline(t *testing.T) {
	t.Parallel()
	const back, forward = v1alpha1.ExclusionPreviousWorkingDay, v1alpha1.ExclusionNextWorkingDay
	for name, c := range map[string]struct {
		day           string
		policy        v1alpha1.ExclusionPolicy
		before, after v1alpha1.ExcludedDate
		want          string
	}{
		"added":                  {"5", back, "12-25", "01-05", "04"},
		"added and postponed":    {"5", forward, "12-25", "01-05", "06"},
		"added for a moved time": {"6", back, "01-06", "01-05/01-06", "04"},
		"removed":                {"3", forward, "01-04", "12-25", "04"},
		"unrelated":              {"5", back, "12-25", "12-26", "05"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newSimulation(t, "2027-01-01T12:00:00Z", "")
			f.Spec.Recurrence = withPolicy(newCron("0 9 "+c.day+" * *", "SAT-SUN", c.before), c.policy)
			f.run("2027-01-01T12:00:00Z", "2027-01-04T12:00:00Z")
			f.Spec.Recurrence.Exclude[1] = c.after
			f.run("2027-01-04T12:00:00Z", "2027-01-04T13:00:00Z")
			f.run("2027-01-04T13:00:00Z", "2027-01-31T12:00:00Z")
			f.expect(formatDueTimes(c.want), "")
		})
	}
}

func TestListAdvisories_NameWhatTheScheduleMeans(t *testing.T) {
	t.Parallel()
	check := func(spec *v1alpha1.WorkItemScheduleSpec, want string) {
		got := strings.Join(recurrence.ListAdvisories(spec, mustParseTime(t, "2026-12-01T09:00:00Z")), ". ")
		if !strings.Contains(got, want) || (want == "") != (got == "") {
			t.Errorf("%q, %+v: got %q, want %q", spec.Schedule, spec.Recurrence, got, want)
		}
	}
	for schedule, want := range map[string]string{
		"0 9 ? * 6L":  "where 6 is Saturday, not Friday as in Quartz and AWS; write SAT#L to confirm it, or FRI#L",
		"0 9 * * 6#3": "write SAT#3 to confirm it, or FRI#3",
		"0 9 ? * 2-6": "write TUE-SAT to confirm it, or MON-FRI",
		"0 9 ? * 1,7": "write MON,SUN to confirm it, or SUN,SAT",
		"0 9 * * 5L":  "", "0 9 ? * FRI#3": "", "0 9 * * 1-5": "", "0 9 ? * 0,6": "", "0 9 1 * ?": "",
	} {
		check(&v1alpha1.WorkItemScheduleSpec{Schedule: schedule}, want)
	}
	for r, want := range map[*v1alpha1.Recurrence]string{
		newCron("0 9 1 */3 *", "01-01"):                                     "has 01-01, so the deadline on 2027-01-01 gets no item",
		newCron("0 9,17 LW * *", "12-31"):                                   "the deadline on 2026-12-31",
		newInterval("1y", "2020-05-01T09:00", "SAT-SUN"):                    "the deadline on 2027-05-01",
		newCron("0 9 * * FRI", "01-01"):                                     "",
		newCron("0 9 1 * *", "2026-11-01"):                                  "",
		withPolicy(newCron("0 9 1 */3 *", "01-01"), v1alpha1.ExclusionSkip): "",
	} {
		check(&v1alpha1.WorkItemScheduleSpec{Recurrence: r}, want)
	}
	for schedule, want := range map[string]string{"@yearly": "write 6mo for months", "@daily": ""} {
		spec := &v1alpha1.WorkItemScheduleSpec{Schedule: schedule}
		spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "6m"}}
		check(spec, want)
	}
}

func TestDecide_ANewScheduleKeepsADeadlineThatMovesToBeforeItsCreation(t *testing.T) {
	t.Parallel()
	for cron, want := range map[string]string{"0 9 5 * *": "04", "0 9 * * *": "06"} {
		f := newSimulation(t, "2027-01-04T12:00:00Z", "")
		f.Spec.Recurrence = withPolicy(newCron(cron, "SAT-SUN", "01-05"), v1alpha1.ExclusionPreviousWorkingDay)
		f.run("2027-01-04T12:00:00Z", "2027-01-04T13:00:00Z")
		f.run("2027-01-04T13:00:00Z", "2027-01-06T12:00:00Z")
		f.expect(formatDueTimes(want), "")
	}
}
