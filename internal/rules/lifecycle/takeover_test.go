// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// successor is the new name of a renamed provider.
const successor = "tracker"

func TestRenamedProviderContinuesTheTicket(t *testing.T) {
	t.Parallel()
	const renamed = " new-provider rename provider-missing "
	checkTickets(t, trackerWithComments, map[string]string{
		"day:10" + renamed + "complete":                                 "Overdue#1 Overdue#1 CloseCompleted#1", //nolint:dupword // One from each name.
		"day:10 new-provider rename complete":                           "Overdue#1 Overdue#1 CloseCompleted#1", //nolint:dupword // One from each name.
		"day:10 ack" + renamed + "collect complete":                     "Overdue#1 Acknowledged#1 CloseCompleted#1",
		"day:3" + renamed + "complete":                                  "Reminder#1 CloseCompleted#1",
		"day:3 new-provider rename complete":                            "Reminder#1 CloseCompleted#1",
		"day:3" + renamed + "move:9 collect day:9 complete":             "Reminder#1 UpdateRescheduled#1 Reminder#1 Overdue#1 CloseCompleted#1",
		"day:3" + renamed + "complete day:10 reopen":                    "Reminder#1 CloseCompleted#1 Overdue#1",
		"day:3" + renamed + "renew:20 day:13":                           "Reminder#1 CloseCompleted#1 Reminder#2",
		"day:3" + renamed + "day:10 renew:20 renew:30 renew:40":         "Reminder#1 Overdue#1 CloseCompleted#1",
		"day:3" + renamed + "receiver-down day:10 complete receiver-up": "Reminder#1 CloseCompleted#1",
		"day:10 provider-missing complete rename new-provider":          "Overdue#1 CloseCompleted#1",
		"day:10 complete" + renamed:                                     "Overdue#1 CloseCompleted#1",
		"day:10 complete" + renamed + "collect reopen":                  "Overdue#1 CloseCompleted#1 Overdue#1",
	})
}

func TestTicketThatNoProviderCanCloseIsReported(t *testing.T) {
	t.Parallel()
	leavesOpen := trackerWithComments
	leavesOpen.SendsResolved = false
	for _, tc := range []struct {
		provider   intent.Capabilities
		steps      string
		isReported bool
	}{
		{trackerWithComments, "day:10 provider-missing complete", true},
		{trackerWithComments, "day:10 collect unnotify provider-missing renew:20 renew:30 renew:40", true},
		{trackerWithoutComments, "day:10 collect provider-missing complete", true},
		{trackerWithComments, "day:10 unnotify provider-missing", false},
		{trackerWithComments, "day:10 complete provider-missing", false},
		{trackerWithComments, "day:10 provider-missing complete comments", false},
		{trackerWithComments, "day:10 new-provider rename provider-missing complete", false},
		{leavesOpen, "day:10 collect provider-missing complete", false},
	} {
		checkUnresolved(t, tc.provider, tc.steps, tc.isReported)
	}
}

// The dispatcher deletes the closing of the former name while the successor has one, so the item would create it again and again.
func TestDeletedSuccessorKeepsTheClosingOfATicket(t *testing.T) {
	t.Parallel()
	item := runStory(t, trackerWithComments, "day:3 new-provider rename provider-missing").item
	for _, exists := range []bool{true, false} {
		facts := lifecycle.Facts{Item: item, HasOutbox: func(string) bool { return exists }}
		closings := lifecycle.ListTicketClosings(facts)
		if len(closings) != 1 || (closings[0].Identity.Provider == successor) != exists {
			t.Errorf("the successor has an outbox: %t; got %+v, want one closing, and the successor's only then", exists, closings)
		}
	}
}

// A new URL, or an unrelated ticket with the same number, gives a deadline a second ticket.
func TestReplacedTicketIsReportedUntilItIsAbandoned(t *testing.T) {
	t.Parallel()
	const replaced = "day:3 new-url day:10 "
	leavesOpen := trackerWithComments
	leavesOpen.SendsResolved = false
	for _, tc := range []struct {
		provider   intent.Capabilities
		steps      string
		isReported bool
	}{
		{trackerWithComments, replaced, false},
		{trackerWithComments, replaced + "complete", true},
		{trackerWithComments, replaced + "collect snooze:12 day:12 renew:20 day:13 renew:30 collect day:23 renew:40", true},
		{trackerWithoutComments, replaced + "collect renew:20 day:13 renew:30 collect day:23 renew:40", true},
		{trackerWithComments, replaced + "complete abandon-tickets", false},
		{trackerWithComments, "day:10 complete new-url reopen complete collect", false},
		{trackerWithoutComments, "day:10 snooze:12 new-url day:12 collect complete", false},
		{leavesOpen, replaced + "complete", false},
	} {
		checkUnresolved(t, tc.provider, tc.steps, tc.isReported)
	}
}

func TestRecordOfAReplacedTicketCausesNoNotification(t *testing.T) {
	t.Parallel()
	const steps = "day:3 new-url day:10 collect renew:20 day:13 collect renew:30 collect day:23 collect complete"
	checkTickets(t, trackerWithComments, map[string]string{
		steps: "Reminder#1 Overdue#2 CloseCompleted#2 Reminder#3 CloseCompleted#3 Reminder#4 CloseCompleted#4",
	})
	checkTickets(t, trackerWithoutComments, map[string]string{
		steps: "Reminder#1 Overdue#2 Completed#2 Reminder#3 Completed#3 Reminder#4 Completed#4",
	})
}

func TestFailedClosingIsReportedAfterItsOutboxHasExpired(t *testing.T) {
	t.Parallel()
	const later = " collect renew:30 renew:40 renew:50"
	for steps, isReported := range map[string]bool{
		"day:10 receiver-down renew:20 fail-TicketMismatch" + later:                      true,
		"day:10 receiver-down renew:20 fail-InvalidMessage provider-missing" + later:     true,
		"day:10 receiver-down renew:20 fail-InvalidMessage" + later + " abandon-tickets": false,
		"day:10 receiver-down renew:20 fail-TicketNotFound" + later:                      false,
	} {
		checkUnresolved(t, trackerWithComments, steps, isReported)
	}
}

// checkUnresolved checks whether the item reports an open ticket after some steps.
func checkUnresolved(t *testing.T, provider intent.Capabilities, steps string, isReported bool) {
	t.Helper()
	degraded := meta.FindStatusCondition(runStory(t, provider, steps).item.Status.Conditions, v1alpha1.ConditionDegraded)
	if got := degraded != nil && degraded.Reason == v1alpha1.ConditionIncidentUnresolved; got != isReported {
		t.Errorf("%s: got the condition %+v, want IncidentUnresolved to be %t", steps, degraded, isReported)
	}
}
