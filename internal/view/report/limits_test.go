// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestEveryFormatShowsDroppedRecords(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-02-27").renewWeekly(v1alpha1.MaxEndedDeadlines + 1)
	r := newReport(t, "2026-Q1", s)
	if len(r.Warnings) != 1 || r.Summary.ItemsWithGaps != 1 || r.Summary.Deadlines != 4 {
		t.Errorf("got %q and %+v, want a warning, a gap and the four deadlines of March", r.Warnings, r.Summary)
	}
	spreadsheet, _ := renderCSV(t, r, ',')
	for _, text := range []string{spreadsheet, render(t, r.WriteHTML), render(t, r.WriteJSON), render(t, r.WriteCalendar)} {
		if !strings.Contains(strings.ReplaceAll(text, "\r\n ", ""), "Deadlines may be missing") {
			t.Errorf("want the gap in\n%s", text)
		}
	}
	if later := newReport(t, "2026-03", s); len(later.Warnings) > 0 {
		t.Errorf("got %q for a period that has all its records, want no warning", later.Warnings)
	}
}

func TestLongNotesAreCutBeforeRecordsAreDropped(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-02-27")
	note := strings.Repeat("ä", 2000)
	for range v1alpha1.MaxEndedDeadlines {
		s.edit("2026-02-01", func(item *v1alpha1.WorkItem) {
			next := apiutil.Timestamp(deadline.CurrentDueTime(item).AddDate(0, 0, 7))
			deadline.Renew(item, next, deadline.Author{By: "ada", Note: note, Time: at("2026-02-01")})
		})
	}
	ended := s.item.Status.History.Deadlines.Ended
	encoded, err := json.Marshal(ended)
	if err != nil || len(encoded) > 97<<10 || len(ended) != v1alpha1.MaxEndedDeadlines {
		t.Fatalf("got %d records in %d bytes and the error %v, want all in 96 KiB", len(ended), len(encoded), err)
	}
	if oldest, latest := ended[0].Note, ended[len(ended)-1].Note; !strings.HasSuffix(oldest, "…") || latest != note {
		t.Errorf("got notes of %d and %d bytes, want only the oldest cut", len(oldest), len(latest))
	}
}

func TestCompletionWithATimeFarAheadSkipsOnlyPassedDates(t *testing.T) {
	t.Parallel()
	s := newStory("x", "2026-03-01").renewEvery("1d").edit("2026-03-03", func(item *v1alpha1.WorkItem) {
		deadline.Complete(item, item.Spec.DueTime, deadline.Author{Time: at("9999-01-01")})
	})
	expectOutcomes(t, s, "", "2026-03-01 CompletedLate", "2026-03-02 Skipped", "2026-03-03 Skipped")
}

func TestRecordsHaveOnlyTimesThatTheAPIServerAccepts(t *testing.T) {
	t.Parallel()
	unset := newItemStory("2026-01-01", v1alpha1.WorkItemSpec{DueTime: metaAt("1970-01-01 00:00"), TimeZone: "America/New_York", Renewal: every("1d")})
	unset.move("2026-02-01", "2026-03-01 14:00").act("2026-02-02", "ada", action.Complete{})
	endless := newStory("x", "9999-12-31").edit("2026-01-01", func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = apiutil.Timestamp(at("9999-12-31 23:59").Add(59 * time.Second))
	})
	endless.complete("2026-01-02", "ada", "").move("2026-01-03", "2026-02-27").renewWeekly(v1alpha1.MaxEndedDeadlines)
	for _, s := range []story{unset, endless} {
		encoded, err := json.Marshal(s.item.Status.History.Deadlines)
		if err != nil || strings.Contains(string(encoded), `"1969-`) || strings.Contains(string(encoded), `"10000-`) {
			t.Errorf("got %s and the error %v, want only years from 1970 to 9999", encoded, err)
		}
	}
}
