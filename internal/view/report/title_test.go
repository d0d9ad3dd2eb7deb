// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

func retitle(title string) func(*v1alpha1.WorkItem) {
	return func(item *v1alpha1.WorkItem) { item.Spec.Title = title }
}

func TestAnEarlierDeadlineKeepsItsTitle(t *testing.T) {
	t.Parallel()
	draft := func() story { return newStory("x", "2026-03-01").edit("2026-01-02", retitle("Draft")) }
	completed := func() story { return draft().complete("2026-02-01", "ada", "") }
	nextStep := func(item *v1alpha1.WorkItem) {
		item.Spec.Title = "Sign"
		item.Spec.DueTime = apiutil.Timestamp(item.Spec.DueTime.AddDate(0, 6, 0))
	}
	for name, tt := range map[string]struct {
		story story
		want  string
	}{
		"one edit":             {completed().edit("2026-04-01", nextStep), "Draft Sign"},
		"the title first":      {completed().edit("2026-04-01", retitle("Sign")).move("2026-04-02", "2026-09-01"), "Draft Sign"},
		"the date first":       {completed().move("2026-04-01", "2026-09-01").edit("2026-04-02", retitle("Sign")), "Draft Sign"},
		"cancelled":            {draft().cancel("2026-02-01", "ada").edit("2026-04-01", nextStep), "Draft Sign"},
		"not finished":         {draft().edit("2026-04-01", nextStep), "Draft Sign"},
		"corrected while open": {draft().edit("2026-01-03", retitle("Sign")).move("2026-02-01", "2026-03-09"), "Sign"},
		"a finished item":      {completed().edit("2026-04-01", retitle("Sign")), "Draft"},
		"three steps": {
			completed().edit("2026-04-01", nextStep).move("2026-10-01", "2027-09-01").edit("2026-10-02", retitle("File")), "Draft Sign File",
		},
	} {
		r := newReport(t, "", tt.story)
		_, rows := renderCSV(t, r, ',')
		var titles []string
		for _, row := range rows[1:] {
			titles = append(titles, row[2])
		}
		if got := strings.Join(titles, " "); got != tt.want {
			t.Errorf("%s: got the titles %q, want %q", name, got, tt.want)
		}
		for format, text := range map[string]string{"JSON": render(t, r.WriteJSON), "HTML": render(t, r.WriteHTML), "iCalendar": render(t, r.WriteCalendar)} {
			if unfolded := strings.ReplaceAll(text, "\r\n ", ""); strings.Contains(unfolded, "Draft") != strings.Contains(tt.want, "Draft") {
				t.Errorf("%s: want the titles %q in %s, got\n%s", name, tt.want, format, text)
			}
		}
	}
}
