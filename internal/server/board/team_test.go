// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"encoding/csv"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // Do not depend on the host's time zone database.

	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

type allowAll struct{}

func (allowAll) Create(
	_ context.Context, review *authorizationv1.SubjectAccessReview, _ metav1.CreateOptions,
) (*authorizationv1.SubjectAccessReview, error) {
	review.Status.Allowed = true
	return review, nil
}

// openTeamHandler returns the board for the user ada. It has the cluster and the clock of the shell.
func openTeamHandler(t *testing.T, sh *clitest.Shell) http.HandlerFunc {
	t.Helper()
	o := board.TeamOptions{
		Client: sh.Client, Clock: sh.Clock, Warn: func(string, error) {},
		SessionKey: []byte("0123456789abcdef0123456789abcdef"),
		Reviewer:   auth.New(nil, allowAll{}),
	}
	handler, err := board.OpenTeam(t.Context(), o, &signin.User{Name: "oidc:ada", Aliases: []string{"ada", "Ada Lovelace"}})
	if err != nil {
		t.Fatal(err)
	}
	return handler
}

// openTeam returns a function that gets a page of openTeamHandler.
func openTeam(t *testing.T, sh *clitest.Shell) func(path string) string {
	t.Helper()
	handler := openTeamHandler(t, sh)
	return func(path string) string {
		t.Helper()
		w := httptest.NewRecorder()
		handler(w, httptest.NewRequest(http.MethodGet, "/"+path, http.NoBody))
		if w.Code != http.StatusOK {
			t.Fatalf("%s: got status %d, want 200:\n%s", path, w.Code, w.Body)
		}
		return w.Body.String()
	}
}

// day returns 09:00 UTC on a day of November 2026. Days after the 30th are in later months.
func day(n int) time.Time { return time.Date(2026, 11, n, 9, 0, 0, 0, time.UTC) }

// edit changes an item at a time, and records the change as the WorkItem controller does.
func edit(item *v1alpha1.WorkItem, at time.Time, change func(deadline.Author)) {
	change(deadline.Author{By: "ada", Time: at})
	item.Generation++
	if plan := lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: at}, lifecycle.Evaluate(item, nil, at)); plan.ShouldWrite {
		item.Status = plan.Status
	}
}

func makeContract(name string, due time.Time) *v1alpha1.WorkItem {
	item := wrappers.MakeWorkItem(name, "ops").Title(name).Assignee("ada").Due(due).Obj()
	item.CreationTimestamp = metav1.Time{Time: day(-90)}
	item.Spec.Notify = []v1alpha1.NotifyTarget{}
	edit(item, day(-90), func(deadline.Author) {})
	return item
}

func renew(item *v1alpha1.WorkItem, at, next time.Time) *v1alpha1.WorkItem {
	edit(item, at, func(a deadline.Author) { deadline.Renew(item, clitest.MetaTime(next), a) })
	return item
}

// makeContracts returns items that had a deadline in November, and one that had none.
func makeContracts() []client.Object {
	renewed := renew(makeContract("renewed", day(20)), day(19), day(400))
	edit(renewed, day(29), func(deadline.Author) { renewed.Spec.Assignee = "bob" })
	weekly := makeContract("weekly", day(-6))
	edit(weekly, day(-90), func(deadline.Author) { weekly.Spec.Priority = v1alpha1.PriorityHigh })
	for _, due := range []int{-6, 1, 8} {
		renew(weekly, day(due), day(due+7))
	}
	snoozed := makeContract("snoozed", day(21))
	edit(snoozed, day(22), func(deadline.Author) { deadline.SetSnooze(snoozed, clitest.MetaTime(day(70))) })
	moved := makeContract("moved", day(2))
	edit(moved, day(33), func(a deadline.Author) { deadline.Reschedule(moved, clitest.MetaTime(day(90)), a.Time) })
	completed := makeContract("completed", day(3))
	edit(completed, day(4), func(a deadline.Author) { deadline.Complete(completed, completed.Spec.DueTime, a) })
	cancelled := makeContract("cancelled", day(4))
	edit(cancelled, day(1), func(deadline.Author) { cancelled.Spec.State = v1alpha1.StateCancelled })
	undone := renew(makeContract("undone", day(5)), day(-9), day(400))
	edit(undone, day(-8), func(a deadline.Author) { deadline.UndoRenewal(undone, a.Time) })
	corrected := renew(makeContract("corrected", day(6)), day(-9), day(400))
	edit(corrected, day(-8), func(deadline.Author) { corrected.Spec.DueTime = clitest.MetaTime(day(7)) })
	lost := renew(makeContract("lost", day(9)), day(9), day(400))
	lost.Status.History = nil
	return []client.Object{renewed, weekly, snoozed, moved, completed, cancelled, undone, corrected, lost, makeContract("later", day(90))}
}

// summarizeRows returns the name, due date and outcome of each row of a CSV report, sorted.
func summarizeRows(t *testing.T, file string) []string {
	t.Helper()
	records, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	if err != nil || len(records) == 0 {
		t.Fatalf("got %v, want a CSV file:\n%s", err, file)
	}
	var rows []string
	for _, record := range records[1:] {
		rows = append(rows, record[1]+" "+record[5][len("2026-"):len(time.DateOnly)]+" "+record[6])
	}
	slices.Sort(rows)
	return rows
}

func listEventTimes(calendar string) []string {
	lines := strings.Split(calendar, "\r\n")
	return slices.DeleteFunc(lines, func(line string) bool { return !strings.HasPrefix(line, "DTSTART") })
}

func TestDownloadOfAPeriodHasTheDeadlinesOfTheExport(t *testing.T) {
	t.Parallel()
	sh := clitest.NewShell(t, interceptor.Funcs{}, makeContracts()...)
	sh.Clock.SetTime(day(35))
	get := openTeam(t, sh)
	want := []string{
		"cancelled 11-04 Cancelled", "completed 11-03 Completed late", "corrected 11-06 Completed on time", "corrected 11-07 Overdue",
		"lost 11-09 Completed on time", "moved 11-02 Missed", "renewed 11-20 Completed on time",
		"snoozed 11-21 Overdue", "undone 11-05 Overdue",
		"weekly 11-01 Completed on time", "weekly 11-08 Completed on time", "weekly 11-15 Overdue",
	}
	if diff := cmp.Diff(want, summarizeRows(t, get("report.csv?due-from=2026-11-01&due-to=2026-11-30"))); diff != "" {
		t.Errorf("November (-want +got):\n%s", diff)
	}
	for filters, flags := range map[string]string{
		"due-from=2026-11-01&due-to=2026-11-30":           "--period 2026-11",
		"due-from=2026-11-01&due-to=2026-11-30&phase=all": "--period 2026-11",
		"due-from=2026-11-20&due-to=2026-11-20":           "--from 2026-11-20 --to 2026-11-20",
		"due-from=2026-12-01":                             "--from 2026-12-01",
		"due-to=2026-10-31":                               "--to 2026-10-31",
		"phase=All":                                       "",
	} {
		exported, _, _ := sh.Run("export " + flags)
		if diff := cmp.Diff(summarizeRows(t, exported), summarizeRows(t, get("report.csv?"+filters))); diff != "" {
			t.Errorf("%s (-export +board):\n%s", filters, diff)
		}
		exported, _, _ = sh.Run("export -o ics " + flags)
		if diff := cmp.Diff(listEventTimes(exported), listEventTimes(get("calendar.ics?"+filters))); diff != "" {
			t.Errorf("the calendar for %s (-export +board):\n%s", filters, diff)
		}
	}
}

func TestDownloadOfAPeriodAppliesOtherFiltersToEachDeadline(t *testing.T) {
	t.Parallel()
	sh := clitest.NewShell(t, interceptor.Funcs{}, makeContracts()...)
	sh.Clock.SetTime(day(35))
	get := openTeam(t, sh)
	for filters, want := range map[string]string{
		"search=renewed&phase=Completed": "renewed 11-20 Completed on time",
		"search=renewed&mine=true":       "renewed 11-20 Completed on time",
		"assignee=bob":                   "",
		"priority=High&phase=Completed":  "weekly 11-01 Completed on time, weekly 11-08 Completed on time",
		"phase=Cancelled":                "cancelled 11-04 Cancelled",
		"phase=Overdue":                  "corrected 11-07 Overdue, undone 11-05 Overdue, weekly 11-15 Overdue",
		"search=moved":                   "moved 11-02 Missed",
		"acknowledged=true":              "",
	} {
		rows := summarizeRows(t, get("report.csv?due-from=2026-11-01&due-to=2026-11-30&"+filters))
		if got := strings.Join(rows, ", "); got != want {
			t.Errorf("%s: got %q, want %q", filters, got, want)
		}
	}
}

func TestDownloadWithoutAPeriodHasTheListedDeadlines(t *testing.T) {
	t.Parallel()
	sh := clitest.NewShell(t, interceptor.Funcs{}, makeContracts()...)
	sh.Clock.SetTime(day(35))
	want := []string{"renewed 12-05 Open"}
	if diff := cmp.Diff(want, summarizeRows(t, openTeam(t, sh)("report.csv?assignee=bob"))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestDownloadOfAPeriodHasWholeDaysOfTheBoardsTimeZone(t *testing.T) {
	t.Parallel()
	// In Santiago and Havana, daylight saving time begins or ends at midnight on these days.
	for name, date := range map[string]string{
		"Pacific/Auckland": "2027-01-31", "Europe/Berlin": "2027-03-28", "America/Santiago": "2027-04-03", "America/Havana": "2027-03-14",
	} {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}
		midnight, _ := time.Parse(time.DateOnly, date)
		var items []client.Object
		for hour := -14; hour < 32; hour++ {
			due := midnight.Add(time.Duration(hour) * time.Hour)
			items = append(items, makeContract(due.Format("at-02-15"), due))
			items = append(items, makeContract(due.Format("before-02-15"), due.Add(-time.Second)))
		}
		sh := clitest.NewShell(t, interceptor.Funcs{}, items...)
		sh.Clock.SetTime(clitest.Now.In(zone))
		exported, _, _ := sh.Run("export --from " + date + " --to " + date)
		downloaded := openTeam(t, sh)("report.csv?due-from=" + date + "&due-to=" + date)
		if diff := cmp.Diff(summarizeRows(t, exported), summarizeRows(t, downloaded)); diff != "" {
			t.Errorf("%s (-export +board):\n%s", name, diff)
		}
	}
}

func TestPeriodCanBeDownloadedAfterAllItsItemsWereRenewed(t *testing.T) {
	t.Parallel()
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, renew(makeContract("renewed", day(20)), day(19), day(400))))
	page := get("?due-from=2026-11-01&due-to=2026-11-30")
	assertContainsInOrder(t, page, "The deadlines in this list", "renewed", "Completed")
	assertContainsInOrder(t, get(findLink(t, page, "Report")), "2026-11-01 to 2026-11-30", "Status: All", "ops/renewed", "Completed on time")
}

func TestMonthLeadsToItsFinishedDeadlinesToo(t *testing.T) {
	t.Parallel()
	renewed := renew(makeContract("renewed", day(50)), day(19), day(400))
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, renewed, makeContract("untouched", day(51))))
	december := get(findLink(t, get("months"), "December 2026"))
	assertContainsInOrder(t, december, "Status: Unfinished", "untouched", "Not listed: 1 finished deadline.")
	december = get(findLink(t, december, "Show them too"))
	want := []string{"renewed 12-20 Completed on time", "untouched 12-21 Open"}
	if diff := cmp.Diff(want, summarizeRows(t, get(findLink(t, december, "CSV file")))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestReassignmentKeepsEveryWarning(t *testing.T) {
	t.Parallel()
	item := clitest.MakeAcknowledgedItem("ada", func(*v1alpha1.Acknowledgement) {})
	item.Labels = map[string]string{v1alpha1.LabelSchedule: "weekly"}
	page := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item))("items/ops/x")
	assertContainsInOrder(t, page, "A change can end the acknowledgement", "this deadline only")
}
