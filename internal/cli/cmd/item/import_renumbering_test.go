// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_PassesNoActionToAnotherRow(t *testing.T) {
	t.Parallel()
	const start = "ID,Title,Due\n"
	const inserted = start + "1,Audit,2027-01-03\n2,VAT,2027-01-05\n3,Payroll,2027-01-20\n"
	const both, done = "1 2027-01-05, 2 2027-01-20", " Completed 12-01"
	first := importRun{file: start + "1,VAT,2027-01-05\n2,Payroll,2027-01-20\n"}
	complete := importRun{file: "complete 2"}
	refuse := func(file string) importRun { return importRun{"", file, cmdutil.ExitFailed, "--column id=|--rename"} }
	runImportCases(t, map[string]importCase{
		"completed":   {[]importRun{first, complete, refuse(inserted)}, both + done},
		"cancelled":   {[]importRun{first, {file: "cancel 2 --yes"}, refuse(inserted)}, both + " Cancelled"},
		"snoozed":     {[]importRun{first, {file: "snooze 1 --until 2027-02-01"}, refuse(inserted)}, both},
		"row deleted": {[]importRun{first, {file: "assign 1 --to ada"}, refuse(start + "1,Payroll,2027-01-20\n")}, both},
		"no action":   {[]importRun{first, {file: inserted}}, "1 2027-01-03, 2 2027-01-05, 3 2027-01-20"},
		"retitled":    {[]importRun{first, complete, {file: strings.Replace(first.file, "Payroll", "VAT", 1)}}, both + done},
		"by title": {
			[]importRun{first, complete, {flags: "--column id=", file: inserted}, {file: inserted}}, both + done + ", audit 2027-01-03",
		},
		"confirmed": {
			[]importRun{first, complete, {flags: "--rename 2=2", file: inserted}}, "1 2027-01-03, 2 2027-01-05" + done + ", 3 2027-01-20",
		},
	})
}

// numbered returns the import of a sheet whose IDs are its row numbers.
func numbered(rows ...string) importRun {
	var file strings.Builder
	file.WriteString("ID,Title,Due,Status\n")
	for i, row := range rows {
		fmt.Fprintf(&file, "%d,%s\n", i+1, row)
	}
	return importRun{file: file.String()}
}

func (r importRun) refusedAsRenumbered() importRun {
	return importRun{r.flags, r.file, cmdutil.ExitFailed, "seem to be renumbered|--column id="}
}

func (r importRun) withFlags(flags string) importRun {
	r.flags = flags
	return r
}

func TestImport_PassesNoFinishedItemToAnotherRow(t *testing.T) {
	t.Parallel()
	const audit, vat, payroll = "Audit,2026-11-28,done", "VAT,2026-11-30,", "Payroll,2027-01-20,"
	const unchanged = "1 2026-11-28 Completed, 2 2026-11-30, 3 2027-01-20"
	first := numbered(audit, vat, payroll)
	tidied := numbered(vat, payroll)
	runImportCases(t, map[string]importCase{
		"done row deleted": {[]importRun{first, tidied.refusedAsRenumbered()}, unchanged},
		"sorted":           {[]importRun{first, numbered(payroll, vat, audit).refusedAsRenumbered()}, unchanged},
		"cancelled row deleted": {
			[]importRun{numbered("Audit,2026-11-28,cancelled", vat), numbered(vat).refusedAsRenumbered()},
			"1 2026-11-28 Cancelled, 2 2026-11-30",
		},
		"same date": {
			[]importRun{numbered("Audit,2026-11-30,done", vat), numbered(vat).refusedAsRenumbered()},
			"1 2026-11-30 Completed, 2 2026-11-30",
		},
		"row inserted": {
			[]importRun{numbered(audit), numbered(vat, audit).refusedAsRenumbered()}, "1 2026-11-28 Completed",
		},
		"last row moves up": {
			[]importRun{numbered(payroll, vat), {file: "complete 2"}, numbered(vat).refusedAsRenumbered()},
			"1 2027-01-20, 2 2026-11-30 Completed 12-01",
		},
		"by title": {[]importRun{first, tidied.withFlags("--column id="), tidied}, unchanged},
		"number of a removed row": {
			[]importRun{
				numbered(vat, "Lease,2027-02-01,"), numbered(vat).withFlags("--cancel-missing"), numbered(payroll, vat),
			},
			"1 2027-01-20, 2 2026-11-30",
		},
	})
}

func TestImport_PassesNoNotifiedItemToAnotherRow(t *testing.T) {
	t.Parallel()
	const vat, payroll = "VAT,2026-11-30,", "Payroll,2027-01-20,"
	for name, status := range map[string]v1alpha1.WorkItemStatus{
		"current":    {Notifications: []v1alpha1.Intent{{ProviderName: "chat"}}},
		"in history": {History: &v1alpha1.History{Deliveries: []v1alpha1.DeliveryRecord{{}}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil))
			runImport(t, s, importInZone, numbered(payroll, vat).file, cmdutil.ExitOK)
			item := s.GetItem("2")
			item.Status = status
			if err := s.Client.Status().Update(t.Context(), item); err != nil {
				t.Fatal(err)
			}
			for _, run := range []importRun{numbered(vat, payroll), numbered(vat)} {
				runImport(t, s, importInZone, run.file, cmdutil.ExitFailed, "seem to be renumbered")
			}
			runImport(t, s, importInZone, numbered(payroll, "VAT return,2026-12-30,").file, cmdutil.ExitOK)
		})
	}
}

func TestImport_PassesNoCompletionToAReusedID(t *testing.T) {
	t.Parallel()
	const vat, unchanged = "VAT,2027-01-05,", "1 2027-01-05, 2 2027-01-20 Completed 12-01"
	first := numbered(vat, "Payroll,2027-01-20,")
	complete := importRun{file: "complete 2"}
	reused := numbered(vat, "Audit,2027-01-15,")
	runImportCases(t, map[string]importCase{
		"completed": {[]importRun{first, complete, reused.refusedAsRenumbered()}, unchanged},
		"cancelled": {
			[]importRun{first, {file: "cancel 2 --yes"}, numbered(vat, "Audit,2027-03-15,").refusedAsRenumbered()},
			"1 2027-01-05, 2 2027-01-20 Cancelled",
		},
		"by title": {
			[]importRun{first, complete, reused.withFlags("--column id="), reused}, unchanged + ", audit 2027-01-15",
		},
		"same task": {
			[]importRun{first, complete, reused.withFlags("--rename 2=2"), reused},
			"1 2027-01-05, 2 2027-01-15 Completed 12-01",
		},
	})
}

func TestImport_AcceptsEditsOfFinishedRowsThatKeepTheirIDs(t *testing.T) {
	t.Parallel()
	const q4, q1 = "VAT Q4,2026-11-10,", "VAT Q1,2027-02-10,"
	const backup, lease = "Backup,2026-11-10,done", "Lease,2027-02-10,"
	const both = "1 2026-11-10 Completed, 2 2027-02-10"
	complete := importRun{file: "complete 1"}
	runImportCases(t, map[string]importCase{
		"next quarter":                {[]importRun{numbered(q4 + "done"), numbered(q1)}, "1 2027-02-10"},
		"next quarter after complete": {[]importRun{numbered(q4), complete, numbered(q1)}, "1 2027-02-10"},
		"title of last year's row": {
			[]importRun{numbered(q4+"done", "VAT Q1,2026-02-10,done"), numbered(q1)},
			"1 2027-02-10, 2 2026-02-10 Completed",
		},
		"titles swapped": {
			[]importRun{numbered(backup, lease), numbered("Lease,2026-11-10,done", "Backup,2027-02-10,")}, both,
		},
		"title goes to a new row": {
			[]importRun{numbered(backup), numbered("Backup 2026,2026-11-10,done", "Backup,2027-02-10,")}, both,
		},
		"date corrected": {
			[]importRun{numbered(q4), complete, numbered("VAT Q4,2026-11-09,")}, "1 2026-11-09 Completed 12-01",
		},
		"no IDs": {
			[]importRun{
				{file: "Name,Due\nVAT Q4,2026-11-10\n"}, {file: "complete vat-q4"}, {file: "Name,Due\nVAT (Q4),2026-11-09\n"},
			},
			"vat-q4 2026-11-09 Completed 12-01",
		},
		"adopted": {
			[]importRun{numbered(q4), complete, numbered("VAT,2026-11-09,").withFlags("--import-name other --adopt")},
			"1 2026-11-09 Completed 12-01",
		},
	})
}

func TestImport_AcceptsATitleThatPassesToARowWithAnotherDay(t *testing.T) {
	t.Parallel()
	const start = "ID,Title,Due,Status\n"
	const first = start + "1001,Send draft,2026-12-02,\n1002,Client review,2026-12-03,\n1003,Kick-off,2026-11-20,done\n"
	for name, tc := range map[string]struct{ rows, want string }{
		"next steps": {
			"1001,Client review,2026-12-16,\n1002,File return,2026-12-09,\n",
			"1001 2026-12-16, 1002 2026-12-09, 1003 2026-11-20 Completed",
		},
		"titles swapped": {
			"1001,Client review,2026-12-16,\n1002,Send draft,2026-12-09,\n",
			"1001 2026-12-16, 1002 2026-12-09, 1003 2026-11-20 Completed",
		},
		"day of another title": {
			"1001,Client review,2026-12-16,\n1002,File return,2026-12-02,\n",
			"1001 2026-12-16, 1002 2026-12-02, 1003 2026-11-20 Completed",
		},
		"from a removed row": {"1001,Client review,2026-12-16,\n", "1001 2026-12-16, 1002 2026-12-03, 1003 2026-11-20 Completed"},
		"to a finished row": {
			"1001,Client review,2026-12-16,\n1002,File return,2026-12-09,\n1003,Send draft,2026-12-18,\n",
			"1001 2026-12-16, 1002 2026-12-09, 1003 2026-12-18",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil))
			runImport(t, s, importInZone, first, cmdutil.ExitOK)
			reminded := s.GetItem("1002")
			reminded.Status.Notifications = []v1alpha1.Intent{{ProviderName: "chat"}}
			if err := s.Client.Status().Update(t.Context(), reminded); err != nil {
				t.Fatal(err)
			}
			runImport(t, s, importInZone, start+tc.rows, cmdutil.ExitOK, "both the title and the date change")
			if got := describeItems(t, s); got != tc.want {
				t.Errorf("got the items %q, want %q", got, tc.want)
			}
		})
	}
}

func TestImport_PassesATitleOfACompletedItemUnlessTheCompletionIsMisplaced(t *testing.T) {
	t.Parallel()
	const draft, review, nextReview = "Draft,2026-12-02,", "Review,2026-12-03,", "Review,2026-12-16,"
	const unchanged = "1 2026-12-02, 2 2026-12-03 Completed 12-01"
	after := func(run importRun) []importRun {
		return []importRun{numbered(draft, review), {file: "complete 2"}, run}
	}
	runImportCases(t, map[string]importCase{
		"next steps":          {after(numbered(nextReview, "Filing,2026-12-09,")), "1 2026-12-16, 2 2026-12-09"},
		"open row inherits":   {after(numbered(nextReview, "Filing,2026-12-03,").refusedAsRenumbered()), unchanged},
		"completed row moves": {after(numbered(review, "Filing,2026-12-09,").refusedAsRenumbered()), unchanged},
		"completed row moves to a namesake": {
			[]importRun{
				numbered(review, nextReview),
				{file: "complete 1"},
				{"", numbered("Filing,2026-12-09,", review, nextReview).file, cmdutil.ExitFailed, "seem to be renumbered"},
			},
			"1 2026-12-03 Completed 12-01, 2 2026-12-16",
		},
	})
}

// VAT looks like the next step of row 1, and Payroll involves no finished or notified item.
func TestImport_OnlyWarnsOfARenumberedRowThatIsPostponedToo(t *testing.T) {
	t.Parallel()
	first := numbered("Audit,2026-11-28,done", "VAT,2026-11-30,", "Payroll,2027-01-20,")
	tidied := numbered("VAT,2026-12-30,", "Payroll,2027-01-20,")
	tidied.output = "both the title and the date change|no longer in the file, but still active: 3"
	runImportCases(t, map[string]importCase{
		"next row postponed": {[]importRun{first, tidied}, "1 2026-12-30, 2 2027-01-20, 3 2027-01-20"},
	})
}

func TestImport_RemembersThatTheIDsAreIgnored(t *testing.T) {
	t.Parallel()
	cases := map[string]importCase{}
	for _, field := range []string{"id", "name"} {
		header := field + ",Title,Due\n"
		flag := "--column " + field + "="
		first := importRun{flags: flag, file: header + "1,VAT,2027-01-05\n2,Payroll,2027-01-20\n"}
		sorted := importRun{file: header + "1,Payroll,2027-01-20\n2,VAT,2027-01-05\n"}
		sorted.output = "2 unchanged|using " + flag + " as in an earlier run"
		cases[field] = importCase{
			[]importRun{first, {file: first.file}, {file: "complete vat"}, sorted},
			"payroll 2027-01-20, vat 2027-01-05 Completed 12-01",
		}
	}
	vat := numbered("VAT,2027-01-05,")
	retitled := importRun{file: numbered("VAT return,2027-01-05,").file, output: "!as in an earlier run"}
	cases["chosen again"] = importCase{
		[]importRun{vat.withFlags("--column id="), vat.withFlags("--column id=ID"), retitled}, "vat 2027-01-05",
	}
	runImportCases(t, cases)
}

func TestImport_AcceptsACorrectedRowWhoseIDIsNoNumber(t *testing.T) {
	t.Parallel()
	const start = "Issue key,Summary,Due\n"
	runs := []importRun{{file: start + "OPS-2,Pay,2027-01-25\n"}, {file: "complete ops-2"}, {file: start + "OPS-2,Payroll,2027-01-22\n"}}
	runImportCases(t, map[string]importCase{"completed": {runs, "ops-2 2027-01-22 Completed 12-01"}})
}

func TestImport_AdvisesMatchingByTitleOnlyIfTheTitlesDiffer(t *testing.T) {
	t.Parallel()
	const first, second = "VAT,2026-11-30,", "VAT,2027-03-30,"
	tidied := importRun{"", numbered(first, second).file, cmdutil.ExitFailed, "give each row its former id|!--column id="}
	runs := []importRun{numbered("Audit,2026-11-28,done", first, second), tidied}
	runImportCases(t, map[string]importCase{"two are equal": {runs, "1 2026-11-28 Completed, 2 2026-11-30, 3 2027-03-30"}})
}

func TestImport_AdvisesRenameFirstForACorrectedRow(t *testing.T) {
	t.Parallel()
	const start = "ID,Title,Due\n"
	const corrected = start + "1001,Audit 2026 (external),2026-11-11\n"
	const advice = `"Audit 2026 (external)"; if the id is unchanged and it is the same task, add --rename 1001=1001; otherwise` +
		"|in this and later runs with --column id="
	runs := []importRun{
		{file: start + "1001,Audit 2026,2026-11-15\n"},
		{file: "complete 1001"},
		{"", corrected, cmdutil.ExitFailed, advice},
		{"--rename 1001=1001", corrected, cmdutil.ExitOK, "Notifications sent immediately: 0"},
		{"", corrected, cmdutil.ExitOK, "1 unchanged"},
	}
	runImportCases(t, map[string]importCase{"completed": {runs, "1001 2026-11-11 Completed 12-01"}})
}

func TestImport_ErrorsNameARememberedEmptyColumnFlag(t *testing.T) {
	t.Parallel()
	const cause = `an earlier run had --column id=, so "ID" (A) is ignored; if the rows have never been renumbered, use --column id=ID`
	const absent = "!an earlier run"
	const vat, onlyVAT = "VAT,2027-01-05,", "vat 2027-01-05"
	const named = "ID,Name,Title,Due\n"
	first := numbered(vat).withFlags("--column id=")
	repeated := numbered(vat, "VAT,2027-03-30,").file
	retitled := numbered("VAT return,2027-01-05,").file
	runImportCases(t, map[string]importCase{
		"repeated title": {
			[]importRun{first, {"", repeated, cmdutil.ExitUsage, cause}, {flags: "--column id=ID", file: repeated}},
			"2 2027-03-30, " + onlyVAT,
		},
		"empty name":   {[]importRun{first, {"", named + "1,,VAT,2027-01-05\n", cmdutil.ExitUsage, cause}}, onlyVAT},
		"rename to ID": {[]importRun{first, {"--rename vat=1", retitled, cmdutil.ExitUsage, cause}}, onlyVAT},
		"item of another import": {
			[]importRun{
				first,
				{flags: "--import-name other", file: "Title,Due\nLease,2027-02-01\n"},
				{"", numbered(vat, "Lease,2027-03-01,").file, cmdutil.ExitFailed, cause},
			},
			"lease 2027-02-01, " + onlyVAT,
		},
		"names swapped": {
			[]importRun{
				{flags: "--column id=", file: named + "1,a,VAT,2027-01-05\n2,b,Lease,2027-02-01\n"},
				{file: "complete a"},
				{"", named + "1,b,VAT,2027-01-05\n2,a,Lease,2027-02-01\n", cmdutil.ExitFailed, cause},
			},
			"a 2027-01-05 Completed 12-01, b 2027-02-01",
		},
		"ignored names": {
			[]importRun{
				{flags: "--column name=", file: "Name,Title,Due\na,VAT,2027-01-05\n"},
				{"", "Name,Title,Due\na,VAT,2027-01-05\nb,VAT,2027-03-30\n", cmdutil.ExitUsage, "an earlier run had --column name=, so"},
			},
			onlyVAT,
		},
		"flag of this run": {[]importRun{first, {"--column id=", repeated, cmdutil.ExitUsage, absent}}, onlyVAT},
		"no ID column":     {[]importRun{first, {"", "Title,Due\nVAT,2027-01-05\nVAT,2027-03-30\n", cmdutil.ExitUsage, absent}}, onlyVAT},
		"invalid date":     {[]importRun{first, {"", numbered("VAT,2027-02-31,").file, cmdutil.ExitUsage, absent}}, onlyVAT},
		"empty title":      {[]importRun{first, {"", numbered(",2027-01-05,").file, cmdutil.ExitUsage, absent}}, onlyVAT},
	})
}

func TestImport_WarnsThatPastDeadlinesGetTheNewTitle(t *testing.T) {
	t.Parallel()
	const warning = "reports show its past deadlines under the new title"
	after := func(run importRun, output string) []importRun {
		run.output = output
		december := numbered("Bank reconciliation,2026-12-05,", "VAT return,2026-12-10,", "Payroll,2026-12-28,")
		return []importRun{december, {file: "complete 1 3"}, run}
	}
	const payroll = ", 3 2026-12-28 Completed 12-01"
	runImportCases(t, map[string]importCase{
		"next month without the first row": {
			after(numbered("VAT return,2027-01-10,", "Payroll,2027-01-28,"), warning), "1 2027-01-10, 2 2027-01-28" + payroll,
		},
		"next month with the same titles": {
			after(numbered("Bank reconciliation,2027-01-05,", "VAT return,2027-01-10,"), "!"+warning), "1 2027-01-05, 2 2027-01-10" + payroll,
		},
		"title corrected": {
			after(numbered("Bank reconciliation,2026-12-05,", "VAT filing,2026-12-10,"), "!"+warning),
			"1 2026-12-05 Completed 12-01, 2 2026-12-10" + payroll,
		},
	})
}
