// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

func TestGroupHeadlineCountsDistinctItems(t *testing.T) {
	t.Parallel()
	entries := []message.Entry{{Item: "ops/renew"}, {Item: "ops/renew"}, {Item: "shop/renew"}}
	for transition, state := range map[v1alpha1.Transition]string{
		v1alpha1.TransitionOverdue: "overdue", v1alpha1.TransitionEscalated: "overdue and escalated",
		v1alpha1.TransitionReminder: "due soon", v1alpha1.TransitionRepeated: "still overdue",
		v1alpha1.TransitionAcknowledged: "acknowledged",
		v1alpha1.TransitionCleared:      "completed, cancelled, rescheduled or snoozed",
	} {
		for size, want := range map[int]string{2: "1 work item is " + state, 3: "2 work items are " + state} {
			if got := (message.Group{Transition: transition, Entries: entries[:size]}).Headline(); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	}
}
