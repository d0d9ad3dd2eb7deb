// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestDownloadsDescribeTheirFiltersInTheBoardsWords(t *testing.T) {
	t.Parallel()
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, makeContracts()...))
	for filters, want := range map[string]string{
		"mine=true": "deadlines owned by ada · Status: Unfinished",
		"namespace=ops&search=lease&assignee=bob&phase=Missed,Skipped&sort-by=due": "deadlines visible to ada · Team: ops · " +
			"Search: lease · Owner: bob · Status: Missed or skipped",
		"due-from=2026-11-01&acknowledged=false": "deadlines visible to ada · Status: All · Due from: 1 Nov 2026 · Acknowledged: No",
	} {
		expectTexts(t, get("report.html?"+filters), want+"</p>")
		calendar := strings.ReplaceAll(get("calendar.ics?"+filters), "\r\n ", "")
		if name := "X-WR-CALNAME:D" + want[1:] + "\r\n"; !strings.Contains(calendar, name) {
			t.Errorf("the calendar lacks %q:\n%s", name, calendar)
		}
	}
}

func TestReportShowsTheTimesOfAnItemInItsZone(t *testing.T) {
	t.Parallel()
	evening := makeAllDay("evening", "America/Los_Angeles", 20)
	edit(evening, evening.Spec.DueTime.Add(12*time.Hour), func(a deadline.Author) { deadline.Complete(evening, evening.Spec.DueTime, a) })
	timed := makeContract("timed", day(20))
	timed.Spec.TimeZone = "America/Los_Angeles"
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, evening, timed, makeAllDay("local", "UTC", 20)))

	expectTexts(t, get("report.html?phase=All&search=evening"),
		">2026-11-20 21:00<", "2026-11-20 21:00 Completed by ada", "Times in America/Los_Angeles", "!2026-11-21")
	expectTexts(t, get("report.html?search=timed"), "2026-11-20 01:00", "Times in America/Los_Angeles")
	expectTexts(t, get("report.html?search=local"), "!Times in")
}

func TestListShowsTheDayUntilWhichAWholeDayIsSnoozed(t *testing.T) {
	t.Parallel()
	item := makeAllDay("lease", "Australia/Sydney", 20)
	deadline.SetSnooze(item, makeAllDay("", "Australia/Sydney", 45).Spec.DueTime)
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item))
	expectTexts(t, get(""), ">15 Dec<", "!>14 Dec<")
}

func TestStatusFilterDoesNotCallWorkOfTodayOverdue(t *testing.T) {
	t.Parallel()
	// It is 20:00 on 1 December in Sydney.
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{},
		makeAllDay("missed", "Australia/Sydney", 30), makeAllDay("notified", "Australia/Sydney", 31)))
	for _, path := range []string{"", "report.html"} {
		expectTexts(t, get(path+"?phase=Overdue"), "ops/missed", "!ops/notified")
		expectTexts(t, get(path+"?phase=Open"), "ops/notified", "!ops/missed")
	}
}
