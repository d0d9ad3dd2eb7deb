// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"errors"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// assertPage checks that the page at a path has the given number of rows, and texts in order.
func assertPage(t *testing.T, b *board.Server, path string, rows int, texts ...string) string {
	t.Helper()
	_, page := fetchPage(t, b, http.MethodGet, address+path)
	if got := strings.Count(page, `<th scope="row"`); got != rows {
		t.Errorf("%q has %d rows, want %d", path, got, rows)
	}
	assertContainsInOrder(t, page, texts...)
	return page
}

// findLink returns the path of the link with the given text.
func findLink(t *testing.T, page, text string) string {
	t.Helper()
	found := regexp.MustCompile(`href="\./([^"]*)"[^>]*>` + text + `<`).FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("the page has no link %q", text)
	}
	return html.UnescapeString(found[1])
}

func TestBoard_ReportsWhatTheFiltersHide(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, append(sampleItems(), wrappers.MakeWorkItem("undated", "ops").Obj())...)
	page := assertPage(t, b, "?search=very", 1, "2 overdue", `value="very"`, "The filters hide 1 overdue deadline.", "d-very-late")
	page = assertPage(t, b, findLink(t, page, "Show all overdue"), 2)
	if strings.Contains(page, "filters hide") {
		t.Error("the page of all overdue items reports hidden ones")
	}
	page = assertPage(t, b, "?search=done", 0, "No deadlines match", "Not listed: 1 finished deadline.")
	assertPage(t, b, findLink(t, page, "Show them too"), 1, "a-done", "Completed")
	assertPage(t, b, findLink(t, page, "Clear filters"), 5, "b-later", "undated", "No due date")
	assertPage(t, b, "?assignee=adda", 0, "The filters hide 2 overdue deadlines.", "No deadline has the owner “adda”")
	assertPage(t, b, "months", 15, "Not counted: 1 deadline without a due date.")
	assertPage(t, b, "?page=9", 5, "d-very-late")
}

func TestBoard_FormKeepsEveryFilterOfTheURL(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, sampleItems()...)
	assertPage(t, b, "?phase=open&phase=overdue&priority=normal&due-from=2026-12-01&due-to=1h&sort-by=-due", 3,
		`<option value="open,overdue" selected>`, `<option value="Normal" selected>`, `type="date" name="due-from" value="2026-12-01"`,
		`type="text" name="due-to" value="1h"`, `<option value="-due" selected>`, `aria-sort="descending"`, "e-soon", "c-late")
}

func TestBoard_RejectsInvalidFilters(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, sampleItems()...)
	for path, want := range map[string]string{
		"?phase=overdeu": "“Status” cannot be “overdeu”", "?due-to=soon": `value="soon" aria-invalid="true"`, "?page=0": "Invalid page value",
		"?sort-by=size": "“Sort by” cannot be", "months?priority=urgent": "“Priority” cannot be", "?search=100%": "The URL is malformed",
	} {
		if status, _ := fetchPage(t, b, http.MethodGet, address+path); status != http.StatusBadRequest {
			t.Errorf("%s: got status %d", path, status)
		}
		assertPage(t, b, path, 0, "2 overdue", want)
	}
}

// A reload would discard what the user is typing.
func TestBoard_ReloadsWithoutJavaScriptOnlyOnRequest(t *testing.T) {
	t.Parallel()
	const reload = `http-equiv="refresh"`
	b := newBoard(t, interceptor.Funcs{}, sampleItems()...)
	still := assertPage(t, b, "?search=late", 3)
	reloading := assertPage(t, b, findLink(t, still, "Reload every 10 seconds"), 3)
	if strings.Contains(still, reload) || !strings.Contains(reloading, reload) || findLink(t, reloading, "Stop reloading") != "?search=late" {
		t.Error("the link does not toggle the reload")
	}
	if !strings.Contains(assertPage(t, b, "items/ops/c-late", 0), reload) {
		t.Error("the page of an item does not reload")
	}
}

// makeSchedule returns a schedule that the planner has reconciled.
func makeSchedule(name, cron string) *v1alpha1.WorkItemSchedule {
	s := &v1alpha1.WorkItemSchedule{Name: name, Namespace: "ops"}
	s.Spec.Schedule, s.Spec.Template.Spec.Title = cron, "Title of "+name
	s.Status = v1alpha1.WorkItemScheduleStatus{
		ObservedGeneration: 1, ObservedSchedule: cron + " UTC", StartTime: clitest.MetaTime(clitest.Now),
		Conditions: []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}},
	}
	return s
}

func TestBoard_ShowsScheduledWorkThatHasNoItem(t *testing.T) {
	t.Parallel()
	s := makeSchedule("patch", "0 12 15 * *")
	s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "db", Assignee: "ada"}, {Name: "web"}}
	created := recurrence.NewItem(s, s.Spec.Each[0], time.Date(2026, 12, 15, 12, 0, 0, 0, time.UTC))
	b := newBoard(t, interceptor.Funcs{}, s, created)

	assertPage(t, b, "", 2, "items/ops/"+created.Name, "Scheduled", "for web", "2026-12-15T12:00:00Z", "Only the next date of recurring work is listed.")
	months := assertPage(t, b, "months", 15, "December 2026", "<td>2</td><td>0</td><td>1</td>", "December 2027", "<td>2</td><td>0</td><td>2</td>",
		"Later", "<td>24</td>", "“Later” counts one more year")
	assertPage(t, b, findLink(t, months, "December 2026"), 2)
	assertPage(t, b, findLink(t, months, "March 2027"), 2, "2027-03-15T12:00:00Z")
	assertPage(t, b, findLink(t, assertPage(t, b, "months?assignee=ada", 15), "March 2027"), 1, "for db")
}

// The planner is down, so the status of the schedule does not change. It will create only the latest missed item.
func TestBoard_ForecastFollowsTheClock(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, makeSchedule("tick", "*/10 * * * *"))
	assertPage(t, b, "", 1, "in 10 minutes", "2026-12-01T09:10:00Z")
	b.Clock.(*clocktesting.FakeClock).Step(25 * time.Minute)
	assertPage(t, b, "", 2, "1 overdue", "Not created by its schedule yet", "5 minutes late", "2026-12-01T09:20:00Z", "in 5 minutes")
}

func TestBoard_DoesNotForecastIdleSchedules(t *testing.T) {
	t.Parallel()
	suspended, refused, unseen, digest := makeSchedule("d-paused", "@daily"), makeSchedule("b-refused", "@daily"),
		makeSchedule("c-unseen", "@daily"), makeSchedule("summary", "@daily")
	suspended.Spec.Suspend, unseen.Status, digest.Spec.Digest = true, v1alpha1.WorkItemScheduleStatus{}, &v1alpha1.Digest{Within: "30d"}
	refused.Status.Conditions[0].Status, refused.Status.Conditions[0].Message = metav1.ConditionFalse, "quota exceeded"
	b := newBoard(t, interceptor.Funcs{}, suspended, refused, unseen, digest, makeSchedule("a-invalid", "61 * * * *"))
	page := assertPage(t, b, "?due-from=now", 0, "3 schedules are not creating their deadlines.", "Title of a-invalid", "Stalled", "61",
		"Title of b-refused", "Stalled", "quota exceeded", "Title of c-unseen", "Not started yet", "Title of d-paused", "Suspended")
	if strings.Contains(page, "Title of summary") {
		t.Error("the board shows a digest schedule")
	}
}

func TestBoard_BoundsTheForecastOfAFrequentSchedule(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, makeSchedule("tick", "* * * * *"))
	assertPage(t, b, "months", 15, "December 2026", "<td>2000</td>", "“Title of tick” has too many dates", "2026-12-02T18:21:00Z")
}

func TestBoard_AppliesTheSelectorToTheItemsOfSchedules(t *testing.T) {
	t.Parallel()
	ours, theirs := makeSchedule("ours", "@daily"), makeSchedule("theirs", "@daily")
	theirs.Labels = map[string]string{"team": "sre"}
	ours.Spec.Template.Metadata.Labels = map[string]v1alpha1.LabelValue{"team": "sre"}
	b := openBoard(t, clitest.NewShell(t, interceptor.Funcs{}, ours, theirs).Client, labels.SelectorFromSet(theirs.Labels))
	assertPage(t, b, "", 1, "Title of ours")
}

func TestBoard_WorksWithoutSchedules(t *testing.T) {
	t.Parallel()
	for want, cause := range map[string]error{
		"does not have the required CRD": &meta.NoKindMatchError{GroupKind: schema.GroupKind{Kind: "WorkItemSchedule"}},
		"lack permission to list workitemschedules": apierrors.NewForbidden(schema.GroupResource{}, "",
			errors.New(`User "ada" cannot list resource "workitemschedules" in API group "workitem.dev" in the namespace "ops"`)),
	} {
		b := newBoard(t, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if _, ok := list.(*v1alpha1.WorkItemScheduleList); ok {
				return cause
			}
			return c.List(ctx, list, opts...)
		}}, sampleItems()...)
		assertPage(t, b, "", 4, "The upcoming work of schedules may be missing", want)
	}
}

func TestBoard_ItemPageShowsDescriptionLinksAndHistory(t *testing.T) {
	t.Parallel()
	item := clitest.MakeAcknowledgedItem("ada", func(*v1alpha1.Acknowledgement) {})
	item.Spec.Description, item.Spec.Links = "First <b>\nSecond", []v1alpha1.Link{{URL: "https://wiki.example.com/certs"}}
	at := func(hours int) *metav1.Time {
		return clitest.MetaTime(clitest.Now.Add(-time.Duration(hours) * time.Hour))
	}
	item.Status.History = &v1alpha1.History{
		DroppedActions: 3, Observed: v1alpha1.ObservedSpec{DueTime: item.Spec.DueTime},
		Actions: []v1alpha1.ActionRecord{{Type: v1alpha1.ActionSnoozed, By: "ben", Note: "on leave", Time: at(9), Until: at(5), DueTime: at(10)}},
		Deliveries: []v1alpha1.DeliveryRecord{
			{Transition: v1alpha1.TransitionOverdue, ProviderName: "mail", Recipient: "ada@example.com", Result: v1alpha1.NotificationSent, Time: at(1)},
		},
	}
	assertPage(t, newBoard(t, interceptor.Funcs{}, item), "items/ops/x", 0,
		"First &lt;b&gt;<br>Second", `href="https://wiki.example.com/certs"`, "<h2>History</h2>", "Acknowledged by ada", "waiting",
		"Overdue notification sent to mail (ada@example.com)", "Snoozed until", "by ben", "on leave", "for the deadline", "3 older records were dropped")
}

func TestBoard_ShowsScheduledWorkWhoseNameAnotherScheduleUses(t *testing.T) {
	t.Parallel()
	s := makeSchedule("patch", "0 12 15 * *")
	s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "db"}}
	other := recurrence.NewItem(makeSchedule("patch-db", "0 12 15 * *"), v1alpha1.ScheduledFor{}, time.Date(2026, 12, 15, 12, 0, 0, 0, time.UTC))
	b := newBoard(t, interceptor.Funcs{}, s, other)
	assertPage(t, b, findLink(t, assertPage(t, b, "months", 15), "December 2026"), 2)
}

func TestBoard_ShowsASnoozedItemAsSnoozed(t *testing.T) {
	t.Parallel()
	item := clitest.MakeOverdueItem("late").Obj()
	item.Spec.SnoozedUntil = clitest.MetaTime(clitest.Now.Add(time.Hour))
	assertPage(t, newBoard(t, interceptor.Funcs{}, item), "", 1, "Snoozed")
}

func makeSnoozedItem(name string, dueInDays, snoozeDays int) *v1alpha1.WorkItem {
	item := wrappers.MakeWorkItem(name, "ops").Title(name).Due(clitest.Now.AddDate(0, 0, dueInDays)).Obj()
	item.Spec.SnoozedUntil = clitest.MetaTime(clitest.Now.AddDate(0, 0, snoozeDays))
	return item
}

func TestBoard_ShowsTheDueTimeAndTheSnoozeSeparately(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, makeSnoozedItem("late", -13, 7))
	assertPage(t, b, "", 1, ">1 overdue, 1 snoozed<", "Snoozed", "until", "2026-12-08T09:00:00Z", "13 days late", "2026-11-18T09:00:00Z")
	assertPage(t, b, "items/ops/late", 0, "Due", "2026-11-18T09:00:00Z", "13 days late", "Snoozed until", "2026-12-08T09:00:00Z")
	assertPage(t, b, "?due-to=2026-11-30", 1)
	assertPage(t, b, "?due-from=2026-12-01", 0)
	assertPage(t, b, "?phase=Overdue", 0, "The filters hide 1 overdue deadline.")

	b = newBoard(t, interceptor.Funcs{}, append(sampleItems(), makeSnoozedItem("late", -13, 7), makeSnoozedItem("early", 3, 7))...)
	assertPage(t, b, "", 6, ">3 overdue, 2 unacknowledged, 1 snoozed, 2 due today<")
}

func TestBoard_CountsSnoozedItemsByTheirDueTime(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, makeSnoozedItem("late", -13, 7), makeSnoozedItem("early", 3, 45), makeSnoozedItem("ended", -9, -1))
	months := assertPage(t, b, "months", 15,
		"Overdue", "<td>2</td>", "December 2026", "<td>1</td>", "January 2027</th>\n<td>0</td>")
	assertPage(t, b, findLink(t, months, "Overdue"), 2, "items/ops/ended", "items/ops/late")
	assertPage(t, b, findLink(t, months, "December 2026"), 1, "items/ops/early")
}

func TestBoard_RowNamesADueTimeThatAManifestDropped(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("contract", "ops").Due(clitest.Now).Obj()
	deadline.Renew(item, clitest.MetaTime(clitest.Now.AddDate(1, 0, 0)), deadline.Author{Time: clitest.Now})
	item.Spec.DueTime = clitest.MetaTime(clitest.Now.AddDate(0, 0, 2))
	assertPage(t, newBoard(t, interceptor.Funcs{}, item), "", 1, "replaced", "2027-12-01T09:00:00Z", "2026-12-03T09:00:00Z")
}

func TestBoard_RowShowsAMissingProvider(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("contract", "ops").Due(clitest.Now.AddDate(0, 0, 2)).Notify("slakc").Obj()
	item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProviderMissing, Status: metav1.ConditionTrue}}
	assertPage(t, newBoard(t, interceptor.Funcs{}, item), "", 1, "Notification channel missing")
}
