// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const dueNote = "Note: x is completed for the due time 2026-12-01T08:00:00Z\n"

func TestComplete_RecordsUserTimeAndNote(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil), wrappers.MakeWorkItem("x", "ops").Due(clitest.Now.Add(-time.Hour)).Obj())
	for _, step := range [][2]string{{"complete x --note serial", dueNote}, {"complete x", ""}} {
		command, wantErr := step[0], step[1]
		if _, errOut, code := s.Run(command); code != cmdutil.ExitOK || errOut != wantErr {
			t.Fatalf("%s: exit code %d\n%s", command, code, errOut)
		}
		s.Clock.Step(time.Hour)
	}
	want := &v1alpha1.Completion{By: "anna", Time: clitest.MetaTime(clitest.Now), Note: "serial", DueTime: clitest.MetaTime(clitest.Now.Add(-time.Hour))}
	if diff := cmp.Diff(want, s.GetItem("x").Spec.Completion); diff != "" {
		t.Errorf("unexpected completion (-want +got):\n%s", diff)
	}
	if _, errOut, code := s.Run("reopen x"); code != cmdutil.ExitOK || s.GetItem("x").Spec.Completion != nil {
		t.Errorf("exit code %d\n%s%+v", code, errOut, s.GetItem("x").Spec)
	}
}

// The first completion is kept. Later users are informed of it, and their note is never dropped silently.
func TestComplete_KeepsFirstCompletion(t *testing.T) {
	t.Parallel()
	const serial = "was completed by ada 5m ago (serial)"
	for command, want := range map[string]struct {
		by          string
		out, errOut string
		code        int
		completion  v1alpha1.Completion
	}{
		"complete x --note mine":             {"ada", "", "error: work item x " + serial + "; use --take-over to replace the completion record\n", cmdutil.ExitFailed, v1alpha1.Completion{By: "ada", Note: "serial"}},
		"complete x":                         {"ada", "unchanged", "Note: x " + serial + "\n", cmdutil.ExitOK, v1alpha1.Completion{By: "ada", Note: "serial"}},
		"complete x --note mine --take-over": {"ada", "completed", dueNote, cmdutil.ExitOK, v1alpha1.Completion{By: "anna", Note: "mine"}},
		"complete x --note serial":           {"anna", "unchanged", "", cmdutil.ExitOK, v1alpha1.Completion{By: "anna", Note: "serial"}},
		"complete x --note corrected":        {"anna", "completed", dueNote, cmdutil.ExitOK, v1alpha1.Completion{By: "anna", Note: "corrected"}},
		"complete x --take-over":             {"anna", "unchanged", "", cmdutil.ExitOK, v1alpha1.Completion{By: "anna", Note: "serial"}},
	} {
		item := wrappers.MakeWorkItem("x", "ops").Due(clitest.Now.Add(-time.Hour)).State(v1alpha1.StateCompleted).Obj()
		first := clitest.MetaTime(clitest.Now.Add(-5 * time.Minute))
		item.Spec.Completion = &v1alpha1.Completion{By: want.by, Time: first, Note: "serial", DueTime: item.Spec.DueTime}
		s := clitest.NewShell(t, clitest.FakeOperator(nil), item)
		out, errOut, code := s.Run(command)
		if want.out != "" {
			want.out = "workitem.workitem.dev/x " + want.out + "\n"
		}
		if out != want.out || errOut != want.errOut || code != want.code {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
		want.completion.Time, want.completion.DueTime = first, item.Spec.DueTime
		if want.completion.By != want.by {
			want.completion.Time = clitest.MetaTime(clitest.Now)
		}
		if diff := cmp.Diff(&want.completion, s.GetItem("x").Spec.Completion); diff != "" {
			t.Errorf("%s (-want +got)\n%s", command, diff)
		}
	}
}
