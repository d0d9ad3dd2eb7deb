// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// renewWeekly renews the item several times on 2 March, each time by a week.
func (s story) renewWeekly(count int) story {
	for range count {
		s.renew("2026-03-02", deadline.CurrentDueTime(s.item).AddDate(0, 0, 7).Format(time.DateOnly))
	}
	return s
}

func TestTruncatedHistoryInventsNoOutcome(t *testing.T) {
	t.Parallel()
	due := func() story { return newStory("x", "2026-02-27") }
	undoRenewal := func(item *v1alpha1.WorkItem) { deadline.UndoRenewal(item, at("2026-03-05")) }
	for name, s := range map[string]story{
		"only a notification is left": due().notify("2026-02-27", nil).renewWeekly(17),
		"only the move is left":       due().renewWeekly(16).reassignOften(1),
		"only spec.dueTime is left":   due().renewWeekly(18).reopen(undoRenewal),
	} {
		r := newReport(t, "2026-02", s.dropRecords())
		got := summarizeDeadlines(r)
		if len(got) != 1 || strings.TrimSuffix(got[0], " notified") != "02-27 Unknown" || r.Summary.ItemsWithGaps != 1 {
			t.Errorf("%s: got %q and %+v, want one unknown outcome and a gap", name, got, r.Summary)
		}
	}
}

func TestPeriodBeforeTheRetainedHistoryHasAGap(t *testing.T) {
	t.Parallel()
	due := func() story { return newStory("x", "2026-02-27") }
	for name, tc := range map[string]struct {
		story  story
		period string
		gaps   int
	}{
		"truncated":              {due().renewWeekly(17).dropRecords(), "2026-02", 1},
		"completed in advance":   {due().renewWeekly(30).dropRecords(), "2026-04", 1},
		"lost":                   {due().renewWeekly(3).loseHistory(), "2026-02", 1},
		"after the last date":    {due().renewWeekly(17).dropRecords(), "2028", 0},
		"before a whole history": {due().renewWeekly(3), "2026-01", 0},
	} {
		r := newReport(t, tc.period, tc.story)
		if r.Summary.ItemsWithGaps != tc.gaps || r.Summary.Deadlines != 0 {
			t.Errorf("%s: got %+v, want %d gaps and no deadline", name, r.Summary, tc.gaps)
		}
		spreadsheet, _ := renderCSV(t, r, ',')
		for _, text := range []string{spreadsheet, render(t, r.WriteHTML)} {
			if strings.Count(text, "Unknown") != tc.gaps {
				t.Errorf("%s: want %d rows with an unknown outcome:\n%s", name, tc.gaps, text)
			}
		}
	}
}

func TestWholeDayWithAnUnknownOutcomeKeepsItsDay(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-02-27").notify("2026-02-27", nil).renewWeekly(17).dropRecords()
	s.item.Spec.AllDay = true
	s.item.Spec.TimeZone = "Pacific/Pago_Pago"
	page := render(t, newReport(t, "2026-02", s).WriteHTML)
	for _, want := range []string{"Unknown", ">2026-02-26<", "Due date notification"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q:\n%s", want, page)
		}
	}
}
