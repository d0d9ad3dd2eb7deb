// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var exportTime = at("2027-01-15 12:00")

// at parses a time in UTC. The time of day defaults to 09:00.
func at(text string) time.Time {
	if !strings.Contains(text, " ") {
		text += " 09:00"
	}
	parsed, err := time.Parse("2006-01-02 15:04", text)
	if err != nil {
		panic(err)
	}
	return parsed
}

func metaAt(text string) *metav1.Time { return &metav1.Time{Time: at(text)} }

// story builds an item's history with the rules of the WorkItem controller.
type story struct{ item *v1alpha1.WorkItem }

// newStory returns an item that was created on 2026-01-01. An empty due means no due time.
func newStory(name, due string) story {
	item := &v1alpha1.WorkItem{
		Name: name, Namespace: "ops", UID: "uid", CreationTimestamp: *metaAt("2026-01-01"),
		Spec: v1alpha1.WorkItemSpec{Title: "Renew " + name, State: v1alpha1.StateActive},
	}
	if due != "" {
		item.Spec.DueTime = metaAt(due)
	}
	return story{item}.edit("2026-01-01", func(*v1alpha1.WorkItem) {})
}

// newFinishedStory returns an item that was created completed, without a completion time, five months after its due time.
func newFinishedStory() story {
	s := newStory("x", "2026-03-01")
	s.item.CreationTimestamp, s.item.Status = *metaAt("2026-08-01"), v1alpha1.WorkItemStatus{}
	s.item.Spec.State, s.item.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{DueTime: s.item.Spec.DueTime}
	s.reconcile(at("2026-08-01"))
	return s
}

func (s story) reconcile(now time.Time) {
	if plan := lifecycle.NextStatus(lifecycle.Facts{Item: s.item, Now: now}, lifecycle.Evaluate(s.item, nil, now)); plan.ShouldWrite {
		s.item.Status = plan.Status
	}
}

func (s story) edit(when string, change func(*v1alpha1.WorkItem)) story {
	s.reconcile(at(when))
	change(s.item)
	s.item.Generation++
	s.reconcile(at(when))
	return s
}

func (s story) complete(when, by, note string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) {
		wrappers.Complete(deadline.Author{By: by, Note: note, Time: at(when)})(item)
	})
}

func (s story) cancel(when, by string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateCancelled
		deadline.Attribute(item, v1alpha1.ActionCancelled, deadline.Author{By: by, Note: "Service retired", Time: at(when)})
	})
}

func (s story) setState(when string, state v1alpha1.WorkItemState) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) { item.Spec.State, item.Spec.Completion = state, nil })
}

func (s story) move(when, due string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = metaAt(due) })
}

// notify records a notification for the current deadline. change may be nil.
func (s story) notify(when string, change func(*v1alpha1.DeliveryRecord)) story {
	record := v1alpha1.DeliveryRecord{
		Transition: v1alpha1.TransitionOverdue, ProviderName: "mail", Recipient: "ada@example.com", Result: v1alpha1.NotificationSent,
		Time: metaAt(when), DueTime: s.item.Spec.DueTime,
	}
	if change != nil {
		change(&record)
	}
	s.item.Status.History.Deliveries = append(s.item.Status.History.Deliveries, record)
	return s
}

func (s story) loseHistory() story {
	s.item.Status.History = nil
	return s
}

// newReport returns a report in the time zone of Berlin. An empty period means all dates.
func newReport(t *testing.T, period string, stories ...story) *report.Report {
	t.Helper()
	now := exportTime.In(loadZone(t, "Europe/Berlin"))
	var bounds report.Period
	if period != "" {
		var err error
		bounds, err = report.ParsePeriod(period, now)
		if err != nil {
			t.Fatal(err)
		}
	}
	o := report.Options{
		Query: bounds.Query(now), TimeZone: "Europe/Berlin", Namespace: "ops", Selector: labels.Everything(),
		IsCalendar: true, UserPrefix: "oidc:",
	}
	o.Query.HasForecast = true
	r := report.New(o)
	for _, s := range stories {
		r.AddItem(s.item)
	}
	return r
}

func summarizeDeadlines(r *report.Report) []string {
	var lines []string
	for _, item := range r.Items {
		for _, d := range item.Deadlines {
			line := fmt.Sprint(d.DueTime.Format("01-02"), " ", d.Outcome, " ", d.By, d.PostponedBy)
			if d.OverdueSeconds > 0 {
				line += fmt.Sprintf(" +%dd", d.OverdueSeconds/86400)
			}
			lines = append(lines, strings.Join(strings.Fields(line+strings.Repeat(" notified", len(d.Notifications))), " "))
		}
	}
	return lines
}

func TestEachDeadlineHasItsOwnOutcome(t *testing.T) {
	t.Parallel()
	due := func() story { return newStory("x", "2026-03-01") }
	for name, tt := range map[string]struct {
		story story
		want  []string
	}{
		"renewed twice": {
			due().complete("2026-02-20", "ada", "").move("2026-02-21", "2026-06-01").notify("2026-06-01", nil).
				complete("2026-06-03", "bob", "").move("2026-06-04", "2027-09-01"),
			[]string{"03-01 CompletedOnTime ada", "06-01 CompletedLate bob +2d notified", "09-01 Open"},
		},
		"completed at the due time": {due().complete("2026-03-01", "ada", ""), []string{"03-01 CompletedOnTime ada"}},
		"cancelled":                 {due().cancel("2026-03-05", "bob"), []string{"03-01 Cancelled bob +4d"}},
		"moved while overdue":       {due().move("2026-03-04", "2027-01-10"), []string{"03-01 Missed +3d", "01-10 Overdue +5d"}},
		"moved back": {
			due().move("2026-02-01", "2026-04-01").move("2026-02-02", "2026-03-01").complete("2026-02-03", "ada", ""),
			[]string{"03-01 CompletedOnTime ada"},
		},
		"moved in time, with its notification": {
			due().notify("2026-02-01", nil).move("2026-02-02", "2026-03-02").move("2026-02-03", "2027-09-01"),
			[]string{"03-02 Extended notified", "09-01 Open"},
		},
		"a missed date is corrected to an earlier one": {due().move("2026-03-04", "2026-02-28"), []string{"02-28 Overdue +321d"}},
		"the date is removed after it has passed": {
			due().edit("2026-03-04", func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil }), []string{"03-01 Missed +3d", "01-01 Open"},
		},
		"a reopened completion does not count": {
			due().complete("2026-02-01", "ada", "").setState("2026-02-02", v1alpha1.StateActive).move("2026-02-03", "2027-09-01"),
			[]string{"03-01 Extended", "09-01 Open"},
		},
		"a snooze does not extend the deadline": {
			due().edit("2026-03-01", func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = metaAt("2026-04-01") }).
				complete("2026-03-11", "ada", ""),
			[]string{"03-01 CompletedLate ada +10d"},
		},
		"completed by a manifest":      {due().setState("2026-03-03", v1alpha1.StateCompleted), []string{"03-01 CompletedLate +2d"}},
		"created as finished work":     {newFinishedStory(), []string{"03-01 Completed"}},
		"created finished, then moved": {newFinishedStory().move("2026-09-01", "2027-09-01"), []string{"03-01 Completed", "09-01 Open"}},
		"the first due time is set":    {newStory("x", "").move("2026-02-01", "2027-09-01"), []string{"09-01 Open"}},
		"completed without a due time": {newStory("x", "").complete("2026-02-01", "ada", ""), []string{"01-01 Completed ada"}},
		"a notification without a due time": {
			due().notify("2026-03-01", func(d *v1alpha1.DeliveryRecord) { d.DueTime = nil }).move("2026-03-02", "2027-09-01"),
			[]string{"03-01 Missed +1d notified", "09-01 Open"},
		},
		"lost history, completion in the spec": {
			due().complete("2026-03-02", "ada", "").move("2026-03-03", "2027-09-01").loseHistory(),
			[]string{"03-01 CompletedLate ada +1d", "09-01 Open"},
		},
		"lost history, completed by a manifest": {
			due().setState("2026-02-01", v1alpha1.StateCompleted).loseHistory(), []string{"03-01 CompletedOnTime"},
		},
	} {
		if diff := cmp.Diff(tt.want, summarizeDeadlines(newReport(t, "", tt.story))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestPeriodSelectsDeadlines(t *testing.T) {
	t.Parallel()
	// In Berlin, the quarter lasts from 09-30 22:00 to 12-31 23:00 UTC.
	done := func(name, due, when string) story { return newStory(name, due).complete(when, "ada", "") }
	digest := newStory("digest", "2026-11-01")
	wrappers.Digest(digest.item)
	r := newReport(t, "2026-Q4",
		done("due-just-before", "2026-09-30 21:59", "2026-09-01"),
		done("in-first-minute", "2026-09-30 22:00", "2026-09-01"),
		done("in-last-minute", "2026-12-31 22:59", "2026-09-01"),
		newStory("due-just-after", "2026-12-31 23:00"),
		done("overdue-until-just-before", "2026-08-01", "2026-09-30 21:59"),
		done("earlier-overdue-throughout", "2026-08-01", "2027-01-10"),
		newStory("earlier-still-overdue", "2026-08-01"),
		done("completed-early", "2027-06-01", "2026-11-01"),
		newStory("reminded", "2027-06-01").notify("2026-12-01", nil),
		done("in-second-deadline", "2026-03-01", "2026-02-01").move("2026-02-02", "2026-11-01"),
		newStory("undated", ""),
		newStory("snoozed-long-ago", "2027-06-01").
			edit("2026-02-01", func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = metaAt("2026-03-01") }),
		digest,
	)
	for _, item := range r.Items {
		if !strings.HasPrefix(item.Name, "in-") || len(item.Deadlines) != 1 {
			t.Errorf("the report has %s with %d deadlines", item.Name, len(item.Deadlines))
		}
	}
	if r.Summary.Items != 3 || r.Summary.Deadlines != 3 || r.Summary.Outcomes[report.OutcomeOverdue] != 1 {
		t.Errorf("got %+v, want 3 items and deadlines, of which 1 is overdue", r.Summary)
	}
	var earlier []string
	for _, item := range r.EarlierOverdue {
		earlier = append(earlier, item.Name)
	}
	if diff := cmp.Diff([]string{"earlier-overdue-throughout", "earlier-still-overdue"}, earlier); diff != "" {
		t.Errorf("the section of earlier periods (-want +got):\n%s", diff)
	}
}

func TestAnUnrecordedActionIsNotDatedToTheExport(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2027-06-01").
		edit("2026-02-01", func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = metaAt("2026-03-01") }).loseHistory()
	if r := newReport(t, "this-month", s); len(r.Items) > 0 {
		t.Errorf("got %+v, want no items", r.Items)
	}
}

func TestALongNoteIsCompleteWhileTheSpecHasIt(t *testing.T) {
	t.Parallel()
	note := strings.Repeat("ä", 2000)
	if got := newReport(t, "", newStory("x", "2026-03-01").complete("2026-02-01", "ada", note)).Items[0].Deadlines[0].Note; got != note {
		t.Errorf("got a note of %d bytes, want %d", len(got), len(note))
	}
}

func TestOnlyItsLabelKeepsAHeartbeatOut(t *testing.T) {
	t.Parallel()
	s := newStory("heartbeat", "2020-01-01")
	expectOutcomes(t, s, "", "2020-01-01 Overdue")
	s.item.Labels = map[string]string{v1alpha1.LabelHeartbeat: "true"}
	expectOutcomes(t, s, "")
}
