// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// take applies an action as the plugin and the pages do, without a reconcile.
func (s story) take(now time.Time, user string, a action.Action) {
	request := action.Request{Action: a, Actor: action.User{Name: user}, SeenDue: deadline.CurrentDueTime(s.item), Note: "by " + user, Time: now}
	result := action.Apply(s.item, request)
	if result.IsChanged() {
		s.item.Spec = *result.Spec
		s.item.Generation++
	}
}

func (s story) act(when, user string, a action.Action) story {
	s.reconcile(at(when))
	s.take(at(when), user, a)
	s.reconcile(at(when))
	return s
}

// newItemStory returns an item that is created at a given time.
func newItemStory(when string, spec v1alpha1.WorkItemSpec) story {
	spec.Title = "Work"
	spec.State = v1alpha1.StateActive
	s := story{&v1alpha1.WorkItem{Name: "x", Namespace: "ops", UID: "uid", Generation: 1, CreationTimestamp: *metaAt(when), Spec: spec}}
	s.reconcile(at(when))
	return s
}

func every(interval string) *v1alpha1.Renewal { return &v1alpha1.Renewal{Every: interval} }

func (s story) setDay(when string, day v1alpha1.Date) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) { item.Spec.DueDate = day })
}

func postponeTo(due string) action.Action { return action.Reschedule{To: action.Date{Time: at(due)}} }

// listOutcomes returns lines such as "2026-03-01 Missed".
func listOutcomes(r *report.Report) []string {
	var lines []string
	for _, item := range r.Items {
		for _, d := range item.Deadlines {
			lines = append(lines, d.Calendar.In(d.DueTime, nil).Format(time.DateOnly)+" "+string(d.Outcome))
		}
	}
	return lines
}

func expectOutcomes(t *testing.T, s story, period string, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, listOutcomes(newReport(t, period, s))); diff != "" {
		t.Errorf("the deadlines of %q (-want +got):\n%s", period, diff)
	}
}

func TestWeeklyDeadlineKeepsItsPast(t *testing.T) {
	t.Parallel()
	s := newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueDate: "2026-01-12", Renewal: every("1w")})
	for range 20 {
		s.act("2026-01-02", "ada", action.Complete{})
	}
	for period, want := range map[string]int{"2026-01": 3, "2026-02": 4} {
		if r := newReport(t, period, s); r.Summary.Outcomes[report.OutcomeCompletedOnTime] != want || len(r.Warnings) > 0 {
			t.Errorf("%s: got %+v and %q, want %d completions and no warning", period, r.Summary, r.Warnings, want)
		}
	}
}

func TestMissedDeadlineOutlastsItsActions(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-03-01").act("2026-03-05", "ada", postponeTo("2027-09-01")).reassignOften(history.MaxActions + 1)
	expectOutcomes(t, s, "2026", "2026-03-01 Missed")
}

func TestWhatAMoveRecords(t *testing.T) {
	t.Parallel()
	licence := func() story { return newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueDate: "2026-03-01"}) }
	reminded := licence().notify("2026-01-01", func(d *v1alpha1.DeliveryRecord) { d.DueTime = metaAt("2026-03-01") })
	const extended, missed = "2026-03-01 Extended", "2026-03-01 Missed"
	for name, tt := range map[string]struct {
		story story
		want  []string
	}{
		"renewed in Git":            {licence().setDay("2026-02-01", "2027-03-01"), []string{extended}},
		"on its day":                {licence().setDay("2026-03-01 20:00", "2027-03-01"), []string{extended}},
		"after a reminder, at once": {reminded.setDay("2026-01-01 09:05", "2027-03-01"), []string{extended}},
		"a typo in a new date":      {licence().setDay("2026-01-01 09:05", "2027-03-01"), nil},
		"a short move with a wrong year": {
			licence().setDay("2026-02-01", "2027-03-05").setDay("2026-02-01 09:10", "2026-03-05"), []string{"2026-03-05 Overdue"},
		},
		"by a user":               {licence().act("2026-02-01", "ada", postponeTo("2027-03-01")), nil},
		"by 27 days":              {licence().setDay("2026-02-01", "2026-03-28"), []string{"2026-03-28 Overdue"}},
		"by 28 days":              {licence().setDay("2026-02-01", "2026-03-29"), []string{extended, "2026-03-29 Overdue"}},
		"reverted":                {licence().setDay("2026-02-01", "2027-03-01").setDay("2026-02-09", "2026-03-01"), []string{"2026-03-01 Overdue"}},
		"late":                    {licence().setDay("2026-03-02", "2027-03-01"), []string{missed}},
		"late, and reverted":      {licence().setDay("2026-03-02", "2027-03-01").setDay("2026-03-03", "2026-03-01"), []string{"2026-03-01 Overdue"}},
		"late, with a wrong year": {licence().setDay("2026-03-05", "2026-02-01").setDay("2026-03-05 09:10", "2027-02-01"), []string{missed}},
		"in time, with a wrong year": {
			licence().setDay("2026-02-10", "2026-02-01").setDay("2026-02-10 09:10", "2027-02-01"), []string{extended},
		},
		"late, and in a zone further west": {
			licence().edit("2026-01-02", setZone("Australia/Sydney")).edit("2026-03-05", setZone("America/Los_Angeles")),
			[]string{"2026-03-01 Overdue"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			expectOutcomes(t, tt.story, "2026", tt.want...)
		})
	}
}

func TestOnlyACorrectedCompletionMovesItsRecord(t *testing.T) {
	t.Parallel()
	done := func() story { return newStory("x", "2026-05-11").complete("2026-05-05", "ada", "") }
	expectOutcomes(t, done().move("2026-06-01", "2026-05-03"), "", "2026-05-03 CompletedLate", "2026-05-11 CompletedOnTime")
	corrected := done().edit("2026-06-01", func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = metaAt("2026-05-03")
		item.Spec.Completion.DueTime = item.Spec.DueTime
	})
	expectOutcomes(t, corrected, "", "2026-05-03 CompletedLate")
}

func TestMistypedDateInACompletionLeavesNoRowOnceItIsCorrected(t *testing.T) {
	t.Parallel()
	mistyped := func() story { return newStory("x", "2026-02-01").completeFor("2026-01-09", "2026-01-02") }
	expectOutcomes(t, mistyped().completeFor("2026-01-09 09:01", "2026-02-01"), "", "2026-02-01 CompletedOnTime")
	rows := newReport(t, "", mistyped().act("2026-01-09 09:01", "ada", action.Reopen{})).Items[0].Deadlines
	if len(rows) != 1 || !rows[0].MovedFrom.IsZero() {
		t.Errorf("got %+v after an undo, want one deadline that was never moved", rows)
	}
}

func setZone(name string) func(*v1alpha1.WorkItem) {
	return func(item *v1alpha1.WorkItem) { item.Spec.TimeZone = name }
}

func TestDatesBeforeADeadlineWasSetAreNotSkipped(t *testing.T) {
	t.Parallel()
	typo := func() story {
		return newItemStory("2027-01-09", v1alpha1.WorkItemSpec{DueDate: "2026-01-20", Renewal: every("1mo"), Assignee: "bob"})
	}
	correction := action.Reschedule{To: action.Date{Time: at("2027-01-20"), IsDay: true}, IsCorrection: true}
	expectOutcomes(t, typo(), "2026", "2026-01-20 Overdue")
	expectOutcomes(t, typo().act("2027-01-09 09:01", "bob", correction), "2026")
	expectOutcomes(t, typo().setDay("2027-01-09 09:59", "2027-01-20"), "2026")
	expectOutcomes(t, typo().act("2027-01-09 09:01", "bob", action.Cancel{}), "2026", "2026-01-20 Cancelled")
	expectOutcomes(t, typo().act("2027-01-10", "bob", action.Complete{}), "2026", "2026-01-20 CompletedLate")
}

func TestEditsDoNotChangeClosedMonths(t *testing.T) {
	t.Parallel()
	spec := v1alpha1.WorkItemSpec{DueDate: "2026-10-15", TimeZone: "Australia/Sydney", Renewal: every("1mo"), Priority: v1alpha1.PriorityHigh}
	for name, finish := range map[string]action.Action{"renewed": action.Complete{}, "cancelled": action.Cancel{}} {
		s := newItemStory("2026-09-01", spec).act("2027-01-05", "ada", finish)
		expectOutcomes(t, s, "2026-11", "2026-11-15 Skipped")
		want := listRecordedCells(t, s)
		for what, edit := range map[string]func(*v1alpha1.WorkItem){
			"a longer interval":  func(item *v1alpha1.WorkItem) { item.Spec.Renewal = every("3mo") },
			"a shorter interval": func(item *v1alpha1.WorkItem) { item.Spec.Renewal = every("1w") },
			"a priority":         func(item *v1alpha1.WorkItem) { item.Spec.Priority = v1alpha1.PriorityLow },
			"a zone":             setZone("America/Los_Angeles"),
			"a title":            retitle("Other work"),
		} {
			if diff := cmp.Diff(want, listRecordedCells(t, s.edit("2027-01-06", edit))); diff != "" {
				t.Errorf("%s, and then %s (-want +got):\n%s", name, what, diff)
			}
		}
	}
}

// listRecordedCells returns the cells of 2026 that describe a deadline, and not its item or its list of actions.
func listRecordedCells(t *testing.T, s story) []string {
	t.Helper()
	_, rows := renderCSV(t, newReport(t, "2026", s), ',')
	var cells []string
	for _, row := range rows[1:] {
		for _, column := range []string{"Title", "Assignee", "Priority", "Due", "Outcome", "Outcome time", "By", "Note", "Days overdue", "Time zone"} {
			cells = append(cells, row[slices.Index(rows[0], column)])
		}
	}
	return cells
}

func TestCommitWithTheNextDateLeavesTheFormerPropertiesInTheRecord(t *testing.T) {
	t.Parallel()
	spec := v1alpha1.WorkItemSpec{DueDate: "2026-03-01", TimeZone: "Australia/Sydney", Assignee: "bob", Priority: v1alpha1.PriorityHigh}
	s := newItemStory("2026-01-01", spec).edit("2026-02-01", func(item *v1alpha1.WorkItem) {
		item.Spec = v1alpha1.WorkItemSpec{Title: "Next", DueTime: metaAt("2027-03-01"), Assignee: "eve", State: v1alpha1.StateActive}
	})
	want := []string{"Work", "bob", "High", "2026-03-01", "Extended", "2026-02-01 20:00:00", "", "", "", "Australia/Sydney"}
	if diff := cmp.Diff(want, listRecordedCells(t, s)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestMissedDeadlineIsNotBlamedOnWhoPostponedIt(t *testing.T) {
	t.Parallel()
	s := newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueDate: "2026-03-01", Assignee: "bob"})
	r := newReport(t, "2026", s.act("2026-03-05", "ada", postponeTo("2027-09-01")))
	_, rows := renderCSV(t, r, ',')
	for column, want := range map[string]string{"Assignee": "bob", "By": "", "Postponed by": "ada"} {
		if i := slices.Index(rows[0], column); i < 0 || rows[1][i] != want {
			t.Errorf("got the rows %q, want %q under %s", rows, want, column)
		}
	}
	if page := render(t, r.WriteHTML); !strings.Contains(page, "<p>postponed by ada</p>") || strings.Contains(page, "<p>by ada") {
		t.Errorf("want only that ada has postponed the deadline, got\n%s", page)
	}
}

func TestSeriesKeepsItsDayAfterItsActionsAreDropped(t *testing.T) {
	t.Parallel()
	s := newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueDate: "2026-03-31", Renewal: every("3mo")})
	s.act("2026-03-30", "ada", action.Complete{}).setDay("2026-04-01", "2026-06-30").act("2026-04-30", "ada", action.Complete{})
	s.reassignOften(history.MaxActions+1).act("2026-09-29", "ada", action.Complete{})
	if due := deadline.CurrentDueTime(s.item); !due.Equal(metaAt("2026-12-31")) {
		t.Errorf("got %s, want 31 December", due)
	}
}

func TestRenewalsCanBeUndoneAfterTheirActionsAreDropped(t *testing.T) {
	t.Parallel()
	s := newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueDate: "2026-06-01", Renewal: every("1y")})
	s.act("2026-02-01", "ada", action.Complete{}).act("2026-02-02", "ada", action.Complete{}).reassignOften(history.MaxActions + 1)
	expectOutcomes(t, s.act("2026-05-02", "bob", action.Reopen{}), "", "2026-06-01 CompletedOnTime", "2027-06-01 Open")
	expectOutcomes(t, s.act("2026-05-03", "bob", action.Reopen{}), "", "2026-06-01 Overdue")
	if number := s.item.Status.Deadline; number > 2 {
		t.Errorf("got the deadline number %d, so an undo has counted as a renewal", number)
	}
}

func TestRepeatedCompletionsEqualTheProjection(t *testing.T) {
	t.Parallel()
	berlin := loadZone(t, "Europe/Berlin")
	inBerlin := func(month time.Month, day, hour, minute int) *metav1.Time {
		return apiutil.Timestamp(time.Date(2027, month, day, hour, minute, 0, 0, berlin))
	}
	fromCompletion := &v1alpha1.Renewal{Every: "1w", From: v1alpha1.RenewFromCompletion}
	for name, spec := range map[string]v1alpha1.WorkItemSpec{
		"an hour that is skipped":      {DueTime: inBerlin(time.March, 21, 2, 30), TimeZone: "Europe/Berlin", Renewal: every("1w")},
		"the same, from completion":    {DueTime: inBerlin(time.March, 21, 2, 30), TimeZone: "Europe/Berlin", Renewal: fromCompletion},
		"an hour that is repeated":     {DueTime: inBerlin(time.October, 24, 2, 30), TimeZone: "Europe/Berlin", Renewal: every("1w")},
		"the end of the month":         {DueDate: "2027-01-31", Renewal: every("1mo")},
		"no zone, and before midnight": {DueTime: inBerlin(time.January, 31, 23, 59), Renewal: every("3mo")},
	} {
		s := newItemStory("2027-01-01", spec)
		projection := report.NewTimeline(s.item, exportTime.In(berlin)).Renewals
		for n := 1; n <= 3; n++ {
			now := deadline.CurrentDueTime(s.item).Add(-time.Minute).In(berlin)
			next := action.FindDefaultNext(s.item, now) // The page shows this day in its form.
			s.take(now, "ada", action.Complete{Next: &action.Date{Time: next.In(berlin), IsDay: true}})
			s.reconcile(now)
			got, want := deadline.CurrentDueTime(s.item).In(berlin), projection.At(n).In(berlin)
			hasZone := spec.TimeZone != "" || spec.DueDate != ""
			if got.YearDay() != want.YearDay() || (hasZone && !got.Equal(want)) {
				t.Errorf("%s: renewal %d has set %s, want the projected %s", name, n, got, want)
			}
		}
	}
}

func TestEachUnobservedRenewalGetsItsRecord(t *testing.T) {
	t.Parallel()
	s := newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueDate: "2026-02-02", Renewal: every("1w")})
	for range v1alpha1.MaxRecentActions {
		s.take(at("2026-01-02"), "ada", action.Complete{})
	}
	for _, state := range []string{"before", "after"} {
		if got := newReport(t, "2026", s).Summary.Outcomes[report.OutcomeCompletedOnTime]; got != v1alpha1.MaxRecentActions {
			t.Errorf("%s the reconcile: got %d completions, want %d", state, got, v1alpha1.MaxRecentActions)
		}
		s.reconcile(at("2026-12-01"))
	}
}

func TestPostponingAReopenedDateReplacesItsCompletion(t *testing.T) {
	t.Parallel()
	next := func() story {
		s := newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueDate: "2026-03-01"})
		return s.act("2026-03-02", "ada", action.Complete{}).setDay("2026-03-03", "2027-03-01")
	}
	// A script that reuses an item may reopen it each time.
	expectOutcomes(t, next().act("2026-03-04", "ada", action.Reopen{}), "2026", "2026-03-01 CompletedLate")
	expectOutcomes(t, next().setDay("2026-03-05", "2026-03-01").setDay("2026-03-06", "2027-03-01"), "2026", "2026-03-01 CompletedLate")

	returned := next().act("2026-03-04", "ada", action.Reopen{}).setDay("2026-03-05", "2026-03-01")
	expectOutcomes(t, returned.act("2026-03-06", "ada", postponeTo("2027-04-01")), "2026", "2026-03-01 Missed")
}
