// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestUndoneRenewalKeepsTheAcknowledgementAndEscalatesToNoOneAgain(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	providers := createProviders(env, "team", "boss")
	env.StartManager()
	env.Item("audit", wrappers.DueIn(-2*day), wrappers.Notify("team"), func(it *v1alpha1.WorkItem) {
		it.Spec.TimeZone = "UTC"
		it.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
		it.Spec.Escalations = []v1alpha1.EscalationStep{
			{After: v1alpha1.Duration{Duration: 24 * time.Hour}, Notify: []v1alpha1.NotifyTarget{{ProviderName: "boss"}}},
		}
	})
	env.AwaitReported("audit", v1alpha1.NotificationSent, 2)
	run := func(commands ...string) {
		for _, command := range commands {
			runPlugin(env, framework.OffsetClock{}, "", command+" audit")
			awaitReconciled(env, "audit")
		}
	}
	awaitOverdue := func(occurrence int32, phase v1alpha1.NotificationPhase, wantTeam int) {
		t.Helper()
		item := env.EventuallyItem("audit", "reports its overdue notification", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
				return in.Transition == v1alpha1.TransitionOverdue && in.Occurrence == occurrence && in.Phase == phase
			})
		})
		team, boss := len(providers["team"].Calls()), len(providers["boss"].Calls())
		if team != wantTeam || boss != 1 || item.Status.EscalationLevel != 1 {
			t.Errorf("the team got %d requests and the boss %d at level %d, want %d, 1 and 1", team, boss, item.Status.EscalationLevel, wantTeam)
		}
	}

	run("complete", "reopen")
	awaitOverdue(2, v1alpha1.NotificationSent, 2)
	run("ack", "complete", "reopen")
	awaitOverdue(3, v1alpha1.NotificationSuperseded, 2)

	run("reopen")
	env.AwaitCalls(providers["team"], 3) // The release sends what the acknowledgement has deferred.
}
