// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

func TestImport_CompletesOnlyWithAResolutionThatMeansDone(t *testing.T) {
	t.Parallel()
	const header = "Summary,Due date,Status,Resolution,Resolved\n"
	const file = header + "A,2026-10-05,Closed,Declined,2026-10-01\nB,2026-10-06,Done,Shipped,2026-10-02\nC,2026-10-07,Done,Fixed,\n"
	const settled = "a 2026-10-05 Cancelled, b 2026-10-06 Completed 10-02, c 2026-10-07 Completed"
	const flags = "--resolution declined=cancelled --resolution Shipped=done"
	runImportCases(t, map[string]importCase{
		"unknown":            rejectImport("", file, "row 2: |--resolution Declined=cancelled|row 3: |--resolution Shipped=done|!row 4"),
		"negated":            rejectImport("", header+"A,2026-10-05,Closed,Not Done,\n", `--resolution 'Not Done=cancelled'`),
		"empty status":       rejectImport("", header+"A,2026-10-05,,Rejected,2026-10-01\n", "--resolution Rejected=cancelled"),
		"no status":          rejectImport("", "Summary,Due,Resolution,Resolved\nA,2026-10-05,Rejected,2026-10-01\n", "--resolution Rejected=cancelled"),
		"status chosen":      rejectImport("--column status=Status", file, "--resolution Declined=cancelled"),
		"status ignored":     rejectImport("--column status=", file, "--resolution Declined=cancelled"),
		"partly settled":     rejectImport("--resolution Shipped=done", file, "row 2: |!row 3"),
		"invalid flag":       rejectImport("--resolution Declined=open", file, "invalid --resolution value"),
		"contradiction":      rejectImport("--resolution a=done --resolution A=cancelled", file, "give one of them"),
		"settled":            importOnce(flags, file, "row 2: cancelled, because", settled),
		"all others":         importOnce("--resolution Declined=cancelled --resolution *=done", file, "", settled),
		"chosen placeholder": importOnce("--resolution N/A=cancelled", header+"A,2026-10-05,Done,N/A,\n", "", "a 2026-10-05 Cancelled"),
		"GitHub":             importOnce("--column status=State", "Title,Due,State,State reason\nA,2026-10-05,closed,not_planned\n", "", "a 2026-10-05 Cancelled"),
		"no value":           importOnce("", header+"A,2026-10-05,Done,n/a,\n", "", "a 2026-10-05 Completed"),
		"open":               importOnce("", header+"A,2026-10-05,Open,Unresolved,\n", "", "a 2026-10-05"),
		"flags omitted":      {[]importRun{{flags: flags, file: file}, {file: file, output: "3 unchanged"}}, settled},
		"flag corrected": {
			[]importRun{{flags: "--resolution *=done", file: file}, {flags: flags, file: file, output: "row 2: not cancelled"}},
			"a 2026-10-05 Completed 10-01, b 2026-10-06 Completed 10-02, c 2026-10-07 Completed",
		},
		"closed later": {
			[]importRun{{file: header + "A,2026-10-05,Open,,\n"}, {"", header + "A,2026-10-05,Closed,Declined,\n", cmdutil.ExitUsage, "row 2"}},
			"a 2026-10-05",
		},
	})
}
