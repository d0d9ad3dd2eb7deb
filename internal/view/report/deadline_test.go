// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

func (s story) renew(when, next string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) {
		deadline.Renew(item, metaAt(next), deadline.Author{By: "ada", Time: at(when)})
	})
}

func (s story) reschedule(when, due string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) { deadline.Reschedule(item, metaAt(due), at(when)) })
}

func (s story) snooze(when, until string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) { deadline.SetSnooze(item, metaAt(until)) })
}

// reopen records an undo on 5 March, as the plugin and the pages do.
func (s story) reopen(undo func(*v1alpha1.WorkItem)) story {
	const when = "2026-03-05"
	return s.edit(when, func(item *v1alpha1.WorkItem) {
		undo(item)
		deadline.Attribute(item, v1alpha1.ActionReopened, deadline.Author{By: "bob", Time: at(when)})
	})
}

// reassignOften pushes the given number of actions into the history.
func (s story) reassignOften(count int) story {
	for i := range count {
		s.edit("2026-05-01", func(item *v1alpha1.WorkItem) { item.Spec.Assignee = fmt.Sprint("user-", i) })
	}
	return s
}

func TestSpecFillsTheGapsOfAHistory(t *testing.T) {
	t.Parallel()
	due := func() story { return newStory("x", "2026-03-01") }
	for name, tt := range map[string]struct {
		story story
		want  []string
	}{
		"the renewal was dropped from the history": {
			due().renew("2026-03-03", "2027-09-01").reassignOften(history.MaxActions).dropRecords(),
			[]string{"03-01 CompletedLate ada +2d"},
		},
		"only the completion was dropped": {
			due().renew("2026-03-03", "2027-09-01").reassignOften(history.MaxActions - 1).dropRecords(),
			[]string{"03-01 CompletedLate ada +2d"},
		},
		"the completion of the current deadline was dropped": {
			due().complete("2026-03-03", "ada", "").reassignOften(history.MaxActions).dropRecords(),
			[]string{"03-01 CompletedLate ada +2d"},
		},
		"the move was dropped from the history": {
			due().reschedule("2026-03-03", "2027-09-01").reassignOften(history.MaxActions).dropRecords(), []string{"03-01 Rescheduled"},
		},
		"moved, and the history is lost":         {due().reschedule("2026-03-03", "2027-09-01").loseHistory(), []string{"03-01 Rescheduled"}},
		"moved in time, and the history is lost": {due().reschedule("2026-02-03", "2026-03-20").loseHistory(), []string{"03-20 Overdue +301d"}},
		"renewed twice, and the history is lost": {
			due().renew("2026-03-01", "2026-03-20").renew("2026-03-20", "2027-09-01").loseHistory(), []string{"03-20 CompletedOnTime ada"},
		},
	} {
		if diff := cmp.Diff(tt.want, summarizeDeadlines(newReport(t, "2026-03", tt.story))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestSnoozedDeadlineIsCountedAsOverdueInEveryFormat(t *testing.T) {
	t.Parallel()
	r := newReport(t, "", newStory("x", "2027-01-02").snooze("2027-01-14", "2027-01-22"))
	page := render(t, r.WriteHTML)
	for _, want := range []string{`<dt>Overdue</dt><dd class="overdue">1</dd>`, "13 days past due", "until 2027-01-22 10:00"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q:\n%s", want, page)
		}
	}
	event := parseCalendar(t, r)[0]
	if got := event.Props.Get("DTSTART").Value; got != "20270102T090000Z" {
		t.Errorf("the event starts at %s, want the due time", got)
	}
	const want = "Due 2027-01-02 10:00 (Europe/Berlin): Overdue, snoozed until 2027-01-22 10:00"
	if got := readText(t, event, "DESCRIPTION"); !strings.Contains(got, want) {
		t.Errorf("got the description %q, want %q in it", got, want)
	}
}

func TestHistoryNamesWhatWasUndone(t *testing.T) {
	t.Parallel()
	reopen := func(item *v1alpha1.WorkItem) { deadline.Reopen(item, at("2026-03-05")) }
	due := func() story { return newStory("x", "2026-03-01") }
	acknowledged := due().renew("2026-03-02", "2027-09-01").edit("2026-03-03", func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
			By: "bob", Time: metaAt("2026-03-03"), DueTime: deadline.CurrentDueTime(item), Occurrence: item.Status.Occurrence + 1,
		}
	})
	release := func(item *v1alpha1.WorkItem) { item.Spec.Acknowledgement = nil }
	undoRenewal := func(item *v1alpha1.WorkItem) { deadline.UndoRenewal(item, at("2026-03-05")) }
	renewed := []string{"03-01 CompletedLate ada +1d", "09-01 Open"}
	for text, tt := range map[string]struct {
		story story
		want  []string
	}{
		"Snooze undone by bob": {
			due().renew("2026-03-02", "2027-09-01").snooze("2026-03-03", "2026-04-01").reopen(reopen), renewed,
		},
		"Acknowledgement released by bob": {acknowledged.reopen(release), renewed},
		"Renewal undone by bob": {
			due().renew("2026-03-02", "2027-09-01").reopen(undoRenewal), []string{"03-01 Overdue +320d"},
		},
		"Completion undone by bob": {
			due().complete("2026-03-02", "ada", "").reopen(reopen).reschedule("2026-03-06", "2027-09-01"),
			[]string{"03-01 Missed +5d", "09-01 Open"},
		},
	} {
		r := newReport(t, "", tt.story)
		if diff := cmp.Diff(tt.want, summarizeDeadlines(r)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", text, diff)
		}
		if !strings.Contains(render(t, r.WriteHTML), text) {
			t.Errorf("the report lacks %q", text)
		}
	}
}

func TestUndoingASnoozeJustBeforeARenewalKeepsItsOutcome(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-03-01").snooze("2026-03-01", "2026-04-01").edit("2026-03-02", func(item *v1alpha1.WorkItem) {
		ada := deadline.Author{By: "ada", Time: at("2026-03-02")}
		deadline.Reopen(item, ada.Time)
		deadline.Attribute(item, v1alpha1.ActionReopened, ada)
		deadline.Renew(item, metaAt("2027-09-01"), ada)
	})
	want := []string{"03-01 CompletedLate ada +1d", "09-01 Open"}
	if diff := cmp.Diff(want, summarizeDeadlines(newReport(t, "", s))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
