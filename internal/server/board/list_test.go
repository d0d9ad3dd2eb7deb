// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var (
	tagPattern     = regexp.MustCompile(`<[^>]*>`)
	headingPattern = regexp.MustCompile(`<th scope="rowgroup".*?</th>|<a id="items/.*?</a>`)
	rowsPattern    = regexp.MustCompile(`(?s)<tbody.*</tbody>`)
)

func stripTags(markup string) string {
	return strings.Join(strings.Fields(html.UnescapeString(tagPattern.ReplaceAllString(markup, " "))), " ")
}

// assertOutline checks the group headings and the titles of a list.
func assertOutline(t *testing.T, page string, want ...string) {
	t.Helper()
	var got []string
	for _, heading := range headingPattern.FindAllString(page, -1) {
		got = append(got, stripTags(heading))
	}
	if !slices.Equal(got, want) {
		t.Errorf("the list has %q, want %q", got, want)
	}
}

func makeDeadline(team, name, owner string, dueInDays int) *v1alpha1.WorkItem {
	return wrappers.MakeWorkItem(name, team).Title(name).Assignee(owner).Due(clitest.Now.AddDate(0, 0, dueInDays)).Notify("mail").Obj()
}

func openTeamWith(t *testing.T, objects ...client.Object) func(path string) string {
	t.Helper()
	return openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, objects...))
}

func TestListGroupsDeadlinesByDueDate(t *testing.T) {
	t.Parallel()
	done := makeDeadline("ops", "done", "", -3)
	done.Spec.State = v1alpha1.StateCompleted
	evening := wrappers.MakeWorkItem("day-7", "ops").Title("day-7").Due(clitest.Now.AddDate(0, 0, 7).Add(14 * time.Hour)).Obj()
	get := openTeamWith(t, done, evening, makeSnoozedItem("snoozed", -13, 7), makeDeadline("ops", "now", "", 0),
		makeDeadline("ops", "day-8", "", 8), makeDeadline("ops", "day-30", "", 30), makeDeadline("ops", "day-31", "", 31),
		wrappers.MakeWorkItem("undated", "ops").Title("undated").Obj())

	assertOutline(t, get("?phase=All"), "Overdue (2)", "now", "snoozed", "Next 7 days (1)", "day-7", "Next 30 days (2)", "day-8", "day-30",
		"Later (1)", "day-31", "No due date (1)", "undated", "Finished (1)", "done")
	assertOutline(t, get("?due-to=2026-12-08&sort-by=-urgency"), "Finished (1)", "done", "Next 7 days (1)", "day-7", "Overdue (2)", "snoozed", "now")
	assertOutline(t, get("?sort-by=title"), "day-30", "day-31", "day-7", "day-8", "now", "snoozed", "undated")
}

func TestGroupsCountTheirDeadlinesOnAllPages(t *testing.T) {
	t.Parallel()
	items := []client.Object{makeDeadline("ops", "soon", "", 1)}
	for i := range 101 {
		items = append(items, makeDeadline("ops", fmt.Sprintf("late-%03d", i), "", -1))
	}
	assertOutline(t, openTeamWith(t, items...)("?page=2"), "Overdue (101)", "late-100", "Next 7 days (1)", "soon")
}

func TestOwnerStartsOnTheirOwnDeadlines(t *testing.T) {
	t.Parallel()
	get := openTeamWith(t, makeDeadline("ops", "own", "ada", 3), makeDeadline("ops", "other", "bob", -1))
	start := get("")
	assertOutline(t, start, "Next 7 days (1)", "own")
	assertContainsInOrder(t, start, `data-source="./?mine=true"`, "1 other deadline in your teams is overdue.")

	cleared := findLink(t, get("?search=other"), "Clear filters")
	for _, path := range []string{findLink(t, start, "Team"), findLink(t, get("months"), "Team"), cleared, "?priority=Normal", "?reload=true"} {
		assertOutline(t, get(path), "Overdue (1)", "other", "Next 7 days (1)", "own")
	}
	for path, want := range map[string]int{"report.csv": 2, findLink(t, start, "CSV file"): 1} {
		if rows := summarizeRows(t, get(path)); len(rows) != want {
			t.Errorf("%s has %q, want %d rows", path, rows, want)
		}
	}
}

func TestUserWithoutUnfinishedDeadlinesStartsOnTheTeam(t *testing.T) {
	t.Parallel()
	done := makeDeadline("ops", "done", "ada", -3)
	done.Spec.State = v1alpha1.StateCompleted
	get := openTeamWith(t, done, makeDeadline("ops", "other", "bob", -1))
	assertOutline(t, get(""), "Overdue (1)", "other")
	assertContainsInOrder(t, get(""), `data-source="./?mine=false"`)

	mine := get("?mine=true")
	assertContainsInOrder(t, mine, "No open deadline is assigned to you", "those whose owner is ada")
	assertOutline(t, get(findLink(t, mine, "Show team deadlines")), "Overdue (1)", "other")
}

func TestTeamFilterAppliesToListMonthsAndDownloads(t *testing.T) {
	t.Parallel()
	get := openTeamWith(t, makeDeadline("finance", "audit", "", 3), makeDeadline("legal", "lease", "", 4), makeSchedule("patch", "@monthly"))
	finance := get(findLink(t, get(""), "finance"))
	assertOutline(t, finance, "Next 7 days (1)", "audit")
	assertContainsInOrder(t, finance, `type="hidden" name="namespace" value="finance"`)
	assertContainsInOrder(t, get(findLink(t, finance, "Months")), "December 2026", "<td>1</td>", "January 2027")
	if events := listEventTimes(get(findLink(t, finance, "Calendar"))); len(events) != 1 {
		t.Errorf("the calendar has %q, want only the audit", events)
	}
	assertContainsInOrder(t, get("?namespace=finanse"), "No deadlines match", "Clear filters")
}

func TestLinkToADeadlineKeepsTheFilters(t *testing.T) {
	t.Parallel()
	item := makeDeadline("ops", "audit", "", 3)
	item.Spec.Description = "R&D"
	b := newBoard(t, interceptor.Funcs{}, item)
	const link = "items/ops/audit?list=page%3D1%26search%3DR%2526D"
	assertPage(t, b, "", 1, `href="items/ops/audit"`)
	assertPage(t, b, "?search=R%26D&page=1", 1, `href="`+link+`"`)
	assertPage(t, b, link, 0, `href="../../?page=1&amp;search=R%26D"`)
	assertPage(t, b, "items/ops/audit", 0, `id="board" href="../../"`)
}

func TestRowShowsOnlyWhatNeedsAttention(t *testing.T) {
	t.Parallel()
	for phase, want := range map[v1alpha1.NotificationPhase]string{
		v1alpha1.NotificationSent:         "audit 2 days late 29 Nov ops bob",
		v1alpha1.NotificationPending:      "audit Notification waiting 2 days late 29 Nov ops bob",
		v1alpha1.NotificationHeld:         "audit Notification unconfirmed 2 days late 29 Nov ops bob",
		v1alpha1.NotificationDeadLettered: "audit Notification failed 2 days late 29 Nov ops bob",
	} {
		item := makeDeadline("ops", "audit", "bob", -2)
		item.Status.Phase = v1alpha1.PhaseOverdue
		item.Status.Notifications = []v1alpha1.Intent{{Transition: v1alpha1.TransitionOverdue, ProviderName: "mail", Phase: phase}}
		sh := clitest.NewShell(t, interceptor.Funcs{
			Get: func(_ context.Context, _ client.WithWatch, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
				t.Errorf("the list reads %s, want no request for an item", key)
				return clitest.ErrStorage
			},
		}, item)
		if got := stripTags(rowsPattern.FindString(openTeam(t, sh)("?sort-by=title"))); got != want {
			t.Errorf("%s: the row is %q, want %q", phase, got, want)
		}
	}
}

func TestListShowsAndFiltersDatesInOneTimeZone(t *testing.T) {
	t.Parallel()
	zone, err := time.LoadLocation("Pacific/Auckland")
	if err != nil {
		t.Fatal(err)
	}
	item := wrappers.MakeWorkItem("audit", "ops").Title("audit").Due(time.Date(2027, 1, 31, 20, 0, 0, 0, time.UTC)).Obj()
	sh := clitest.NewShell(t, interceptor.Funcs{}, item)
	sh.Clock.SetTime(clitest.Now.In(zone))
	get := openTeam(t, sh)
	assertOutline(t, get("?due-to=2027-01-31"))
	assertContainsInOrder(t, get(findLink(t, get("months"), "February 2027")), "audit", ">1 Feb 2027<", "Pacific/Auckland")
}
