// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const day = 1440

// remindedWorld returns a world whose item is due on day 40 and has sent its 30-day reminder.
func remindedWorld(t *testing.T, notify string) *world {
	t.Helper()
	w := upcomingWorld(notify)
	checkSent(t, w.runDay(t, 12, due(40)), notify+": Reminder-43200:1")
	return w
}

func upcomingWorld(notify string) *world {
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").UID("5d0c3a52").Notify(notify).Obj(), notify)
	w.capabilities = lifecycle.Providers{pager: pagerCapabilities}
	w.item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "1d"}}
	return w
}

// due, state and retitled are spec changes.
func due(n int) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.DueTime = metaTime(minute(n * day)) }
}

func state(state v1alpha1.WorkItemState) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.State = state }
}

func retitled(s *v1alpha1.WorkItemSpec) { s.Title += " soon" }

// runDay applies a change on day n and returns the notifications sent. It also deletes all collectable outboxes.
func (w *world) runDay(t *testing.T, n int, change func(*v1alpha1.WorkItemSpec)) []string {
	t.Helper()
	w.now = minute(n * day)
	w.item = w.item.DeepCopy()
	w.item.Generation++
	change(&w.item.Spec)
	var out []string
	notified, _ := w.runUntilIdle(t)
	for _, m := range notified {
		out = append(out, m.provider+": "+m.what)
	}
	w.collect()
	slices.Sort(out)
	return out
}

func checkSent(t *testing.T, got []string, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("notifications (-want +got):\n%s", diff)
	}
}

func TestReminder_NotRepeatedWhenDueTimeIsRestored(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		change, undo func(*v1alpha1.WorkItemSpec)
		notified     []string
		// next is the next reminder.
		next string
	}{
		"moved":               {change: due(41), undo: due(40), next: "Reminder-1440:1"},
		"moved into the past": {change: due(11), undo: due(40), notified: []string{"team: Overdue:1"}, next: "Reminder-1440:2"},
		"no due time":         {change: func(s *v1alpha1.WorkItemSpec) { s.DueTime = nil }, undo: due(40), next: "Reminder-1440:1"},
		"completed":           {change: state(v1alpha1.StateCompleted), undo: state(v1alpha1.StateActive), next: "Reminder-1440:1"},
		"snoozed": {
			change: func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = metaTime(minute(50 * day)) },
			undo:   func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = nil }, next: "Reminder-1440:1",
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := remindedWorld(t, "team")
			checkSent(t, w.runDay(t, 13, c.change), c.notified...)
			checkSent(t, w.runDay(t, 14, retitled))
			checkSent(t, w.runDay(t, 15, c.undo))
			checkSent(t, w.runDay(t, 39, retitled), "team: "+c.next)
		})
	}
}

// A pending reminder is revived if the due time moves away and back. It is cleared only when the due time moves again.
func TestReminder_RevivedWhenDueTimeIsRestored(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(pager)
	w.isDown = true
	checkSent(t, w.runDay(t, 12, due(40)))
	checkSent(t, w.runDay(t, 13, due(90)))
	checkSent(t, w.runDay(t, 14, retitled))
	w.isDown = false
	checkSent(t, w.runDay(t, 15, due(40)), pager+": Reminder-43200:1")
	checkSent(t, w.runDay(t, 16, retitled))
	checkSent(t, w.runDay(t, 17, state(v1alpha1.StateCompleted)), pager+": Cleared-1:1")
}

// Sequence numbers continue if the next occurrence starts immediately. Reusing one would leave an incident open.
func TestCleared_SequenceContinuesIntoNextOccurrence(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, pager)
	checkSent(t, w.runDay(t, 13, due(14)), pager+": Cleared-1:1", pager+": Reminder-1440:1")
	checkSent(t, w.runDay(t, 14, retitled), pager+": Overdue:1")
	checkSent(t, w.runDay(t, 20, due(19)), pager+": Cleared-2:1", pager+": Cleared-3:1", pager+": Overdue:2")
}

// While a provider is down, only the newest reminder stays pending.
func TestReminder_OnlyTheNewestWaits(t *testing.T) {
	t.Parallel()
	w := upcomingWorld("team")
	w.isDown = true
	checkSent(t, w.runDay(t, 12, due(40)))
	checkSent(t, w.runDay(t, 39, retitled))
	w.isDown = false
	checkSent(t, w.runDay(t, 39, retitled), "team: Reminder-1440:1")
}

// A cleared reminder is not sent, because nothing would clear it again. A new one takes its place.
func TestReminder_NotSentAfterItsCleared(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, "team")
	w.capabilities = lifecycle.Providers{"team": chatCapabilities}
	w.isDown = true
	checkSent(t, w.runDay(t, 39, retitled))
	checkSent(t, w.runDay(t, 39, due(90)))
	w.isDown = false
	checkSent(t, w.runDay(t, 39, retitled), "team: Cleared-1:1")
	checkSent(t, w.runDay(t, 39, due(40)), "team: Reminder-1440:1")
	if cleared := &w.item.Status.Notifications[1]; intent.Evaluate(intent.NewFacts(w.item, w.now), cleared).Reason != v1alpha1.ReasonLapsed {
		t.Errorf("the cleared reminder has not lapsed: %v", describeIntents(w.item.Status))
	}
}

func TestReminder_SentOnceWhenASourcesDateMovesEarlier(t *testing.T) {
	t.Parallel()
	w := upcomingWorld("team")
	w.item.Labels = map[string]string{v1alpha1.LabelSource: "certificates"}
	checkSent(t, w.runDay(t, 1, due(90)))
	checkSent(t, w.runDay(t, 2, due(30)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 3, retitled))
	for n := 29; n > 17; n-- { // The due time drifts until the remaining time has halved.
		checkSent(t, w.runDay(t, 4, due(n)))
	}
	checkSent(t, w.runDay(t, 4, due(17)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 5, due(6)), "team: Reminder-1440:1")
	checkSent(t, w.runDay(t, 5, due(20)))
}

// The last message named day 16. A second intent with the same key would be mistaken for the first.
func TestReminder_SentAgainWhenAnOlderDueTimeReturns(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, "team")
	checkSent(t, w.runDay(t, 13, due(16)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 14, due(90)))
	checkSent(t, w.runDay(t, 17, due(40)), "team: Reminder-43200:1")
}

func TestReminder_IsNotClearedByTheMoveThatCausedIt(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, "team")
	w.capabilities = lifecycle.Providers{"team": chatCapabilities}
	checkSent(t, w.runDay(t, 13, due(15)), "team: Cleared-1:1", "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 14, state(v1alpha1.StateCompleted)), "team: Cleared-2:1")
}

// Older versions do not record the previous due time.
func TestReminder_NotSentForAMoveBeforeTheUpgrade(t *testing.T) {
	t.Parallel()
	w := upcomingWorld("team")
	w.item.Status.ReminderDueTime, w.item.Status.ReminderStartTime = metaTime(minute(20*day)), metaTime(minute(day))
	checkSent(t, w.runDay(t, 2, due(20)))
}

func TestReminder_PrecedesQuietHoursThatLastUntilTheDueTime(t *testing.T) {
	t.Parallel()
	type weekly = []v1alpha1.QuietTime
	weekend := v1alpha1.QuietTime{From: "00:00", To: "24:00", Weekdays: []v1alpha1.Weekday{"Saturday", "Sunday"}}
	for name, tc := range map[string]struct {
		quiet weekly
		// now and due are hours since the start of Friday.
		now, due int
		want     string
	}{
		"due on Sunday":       {weekly{weekend}, 0, 60, "Fri 23:00 team, Sat 12:00 boss, Sun 10:00 boss"},
		"due when they end":   {weekly{weekend}, 0, 72, "Fri 23:00 team, Sun 00:00 boss, Sun 22:00 boss"},
		"delayed but in time": {weekly{weekend}, 0, 84, "Sun 12:00 team boss, Mon 10:00 team boss"},
		"already quiet":       {weekly{weekend}, 25, 60, "Sat 12:00 team boss, Sun 10:00 team boss"},
		"always quiet":        {weekly{{From: "00:00", To: "24:00"}}, 0, 60, "Sat 12:00 team boss, Sun 10:00 team boss"},
		"adjacent periods":    {weekly{weekend, {From: "20:00", To: "07:00"}}, 8, 60, "Fri 19:00 team, Sat 12:00 boss, Sun 10:00 boss"},
		"a short gap":         {weekly{weekend, {From: "20:00", To: "23:45"}}, 8, 60, "Fri 23:45 team, Sat 12:00 boss, Sun 10:00 boss"},
	} {
		item := wrappers.MakeWorkItem("renew", "ops").Due(minute(tc.due*60)).Notify("team", "boss").Obj()
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}, {Before: "2h"}}
		providers := lifecycle.Providers{"team": {Quiet: &v1alpha1.QuietHours{TimeZone: "UTC", Weekly: tc.quiet}}}
		var got []string
		for next := range lifecycle.Forecast(item, providers, minute(tc.now*60)) {
			text := next.At.Format("Mon 15:04")
			for _, target := range next.Notify {
				text += " " + target.ProviderName
			}
			if next.Transition == v1alpha1.TransitionReminder {
				got = append(got, text)
			}
		}
		if strings.Join(got, ", ") != tc.want {
			t.Errorf("%s: %v, want %s", name, got, tc.want)
		}
	}
}

func TestReminder_SentAgainIfTheLastMessageNamedAnotherDueTime(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.capabilities = lifecycle.Providers{team: chatCapabilities}
	checkSent(t, w.runDay(t, 1, due(10)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 1, due(375)), "team: Cleared-1:1")
	checkSent(t, w.runDay(t, 1, due(21)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 2, due(20)), "team: Cleared-2:1") // This one names the current due time.
}

func TestReminder_SentAgainWhenTheCauseOfItsClearedIsUndone(t *testing.T) {
	t.Parallel()
	snooze := func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = metaTime(minute(50 * day)) }
	for name, c := range map[string]struct{ change, undo func(*v1alpha1.WorkItemSpec) }{
		"postponed": {due(405), due(40)},
		"completed": {state(v1alpha1.StateCompleted), state(v1alpha1.StateActive)},
		"snoozed":   {snooze, func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = nil }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := upcomingWorld(team)
			w.providers[boss], w.providers[pager], w.capabilities[team] = true, true, chatCapabilities
			w.item.Spec.Notify = targets(team, boss, pager)
			checkSent(t, w.runDay(t, 12, due(40)), "boss: Reminder-43200:1", "pager: Reminder-43200:1", "team: Reminder-43200:1")
			for n := 1; n <= 8; n++ {
				checkSent(t, w.runDay(t, 12+2*n, c.change), fmt.Sprintf("pager: Cleared-%d:1", n), fmt.Sprintf("team: Cleared-%d:1", n))
				checkSent(t, w.runDay(t, 13+2*n, c.undo), "pager: Reminder-43200:1", "team: Reminder-43200:1")
				checkSent(t, w.runDay(t, 13+2*n, retitled))
			}
			w.runDay(t, 30, c.change)
			checkSent(t, w.runDay(t, 31, c.undo)) // Two tools that keep undoing each other must not fill the status.
			checkSent(t, w.runDay(t, 39, retitled), "boss: Reminder-1440:1", "pager: Reminder-1440:1", "team: Reminder-1440:1")
		})
	}
}

func TestReminder_NotSentAgainForAnUndoBeforeTheUpgrade(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, pager)
	checkSent(t, w.runDay(t, 13, state(v1alpha1.StateCancelled)), "pager: Cleared-1:1")
	w.item.Spec.State, w.item.Status.Phase = v1alpha1.StateActive, v1alpha1.PhaseOpen
	if d := w.decide(); len(d.Fired) > 0 {
		t.Errorf("fired %+v", d.Fired)
	}
}

func TestReminder_ResendNumberIsNotReused(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, pager)
	w.runDay(t, 13, due(90))
	checkSent(t, w.runDay(t, 14, due(40)), "pager: Reminder-43200:1")
	resent := w.item.Status.Notifications[len(w.item.Status.Notifications)-1]
	w.runDay(t, 39, retitled)
	w.runDay(t, 39, due(90))
	checkSent(t, w.runDay(t, 60, retitled), "pager: Reminder-43200:1")
	if w.item.Status.Notification(resent.OutboxName) == nil {
		t.Errorf("%s was pruned", resent.OutboxName)
	}
}

func TestReminder_InMonthsFiresWithAnEqualOneInDays(t *testing.T) {
	t.Parallel()
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").UID("5d0c3a52").Notify(pager).Obj(), pager, "mail")
	dueAt := minute(100 * day)
	days := int(dueAt.Sub(dueAt.AddDate(0, -1, 0)).Hours() / 24)
	w.item.Spec.Reminders = []v1alpha1.Reminder{{Before: fmt.Sprint(days, "d")}, {Before: "1mo", Notify: wrappers.Targets([]string{"mail"})}}
	checkSent(t, w.runDay(t, 99-days, due(100)))
	sent := fmt.Sprintf(": Reminder-%d:1", days*day)
	checkSent(t, w.runDay(t, 100-days, retitled), "mail"+sent, pager+sent)
	checkSent(t, w.runDay(t, 101-days, retitled))
}
