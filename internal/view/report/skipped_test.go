// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestDatesThatPassedWhileAnEarlierOneWasOpenAreSkipped(t *testing.T) {
	t.Parallel()
	monthly := func() story { return newStory("x", "2026-10-31").renewEvery("1mo") }
	fromCompletion := monthly()
	fromCompletion.item.Spec.Renewal.From = v1alpha1.RenewFromCompletion
	const november, december = "11-30 Skipped", "12-31 Skipped"
	for name, tt := range map[string]struct {
		story story
		want  []string
	}{
		"still open":      {monthly(), []string{"10-31 Overdue +76d", november, december}},
		"renewed":         {monthly().renew("2027-01-05", "2027-01-31"), []string{"10-31 CompletedLate ada +66d", november, december}},
		"moved":           {monthly().extend("2027-01-05", "2027-01-20"), []string{"10-31 Missed bob +66d", november, december}},
		"cancelled":       {monthly().cancel("2026-12-05", "bob"), []string{"10-31 Cancelled bob +35d", november}},
		"caught up":       {monthly().renew("2027-01-05", "2026-11-30"), []string{"10-31 CompletedLate ada +66d", "11-30 Overdue +46d", december}},
		"from completion": {fromCompletion, []string{"10-31 Overdue +76d"}},
		"renewed to a chosen date": {
			monthly().renew("2027-01-05", "2027-06-30"), []string{"10-31 CompletedLate ada +66d", november, december},
		},
		"renewed, and then moved back": {
			monthly().renew("2027-01-05", "2027-01-31").extend("2027-01-06", "2026-11-30"),
			[]string{"10-31 CompletedLate ada +66d", "11-30 Overdue +46d", december},
		},
	} {
		if diff := cmp.Diff(tt.want, summarizeDeadlines(newReport(t, "2026-Q4", tt.story))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestASkippedDateNamesWhoHadItThen(t *testing.T) {
	t.Parallel()
	assign := func(name string) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) { item.Spec.Assignee = name }
	}
	s := newStory("x", "2026-10-15").renewEvery("1mo").edit("2026-02-01", assign("ada")).edit("2026-12-01", assign("bob"))
	for _, state := range []string{"open", "renewed"} {
		var got []string
		for _, d := range newReport(t, "2026", s).Items[0].Deadlines {
			got = append(got, d.AssigneeWhenDue)
		}
		if diff := cmp.Diff([]string{"ada", "ada", "bob"}, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", state, diff)
		}
		s.renew("2027-01-05", "2027-01-15")
	}
}
