// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func importInDoubt(file, output string) importRun {
	return importRun{"--strict", file, cmdutil.ExitFailed, "is in doubt|" + output}
}

func importWithoutDoubt(flags, file, output string) importRun {
	return importRun{"--strict " + flags, file, cmdutil.ExitOK, output}
}

func TestImport_RefusesADoubtUntilAColumnSettlesIt(t *testing.T) {
	t.Parallel()
	const active, done, dated = "a 2026-11-20", "a 2026-11-20 Completed", "a 2026-11-20 Completed 09-20"
	const status, noStatus = "--column status=Completed", "--column status="
	const date, noDate = "--column completed-at=Closed", "--column completed-at="
	cases := map[string]importCase{}
	for name, tc := range map[string]struct{ header, cells, confirm, ignore, confirmed string }{
		"short validity":   {"Expires,Completed", "2026-09-20", status, noStatus, dated},
		"long validity":    {"Expires,Completed", "2023-09-20", status, noStatus, dated},
		"check mark":       {"Valid until,Completed", "x", status, noStatus, done},
		"finished renewal": {"Renewal date,Closed", "2026-09-20", date, noDate, dated},
		"last year's":      {"Due,Closed", "2025-09-20", date, noDate, dated},
		"status and date": {
			"Expires,Status,Closed", "Completed,2023-09-20", "--column status=Status " + date, noStatus + " " + noDate, dated,
		},
	} {
		file := "Title," + tc.header + "\nA,2026-11-20," + tc.cells + "\n"
		doubt := importRun{"", file, cmdutil.ExitUsage, tc.confirm + ";|" + tc.ignore + " ("}
		confirm := importWithoutDoubt(tc.confirm, file, "")
		ignore := importWithoutDoubt(tc.ignore, file, "")
		again := importWithoutDoubt("", file, "1 unchanged|as in an earlier run")
		cases[name] = importCase{runs: []importRun{doubt}}
		cases[name+", confirmed"] = importCase{[]importRun{doubt, confirm, again}, tc.confirmed}
		cases[name+", ignored"] = importCase{[]importRun{doubt, ignore, again}, active}
		cases[name+", revised"] = importCase{[]importRun{confirm, ignore, again}, active}
	}
	runImportCases(t, cases)
}

func TestImport_RemembersTheLatestChoiceOfAColumn(t *testing.T) {
	t.Parallel()
	const header, cells = "Title,Expires,Closed\n", ",2026-11-20,2026-11-18\n"
	const a, b, c = "A" + cells, "B" + cells, "C" + cells
	const confirm, done = "--column completed-at=Closed", " 2026-11-20 Completed 11-18"
	const task = "Title,Due,Status\nA,2026-11-20,done\n"
	first := importRun{flags: confirm, file: header + a}
	runImportCases(t, map[string]importCase{
		"new row":        {[]importRun{first, importWithoutDoubt("", header+a+b, "")}, "a" + done + ", b" + done},
		"column removed": {[]importRun{first, {file: "Title,Expires\nA,2026-11-20\n"}, importWithoutDoubt("", header+a, "")}, "a" + done},
		"another import": {[]importRun{first, {"--import-name other", header + b, cmdutil.ExitUsage, confirm}}, "a" + done},
		"removed rows have the old choice": {
			[]importRun{{flags: confirm, file: header + a + b}, {flags: "--column completed-at= --rename a= --rename b=", file: header + c}, {file: header + c}},
			"a" + done + ", b" + done + ", c 2026-11-20",
		},
		"a certain completion stays": {[]importRun{{file: task}, {flags: "--column status=", file: task}}, "a 2026-11-20 Completed"},
	})
}

func TestImport_APreviousOrPlannedDateCompletesNothing(t *testing.T) {
	t.Parallel()
	const row, active, done = "\nA,2026-11-20,2026-09-20\n", "a 2026-11-20", "a 2026-11-20 Completed 09-20"
	// This leaves the item that release 5 created for each of the files.
	earlier := importRun{file: "Title,Due,Closed" + row}
	cases := map[string]importCase{
		"actual":         {[]importRun{importWithoutDoubt("", "Title,Due,Completion date (actual)"+row, "")}, done},
		"unknown remark": rejectImport("", "Title,Due,Completion date (geplant)"+row, "the remark in the header"),
		"extension":      importOnce("--column due=LoanExtension", "Title,Loan extension,Closed"+row, "", done),
	}
	for header, flags := range map[string]string{
		"Next due,Date completed":       "--column due=NextDue",
		"next_review,Completed":         "--column due=NextReview",
		"Due,Completion date (planned)": "",
		"Due,Done [target]":             "",
	} {
		file := "Title," + header + row
		refused := importRun{flags, file, cmdutil.ExitUsage, "row 2: |if the column ends the task"}
		changed := importRun{flags: flags, file: strings.Replace(file, "09-20", "09-21", 1)}
		cases[header+" existing"] = importCase{[]importRun{earlier, refused}, done}
		if isPlanned := flags == ""; isPlanned {
			cases[header] = importCase{runs: []importRun{refused}}
		} else {
			cases[header] = importCase{[]importRun{{flags: flags, file: file}, importWithoutDoubt(flags, file, "1 unchanged")}, active}
			cases[header+" changed"] = importCase{[]importRun{earlier, changed}, active}
		}
		cases[header+" ignored"] = importCase{
			[]importRun{earlier, {flags: flags + " --column status= --column completed-at=", file: file}}, active,
		}
	}
	runImportCases(t, cases)
}

func TestImport_ANewDateBesideTheNextDeadlineCompletesThePreviousOne(t *testing.T) {
	t.Parallel()
	const command, start = importInZone + " --column due=NextDue", "Title,Next due,Date completed\nA,"
	for date, want := range map[string]bool{"2026-08-20": false, "2026-11-19": true} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil))
		runImport(t, s, command, start+"2026-11-20,2026-08-20\n", cmdutil.ExitOK)
		runImport(t, s, command, start+"2027-02-20,"+date+"\n", cmdutil.ExitOK)
		item := s.GetItem("a")
		if hasCompletion := item.Spec.Completion != nil; hasCompletion != want || deadline.Wanted(item) != v1alpha1.StateActive {
			t.Errorf("%s: want an active item with a completion: %t, got %+v", date, want, item.Spec)
		}
	}
}

func TestImport_AdvisesNoFlagForTheLastCompletionBesideTheNextDeadline(t *testing.T) {
	t.Parallel()
	const flag, quiet = "--column due=NextDue", "!Warning: row|!--column"
	cases := map[string]importCase{
		"planned": rejectImport("", "Task,Done (planned),Due\nDrill,2026-11-19,2027-02-20\n", "if the column ends the task"),
		"a word":  rejectImport(flag, "Task,Status,Next due\nDrill,done,2027-02-20\n", "the due column has the next deadline"),
	}
	for _, header := range []string{"Completed on", "Done"} {
		start := "Task," + header + ",Next due\nDrill,"
		first := importWithoutDoubt(flag, start+"2026-08-20,2026-11-20\n", quiet)
		next := importWithoutDoubt(flag, start+"2026-11-19,2027-02-20\n", quiet)
		cases[header] = importCase{[]importRun{first, next, next}, "drill 2027-02-20"}
	}
	runImportCases(t, cases)
}

func TestImport_SaysThatAnIgnoredStatusCancelsNothing(t *testing.T) {
	t.Parallel()
	const warning = "--column status= ignores cancellations too"
	const file = "Title,Expires,Status\nA,2026-11-20,done\nB,2026-11-20,cancelled\n"
	runImportCases(t, map[string]importCase{
		"status":             rejectImport("", file, warning),
		"ignored":            importOnce("--column status=", file, "!"+warning, "a 2026-11-20, b 2026-11-20"),
		"date of completion": rejectImport("", "Title,Expires,Closed\nA,2026-11-20,2026-11-19\n", "--column completed-at=|!cancellations"),
	})
}

func TestImport_FindsTheDeadlineThatIsDone(t *testing.T) {
	t.Parallel()
	file := func(cells string) string { return "Title,Due,Status,Resolved\nA," + cells + "\n" }
	sure := func(cells string) importRun { return importWithoutDoubt("", file(cells), "") }
	unsure := func(cells string) importRun { return importInDoubt(file(cells), `use "complete"`) }
	const nextDone = "2027-11-15,done,"
	first := sure("2026-11-15,,")
	next := sure("2027-11-15,,")
	runImportCases(t, map[string]importCase{
		"a run later":    {[]importRun{first, next, next, unsure(nextDone), unsure(nextDone)}, "a 2027-11-15"},
		"date corrected": {[]importRun{first, sure("2027-11-20,,"), unsure(nextDone)}, "a 2027-11-15"},
		"status cleared": {[]importRun{first, next, unsure(nextDone), next}, "a 2027-11-15"},
		"then completed": {
			[]importRun{first, next, unsure(nextDone), {file: "complete a --due 2027-11-15T09:00:00Z"}, sure(nextDone)},
			"a 2027-11-15 Completed 12-01",
		},
		"previous was done":      {[]importRun{sure("2026-11-15,done,"), next, sure(nextDone)}, "a 2027-11-15 Completed"},
		"previous was completed": {[]importRun{first, {file: "complete a"}, next, sure(nextDone)}, "a 2027-11-15 Completed"},
		"180 days ahead":         {[]importRun{first, sure("2027-05-30,,"), sure("2027-05-30,done,")}, "a 2027-05-30 Completed"},
		"181 days ahead":         {[]importRun{first, sure("2027-05-31,,"), unsure("2027-05-31,done,")}, "a 2027-05-31"},

		"postponed":              {[]importRun{first, sure("2026-11-22,done,2026-11-21")}, "a 2026-11-22 Completed 11-21"},
		"postponed, no status":   {[]importRun{first, sure("2026-11-22,,2026-11-23")}, "a 2026-11-22 Completed 11-23"},
		"nearer to the old date": {[]importRun{first, unsure("2026-11-22,done,2026-11-16")}, "a 2026-11-22"},
		"not due yet":            {[]importRun{first, unsure("2026-12-02,done,2026-11-30")}, "a 2026-12-02"},
		"no date of completion":  {[]importRun{first, unsure("2026-11-22,done,")}, "a 2026-11-22"},
		"confirmed column": {
			[]importRun{first, importWithoutDoubt("--column completed-at=Resolved", file("2027-11-15,,2026-11-14"), "")}, "a 2027-11-15",
		},
	})
}

// Older plugins do not record the date that a row has left.
func TestImport_FindsTheUnfinishedDeadlineInTheHistory(t *testing.T) {
	t.Parallel()
	s := runSteps(t, "Status", []string{"2027-11-15,"}, "")
	item := s.GetItem("a")
	item.Status.History = &v1alpha1.History{Actions: []v1alpha1.ActionRecord{
		{Type: v1alpha1.ActionRescheduled, DueTime: clitest.MetaTime(clitest.Now), NewDueTime: deadline.ManifestDueTime(item)},
	}}
	if err := s.Client.Status().Update(t.Context(), item); err != nil {
		t.Fatal(err)
	}
	runImport(t, s, importInZone, "Title,Due,Status\nA,2027-11-15,done\n", cmdutil.ExitOK, "but the item is active")
}

func TestImport_PreviewsANewTimeOfCompletion(t *testing.T) {
	t.Parallel()
	runSteps(t, "Closed", []string{"2026-11-20,x", "2026-11-20,2026-11-19"}, `-> "2026-11-19T09:00:00Z"`)
}
