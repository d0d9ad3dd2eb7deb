// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// runSteps imports each step that has a comma as the row of the item a, and runs the others as commands. It checks the output
// of the last step.
func runSteps(t *testing.T, header string, steps []string, want string) *clitest.Shell {
	t.Helper()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	for i, step := range steps {
		command, file, part := step, "", ""
		if strings.Contains(step, ",") {
			command, file = importInZone, "Title,Due,"+header+"\nA,"+step+"\n"
		}
		if i == len(steps)-1 {
			part = want
		}
		runImport(t, s, command, file, cmdutil.ExitOK, part)
	}
	return s
}

func TestImport_DoneRefersToThePreviousDeadlineOfARenewal(t *testing.T) {
	t.Parallel()
	const (
		open, renewed = "2026-11-01,open", "2027-11-01,done"
		note          = "Note: row 2: the date moved later"
		early         = "Warning: row 2: done, but not due yet"
		active        = "Warning: row 2: finished in the file, but the item is active"
	)
	for name, tt := range map[string]struct {
		steps []string
		// want has the state, the deadline of the completion and its time.
		want, output string
	}{
		"renewed":            {[]string{open, renewed}, "Active 2026-11-01", note},
		"completed by user":  {[]string{open, "complete a", renewed}, "Active 2026-11-01 " + clitest.Now.Format(time.DateOnly), note},
		"imported again":     {[]string{open, renewed, renewed}, "Active 2026-11-01", active},
		"stays done":         {[]string{open, renewed, "2028-11-01,done"}, "Active 2026-11-01", note},
		"moved and restored": {[]string{open, renewed, "2028-11-01,done", renewed}, "Active 2026-11-01", active},
		"moved earlier":      {[]string{open, "2026-10-01,done"}, "Completed 2026-10-01", "Note: row 2: completed or cancelled"},
		"created done":       {[]string{renewed}, "Completed 2027-11-01", early},
		"done a run later":   {[]string{open, "2027-11-01,open", renewed}, "Active 2026-11-01", active},
		"dated":              {[]string{"2026-11-01,2026-10-20"}, "Completed 2026-11-01 2026-10-20", ""},
		"date added":         {[]string{"2026-11-01,x", "2026-11-01,20.10.2026"}, "Completed 2026-11-01 2026-10-20", ""},
		"order of due dates": {[]string{"13/11/2026,02/10/2026"}, "Completed 2026-11-13 2026-10-02", ""},
		"ambiguous date":     {[]string{"2026-11-01,09/10/2026"}, "Completed 2026-11-01", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			item := runSteps(t, "Completed", tt.steps, tt.output).GetItem("a")
			spec := item.Spec
			got := string(deadline.Wanted(item)) + " " + deadline.LastCompletion(item).DueTime.UTC().Format(time.DateOnly)
			if at := spec.Completion.Time; at != nil {
				got += " " + at.UTC().Format(time.DateOnly)
			}
			if got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

func TestImport_DateInAChosenColumnCompletesThePreviousDeadline(t *testing.T) {
	t.Parallel()
	for want, steps := range map[string][]string{
		"2026-10-21": {"2025-11-01,", "2026-11-01,2025-10-20", "2027-11-01,2026-10-21"},
		"2026-10-20": {"2026-11-01,open", "2027-11-01,2026-10-20", "2027-11-01,2026-10-21"},
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil))
		for _, cells := range steps {
			runImport(t, s, importInZone+" --column status=Completed", "Title,Due,Completed\nA,"+cells+"\n", cmdutil.ExitOK)
		}
		item := s.GetItem("a")
		completion := deadline.LastCompletion(item)
		if deadline.Wanted(item) != v1alpha1.StateActive || completion.DueTime.Year() != 2026 || completion.Time.UTC().Format(time.DateOnly) != want {
			t.Errorf("%q: got %s with %+v, want it active, and 2026 completed on %s", steps, deadline.Wanted(item), completion, want)
		}
	}
}

func TestImport_ResolutionCancelsAClosedRow(t *testing.T) {
	t.Parallel()
	const header = "Summary,Status,Resolution,Resolved,Due date\n"
	const declined = header + "A,Closed,Won't Do,2026-10-01,2026-10-05\n"
	runImportCases(t, map[string]importCase{
		"not done": importOnce("", declined+"B,Done,Duplicate,,2026-10-06\nC,Closed,Fixed,2026-10-02,2026-10-07\nD,Open,,,2026-10-08\n",
			`rows 2-3: cancelled, because "Resolution" (C) has a value such as "Won't Do"|!ignored`,
			"a 2026-10-05 Cancelled, b 2026-10-06 Cancelled, c 2026-10-07 Completed 10-02, d 2026-10-08"),
		"status chosen": importOnce("--column status=Status", declined, "", "a 2026-10-05 Cancelled"),
		"reopened":      importOnce("", header+"A,Reopened,Won't Do,,2026-10-05\n", "", "a 2026-10-05"),
		"free text": importOnce("--resolution *=done", header+"A,Closed,Removed the duplicate,,2026-10-05\n", "",
			"a 2026-10-05 Completed"),
		"closed later": {[]importRun{{file: header + "A,Open,,,2026-10-05\n"}, {file: declined}}, "a 2026-10-05 Cancelled"},
		"reopened by a user": {
			[]importRun{{file: header + "A,Closed,,2026-10-01,2026-10-05\n"}, {file: "reopen a"}, {file: declined, output: "1 unchanged"}},
			"a 2026-10-05",
		},
	})
}

func TestImport_WarnsIfASnoozeHidesAChangedDate(t *testing.T) {
	t.Parallel()
	for date, want := range map[string]string{"2026-11-20": "the changed date ends the item's snooze", "2027-06-15": "the item is snoozed"} {
		runSteps(t, "Status", []string{"2027-06-01,open", "snooze a --until 2027-07-01", date + ",open"}, "Warning: row 2: "+want)
	}
}

func TestImport_RefusesQuotesThatSwallowRows(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]bool{
		"A,2027-01-01,\"5 inch\nB,2027-01-02,x\nC,2027-01-03,disk 3\"\nD,2027-01-04,\n": true,
		"A,,\"5 inch\nB,13.01.2027,3\"\n":                                               true,
		"\"A,2027-01-01,\nB\",2027-01-02,\n":                                            true,
		"A,2027-01-01,\"Call Ada\nthen Bob, Eve, or Joe\"\n":                            false,
		"\"A\nB\",2027-01-01,\"Last renewed\nby Ada,2026-01-01\"\n":                     false,
	} {
		s := clitest.NewShell(t, interceptor.Funcs{})
		s.Input = "Title,Due,Size\n" + rows
		if _, errOut, code := s.Run(importInZone); (code != 0) != want || strings.Contains(errOut, "row 2: a quoted cell") != want {
			t.Errorf("%q: want a refusal: %t, got exit code %d and\n%s", rows, want, code, errOut)
		}
	}
}
