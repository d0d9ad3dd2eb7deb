// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPruningKeepsTheLastReceiptOfATicket(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("renew", "ops").Due(now).Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(now).Obj()
	// The later repeat may have arrived, which makes the earlier ones obsolete.
	for n, receipt := range []string{"17", "17", ""} {
		in := intent.New(intent.Identity{
			WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionRepeated, Detail: strconv.Itoa(n + 1), Occurrence: 1, Provider: "tracker",
		}, now)
		in.Phase, in.Receipt = v1alpha1.NotificationSent, receipt
		if receipt == "" {
			in.Phase = v1alpha1.NotificationDeadLettered
		}
		item.Status.Notifications = append(item.Status.Notifications, in)
	}
	providers := lifecycle.Providers{"tracker": {UpdatesInPlace: true}}
	kept := lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now, Providers: providers}, lifecycle.Evaluate(item, providers, now)).Status.Notifications
	if !slices.EqualFunc(kept, []int{2, 3}, func(in v1alpha1.Intent, n int) bool { return intent.SequenceNumber(&in) == n }) {
		t.Errorf("got %+v, want the last two repeats", kept)
	}
}

var (
	trackerWithComments = intent.CapabilitiesOf(&v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{
		Type: v1alpha1.ProviderTicket, Ticket: &v1alpha1.TicketProvider{Comment: &v1alpha1.TicketComment{}},
	}})
	trackerWithoutComments = intent.CapabilitiesOf(&v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{
		Type: v1alpha1.ProviderTicket, OnEnd: v1alpha1.EndNotify,
	}})
)

// findOrCreateTicket logs the delivery of an outbox, and returns the receipt of its ticket.
func (w *world) findOrCreateTicket(f outbox.Facts) string {
	urlHash := "ab" + strconv.Itoa(w.urlChanges)
	f.CanUpdate = func(receipt string) bool { return strings.HasSuffix(receipt, urlHash) }
	number, _, _ := outcome.ParseTicketReceipt(outbox.FindTicket(f))
	if number == "" {
		w.tickets++
		number = strconv.Itoa(w.tickets)
	}
	in := outbox.FindIntent(f)
	name := string(in.Transition)
	if in.Cleared != nil {
		name = cmp.Or(string(in.Cleared.Cause), string(in.Cleared.Ticket)+string(in.Cleared.Reason))
	}
	w.ticketLog = append(w.ticketLog, name+"#"+number)
	return outcome.FormatTicketReceipt(number, urlHash)
}

func checkTickets(t *testing.T, provider intent.Capabilities, stories map[string]string) {
	t.Helper()
	for steps, want := range stories {
		if got := strings.Join(runStory(t, provider, steps).ticketLog, " "); got != want {
			t.Errorf("%s:\n got %s\nwant %s", steps, got, want)
		}
	}
}

func TestTicketIsOpenWhileItsDeadlineLasts(t *testing.T) {
	t.Parallel()
	checkTickets(t, trackerWithComments, map[string]string{
		"move:12 snooze:1 complete":                         "",
		"day:3 move:9 day:9":                                "Reminder#1 UpdateRescheduled#1 Overdue#1",
		"day:3 move:20 complete":                            "Reminder#1 UpdateRescheduled#1 CloseCompleted#1",
		"day:3 snooze:5 day:5":                              "Reminder#1 UpdateSnoozed#1 Reminder#1",
		"day:10 move:9":                                     "Overdue#1 UpdateRescheduled#1",
		"day:10 snooze:12 collect day:12":                   "Overdue#1 UpdateSnoozed#1 Overdue#1",
		"day:10 snooze:12 renew:375 day:368":                "Overdue#1 UpdateSnoozed#1 CloseCompleted#1 Reminder#2",
		"day:10 move:20 sync:375 day:368":                   "Overdue#1 UpdateRescheduled#1 CloseRescheduled#1 Reminder#2",
		"day:3 source sync:20 day:13":                       "Reminder#1 CloseRescheduled#1 Reminder#2",
		"day:10 complete collect reopen":                    "Overdue#1 CloseCompleted#1 Overdue#1",
		"day:10 unnotify complete reopen":                   "Overdue#1 CloseCompleted#1 ReopenRescheduled#1",
		"day:10 complete sync:375":                          "Overdue#1 CloseCompleted#1",
		"day:10 renew:20 day:13 undo":                       "Overdue#1 CloseCompleted#1 Reminder#2 CloseRescheduled#2 Overdue#1",
		"receiver-down day:10 move:9 receiver-up":           "Overdue#1 UpdateRescheduled#1",
		"receiver-down day:10 complete receiver-up":         "",
		"day:10 collect provider-missing complete comments": "Overdue#1 CloseCompleted#1",
		"day:10 collect provider-missing renew:20 comments": "Overdue#1 CloseCompleted#1",
	})
}

func TestTicketIsClosedAfterSeveralDeadlinesWithoutItsProvider(t *testing.T) {
	t.Parallel()
	checkTickets(t, trackerWithComments, map[string]string{
		"day:10 collect unnotify provider-missing renew:20 day:20 renew:30 comments": "Overdue#1 CloseCompleted#1",
	})
}

// A pending change whose outbox is gone, as after a restore, gets its comment from the item's current state.
func TestTicketOfAnEndedDeadlineGetsOnlyItsClosing(t *testing.T) {
	t.Parallel()
	const recreate = " collect receiver-up manager-up"
	checkTickets(t, trackerWithComments, map[string]string{
		"day:10 receiver-down move:20 manager-down renew:375" + recreate:                 "Overdue#1 CloseCompleted#1",
		"day:10 receiver-down move:20 renew:375 manager-down" + recreate:                 "Overdue#1 CloseCompleted#1",
		"day:10 receiver-down snooze:12 renew:375 manager-down" + recreate:               "Overdue#1 CloseCompleted#1",
		"day:10 receiver-down assign renew:375 manager-down" + recreate:                  "Overdue#1 CloseCompleted#1",
		"day:10 receiver-down move:20 sync:375 manager-down" + recreate:                  "Overdue#1 CloseRescheduled#1",
		"day:10 receiver-down move:20 manager-down sync:375" + recreate:                  "Overdue#1 CloseRescheduled#1",
		"day:10 unnotify complete receiver-down reopen manager-down sync:375" + recreate: "Overdue#1 CloseCompleted#1 CloseRescheduled#1",
		// The deadline has not been replaced, so each comment is true.
		"day:10 receiver-down move:20 manager-down" + recreate:          "Overdue#1 UpdateRescheduled#1",
		"day:10 receiver-down move:20 complete manager-down" + recreate: "Overdue#1 UpdateRescheduled#1 CloseCompleted#1",
		// The deadline is back before a closing was recorded, so the ticket still needs its new date.
		"day:3 receiver-down move:20 provider-missing renew:375 collect undo comments receiver-up": "Reminder#1 UpdateRescheduled#1",
	})
}

func TestTicketGetsTheDateThatItsProviderHasMissed(t *testing.T) {
	t.Parallel()
	checkTickets(t, trackerWithComments, map[string]string{
		"day:10 provider-missing move:20 move:21 comments day:11": "Overdue#1 UpdateRescheduled#1",
		"day:10 move:20 provider-missing day:11 comments":         "Overdue#1 UpdateRescheduled#1",
		"move:9 day:9 provider-missing comments":                  "Overdue#1",
	})
}

func TestProviderWithoutCommentsReopensTheSameTicket(t *testing.T) {
	t.Parallel()
	checkTickets(t, trackerWithoutComments, map[string]string{
		"day:10 snooze:12 collect day:12":     "Overdue#1 Snoozed#1 Overdue#1",
		"day:10 snooze:12 older-write day:12": "Overdue#1 Snoozed#1 Overdue#1",
		"day:10 move:20 move:21 day:14":       "Overdue#1 Rescheduled#1 Reminder#1",
		"day:10 renew:20 day:13":              "Overdue#1 Completed#1 Reminder#2",
		// Enabling comments announces nothing from the past.
		"day:10 snooze:12 older-write comments": "Overdue#1 Snoozed#1",
		"day:10 renew:20 comments":              "Overdue#1 Completed#1",
		"day:10 older-write comments complete":  "Overdue#1 CloseCompleted#1",
	})
}

func TestChangesOfATicketDoNotGrowTheStatus(t *testing.T) {
	t.Parallel()
	for _, round := range []string{"snooze:N", "snooze:N day:N", "move:N", "complete reopen", "assign", "renew:N day:N"} {
		for _, start := range []string{"day:10", "day:10 unnotify"} {
			steps := []string{start}
			for n := 11; n < 35; n++ {
				steps = append(steps, strings.ReplaceAll(round, "N", strconv.Itoa(n)))
			}
			kept := runStory(t, trackerWithComments, strings.Join(steps, " ")).item.Status.Notifications
			if len(kept) > 6 {
				t.Errorf("%s, then %s repeatedly: got %d notifications in the status, want at most 6", start, round, len(kept))
			}
		}
	}
}

func TestTicketIsClosedAfterAnUnconfirmedReopening(t *testing.T) {
	t.Parallel()
	s := runStory(t, trackerWithComments, "day:3 complete collect receiver-down reopen")
	s.recordAmbiguous(pager)
	for step := range strings.FieldsSeq("provider-missing renew:20 receiver-up comments day:4") {
		s.apply(t, step)
		s.runUntilIdle(t)
	}
	if want := []string{"Reminder#1", "CloseCompleted#1", "CloseCompleted#1"}; !slices.Equal(s.ticketLog, want) {
		t.Errorf("the tracker got %v, want %v", s.ticketLog, want)
	}
}

func TestTicketIsClosedAfterARejectedComment(t *testing.T) {
	t.Parallel()
	s := runStory(t, trackerWithComments, "day:10")
	for _, ob := range s.outboxes {
		ob.Status.Phase = v1alpha1.OutboxDeadLettered
		ob.Status.History = []v1alpha1.Attempt{{Outcome: v1alpha1.OutcomeRejected}}
	}
	s.apply(t, "complete")
	s.runUntilIdle(t)
	if !slices.Contains(s.ticketLog, "CloseCompleted#1") {
		t.Errorf("the tracker got %v, want the closing", s.ticketLog)
	}
}

func TestOpenTicketAnnouncesANewAssignee(t *testing.T) {
	t.Parallel()
	checkTickets(t, trackerWithComments, map[string]string{
		"assign day:3":                                  "Reminder#1",
		"day:3 assign day:4 day:10":                     "Reminder#1 Reassigned#1 Overdue#1",
		"day:10 assign collect assign complete":         "Overdue#1 Reassigned#1 Reassigned#1 CloseCompleted#1", //nolint:dupword // Two comments.
		"day:3 snooze:5 assign day:5":                   "Reminder#1 UpdateSnoozed#1 Reassigned#1 Reminder#1",
		"day:10 complete assign":                        "Overdue#1 CloseCompleted#1",
		"day:10 renew:375 assign":                       "Overdue#1 CloseCompleted#1",
		"day:10 manager-down move:20 assign manager-up": "Overdue#1 UpdateRescheduled#1",
		"day:3 manager-down assign day:10 manager-up":   "Reminder#1 Overdue#1",
		"day:10 provider-missing assign comments":       "Overdue#1 Repeated#1",
		"receiver-down day:10 assign receiver-up":       "Overdue#1 Reassigned#1",
	})
	checkTickets(t, trackerWithoutComments, map[string]string{"day:10 assign comments": "Overdue#1"})
}

func TestExtensionByAUserKeepsTheTicketOpen(t *testing.T) {
	t.Parallel()
	checkTickets(t, trackerWithComments, map[string]string{
		"day:10 move:55 collect day:48 complete":   "Overdue#1 UpdateRescheduled#1 Reminder#1 CloseCompleted#1",
		"day:3 move:375 day:375":                   "Reminder#1 UpdateRescheduled#1 Overdue#1",
		"day:10 move:55 sync:55 day:48":            "Overdue#1 UpdateRescheduled#1 Reminder#1",
		"day:10 move:55 renew:420 day:413":         "Overdue#1 UpdateRescheduled#1 CloseCompleted#1 Reminder#2",
		"day:10 snooze:12 move:55":                 "Overdue#1 UpdateSnoozed#1 UpdateRescheduled#1",
		"day:10 renew:20 day:20 move:90":           "Overdue#1 CloseCompleted#1 Overdue#2 UpdateRescheduled#2",
		"day:10 provider-missing move:55 comments": "Overdue#1 UpdateRescheduled#1",
	})
	checkTickets(t, trackerWithoutComments, map[string]string{"day:10 move:55 day:48": "Overdue#1 Rescheduled#1 Reminder#1"})
}
