// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestWait_ReportsUndeliveredFollowUps(t *testing.T) {
	t.Parallel()
	resolve := v1alpha1.Clearing{Reason: v1alpha1.ClearSnoozed, OutboxName: "trigger"}
	done, snoozed := v1alpha1.Clearing{Reason: v1alpha1.ClearCompleted}, v1alpha1.Clearing{Reason: v1alpha1.ClearSnoozed}
	for name, tc := range map[string]struct {
		cleared v1alpha1.Clearing
		phase   v1alpha1.NotificationPhase
		wantErr string
	}{
		"sent":                  {resolve, v1alpha1.NotificationSent, ""},
		"abandoned":             {resolve, v1alpha1.NotificationSuperseded, ""},
		"pending":               {resolve, v1alpha1.NotificationPending, "after 0s: the notification to hook is Pending (test message)"},
		"failed resolve":        {resolve, v1alpha1.NotificationHeld, "the notification to hook is Held (test message)"},
		"failed message":        {done, v1alpha1.NotificationDeadLettered, "is DeadLettered"},
		"failed snooze message": {snoozed, v1alpha1.NotificationDeadLettered, ""},
	} {
		item := clitest.MakeOverdueItem("x").State(v1alpha1.StateCompleted).Obj()
		item.Status.ObservedGeneration = item.Generation
		item.Status.Notifications = []v1alpha1.Intent{
			{OutboxName: "clear", ProviderName: "hook", Transition: v1alpha1.TransitionCleared, Cleared: &tc.cleared, Phase: tc.phase},
		}
		s := clitest.NewShell(t, clitest.FakeOperator(nil), item, clitest.MakeOutbox("clear", item, v1alpha1.OutboxPending, "Refused", 1))
		out, errOut, code := s.Run("complete x --wait --timeout 0")
		if (code == cmdutil.ExitOK) != (tc.wantErr == "") || !strings.Contains(errOut, tc.wantErr) {
			t.Errorf("%s: exit code %d\n%s%s", name, code, out, errOut)
		}
	}
}
