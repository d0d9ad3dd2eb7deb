// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message_test

import (
	"slices"
	"strings"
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
	item.Spec.SnoozedUntil = &metav1.Time{Time: noon.Add(time.Hour)} // Completion makes the snooze irrelevant.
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

func TestAcknowledgementShowsUserExpiryAndNote(t *testing.T) {
	t.Parallel()
	item, in := newOverdueItem()
	item.Spec.Title, item.Spec.Description = "Renew", "It expires."
	item.Spec.DueTime, item.Spec.SnoozedUntil = &metav1.Time{Time: noon.Add(-24 * time.Hour)}, item.Status.OverdueTime
	item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "Ada", Note: "Ordered\r\nArrives today", Until: &metav1.Time{Time: noon}}
	if data := message.NewEvent(item, in).Data; data.AcknowledgedBy != "" || data.AcknowledgementNote != "" {
		t.Errorf("another type of event has the acknowledgement: %+v", data)
	}
	in.Transition = v1alpha1.TransitionAcknowledged
	const state = "Acknowledged by Ada until 1 December 2026, 13:00 CET"
	want := message.Notice{
		Headline: state + ": Renew", State: state, Title: "Renew", Description: "Note: Ordered\nArrives today",
		Facts: []message.Fact{{Name: "Work item", Value: "ops/renew"}},
	}
	if diff := cmp.Diff(want, message.NewEvent(item, in).In(time.FixedZone("CET", 3600)).Notice()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for by, state := range map[string]string{
		"":                       "Acknowledged",
		"link:mail":              "Acknowledged by a recipient (via mail link)",
		strings.Repeat("é", 253): "Acknowledged by " + strings.Repeat("é", 59) + "…",
	} {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: by}
		if got := message.NewEvent(item, in).Notice().State; got != state {
			t.Errorf("got %q, want %q", got, state)
		}
	}
}

func TestRepeatShowsItsCause(t *testing.T) {
	t.Parallel()
	for want, tc := range map[string]struct {
		cause    v1alpha1.RepeatCause
		assignee string
	}{
		"Still open, 60 minutes overdue":            {"", "Bob"},
		"Acknowledgement ended, 60 minutes overdue": {v1alpha1.RepeatAcknowledgementEnded, "Bob"},
		"Assigned to Bob, 60 minutes overdue":       {v1alpha1.RepeatReassigned, " Bob"},
		"Unassigned, 60 minutes overdue":            {v1alpha1.RepeatReassigned, ""},
	} {
		item, in := newOverdueItem()
		item.Spec.Assignee, in.Transition, in.Cause = tc.assignee, v1alpha1.TransitionRepeated, tc.cause
		if event := message.NewEvent(item, in); event.Notice().State != want || event.Data.Cause != string(tc.cause) {
			t.Errorf("got %q with the cause %q, want %q", event.Notice().State, event.Data.Cause, want)
		}
	}
}
