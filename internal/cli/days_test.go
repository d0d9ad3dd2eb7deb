// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// dayZones reach from UTC-11 to UTC+14. Santiago, Havana and Nuuk change their clocks at the start or end of a day.
var dayZones = []string{
	"Pacific/Pago_Pago", "America/Los_Angeles", "America/Havana", "America/Santiago", "America/Nuuk", "UTC", "Europe/Berlin",
	"Asia/Kathmandu", "Australia/Lord_Howe", "Australia/Sydney", "Pacific/Auckland", "Pacific/Kiritimati",
}

func TestTypedDayIsTheDayInEveryView(t *testing.T) {
	t.Parallel()
	for i, name := range dayZones {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := rand.New(rand.NewPCG(uint64(i), 0))
			zone := loadZone(t, name)
			for _, day := range listHardDays(zone, r) {
				s := newDayStory(t)
				s.zone = zone
				s.reader = loadZone(t, dayZones[r.IntN(len(dayZones))])
				s.play(day, r.IntN(2) == 0)
			}
		})
	}
}

// listHardDays returns the ends of months, the days on which a zone changes its clocks, and a random day, as midnight UTC.
func listHardDays(zone *time.Location, r *rand.Rand) []time.Time {
	newYear := time.Date(2028, time.January, 1, 0, 0, 0, 0, time.UTC)
	days := []time.Time{newYear, newYear.AddDate(0, 0, 30), newYear.AddDate(0, 2, 0), newYear.AddDate(0, 0, r.IntN(366))}
	for i := range 366 {
		noon := time.Date(2028, time.January, 1+i, 12, 0, 0, 0, zone)
		if noon.Add(24*time.Hour).Hour() != 12 {
			days = append(days, newYear.AddDate(0, 0, i), newYear.AddDate(0, 0, i+1))
		}
	}
	return days
}

func loadZone(t *testing.T, name string) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

// dayStory follows the item "tax" of an owner in zone. All views and later commands are in the zone reader.
type dayStory struct {
	*clitest.Shell

	t            *testing.T
	zone, reader *time.Location
}

func newDayStory(t *testing.T) *dayStory {
	t.Helper()
	return &dayStory{Shell: clitest.NewShell(t, interceptor.Funcs{}), t: t}
}

func formatDay(day time.Time) string { return day.Format(time.DateOnly) }

func (s *dayStory) play(day time.Time, isImported bool) {
	s.setNoon(day.AddDate(0, 0, -5))
	if isImported {
		s.importDue(formatDay(day), "--renew 1mo --notify mail --time-zone "+s.zone.String())
	} else {
		s.Clock.SetTime(s.Clock.Now().In(s.zone))
		s.run("create tax --renew 1mo --notify mail --due " + formatDay(day))
	}
	s.checkDay(day)
	s.run("complete tax")
	s.checkOutcome(day, report.OutcomeCompletedOnTime)

	next := day.AddDate(0, 1, 0)
	if next.Day() != day.Day() {
		next = next.AddDate(0, 0, -next.Day()) // The month is too short.
	}
	s.checkDay(next)

	corrected := next.AddDate(0, 0, 7)
	s.run("reschedule tax --to " + formatDay(corrected))
	s.checkDay(corrected)
	s.Clock.Step(time.Second)
	s.checkOutcome(corrected, report.OutcomeOverdue)
	s.expect("the mail", s.renderMessage(v1alpha1.ProviderEmail), "1 day overdue: Tax")
	s.expect("the digest", s.renderDigest(), "Overdue (1)")

	entered := corrected.AddDate(0, 0, 50)
	s.run("complete tax --next " + formatDay(entered))
	s.checkOutcome(corrected, report.OutcomeCompletedLate)
	s.expect("list", s.run("list -o wide"), " "+formatDay(entered)+"\n")
}

func (s *dayStory) setNoon(day time.Time) {
	s.Clock.SetTime(time.Date(day.Year(), day.Month(), day.Day(), 12, 0, 0, 0, s.zone).In(s.reader))
}

// checkDay reads every view, and leaves the clock in the last second of the day.
func (s *dayStory) checkDay(day time.Time) {
	s.t.Helper()
	text := formatDay(day)
	s.Width = 200
	s.setNoon(day.AddDate(0, 0, -3))
	s.expect("list", s.run("list --due-from "+text+" --due-to "+text), " "+text+" ")
	others := s.run("list --phase Open,Overdue --due-to "+formatDay(day.AddDate(0, 0, -1))) + s.run("list --due-from "+formatDay(day.AddDate(0, 0, 1)))
	if others != "" {
		s.t.Errorf("want %s on no other day in %s, got\n%s", text, s.reader, others)
	}
	s.expect("the calendar", s.run("export -o ics"), "DTSTART;VALUE=DATE:"+day.Format("20060102"))
	s.expect("the HTML report", s.run("export -o html --period "+day.Format("2006-01")), ">"+text+"<")
	s.expect("the CSV report", s.run("export -o csv --from "+text+" --to "+text), ","+text+",")

	s.setNoon(day)
	for formatDay(s.Clock.Now().In(s.zone)) == text {
		s.Clock.Step(30 * time.Minute)
	}
	s.Clock.Step(-time.Second)
	s.expect("list", s.run("list"), " today ")
	s.Width = 0
	for _, format := range []v1alpha1.ProviderType{v1alpha1.ProviderEmail, v1alpha1.ProviderSlack, v1alpha1.ProviderMicrosoftTeams} {
		body := s.renderMessage(format)
		s.expect(string(format), body, day.Format("Due today (2 January): Tax"), day.Format("Monday, 2 January 2006"))
		if strings.Contains(body, day.Format("January 2006, ")) || strings.Contains(body, "{time}") {
			s.t.Errorf("want no time of day, got %s", body)
		}
	}
	s.expect("the webhook", s.renderMessage(v1alpha1.ProviderWebhook), `"dueDay":"`+text)
	s.expect("the digest", s.renderDigest(), "Due today (1)", day.Format(" 2 Jan"))
	s.checkOutcome(day, report.OutcomeOpen)
	s.checkBoard(day)
}

// checkBoard reads the list and the item page of a board in the reader's zone, on the item's day.
func (s *dayStory) checkBoard(day time.Time) {
	s.t.Helper()
	ctx, stop := context.WithCancel(s.t.Context())
	var server sync.WaitGroup
	defer server.Wait()
	defer stop()
	printed, out := io.Pipe()
	server.Go(func() {
		out.CloseWithError(board.ServeLocal(ctx, board.LocalOptions{
			Client: s.Client, Clock: s.Clock, Warn: func(string, error) {},
			Namespace: "ops", Selector: labels.Everything(), Out: out, Messages: io.Discard,
		}))
	})
	var address string
	if _, err := fmt.Fscanln(printed, &address); err != nil {
		s.t.Fatal(err)
	}
	filter := "?due-from=" + formatDay(day) + "&due-to=" + formatDay(day)
	s.expect("the board's list", s.get(address+filter), "<h2>Due today", day.Format(">2 Jan"))
	s.expect("the item page", s.get(address+"items/ops/tax"), "Due today", day.Format(">Mon 2 Jan 2006<"))
}

func (s *dayStory) get(url string) string {
	s.t.Helper()
	response, err := http.Get(url)
	if err != nil {
		s.t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	page, err := io.ReadAll(response.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return string(page)
}

func (s *dayStory) run(command string) string {
	s.t.Helper()
	out, errOut, code := s.Run(command)
	if code != 0 {
		s.t.Fatalf("%s: want success, got %s", command, errOut)
	}
	return out
}

func (s *dayStory) importDue(cell, flags string) {
	s.t.Helper()
	file := filepath.Join(s.t.TempDir(), "sheet.csv")
	if err := os.WriteFile(file, fmt.Appendf(nil, "ID,Title,Due\ntax,Tax,%s\n", cell), 0o600); err != nil {
		s.t.Fatal(err)
	}
	s.run("import --yes " + file + " " + flags)
}

func (s *dayStory) expect(view, got string, wanted ...string) {
	s.t.Helper()
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			s.t.Fatalf("at %s, want %q in %s, got\n%s", s.Clock.Now(), want, view, got)
		}
	}
}

func (s *dayStory) checkOutcome(day time.Time, want report.Outcome) {
	s.t.Helper()
	var exported report.Report
	if err := json.Unmarshal([]byte(s.run("export -o json")), &exported); err != nil {
		s.t.Fatal(err)
	}
	var outcomes []string
	for _, d := range exported.Items[0].Deadlines {
		outcomes = append(outcomes, d.DueDay+" "+string(d.Outcome))
	}
	s.expect("the report", strings.Join(outcomes, "\n"), formatDay(day)+" "+string(want))
}

// renderMessage returns what a provider in the reader's zone gets if the controller first sees the item now.
func (s *dayStory) renderMessage(format v1alpha1.ProviderType) string {
	s.t.Helper()
	p := wrappers.MakeProvider("mail", "ops").Obj()
	item := stage.New(s.Clock.Now(), s.GetItem("tax"), p).Reconcile().Item
	p.Spec.Type = format
	p.Spec.Email = &v1alpha1.EmailProvider{}
	p.Spec.Slack = &v1alpha1.SlackProvider{}
	p.Spec.MicrosoftTeams = &v1alpha1.MicrosoftTeamsProvider{}
	if s.reader != nil {
		p.Spec.TimeZone = s.reader.String()
	}
	payload, err := provider.RenderPayload(p, message.NewEvent(item, &item.Status.Notifications[0]))
	if err != nil {
		s.t.Fatal(err)
	}
	return payload.Body
}

func (s *dayStory) renderDigest() string {
	s.t.Helper()
	schedule := &v1alpha1.WorkItemSchedule{Spec: v1alpha1.WorkItemScheduleSpec{TimeZone: s.reader.String(), Digest: &v1alpha1.Digest{}}}
	schedule.Namespace = "ops"
	q, err := digest.NewQuery(schedule)
	if err != nil {
		s.t.Fatal(err)
	}
	return q.Summarize(v1alpha1.ScheduledFor{}, digest.Work{Items: []v1alpha1.WorkItem{*s.GetItem("tax")}}, s.Clock.Now()).Description
}

func (s *dayStory) edit(change func(*v1alpha1.WorkItem)) {
	s.t.Helper()
	item := s.GetItem("tax")
	change(item)
	if err := s.Client.Update(s.t.Context(), item); err != nil {
		s.t.Fatal(err)
	}
}

// expectItem compares a text such as "2027-01-14T22:00:00Z true Australia/Sydney" with the due time, IsAllDay and timeZone.
func (s *dayStory) expectItem(want string) {
	s.t.Helper()
	item := s.GetItem("tax")
	due := deadline.CurrentDueTime(item).UTC().Format(time.RFC3339)
	s.expect("the item", fmt.Sprintln(due, deadline.IsAllDay(item), item.Spec.TimeZone), want)
}
