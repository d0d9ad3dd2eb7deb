// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	gocmp "github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

const (
	november = "due-from=2026-11-01&due-to=2026-11-30"
	december = "due-from=2026-12-01&due-to=2026-12-31"
)

// auditTime is 5 January 2027.
var auditTime = day(66)

func makeRenewing(name, every string, due time.Time) *v1alpha1.WorkItem {
	item := makeContract(name, due)
	item.Spec.Renewal = &v1alpha1.Renewal{Every: every}
	return item
}

func assignTo(item *v1alpha1.WorkItem, owner string, at time.Time) *v1alpha1.WorkItem {
	edit(item, at, func(deadline.Author) { item.Spec.Assignee = owner })
	return item
}

func moveTo(item *v1alpha1.WorkItem, at, due time.Time) *v1alpha1.WorkItem {
	edit(item, at, func(a deadline.Author) { deadline.Reschedule(item, clitest.MetaTime(due), a.Time) })
	return item
}

func completeAt(item *v1alpha1.WorkItem, at time.Time) *v1alpha1.WorkItem {
	edit(item, at, func(a deadline.Author) {
		a.By = "oidc:ada"
		deadline.Complete(item, deadline.CurrentDueTime(item), a)
	})
	return item
}

func newAuditShell(t *testing.T, items ...client.Object) *clitest.Shell {
	t.Helper()
	sh := clitest.NewShell(t, interceptor.Funcs{}, items...)
	sh.Clock.SetTime(auditTime)
	return sh
}

// makeNeglectedItems returns the items of a team that has caught up with some of its work at auditTime.
func makeNeglectedItems() []client.Object {
	return []client.Object{
		renew(makeRenewing("skip", "1mo", day(-16)), auditTime, day(76)),
		makeRenewing("stuck", "1mo", day(-11)),
		makeContract("nov-open", day(10)),
		completeAt(makeContract("nov-late", day(20)), auditTime),
		renew(makeRenewing("dec-renew", "1y", day(40)), auditTime, day(405)),
		moveTo(makeContract("dec-moved", day(50)), auditTime, day(86)),
	}
}

// readColumns returns the cells of some columns for each row of a CSV report, sorted.
func readColumns(t *testing.T, file string, columns ...string) (rows []string) {
	t.Helper()
	records, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(file, "\ufeff"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, record := range records[1:] {
		var cells []string
		for _, column := range columns {
			cells = append(cells, record[slices.Index(records[0], column)])
		}
		rows = append(rows, strings.Join(cells, "|"))
	}
	slices.Sort(rows)
	return rows
}

func expectRows(t *testing.T, what string, got []string, want ...string) {
	t.Helper()
	if diff := gocmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func TestReportHasTheDeadlinesOfItsPeriodAndASectionForEarlierOnes(t *testing.T) {
	t.Parallel()
	get := openTeam(t, newAuditShell(t, makeNeglectedItems()...))
	expectRows(t, "November", summarizeRows(t, get("report.csv?"+november)),
		"nov-late 11-20 Completed late", "nov-open 11-10 Overdue", "skip 11-15 Skipped", "stuck 11-20 Skipped")
	expectRows(t, "December", summarizeRows(t, get("report.csv?"+december)),
		"dec-moved 12-20 Missed", "dec-renew 12-10 Completed late", "skip 12-15 Skipped", "stuck 12-20 Skipped")
	expectRows(t, "overdue", summarizeRows(t, get("report.csv?due-to=now")), "nov-open 11-10 Overdue", "stuck 10-20 Overdue")
	assertContainsInOrder(t, get("report.html?"+december), "<dt>Deadlines</dt><dd>4</dd>", `<dt>Missed</dt><dd class="missed">1</dd>`,
		"Still overdue from earlier periods", "ops/skip", "ops/stuck", "ops/nov-open", "ops/nov-late")
}

func TestListHasRenewedMovedAndSkippedDeadlines(t *testing.T) {
	t.Parallel()
	sh := newAuditShell(t, makeNeglectedItems()...)
	assertOutline(t, openTeam(t, sh)("?phase=All&"+december), "Missed or skipped (3)", "skip", "dec-moved", "stuck", "Finished (1)", "dec-renew")

	const flags = " --due-from 2026-12-01 --due-to 2026-12-31"
	table, _, _ := sh.Run("list" + flags)
	rows := regexp.MustCompile(`(?m)^\S+@\S+ +\S+`).FindAllString(table, -1)
	expectRows(t, "list", strings.Fields(strings.Join(rows, " ")),
		"dec-renew@2026-12-10", "Completed", "skip@2026-12-15", "Skipped", "dec-moved@2026-12-20", "Missed", "stuck@2026-12-20", "Skipped")
	if completed, _, _ := sh.Run("list --phase Completed"); !strings.Contains(completed, "dec-renew@2026-12-10") {
		t.Errorf("the completed deadlines lack the renewed one:\n%s", completed)
	}
	if names, note, _ := sh.Run("list -o name" + flags); names != "" || !strings.Contains(note, "omits 4 past deadlines") {
		t.Errorf("got the names %q and the note %q, want only a note about the past deadlines", names, note)
	}
}

func TestRowOfAPastDeadlineShowsThatItWasLateAndOpensIt(t *testing.T) {
	t.Parallel()
	get := openTeam(t, newAuditShell(t, makeNeglectedItems()...))
	list := get("?phase=Completed&" + december)
	expectTexts(t, list, "Completed late")
	link := regexp.MustCompile(`href="(items/ops/dec-renew[^"]*)"`).FindStringSubmatch(list)
	if link == nil {
		t.Fatalf("want a link to the renewed deadline in\n%s", list)
	}
	expectTexts(t, get(html.UnescapeString(link[1])), "Completed late", "10 December 2026", "!December 2027", `href="/items/ops/dec-renew?`)
}

func TestCalendarAndListHaveProjectedRenewals(t *testing.T) {
	t.Parallel()
	sh := newAuditShell(t, makeRenewing("vat", "3mo", day(69)), renew(makeRenewing("insurance", "1y", day(75)), auditTime, day(440)))
	get := openTeam(t, sh)
	const april = "due-from=2027-04-01&due-to=2027-04-30"
	expectRows(t, "April", listEventTimes(get("calendar.ics?"+april)), "DTSTART:20270408T090000Z")
	expectRows(t, "January", listEventTimes(get("calendar.ics?due-from=2027-01-01&due-to=2027-01-31")),
		"DTSTART:20270108T090000Z", "DTSTART:20270114T090000Z")
	if exported, _, _ := sh.Run("export --period next-year -o ics"); len(listEventTimes(exported)) != 5 {
		t.Errorf("next year has the events %q, want 5", listEventTimes(exported))
	}
	expectTexts(t, get("?"+april), `href="items/ops/vat?`, `"tag">Scheduled`, "Only the calendar has the scheduled ones")

	const flags = " --due-from 2027-04-01 --due-to 2027-04-30"
	if table, _, _ := sh.Run("list --scheduled" + flags); !regexp.MustCompile(`vat@2027-04-08 +Scheduled`).MatchString(table) {
		t.Errorf("the list lacks the renewal:\n%s", table)
	}
	if _, note, _ := sh.Run("list" + flags); !strings.Contains(note, "1 more deadline to this range; add --scheduled") {
		t.Errorf("got the note %q, want one about the renewal", note)
	}
}

func TestMonthsGoForwardAndBackAndCountWhatTheyLinkTo(t *testing.T) {
	t.Parallel()
	get := openTeam(t, newAuditShell(t, append(makeNeglectedItems(), makeSchedule("patch", "0 12 15 * *"))...))
	first := get("months")
	rowPattern := regexp.MustCompile(`id="period-\d+" href="./(.*?)">(.*?)</a>.*\n<td>(\d+)</td>`)
	for page, labels := range map[string][]string{
		first:                                    {"Overdue", "January 2027", "January 2028", "Later"},
		get(findLink(t, first, "Next year")):     {"February 2028", "January 2029", "Later"},
		get(findLink(t, first, "Previous year")): {"October 2026", "December 2026"},
	} {
		var linked []string
		for _, row := range rowPattern.FindAllStringSubmatch(page, -1) {
			linked = append(linked, row[2])
			expectTexts(t, get(html.UnescapeString(row[1])), "<caption>"+row[3]+" deadline")
		}
		if slices.ContainsFunc(labels, func(label string) bool { return !slices.Contains(linked, label) }) {
			t.Errorf("got deadlines in %q, want some in %q", linked, labels)
		}
	}
	expectTexts(t, get("?search=patch&due-from=2030-02-01&due-to=2030-12-31"), "<caption>11 deadlines")
}

func TestOwnerFilterFindsAllNamesOfAPerson(t *testing.T) {
	t.Parallel()
	owned := func(name, owner string) *v1alpha1.WorkItem {
		return assignTo(makeContract(name, day(45)), owner, day(1))
	}
	get := openTeam(t, newAuditShell(t, owned("full-name", "Ada Lovelace"), owned("login", "oidc:ada"),
		assignTo(makeContract("handed", day(48)), "bob@example.com", auditTime), owned("prefixed", "oidc:bob@example.com"),
		owned("named", "Bob Okafor")))
	for _, filter := range []string{"mine=true", "assignee=ada", "assignee=ada+lovelace", "assignee=oidc:ada"} {
		assertOutline(t, get("?"+filter), "Overdue (2)", "full-name", "login")
	}
	for _, name := range []string{"bob", "bob@example.com"} {
		expectRows(t, name, readColumns(t, get("report.csv?"+december+"&assignee="+name), "Name", "Assignee"),
			"handed|bob@example.com", "prefixed|bob@example.com")
	}
	expectRows(t, "handed", readColumns(t, get("report.csv?search=handed"), "Assignee when due"), "ada")
	expectTexts(t, get("?assignee=Bob+Okafor"), "“bob@example.com” may be the same person", `list="owners"`, `<option value="Ada Lovelace">`)
}

func TestWorkWithATimeIsDueTodayUntilThatTime(t *testing.T) {
	t.Parallel()
	page := openTeam(t, newAuditShell(t, makeContract("evening", auditTime.Add(8*time.Hour)), makeContract("morning", auditTime.Add(-time.Hour))))("")
	assertOutline(t, page, "Overdue (1)", "morning", "Due today (1)", "evening")
	expectTexts(t, page, "1 due today", "in 8 hours")
}

func TestCSVHasTheDaysAndNamesOfTheList(t *testing.T) {
	t.Parallel()
	evening := makeAllDay("evening", "America/Los_Angeles", 60)
	timed := makeContract("timed", day(92).Add(11*time.Hour))
	timed.Spec.TimeZone = "Australia/Sydney"
	get := openTeam(t, newAuditShell(t, makeAllDay("day", "Australia/Sydney", 93), timed,
		completeAt(evening, evening.Spec.DueTime.Add(12*time.Hour)), makeContract("late", auditTime.Add(-51*time.Hour)),
		completeAt(makeContract("hours", auditTime.Add(-10*time.Hour)), auditTime)))

	const february = "?due-from=2027-02-01&due-to=2027-02-28"
	expectRows(t, "February", readColumns(t, get("report.csv"+february), "Name", "Due", "Time zone"),
		"day|2027-02-01|Australia/Sydney", "timed|2027-02-01 07:00:00|Australia/Sydney")
	expectTexts(t, get(february), ">1 Feb<", ">1 Feb AEDT<")
	file := get("report.csv?due-to=2027-01-30")
	expectRows(t, "before", readColumns(t, file, "Name", "Outcome time", "Days overdue", "By"),
		"evening|2026-12-30 21:00:00||ada", "hours|2027-01-05 09:00:00|0|ada", "late||2|")
	expectTexts(t, get("?search=late"), "2 days late")
	if strings.Contains(file, "oidc:") {
		t.Errorf("the file has the sign-in prefix:\n%s", file)
	}
}

func TestTimelyMoveAndUndoneRenewalCountOnce(t *testing.T) {
	t.Parallel()
	undone := renew(makeRenewing("undone", "1y", day(102)), auditTime, day(467))
	edit(undone, auditTime, func(a deadline.Author) { deadline.UndoRenewal(undone, a.Time) })
	get := openTeam(t, newAuditShell(t, undone, moveTo(makeContract("moved", day(130)), auditTime, day(131))))
	expectRows(t, "outcomes", summarizeRows(t, get("report.csv?phase=All")), "moved 03-11 Open", "undone 02-10 Open")
	expectRows(t, "origins", readColumns(t, get("report.csv?phase=All"), "Name", "Moved from"), "moved|2027-03-10 09:00:00", "undone|")
}

func TestWorkbookKeepsTextAsTextAndHasDates(t *testing.T) {
	t.Parallel()
	item := assignTo(makeAllDay("00123", "UTC", 123), "007", day(1))
	item.Spec.Title = "=1+1"
	item.Spec.Description = "1E5 _x0041_"
	file, err := excelize.OpenReader(strings.NewReader(openTeam(t, newAuditShell(t, item))("report.xlsx")))
	if err != nil {
		t.Fatal(err)
	}
	const sheet = "Deadlines"
	for cell, want := range map[string]string{"B2": "00123", "C2": "=1+1", "D2": "007", "P2": "1E5 _x0041_", "F2": "2027-03-03"} {
		got, valueErr := file.GetCellValue(sheet, cell)
		cellType, typeErr := file.GetCellType(sheet, cell)
		isText := cellType == excelize.CellTypeInlineString
		if err := cmp.Or(valueErr, typeErr); err != nil || got != want || isText == (cell == "F2") {
			t.Errorf("%s: got %q, text: %t and %v; want %q, and text except for the date", cell, got, isText, err, want)
		}
	}
	if panes, err := file.GetPanes(sheet); err != nil || !panes.Freeze || panes.YSplit != 1 {
		t.Errorf("got %+v and %v, want a frozen header", panes, err)
	}
	markup, _ := file.Pkg.Load("xl/worksheets/sheet1.xml")
	if text, _ := markup.([]byte); !strings.Contains(string(text), `<autoFilter ref="$A$1:$AA$2"`) {
		t.Errorf("the sheet has no filters:\n%s", text)
	}
}

func TestFiltersSurviveEveryWayBackInABrowser(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	server := httptest.NewServer(openTeamHandler(t, newAuditShell(t, makeNeglectedItems()...)))
	t.Cleanup(server.Close)
	follow := func(text string) {
		t.Helper()
		browser.Evaluate[chromedp.Void](tab, t, `[...document.links].find(a => a.textContent === "`+text+`").focus()`)
		browser.Submit(tab, t)
	}
	expectField := func(step, name, want string) {
		t.Helper()
		if got := browser.Evaluate[string](tab, t, `document.getElementById("filters").elements["`+name+`"].value`); got != want {
			t.Errorf("%s: the field %s is %q, want %q", step, name, got, want)
		}
	}

	browser.Do(tab, t, chromedp.Navigate(server.URL+"/?assignee=bob&"+november))
	browser.Evaluate[chromedp.Void](tab, t, `(field => { field.closest("details").open = true; field.focus(); field.select(); })(
		document.querySelector("[name=assignee]"))`)
	browser.Do(tab, t, chromedp.KeyEvent("ada"))
	browser.Submit(tab, t)
	browser.GoBack(tab, t)
	expectField("Back", "assignee", "bob")

	browser.Do(tab, t, chromedp.Navigate(server.URL+"/?"+november))
	for _, via := range []string{"Months", "nov-open"} {
		follow(via)
		follow("Team")
		expectField(via, "due-to", "2026-11-30")
	}
}

func TestHeadingCountsTheChosenTeam(t *testing.T) {
	t.Parallel()
	get := openTeamWith(t, makeDeadline("finance", "audit", "", -3), makeDeadline("legal", "lease", "", -4))
	expectTexts(t, get("?namespace=finance"), "<p>1 overdue, 1 unacknowledged</p>", "The filters hide 1 overdue deadline")
}

func TestDownloadIsNamedAfterItsTeamAndPeriod(t *testing.T) {
	t.Parallel()
	handler := openTeamHandler(t, newAuditShell(t, makeContract("lease", day(1))))
	for path, want := range map[string]string{
		"report.csv?namespace=ops&" + november: "deadlines-ops-2026-11-01-to-2026-11-30.csv",
		"calendar.ics?due-from=2027-01-01":     "deadlines-from-2027-01-01.ics",
		"report.html":                          "deadlines-as-of-2027-01-05.html",
	} {
		w := httptest.NewRecorder()
		handler(w, httptest.NewRequest(http.MethodGet, "/"+path, http.NoBody))
		if got := w.Header().Get("Content-Disposition"); got != "attachment; filename="+want {
			t.Errorf("%s: got %q, want the name %s", path, got, want)
		}
	}
}

func TestAFarDateListsABoundedNumberOfRenewals(t *testing.T) {
	t.Parallel()
	var items []client.Object
	for i := range 130 {
		items = append(items, makeRenewing(fmt.Sprint("daily-", i), "1d", day(70)))
	}
	page := openTeam(t, newAuditShell(t, items...))("?due-to=2099-12-31")
	expectTexts(t, page, "of 50130 deadlines", "Only 50000 of 52000 scheduled dates are listed", "too many dates as well", `!id="truncated-5"`)
}
