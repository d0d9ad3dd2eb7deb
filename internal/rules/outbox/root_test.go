// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestReplayEditsTheRootOnlyIfItIsTheLatestMessage(t *testing.T) {
	t.Parallel()
	const root = "C1/1.1@1.1"
	item := wrappers.MakeWorkItem("renew", "ops").Obj()
	item.Status.Notifications = []v1alpha1.Intent{
		{OutboxName: "overdue", Transition: v1alpha1.TransitionOverdue, Receipt: root},
		{OutboxName: "escalated", Transition: v1alpha1.TransitionEscalated},
		{OutboxName: "cleared", Transition: v1alpha1.TransitionCleared},
	}
	chat := wrappers.MakeProvider("chat", "ops").Type(v1alpha1.ProviderSlack).Obj()
	chat.Spec.Slack = &v1alpha1.SlackProvider{FollowUps: v1alpha1.SlackFollowUpsEdit}
	for name, want := range map[string]string{"escalated": "", "cleared": root} {
		ob := wrappers.MakeOutbox(name, "ops").Obj()
		ob.Status.Decision = &v1alpha1.Decision{Action: v1alpha1.DecisionReplay}
		if got := outbox.FindRootToEdit(outbox.Facts{Item: item, Provider: chat, Outbox: ob}, "C1/1.1@1.2"); got != want {
			t.Errorf("the replay of %s edits %q, want %q", name, got, want)
		}
	}
}
