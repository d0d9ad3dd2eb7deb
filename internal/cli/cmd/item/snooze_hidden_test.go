// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import "testing"

func TestSnooze_ConfirmsASnoozeThatHidesADate(t *testing.T) {
	t.Parallel()
	const snooze = "snooze x --until 2026-12-09"
	const hidden = snooze + "; sync 2026-12-03T06:00:00Z; "
	runStories(t, map[string]story{
		"same end": {steps: hidden + snooze, state: "Active 2026-12-03", output: "snoozed until"},
		"repeated": {steps: hidden + snooze + "; " + snooze, state: "Active 2026-12-03", output: "unchanged"},
		"missed date": {
			steps: "sync 2026-11-01T06:00:00Z; " + snooze + "; sync 2026-12-08T06:00:00Z; " + snooze,
			state: "Active 2026-12-08", output: "snoozed until",
		},
		"next year's date is not hidden": {
			steps: "sync 2026-11-01T06:00:00Z; " + snooze + "; sync 2027-11-01T06:00:00Z; " + snooze,
			state: "Active 2027-11-01", output: "unchanged",
		},
	})
}

func TestImport_EndsASnoozeThatWouldHideTheNewDate(t *testing.T) {
	t.Parallel()
	const warning = "Warning: row 2: the changed date ends the item's snooze"
	for name, tc := range map[string]struct {
		dates  []string
		output string
	}{
		"missed, then ahead":    {[]string{"2026-11-01", "2027-01-10"}, warning},
		"moved into the snooze": {[]string{"2027-01-10", "2027-03-01", "2027-01-20"}, warning},
		"corrected":             {[]string{"2026-11-01", "2026-11-03"}, ""},
		"unchanged":             {[]string{"2026-11-01", "2026-11-01"}, ""},
	} {
		steps := []string{tc.dates[0] + ",open", "snooze a --until 2027-02-20"}
		for _, date := range tc.dates[1:] {
			steps = append(steps, date+",open")
		}
		until := runSteps(t, "Status", steps, tc.output).GetItem("a").Spec.SnoozedUntil
		if wantEnded := tc.output == warning; (until == nil) != wantEnded {
			t.Errorf("%s: snoozedUntil is %v, want it removed: %t", name, until, wantEnded)
		}
	}
}
