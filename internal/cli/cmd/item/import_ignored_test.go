// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_RefusesIgnoredColumnsThatChangeTheResult(t *testing.T) {
	t.Parallel()
	const rows, want = "\nA,2027-03-01 18:00,America/New_York\n", "a 2027-03-01 18:00"
	const refusal = `is ignored, so the dates would be read in UTC instead of "America/New_York"`
	runImportCases(t, map[string]importCase{
		"time zone":    rejectImport("", "Title,Due,Time zone"+rows, `row 2: "Time zone" (C) `+refusal),
		"abbreviated":  rejectImport("", "Title,Due,TZ"+rows, refusal),
		"of the date":  rejectImport("", "Title,Due,Due timezone"+rows, refusal),
		"same zone":    importOnce("--time-zone America/New_York", "Title,Due,Time zone"+rows, "!is ignored", "a 2027-03-01 23:00"),
		"in the cell":  importOnce("", "Title,Due,Time zone\nA,2027-03-01T18:00:00Z,Asia/Tokyo\n", "!is ignored", want),
		"DNS zone":     importOnce("", "Title,Due,Zone\nA,2027-03-01 18:00,example.com\n", "!is ignored", want),
		"open outcome": importOnce("", "Title,Due,Outcome\nA,2027-03-01 18:00,Open\n", "!is ignored", want),
	})
}

func TestImport_RefusesAReportThatItWouldMisread(t *testing.T) {
	t.Parallel()
	source := clitest.NewShell(t, clitest.FakeOperator(nil))
	runImport(t, source, "import - --import-name stdin --yes --time-zone America/New_York",
		"Title,Due,Status\nA,2026-11-01,done\nB,2026-11-02,cancelled\nC,2026-11-03,\n", cmdutil.ExitOK)
	report, errOut, code := source.Run("export -o csv --time-zone America/New_York")
	if code != cmdutil.ExitOK {
		t.Fatal(errOut)
	}
	runImport(t, clitest.NewShell(t, clitest.FakeOperator(nil)), importInZone+" --column due=Due", report, cmdutil.ExitUsage,
		`rows 2-4: "Time zone" (R) is ignored`, `rows 2-3: "Outcome" (G) has a value such as`)
}
