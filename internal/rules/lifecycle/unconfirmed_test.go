// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	lostCreation  = "receiver-down day:3 lose-response "
	laterRenewals = " collect renew:20 day:13 collect renew:30 day:23 collect renew:40"
)

func TestTicketOfALostResponseIsReportedUntilItIsAbandoned(t *testing.T) {
	t.Parallel()
	leavesOpen := trackerWithComments
	leavesOpen.SendsResolved = false
	for _, tc := range []struct {
		provider   intent.Capabilities
		steps      string
		isReported bool
	}{
		{trackerWithComments, lostCreation + "receiver-up", false},
		{trackerWithComments, lostCreation + "receiver-up complete", true},
		{trackerWithComments, lostCreation + "day:10 receiver-up complete", true},
		{trackerWithComments, lostCreation + "receiver-up collect day:10 snooze:12 day:12" + laterRenewals, true},
		{trackerWithoutComments, lostCreation + "receiver-up collect day:10" + laterRenewals, true},
		{trackerWithComments, "receiver-down day:10 lose-response snooze:12 collect day:12 receiver-up complete", true},
		{trackerWithComments, lostCreation + "receiver-up new-provider rename provider-missing day:10 complete", true},
		{trackerWithComments, "day:3 new-url receiver-down day:10 lose-response receiver-up complete", true},
		{trackerWithComments, lostCreation + "receiver-up restore complete", true},
		{trackerWithComments, lostCreation + "receiver-up complete abandon-tickets", false},
		{trackerWithComments, lostCreation + "receiver-up complete abandon-tickets reopen day:10 complete", false},
		{leavesOpen, lostCreation + "receiver-up complete", false},
		{trackerWithComments, "day:3 new-url receiver-down day:10 announce-creation lose-response complete receiver-up", true},
		{trackerWithComments, "receiver-down day:10 hold receiver-up snooze:12 day:12 complete", true},
		{trackerWithoutComments, "receiver-down day:10 hold receiver-up snooze:12 day:12 snooze:14 day:14 renew:20 day:23 renew:30", true},
		// A repeated update opens no ticket.
		{trackerWithComments, "day:3 announce-creation receiver-down day:10 lose-response receiver-up complete", false},
		{trackerWithComments, "day:3 receiver-down day:10 lose-response receiver-up collect complete", false},
		{trackerWithComments, "day:3 receiver-down day:10 lose-response snooze:12 receiver-up day:12 complete", false},
		{trackerWithComments, "day:3 new-provider rename provider-missing receiver-down day:10 lose-response receiver-up complete", false},
	} {
		checkUnresolved(t, tc.provider, tc.steps, tc.isReported)
	}
}

func TestTicketOfALostResponseKeepsAClosingWithoutARetry(t *testing.T) {
	t.Parallel()
	s := runStory(t, trackerWithComments, "receiver-down day:10 lose-response ack")
	if got := lifecycle.ListTicketClosings(s.facts(s.decide())); len(got) != 1 {
		t.Errorf("got the closings %+v, want one, which reports the ticket after a deletion", got)
	}
}

func TestRecordOfALostResponseCausesNoNotification(t *testing.T) {
	t.Parallel()
	const steps = lostCreation + "receiver-up day:10" + laterRenewals
	checkTickets(t, trackerWithComments, map[string]string{
		steps: "Reminder#1 Overdue#1 CloseCompleted#1 Reminder#2 CloseCompleted#2 Reminder#3 CloseCompleted#3",
	})
	checkTickets(t, trackerWithoutComments, map[string]string{
		steps: "Reminder#1 Overdue#1 Completed#1 Reminder#2 Completed#2 Reminder#3 Completed#3",
	})
}

func TestAdviceForAHeldCreationIsToCloseItsTicket(t *testing.T) {
	t.Parallel()
	for steps, decision := range map[string]string{"receiver-down day:10 hold": "=Replay", "receiver-down day:10 hold snooze:12": "=Abandon"} {
		s := runStory(t, trackerWithComments, steps)
		degraded := meta.FindStatusCondition(s.item.Status.Conditions, v1alpha1.ConditionDegraded)
		if degraded == nil || !strings.Contains(degraded.Message, "close any such ticket") || !strings.Contains(degraded.Message, decision) {
			t.Fatalf("%s: got the condition %+v, want advice to close the ticket, with %s", steps, degraded, decision)
		}
		if shown := lifecycle.ListProblems(s.item, s.now); len(shown) == 0 || shown[0].Message != degraded.Message {
			t.Errorf("%s: the views have the problems %+v, want the advice of the condition", steps, shown)
		}
	}
}

func TestEachHeldCreationIsReportedUntilItIsAbandoned(t *testing.T) {
	t.Parallel()
	const count = 9
	steps := "receiver-down day:10 hold"
	for day := 11; day < 10+count; day++ {
		steps += fmt.Sprintf(" snooze:%d day:%d hold", day, day)
	}
	steps += " receiver-up snooze:20 day:20 complete"
	checkUnresolved(t, trackerWithComments, steps+strings.Repeat(" abandon-held", count-1), true)
	checkUnresolved(t, trackerWithComments, steps+strings.Repeat(" abandon-held", count), false)
}
