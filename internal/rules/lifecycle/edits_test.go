// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const boss = "boss"

// stepOn returns a step that fires on day n for an item that is due on day 40.
func stepOn(n int, providers ...string) v1alpha1.EscalationStep {
	return v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: time.Duration(n-40) * 24 * time.Hour}, Notify: targets(providers...)}
}

func setSteps(steps ...v1alpha1.EscalationStep) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.Escalations = steps }
}

// escalatingWorld returns a world whose item notified the team on day 40.
func escalatingWorld(t *testing.T, steps ...v1alpha1.EscalationStep) *world {
	t.Helper()
	w := notifiedWorld(t, setSteps(steps...), team)
	w.providers[boss], w.providers[pager] = true, true
	return w
}

func TestRemovedStep_DoesNotSendRepeatsToTheNextStep(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, boss), stepOn(50, pager))
	checkSent(t, w.runDay(t, 41, repeatDaily), "boss: Escalated-1:1")
	checkSent(t, w.runDay(t, 42, setSteps(stepOn(50, pager))), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 50, retitled), "pager: Escalated-1:1")
	checkSent(t, w.runDay(t, 51, retitled), "pager: Repeated-2:1")
}

func TestEditedSteps_FireOnceAtTheirOwnTime(t *testing.T) {
	t.Parallel()
	type steps = []v1alpha1.EscalationStep
	first, second, last := stepOn(42, boss), stepOn(44, pager), stepOn(50, boss)
	for name, tc := range map[string]struct {
		edited steps
		want   []string
	}{
		"first removed":             {steps{second, last}, []string{"50 boss: Escalated-2:1"}},
		"all fired ones removed":    {steps{last}, []string{"50 boss: Escalated-2:1"}},
		"inserted first":            {steps{stepOn(41, team), first, second, last}, []string{"46 team: Escalated-1:1", "50 boss: Escalated-4:1"}},
		"inserted in the past":      {steps{first, stepOn(43, boss), second}, []string{"46 boss: Escalated-2:1"}},
		"fired one moved earlier":   {steps{stepOn(41, pager), first}, nil},
		"fired one postponed":       {steps{second, stepOn(48, boss), last}, []string{"48 boss: Escalated-2:1", "50 boss: Escalated-3:1"}},
		"postponed within the past": {steps{stepOn(43, boss), stepOn(45, pager)}, nil},
		"retimed behind a new one":  {steps{stepOn(41, team), first, stepOn(45, pager)}, []string{"46 team: Escalated-1:1"}},
		"different free numbers":    {steps{stepOn(48, boss, team)}, []string{"48 boss: Escalated-2:1", "48 team: Escalated-1:1"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := escalatingWorld(t, first, second, last)
			checkSent(t, w.runDay(t, 42, retitled), "boss: Escalated-1:1")
			checkSent(t, w.runDay(t, 44, retitled), "pager: Escalated-2:1")
			var got []string
			for n := 46; n < 53; n++ {
				for _, sent := range w.runDay(t, n, setSteps(tc.edited...)) {
					got = append(got, fmt.Sprint(n, " ", sent))
				}
			}
			checkSent(t, got, tc.want...)
		})
	}
}

func TestRemovedStep_IsNotRevivedByTheNextStep(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, boss), stepOn(50, boss))
	w.isDown = true
	checkSent(t, w.runDay(t, 41, retitled))
	checkSent(t, w.runDay(t, 42, setSteps(stepOn(50, boss))))
	w.isDown = false
	checkSent(t, w.runDay(t, 43, retitled))
	if next := lifecycle.NextNotification(w.item, nil, w.now); !next.At.Equal(minute(50 * day)) {
		t.Errorf("the forecast is %+v, want the step on day 50", next)
	}
	checkSent(t, w.runDay(t, 50, retitled), "boss: Escalated-2:1")
}

func TestStepThatBecomesDueDuringAnOutage_FiresAlthoughAnEarlierOneWasRemoved(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, boss), stepOn(50, boss))
	checkSent(t, w.runDay(t, 41, retitled), "boss: Escalated-1:1")
	checkSent(t, w.runDay(t, 51, setSteps(stepOn(50, boss))), "boss: Escalated-2:1")
	checkSent(t, w.runDay(t, 52, retitled))
}

func TestUnconfirmedStep_IsNotRepeatedWhenItIsRetimedWithinThePast(t *testing.T) {
	t.Parallel()
	for phase, want := range map[v1alpha1.OutboxPhase][]string{v1alpha1.OutboxHeld: nil, v1alpha1.OutboxPending: {"boss: Escalated-1:1"}} {
		w := escalatingWorld(t, stepOn(41, boss))
		w.isDown = true
		checkSent(t, w.runDay(t, 41, retitled))
		if phase == v1alpha1.OutboxHeld {
			w.finishAll(phase)
		}
		checkSent(t, w.runDay(t, 42, retitled))
		w.isDown = false
		checkSent(t, w.runDay(t, 44, setSteps(stepOn(43, boss))), want...)
	}
}

func TestStepThatReplacedAnEarlierOne_IsNotRepeatedWhenItIsRetimedWithinThePast(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, boss), stepOn(42, boss))
	w.runDay(t, 43, retitled)
	first := &w.item.Status.Notifications[slices.IndexFunc(w.item.Status.Notifications, func(in v1alpha1.Intent) bool { return in.EscalationLevel == 1 })]
	first.Phase, first.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonOutdated
	checkSent(t, w.runDay(t, 45, setSteps(stepOn(41, boss), stepOn(44, boss))))
}

func TestStatusWithoutObservedEscalations_IsNotRewritten(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, boss), stepOn(50, boss))
	checkSent(t, w.runDay(t, 41, retitled), "boss: Escalated-1:1")
	w.item.Status.ObservedEscalations = nil
	if d := w.decide(); lifecycle.NextStatus(w.facts(d), d).ShouldWrite {
		t.Error("the status is written only to add the field")
	}
	checkSent(t, w.runDay(t, 50, retitled), "boss: Escalated-2:1")
}

func TestNinthStep_IsSentAsARepeat(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t)
	for n := 1; n <= 8; n++ {
		checkSent(t, w.runDay(t, 39+2*n, setSteps(stepOn(40+2*n, boss))))
		checkSent(t, w.runDay(t, 40+2*n, retitled), fmt.Sprintf("boss: Escalated-%d:1", n))
	}
	checkSent(t, w.runDay(t, 59, setSteps(stepOn(60, boss))))
	checkSent(t, w.runDay(t, 60, retitled), "boss: Repeated-1:1")
	checkSent(t, w.runDay(t, 61, retitled))
}

func TestFiredStep_IsNotRepeatedWhenTheDueTimeMovesWithinThePast(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	setSteps(stepOn(45, team))(&w.item.Spec)
	checkSent(t, w.runDay(t, 50, due(40)), "team: Escalated-1:1", "team: Overdue:1")
	checkSent(t, w.runDay(t, 51, due(49)))
	checkSent(t, w.runDay(t, 60, retitled))
}

// Intents record whole seconds.
func TestStepsWithinOneSecond_FireOnceEach(t *testing.T) {
	t.Parallel()
	w := newWorld(item().Due(noon).Escalate(200*time.Millisecond, boss).Escalate(600*time.Millisecond, boss).Obj())
	for _, want := range []int{1, 2, 3, 3, 3} {
		w.item.Generation++
		w.reconcile(t)
		if len(w.item.Status.Notifications) != want {
			t.Fatalf("at %s: %v, want %d notifications", w.now, describeIntents(w.item.Status), want)
		}
		w.now = w.now.Add(400 * time.Millisecond)
	}
	if d := lifecycle.Evaluate(w.item, nil, noon.Add(-time.Minute)); d.IsUrgent(w.item) {
		t.Errorf("a clock that is behind decides %+v", d)
	}
}

func TestWaitingReminder_SurvivesAnEdit(t *testing.T) {
	t.Parallel()
	t.Run("corrected provider name", func(t *testing.T) {
		t.Parallel()
		w := upcomingWorld(team)
		w.providers[boss], w.item.Spec.Notify = true, targets(team, "bos")
		checkSent(t, w.runDay(t, 12, due(40)), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 13, func(s *v1alpha1.WorkItemSpec) { s.Notify = targets(team, boss) }), "boss: Reminder-43200:1")
		checkSent(t, w.runDay(t, 14, retitled))
	})
	t.Run("provider name corrected after a restore", func(t *testing.T) {
		t.Parallel()
		w := upcomingWorld(team)
		w.item.Spec.Notify = targets("taem")
		checkSent(t, w.runDay(t, 12, due(40)))
		w.restore(t, "restored")
		checkSent(t, w.runDay(t, 13, func(s *v1alpha1.WorkItemSpec) { s.Notify = targets(team) }), "team: Reminder-43200:1")
	})
	t.Run("longer lead time", func(t *testing.T) {
		t.Parallel()
		w := upcomingWorld(team)
		w.isDown = true
		checkSent(t, w.runDay(t, 12, due(40)))
		w.isDown = false
		checkSent(t, w.runDay(t, 13, func(s *v1alpha1.WorkItemSpec) { s.Reminders[0].Before = "31d" }), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 14, func(s *v1alpha1.WorkItemSpec) { s.Reminders[0].Before = "30d" }))
	})
}

func TestStepsEditedDuringAnAcknowledgement_AreSentAtItsEnd(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, team), stepOn(43, boss), stepOn(44, boss))
	checkSent(t, w.runDay(t, 41, retitled), "team: Escalated-1:1")
	checkSent(t, w.runDay(t, 42, acknowledgeUntil(46)))
	checkSent(t, w.runDay(t, 45, setSteps(stepOn(43, boss), stepOn(44, boss))))
	checkSent(t, w.runDay(t, 46, retitled), "boss: Escalated-1:1", "boss: Escalated-2:1", "team: Repeated-1:1")
}

// The attempt may not have arrived, so it needs its retry. It may have, so the retry needs the same key.
func TestRetimedReminder_IsRetriedWithItsKey(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.isDown = true
	checkSent(t, w.runDay(t, 12, due(40)))
	w.recordAmbiguous(team)
	w.isDown = false
	checkSent(t, w.runDay(t, 13, func(s *v1alpha1.WorkItemSpec) { s.Reminders[0].Before = "31d" }), "team: Reminder-43200:1")
	checkSent(t, w.runDay(t, 14, retitled))
}

func TestLengthenedReminder_IsRepeatedLikeAnyOther(t *testing.T) {
	t.Parallel()
	lengthen := func(s *v1alpha1.WorkItemSpec) { s.Reminders[0].Before = "31d" }
	remindedWorld := func(t *testing.T) *world {
		t.Helper()
		w := upcomingWorld(team)
		w.capabilities[team] = routingCapabilities
		w.item.Spec.Assignee = "ada"
		checkSent(t, w.runDay(t, 12, due(40)), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 13, lengthen))
		return w
	}
	t.Run("after a snooze", func(t *testing.T) {
		t.Parallel()
		w := remindedWorld(t)
		checkSent(t, w.runDay(t, 14, func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = metaTime(minute(16 * day)) }))
		checkSent(t, w.runDay(t, 16, retitled), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 17, retitled))
	})
	t.Run("not at every edit after a failure", func(t *testing.T) {
		t.Parallel()
		w := remindedWorld(t)
		checkSent(t, w.runDay(t, 14, func(s *v1alpha1.WorkItemSpec) {
			s.SnoozedUntil = metaTime(minute(16 * day))
			s.LastAction = &v1alpha1.LastAction{Until: s.SnoozedUntil, DueTime: s.DueTime}
		}))
		w.isDown = true
		checkSent(t, w.runDay(t, 16, retitled))
		w.finishAll(v1alpha1.OutboxHeld)
		w.runUntilIdle(t)
		w.isDown = false
		checkSent(t, w.runDay(t, 17, retitled))
	})
	t.Run("for a new recipient", func(t *testing.T) {
		t.Parallel()
		w := remindedWorld(t)
		checkSent(t, w.runDay(t, 14, assignTo("bob")), "team: Reminder-43200:1")
		checkSent(t, w.runDay(t, 15, retitled))
	})
}

func TestWaitingReminder_IsSentOnlyIfTheEditedListNeedsIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		reminders []v1alpha1.Reminder
		want      []string
	}{
		"longer lead time": {[]v1alpha1.Reminder{{Before: "30d"}, {Before: "2d"}}, []string{"team: Reminder-1440:1"}},
		"removed":          {[]v1alpha1.Reminder{{Before: "30d"}}, nil},
		"all removed":      {nil, nil},
		"still ahead":      {[]v1alpha1.Reminder{{Before: "30d"}, {Before: "1h"}}, nil},
		"another provider": {[]v1alpha1.Reminder{{Before: "30d"}, {Before: "2d", Notify: targets("missing")}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := upcomingWorld(team)
			checkSent(t, w.runDay(t, 12, due(40)), "team: Reminder-43200:1")
			w.isDown = true
			checkSent(t, w.runDay(t, 39, retitled))
			w.recordAmbiguous(team)
			w.isDown = false
			checkSent(t, w.runDay(t, 39, func(s *v1alpha1.WorkItemSpec) { s.Reminders = c.reminders }), c.want...)
		})
	}
}

func TestProviderThatReturnsAfterAnAcknowledgement_AlertsAgain(t *testing.T) {
	t.Parallel()
	notify := func(names ...string) func(*v1alpha1.WorkItemSpec) {
		return func(s *v1alpha1.WorkItemSpec) { s.Notify = targets(names...) }
	}
	for name, c := range map[string]struct{ add, remove func(*v1alpha1.WorkItemSpec) }{
		"in notify": {notify(team, pager), notify(team)},
		"in a step": {setSteps(stepOn(41, pager)), setSteps()},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := escalatingWorld(t)
			w.runDay(t, 41, c.add)
			checkSent(t, w.runDay(t, 42, acknowledgeUntil(44)), "pager: Acknowledged-1:1")
			checkSent(t, w.runDay(t, 43, c.remove))
			checkSent(t, w.runDay(t, 44, retitled), "team: Repeated-1:1")
			checkSent(t, w.runDay(t, 45, c.add), "pager: Cleared-1:1", "pager: Repeated-2:1")
			checkSent(t, w.runDay(t, 46, retitled))
		})
	}
}

func TestProviderThatReturnsAfterAReassignment_NotifiesTheNewAssignee(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, assignTo("ada"), team)
	w.capabilities[team] = routingCapabilities
	checkSent(t, w.runDay(t, 41, func(s *v1alpha1.WorkItemSpec) { s.Notify = targets("taem") }))
	checkSent(t, w.runDay(t, 42, assignTo("bob")))
	checkSent(t, w.runDay(t, 43, func(s *v1alpha1.WorkItemSpec) { s.Notify = targets(team) }), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 44, retitled))
}

func TestProviderThatMovesToNotifyAfterAReassignment_SendsOneMessage(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, boss))
	w.capabilities[boss] = routingCapabilities
	checkSent(t, w.runDay(t, 41, retitled), "boss: Escalated-1:1")
	checkSent(t, w.runDay(t, 42, setSteps()))
	checkSent(t, w.runDay(t, 43, assignTo("bob")))
	checkSent(t, w.runDay(t, 44, func(s *v1alpha1.WorkItemSpec) { s.Notify = targets(team, boss) }), "boss: Overdue:1")
}

func TestEdit_DoesNotRepeatToAProviderThatNoLongerOpensIncidents(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	checkSent(t, w.runDay(t, 42, acknowledgeUntil(44)), "pager: Acknowledged-1:1")
	w.capabilities = nil
	checkSent(t, w.runDay(t, 44, retitled), "pager: Repeated-1:1")
	checkSent(t, w.runDay(t, 45, retitled))
}

func TestNewStep_IsSentAlthoughARemovedOneWasGivenUp(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(42, boss))
	w.isDown = true
	checkSent(t, w.runDay(t, 42, retitled))
	w.recordAmbiguous(boss)
	checkSent(t, w.runDay(t, 43, setSteps()))
	w.isDown = false
	checkSent(t, w.runDay(t, 44, setSteps(stepOn(41, boss))), "boss: Escalated-2:1")
	checkSent(t, w.runDay(t, 45, retitled))
}

func TestStepAddedAfterARestore_IsSent(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t, stepOn(41, team), stepOn(42, boss))
	checkSent(t, w.runDay(t, 42, retitled), "boss: Escalated-2:1", "team: Escalated-1:1")
	w.item.UID, w.item.Generation = "restored", 1
	clear(w.outboxes)
	checkSent(t, w.runDay(t, 44, setSteps(stepOn(42, boss), stepOn(43, boss))), "boss: Escalated-3:1")
	checkSent(t, w.runDay(t, 45, retitled))
}
