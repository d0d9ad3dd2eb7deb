// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_RefusesATitleThatMovesToAnotherKey(t *testing.T) {
	t.Parallel()
	const (
		header   = "ID,Title,Due\n"
		first    = header + "#1,Backup,2027-03-01\n#2,Audit,2027-04-01\n"
		inserted = header + "#1,Patch,2027-02-01\n#2,Backup,2027-03-01\n#3,Audit,2027-04-01\n"
	)
	for _, prefix := range []string{"#", "No. ", "T-", "10"} {
		for name, file := range map[string]string{
			"inserted":  inserted,
			"deleted":   header + "#1,Audit,2027-04-01\n",
			"same day":  header + "#1,Patch,2027-03-01\n#2,Backup,2027-03-01\n",
			"next year": strings.ReplaceAll(inserted, "2027", "2028"),
			"sorted":    header + "#3,Audit,2027-04-01\n#2,Backup,2027-03-01\n#1,Patch,2027-02-01\n",
			"swapped":   header + "#1,Audit,2027-04-02\n#2,Backup,2027-03-02\n",
		} {
			t.Run(prefix+name, func(t *testing.T) {
				t.Parallel()
				s := newImportedShell(t, strings.ReplaceAll(first, "#", prefix))
				runImport(t, s, importInZone, strings.ReplaceAll(file, "#", prefix), cmdutil.ExitFailed,
					"nothing was written", "--column id=\n", "--column id=ID")
			})
		}
	}
	letters := strings.NewReplacer("#", "t")
	start := importRun{file: letters.Replace(first)}
	runImportCases(t, map[string]importCase{
		"row numbers": {
			[]importRun{start, {file: "complete t1"}, {flags: "--column id=", file: letters.Replace(inserted)}, {file: letters.Replace(inserted)}},
			"patch 2027-02-01, t1 2027-03-01 Completed 12-01, t2 2027-04-01",
		},
		"keys": {
			[]importRun{start, {flags: "--column id=ID", file: letters.Replace(inserted)}, {file: letters.Replace(inserted)}},
			"t1 2027-02-01, t2 2027-03-01, t3 2027-04-01",
		},
		"finished, and another task has its day": {
			[]importRun{start, {file: "complete t1"}, {"", header + "t1,Patch,2027-03-01\nt2,Backup,2027-03-31\n", cmdutil.ExitFailed, "row numbers"}},
			"t1 2027-03-01 Completed 12-01, t2 2027-04-01",
		},
		"retitled":       {[]importRun{start, {file: header + "t1,Restore,2027-03-01\nt2,Audit,2027-04-01\n"}}, "t1 2027-03-01, t2 2027-04-01"},
		"title repeated": {[]importRun{start, {file: header + "t1,Audit,2027-03-01\nt2,Audit,2027-04-01\n"}}, "t1 2027-03-01, t2 2027-04-01"},
		"key replaced": {
			[]importRun{start, {file: header + "t3,Backup,2028-03-01\nt2,Audit,2027-04-01\n"}}, "t1 2027-03-01, t2 2027-04-01, t3 2028-03-01",
		},
	})
}

func TestImport_AcceptsTicketNumbersWithAHash(t *testing.T) {
	t.Parallel()
	s := newImportedShell(t, "ID,Title,Due\n#4711,Backup,2027-03-01\n")
	runImport(t, s, importInZone, "ID,Title,Due\n#4712,Audit,2027-02-01\n#4711,Restore,2027-04-01\n", cmdutil.ExitOK, "1 to create, 1 to update")
}

func newImportedShell(t *testing.T, file string) *clitest.Shell {
	t.Helper()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	runImport(t, s, importInZone, file, cmdutil.ExitOK)
	return s
}
