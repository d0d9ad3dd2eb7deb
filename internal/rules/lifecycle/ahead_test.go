// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const day = 1440

// remindedWorld returns a world whose item is due on day 40 and has sent its 30-day reminder.
func remindedWorld(t *testing.T, notify string) *world {
	t.Helper()
	w := reminderWorld(notify)
	checkSent(t, w.runDay(t, 12, due(40)), notify+": Reminder-43200:1")
	return w
}

func reminderWorld(notify string) *world {
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").UID("5d0c3a52").Notify(notify).Obj(), notify)
	w.capabilities = lifecycle.Providers{pager: pagerCapabilities}
	w.item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "1d"}}
	return w
}

// due, state and retitled are spec changes.
func due(n int) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.DueTime = stampOf(minute(n * day)) }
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
	said, _ := w.runUntilIdle(t)
	for _, m := range said {
		out = append(out, m.provider+": "+m.what)
	}
	w.collect()
	slices.Sort(out)
	return out
}

func checkSent(t *testing.T, got []string, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("people hear (-want +got):\n%s", diff)
	}
}

func TestReminder_NotRepeatedWhenDueTimeIsRestored(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		away, back func(*v1alpha1.WorkItemSpec)
		said       []string
		// next is the next reminder.
		next string
	}{
		"moved":       {away: due(41), back: due(40), next: "Reminder-1440:1"},
		"a slip":      {away: due(11), back: due(40), said: []string{"team: Overdue:1"}, next: "Reminder-1440:2"},
		"no due time": {away: func(s *v1alpha1.WorkItemSpec) { s.DueTime = nil }, back: due(40), next: "Reminder-1440:1"},
		"completed":   {away: state(v1alpha1.StateCompleted), back: state(v1alpha1.StateActive), next: "Reminder-1440:1"},
		"put off": {
			away: func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = stampOf(minute(50 * day)) },
			back: func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = nil }, next: "Reminder-1440:1",
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := remindedWorld(t, "team")
			checkSent(t, w.runDay(t, 13, c.away), c.said...)
			checkSent(t, w.runDay(t, 14, retitled))
			checkSent(t, w.runDay(t, 15, c.back))
			checkSent(t, w.runDay(t, 39, retitled), "team: "+c.next)
		})
	}
}

// A pending reminder is revived if the due time moves away and back. It is cleared only when the due time moves again.
func TestReminder_RevivedWhenDueTimeIsRestored(t *testing.T) {
	t.Parallel()
	w := reminderWorld(pager)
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
	checkSent(t, w.runDay(t, 13, due(14)), pager+": Cleared-1:1")
	checkSent(t, w.runDay(t, 14, retitled), pager+": Overdue:1")
	checkSent(t, w.runDay(t, 20, due(19)), pager+": Cleared-2:1", pager+": Overdue:2")
}

// While a provider is down, only the newest reminder stays pending.
func TestReminder_OnlyTheNewestWaits(t *testing.T) {
	t.Parallel()
	w := reminderWorld("team")
	w.isDown = true
	checkSent(t, w.runDay(t, 12, due(40)))
	checkSent(t, w.runDay(t, 39, retitled))
	w.isDown = false
	checkSent(t, w.runDay(t, 39, retitled), "team: Reminder-1440:1")
}

// A cleared reminder is not sent, because nothing would clear it again.
func TestReminder_NotSentAfterItsCleared(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, "team")
	w.capabilities = lifecycle.Providers{"team": chatCapabilities}
	w.isDown = true
	checkSent(t, w.runDay(t, 39, retitled))
	checkSent(t, w.runDay(t, 39, due(90)))
	w.isDown = false
	checkSent(t, w.runDay(t, 39, retitled), "team: Cleared-1:1")
	checkSent(t, w.runDay(t, 39, due(40)))
}

// After ten days of downtime, one repeat is sent.
func TestRepeated_MissedRepeatsAreCombined(t *testing.T) {
	t.Parallel()
	w := reminderWorld("team")
	w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
	checkSent(t, w.runDay(t, 40, due(40)), "team: Overdue:1")
	checkSent(t, w.runDay(t, 50, retitled), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 50, retitled))
	checkSent(t, w.runDay(t, 51, retitled), "team: Repeated-2:1")
}

// acknowledged returns a spec change that sets an acknowledgement.
func acknowledged(ack v1alpha1.Acknowledgement) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.Acknowledgement = &ack }
}

func TestAcknowledgement_AppliesToItsOccurrenceAndPhase(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		ack   v1alpha1.Acknowledgement
		holds bool
	}{
		"this occurrence":               {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue}, true},
		"this item":                     {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, UID: "5d0c3a52"}, true},
		"the phase in which it is seen": {v1alpha1.Acknowledgement{Occurrence: 1}, true},
		"the next occurrence":           {v1alpha1.Acknowledgement{Occurrence: 2, Phase: v1alpha1.PhaseOverdue}, false},
		"before the due time":           {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOpen}, false},
		"another item":                  {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, UID: "c0ffee"}, false},
		"until now":                     {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: stampOf(minute(41 * day))}, false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := reminderWorld("team")
			w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
			checkSent(t, w.runDay(t, 40, due(40)), "team: Overdue:1")
			var want []string
			if !c.holds {
				want = append(want, "team: Repeated-1:1")
			}
			checkSent(t, w.runDay(t, 41, acknowledged(c.ack)), want...)
		})
	}
}

// An acknowledgement without a phase applies to the phase in which it was given. A new one is bound anew, even if no
// reconcile ran in between.
func TestAcknowledgement_WithoutPhaseBindsToCurrentPhase(t *testing.T) {
	t.Parallel()
	ack := func(by string, occurrence int32) func(*v1alpha1.WorkItemSpec) {
		return acknowledged(v1alpha1.Acknowledgement{By: by, Occurrence: occurrence})
	}
	w := reminderWorld("team")
	w.item.Spec.RepeatEvery = "1d"
	checkSent(t, w.runDay(t, 9, due(40)))
	checkSent(t, w.runDay(t, 12, ack("ada", 1)))
	checkSent(t, w.runDay(t, 40, retitled), "team: Overdue:1")
	checkSent(t, w.runDay(t, 41, retitled), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 42, ack("bob", 1)))
	checkSent(t, w.runDay(t, 43, retitled))
	checkSent(t, w.runDay(t, 44, func(s *v1alpha1.WorkItemSpec) {
		due(90)(s)
		ack("eve", 2)(s)
	}))
	checkSent(t, w.runDay(t, 60, retitled))
}

// An acknowledgement from before the due time does not apply after it, whatever happened in between.
func TestAcknowledgement_WithoutPhaseStaysBound(t *testing.T) {
	t.Parallel()
	between := map[string][2]func(*v1alpha1.WorkItemSpec){
		"completed and reopened": {state(v1alpha1.StateCompleted), state(v1alpha1.StateActive)},
		"moved":                  {due(39), due(40)},
		"no due time":            {func(s *v1alpha1.WorkItemSpec) { s.DueTime = nil }, due(40)},
	}
	for name, change := range between {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := reminderWorld("team")
			w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
			checkSent(t, w.runDay(t, 12, due(40)))
			checkSent(t, w.runDay(t, 13, func(s *v1alpha1.WorkItemSpec) {
				s.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, DueTime: s.DueTime}
			}))
			checkSent(t, w.runDay(t, 14, change[0]))
			checkSent(t, w.runDay(t, 40, change[1]), "team: Overdue:1")
			checkSent(t, w.runDay(t, 41, retitled), "team: Repeated-1:1")
		})
	}
}

// An earlier version stored the phase without a digest. It applies to the item's current acknowledgement.
func TestAcknowledgement_WithoutDigestKeepsItsPhase(t *testing.T) {
	t.Parallel()
	w := reminderWorld("team")
	w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
	checkSent(t, w.runDay(t, 12, func(s *v1alpha1.WorkItemSpec) {
		due(40)(s)
		s.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1}
	}))
	w.item.Status.AcknowledgementDigest = ""
	checkSent(t, w.runDay(t, 40, retitled), "team: Overdue:1")
	checkSent(t, w.runDay(t, 41, retitled), "team: Repeated-1:1")
}

// A pending escalation is suppressed until the acknowledgement ends.
func TestAcknowledgement_SuppressesPendingEscalation(t *testing.T) {
	t.Parallel()
	w := reminderWorld("team")
	w.item.Spec.Reminders = nil
	w.item.Spec.Escalations = []v1alpha1.EscalationStep{{After: metav1.Duration{Duration: time.Hour}, Notify: targets("team")}}
	checkSent(t, w.runDay(t, 40, due(40)), "team: Overdue:1")
	w.isDown = true
	checkSent(t, w.runDay(t, 41, retitled))
	checkSent(t, w.runDay(t, 41, acknowledged(v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: stampOf(minute(43 * day))})))
	w.isDown = false
	checkSent(t, w.runDay(t, 42, retitled))
	checkSent(t, w.runDay(t, 43, retitled), "team: Escalated-1:1")
}

// Each open incident is acknowledged once. Resolved incidents are not.
func TestAcknowledged_SentOncePerOpenIncident(t *testing.T) {
	t.Parallel()
	ack := acknowledged(v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOpen})
	w := remindedWorld(t, pager)
	checkSent(t, w.runDay(t, 13, ack), pager+": Acknowledged-1:1")
	checkSent(t, w.runDay(t, 14, retitled))

	w = remindedWorld(t, pager)
	checkSent(t, w.runDay(t, 13, due(90)), pager+": Cleared-1:1")
	checkSent(t, w.runDay(t, 14, due(40)))
	checkSent(t, w.runDay(t, 15, ack))
}

// An acknowledgement applies to one due time. If that moves, reminders are sent for the new one.
func TestAcknowledgement_LapsesWhenDueTimeMoves(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, "team")
	checkSent(t, w.runDay(t, 13, func(s *v1alpha1.WorkItemSpec) {
		s.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOpen, DueTime: s.DueTime}
	}))
	checkSent(t, w.runDay(t, 39, retitled))
	checkSent(t, w.runDay(t, 39, due(200)))
	checkSent(t, w.runDay(t, 170, retitled), "team: Reminder-43200:1")
}

// An unacknowledged incident keeps alerting, so it needs no repeats. Once an acknowledgement has ended, a repeat must
// alert again, whether or not the provider gets Cleared notifications.
func TestRepeated_OpensIncidentAfterAcknowledgementEnds(t *testing.T) {
	t.Parallel()
	for name, hearing := range map[string]intent.Capabilities{"hears of the end": pagerCapabilities, "does not": neverResolvedIncident} {
		w := reminderWorld(pager)
		w.capabilities[pager] = hearing
		w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
		checkSent(t, w.runDay(t, 40, due(40)), pager+": Overdue:1")
		checkSent(t, w.runDay(t, 41, retitled))
		checkSent(t, w.runDay(t, 42, func(s *v1alpha1.WorkItemSpec) {
			s.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: stampOf(minute(44 * day))}
		}), pager+": Acknowledged-1:1")
		checkSent(t, w.runDay(t, 43, retitled))
		checkSent(t, w.runDay(t, 44, retitled), pager+": Repeated-1:1")
		if checkSent(t, w.runDay(t, 45, retitled)); t.Failed() {
			t.Fatalf("for a pager that %s", name)
		}
	}
}

// If no incident is open or pending, the repeat opens one.
func TestRepeated_OpensIncidentIfNoneWasDelivered(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		transition v1alpha1.Transition
		phase      v1alpha1.NotificationPhase
		reason     string
		want       int
	}{
		"it rings":                             {v1alpha1.TransitionOverdue, v1alpha1.NotificationSent, "", 0},
		"it is going to ring":                  {v1alpha1.TransitionOverdue, v1alpha1.NotificationPending, "", 0},
		"a person decides whether it rings":    {v1alpha1.TransitionOverdue, v1alpha1.NotificationHeld, v1alpha1.ReasonAmbiguousOutcome, 0},
		"a person decided that it need not":    {v1alpha1.TransitionOverdue, v1alpha1.NotificationSuperseded, v1alpha1.ReasonAbandoned, 0},
		"it is told after all":                 {v1alpha1.TransitionOverdue, v1alpha1.NotificationSuperseded, v1alpha1.ReasonNoLongerNotified, 0},
		"the pager was away for a whole day":   {v1alpha1.TransitionOverdue, v1alpha1.NotificationDeadLettered, v1alpha1.ReasonDeadlineExceeded, 1},
		"an attempt that may not have arrived": {v1alpha1.TransitionOverdue, v1alpha1.NotificationSuperseded, v1alpha1.ReasonGivenUp, 1},
		"the step was deleted before it rang":  {v1alpha1.TransitionEscalated, v1alpha1.NotificationSuperseded, v1alpha1.ReasonNoLongerNotified, 1},
		"it rang for a reminder alone":         {v1alpha1.TransitionReminder, v1alpha1.NotificationSent, "", 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := reminderWorld(pager)
			w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
			checkSent(t, w.runDay(t, 40, due(40)), pager+": Overdue:1")
			in := &w.item.Status.Notifications[0]
			in.Transition, in.Phase, in.Reason = tc.transition, tc.phase, tc.reason
			w.now = minute(41 * day)
			if fired := w.decide().Fired; len(fired) != tc.want {
				t.Errorf("%d repetitions, want %d: %+v", len(fired), tc.want, fired)
			}
		})
	}
}
