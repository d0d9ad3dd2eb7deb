// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// newTaxIn returns an item that is due on a day in a zone. The user is in Berlin, where it is 10:00 on 2 January 2027.
func newTaxIn(t *testing.T, zone, day string) *dayStory {
	t.Helper()
	s := newDayStory(t)
	now := time.Date(2027, time.January, 2, 10, 0, 0, 0, loadZone(t, "Europe/Berlin"))
	s.Clock.SetTime(now.In(loadZone(t, zone)))
	s.run("create tax --notify mail --due " + day)
	s.edit(func(item *v1alpha1.WorkItem) { item.Status.Phase = v1alpha1.PhaseOverdue })
	s.Clock.SetTime(now)
	return s
}

func TestUntilReadsADayInTheItemsZone(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"snooze", "ack", "reopen"} {
		for _, tt := range []struct{ zone, flags, want string }{
			{"Australia/Sydney", "--until 2027-01-15", "2027-01-15T09:00:00+11:00"},
			{"Australia/Sydney", "2027-01-15", "2027-01-15T09:00:00+11:00"},
			{"Australia/Sydney", "--until tomorrow", "2027-01-03T09:00:00+11:00"},
			{"Australia/Sydney", "--until 2027-01-15 09:00", "2027-01-15T19:00:00+11:00"},
			{"Australia/Sydney", "--for 2h", "2027-01-02T22:00:00+11:00"},
			{"America/Los_Angeles", "--until 2027-01-02", "2027-01-02T09:00:00-08:00"}, // 09:00 has passed in Berlin.
		} {
			s := newTaxIn(t, tt.zone, "2026-12-30")
			s.expect(command+" "+tt.flags, s.run(command+" tax "+tt.flags), "until "+tt.want)
		}
		s := newTaxIn(t, "Australia/Sydney", "2026-12-30")
		_, errOut, code := s.Run(command + " tax --until today")
		s.expect(command, errOut, "2027-01-02T09:00:00+11:00 is in the past")
		if code != cmdutil.ExitUsage {
			t.Errorf("%s: got the exit code %d for a past day, want %d", command, code, cmdutil.ExitUsage)
		}
	}
}

func TestDayThatHasPassedEverywhereIsAUsageErrorWhateverTheItems(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"snooze missing --until", "snooze tax missing --until", "snooze --overdue -l a=b --until", "complete missing --next"} {
		_, errOut, code := newTaxIn(t, "Australia/Sydney", "2026-12-30").Run(command + " 2020-01-01")
		if code != cmdutil.ExitUsage || strings.Count(errOut, "is in the past") != 1 {
			t.Errorf("%s: got the exit code %d, want %d and one error: %s", command, code, cmdutil.ExitUsage, errOut)
		}
	}
}

func TestRenewalAcceptsADayThatHasPassedOnlyForTheUser(t *testing.T) {
	t.Parallel()
	s := newTaxIn(t, "America/Los_Angeles", "2026-12-30")
	if _, errOut, code := s.Run("complete tax --next 2027-01-01"); code != cmdutil.ExitUsage {
		t.Errorf("got the exit code %d for a past day, want %d: %s", code, cmdutil.ExitUsage, errOut)
	}
	s.expect("complete", s.run("complete tax --next 2027-01-02"), "next due 2027-01-02T09:00:00-08:00")
}

func TestWeekdayIsReadInTheZoneOfTheRenewal(t *testing.T) {
	t.Parallel()
	s := newTaxIn(t, "Australia/Sydney", "2027-01-15")
	s.edit(func(item *v1alpha1.WorkItem) {
		spellAsTime(item)
		item.Spec.AllDay = false
		item.Spec.TimeZone = ""
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y", TimeZone: "Australia/Sydney"}
	})
	s.run("reschedule tax --to monday")
	s.expectItem("2027-01-03T22:00:00Z")
}

func TestPluginDoesNotCallWorkOfTodayLate(t *testing.T) {
	t.Parallel()
	s := newTaxIn(t, "Australia/Sydney", "2027-01-02") // It is 20:00 there.
	s.run("snooze tax --for 3d")
	s.expect("timeline", s.run("timeline tax"), "due today and snoozed")
	out, errOut, _ := s.Run("reopen tax")
	s.expect("reopen", out+errOut, "is due today")

	s.run("snooze tax --for 3d")
	s.Clock.Step(7 * time.Hour)
	s.expect("timeline", s.run("timeline tax"), "3h late and snoozed")
}

func TestSnoozeAfterTheDueTimeWarnsOnlyIfItPassesTheDay(t *testing.T) {
	t.Parallel()
	for duration, want := range map[string]bool{"1h": false, "1w": true} {
		s := newTaxIn(t, "Australia/Sydney", "2027-01-02") // It is 20:00 there.
		_, errOut, _ := s.Run("snooze tax --for " + duration)
		if got := strings.Contains(errOut, "wait until the snooze ends"); got != want {
			t.Errorf("a snooze of %s warns: %t, want %t: %s", duration, got, want, errOut)
		}
	}
}

func TestHandoverSaysIfASnoozeKeepsTheNewAssigneeWaiting(t *testing.T) {
	t.Parallel()
	for until, want := range map[string]bool{"": false, "2027-02-05": true} {
		s := newTaxIn(t, "Australia/Sydney", "2027-01-29")
		if until != "" {
			s.run("snooze tax --until " + until)
		}
		_, errOut, _ := s.Run("assign tax --to bob@example.com")
		if got := strings.Contains(errOut, "stays snoozed until 2027-02-05T09:00:00+11:00"); got != want {
			t.Errorf("snoozed until %q: the note appears: %t, want %t: %s", until, got, want, errOut)
		}
	}
}

func TestSnoozeWarnsIfItPassesTheDueTimeWithinItsDay(t *testing.T) {
	t.Parallel()
	for flags, want := range map[string]bool{"--for 7d": true, "--for 6d": false, "--until 2027-01-09": false} {
		s := newTaxIn(t, "Australia/Sydney", "2027-01-09") // It is 20:00 there, seven days earlier.
		s.edit(func(item *v1alpha1.WorkItem) {
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "3d"}}
			item.Status.Phase = v1alpha1.PhaseOpen
		})
		out, errOut, _ := s.Run("snooze tax " + flags)
		s.expect(flags, out, "snoozed until")
		if got := strings.Contains(errOut, "wait until the snooze ends"); got != want {
			t.Errorf("a snooze with %s warns: %t, want %t: %s", flags, got, want, errOut)
		}
	}
}
