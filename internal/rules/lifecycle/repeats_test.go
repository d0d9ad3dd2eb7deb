// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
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

// notifiedWorld returns a world whose item has no reminders and became overdue on day 40.
func notifiedWorld(t *testing.T, change func(*v1alpha1.WorkItemSpec), providers ...string) *world {
	t.Helper()
	w := upcomingWorld(team)
	w.item.Spec.Notify = targets(providers...)
	for _, name := range providers {
		w.providers[name] = true
	}
	w.item.Spec.Reminders = nil
	change(&w.item.Spec)
	if sent := w.runDay(t, 40, due(40)); len(sent) != len(providers) {
		t.Fatalf("the overdue item notified %v, want %v", sent, providers)
	}
	return w
}

func repeatDaily(s *v1alpha1.WorkItemSpec) { s.RepeatEvery = "1d" }

// acknowledgeUntil acknowledges the first occurrence until a day.
func acknowledgeUntil(d int) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) {
		s.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: metaTime(minute(d * day))}
	}
}

func completeItem(s *v1alpha1.WorkItemSpec) { s.State = v1alpha1.StateCompleted }

// lastTrigger returns the latest notification that is not a follow-up.
func (w *world) lastTrigger() (last *v1alpha1.Intent) {
	for i := range w.item.Status.Notifications {
		if in := &w.item.Status.Notifications[i]; !intent.IsFollowUp(in.Transition) {
			last = in
		}
	}
	return last
}

// A user may have resolved the incident in the service, so each repeat triggers it again.
func TestRepeated_TriggersTheSameIncident(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, repeatDaily, pager)
	key := w.lastTrigger().IdempotencyKey
	for d := 41; d < 50; d++ {
		if sent := w.runDay(t, d, retitled); len(sent) != 1 || intent.IncidentKey(w.lastTrigger()) != key {
			t.Fatalf("day %d: sent %v for the incident %s, want one repeat for %s", d, sent, intent.IncidentKey(w.lastTrigger()), key)
		}
	}
	checkSent(t, w.runDay(t, 50, completeItem), pager+": Cleared-1:1")
}

// An acknowledged incident alerts no one, so the repeat opens a new one. The old one is resolved unless onEnd is Ignore.
func TestRepeated_ReplacesAcknowledgedIncident(t *testing.T) {
	t.Parallel()
	for _, capabilities := range []intent.Capabilities{pagerCapabilities, neverResolvedIncident} {
		w := notifiedWorld(t, repeatDaily, pager)
		w.capabilities[pager] = capabilities
		checkSent(t, w.runDay(t, 42, acknowledgeUntil(44)), pager+": Acknowledged-1:1")
		checkSent(t, w.runDay(t, 43, retitled))
		want := []string{pager + ": Repeated-1:1"}
		if capabilities.SendsResolved {
			want = []string{pager + ": Cleared-1:1", pager + ": Repeated-1:1"}
		}
		checkSent(t, w.runDay(t, 44, retitled), want...)
		key := w.lastTrigger().IdempotencyKey
		checkSent(t, w.runDay(t, 45, retitled), pager+": Repeated-2:1")
		if got := intent.IncidentKey(w.lastTrigger()); got != key {
			t.Errorf("the next repeat triggers %s, want the new incident %s", got, key)
		}
	}
}

func TestRepeated_KeepsAcknowledgedIncidentUntilItsReplacementIsSent(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	checkSent(t, w.runDay(t, 41, acknowledgeUntil(42)), pager+": Acknowledged-1:1")
	w.isDown = true
	checkSent(t, w.runDay(t, 42, retitled))
	for _, in := range w.item.Status.Notifications {
		if in.Transition == v1alpha1.TransitionCleared {
			t.Fatalf("%s is recorded before the new incident is open", in.OutboxName)
		}
	}
	w.isDown = false
	checkSent(t, w.runDay(t, 43, retitled), pager+": Cleared-1:1", pager+": Repeated-1:1")
}

// Without pruning, each acknowledged repeat would leave three entries.
func TestRepeated_StatusStaysBoundedWithIncidents(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, repeatDaily, pager)
	for d := 41; d < 240; d += 4 {
		w.runDay(t, d, acknowledgeUntil(d+1))
		for later := 1; later < 4; later++ {
			w.runDay(t, d+later, retitled)
		}
		if n := len(w.item.Status.Notifications); n > 10 || len(w.incidents) != 1 {
			t.Fatalf("day %d: %d entries and %d open incidents, want at most 10 and 1", d, n, len(w.incidents))
		}
	}
}

func TestAcknowledgementEnd_NotifiesOnce(t *testing.T) {
	t.Parallel()
	escalate := func(s *v1alpha1.WorkItemSpec) {
		s.RepeatEvery = "1d"
		s.Escalations = []v1alpha1.EscalationStep{{After: v1alpha1.Duration{Duration: 48 * time.Hour}, Notify: targets(team)}}
	}
	remove := func(s *v1alpha1.WorkItemSpec) { s.Acknowledgement = nil }
	cases := map[string]struct {
		spec, end func(*v1alpha1.WorkItemSpec)
		until     int
		want      string
	}{
		"it expires":        {retitled, retitled, 45, "team: Repeated-1:1"},
		"it is removed":     {retitled, remove, 99, "team: Repeated-1:1"},
		"a repeat is due":   {repeatDaily, retitled, 45, "team: Repeated-1:1"},
		"a step is due too": {escalate, retitled, 45, "team: Escalated-1:1"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := notifiedWorld(t, tc.spec, team)
			checkSent(t, w.runDay(t, 41, acknowledgeUntil(tc.until)))
			checkSent(t, w.runDay(t, 45, tc.end), tc.want)
			checkSent(t, w.runDay(t, 45, retitled))
		})
	}
}

func TestAcknowledgementEnd_NotifiesIfItExpiredUnobserved(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, team)
	checkSent(t, w.runDay(t, 45, acknowledgeUntil(42)), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 46, retitled))
}

// The acknowledgement ends while the dispatcher supersedes the deferred step. The step may have arrived, so it is not
// requeued.
func TestAcknowledgementEnd_RepeatsIfTheDeferredStepIsGivenUp(t *testing.T) {
	t.Parallel()
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("report", "ops").UID("u1").Due(now).Obj()
	item.Spec.Escalations = []v1alpha1.EscalationStep{{Notify: targets(team)}}
	commit := func(wantIntents int) {
		t.Helper()
		item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		if got := item.Status.Notifications; len(got) != wantIntents {
			t.Fatalf("intents = %+v, want %d", got, wantIntents)
		}
	}
	commit(1)
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	commit(1)
	item.Spec.Acknowledgement = nil
	commit(1)
	step := &item.Status.Notifications[0]
	step.Phase, step.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonGivenUp
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue, Until: item.Status.RepeatTime}
	commit(1) // An upgrade records an earlier expiry like this.
	item.Spec.Acknowledgement = nil
	commit(2)
	commit(2)
	if got := item.Status.Notifications[1].Cause; got != v1alpha1.RepeatAcknowledgementEnded {
		t.Errorf("the cause of the repeat is %q", got)
	}
}

// A repeat has overtaken the step, and may have opened its incident. Sending the step would then page no one.
func TestAcknowledgementEnd_RepeatsIfTheIncidentOfTheDeferredStepIsAcknowledged(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("report", "ops").Due(noon).Escalate(0, pager).Obj()
	item.Spec.RepeatEvery = "1h"
	f := lifecycle.Facts{Item: item, Now: noon, Providers: lifecycle.Providers{pager: pagerCapabilities}}
	commit := func() {
		item.Status = lifecycle.NextStatus(f, lifecycle.Evaluate(item, f.Providers, f.Now)).Status
	}
	commit()
	f.Now = noon.Add(time.Hour)
	commit()
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	commit()
	step, repeat, followUp := &item.Status.Notifications[0], &item.Status.Notifications[1], &item.Status.Notifications[2]
	step.Phase = v1alpha1.NotificationSuperseded
	repeat.Phase = v1alpha1.NotificationSuperseded
	repeat.Reason = v1alpha1.ReasonGivenUp
	followUp.Phase = v1alpha1.NotificationSent

	item.Spec.Acknowledgement = nil
	if d := lifecycle.Evaluate(item, f.Providers, f.Now); len(d.Fired) != 1 || d.Fired[0].Cause != v1alpha1.RepeatAcknowledgementEnded {
		t.Errorf("fired %+v, want a repeat for the end of the acknowledgement", d.Fired)
	}
}

func TestRemovedStep_CausesNoRepeatAfterAnAmbiguousAttempt(t *testing.T) {
	t.Parallel()
	w := escalatingWorld(t)
	checkSent(t, w.runDay(t, 41, repeatDaily), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 42, setSteps(stepOn(42, team))), "team: Escalated-1:1")
	step := &w.item.Status.Notifications[len(w.item.Status.Notifications)-1]
	step.Phase, step.Reason, w.item.Spec.Escalations = v1alpha1.NotificationSuperseded, v1alpha1.ReasonGivenUp, nil
	if d := lifecycle.Evaluate(w.item, nil, w.now); len(d.Fired) > 0 {
		t.Errorf("fired %+v, although no acknowledgement has ended", d.Fired)
	}
}

// What happened under an older version is not announced after the upgrade.
func TestUpgrade_AnnouncesNothing(t *testing.T) {
	t.Parallel()
	downgrade := func(w *world) {
		w.item.Status.UID, w.item.Status.Assignee, w.item.Status.Notifications[0].IncidentKey = "", "", ""
	}
	t.Run("expired acknowledgement", func(t *testing.T) {
		t.Parallel()
		w := notifiedWorld(t, retitled, team)
		checkSent(t, w.runDay(t, 41, acknowledgeUntil(42)))
		downgrade(w)
		checkSent(t, w.runDay(t, 45, retitled))
		checkSent(t, w.runDay(t, 46, retitled))
	})
	t.Run("skipped repeats", func(t *testing.T) {
		t.Parallel()
		w := notifiedWorld(t, repeatDaily, pager)
		downgrade(w)
		checkSent(t, w.runDay(t, 45, retitled))
		checkSent(t, w.runDay(t, 46, retitled), pager+": Repeated-1:1")
	})
	t.Run("unknown assignee", func(t *testing.T) {
		t.Parallel()
		w := notifiedWorld(t, assignTo("bob"), team)
		w.capabilities[team] = routingCapabilities
		downgrade(w)
		checkSent(t, w.runDay(t, 45, retitled))
	})
}

var routingCapabilities = intent.Capabilities{
	Routing: apiutil.Routing{Recipients: map[string]v1alpha1.Recipient{"ada": "#ada", "bob": "#bob", "rob": "#bob"}},
}

func assignTo(name string) func(*v1alpha1.WorkItemSpec) {
	return func(s *v1alpha1.WorkItemSpec) { s.Assignee = name }
}

func TestRepeated_NotAfterARestoredStatusIsAdopted(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	if fired := lifecycle.Evaluate(w.item, lifecycle.Providers{pager: {WasResolvedByDeletion: true}}, w.now).Fired; len(fired) > 0 {
		t.Errorf("fired %+v, want nothing", fired)
	}
}

func TestReassignment_NotifiesNewRecipientOnce(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, assignTo("ada"), team, pager)
	w.capabilities[team] = routingCapabilities
	checkSent(t, w.runDay(t, 41, assignTo(" Bob")), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 42, assignTo("bob")))
	checkSent(t, w.runDay(t, 43, assignTo("rob")))
	checkSent(t, w.runDay(t, 44, assignTo("")), "team: Repeated-2:1")
}

func TestReassignment_RecordsRepeatForMissingProvider(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, assignTo("ada"), team)
	w.item.Spec.Assignee = "bob"
	fired := lifecycle.Evaluate(w.item, lifecycle.Providers{team: {HasUnknownSettings: true}}, w.now).Fired
	if len(fired) != 1 || fired[0].Cause != v1alpha1.RepeatReassigned {
		t.Errorf("fired %+v, want a repeat for the reassignment", fired)
	}
}

// The dispatcher may drop the repeat, so it must not replace a notification that is needed.
func TestReassignment_LeavesPendingNotificationToMissingProvider(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, assignTo("ada"), team)
	w.item.Spec.Assignee, w.item.Status.Notifications[0].Phase = "bob", v1alpha1.NotificationRecorded
	if fired := lifecycle.Evaluate(w.item, lifecycle.Providers{team: {HasUnknownSettings: true}}, w.now).Fired; len(fired) > 0 {
		t.Errorf("fired %+v, want nothing", fired)
	}
}

func TestReassignment_EndsUnobservedAcknowledgement(t *testing.T) {
	t.Parallel()
	for name, miss := range map[string]func(*v1alpha1.WorkItem){
		"two edits": func(item *v1alpha1.WorkItem) { item.Generation++ },
		"a restore": func(item *v1alpha1.WorkItem) { item.UID = "restored" },
	} {
		w := notifiedWorld(t, assignTo("cy"), team)
		miss(w.item)
		w.item.Generation++
		w.item.Spec.Assignee = "bob"
		acknowledgeUntil(99)(&w.item.Spec)
		if d := lifecycle.Evaluate(w.item, nil, w.now); d.IsAcknowledged || len(d.Fired) != 1 {
			t.Errorf("%s: acknowledged is %t and %+v fired, want one repeat", name, d.IsAcknowledged, d.Fired)
		}
	}
}

func TestReassignment_EndsAcknowledgement(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, assignTo("bob"), team)
	w.capabilities[team] = routingCapabilities
	checkSent(t, w.runDay(t, 41, acknowledgeUntil(99)))
	checkSent(t, w.runDay(t, 42, assignTo("Ada"))) // She gave the acknowledgement.
	checkSent(t, w.runDay(t, 43, assignTo("bob")), "team: Repeated-1:1")
	checkSent(t, w.runDay(t, 44, assignTo("ada")), "team: Repeated-2:1")
	if intent.IsAcknowledged(w.item) {
		t.Error("the ended acknowledgement applies again")
	}
	checkSent(t, w.runDay(t, 45, func(s *v1alpha1.WorkItemSpec) { assignTo("bob")(s); acknowledgeUntil(98)(s) }))
	if !intent.IsAcknowledged(w.item) {
		t.Error("an acknowledgement from the same edit as the reassignment does not apply")
	}
}

func TestReassignment_IsDeliveredUnlessTheAssigneeAcknowledges(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		assignee  string
		meanwhile func(*v1alpha1.WorkItemSpec)
		want      []string
	}{
		"another user acknowledges": {"bob", retitled, []string{"team: Repeated-1:1"}},
		"a repeat waits too":        {"bob", repeatDaily, []string{"team: Repeated-1:1"}},
		"a step waits too":          {"bob", setSteps(stepOn(42, team)), []string{"team: Repeated-1:1"}},
		"the assignee acknowledges": {"Ada", retitled, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := notifiedWorld(t, retitled, team)
			w.capabilities[team], w.isDown = routingCapabilities, true
			checkSent(t, w.runDay(t, 41, assignTo(tc.assignee)))
			checkSent(t, w.runDay(t, 42, tc.meanwhile))
			checkSent(t, w.runDay(t, 43, acknowledgeUntil(99)))
			w.isDown = false
			checkSent(t, w.runDay(t, 44, retitled), tc.want...)
		})
	}
}

func TestAcknowledgementEnd_AlertsTheIncidentsOfEarlierSteps(t *testing.T) {
	t.Parallel()
	for stepDay, want := range map[int]string{41: "team: Repeated-1:1", 43: "team: Escalated-1:1"} {
		w := notifiedWorld(t, setSteps(stepOn(stepDay, team)), pager, boss)
		w.runDay(t, 41, retitled)
		checkSent(t, w.runDay(t, 42, acknowledgeUntil(44)), "pager: Acknowledged-1:1")
		checkSent(t, w.runDay(t, 44, retitled), "boss: Repeated-1:1", "pager: Cleared-1:1", "pager: Repeated-1:1", want)
		checkSent(t, w.runDay(t, 45, repeatDaily), "team: Repeated-2:1")
	}
}

func TestReassignment_OutlivesAStepThatFiresWithIt(t *testing.T) {
	t.Parallel()
	for _, dropStep := range []func(*v1alpha1.WorkItemSpec){acknowledgeUntil(98), setSteps()} {
		w := escalatingWorld(t, stepOn(42, team))
		w.capabilities[team], w.isDown = routingCapabilities, true
		checkSent(t, w.runDay(t, 41, acknowledgeUntil(99)))
		checkSent(t, w.runDay(t, 43, assignTo("bob")))
		w.isDown = false
		checkSent(t, w.runDay(t, 44, dropStep), "team: Repeated-1:1")
	}
}

func TestRepeat_GoesToEarlierProvidersWhileTheLastStepIsMissing(t *testing.T) {
	t.Parallel()
	after := func(days int, providers ...string) v1alpha1.EscalationStep {
		return v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: time.Duration(days) * 24 * time.Hour}, Notify: targets(providers...)}
	}
	for name, tc := range map[string]struct {
		notify []string
		steps  []v1alpha1.EscalationStep
		want   string
	}{
		"one step":                 {[]string{team}, []v1alpha1.EscalationStep{after(2, "boss")}, team},
		"two steps":                {[]string{team}, []v1alpha1.EscalationStep{after(1, "lead"), after(2, "boss")}, team},
		"no notify":                {nil, []v1alpha1.EscalationStep{after(1, "lead"), after(2, "boss")}, "lead"},
		"notify is missing too":    {[]string{"typo"}, []v1alpha1.EscalationStep{after(1, "lead"), after(2, "boss")}, "lead"},
		"the step has another one": {[]string{team}, []v1alpha1.EscalationStep{after(2, "boss", "lead")}, "lead"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := upcomingWorld(team)
			w.providers["lead"] = true
			w.item.Spec.Notify = targets(tc.notify...)
			w.item.Spec.Reminders = nil
			w.item.Spec.RepeatEvery = "1w"
			w.item.Spec.Escalations = tc.steps
			w.runDay(t, 40, due(40))
			w.runDay(t, 42, retitled)
			checkSent(t, w.runDay(t, 47, retitled), tc.want+": Repeated-1:1")
		})
	}
}
