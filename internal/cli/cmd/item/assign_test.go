// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/clitest"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

func TestAssign_RemovesAnotherUsersAcknowledgement(t *testing.T) {
	t.Parallel()
	for flags, want := range map[string]struct {
		operation, assignee string
		isAcknowledged      bool
	}{
		"--to bob":           {"assigned to bob", "bob", false},
		"--unassign":         {"unassigned", "", false},
		"--to Ada":           {"assigned to Ada", "Ada", true},
		"--to SRE":           {"assigned to SRE", "SRE", true},
		"--to sre":           {"unchanged", "sre", true},
		"--to ada --dry-run": {"assigned to ada (dry run)", "sre", true},
	} {
		item := clitest.MakeAcknowledgedItem("ada", func(*v1alpha1.Acknowledgement) {})
		item.Spec.Assignee = "sre"
		s := clitest.NewShell(t, clitest.FakeOperator(nil), item)
		out, errOut, code := s.Run("assign x " + flags)
		isReported := strings.Contains(errOut, "removes the acknowledgement")
		if code != cmdutil.ExitOK || out != "workitem.workitem.dev/x "+want.operation+"\n" || isReported == want.isAcknowledged {
			t.Errorf("%s: exit code %d\n%s%s", flags, code, out, errOut)
		}
		if got := s.GetItem("x").Spec; got.Assignee != want.assignee || (got.Acknowledgement != nil) != want.isAcknowledged {
			t.Errorf("%s: unexpected spec %+v", flags, got)
		}
	}
}

func TestAssign_NamesTheOwnerOfLaterItems(t *testing.T) {
	t.Parallel()
	for label, want := range map[string]string{v1alpha1.LabelSource: "WorkItemSource own", v1alpha1.LabelSchedule: "WorkItemSchedule own"} {
		item := clitest.MakeOverdueItem("x").Obj()
		item.Labels = map[string]string{label: "own"}
		finished := clitest.MakeOverdueItem("finished").State(v1alpha1.StateCompleted).Obj()
		finished.Labels = item.Labels
		out, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), item, finished).Run("assign --to bob -l " + label)
		if code != cmdutil.ExitOK || out != "workitem.workitem.dev/x assigned to bob\n" || !strings.Contains(errOut, want) {
			t.Errorf("exit code %d\n%s%s", code, out, errOut)
		}
	}
}
