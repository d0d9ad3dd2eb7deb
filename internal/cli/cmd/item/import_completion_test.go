// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_RefusesAnUncertainCompletion(t *testing.T) {
	t.Parallel()
	const expired, lastYears = "Name,Date completed,Expires\nA,2023-11-20,2026-11-20\n", "Title,Due,Date completed\nA,2026-11-20,2025-11-20\n"
	const status = "Title,Due,Completed\nA,2026-11-20,2025-11-20\n"
	const ambiguous = "Title,Due,Closed on\nA,2026-11-20,02/10/2026\n"
	const mixed = "Title,Due,Closed on\nA,20/11/2026,02/10/2026\nB,20/11/2026,10/25/2026\n"
	const active, advice = "a 2026-11-20", "row 2: |--column completed-at"
	runImportCases(t, map[string]importCase{
		"expired":                     rejectImport("", expired, advice),
		"shortly before":              rejectImport("", "Name,Date completed,Valid until\nA,2026-11-19,2026-11-20\n", advice),
		"check mark":                  rejectImport("", "Name,Finished,Expires\nA,yes,2026-11-20\n", advice),
		"last year's":                 rejectImport("", lastYears, advice),
		"181 days":                    rejectImport("", "Title,Due,Closed on\nA,2026-11-20,2026-05-23\n", advice),
		"180 days":                    importOnce("", "Title,Due,Closed on\nA,2026-11-20,2026-05-24\n", "!completed-at=HEADER", active+" Completed 05-24"),
		"too early if US":             rejectImport("", ambiguous, "row 2: |--date-format"),
		"recent in any order":         importOnce("", "Title,Due,Closed on\nA,2026-11-20,09/10/2026\n", "", active+" Completed"),
		"impossible date":             rejectImport("", "Title,Due,Closed on\nA,2026-11-20,2026-02-30\n", "does not exist"),
		"malformed date":              importOnce("", "Title,Due,Closed on\nA,2026-11-20,0000-00-00\n", "is a placeholder", active),
		"malformed status":            importOnce("", "Title,Due,Done\nA,2026-11-20,0000-00-00\n", "row 2: the date of completion is a placeholder", active),
		"status with a remark":        rejectImport("", "Title,Due,Done\nA,2026-11-20,2026-11-19 by Ada\n", "text after the date"),
		"planned without a cluster":   rejectImport("--dry-run=client", "Title,Due,Closed on\nA,2027-03-01,2027-02-01\n", "has a planned date"),
		"check mark for a task":       importOnce("", "Title,Due,Closed\nA,2026-11-20,1\n", "", active+" Completed"),
		"column chosen":               importOnce("--column completed-at=DateCompleted", expired, "", active+" Completed 11-20"),
		"status beside an expiry":     rejectImport("", "Name,Date completed,Expires,Status\nA,2023-11-20,2026-11-20,Done\n", "--column status=Status"),
		"training below Completed":    rejectImport("", "Name,Completed,Expires\nA,2023-11-20,2026-11-20\n", "row 2: |--column status=Completed"),
		"renewal below Completed":     rejectImport("", "Name,Completed,Expires\nA,2026-11-19,2026-11-20\n", "validity period"),
		"last year's below Completed": rejectImport("", status, "more than 180 days"),
		"status column chosen":        importOnce("--column status=Completed", status, "!although", active+" Completed 11-20"),
		"order omitted later": {[]importRun{
			{flags: "--date-format DMY", file: ambiguous}, {file: ambiguous, output: "1 unchanged"},
		}, active + " Completed 10-02"},
		"columns in different orders": rejectImport("", mixed, "row 2: day and month of the date of completion are ambiguous"),
	})
}

func TestImport_ChecksADateOfCompletionAlikeInEveryColumn(t *testing.T) {
	t.Parallel()
	cases := map[string]importCase{}
	for header, flags := range map[string]string{
		"Closed on": "", "Filed": "--column completed-at=Filed", "Done": "", "Completed": "--column status=Completed",
	} {
		file := func(cell string) string { return fmt.Sprintf("Title,Due,%s\nA,2026-11-20,%q\n", header, cell) }
		for _, cell := range []string{
			"2026-11-19 by Ada", "2026-11-19, ticket 4711", "2026-11-19(Ada)", "2026-11-19 14:00 by Ada", "2026-11-19T14:00:00Z ok",
			"19/11/2026 by Ada", "19.11.2026; Ada", "19 Nov 2026 by Ada", "2027-02-01 by Ada",
		} {
			cases[header+" "+cell] = rejectImport(flags, file(cell), "row 2: |has text after the date")
		}
		for _, cell := range []string{"2026-02-30", "2026-02-30 by Ada"} {
			cases[header+" "+cell] = rejectImport(flags, file(cell), "row 2: |does not exist")
		}
		for _, cell := range []string{
			"0000-00-00", "0000-00-00 00:00:00", "00/01/1900", "1/0/1900", "1900-01-01", "12/30/1899", "0001-01-01T00:00:00Z",
			"1/1/70", "12/31/69", "30-Dec-99", "1970-01-01", "9999-12-31", "1900-01-01 (none)",
		} {
			first := importRun{flags: flags, file: file(cell), output: "counts as not finished"}
			again := importRun{flags: flags, file: file(cell), output: "1 unchanged"}
			cases[header+" "+cell] = importCase{[]importRun{first, again}, "a 2026-11-20"}
		}
		cases[header+" with a zone"] = importOnce(flags, file("2026-11-19 14:00 UTC"), "", "a 2026-11-20 Completed 11-19")
	}
	runImportCases(t, cases)
}

func TestImport_UnchangedRowKeepsItsStateAsTimePasses(t *testing.T) {
	t.Parallel()
	for name, file := range map[string]string{
		"planned date passes":    "Title,Due,Completed on\nA,2027-03-01,2027-02-01\n",
		"planned for tomorrow":   "Title,Due,Completed on\nA,2027-03-01,2026-12-02\n",
		"planned for tonight":    "Title,Due,Completed on\nA,2027-03-01,2026-12-01 20:00\n",
		"planned in some order":  "Title,Due,Completed on\nA,2027-03-01,01/02/2027\n",
		"planned beside a state": "Title,Due,Status,Completed on\nA,2027-03-01,,2027-02-01\n",
	} {
		for _, flags := range []string{"", " --column completed-at=CompletedOn"} {
			t.Run(name+flags, func(t *testing.T) {
				t.Parallel()
				s := clitest.NewShell(t, clitest.FakeOperator(nil))
				runImport(t, s, importInZone+flags, file, cmdutil.ExitOK)
				s.Clock.SetTime(clitest.Now.AddDate(1, 0, 0))
				runImport(t, s, importInZone+flags, file, cmdutil.ExitOK, "1 unchanged", "not finished")
				if got := describeItems(t, s); got != "a 2027-03-01" {
					t.Errorf("got %q, want an active item", got)
				}
			})
		}
	}
}

func TestImport_PlannedDateCompletesOnceItsCellChanges(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	const start = "Title,Due,Completed on\nA,2027-03-01,"
	runImport(t, s, importInZone, start+"2027-02-15\n", cmdutil.ExitOK)
	s.Clock.SetTime(clitest.Now.AddDate(0, 3, 0))
	runImport(t, s, importInZone, start+"15 Feb 2027\n", cmdutil.ExitOK, "1 unchanged")
	runImport(t, s, importInZone, start+"2027-02-16\n", cmdutil.ExitOK, `state "Active" -> "Completed"`)
	runImport(t, s, importInZone, start+"2027-02-16\n", cmdutil.ExitOK, "1 unchanged")
}

func TestImport_CompletesThePreviousDeadlineOfAYearlyRow(t *testing.T) {
	t.Parallel()
	const open, done, renewed = "2026-11-20,", "2026-11-20,2026-11-18", "2027-11-20,2026-11-18"
	for name, steps := range map[string][]string{
		"in one run":      {open, renewed, renewed},
		"in two runs":     {open, done, renewed, renewed},
		"stale next time": {open, renewed, "2028-11-20,2026-11-18", "2028-11-20,2026-11-18"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil))
			for _, cells := range steps {
				runImport(t, s, importInZone+" --column completed-at=CompletedOn", "Title,Due,Completed on\nA,"+cells+"\n", cmdutil.ExitOK)
			}
			item := s.GetItem("a")
			if deadline.Wanted(item) != v1alpha1.StateActive {
				t.Errorf("got the state %s, want Active", deadline.Wanted(item))
			}
			if c := deadline.LastCompletion(item); c == nil || c.DueTime.Year() != 2026 || c.Time.UTC().Day() != 18 {
				t.Errorf("got the completion %+v, want that of 18 November for the first deadline", c)
			}
		})
	}
}

// Release 4 completed an expired training as this version does if the user chooses the column.
func TestImport_ReopensAndListsOnlyWhatAnImportCompleted(t *testing.T) {
	t.Parallel()
	const trainings = 25
	var file strings.Builder
	file.WriteString("Name,Date completed,Expires,Status\nUser,2023-11-20,2026-11-20,\nPatched,2023-11-20,2026-11-20,\n")
	file.WriteString("Cancelled,2023-11-20,2026-11-20,\nDone,2023-11-20,2026-11-20,done\n")
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	runImport(t, s, importInZone+" --column completed-at= --column status=Status", file.String(), cmdutil.ExitOK)
	runImport(t, s, "complete user", "", cmdutil.ExitOK)
	runImport(t, s, "cancel cancelled --yes", "", cmdutil.ExitOK)
	editItem(t, s, "patched", func(spec *v1alpha1.WorkItemSpec) { spec.State = v1alpha1.StateCompleted })
	var listed []string
	for i := range trainings {
		fmt.Fprintf(&file, "Training %d,2023-11-20,2026-11-20,\n", i)
		listed = append(listed, fmt.Sprintf(`training-%d (row %d): state "Completed" -> "Active"`, i, i+6))
	}
	runImport(t, s, importInZone+" --column completed-at=DateCompleted", file.String(), cmdutil.ExitOK)
	for name := range listItemVersions(t, s) {
		item := s.GetItem(name)
		withoutChoices, _, _ := strings.Cut(item.Annotations[v1alpha1.AnnotationLastImported], `,"choices"`)
		item.Annotations[v1alpha1.AnnotationLastImported] = withoutChoices + "}"
		if err := s.Client.Update(t.Context(), item); err != nil {
			t.Fatal(err)
		}
	}

	runImport(t, s, importInZone, file.String(), cmdutil.ExitUsage, "validity period")
	runImport(t, s, importInZone+" --column completed-at= --column status=Status", file.String(), cmdutil.ExitOK, listed...)
	for name := range listItemVersions(t, s) {
		item := s.GetItem(name)
		if isActive := deadline.Wanted(item) == v1alpha1.StateActive; isActive != strings.HasPrefix(name, "training") {
			spec, _ := json.Marshal(item.Spec)
			t.Errorf("want only the trainings to be active, but %s has %s", name, spec)
		}
	}
	runImport(t, s, importInZone, file.String(), cmdutil.ExitOK, "29 unchanged")
}
