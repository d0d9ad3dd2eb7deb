// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestCompletionDoesNotCountForALaterDueTime(t *testing.T) {
	t.Parallel()
	patched := func() story { return newStory("x", "2026-03-01").setState("2026-03-03", v1alpha1.StateCompleted) }
	confirm := func(item *v1alpha1.WorkItem) { item.Spec.Completion = &v1alpha1.Completion{DueTime: item.Spec.DueTime} }
	const first = "03-01 CompletedLate +2d"
	for name, tt := range map[string]struct {
		story story
		want  []string
		event string
	}{
		"the next date is ahead":   {patched().move("2026-03-04", "2027-09-01"), []string{first, "09-01 Open"}, "Renew x"},
		"the next date has passed": {patched().move("2026-03-04", "2027-01-10"), []string{first, "01-10 Overdue +5d"}, "Renew x"},
		"moved twice": {
			patched().move("2026-03-04", "2026-06-01").move("2026-06-02", "2027-09-01"),
			[]string{first, "06-01 Missed +1d", "09-01 Open"},
			"Renew x",
		},
		"the next date is completed late": {
			patched().move("2026-03-04", "2026-06-01").edit("2026-06-05", confirm),
			[]string{first, "06-01 CompletedLate +4d"},
			"Completed: Renew x",
		},
		"moved back": {
			patched().move("2026-03-04", "2027-09-01").move("2026-03-05", "2026-03-01"),
			[]string{first},
			"Completed: Renew x",
		},
	} {
		r := newReport(t, "", tt.story)
		if diff := cmp.Diff(tt.want, summarizeDeadlines(r)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		events := parseCalendar(t, r)
		if got := readText(t, events[len(events)-1], "SUMMARY"); got != tt.event {
			t.Errorf("%s: got the event %q, want %q", name, got, tt.event)
		}
	}
}
