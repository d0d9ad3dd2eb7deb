// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// acknowledged returns a spec change that sets an acknowledgement.
func acknowledged(ack v1alpha1.Acknowledgement) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.Acknowledgement = &ack }
}

func TestAcknowledgement_AppliesToItsOccurrenceAndPhase(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		ack     v1alpha1.Acknowledgement
		applies bool
	}{
		"this occurrence":     {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue}, true},
		"this item":           {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, UID: "5d0c3a52"}, true},
		"without a phase":     {v1alpha1.Acknowledgement{Occurrence: 1}, true},
		"the next occurrence": {v1alpha1.Acknowledgement{Occurrence: 2, Phase: v1alpha1.PhaseOverdue}, false},
		"before the due time": {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOpen}, false},
		"another item":        {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, UID: "c0ffee"}, false},
		"expired":             {v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: metaTime(minute(41 * day))}, false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := upcomingWorld("team")
			w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
			checkSent(t, w.runDay(t, 40, due(40)), "team: Overdue:1")
			var want []string
			if !c.applies {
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
	w := upcomingWorld("team")
	w.item.Spec.RepeatEvery = "1d"
	checkSent(t, w.runDay(t, 9, due(40)))
	checkSent(t, w.runDay(t, 12, ack("ada", 1)))
	checkSent(t, w.runDay(t, 40, retitled), "team: Overdue:1")
	checkSent(t, w.runDay(t, 41, retitled), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 42, ack("bob", 1)))
	checkSent(t, w.runDay(t, 43, ack("cy", 1)))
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
			w := upcomingWorld("team")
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
	w := upcomingWorld("team")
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
	w := upcomingWorld("team")
	w.item.Spec.Reminders = nil
	w.item.Spec.Escalations = []v1alpha1.EscalationStep{{After: v1alpha1.Duration{Duration: time.Hour}, Notify: targets("team")}}
	checkSent(t, w.runDay(t, 40, due(40)), "team: Overdue:1")
	w.isDown = true
	checkSent(t, w.runDay(t, 41, retitled))
	checkSent(t, w.runDay(t, 41, acknowledged(v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: metaTime(minute(43 * day))})))
	w.isDown = false
	checkSent(t, w.runDay(t, 42, retitled))
	checkSent(t, w.runDay(t, 43, retitled), "team: Escalated-1:1")
}

// The dispatcher supersedes a deferred step if a later one was delivered, so that step cannot end the silence.
func TestAcknowledgement_EndRepeatsIfTheDeferredStepIsOutdated(t *testing.T) {
	t.Parallel()
	w := upcomingWorld("team")
	step := v1alpha1.EscalationStep{Notify: targets("team")}
	w.item.Spec.Escalations = []v1alpha1.EscalationStep{step, step}
	w.runDay(t, 40, due(40))
	w.runDay(t, 41, acknowledged(v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: metaTime(minute(43 * day))}))
	first := &w.item.Status.Notifications[1]
	first.Phase, first.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonLapsed
	if fired := lifecycle.Evaluate(w.item, nil, minute(43*day)).Fired; len(fired) != 1 || fired[0].Cause != v1alpha1.RepeatAcknowledgementEnded {
		t.Errorf("fired %+v, want a repeat", fired)
	}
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
	checkSent(t, w.runDay(t, 14, due(40)), pager+": Reminder-43200:1")
	checkSent(t, w.runDay(t, 15, ack), pager+": Acknowledged-1:1")
}

// An acknowledgement applies to one due time. If that moves, reminders are sent for the new one.
func TestAcknowledged_SentAgainAfterAnAmbiguousAttempt(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	checkSent(t, w.runDay(t, 41, acknowledgeUntil(99)), pager+": Acknowledged-1:1")
	w.item.Status.Conditions = nil // The acknowledgement ended during the attempt, and a user has renewed it.
	first := &w.item.Status.Notifications[1]
	first.Phase, first.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonGivenUp
	delete(w.outboxes, first.OutboxName)
	checkSent(t, w.runDay(t, 42, retitled), pager+": Acknowledged-2:1")
}

func TestAcknowledgement_EndsWhenDueTimeMoves(t *testing.T) {
	t.Parallel()
	w := remindedWorld(t, "team")
	checkSent(t, w.runDay(t, 13, func(s *v1alpha1.WorkItemSpec) {
		s.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOpen, DueTime: s.DueTime}
	}))
	checkSent(t, w.runDay(t, 39, retitled))
	checkSent(t, w.runDay(t, 39, due(200)))
	checkSent(t, w.runDay(t, 170, retitled), "team: Reminder-43200:1")
}

func acknowledgeWithoutEnd(s *v1alpha1.WorkItemSpec) {
	s.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
}

func TestAcknowledgement_WithoutUntilEndsADayAfterItWasSeen(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*v1alpha1.Acknowledgement){
		"with a phase":     func(*v1alpha1.Acknowledgement) {},
		"without a phase":  func(ack *v1alpha1.Acknowledgement) { ack.Phase = "" },
		"with a late time": func(ack *v1alpha1.Acknowledgement) { ack.Time = metaTime(minute(400 * day)) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := notifiedWorld(t, func(*v1alpha1.WorkItemSpec) {}, team)
			checkSent(t, w.runDay(t, 45, func(s *v1alpha1.WorkItemSpec) {
				acknowledgeWithoutEnd(s)
				change(s.Acknowledgement)
			}))
			if got := w.decide(); !got.IsAcknowledged || !got.NextCheck.Equal(minute(46*day)) {
				t.Errorf("got %+v, want an acknowledgement until day 46", got)
			}
			checkSent(t, w.runDay(t, 46, retitled), "team: Repeated-1:1")
			checkSent(t, w.runDay(t, 50, retitled))
			if w.decide().IsAcknowledged {
				t.Error("the acknowledgement has begun again, want it to stay ended")
			}
		})
	}
}

func TestAcknowledgement_StoredWithoutUntilStays(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, repeatDaily, team)
	w.runDay(t, 40, acknowledgeWithoutEnd)
	w.item.Status.AcknowledgementEnd = nil // The formats up to bccaab6f lack it.
	checkSent(t, w.runDay(t, 41, retitled))
	checkSent(t, w.runDay(t, 100, retitled))

	checkSent(t, w.runDay(t, 101, func(s *v1alpha1.WorkItemSpec) { s.Acknowledgement.By = "bob" }))
	checkSent(t, w.runDay(t, 102, retitled), "team: Repeated-1:1")
}
