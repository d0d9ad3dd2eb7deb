// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func checkWarning(t *testing.T, spec *v1alpha1.WorkItemScheduleSpec, field, want string) {
	t.Helper()
	got := recurrence.ListWarnings(spec)
	if want == "" && len(got) == 0 {
		return
	}
	if want == "" || len(got) != 1 || !strings.HasPrefix(got[0], field+" ") || !strings.Contains(got[0], want) {
		t.Errorf("%q, %+v, %q: got %q, want %q", spec.Schedule, spec.Recurrence, spec.KeepFinished, got, want)
	}
}

func TestListWarnings_NamesTheIntendedCronForm(t *testing.T) {
	t.Parallel()
	for schedule, want := range map[string]string{
		"0 9 1-7 * 1":     `use "0 9 * * 1#1"`,
		"0 9 15-21 3 fri": `use "0 9 * 3 fri#3"`,
		"0 9 1-7 * 1-5":   "set one of them to *",
		"0 9 13 * 5":      "set one of them to *",
		"0 9 */90 * *":    "recurrence.every: 90d",
		"0 9 */14 * *":    "recurrence.every: 14d",
		"0 9 1-31/45 * *": "recurrence.every: 45d",
		"0 9 1 */18 *":    "recurrence.every: 18mo",
		"0 9 1 */5 *":     "recurrence.every: 5mo",
		"0 9 * * MON/2":   "recurrence.every: 2w",
		"0 */48 * * *":    "recurrence.every: 2d",
		"0 */5 * * *":     "a step that divides 24",
		"*/90 * * * *":    "a step that divides 60",
		"0 9 31 * *":      "skips February, April, June, September, November",
		"0 9 30W * *":     "skips February",
		"0 9 15,30 * *":   "use L",
		"0 9 29 2 *":      "February (except in leap years)",

		"0 9 1 * *": "", "0 9 ? * 1": "", "*/15 */6 * */3 *": "", "*/60 */24 1 */12 *": "", "0 9-17/5 1-31/2 * *": "", "0 9 31 1,7 *": "",
		"0 9 28-31 * *": "", "0 9 30,L * *": "", "0 9 * * MON#1": "", "@quarterly": "", "@weekly": "", "invalid": "", "0 9 */0 * 1": "",
	} {
		checkWarning(t, &v1alpha1.WorkItemScheduleSpec{Schedule: schedule}, "spec.schedule", want)
		checkWarning(t, &v1alpha1.WorkItemScheduleSpec{Recurrence: newCron(schedule)}, "spec.recurrence.cron", want)
	}
}

func TestListWarnings_ReportsRetentionInMinutes(t *testing.T) {
	t.Parallel()
	for keep, want := range map[string]string{"12m": "as in 12mo", "120m": "at most 520w", "1h30m": "", "1440m": "", "52w": "", "": ""} {
		spec := &v1alpha1.WorkItemScheduleSpec{Recurrence: newInterval("1mo", "2027-01-31T09:00"), KeepFinished: keep}
		checkWarning(t, spec, "spec.keepFinished", want)
	}
}
