// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func notifyWhenDue(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	item.Status.History.Deliveries = []v1alpha1.DeliveryRecord{{
		Transition: v1alpha1.TransitionOverdue, ProviderName: "mail", Result: v1alpha1.NotificationSent,
		Time: item.Spec.DueTime, DueTime: item.Spec.DueTime,
	}}
	return item
}

func TestOnlyTheHTMLReportHasTheWordingOfTheItemPage(t *testing.T) {
	t.Parallel()
	lease := notifyWhenDue(makeAllDay("lease", "Australia/Sydney", 20))
	renew(lease, day(20), lease.Spec.DueTime.AddDate(1, 0, 0))
	items := append(makeContracts(), lease, notifyWhenDue(makeContract("timed", day(20))))
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, items...))

	for name, texts := range map[string][]string{
		"lease":     {"Renewed until 2027-11-20 by ada", "!Rescheduled to", "!Completed by", "Due date notification sent"},
		"timed":     {"Overdue notification sent"},
		"renewed":   {"Renewed until 2027-12-05 09:00 by ada", "!Rescheduled to"},
		"corrected": {"Renewed until", "Rescheduled to 2026-11-07"},
		"undone":    {"Renewed until", "Rescheduled to 2026-11-05"},
		"completed": {"Completed by ada", "!Renewed"},
	} {
		expectTexts(t, get("report.html?phase=All&search="+name), texts...)
	}
	spreadsheet := get("report.csv?phase=All&search=lease")
	for _, want := range []string{"Completed by ada", "Rescheduled to 2027-11-20", "Overdue notification sent"} {
		if !strings.Contains(spreadsheet, want) {
			t.Errorf("the spreadsheet lacks %q:\n%s", want, spreadsheet)
		}
	}
}

func TestDownloadDividesWholeDaysAtNowAsTheListDoes(t *testing.T) {
	t.Parallel()
	// It is 09:00 on 1 December in UTC.
	done := makeAllDay("done", "UTC", 31)
	edit(done, day(31).Add(-time.Hour), func(a deadline.Author) { deadline.Complete(done, done.Spec.DueTime, a) })
	get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{},
		makeAllDay("ended", "Pacific/Kiritimati", 30), notifyWhenDue(makeAllDay("notified", "Australia/Sydney", 31)),
		makeAllDay("begun", "America/Los_Angeles", 31), makeAllDay("ending", "Pacific/Pago_Pago", 30),
		makeAllDay("tomorrow", "Pacific/Pago_Pago", 31), makeContract("timed", day(31).Add(-time.Hour)), done))

	for filters, want := range map[string]string{
		"due-to=now":   "ended timed",
		"due-to=Now":   "ended timed",
		"due-to=today": "begun done ended ending notified timed tomorrow",
		"due-from=now": "begun ending notified tomorrow",
	} {
		var names []string
		for _, row := range summarizeRows(t, get("report.csv?"+filters)) {
			names = append(names, strings.Fields(row)[0])
		}
		if diff := cmp.Diff(strings.Fields(want), names); diff != "" {
			t.Errorf("%s (-want +got):\n%s", filters, diff)
		}
	}
	expectTexts(t, get("?due-to=Now"), "<caption>2 deadlines")
}
