// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// staff returns the import of a sheet whose rows share a title, and whose IDs are its row numbers. Each row is an owner, which a
// due date and a status can follow, as in "bob,2026-12-07,done". The default date is 2026-11-30.
func staff(rows ...string) importRun {
	var file strings.Builder
	file.WriteString("ID,Title,Owner,Due,Status\n")
	for i, row := range rows {
		if !strings.Contains(row, ",") {
			row += ",2026-11-30"
		}
		fmt.Fprintf(&file, "%d,Safety training,%s\n", i+1, row)
	}
	return importRun{file: file.String()}
}

// refusedAs expects the error that an item would pass between two owners, as in `"bob" to "ada"`.
func (r importRun) refusedAs(owners string) importRun {
	return importRun{r.flags, r.file, cmdutil.ExitFailed, "would pass from " + owners + "|seem to be renumbered|!--column id="}
}

func TestImport_PassesNoActionToAnotherOwner(t *testing.T) {
	t.Parallel()
	cases := map[string]importCase{}
	for action, state := range map[string]string{
		"complete %d":                  " Completed 12-01",
		"cancel %d --yes":              " Cancelled",
		"ack %d":                       "",
		"snooze %d --until 2027-02-01": "",
	} {
		for edit, run := range map[string]importRun{
			"row inserted": staff("ada", "bob", "cy"),
			"row deleted":  staff("cy"),
			"sorted":       staff("cy", "bob"),
		} {
			for row, want := range map[int]string{1: "1 2026-11-30%s, 2 2026-11-30", 2: "1 2026-11-30, 2 2026-11-30%s"} {
				command := fmt.Sprintf(action, row)
				runs := []importRun{staff("bob", "cy"), {file: command}, run.refusedAs("")}
				cases[command+", "+edit] = importCase{runs, fmt.Sprintf(want, state)}
			}
		}
	}
	runImportCases(t, cases)
}

func TestImport_PassesNoFinishedItemToAnotherOwner(t *testing.T) {
	t.Parallel()
	const bob = "bob,2026-11-30,done"
	const firstDone, secondDone = "1 2026-11-30 Completed, 2 2026-11-30", "1 2026-11-30, 2 2026-11-30 Completed"
	runImportCases(t, map[string]importCase{
		"row inserted":      {[]importRun{staff(bob, "cy"), staff("ada", bob, "cy").refusedAs(`"bob" to "ada"`)}, firstDone},
		"done row deleted":  {[]importRun{staff(bob, "cy"), staff("cy").refusedAs(`"bob" to "cy"`)}, firstDone},
		"last row moves up": {[]importRun{staff("cy", bob), staff(bob).refusedAs(`"cy" to "bob"`)}, secondDone},
		"tenth row moves up": {
			[]importRun{
				{file: "ID,Title,Due,Owner,Status\nT9,Training,2026-11-30,cy,\nT10,Training,2026-11-30,bob,done\n"},
				importRun{file: "ID,Title,Due,Owner,Status\nT9,Training,2026-11-30,bob,done\n"}.refusedAs(`"cy" to "bob"`),
			},
			"t10 2026-11-30 Completed, t9 2026-11-30",
		},
		"rota sorted": {
			[]importRun{staff("bob", "cy,2026-12-07"), {file: "complete 1"}, staff("cy,2026-12-07", "bob").refusedAs(`"bob" to "cy"`)},
			"1 2026-11-30 Completed 12-01, 2 2026-12-07",
		},
	})
}

func TestImport_FindsRenumberedOwnersDespiteOtherEdits(t *testing.T) {
	t.Parallel()
	const want = "1 2026-11-30 Completed 12-01, 2 2026-11-30"
	first := staff("bob", "cy")
	complete := importRun{file: "complete 1"}
	capitalized := staff("ada", "bob", "cy")
	capitalized.file = strings.ReplaceAll(capitalized.file, "training", "Training")
	runImportCases(t, map[string]importCase{
		"case of the owners": {[]importRun{staff("Bob", "Cy"), complete, staff("ADA", "BOB", "CY").refusedAs(`"Bob" to "ADA"`)}, want},
		"case of the title":  {[]importRun{first, complete, capitalized.refusedAs(`"bob" to "ada"`)}, want},
		"empty row inserted": {[]importRun{first, complete, staff("", "bob", "cy").refusedAs(`"bob" to no owner`)}, want},
		"empty row deleted":  {[]importRun{staff("", "cy"), complete, staff("cy").refusedAs(`no owner to "cy"`)}, want},
		"assigned in the cluster": {
			[]importRun{first, {file: "assign 1 --to dee"}, complete, staff("ada", "bob", "cy").refusedAs(`"dee" to "ada"`)}, want,
		},
	})
}

func TestImport_AcceptsOtherChangesOfOwners(t *testing.T) {
	t.Parallel()
	const two = "1 2026-11-30 Completed 12-01, 2 2026-11-30"
	const three = two + ", 3 2026-11-30"
	const onlyRow2 = "ID,Title,Due,Owner\n2,Safety training,2026-11-30,"
	first := staff("bob", "cy")
	complete := importRun{file: "complete 1"}
	rota := staff("bob", "cy,2026-12-07")
	withoutOwners := numbered("Safety training,2026-11-30,", "Safety training,2026-11-30,", "Safety training,2026-11-30,")
	runImportCases(t, map[string]importCase{
		"no action":               {[]importRun{first, staff("ada", "bob", "cy")}, "1 2026-11-30, 2 2026-11-30, 3 2026-11-30"},
		"row appended":            {[]importRun{first, complete, staff("bob", "cy", "ada")}, three},
		"handover to a newcomer":  {[]importRun{first, complete, staff("ada", "cy")}, two},
		"handover to a colleague": {[]importRun{first, complete, staff("cy", "cy")}, two},
		"handover after a row was cancelled": {
			[]importRun{first, complete, staff("bob").withFlags("--cancel-missing"), staff("cy")}, two + " Cancelled",
		},
		"handover to the owner of a removed row": {
			[]importRun{first, complete, {file: onlyRow2 + "cy\n"}, {file: onlyRow2 + "bob\n"}}, two,
		},
		"swap in a rota": {[]importRun{rota, {file: "ack 1"}, staff("cy", "bob,2026-12-07")}, "1 2026-11-30, 2 2026-12-07"},
		"rota moves on":  {[]importRun{rota, complete, staff("cy,2026-12-07", "bob,2026-12-14")}, "1 2026-12-07, 2 2026-12-14"},
		"file follows a swap in the cluster": {
			[]importRun{first, {file: "assign 1 --to cy"}, {file: "assign 2 --to bob"}, complete, staff("cy", "bob")}, two,
		},
		"case corrected":  {[]importRun{staff("bob", "Bob"), complete, staff("Bob", "bob")}, two},
		"owner filled in": {[]importRun{staff("", "cy"), complete, staff("bob", "cy", "")}, three},
		"owner emptied":   {[]importRun{staff("bob", ""), complete, staff("", "ada")}, two},
		"no owner column": {[]importRun{first, complete, withoutOwners}, three},
		"default owner": {
			[]importRun{staff("", "cy").withFlags("--assignee sre"), complete, staff("bob", "cy", "").withFlags("--assignee sre")}, three,
		},
		"default owner is set": {[]importRun{staff("sre", "").withFlags("--assignee sre"), complete, staff("bob", "sre")}, two},
	})
}

func TestImport_AcceptsSwappedOwnersWithTheAdvisedFlags(t *testing.T) {
	t.Parallel()
	renameFlag := regexp.MustCompile(`--rename [^ ;]+`)
	for name, run := range map[string]importRun{"swapped": staff("cy", "bob"), "taken over": staff("cy")} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil))
			// Another list has the name 1, so the first item's name differs from its ID.
			runImport(t, s, importInZone+" --import-name other", numbered("VAT,2027-01-05,").file, cmdutil.ExitOK)
			runImport(t, s, importInZone, staff("bob", "cy").file, cmdutil.ExitOK)
			runImport(t, s, "complete stdin-1 2", "", cmdutil.ExitOK)
			before := listItemVersions(t, s)

			s.Input = run.file
			_, message, code := s.Run(importInZone)
			if code != cmdutil.ExitFailed {
				t.Fatalf("got exit code %d, want a refusal:\n%s", code, message)
			}
			if diff := cmp.Diff(before, listItemVersions(t, s)); diff != "" {
				t.Errorf("want no write after a refusal (-before +after):\n%s", diff)
			}

			flags := strings.Join(renameFlag.FindAllString(message, -1), " ")
			runImport(t, s, importInZone+" "+flags, run.file, cmdutil.ExitOK)
			if got := s.GetItem("stdin-1").Spec.Assignee; got != "cy" {
				t.Errorf("got the assignee %q, want cy", got)
			}
			runImport(t, s, importInZone, run.file, cmdutil.ExitOK, "0 to update")
		})
	}
}
