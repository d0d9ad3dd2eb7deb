// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// After ten days of downtime, one repeat is sent.
func TestRepeated_MissedRepeatsAreCombined(t *testing.T) {
	t.Parallel()
	w := upcomingWorld("team")
	w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
	checkSent(t, w.runDay(t, 40, due(40)), "team: Overdue:1")
	checkSent(t, w.runDay(t, 50, retitled), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 50, retitled))
	checkSent(t, w.runDay(t, 51, retitled), "team: Repeated-2:1")
}

// An unacknowledged incident keeps alerting, so it needs no repeats. Once an acknowledgement has ended, a repeat must
// alert again, whether or not the provider gets Cleared notifications.
func TestRepeated_OpensIncidentAfterAcknowledgementEnds(t *testing.T) {
	t.Parallel()
	for name, capabilities := range map[string]intent.Capabilities{"gets Cleared": pagerCapabilities, "does not get Cleared": neverResolvedIncident} {
		w := upcomingWorld(pager)
		w.capabilities[pager] = capabilities
		w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
		checkSent(t, w.runDay(t, 40, due(40)), pager+": Overdue:1")
		checkSent(t, w.runDay(t, 41, retitled))
		checkSent(t, w.runDay(t, 42, func(s *v1alpha1.WorkItemSpec) {
			s.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: metaTime(minute(44 * day))}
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
		"incident is open":                       {v1alpha1.TransitionOverdue, v1alpha1.NotificationSent, "", 0},
		"incident is pending":                    {v1alpha1.TransitionOverdue, v1alpha1.NotificationPending, "", 0},
		"incident is held for a manual decision": {v1alpha1.TransitionOverdue, v1alpha1.NotificationHeld, v1alpha1.ReasonAmbiguousOutcome, 0},
		"incident was abandoned":                 {v1alpha1.TransitionOverdue, v1alpha1.NotificationSuperseded, v1alpha1.ReasonAbandoned, 0},
		"incident will be revived":               {v1alpha1.TransitionOverdue, v1alpha1.NotificationSuperseded, v1alpha1.ReasonNoLongerNotified, 0},
		"incident was dead-lettered":             {v1alpha1.TransitionOverdue, v1alpha1.NotificationDeadLettered, v1alpha1.ReasonDeadlineExceeded, 1},
		"incident may not have been delivered":   {v1alpha1.TransitionOverdue, v1alpha1.NotificationSuperseded, v1alpha1.ReasonGivenUp, 1},
		"step was deleted before delivery":       {v1alpha1.TransitionEscalated, v1alpha1.NotificationSuperseded, v1alpha1.ReasonNoLongerNotified, 1},
		"only a reminder opened an incident":     {v1alpha1.TransitionReminder, v1alpha1.NotificationSent, "", 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := upcomingWorld(pager)
			w.item.Spec.Reminders, w.item.Spec.RepeatEvery = nil, "1d"
			checkSent(t, w.runDay(t, 40, due(40)), pager+": Overdue:1")
			in := &w.item.Status.Notifications[0]
			in.Transition, in.Phase, in.Reason = tc.transition, tc.phase, tc.reason
			w.now = minute(41 * day)
			if fired := w.decide().Fired; len(fired) != tc.want {
				t.Errorf("%d repeats, want %d: %+v", len(fired), tc.want, fired)
			}
		})
	}
}
