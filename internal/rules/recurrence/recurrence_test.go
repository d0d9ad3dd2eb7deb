// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func newInterval(every, start string, exclude ...v1alpha1.ExcludedDate) *v1alpha1.Recurrence {
	return &v1alpha1.Recurrence{Every: every, Start: start, Exclude: exclude}
}

func newCron(cron string, exclude ...v1alpha1.ExcludedDate) *v1alpha1.Recurrence {
	return &v1alpha1.Recurrence{Cron: cron, Exclude: exclude}
}

func TestNext_FollowsIntervalsAndExclusions(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		recurrence *v1alpha1.Recurrence
		// want lists the due times after 20 December 2026, in Berlin.
		want string
	}{
		"time of day across DST": {newInterval("2w", "2027-03-08T09:00"), "2027-03-08T09:00 2027-03-22T09:00 2027-04-05T09:00"},
		"a day":                  {newInterval("2w", "2027-03-08"), "2027-03-08T09:00 2027-03-22T09:00 2027-04-05T09:00"},
		"days from Kustomize":    {newInterval("1w", "2027-03-01T00:00:00Z", "2027-03-08T00:00:00Z"), "2027-03-01T09:00 2027-03-15T09:00"},
		"skipped hour":           {newInterval("1d", "2027-03-27T02:30"), "2027-03-27T02:30 2027-03-28T03:00 2027-03-29T02:30"},
		"repeated hour":          {newInterval("1d", "2027-10-30T02:30"), "2027-10-30T02:30 2027-10-31T02:30 2027-11-01T02:30"},
		"start in the past":      {newInterval("90d", "2026-01-01T09:00"), "2026-12-27T09:00 2027-03-27T09:00"},
		"day 31":                 {newInterval("1mo", "2026-01-31T09:00"), "2026-12-31T09:00 2027-01-31T09:00 2027-02-28T09:00 2027-03-31T09:00"},
		"18 months":              {newInterval("18mo", "2026-08-31T09:00"), "2028-02-29T09:00 2029-08-31T09:00 2031-02-28T09:00"},
		"leap day":               {newInterval("1y", "2024-02-29T09:00"), "2027-02-28T09:00 2028-02-29T09:00 2029-02-28T09:00"},
		"longest interval":       {newInterval("999y", "1970-01-01T09:00"), "2969-01-01T09:00"},
		"excluded start":         {newInterval("2w", "2027-01-04T09:00", "2027-01-04", "2027-02-01"), "2027-01-18T09:00 2027-02-15T09:00"},
		"local date":             {newCron("30 0,23 * * *", "2026-12-21/2026-12-22"), "2026-12-20T23:30 2026-12-23T00:30"},
		"yearly day":             {newCron("0 9 1 1,7 *", "01-01"), "2027-07-01T09:00 2028-07-01T09:00"},
		"yearly leap day":        {newCron("0 9 L 2 *", "02-29"), "2027-02-28T09:00 2029-02-28T09:00"},
		"range across New Year":  {newCron("0 9 * * *", "12-22/01-01"), "2026-12-21T09:00 2027-01-02T09:00"},
		"long range":             {newCron("0 9 1 * *", "2027-02-01/2099-12-31"), "2027-01-01T09:00 2100-01-01T09:00"},
	} {
		rule, err := recurrence.ParseSpec(&v1alpha1.WorkItemScheduleSpec{Recurrence: c.recurrence, TimeZone: "Europe/Berlin"})
		if err != nil {
			t.Errorf("%s: got %v, want it to be valid", name, err)
			continue
		}
		berlin, err := time.LoadLocation("Europe/Berlin")
		if err != nil {
			t.Fatal(err)
		}
		at := mustParseTime(t, "2026-12-20T12:00:00Z")
		for want := range strings.FieldsSeq(c.want) {
			at = rule.Next(at)
			if at.In(berlin).Format("2006-01-02T15:04") != want || !rule.Next(at.Add(-time.Nanosecond)).Equal(at) {
				t.Errorf("%s: got %s, want %s", name, at.In(berlin), want)
			}
		}
	}
}

func TestParseSpec_SuggestsAFix(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		schedule   string
		recurrence *v1alpha1.Recurrence
		want       string
	}{
		{"", nil, "set exactly one of schedule and recurrence"},
		{"@daily", newCron("@daily"), "set exactly one of schedule and recurrence"},
		{"", &v1alpha1.Recurrence{}, "either cron, or every and start"},
		{"", &v1alpha1.Recurrence{Cron: "@daily", Start: "2027-01-04T09:00"}, "either cron, or every and start"},
		{"", newCron("0 25 * * *"), `recurrence.cron has the invalid value "25" for the hour`},
		{"", newInterval("3m", "2027-01-04T09:00"), "such as 1y, 3mo or 90d"},
		{"", newInterval("1w", "2027-02-30T09:00"), `recurrence.start "2027-02-30T09:00" is not`},
		{"", newCron("@daily", "02-30"), `invalid entry "02-30"`},
		{"", newCron("@daily", "2027-02-29"), `invalid entry "2027-02-29"`},
		{"", newCron("@daily", "2027-02-02/2027-02-01"), "invalid entry"},
		{"", newCron("@daily", "2027-12-24/01-01"), "invalid entry"},
		{"", newCron("* * * * *", "07-01/06-30"), "excludes every due time"},
		{"", newCron("@yearly", "01-01"), "excludes every due time"},
		{"", newInterval("6mo", "2027-01-31T09:00", "01-31", "07-01/07-31"), "excludes every due time"},
	} {
		_, err := recurrence.ParseSpec(&v1alpha1.WorkItemScheduleSpec{Schedule: c.schedule, Recurrence: c.recurrence})
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q and %+v: got %v, want %q", c.schedule, c.recurrence, err, c.want)
		}
	}
}

// formatDueTimes returns 09:00 in Berlin on days of January 2027, as simulation.expect needs them.
func formatDueTimes(days string) string {
	var times []string
	for day := range strings.FieldsSeq(days) {
		times = append(times, "2027-01-"+day+"T08:00:00Z")
	}
	return strings.Join(times, " ")
}

// The simulation lists an item twice if it would be recreated after a user deleted it.
func TestDecide_EditingExclusionsLosesAndRepeatsNoDueTime(t *testing.T) {
	t.Parallel()
	type dates = []v1alpha1.ExcludedDate
	for name, c := range map[string]struct {
		before, after dates
		reminders     []string
		// The operator stops at noon on the 3rd, and sees the edit at noon on this day.
		editDay         string
		created, missed string
	}{
		"unrelated date":         {nil, dates{"12-25"}, []string{"3d"}, "03", "02 03 04 05 06 07 08 09", ""},
		"added for an item":      {nil, dates{"01-06"}, []string{"3d"}, "03", "02 03 04 05 06 07 08 09", ""},
		"added before the item":  {nil, dates{"01-07"}, []string{"3d"}, "03", "02 03 04 05 06 08 09", ""},
		"removed among items":    {dates{"01-05"}, nil, []string{"3d"}, "03", "02 03 04 06 05 07 08 09", ""},
		"removed for a past day": {dates{"01-03"}, nil, nil, "03", "02 04 05 06", ""},
		"edited in an outage":    {dates{"01-05"}, dates{"12-25"}, nil, "06", "02 03 06", "04"},
		"added in an outage":     {nil, dates{"01-05"}, nil, "05", "02 03 04 06", ""},
	} {
		for form, r := range map[string]*v1alpha1.Recurrence{"cron": newCron("0 9 * * *"), "interval": newInterval("1d", "2026-01-01T09:00")} {
			t.Run(name+"/"+form, func(t *testing.T) {
				t.Parallel()
				f := newSimulation(t, "2027-01-01T12:00:00Z", "", c.reminders...)
				f.Spec.Recurrence, r.Exclude = r, c.before
				f.run("2027-01-01T12:00:00Z", "2027-01-03T12:00:00Z")
				r.Exclude = c.after
				f.run("2027-01-"+c.editDay+"T12:00:00Z", "2027-01-06T12:00:00Z")
				f.expect(formatDueTimes(c.created), formatDueTimes(c.missed))
			})
		}
	}
}

func TestDecide_KeepsExclusionsOfASuspendedSchedule(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2027-01-01T12:00:00Z", "", "3d")
	f.Spec.Recurrence = newCron("0 9 * * *", "01-03")
	f.reconcile(mustParseTime(t, "2027-01-01T12:00:00Z"))
	f.Spec.Suspend, f.Spec.Recurrence = true, newCron("0 9 * * *")
	f.reconcile(mustParseTime(t, "2027-01-01T13:00:00Z"))
	f.Spec.Suspend = false
	f.reconcile(mustParseTime(t, "2027-01-01T14:00:00Z"))
	f.expect(formatDueTimes("02 04 03"), "")
}

// An older operator drops status.observedRecurrence. Existing items are then recognized only by their names.
func TestDecide_LosesNoFutureDueTimeIfThePreviousRuleIsUnknown(t *testing.T) {
	t.Parallel()
	f := newSimulation(t, "2027-01-01T12:00:00Z", "", "3d")
	f.Spec.Recurrence = newCron("0 9 * * *", "01-03")
	f.reconcile(mustParseTime(t, "2027-01-01T12:00:00Z"))
	f.created, f.Status.ObservedRecurrence, f.Spec.Recurrence = nil, nil, newCron("0 9 * * *")
	f.reconcile(mustParseTime(t, "2027-01-01T13:00:00Z"))
	f.expect(formatDueTimes("02 03 04"), "")
}
