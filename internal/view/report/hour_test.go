// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestAnotherHourOfAFinishedDayAddsNoRow(t *testing.T) {
	t.Parallel()
	allDay := func() story {
		return newStory("x", "2026-03-01").edit("2026-01-02", func(item *v1alpha1.WorkItem) { item.Spec.AllDay = true })
	}
	completed := func() story { return allDay().complete("2026-02-01", "ada", "") }
	nextYear := func() story {
		return allDay().setState("2026-02-01", v1alpha1.StateCompleted).move("2026-02-02", "2026-03-01 17:00").move("2026-02-03", "2027-09-01")
	}
	const done = "03-01 CompletedOnTime ada"
	for name, tt := range map[string]struct {
		story story
		want  []string
	}{
		"an earlier hour": {completed().move("2026-02-02", "2026-03-01 08:00"), []string{done}},
		"after the day":   {completed().move("2026-04-02", "2026-03-01 08:00"), []string{done}},
		"twice":           {completed().move("2026-02-02", "2026-03-01 07:00").move("2026-02-03", "2026-03-01 08:00"), []string{done}},
		"and back":        {completed().move("2026-02-02", "2026-03-01 08:00").move("2026-02-03", "2026-03-01"), []string{done}},
		"and then the next date": {
			completed().move("2026-02-02", "2026-03-01 08:00").move("2026-02-03", "2027-09-01"), []string{done, "09-01 Open"},
		},
		"a later hour of a cancelled day": {
			allDay().cancel("2026-02-01", "ada").move("2026-02-02", "2026-03-01 17:00"), []string{"03-01 Cancelled ada"},
		},
		"a later hour with only the state": {
			allDay().setState("2026-02-01", v1alpha1.StateCompleted).move("2026-02-02", "2026-03-01 17:00"), []string{"03-01 CompletedOnTime"},
		},
		"only the state, a later hour and the next date": {nextYear(), []string{"03-01 CompletedOnTime", "09-01 Open"}},
		"and then its completion": {
			nextYear().complete("2026-02-04", "ada", ""), []string{"03-01 CompletedOnTime", "09-01 CompletedOnTime ada"},
		},

		"a later hour":           {completed().move("2026-02-02", "2026-03-01 17:00"), []string{done}},
		"the day before reopens": {completed().move("2026-02-02", "2026-02-28 23:00"), []string{"02-28 Overdue +320d", done}},
	} {
		if diff := cmp.Diff(tt.want, summarizeDeadlines(newReport(t, "", tt.story))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
