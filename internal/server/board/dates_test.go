// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func expectTexts(t *testing.T, page string, texts ...string) {
	t.Helper()
	_, page, _ = strings.Cut(page, "<main")
	page, _, _ = strings.Cut(page, "</main>")
	for _, text := range texts {
		text, isUnwanted := strings.CutPrefix(text, "!")
		if strings.Contains(page, text) == isUnwanted {
			t.Errorf("the page has %q: %t, want %t:\n%s", text, isUnwanted, !isUnwanted, stripTags(page))
		}
	}
}

func makeAllDay(name, zoneName string, dayOfNovember int) *v1alpha1.WorkItem {
	zone, _ := v1alpha1.LoadZone(zoneName)
	item := makeContract(name, time.Date(2026, 11, dayOfNovember, 9, 0, 0, 0, zone))
	edit(item, day(-90), func(deadline.Author) {
		item.Spec.AllDay = true
		item.Spec.TimeZone = zoneName
	})
	return item
}

func TestWholeDayIsDueTodayUntilItEndsInItsZone(t *testing.T) {
	t.Parallel()
	// It is 09:00 on 1 December in UTC.
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{},
		makeAllDay("ended", "Pacific/Kiritimati", 30), makeAllDay("notified", "Australia/Sydney", 31),
		makeAllDay("begun", "America/Los_Angeles", 31), makeAllDay("ending", "Pacific/Pago_Pago", 30),
		makeContract("timed", day(31).Add(4*time.Hour))))

	expectTexts(t, get(""), "1 overdue, 1 unacknowledged, 4 due today", "1 day late", ">30 Nov<", "!29 Nov")
	if got := strings.Count(get(""), "<h2>Due today"); got != 1 {
		t.Errorf("got %d headings for today, want 1", got)
	}
	expectTexts(t, get("items/ops/notified"), `"state">Due today`, "1 December 2026<", `name="due" value="2026-12-01"`, "!late)")
	expectTexts(t, get("items/ops/timed"), "Due at 13:00 on that day, in the time zone")

	for row, want := range []string{"1 deadline", "4 deadlines"} {
		link := regexp.MustCompile(fmt.Sprintf(`id="period-%d" href="./(.*?)"`, row)).FindStringSubmatch(get("months"))[1]
		expectTexts(t, get(strings.ReplaceAll(link, "&amp;", "&")), "<caption>"+want)
	}
}

func TestLaterRenewalsAreListedAndCountedButNotReported(t *testing.T) {
	t.Parallel()
	item := makeAllDay("payroll", "Australia/Sydney", 61)
	item.Spec.Renewal = &v1alpha1.Renewal{Every: "1mo"}
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item))
	quarter := "?" + url.Values{itemquery.ParamDueFrom: {"2027-01-01"}, itemquery.ParamDueTo: {"2027-03-31"}}.Encode()

	expectTexts(t, get(""), "<caption>1 deadline")
	expectTexts(t, get(quarter), "3 deadlines", "31 Jan 2027", "28 Feb 2027", "31 Mar 2027")
	if got := strings.Count(get("months"), "<td>1</td><td>0</td><td>1</td>"); got != 12 {
		t.Errorf("got %d months with a scheduled date, want 12", got)
	}
	if rows := summarizeRows(t, get("report.csv"+quarter)); len(rows) > 0 {
		t.Errorf("got %q, want an empty report", rows)
	}
}

func TestHistoryHasOneLineForARenewal(t *testing.T) {
	t.Parallel()
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, makeContracts()...))
	expectTexts(t, get("items/ops/renewed"), "Renewed until 5 Dec 2027, 09:00 by ada", "!Rescheduled", "!Completed by")
	expectTexts(t, get("items/ops/corrected"), "Renewed until", "Rescheduled to 7 Nov")
	expectTexts(t, get("items/ops/completed"), "Completed by ada", "!Renewed")
}

func TestUnknownTimeZoneIsNamedAndBlocksNothing(t *testing.T) {
	t.Parallel()
	item := makeAllDay("typo", "Australia/Sydney", 61)
	item.Spec.TimeZone = "Australia/Sidney"
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, item))
	expectTexts(t, get(""), "Time zone unknown")
	expectTexts(t, get("items/ops/typo"), "Australia/Sidney", "It still notifies", "!blocked")
}

func TestOnlyAnAnonymousEndOfTheRenewalsNeedsAttention(t *testing.T) {
	t.Parallel()
	const warning = "Completed without a next due date"
	byUser, byManifest := makeContract("user", day(3)), makeContract("manifest", day(3))
	byUser.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
	byManifest.Spec.Renewal = byUser.Spec.Renewal
	edit(byUser, day(4), func(a deadline.Author) { deadline.Complete(byUser, byUser.Spec.DueTime, a) })
	edit(byManifest, day(4), func(deadline.Author) { byManifest.Spec.State = v1alpha1.StateCompleted })
	get := openTeamWith(t, byUser, byManifest)
	expectTexts(t, get("items/ops/user"), "!"+warning, "!Needs attention")
	expectTexts(t, get("items/ops/manifest"), warning)
}

func TestHistoryListsANotificationAboveItsCauseAndShowsAGap(t *testing.T) {
	t.Parallel()
	item := makeContract("x", day(3))
	at := clitest.MetaTime(day(4))
	item.Status.History.Actions = []v1alpha1.ActionRecord{
		{Type: v1alpha1.ActionReopened, By: "ada", Time: at, RecordedTime: at, DueTime: item.Spec.DueTime, MissedBefore: 2},
	}
	item.Status.History.Deliveries = []v1alpha1.DeliveryRecord{
		{ProviderName: "pager", Transition: v1alpha1.TransitionOverdue, Result: v1alpha1.NotificationSent, Time: at, DueTime: item.Spec.DueTime},
	}
	page := openTeamWith(t, item)("items/ops/x")
	assertContainsInOrder(t, page, `<ol class="history">`, "pager", "Reopened by ada", "2 actions could not be recorded")
}
