// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newFacts returns an item for which a notification of the transition is due, and that notification.
func newFacts(transition v1alpha1.Transition) (intent.Facts, *v1alpha1.Intent) {
	item := wrappers.MakeWorkItem("renew", "ops").Notify("hook").Escalate(time.Minute, "hook").Due(noon).Obj()
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "1h"}}
	item.Status = v1alpha1.WorkItemStatus{
		Phase: v1alpha1.PhaseOverdue, Occurrence: 1, NotifyOccurrence: 1, EscalationLevel: 1, OccurrenceTime: &metav1.Time{Time: noon},
	}
	id := intent.Identity{WorkItemName: item.Name, WorkItemUID: item.UID, Transition: transition, Occurrence: 1, Provider: "hook"}
	if transition == v1alpha1.TransitionReminder {
		item.Status = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOpen}
		id.Detail = intent.ReminderDetail(time.Hour, noon)
	}
	item.Status.Notifications = []v1alpha1.Intent{intent.New(id, noon)}
	return intent.NewFacts(item, noon), &item.Status.Notifications[0]
}

func TestEvaluate(t *testing.T) {
	t.Parallel()
	const (
		send      = ""
		completed = v1alpha1.ReasonWorkItemCompleted
		gone      = v1alpha1.ReasonWorkItemGone
		lapsed    = v1alpha1.ReasonLapsed
		outdated  = v1alpha1.ReasonOutdated
		removed   = v1alpha1.ReasonNoLongerNotified
		snoozed   = v1alpha1.ReasonSnoozed
		ended     = v1alpha1.ReasonNotOverdue
		overtaken = v1alpha1.ReasonOvertaken
	)
	transitions := [...]v1alpha1.Transition{
		v1alpha1.TransitionReminder, v1alpha1.TransitionOverdue, v1alpha1.TransitionEscalated,
		v1alpha1.TransitionRepeated, v1alpha1.TransitionAcknowledged, v1alpha1.TransitionCleared,
	}
	type change = func(*intent.Facts)
	later := &metav1.Time{Time: noon.Add(time.Hour)}
	reschedule := func(f *intent.Facts) { f.Item.Spec.DueTime, f.Item.Status.Phase = later, v1alpha1.PhaseOpen }
	wasCompleted := func(f *intent.Facts) { f.Item.Status.Notifications[0].Reason = completed }
	replay := func(f *intent.Facts) { f.IsReplayedEvent = true }
	resolves := func(f *intent.Facts) { f.Provider.SendsResolved = true }
	for name, tc := range map[string]struct {
		changes []change
		want    [len(transitions)]string
	}{
		"unchanged":    {nil, [...]string{send, send, send, send, lapsed, send}},
		"acknowledged": {[]change{func(f *intent.Facts) { f.IsAcknowledged = true }}, [...]string{lapsed, send, lapsed, lapsed, send, send}},
		"deleted":      {[]change{func(f *intent.Facts) { f.Item.DeletionTimestamp = later }}, [...]string{gone, gone, gone, gone, gone, gone}},
		"snoozed":      {[]change{func(f *intent.Facts) { f.Item.Spec.SnoozedUntil = later }}, [...]string{lapsed, snoozed, snoozed, snoozed, lapsed, send}},
		"completed": {
			[]change{func(f *intent.Facts) { f.Item.Spec.State = v1alpha1.StateCompleted }},
			[...]string{completed, completed, completed, completed, completed, send},
		},
		"provider removed": {
			[]change{func(f *intent.Facts) { f.Item.Spec.Notify, f.Item.Spec.Escalations = nil, nil }},
			[...]string{removed, removed, removed, removed, lapsed, send},
		},
		"followed by another notification": {
			[]change{func(f *intent.Facts) {
				f.Item.Status.Notifications = append(f.Item.Status.Notifications, v1alpha1.Intent{Transition: v1alpha1.TransitionEscalated, ProviderName: "hook"})
			}},
			[...]string{outdated, send, send, outdated, lapsed, send},
		},
		"many occurrences later": {
			[]change{func(f *intent.Facts) { f.Occurrence = 1 + intent.MaxOccurrencesBehind }},
			[...]string{overtaken, overtaken, overtaken, overtaken, lapsed, send},
		},
		"rescheduled":                      {[]change{reschedule}, [...]string{lapsed, send, send, lapsed, lapsed, send}},
		"rescheduled, provider resolves":   {[]change{reschedule, resolves}, [...]string{lapsed, ended, ended, ended, lapsed, send}},
		"completed and reopened":           {[]change{reschedule, wasCompleted}, [...]string{lapsed, completed, completed, completed, lapsed, send}},
		"completed, reopened and replayed": {[]change{reschedule, wasCompleted, replay}, [...]string{send, send, send, lapsed, lapsed, send}},
		"replay would strand an incident":  {[]change{reschedule, replay, resolves}, [...]string{lapsed, ended, ended, ended, lapsed, send}},
	} {
		for i, transition := range transitions {
			facts, in := newFacts(transition)
			for _, apply := range tc.changes {
				apply(&facts)
			}
			want := intent.Result{Action: intent.Suppress, Reason: tc.want[i]}
			if tc.want[i] == send {
				want.Action = intent.Send
			}
			if got := intent.Evaluate(facts, in); got != want {
				t.Errorf("%s, %s: got %+v, want %+v", name, transition, got, want)
			}
		}
	}
}

func TestSnoozeBeforeTheDueTimeDelaysAReminder(t *testing.T) {
	t.Parallel()
	facts, in := newFacts(v1alpha1.TransitionReminder)
	until := noon.Add(-time.Minute)
	facts.Now, facts.Item.Spec.SnoozedUntil = noon.Add(-time.Hour), &metav1.Time{Time: until}
	if got, want := intent.Evaluate(facts, in), (intent.Result{Action: intent.Wait, Until: until}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestReplayedReminderIsSentOnlyIfItCanStillBeResolved(t *testing.T) {
	t.Parallel()
	send := intent.Result{Action: intent.Send}
	lapsed := intent.Result{Action: intent.Suppress, Reason: v1alpha1.ReasonLapsed}
	for name, tc := range map[string]struct {
		phase      v1alpha1.WorkItemPhase
		occurrence int32
		isPruned   bool
		want       intent.Result
	}{
		"before its occurrence":                 {phase: v1alpha1.PhaseOpen, want: send},
		"during its occurrence":                 {phase: v1alpha1.PhaseOverdue, occurrence: 1, want: send},
		"completed and reopened":                {phase: v1alpha1.PhaseOverdue, occurrence: 2, want: lapsed},
		"completed, reopened and pruned":        {phase: v1alpha1.PhaseOverdue, occurrence: 2, isPruned: true, want: lapsed},
		"pruned before the due time moved back": {phase: v1alpha1.PhaseOpen, isPruned: true, want: lapsed},
	} {
		facts, reminder := newFacts(v1alpha1.TransitionReminder)
		facts.IsReplayedEvent = true
		facts.Occurrence = tc.occurrence
		facts.Item.Status.Occurrence = tc.occurrence
		facts.Item.Status.Phase = tc.phase
		if tc.isPruned {
			facts.Item.Status.Notifications = nil
		}
		if got := intent.Evaluate(facts, reminder); got != send {
			t.Errorf("%s, onEnd: Ignore: got %+v, want %+v", name, got, send)
		}
		facts.Provider.SendsResolved = true
		if got := intent.Evaluate(facts, reminder); got != tc.want {
			t.Errorf("%s, onEnd: Tell: got %+v, want %+v", name, got, tc.want)
		}
	}
}
