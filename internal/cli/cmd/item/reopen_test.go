// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Escalation steps count from the end of an expired snooze, so it must be kept.
func TestReopen_KeepsExpiredSnooze(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("late", "ops").Due(clitest.Now.Add(-2 * time.Hour)).Obj()
	item.Spec.SnoozedUntil = clitest.MetaTime(clitest.Now.Add(-time.Hour))
	s := clitest.NewShell(t, clitest.FakeOperator(nil), item)
	if out, errOut, code := s.Run("reopen late"); out != "workitem.workitem.dev/late unchanged\n" || errOut != "" || code != cmdutil.ExitOK {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	if s.GetItem("late").Spec.SnoozedUntil == nil {
		t.Error("spec.snoozedUntil was removed")
	}
}

// A repeating overdue item has a next check time that belongs to no escalation step.
func TestReopen_HandlesRepeatingItem(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("late", "ops").Due(clitest.Now.Add(-2 * time.Hour)).Notify("hook").State(v1alpha1.StateCompleted).Obj()
	item.Spec.RepeatEvery = "1d"
	s := clitest.NewShell(t, clitest.FakeOperator(nil), item)
	if out, errOut, code := s.Run("reopen late"); out != "workitem.workitem.dev/late reopened\n" || !strings.Contains(errOut, "notifies hook") || code != cmdutil.ExitOK {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
}

func TestReopen_WarnsAboutImmediateNotifications(t *testing.T) {
	t.Parallel()
	late := wrappers.MakeWorkItem("late", "ops").Due(clitest.Now.Add(-time.Hour)).Phase(v1alpha1.PhaseOverdue)
	done := wrappers.MakeWorkItem("done", "ops").Due(clitest.Now.Add(-time.Hour)).State(v1alpha1.StateCompleted)
	escalated := wrappers.MakeWorkItem("escalated", "ops").Due(clitest.Now.Add(-26*time.Hour)).State(v1alpha1.StateCompleted).Notify("chat").
		Escalate(2*time.Hour, "chat").Escalate(24*time.Hour, "chat", "pager").Escalate(48*time.Hour, "boss")
	for command, want := range map[string]string{
		"reopen done":          "Note: done was due 60m ago, so it becomes overdue again now\n",
		"reopen done --for 1d": "",
		"reopen late":          "",
		"reopen escalated": "Note: escalated was due 26h ago, so it becomes overdue again now and notifies chat, pager. " +
			"2 escalation steps fire immediately. The next step, in 22h, notifies boss\n",
	} {
		if _, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), late.Obj(), done.Obj(), escalated.Obj()).Run(command); errOut != want || code != cmdutil.ExitOK {
			t.Errorf("%s: exit code %d, got stderr %q, want %q", command, code, errOut, want)
		}
	}
}

func TestReopen_NamesThePagerThatRingsAgain(t *testing.T) {
	t.Parallel()
	pager := wrappers.MakeProvider("pager", "ops").Obj()
	pager.Spec.Type, pager.Spec.Webhook, pager.Spec.PagerDuty = v1alpha1.ProviderPagerDuty, nil, &v1alpha1.PagerDutyProvider{}
	pager.Spec.OnEnd = v1alpha1.EndNotify
	item := wrappers.MakeWorkItem("late", "ops").Due(clitest.Now.Add(-3*time.Hour)).Notify("hook").Escalate(time.Hour, "pager", "lead")
	s := stage.New(clitest.Now, item.Obj(), wrappers.MakeProvider("hook", "ops").Obj(), wrappers.MakeProvider("lead", "ops").Obj(), pager).Reconcile()
	for _, provider := range []string{"hook", "lead", "pager"} {
		s.RunAttempt("a", provider, httpcall.FromStatus(http.StatusOK), time.Second)
	}
	s.Reconcile().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	_, errOut, _ := clitest.NewShellFromStage(t, s, clitest.FakeOperator(nil)).Run("reopen late")
	if want := "and notifies hook, pager."; !strings.Contains(errOut, want) {
		t.Errorf("got %q, want %q in it", errOut, want)
	}
}
