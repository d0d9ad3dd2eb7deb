// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/emersion/go-ical"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// parseCalendar reads the calendar with another library than the one that writes it.
func parseCalendar(t *testing.T, r *report.Report) []ical.Event {
	t.Helper()
	text := render(t, r.WriteCalendar)
	for line := range strings.SplitSeq(text, "\r\n") {
		if len(line) > 75 || !utf8.ValidString(line) || strings.ContainsAny(line, "\r\n") {
			t.Errorf("the line %q is not folded correctly", line)
		}
	}
	calendar, err := ical.NewDecoder(strings.NewReader(text)).Decode()
	if err != nil {
		t.Fatalf("%v:\n%s", err, text)
	}
	if err := ical.NewEncoder(io.Discard).Encode(calendar); err != nil { // The encoder checks for required components and properties.
		t.Fatalf("%v:\n%s", err, text)
	}
	return calendar.Events()
}

func readText(t *testing.T, event ical.Event, property string) string {
	t.Helper()
	text, err := event.Props.Text(property)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// summarizeEvents returns the given properties of each event, without unescaping.
func summarizeEvents(t *testing.T, r *report.Report, properties ...string) []string {
	t.Helper()
	var lines []string
	for _, event := range parseCalendar(t, r) {
		var values []string
		for _, name := range properties {
			values = append(values, event.Props.Get(name).Value)
		}
		lines = append(lines, strings.Join(values, " "))
	}
	return lines
}

func TestCalendarHasOneEventPerDatedDeadline(t *testing.T) {
	t.Parallel()
	r := newReport(t, "", newStory("open", "2027-03-01"), newStory("undated", ""),
		newStory("done", "2026-03-01").complete("2026-02-01", "ada", ""), newStory("old", "2026-04-01").cancel("2026-02-01", "bob"))
	want := []string{
		"20260301T090000Z CONFIRMED Completed: Renew done", "20260401T090000Z CANCELLED Cancelled: Renew old",
		"20270301T090000Z CONFIRMED Renew open",
	}
	if diff := cmp.Diff(want, summarizeEvents(t, r, "DTSTART", "STATUS", "SUMMARY")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestCalendarWithoutEventsIsValid(t *testing.T) {
	t.Parallel()
	for _, r := range []*report.Report{newReport(t, ""), newReport(t, "", newStory("undated", ""))} {
		if events := parseCalendar(t, r); len(events) > 0 {
			t.Errorf("got the events %+v", events)
		}
	}
}

func TestReschedulingMovesTheEvent(t *testing.T) {
	t.Parallel()
	const uid = "cd4980b5-d38d-567a-bf29-6a452d373402" // Calendars that users have imported contain this value.
	s := newStory("x", "2027-03-01")
	got := summarizeEvents(t, newReport(t, "2027", s), "UID", "DTSTART")
	s.move("2027-01-10", "2027-08-01").item.UID = "restored"
	got = append(got, summarizeEvents(t, newReport(t, "2027", s), "UID", "DTSTART")...)
	const extendedUID = "3f5ca409-eb7c-5777-a20d-c3368c6e10cd"
	want := []string{uid + " 20270301T090000Z", extendedUID + " 20270301T090000Z", uid + " 20270801T090000Z"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestARecreatedItemReplacesItsEvent(t *testing.T) {
	t.Parallel()
	moved := newReport(t, "", newStory("x", "2027-03-01").move("2027-01-10", "2027-08-01"))
	recreated := newReport(t, "", newStory("x", "2027-09-01"))
	recreated.ExportTime = moved.ExportTime.Add(time.Second)
	before, _ := strconv.Atoi(summarizeEvents(t, moved, "SEQUENCE")[0])
	after, _ := strconv.Atoi(summarizeEvents(t, recreated, "SEQUENCE")[0])
	if after <= before {
		t.Errorf("got the sequence %d, want more than %d", after, before)
	}
}

func TestUserTextAddsNothingToACalendar(t *testing.T) {
	t.Parallel()
	plain := parseCalendar(t, newReport(t, "", newHostileStory("plain")))[0]
	for _, text := range hostileTexts {
		events := parseCalendar(t, newReport(t, "", newHostileStory(text)))
		if len(events) != 1 || len(events[0].Props) != len(plain.Props) {
			t.Fatalf("%q gives the events %+v", text, events)
		}
		if got, want := readText(t, events[0], "SUMMARY"), "Completed: "+strings.Join(strings.Fields(text), " "); got != want {
			t.Errorf("got the summary %q, want %q", got, want)
		}
		if elements, _ := parseMarkup(t, readText(t, events[0], "DESCRIPTION")); strings.Join(elements, " ") != "html head body" {
			t.Errorf("a calendar that renders HTML finds %q in the description for %q", elements, text)
		}
	}
}

func newSchedule(cron string, change func(*v1alpha1.WorkItemSchedule)) *v1alpha1.WorkItemSchedule {
	s := &v1alpha1.WorkItemSchedule{
		Name: "review", Namespace: "ops", CreationTimestamp: metav1.Time{Time: exportTime},
	}
	s.Spec.Schedule, s.Spec.TimeZone, s.Spec.Template.Spec.Title = cron, "Europe/Berlin", "Review access"
	if change != nil {
		change(s)
	}
	return s
}

func TestAnUpcomingEventHasTheUIDOfItsLaterItem(t *testing.T) {
	t.Parallel()
	s := newSchedule("0 0 1 * *", nil)
	export := func(stories ...story) []string {
		r := newReport(t, "2027-Q2", stories...)
		if err := r.AddSchedule(s); err != nil {
			t.Fatal(err)
		}
		return summarizeEvents(t, r, "DTSTART", "UID")
	}
	before := export()
	if len(before) != 3 || !strings.HasPrefix(before[0], "20270331T220000Z") {
		t.Fatalf("got %q, want 3 events from midnight on April 1 in Berlin", before)
	}
	created := story{recurrence.NewItem(s, v1alpha1.ScheduledFor{}, at("2027-03-31 22:00"))}
	if diff := cmp.Diff(before, export(created)); diff != "" {
		t.Errorf("after the first item was created (-before +after):\n%s", diff)
	}
}

func TestUpcomingEventsAreBoundedAndFiltered(t *testing.T) {
	t.Parallel()
	const monthly = "0 9 1 * *"
	each := func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "shop"}, {Name: "billing"}}
	}
	for name, tt := range map[string]struct {
		schedule  *v1alpha1.WorkItemSchedule
		selector  labels.Set
		to        time.Time
		want      int
		wantError string
	}{
		"a year by default": {schedule: newSchedule(monthly, nil), want: 12},
		"a longer period":   {schedule: newSchedule(monthly, nil), to: at("2029-01-15"), want: 24},
		"a past period":     {schedule: newSchedule(monthly, nil), to: at("2027-01-10")},
		"each entry":        {schedule: newSchedule(monthly, each), want: 24},
		"a selected entry":  {schedule: newSchedule(monthly, each), selector: labels.Set{v1alpha1.LabelEntry: "shop"}, want: 12},
		"suspended":         {schedule: newSchedule(monthly, func(s *v1alpha1.WorkItemSchedule) { s.Spec.Suspend = true })},
		"a digest":          {schedule: newSchedule(monthly, func(s *v1alpha1.WorkItemSchedule) { s.Spec.Digest = &v1alpha1.Digest{} })},
		"every minute":      {schedule: newSchedule("* * * * *", nil), want: 2000, wantError: "only the first 2000"},
		"invalid":           {schedule: newSchedule("soon", nil), wantError: "schedule ops/review: "},
	} {
		query := report.Period{To: tt.to}.Query(exportTime)
		query.HasForecast = true
		r := report.New(report.Options{Query: query, IsCalendar: true, Selector: labels.SelectorFromSet(tt.selector)})
		message := ""
		if err := r.AddSchedule(tt.schedule); err != nil {
			message = err.Error()
		}
		isExpected := strings.Contains(message, tt.wantError) && (message == "") == (tt.wantError == "")
		if got := len(parseCalendar(t, r)); got != tt.want || !isExpected {
			t.Errorf("%s: got %d events and the error %q, want %d and %q", name, got, message, tt.want, tt.wantError)
		}
	}
}

func TestSchedulesWithTheSameItemNamesHaveDistinctEvents(t *testing.T) {
	t.Parallel()
	review := newSchedule("0 0 1 * *", func(s *v1alpha1.WorkItemSchedule) { s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "billing"}} })
	other := newSchedule("0 0 1 * *", func(s *v1alpha1.WorkItemSchedule) { s.Name = "review-billing" })
	r := newReport(t, "2027-Q2", story{recurrence.NewItem(other, v1alpha1.ScheduledFor{}, at("2027-03-31 22:00"))})
	if err := errors.Join(r.AddSchedule(review), r.AddSchedule(other)); err != nil {
		t.Fatal(err)
	}
	uids := summarizeEvents(t, r, "UID")
	if distinct := slices.Compact(slices.Sorted(slices.Values(uids))); len(uids) != 6 || len(distinct) != 6 {
		t.Errorf("got %q, want 6 distinct events", uids)
	}
}
