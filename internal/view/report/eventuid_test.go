// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// importCalendar updates the start times of events by their UID, as a calendar program does.
func importCalendar(t *testing.T, events map[string]string, s story) {
	t.Helper()
	for _, line := range summarizeEvents(t, newReport(t, "", s), "UID", "DTSTART") {
		uid, start, _ := strings.Cut(line, " ")
		events[uid] = start
	}
}

func (s story) renewEvery(interval string) story {
	return s.edit("2026-01-02", func(item *v1alpha1.WorkItem) { item.Spec.Renewal = &v1alpha1.Renewal{Every: interval} })
}

func TestRenewalsKeepTheirEventsAlsoAfterTheHistoryDropsThem(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-02-02").renewEvery("1w")
	events := map[string]string{}
	importCalendar(t, events, s)
	first := maps.Clone(events)
	for week := range 30 {
		due := deadline.CurrentDueTime(s.item).Time
		weeksLate := map[int]int{3: 2, 20: 1}[week]
		s.renew(due.AddDate(0, 0, 7*weeksLate+1).Format(time.DateOnly), due.AddDate(0, 0, 7*weeksLate+7).Format(time.DateOnly))
		importCalendar(t, events, s)
		if !maps.EqualFunc(first, events, func(a, b string) bool { return a[:len("20260202")] == b[:len("20260202")] }) {
			t.Fatalf("after %d renewals, the calendar has %v, want %v", week+1, events, first)
		}
	}
	if s.item.Status.History.DroppedActions == 0 {
		t.Error("the history has dropped nothing")
	}
}

func TestMovingALaterDeadlineAddsNoEvent(t *testing.T) {
	t.Parallel()
	for name, s := range map[string]story{"renewing": newStory("x", "2026-03-01").renewEvery("3y"), "one by one": newStory("x", "2026-03-01")} {
		events := map[string]string{}
		importCalendar(t, events, s.renew("2026-03-01", "2027-06-01"))
		importCalendar(t, events, s.extend("2026-04-01", "2027-07-01"))
		importCalendar(t, events, s.extend("2026-05-01", "2027-05-01"))
		if len(events) != 2 {
			t.Errorf("%s: got the events %v, want 2", name, events)
		}
	}
}

func TestExtendingAMissedDateKeepsTheEventsOfLaterOnes(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2027-01-10").renewEvery("1mo")
	before := summarizeEvents(t, newReport(t, "2027-03", s), "UID")
	after := summarizeEvents(t, newReport(t, "2027-03", s.extend("2027-01-12", "2027-01-20")), "UID")
	if len(before) != 1 || !slices.Equal(before, after) {
		t.Errorf("March had the events %q and has %q, want the same one", before, after)
	}
}

func TestEndingASeriesKeepsTheEventsOfItsSkippedDates(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-10-10").renewEvery("1mo")
	before := summarizeEvents(t, newReport(t, "2026", s), "UID", "DTSTART")
	after := summarizeEvents(t, newReport(t, "2026", s.cancel("2027-01-05", "bob")), "UID", "DTSTART")
	if len(before) != 3 || !slices.Equal(before, after) {
		t.Errorf("the calendar had the events %q and has %q, want the same three", before, after)
	}
}
