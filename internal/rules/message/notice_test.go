// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// newLateEvent returns an event for a transition that is committed some time after the due time.
func newLateEvent(kind string, late time.Duration) message.Event {
	return message.Event{
		Type: kind, Time: noon.Add(late).Format(time.RFC3339),
		Data: message.Data{Namespace: "ops", Name: "renew", Title: "Renew", DueTime: noon.Format(time.RFC3339), EscalationLevel: 2},
	}
}

func TestHeadlineShowsStateAndLateness(t *testing.T) {
	t.Parallel()
	for want, event := range map[string]message.Event{
		"Overdue: Renew":                          newLateEvent(message.TypeOverdue, 119*time.Second),
		"2 minutes overdue: Renew":                newLateEvent(message.TypeOverdue, 2*time.Minute),
		"Escalation 2, overdue: Renew":            newLateEvent(message.TypeEscalated, 0),
		"Escalation 2, 90 minutes overdue: Renew": newLateEvent(message.TypeEscalated, 90*time.Minute),
		"Still open, 47 hours overdue: Renew":     newLateEvent(message.TypeRepeated, 48*time.Hour-time.Second),
		"3 days overdue: Renew":                   newLateEvent(message.TypeOverdue, 95*time.Hour),
		"Due 1 December 2026, 12:00 UTC: Renew":   newLateEvent(message.TypeReminder, -72*time.Hour),
	} {
		if got := event.Notice().Headline; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestHeadlineNamesClusterAndScheduleEntry(t *testing.T) {
	t.Parallel()
	item, in := newOverdueItem()
	item.Spec.Title, item.Labels = "Review access", map[string]string{v1alpha1.LabelEntry: "billing"}
	event := message.NewEvent(item, in)
	event.Data.Cluster = "prod-eu"
	if got, want := event.In(time.UTC).Data.Headline, "[prod-eu] 60 minutes overdue: Review access (billing)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyEffectiveActionsAreOffered(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		transition   v1alpha1.Transition
		acknowledged metav1.ConditionStatus
		want         []string
	}{
		"overdue":      {v1alpha1.TransitionOverdue, metav1.ConditionFalse, []string{"Acknowledge", "Snooze", "Mark as done"}},
		"acknowledged": {v1alpha1.TransitionOverdue, metav1.ConditionTrue, []string{"Snooze", "Mark as done"}},
		"reminder":     {v1alpha1.TransitionReminder, metav1.ConditionFalse, []string{"Acknowledge", "Mark as done"}},
		"cleared":      {v1alpha1.TransitionCleared, metav1.ConditionFalse, nil},
	} {
		item, in := newOverdueItem()
		in.Transition, in.Cleared = tc.transition, &v1alpha1.Clearing{Reason: v1alpha1.ClearCancelled}
		item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: tc.acknowledged}}
		var got []string
		for _, action := range message.NewEvent(item, in).Notice().Actions {
			got = append(got, action.Label)
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestExpiredSnoozeIsNotShown(t *testing.T) {
	t.Parallel()
	event := newLateEvent(message.TypeOverdue, 3*time.Hour)
	event.Data.SnoozedUntil = event.Time
	if diff := cmp.Diff([]message.Fact{{Name: "Work item", Value: "ops/renew"}}, event.Notice().Facts); diff != "" {
		t.Errorf("facts (-want +got):\n%s", diff)
	}
}

func TestCompletionShowsUserAndNote(t *testing.T) {
	t.Parallel()
	item, in := newOverdueItem()
	item.Spec.Title, item.Spec.Description = "Renew", "It expires."
	item.Spec.Completion = &v1alpha1.Completion{By: "ada", Note: "Serial 4F:2A\r\nValid for a year", DueTime: item.Spec.DueTime}
	in.Transition, in.Cleared = v1alpha1.TransitionCleared, &v1alpha1.Clearing{Reason: v1alpha1.ClearCompleted}
	want := message.Notice{
		Headline: "Completed: Renew", State: "Completed", Title: "Renew", Description: "Note: Serial 4F:2A\nValid for a year",
		Facts: []message.Fact{{Name: "Completed by", Value: "ada"}, {Name: "Work item", Value: "ops/renew"}},
	}
	if diff := cmp.Diff(want, message.NewEvent(item, in).Notice()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	lastYear := &metav1.Time{Time: noon.AddDate(-1, 0, 0)}
	item.Status.OccurrenceTime = item.Status.OverdueTime
	for name, earlier := range map[string]*v1alpha1.Completion{
		"due time": {By: "ada", Note: "done", DueTime: lastYear}, "occurrence": {By: "ada", Note: "done", Time: lastYear},
	} {
		item.Spec.Completion = earlier
		if data := message.NewEvent(item, in).Data; data.CompletedBy != "" || data.CompletionNote != "" {
			t.Errorf("the event has the completion of an earlier %s: %+v", name, data)
		}
	}
}
