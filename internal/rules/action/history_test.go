// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

func TestActionThatEndsASnoozeHasOneRecord(t *testing.T) {
	t.Parallel()
	for want, a := range map[v1alpha1.ActionType]action.Action{
		v1alpha1.ActionRescheduled: rescheduleTo(30).Action,
		v1alpha1.ActionAssigned:    action.Assign{Assignee: "bob"},
	} {
		item := makeItem(t, ada)
		item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "mail"}}
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
		applyObserved(t, item, action.Request{Action: action.Snooze{Until: inDays(5)}})
		applyObserved(t, item, action.Request{Action: a})
		applyObserved(t, item, action.Request{Action: action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOpen, 0)}})
		applyObserved(t, item, action.Request{Action: action.Reopen{}})

		actions := item.Status.History.Actions
		var got []v1alpha1.ActionType
		for _, record := range actions {
			got = append(got, record.Type)
		}
		wantTypes := []v1alpha1.ActionType{v1alpha1.ActionSnoozed, want, v1alpha1.ActionAcknowledged, v1alpha1.ActionReopened}
		if !slices.Equal(got, wantTypes) {
			t.Errorf("the history has %v, want %v", got, wantTypes)
		}
		if undone := actions[len(actions)-1].Undone; undone != v1alpha1.UndoneAcknowledgement {
			t.Errorf("after %s, the last action undid %q, want the acknowledgement", want, undone)
		}
	}
}
