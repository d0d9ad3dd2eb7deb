// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSnooze_RejectsInactiveItem(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil), wrappers.MakeWorkItem("done", "ops").State(v1alpha1.StateCancelled).Obj())
	if _, errOut, code := s.Run("snooze done --for 1d"); code != cmdutil.ExitFailed || !strings.Contains(errOut, "reopen") {
		t.Errorf("exit code %d\n%s", code, errOut)
	}
}

func TestSnooze_NeverAdvancesDueTime(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil), wrappers.MakeWorkItem("late", "ops").Due(clitest.Now.Add(-time.Hour)).Obj(),
		wrappers.MakeWorkItem("week", "ops").Due(clitest.Now.Add(7*24*time.Hour)).Obj(), wrappers.MakeWorkItem("never", "ops").Obj())
	out, errOut, code := s.Run("snooze late week never --for 1m")
	want := `workitem.workitem.dev/late snoozed until 2026-12-01T09:01:00Z
workitem.workitem.dev/week unchanged
workitem.workitem.dev/never due 2026-12-01T09:01:00Z
`
	wantErr := `Note: week is due 2026-12-08T09:00:00Z; this snooze has no effect, because the next notification is due 2026-12-08T09:00:00Z
Note: never had no due time, so the end of the snooze is now its due time
`
	if out != want || errOut != wantErr || code != cmdutil.ExitOK {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	if week := s.GetItem("week"); !week.Spec.DueTime.Time.Equal(clitest.Now.Add(7*24*time.Hour)) || week.Spec.SnoozedUntil != nil {
		t.Errorf("got due time %s and snoozedUntil %s, want both unchanged", week.Spec.DueTime, week.Spec.SnoozedUntil)
	}
}

func TestSnooze_SelectsAllOverdueItems(t *testing.T) {
	t.Parallel()
	labelled := clitest.MakeOverdueItem("b").Obj()
	labelled.Labels = map[string]string{"team": "sre"}
	for command, want := range map[string]string{
		"snooze --overdue --until tomorrow": "a b",
		"snooze --overdue tomorrow":         "a b",
		"snooze --overdue 1d":               "a b",
		"snooze --overdue -l team=sre 1d":   "b",
		"snooze --overdue -l team=none 1d":  "",
		"snooze --overdue a --for 1d":       "",
		"snooze -l team=sre a --for 1d":     "",
		"snooze --overdue":                  "",
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.MakeOverdueItem("a").Obj(), labelled.DeepCopy(), clitest.MakeOverdueItem("done").State(v1alpha1.StateCompleted).Obj(),
			wrappers.MakeWorkItem("open", "ops").Due(clitest.Now.Add(time.Hour)).Phase(v1alpha1.PhaseOpen).Obj())
		out, errOut, code := s.Run(command)
		var got []string
		for _, name := range []string{"a", "b", "done", "open"} {
			if until := s.GetItem(name).Spec.SnoozedUntil; until != nil && until.Time.Equal(clitest.Now.Add(24*time.Hour)) {
				got = append(got, name)
			}
		}
		if strings.Join(got, " ") != want || strings.Count(out, "snoozed until") != len(got) || (want == "") != (errOut != "") {
			t.Errorf("%s: exit code %d, snoozed items %s\n%s%s", command, code, got, out, errOut)
		}
	}
}
