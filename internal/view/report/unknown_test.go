// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestAnImportedCompletionWithoutADateIsNotLate(t *testing.T) {
	t.Parallel()
	for imported, want := range map[string]report.Outcome{"2026-04-06": report.OutcomeCompleted, "2026-02-01": report.OutcomeCompletedOnTime} {
		s := newStory("x", "2026-03-01").edit(imported, func(item *v1alpha1.WorkItem) {
			wrappers.Complete(deadline.Author{Note: "Marked as done in the imported file"})(item)
			item.Spec.Completion.Time = nil
		})
		for range 2 {
			r := newReport(t, "2026-Q1", s)
			d := r.Items[0].Deadlines[0]
			if d.Outcome != want || d.OverdueSeconds != 0 || !d.OutcomeTime.IsZero() || !strings.Contains(render(t, r.WriteHTML), "Date unknown") {
				t.Errorf("imported on %s: got %+v", imported, d)
			}
			s.move("2026-05-01", "2027-03-01")
		}
	}
}

func TestADeadlineHasTheAssigneeOfItsTime(t *testing.T) {
	t.Parallel()
	assign := func(name string) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) { item.Spec.Assignee = name }
	}
	s := newStory("x", "2026-03-01")
	s.item.Spec.Assignee, s.item.Status.Assignee = "ada", "ada"
	s.complete("2026-03-10", "ada", "").edit("2026-04-01", assign("bob")).move("2026-04-02", "2026-09-01").
		move("2026-09-02", "2027-09-01").edit("2026-09-15", assign("eve"))
	check := func(want string) {
		t.Helper()
		_, rows := renderCSV(t, newReport(t, "", s), ',')
		got := ""
		for _, row := range rows[1:] {
			got += row[3] + "/" + row[slices.Index(rows[0], "Current assignee")] + " "
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	check("ada/eve bob/eve eve/eve ")
	for i := range s.item.Status.History.Actions {
		s.item.Status.History.Actions[i].PreviousAssignee = nil // As release 3 records it.
	}
	s.dropRecords()
	check("(unknown)/eve bob/eve eve/eve ")
}
