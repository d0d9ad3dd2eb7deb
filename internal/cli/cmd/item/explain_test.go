// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestExplain_PrintsCauseNextStepAndRemedy(t *testing.T) {
	t.Parallel()
	sh := clitest.NewShellFromStage(t, clitest.NewOverdueStage(wrappers.MakeProvider("hook", "ops").Suspend()).Dispatch("hook"), interceptor.Funcs{})
	for command, want := range map[string]string{
		"explain workitem/renew": `renew: Overdue
  Why:   The item is overdue for the first time: it was due at 2026-12-01T09:00:00Z, 0s ago.
  Next:  No more notifications are scheduled.
  Do:    Complete or snooze the item.
         kubectl workitem -n ops complete renew --due 2026-12-01T09:00:00Z

hook/overdue-1: ProviderSuspended
  Why:   The NotificationProvider hook is suspended.
  Next:  The notification is sent once the provider is resumed. Its retry deadline is paused until then.
  Do:    Check with the provider's owner, then resume the provider.
         kubectl workitem -n ops provider resume hook
`,
		"explain renew -o yaml": `answers:
- command: kubectl workitem -n ops complete renew --due 2026-12-01T09:00:00Z
  do: Complete or snooze the item.
  next: No more notifications are scheduled.
  state: Overdue
  why: 'The item is overdue for the first time: it was due at 2026-12-01T09:00:00Z,
    0s ago.'
- command: kubectl workitem -n ops provider resume hook
  do: Check with the provider's owner, then resume the provider.
  next: The notification is sent once the provider is resumed. Its retry deadline
    is paused until then.
  notification: hook/overdue-1
  state: ProviderSuspended
  why: The NotificationProvider hook is suspended.
name: renew
namespace: ops
`,
	} {
		out, errOut, code := sh.Run(command)
		if code != cmdutil.ExitOK || errOut != "" || out != want {
			t.Errorf("%s: exit code %d, %s\n%s\n%s", command, code, errOut, cmp.Diff(want, out), out)
		}
	}
}

func TestExplain_ListsOtherOutboxesOnlyIfNeeded(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		stage *stage.Stage
		lists int
	}{
		"suspended":   {clitest.NewOverdueStage(wrappers.MakeProvider("hook", "ops").Suspend()), 1},
		"not blocked": {clitest.NewOverdueStage(wrappers.MakeProvider("hook", "ops")), 2},
	} {
		lists := 0
		count := interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if _, ok := list.(*v1alpha1.NotificationOutboxList); ok {
				lists++
			}
			return c.List(ctx, list, opts...)
		}}
		if _, errOut, code := clitest.NewShellFromStage(t, tc.stage, count).Run("explain renew"); code != cmdutil.ExitOK || lists != tc.lists {
			t.Errorf("%s: outboxes were listed %d times, want %d (%d, %s)", name, lists, tc.lists, code, errOut)
		}
	}
}
