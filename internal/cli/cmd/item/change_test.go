// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// writeBeforeFirstPatch simulates a concurrent write to an item just before the first patch.
func writeBeforeFirstPatch(t *testing.T, write func(c client.Client, item *v1alpha1.WorkItem) error) interceptor.Funcs {
	t.Helper()
	done := false
	return interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
		if !done {
			done = true
			item := &v1alpha1.WorkItem{}
			if err := c.Get(ctx, client.ObjectKeyFromObject(obj), item); err != nil {
				return err
			}
			if err := write(c, item); err != nil {
				return err
			}
		}
		return c.Patch(ctx, obj, patch, opts...)
	}}
}

func TestChange_RetriesAfterStatusUpdate(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, writeBeforeFirstPatch(t, func(c client.Client, item *v1alpha1.WorkItem) error {
		item.Status.Phase = v1alpha1.PhaseOverdue
		return c.Status().Update(t.Context(), item)
	}), wrappers.MakeWorkItem("x", "ops").Obj())
	out, errOut, code := s.Run("complete x")
	if code != cmdutil.ExitOK || out != "workitem.workitem.dev/x completed\n" {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	if item := s.GetItem("x"); item.Spec.State != v1alpha1.StateCompleted || item.Status.Phase != v1alpha1.PhaseOverdue {
		t.Errorf("unexpected item: %+v", item)
	}
}

func TestChange_KeepsConcurrentSpecChange(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, writeBeforeFirstPatch(t, func(c client.Client, item *v1alpha1.WorkItem) error {
		item.Spec.DueTime = clitest.MetaTime(clitest.Now.Add(time.Hour))
		item.Generation++ // The fake client does not increment it.
		return c.Update(t.Context(), item)
	}), wrappers.MakeWorkItem("x", "ops").Obj())
	_, errOut, code := s.Run("snooze x --for 3d")
	if code != cmdutil.ExitFailed || !strings.Contains(errOut, "modified during the update") {
		t.Errorf("exit code %d\n%s", code, errOut)
	}
	if got := s.GetItem("x").Spec.DueTime; !got.Time.Equal(clitest.Now.Add(time.Hour)) {
		t.Errorf("unexpected due time %s", got)
	}
}

func TestCommands_UpdateStateAndSnooze(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]struct {
		operation string
		state     v1alpha1.WorkItemState
		// until is the expected snooze duration; 0 means not snoozed.
		until time.Duration
	}{
		"complete open":            {"completed", v1alpha1.StateCompleted, 0},
		"complete done":            {"unchanged", v1alpha1.StateCompleted, 0},
		"cancel open --yes":        {"cancelled", v1alpha1.StateCancelled, 0},
		"reopen done":              {"reopened", v1alpha1.StateActive, 0},
		"reopen done --for 2h":     {"reopened, snoozed until 2026-12-01T11:00:00Z", v1alpha1.StateActive, 2 * time.Hour},
		"reopen open":              {"unchanged", v1alpha1.StateActive, 0},
		"snooze open --for 1d":     {"snoozed until 2026-12-02T09:00:00Z", v1alpha1.StateActive, 24 * time.Hour},
		"snooze open --until 8:30": {"snoozed until 2026-12-02T08:30:00Z", v1alpha1.StateActive, 23*time.Hour + 30*time.Minute},
	} {
		s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("open", "ops").Due(clitest.Now.Add(-time.Hour)).Obj(),
			wrappers.MakeWorkItem("done", "ops").Due(clitest.Now.Add(-time.Hour)).State(v1alpha1.StateCompleted).Obj())
		out, errOut, code := s.Run(command)
		name := strings.Fields(command)[1]
		if line := "workitem.workitem.dev/" + name + " " + want.operation + "\n"; code != cmdutil.ExitOK || out != line {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
		item := s.GetItem(name)
		if item.Spec.State != want.state || !item.Spec.DueTime.Time.Equal(clitest.Now.Add(-time.Hour)) {
			t.Errorf("%s: got state %s and due time %s", command, item.Spec.State, item.Spec.DueTime)
		}
		if until := item.Spec.SnoozedUntil; (until == nil) != (want.until == 0) || (until != nil && !until.Time.Equal(clitest.Now.Add(want.until))) {
			t.Errorf("%s: unexpected snoozedUntil %s", command, until)
		}
	}
}
