// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// story is an item that is first due on day 10 and has a reminder 7 days before, and what its only provider gets.
type story struct {
	*world

	isManagerDown bool
	// threads has the first notification of each thread.
	threads []v1alpha1.Intent
	seen    map[string]bool
	// received describes each delivered notification, with the number of its thread.
	received []string
}

// tellStory applies steps such as "day:3 renew:375", whose numbers are days, and returns what the provider got.
func tellStory(t *testing.T, provider intent.Capabilities, steps string) string {
	t.Helper()
	return strings.Join(runStory(t, provider, steps).received, ", ")
}

func runStory(t *testing.T, provider intent.Capabilities, steps string) *story {
	t.Helper()
	obj := wrappers.MakeWorkItem("renew", "ops").UID("uid-1").Due(minute(10 * day)).Obj()
	obj.Spec.Notify = targets(pager)
	obj.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	s := &story{world: newWorld(obj, pager), seen: map[string]bool{}}
	s.capabilities = lifecycle.Providers{pager: provider}
	for step := range strings.FieldsSeq("day:0 " + steps) {
		s.apply(t, step)
		if !s.isManagerDown {
			s.runUntilIdle(t)
			s.recordDeliveries()
		}
	}
	return s
}

func (s *story) apply(t *testing.T, step string) {
	t.Helper()
	verb, number, _ := strings.Cut(step, ":")
	days, _ := strconv.Atoi(number)
	s.item = s.item.DeepCopy()
	switch verb {
	case "day":
		s.now = minute(days * day)
	case "receiver-down", "receiver-up":
		s.isDown = verb == "receiver-down"
	case "manager-down", "manager-up":
		s.isManagerDown = verb == "manager-down"
	case "provider-missing":
		s.capabilities[pager] = intent.Capabilities{HasUnknownSettings: true}
	case "comments":
		s.capabilities[pager] = trackerWithComments
	case "new-provider":
		s.providers[successor] = true
		s.capabilities[successor] = trackerWithComments
	case "new-url":
		s.urlChanges++
	case "abandon-tickets":
		abandoned := map[string]bool{}
		for _, closing := range lifecycle.ListTicketClosings(s.facts(s.decide())) {
			abandoned[closing.Key] = true
		}
		s.abandonedTickets = abandoned
	case "fail-InvalidMessage", "fail-TicketNotFound", "fail-TicketMismatch":
		failure := outbox.Decision{Phase: v1alpha1.OutboxDeadLettered, Reason: strings.TrimPrefix(verb, "fail-")}
		for _, ob := range s.outboxes {
			if !apiutil.IsFinished(&ob.Status) {
				ob.Status = outbox.RecordFinish(ob, nil, nil, failure, s.now)
			}
		}
	case "lose-response":
		for _, ob := range s.outboxes {
			if !apiutil.IsFinished(&ob.Status) {
				ob.Status.Attempts++
			}
		}
	case "hold":
		held := outbox.Decision{Phase: v1alpha1.OutboxHeld, Reason: v1alpha1.ReasonAmbiguousOutcome}
		for _, ob := range s.outboxes {
			if !apiutil.IsFinished(&ob.Status) {
				ob.Status.Attempts++
				ob.Status = outbox.RecordFinish(ob, nil, nil, held, s.now)
			}
		}
	case "abandon-held":
		for _, name := range slices.Sorted(maps.Keys(s.outboxes)) {
			if ob := s.outboxes[name]; ob.Status.Phase == v1alpha1.OutboxHeld {
				ob.Status = outbox.RecordDecision(ob, nil, nil, v1alpha1.Decision{Action: v1alpha1.DecisionAbandon}, s.now)
				break
			}
		}
	case "announce-creation":
		s.unconfirmedTickets = map[string]bool{intent.TicketKey(s.item.UID, s.item.Status.Deadline, pager): true}
	case "collect":
		clear(s.outboxes)
	case "unreported":
		s.item.Status.Notifications[0].Phase = v1alpha1.NotificationPending
	case "restore":
		s.item.UID = "uid-2"
	case "older-write":
		s.removeIdentity()
	case "older-reconcile":
		s.item.Status.ObservedGeneration = s.item.Generation
		s.item.Status.History.Observed.SnoozedUntil = s.item.Spec.SnoozedUntil
		s.item.Status.ReminderResumeTime = s.item.Spec.SnoozedUntil
		s.removeIdentity()
	default:
		s.now = s.now.Add(time.Minute)
		s.item.Generation++
		s.edit(t, verb, minute(days*day))
	}
}

func (s *story) edit(t *testing.T, verb string, at time.Time) {
	t.Helper()
	user := deadline.Author{By: "ada", Time: s.now}
	switch verb {
	case "renew":
		deadline.Renew(s.item, apiutil.Timestamp(at), user)
	case "undo":
		deadline.UndoRenewal(s.item, s.now)
	case "move":
		deadline.Reschedule(s.item, apiutil.Timestamp(at), s.now)
	case "complete":
		deadline.Complete(s.item, deadline.CurrentDueTime(s.item), user)
	case "complete-for":
		deadline.Complete(s.item, apiutil.Timestamp(at), user)
	case "reopen":
		deadline.Reopen(s.item, s.now)
	case "snooze":
		deadline.SetSnooze(s.item, apiutil.Timestamp(at))
		deadline.Attribute(s.item, v1alpha1.ActionSnoozed, user)
	case "sync":
		s.item.Spec.DueTime = apiutil.Timestamp(at)
	case "hour-earlier":
		s.item.Spec.DueTime = apiutil.Timestamp(s.item.Spec.DueTime.Add(-time.Hour))
	case "hour-later":
		s.item.Spec.DueTime = apiutil.Timestamp(s.item.Spec.DueTime.Add(time.Hour))
	case "assign":
		s.item.Spec.Assignee = "user-" + strconv.FormatInt(s.item.Generation, 10)
	case "unnotify":
		s.item.Spec.Notify = nil
	case "rename":
		s.item.Spec.Notify = targets(successor)
	case "ack":
		s.item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: s.item.Status.Occurrence, Phase: v1alpha1.PhaseOverdue}
	case "source":
		s.item.Labels = map[string]string{v1alpha1.LabelSource: "certificates"}
	default:
		t.Fatalf("unknown step %s", verb)
	}
}

// removeIdentity removes the fields that release 4 does not know.
func (s *story) removeIdentity() {
	st := &s.item.Status
	st.Deadline = 0
	st.PreviousDueTime = nil
	for i := range st.Notifications {
		st.Notifications[i].Deadline = 0
	}
}

func (s *story) recordDeliveries() {
	for _, in := range s.item.Status.Notifications {
		if in.Phase != v1alpha1.NotificationSent || s.seen[in.OutboxName] {
			continue
		}
		s.seen[in.OutboxName] = true
		thread := slices.IndexFunc(s.threads, func(first v1alpha1.Intent) bool {
			listed := s.item.Status.Notification(first.OutboxName)
			return listed != nil && intent.IsSameThread(listed, &in)
		})
		if thread < 0 {
			thread = len(s.threads)
			s.threads = append(s.threads, in)
		}
		name := string(in.Transition)
		if in.Cleared != nil {
			name = string(in.Cleared.Reason)
		}
		s.received = append(s.received, name+"#"+strconv.Itoa(thread+1))
	}
}

func checkStories(t *testing.T, provider intent.Capabilities, stories map[string]string) {
	t.Helper()
	for steps, want := range stories {
		if got := tellStory(t, provider, steps); got != want {
			t.Errorf("%s:\n got %s\nwant %s", steps, got, want)
		}
	}
}

func TestEachDeadlineHasItsOwnThread(t *testing.T) {
	t.Parallel()
	checkStories(t, intent.Capabilities{}, map[string]string{
		"day:3 day:10":                                             "Reminder#1, Overdue#1",
		"day:3 renew:20 day:13 day:20":                             "Reminder#1, Reminder#2, Overdue#2",
		"day:3 complete sync:20 day:13":                            "Reminder#1, Reminder#2",
		"day:3 manager-down complete sync:20 manager-up day:13":    "Reminder#1, Reminder#2",
		"day:3 manager-down move:5 renew:8 manager-up day:8":       "Reminder#1, Reminder#2, Overdue#2",
		"day:3 source sync:20 day:13":                              "Reminder#1, Reminder#2",
		"day:3 sync:375 day:368":                                   "Reminder#1, Reminder#2",
		"day:3 move:5 renew:10 day:10":                             "Reminder#1, Reminder#1, Overdue#2", //nolint:dupword // Two reminders.
		"day:3 move:20 day:13":                                     "Reminder#1, Reminder#1",
		"day:3 source sync:9 day:9":                                "Reminder#1, Overdue#1",
		"day:3 renew:20 day:13 move:25 day:18":                     "Reminder#1, Reminder#2, Reminder#2",
		"day:3 complete reopen day:10":                             "Reminder#1, Overdue#1",
		"day:3 renew:375 undo day:10":                              "Reminder#1, Overdue#1",
		"day:3 sync:375 sync:10 day:10":                            "Reminder#1, Overdue#1",
		"day:3 sync:375 sync:376 sync:10 day:10":                   "Reminder#1, Overdue#1",
		"day:3 sync:375 older-write day:368":                       "Reminder#1, Reminder#2",
		"day:3 source sync:20 older-write day:13":                  "Reminder#1, Reminder#2",
		"day:3 older-write day:10":                                 "Reminder#1, Overdue#1",
		"day:3 move:20 older-write day:13":                         "Reminder#1, Reminder#1",
		"day:3 older-write renew:20 day:13":                        "Reminder#1, Reminder#2",
		"day:3 renew:20 older-write day:13 older-write day:20":     "Reminder#1, Reminder#2, Overdue#2",
		"day:3 renew:20 day:13 renew:30 older-write day:23 day:30": "Reminder#1, Reminder#2, Reminder#3, Overdue#3",
	})
}

func TestRenewalIsAnnouncedLikeACompletion(t *testing.T) {
	t.Parallel()
	checkStories(t, chatCapabilities, map[string]string{
		"day:3 renew:20 day:13 complete":                "Reminder#1, Completed#1, Reminder#2, Completed#2",
		"day:10 snooze:15 complete":                     "Overdue#1, Snoozed#1, Completed#1",
		"day:10 snooze:15 renew:375":                    "Overdue#1, Snoozed#1, Completed#1",
		"day:10 snooze:15 older-write renew:375":        "Overdue#1, Snoozed#1, Completed#1",
		"day:3 snooze:15 renew:375":                     "Reminder#1, Snoozed#1, Completed#1",
		"day:3 snooze:5 renew:375":                      "Reminder#1, Snoozed#1, Completed#1",
		"day:10 snooze:15 renew:375 renew:740":          "Overdue#1, Snoozed#1, Completed#1",
		"day:3 manager-down renew:20 day:20 manager-up": "Reminder#1, Completed#1, Overdue#2",
	})
}

func TestEndedDeadlineSendsNoWaitingNotification(t *testing.T) {
	t.Parallel()
	checkStories(t, intent.Capabilities{}, map[string]string{
		"receiver-down day:10 renew:20 receiver-up":             "",
		"receiver-down day:10 older-write renew:20 receiver-up": "",
		"receiver-down day:10 renew:20 older-write receiver-up": "",
		"receiver-down day:10 source sync:20 receiver-up":       "",
		"receiver-down day:10 renew:375 undo receiver-up":       "Overdue#1",
		// The user completes the missed due time after the move.
		"receiver-down day:10 sync:20 complete-for:10 receiver-up":         "",
		"sync:20 complete-for:10 receiver-down day:20 move:30 receiver-up": "Overdue#1",
		// A webhook still learns that a deadline was missed before it was moved.
		"receiver-down day:10 move:20 receiver-up":             "Overdue#1",
		"receiver-down day:10 move:20 older-write receiver-up": "Overdue#1",
	})
}

func TestSnoozeBeforeTheDueTimeResolvesTheIncident(t *testing.T) {
	t.Parallel()
	checkStories(t, pagerCapabilities, map[string]string{
		"day:3 snooze:5":                                          "Reminder#1, Snoozed#1",
		"day:3 snooze:5 day:5":                                    "Reminder#1, Snoozed#1, Reminder#1",
		"day:3 snooze:5 snooze:6 day:5 day:6":                     "Reminder#1, Snoozed#1, Reminder#1",
		"day:3 snooze:5 day:5 snooze:7 day:7":                     "Reminder#1, Snoozed#1, Reminder#1, Snoozed#1, Reminder#1",
		"day:3 snooze:5 reopen":                                   "Reminder#1, Snoozed#1, Reminder#1",
		"day:3 snooze:10 day:10":                                  "Reminder#1, Snoozed#1, Overdue#1",
		"day:3 manager-down snooze:5 day:6 manager-up":            "Reminder#1, Reminder#1, Snoozed#1", //nolint:dupword // Two reminders.
		"receiver-down day:3 snooze:5 receiver-up":                "",
		"receiver-down day:3 snooze:5 receiver-up day:5":          "Reminder#1",
		"day:3 manager-down unreported snooze:5 day:6 manager-up": "Reminder#1, Reminder#1, Snoozed#1", //nolint:dupword // Two reminders.
		// An upgrade sends nothing for a snooze that began before it.
		"day:3 manager-down snooze:5 older-reconcile manager-up": "Reminder#1",
	})
}

func TestSnoozeBeforeTheDueTimeIsAnnouncedButClosesNoTicket(t *testing.T) {
	t.Parallel()
	checkStories(t, chatCapabilities, map[string]string{
		"day:3 snooze:5 day:5 complete":                        "Reminder#1, Snoozed#1, Reminder#1, Completed#1",
		"day:3 snooze:5 move:9":                                "Reminder#1, Snoozed#1, Rescheduled#1, Reminder#1",
		"day:3 snooze:5 move:11":                               "Reminder#1, Snoozed#1, Rescheduled#1",
		"day:3 snooze:15 sync:11":                              "Reminder#1, Snoozed#1, Rescheduled#1",
		"day:3 snooze:5 complete":                              "Reminder#1, Snoozed#1, Completed#1",
		"day:3 manager-down snooze:5 day:6 manager-up":         "Reminder#1, Reminder#1",
		"day:3 manager-down restore snooze:5 day:6 manager-up": "Reminder#1, Reminder#1",
	})
	checkStories(t, trackerWithoutComments, map[string]string{"day:3 snooze:5 day:5": "Reminder#1, Reminder#1"})
}

func TestEarlyRenewalsDoNotGrowTheStatus(t *testing.T) {
	t.Parallel()
	obj := wrappers.MakeWorkItem("renew", "ops").UID("uid-1").Due(minute(10 * day)).Obj()
	obj.Spec.Notify = targets("tracker")
	obj.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	s := &story{world: newWorld(obj, "tracker")}
	s.capabilities = lifecycle.Providers{"tracker": {UpdatesInPlace: true, SendsResolved: true}}
	var sizes []int
	for due := 10; due < 600; due += 10 {
		s.apply(t, "day:"+strconv.Itoa(due-7))
		s.runUntilIdle(t)
		for name, ob := range s.outboxes {
			ob.Status.Receipt = name
		}
		s.apply(t, "renew:"+strconv.Itoa(due+10))
		s.runUntilIdle(t)
		sizes = append(sizes, len(s.item.Status.Notifications))
	}
	if last := sizes[len(sizes)-1]; last != sizes[len(sizes)/2] {
		t.Errorf("the number of notifications in the status should level off, got %v", sizes)
	}
}

// The dispatcher acts on an edit before the controller does, so it must not drop what the controller still needs.
func TestUnobservedCompletionDropsNothingForGood(t *testing.T) {
	t.Parallel()
	for nextDay, want := range map[string]string{"15": "", "30": v1alpha1.ReasonWorkItemCompleted} {
		s := &story{world: newWorld(wrappers.MakeWorkItem("renew", "ops").UID("uid-1").Due(minute(10*day)).Notify(pager).Obj(), pager)}
		s.apply(t, "receiver-down")
		s.apply(t, "day:20")
		s.runUntilIdle(t)
		s.apply(t, "complete")
		s.apply(t, "sync:"+nextDay)
		got := intent.Evaluate(intent.NewFacts(s.item, s.now), &s.item.Status.Notifications[0]).Reason
		if got != want {
			t.Errorf("next due on day %s: the overdue notification has the reason %q, want %q", nextDay, got, want)
		}
	}
}

func TestReplayOfAPrunedReminderJoinsNoLaterTicket(t *testing.T) {
	t.Parallel()
	obj := wrappers.MakeWorkItem("renew", "ops").UID("uid-1").Due(minute(375 * day)).Obj()
	obj.Status.Deadline = 2
	for dueDay, want := range map[int]int32{10: 0, 375: 2} {
		pruned := intent.New(intent.Identity{
			WorkItemName: obj.Name, WorkItemUID: obj.UID, Transition: v1alpha1.TransitionReminder, Occurrence: 1, Provider: "tracker",
			Detail: intent.ReminderDetail(time.Hour, minute(dueDay*day)),
		}, noon)
		if got := outbox.FindIntent(outbox.Facts{Item: obj, Outbox: outboxOf(obj, pruned).Obj()}).Deadline; got != want {
			t.Errorf("a reminder of day %d belongs to the deadline %d, want %d", dueDay, got, want)
		}
	}
}

func TestMoveKeepsTheReminderThatStartsAThread(t *testing.T) {
	t.Parallel()
	s := runStory(t, intent.Capabilities{}, "day:3")
	root := s.item.Status.Notifications[0]
	s.outboxes[root.OutboxName].Status.Receipt = "1.1"
	// The same reminder to a second provider is enough to prevent a duplicate, but not to continue the thread.
	id := intent.IdentityIn(s.item, &root)
	id.Provider = "hook"
	second := intent.New(id, s.now)
	second.Deadline = root.Deadline
	second.Phase = v1alpha1.NotificationSent
	s.item.Status.Notifications = append(s.item.Status.Notifications, second)
	for _, step := range []string{"move:20", "day:13"} {
		s.apply(t, step)
		s.runUntilIdle(t)
	}
	if s.item.Status.Notification(root.OutboxName) == nil {
		t.Errorf("got %+v, want the first reminder among them", s.item.Status.Notifications)
	}
}
