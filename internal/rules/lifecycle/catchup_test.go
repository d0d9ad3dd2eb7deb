// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// checkReminderCounts checks how many reminders each story sends. Most begin with the regular one on day 3.
func checkReminderCounts(t *testing.T, provider intent.Capabilities, stories map[string]int) {
	t.Helper()
	for steps, want := range stories {
		if got := tellStory(t, provider, steps); strings.Count(got, "Reminder") != want {
			t.Errorf("%s: got %s, want %d reminders", steps, got, want)
		}
	}
}

func dueAtMinute(n int) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.DueTime = metaTime(minute(n)) }
}

func TestCatchUp_AnEarlierDayIsAnnouncedAtOnce(t *testing.T) {
	t.Parallel()
	checkReminderCounts(t, intent.Capabilities{}, map[string]int{
		"day:3 move:9":                           2,
		"day:3 sync:9 day:8":                     2,
		"day:3 sync:9 sync:8":                    3,
		"day:3 sync:9 sync:20 day:13 sync:19":    4,
		"day:3 sync:9 sync:10 day:7 sync:9":      4,
		"day:3 sync:11 sync:10 day:9":            1,
		"day:3 renew:375 undo day:9":             1,
		"day:3 snooze:5 sync:9":                  1,
		"day:3 snooze:5 sync:9 day:5":            2,
		"day:3 complete sync:9 reopen":           2,
		"day:3 manager-down sync:9 manager-up":   2,
		"day:3 receiver-down sync:9 receiver-up": 2,
	})
}

func TestCatchUp_AFollowUpWithTheEarlierDayIsEnough(t *testing.T) {
	t.Parallel()
	checkReminderCounts(t, chatCapabilities, map[string]int{"day:3 move:9 day:8": 1, "day:3 move:9 move:8": 2})
	checkReminderCounts(t, trackerWithComments, map[string]int{"day:3 move:9 day:8": 1})
	checkReminderCounts(t, pagerCapabilities, map[string]int{"day:3 move:9": 2})
}

func TestCatchUp_AnEarlierDayReachesTheProvidersOfALongerReminder(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.providers[boss] = true
	w.item.Spec.Reminders[1].Notify = targets(boss)
	checkSent(t, w.runDay(t, 12, due(40)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 13, due(14)), "boss: Reminder-1440:1", "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 13, retitled))
}

func TestCatchUp_DaysAreCountedInTheItemsZone(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, team) // The item is due at 09:00 in Tokyo.
	w.item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y", TimeZone: "Asia/Tokyo"}
	checkSent(t, w.runDay(t, 13, dueAtMinute(40*day-8*60)))
	checkSent(t, w.runDay(t, 14, dueAtMinute(40*day-10*60)), "team: Reminder-43200:1")
}

func TestCatchUp_ALaterDayIsAnnouncedHalfway(t *testing.T) {
	t.Parallel()
	for _, provider := range []intent.Capabilities{{}, chatCapabilities, pagerCapabilities, trackerWithComments} {
		checkReminderCounts(t, provider, map[string]int{
			"day:9 move:15 day:11":                         1,
			"day:9 move:15 day:13 day:14":                  2,
			"day:9 move:15 restore day:13":                 2,
			"day:9 move:15 complete reopen day:13":         2,
			"day:9 move:15 snooze:14 day:13":               1,
			"day:9 move:15 snooze:14 day:13 day:14":        2,
			"day:9 move:15 move:30 day:22":                 1,
			"day:9 move:15 manager-down day:15 manager-up": 1,
			"day:10 renew:17 day:13":                       0,
			"day:10 renew:17 day:14 day:16":                1,
			"day:11 sync:15 day:14":                        1,
			"day:3 sync:2 sync:10 day:7":                   2,
			"day:3 snooze:6 sync:5 day:6 move:10 day:9":    3, // The new date ends the snooze, and is reminded of at once.
		})
	}
	checkReminderCounts(t, chatCapabilities, map[string]int{"day:9 move:15 day:13 complete reopen": 3})
}

// lastRemindedWorld returns a world on day 30 whose item is due on day 40, and has sent its only reminder.
func lastRemindedWorld(t *testing.T) *world {
	t.Helper()
	w := upcomingWorld(team)
	w.item.Spec.Reminders = w.item.Spec.Reminders[:1]
	checkSent(t, w.runDay(t, 30, due(40)), "team: Reminder-43200:1")
	return w
}

func TestCatchUp_SurvivesAShortDayAndACorrectedHour(t *testing.T) {
	t.Parallel()
	w := lastRemindedWorld(t)
	checkSent(t, w.runDay(t, 31, dueAtMinute(41*day-60)))
	checkSent(t, w.runDay(t, 32, due(41)))
	checkSent(t, w.runDay(t, 37, retitled), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 38, dueAtMinute(41*day+60)))
	checkSent(t, w.runDay(t, 41, retitled))
}

// quietWeekendWorld returns a world whose provider is quiet on days 1 and 2.
func quietWeekendWorld(provider intent.Capabilities, reminders ...v1alpha1.Reminder) *world {
	weekend := v1alpha1.QuietTime{From: "00:00", To: "24:00", Weekdays: []v1alpha1.Weekday{"Saturday", "Sunday"}}
	provider.Quiet = &v1alpha1.QuietHours{TimeZone: "UTC", Weekly: []v1alpha1.QuietTime{weekend}}
	w := upcomingWorld(team)
	w.capabilities[team] = provider
	w.item.Spec.Reminders = reminders
	return w
}

// countReminders sets the due time, and returns how many reminders are then sent. Both times are in minutes.
func (w *world) countReminders(t *testing.T, now, due int) int {
	t.Helper()
	w.now = minute(now)
	w.item = w.item.DeepCopy()
	w.item.Generation++
	dueAtMinute(due)(&w.item.Spec)
	sent, _ := w.runUntilIdle(t)
	return strings.Count(fmt.Sprint(sent), "Reminder")
}

// Quiet hours bring the 2h reminder forward to 23:00 on Friday. A source's move skips it, and the 1d reminder must not release it.
func TestMoveBeforeQuietHoursSendsOneReminder(t *testing.T) {
	t.Parallel()
	const lateFriday, lateSaturday = day - 10, 2*day - 30
	for source, want := range map[string][]int{"": {1, 1, 0}, "certificates": {1, 0, 1}} {
		w := quietWeekendWorld(intent.Capabilities{}, v1alpha1.Reminder{Before: "1d"}, v1alpha1.Reminder{Before: "2h"})
		w.item.Labels = map[string]string{v1alpha1.LabelSource: source}
		got := []int{
			w.countReminders(t, day-60, lateFriday),
			w.countReminders(t, day-50, lateSaturday),
			w.countReminders(t, day-30, lateSaturday),
		}
		if !slices.Equal(got, want) {
			t.Errorf("source %q: got %v reminders before, at and after the move, want %v", source, got, want)
		}
	}
}

func TestEarlyReminderFollowsAUsersMove(t *testing.T) {
	t.Parallel()
	const sundayNoon = 2*day + 12*60
	for _, moved := range []int{sundayNoon - 11*60, sundayNoon + 60} {
		w := quietWeekendWorld(intent.Capabilities{}, v1alpha1.Reminder{Before: "1d"})
		got := []int{
			w.countReminders(t, day-60, sundayNoon),
			w.countReminders(t, day-50, moved) + w.countReminders(t, day-45, moved),
			w.countReminders(t, day-1, moved),
		}
		if !slices.Equal(got, []int{1, 1, 0}) {
			t.Errorf("moved to minute %d: got %v reminders, want one for each due time and none afterwards", moved, got)
		}
	}
}

func TestEarlyReminderIsNotRepeatedWhileASourceDrifts(t *testing.T) {
	t.Parallel()
	const lateSaturday = 2*day - 30
	for _, drift := range []int{-1, 1} {
		w := quietWeekendWorld(intent.Capabilities{}, v1alpha1.Reminder{Before: "2h"})
		w.item.Labels = map[string]string{v1alpha1.LabelSource: "certificates"}
		sent := 0
		for i := range 10 {
			sent += w.countReminders(t, day-60+2*i, lateSaturday+i*drift)
			sent += w.countReminders(t, day-59+2*i, lateSaturday+i*drift)
		}
		if sent != 1 {
			t.Errorf("drift by %d minutes: got %d reminders, want 1", drift, sent)
		}
	}
}

func TestReturningDueTimeRepeatsNoReminderOfAnotherProvider(t *testing.T) {
	t.Parallel()
	const sundayNoon = 2*day + 12*60
	w := quietWeekendWorld(intent.Capabilities{}, v1alpha1.Reminder{Before: "1d"}, v1alpha1.Reminder{Before: "7d", Notify: targets(boss)})
	w.providers[boss] = true
	got := []int{w.countReminders(t, day-120, sundayNoon)}
	for i, due := range []int{sundayNoon, sundayNoon + 6*60, sundayNoon} {
		movedAt := day - 60 + 10*i
		got = append(got, w.countReminders(t, movedAt, due)+w.countReminders(t, movedAt+5, due))
	}
	if !slices.Equal(got, []int{1, 1, 1, 1}) {
		t.Errorf("got %v reminders, want one for the manager, and then one for the team for each date", got)
	}
}

func TestEarlyReminderReturnsWithItsDueTime(t *testing.T) {
	t.Parallel()
	const saturday, sunday = day + 9*60, 2*day + 12*60
	for name, provider := range map[string]intent.Capabilities{"webhook": {}, "pager": pagerCapabilities} {
		w := quietWeekendWorld(provider, v1alpha1.Reminder{Before: "1d"})
		var got []int
		for i, due := range []int{sunday, saturday, sunday} {
			movedAt := day - 60 + 10*i
			got = append(got, w.countReminders(t, movedAt, due)+w.countReminders(t, movedAt+5, due))
		}
		got = append(got, w.countReminders(t, day-1, sunday))
		if !slices.Equal(got, []int{1, 1, 1, 0}) {
			t.Errorf("%s: got %v reminders, want one for each date and none afterwards", name, got)
		}
	}
}

func TestEarlyReminderReturnsToEveryProvider(t *testing.T) {
	t.Parallel()
	const saturday, sunday = day + 9*60, 2*day + 12*60
	w := quietWeekendWorld(intent.Capabilities{}, v1alpha1.Reminder{Before: "1d"})
	w.providers[boss] = true
	w.capabilities[boss] = w.capabilities[team]
	w.item.Spec.Notify = targets(team, boss)
	var got []int
	for i, due := range []int{sunday, saturday, sunday} {
		movedAt := day - 60 + 10*i
		got = append(got, w.countReminders(t, movedAt, due)+w.countReminders(t, movedAt+5, due))
	}
	if !slices.Equal(got, []int{2, 2, 2}) {
		t.Errorf("got %v reminders, want one for each date and provider", got)
	}
}

func TestCatchUp_IsForecastBeforeTheMoveIsStored(t *testing.T) {
	t.Parallel()
	w := lastRemindedWorld(t)
	now := minute(38 * day)
	due(42)(&w.item.Spec)
	if next := lifecycle.NextNotification(w.item, nil, now); !next.At.Equal(minute(40 * day)) {
		t.Errorf("got %+v, want a reminder on day 40", next)
	}
	if !lifecycle.IsRemindedAfterSnooze(w.item, minute(41*day), now) || lifecycle.IsRemindedAfterSnooze(w.item, minute(39*day), now) {
		t.Error("want only a snooze past day 40 to end with a reminder")
	}

	midweek := v1alpha1.QuietTime{From: "00:00", To: "24:00", Weekdays: []v1alpha1.Weekday{"Wednesday", "Thursday"}} // Days 40 and 41.
	providers := lifecycle.Providers{team: {Quiet: &v1alpha1.QuietHours{TimeZone: "UTC", Weekly: []v1alpha1.QuietTime{midweek}}}}
	if next := lifecycle.NextNotification(w.item, providers, now); !next.At.Equal(minute(40*day - 60)) {
		t.Errorf("got %+v, want a reminder an hour before the quiet hours", next)
	}
}

func TestCatchUp_IsNotAddedToTheStatusOfAnOlderVersion(t *testing.T) {
	t.Parallel()
	w := lastRemindedWorld(t)
	w.runDay(t, 31, due(45))
	w.item.Status.ReminderCatchUpTime = nil
	stored := w.item
	w.reconcile(t)
	if w.item != stored {
		t.Error("the status was written again, want it left alone")
	}
	checkSent(t, w.runDay(t, 44, retitled))
}

func TestDatesThatKeepMovingStayQuiet(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		source string
		// The due time moves by step at each interval. All are in minutes.
		firstDue, step, interval, moves int
		want                            int
	}{
		"a certificate rotates daily":        {source: "s", firstDue: 36 * 60, step: day, interval: day, moves: 30, want: 1},
		"a source drifts later":              {source: "s", firstDue: 3 * day, step: 2 * day, interval: 2 * day, moves: 20, want: 1},
		"a source drifts earlier":            {source: "s", firstDue: 29 * day, step: -day, interval: 60, moves: 20, want: 2},
		"a script postpones by a minute":     {firstDue: 2, step: 1, interval: 1, moves: 120, want: 1},
		"a script postpones by a day":        {firstDue: day, step: day, interval: 1, moves: 60, want: 1},
		"a script keeps the item a week off": {firstDue: 7 * day, step: day, interval: day, moves: 30, want: 1},
	} {
		w := upcomingWorld(team)
		w.item.Labels = map[string]string{v1alpha1.LabelSource: tc.source}
		w.item.Spec.Reminders = w.item.Spec.Reminders[:1]
		sent := 0
		for i := range tc.moves {
			w.item = w.item.DeepCopy()
			w.item.Generation++
			dueAtMinute(tc.firstDue + i*tc.step)(&w.item.Spec)
			for _, now := range []time.Time{minute(i * tc.interval), minute((i + 1) * tc.interval)} {
				w.now = now
				delivered, _ := w.runUntilIdle(t)
				sent += len(delivered)
			}
		}
		if sent != tc.want {
			t.Errorf("%s: got %d messages, want %d", name, sent, tc.want)
		}
	}
}

func TestCatchUp_EndsIfTwoToolsUndoEachOther(t *testing.T) {
	t.Parallel()
	checkReminderCounts(t, intent.Capabilities{}, map[string]int{"day:3" + strings.Repeat(" sync:9 sync:8 sync:10", 12): 1 + 2*9})
}

func TestReschedulingKeepsTheDeadlineAtAnyDistance(t *testing.T) {
	t.Parallel()
	checkStories(t, intent.Capabilities{}, map[string]string{"day:3 move:375 day:375": "Reminder#1, Overdue#1"})

	s := runStory(t, trackerWithComments, "day:10 move:55")
	s.runDay(t, 11, dueAtMinute(55*day+60))
	if got := s.item.Status.Deadline; got != 1 {
		t.Errorf("got deadline %d after a manifest adopted the day with another hour, want 1", got)
	}
}

func TestUnsentReminderReturnsWithItsDueTime(t *testing.T) {
	t.Parallel()
	for _, detour := range []int{60, -60} {
		w := upcomingWorld(team)
		w.isDown = true
		checkSent(t, w.runDay(t, 10, due(40)))
		checkSent(t, w.runDay(t, 10, dueAtMinute(40*day+detour)))
		checkSent(t, w.runDay(t, 11, retitled))
		checkSent(t, w.runDay(t, 11, due(40)))
		w.isDown = false
		checkSent(t, w.runDay(t, 12, retitled), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 13, retitled))
	}
}

func TestUnconfirmedReminderReturnsWithItsDueTime(t *testing.T) {
	t.Parallel()
	// Only the earlier time gets a reminder of its own.
	for _, detour := range []int{60, -60} {
		w := upcomingWorld(team)
		w.isDown = true
		checkSent(t, w.runDay(t, 10, due(40)))
		w.recordAmbiguous(team)
		checkSent(t, w.runDay(t, 11, dueAtMinute(40*day+detour)))
		checkSent(t, w.runDay(t, 12, retitled))
		checkSent(t, w.runDay(t, 12, due(40)))
		w.isDown = false
		checkSent(t, w.runDay(t, 13, retitled), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 14, retitled))
	}
}

// failReminder returns an item that is due at a minute of day 40, and whose first reminder has ended in a phase other than Sent.
func failReminder(t *testing.T, phase v1alpha1.OutboxPhase, dueMinute int) *world {
	t.Helper()
	w := upcomingWorld(team)
	w.isDown = true
	checkSent(t, w.runDay(t, 10, dueAtMinute(40*day+dueMinute)))
	w.now = minute(10*day + dueMinute)
	w.runUntilIdle(t)
	w.finishAll(phase)
	w.isDown = false
	notified, _ := w.runUntilIdle(t)
	if len(notified) > 0 {
		t.Fatalf("got %v after the reminder has failed", notified)
	}
	return w
}

// After the move, a replay of the failed reminder is refused as out of date.
func TestFailedReminderDoesNotCoverAnEarlierTime(t *testing.T) {
	t.Parallel()
	for _, phase := range []v1alpha1.OutboxPhase{v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld} {
		w := failReminder(t, phase, 600)
		checkSent(t, w.runDay(t, 11, dueAtMinute(40*day+540)), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 12, dueAtMinute(40*day+480)))
	}
}

func TestFailedReminderReturnsWithItsDueTime(t *testing.T) {
	t.Parallel()
	for _, phase := range []v1alpha1.OutboxPhase{v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld} {
		w := failReminder(t, phase, 0)
		checkSent(t, w.runDay(t, 10, dueAtMinute(40*day+60)))
		checkSent(t, w.runDay(t, 11, retitled), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 11, due(40)), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 12, retitled))
	}
}

func TestFailedReminderReturnsAlthoughAnotherProviderGotIt(t *testing.T) {
	t.Parallel()
	for _, phase := range []v1alpha1.OutboxPhase{v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld} {
		t.Run(string(phase), func(t *testing.T) {
			t.Parallel()
			w := upcomingWorld(team)
			w.providers[boss] = true
			w.item.Spec.Notify = targets(team, boss)
			w.isDown = true
			checkSent(t, w.runDay(t, 10, due(40)))
			w.finish(w.item.Status.Notifications[0].OutboxName, phase)
			w.isDown = false
			checkSent(t, w.runDay(t, 10, retitled), "boss: Reminder-43200:1")
			checkSent(t, w.runDay(t, 10, dueAtMinute(40*day+60)))
			checkSent(t, w.runDay(t, 11, retitled), "boss: Reminder-43200:1", "team: Reminder-43200:1")
			checkSent(t, w.runDay(t, 11, due(40)), "team: Reminder-43200:1")
			checkSent(t, w.runDay(t, 12, retitled))
		})
	}
}

// postponeByAnHour moves the due time from day 40 to an hour later, after the 30-day reminder of both times has passed.
func postponeByAnHour(s *v1alpha1.WorkItemSpec) { s.DueTime = metaTime(minute(40*day + 60)) }

func TestFailedReminderIsSentForALaterTime(t *testing.T) {
	t.Parallel()
	for _, phase := range []v1alpha1.OutboxPhase{v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld} {
		w := failReminder(t, phase, 0)
		checkSent(t, w.runDay(t, 11, postponeByAnHour), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 12, dueAtMinute(40*day+120)))
	}
}

func TestWaitingReminderIsSentForALaterTime(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.providers[boss] = true
	w.item.Spec.Notify = targets(team, boss)
	w.isDown = true
	checkSent(t, w.runDay(t, 10, due(40)))
	w.finish(w.item.Status.Notifications[1].OutboxName, v1alpha1.OutboxSent)
	checkSent(t, w.runDay(t, 11, postponeByAnHour))
	checkSent(t, w.runDay(t, 12, dueAtMinute(40*day+120)))
	w.isDown = false
	checkSent(t, w.runDay(t, 13, retitled), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 14, dueAtMinute(40*day+180)))
}

func TestOnlyTheFailingProviderIsRemindedAtEachMove(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.item.Spec.Notify = targets(team, boss)
	w.isDown = true
	checkSent(t, w.runDay(t, 10, due(40)))
	checkSent(t, w.runDay(t, 11, postponeByAnHour))
	w.isDown = false
	checkSent(t, w.runDay(t, 12, retitled), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 13, dueAtMinute(40*day+120)))
	checkSent(t, w.runDay(t, 14, dueAtMinute(40*day+180)))
	w.providers[boss] = true
	checkSent(t, w.runDay(t, 15, retitled), "boss: Reminder-43200:1")
}

func TestProviderCorrectedWithAMoveIsReminded(t *testing.T) {
	t.Parallel()
	for _, names := range [][]string{{"typo", boss}, {boss, "typo"}} {
		w := upcomingWorld(team)
		w.providers[boss] = true
		w.item.Spec.Notify = targets(names...)
		checkSent(t, w.runDay(t, 10, due(40)), "boss: Reminder-43200:1")
		w.item.Spec.Notify = targets(team, boss)
		checkSent(t, w.runDay(t, 11, postponeByAnHour), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 12, dueAtMinute(40*day+120)))
	}
}

func TestProviderCorrectedAfterAMoveIsReminded(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.item.Spec.Notify = targets("typo")
	checkSent(t, w.runDay(t, 10, due(40)))
	checkSent(t, w.runDay(t, 11, postponeByAnHour))
	w.item.Spec.Notify = targets(team)
	checkSent(t, w.runDay(t, 12, retitled), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 13, retitled))
}

func TestCorrectedProviderGetsTheHalfwayReminder(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.item.Spec.Reminders[1] = v1alpha1.Reminder{Before: "7d", Notify: targets("typo")}
	checkSent(t, w.runDay(t, 10, due(40)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 36, due(42)))
	checkSent(t, w.runDay(t, 40, retitled))
	w.item.Spec.Reminders[1].Notify = targets(team)
	checkSent(t, w.runDay(t, 41, retitled), "team: Reminder-10080:1")
}

func TestFailedReminderWaitsForTheHalfwayReminder(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.item.Spec.Reminders = w.item.Spec.Reminders[:1]
	w.isDown = true
	checkSent(t, w.runDay(t, 10, due(40)))
	w.finishAll(v1alpha1.OutboxDeadLettered)
	w.isDown = false
	checkSent(t, w.runDay(t, 30, due(50)))
	checkSent(t, w.runDay(t, 41, retitled), "team: Reminder-43200:1")
}

func TestAbandonedReminderDoesNotReturn(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.isDown = true
	checkSent(t, w.runDay(t, 10, due(40)))
	name := w.item.Status.Notifications[0].OutboxName
	w.recordAmbiguous(team)
	w.finish(name, v1alpha1.OutboxSuperseded)
	w.outboxes[name].Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDelivered, Reason: v1alpha1.ReasonAbandoned}}
	w.isDown = false
	checkSent(t, w.runDay(t, 11, dueAtMinute(40*day-60)), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 12, due(40)))
	checkSent(t, w.runDay(t, 13, retitled))
}

func TestUnsentReminderReturnsOnlyToItsProvider(t *testing.T) {
	t.Parallel()
	for _, order := range [][]string{{team, boss}, {boss, team}} {
		w := upcomingWorld(team) // The other provider does not exist yet.
		w.item.Spec.Notify = targets(order...)
		checkSent(t, w.runDay(t, 10, due(40)), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 10, dueAtMinute(40*day+60)))
		checkSent(t, w.runDay(t, 11, retitled), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 11, due(40)))
		w.providers[boss] = true
		checkSent(t, w.runDay(t, 12, retitled), "boss: Reminder-43200:1")
		checkSent(t, w.runDay(t, 13, retitled))
	}
}
