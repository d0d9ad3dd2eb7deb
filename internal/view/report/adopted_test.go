// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestDayThatAManifestAdoptsWithAnotherHourHasOneRow(t *testing.T) {
	t.Parallel()
	renewed := func() story { return newStory("x", "2026-03-01").renew("2026-03-01", "2026-06-01") }
	for name, tc := range map[string]struct {
		story story
		want  []string
	}{
		"later hour":   {renewed().move("2026-03-02", "2026-06-01 17:00"), nil},
		"earlier hour": {renewed().move("2026-03-02", "2026-06-01 00:00"), nil},
		"missed first": {renewed().move("2026-06-01 10:00", "2026-06-01 17:00"), []string{"06-01 Missed +0d"}},
	} {
		got := summarizeDeadlines(newReport(t, "", tc.story.renew("2026-06-03 18:00", "2027-09-01")))
		want := slices.Concat([]string{"03-01 CompletedOnTime ada"}, tc.want, []string{"06-01 CompletedLate ada +2d", "09-01 Open"})
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestWholeDayIsNotMissedWhenAManifestAdoptsItOnThatDay(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-03-01")
	s.item.Spec.AllDay = true
	s.renew("2026-03-01", "2026-06-01").move("2026-06-01 10:00", "2026-06-01 17:00").complete("2026-06-01 18:00", "ada", "")
	want := []string{"03-01 CompletedOnTime ada", "06-01 CompletedOnTime ada"}
	if diff := cmp.Diff(want, summarizeDeadlines(newReport(t, "", s))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
