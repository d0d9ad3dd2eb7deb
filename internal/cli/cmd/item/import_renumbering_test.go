// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// numbered returns the import of a sheet whose IDs are its row numbers. A row has a title, a due date, an owner, a status and notes.
func numbered(rows ...string) importRun {
	var file strings.Builder
	file.WriteString("ID,Title,Due,Owner,Status,Notes\n")
	for i, row := range rows {
		fmt.Fprintf(&file, "%d,%s\n", i+1, row)
	}
	return importRun{file: file.String()}
}

func (r importRun) withFlags(flags string) importRun {
	r.flags = flags
	return r
}

func (r importRun) printing(output string) importRun {
	r.output = output
	return r
}

// refusedWith expects a refusal that offers the flags in output.
func (r importRun) refusedWith(output string) importRun {
	return importRun{r.flags, r.file, cmdutil.ExitFailed, "nothing was written|" + output}
}

const completedToday = " Completed 12-01"

func TestImport_TrustsRealKeys(t *testing.T) {
	t.Parallel()
	const header = "ID,Title,Due,Owner\n"
	const first, swapped = "A,Review,2027-04-12,ana\nB,Review,2027-04-12,ben\n", "A,Review,2027-04-12,ben\nB,Review,2027-04-12,ana\n"
	cases := map[string]importCase{}
	for name, keys := range map[string]struct{ a, b, flags string }{
		"tickets": {"ops-31", "ops-58", ""}, "large numbers": {"31", "58", ""}, "declared numbers": {"1", "2", "--column id=ID"},
	} {
		file := func(rows string) importRun {
			return importRun{file: header + strings.NewReplacer("A,", keys.a+",", "B,", keys.b+",").Replace(rows)}
		}
		start := []importRun{file(first).withFlags(keys.flags), {file: "complete " + keys.a}}
		want := keys.a + " 2027-04-12" + completedToday + ", " + keys.b + " 2027-04-12"
		cases[name+", owners swapped"] = importCase{append(start, file(swapped).printing("2 to update")), want}
		cases[name+", title passed on"] = importCase{append(start, file("A,Draft,2027-04-12,ana\nB,Review,2027-04-12,ana\n")), want}
		cases[name+", row removed"] = importCase{append(start, file("B,Review,2027-04-12,ana\n")), want}
	}
	cases["new key with the title of a removed row"] = importCase{[]importRun{
		{file: header + "ops-1,VAT,2027-01-05\n"}, {file: "complete ops-1"}, {file: header + "ops-2,VAT,2027-01-05\n"},
	}, "ops-1 2027-01-05" + completedToday + ", ops-2 2027-01-05"}
	cases["keys that equal the titles"] = importCase{[]importRun{
		{file: header + "vat,VAT,2027-01-05\ntax,Tax,2027-02-05\n"}, {file: "complete vat"}, {file: header + "rent,Rent,2027-01-05\ntax,Tax,2027-02-05\n"},
	}, "rent 2027-01-05, tax 2027-02-05, vat 2027-01-05" + completedToday}
	runImportCases(t, cases)
}

func TestImport_DecidesOnceWhetherIDsAreRowNumbers(t *testing.T) {
	t.Parallel()
	const header = "ID,Title,Due\n"
	runImportCases(t, map[string]importCase{
		"keys in a list that grows": {[]importRun{
			{file: header + "4,A,2027-01-01\n"}, {file: "complete 4"}, {file: header + "4,B,2027-01-01\n3,C,2027-02-01\n", output: "!row numbers"},
		}, "3 2027-02-01, 4 2027-01-01" + completedToday},
		"row numbers with a later gap and a letter": {[]importRun{
			numbered("A,2027-01-01"), {file: "complete a"}, {file: header + "1,B,2027-02-01\n1a,C,2027-03-01\n90,A,2027-01-01\n", output: "row numbers"},
		}, "a 2027-01-01" + completedToday + ", b 2027-02-01, c 2027-03-01"},
		"row numbers replaced by keys": {[]importRun{
			numbered("A,2027-01-01", "A,2027-02-01"),
			{file: "complete a"},
			{file: header + "OPS-1,A,2027-02-01\nOPS-2,A,2027-01-01\n", output: "0 to create"},
			{file: header + "OPS-1,B,2027-02-01\nOPS-2,C,2027-01-01\n", output: "0 to create"},
		}, "a 2027-01-01" + completedToday + ", stdin-a 2027-02-01"},
		"declared as keys after a row was removed": {[]importRun{
			numbered("A,2027-01-01", "B,2027-02-01"),
			numbered("B,2027-02-01"),
			numbered("B,2027-02-01").withFlags("--column id=ID"),
			numbered("A,2027-03-01").printing("0 to create"),
		}, "a 2027-01-01, b 2027-03-01"},
		"numbers with a dot": {[]importRun{
			{file: header + "1.,A,2027-01-01\n2.,B,2027-02-01\n"}, {file: "complete a"}, {file: header + "1.,B,2027-02-01\n"},
		}, "a 2027-01-01" + completedToday + ", b 2027-02-01"},
		"numbers in the name column": {[]importRun{
			{file: "Name,Title,Due\n1,A,2027-01-01\n"}, {file: "complete a"}, {file: "Name,Title,Due\n1,B,2026-12-20\n2,A,2027-01-01\n"},
		}, "a 2027-01-01" + completedToday + ", b 2026-12-20"},
	})
}

func TestImport_KeepsAnActionWithItsRenumberedRow(t *testing.T) {
	t.Parallel()
	const jan, mar, jun, ambiguous = "Backup,2027-01-15", "Backup,2027-03-15", "Backup,2027-06-15", "Backup,03/04/2027"
	const bob, cy, ada = "Training,2026-11-30,bob", "Training,2026-11-30,cy", "Training,2026-11-30,ada"
	const march, training = "backup 2027-03-15" + completedToday, "training 2026-11-30" + completedToday
	cases := map[string]importCase{}
	for name, tc := range map[string]struct {
		before, after importRun
		item, want    string
	}{
		"row inserted":   {numbered(mar, jun), numbered(jan, mar, jun), "backup", march + ", stdin-backup 2027-06-15, stdin-backup-2 2027-01-15"},
		"row deleted":    {numbered(mar, jun), numbered(jun), "backup", march + ", stdin-backup 2027-06-15"},
		"sorted":         {numbered(mar, jun), numbered(jun, mar), "backup", march + ", stdin-backup 2027-06-15"},
		"date corrected": {numbered(mar), numbered("VAT,2027-01-05", "backup,2027-03-14"), "backup", "backup 2027-03-14" + completedToday + ", vat 2027-01-05"},
		"next deadline":  {numbered(mar, jun), numbered(jun, "Backup,2027-09-15"), "backup", march + ", stdin-backup 2027-06-15, stdin-backup-2 2027-09-15"},
		"day and month": {
			numbered(ambiguous, "Backup,04/03/2027").withFlags("--date-format DMY"), numbered("Backup,04/03/2027", ambiguous),
			"backup", "backup 2027-04-03" + completedToday + ", stdin-backup 2027-03-04",
		},
		"owner inserted": {
			numbered(bob, cy), numbered(ada, "training,2026-11-30,CY", "Training,2026-11-30,Bob").printing(`training (row 4): assignee "bob" -> "Bob"`),
			"training", "stdin-training 2026-11-30, stdin-training-2 2026-11-30, " + training,
		},
		"only owner replaced": {numbered(bob), numbered(cy), "training", training},
	} {
		for _, flags := range []string{"", " --column id="} {
			runs := []importRun{tc.before.withFlags(tc.before.flags + flags), {file: "complete " + tc.item}, tc.after, tc.after.printing("0 to create, 0 to update")}
			cases[name+flags] = importCase{runs, tc.want}
		}
	}
	cases["times of day"] = importCase{
		[]importRun{numbered(mar+" 08:00", mar+" 17:00"), {file: "complete backup"}, numbered(mar+" 17:00", mar+" 08:00")},
		"backup 2027-03-15 08:00" + completedToday + ", stdin-backup 2027-03-15 17:00",
	}
	cases["notes"] = importCase{
		[]importRun{numbered(mar+",,,db1", mar+",,,db2"), {file: "complete backup"}, numbered(mar+",,,db2", mar+",,,db1").printing("!description ")},
		march + ", stdin-backup 2027-03-15",
	}
	cases["assigned in the cluster"] = importCase{
		[]importRun{numbered(bob, cy), {file: "assign training --to dee"}, {file: "complete training"}, numbered(cy, bob).printing("0 to create")},
		"stdin-training 2026-11-30, " + training,
	}
	runImportCases(t, cases)
}

func TestImport_RefusesAnUnclearRowUntilItIsSettled(t *testing.T) {
	t.Parallel()
	const mar, jun, bob = "Backup,2027-03-15", "Backup,2027-06-15", "Training,2026-11-30,bob"
	const step1, march = "Step 1,2027-03-01", "backup 2027-03-15"
	for name, tc := range map[string]struct {
		before                  importRun
		action                  string
		after                   importRun
		row                     int
		wantIfSame, wantIfOther string
	}{
		"title replaced": {
			numbered("Fire drill,2027-03-15"), "complete fire-drill", numbered("Order badges,2027-03-15"), 2,
			"fire-drill 2027-03-15" + completedToday, "fire-drill 2027-03-15" + completedToday + ", order-badges 2027-03-15",
		},
		"title of a snoozed item replaced": {
			numbered(mar), "snooze backup --until 2027-04-01", numbered("Restore,2027-03-15"), 2, march, march + ", restore 2027-03-15",
		},
		"step inserted": {
			numbered(step1, "Step 2,2027-04-01"), "complete step-2", numbered(step1, "Step 2,2027-03-15", "Step 3,2027-04-01"), 4,
			"stdin-step-2 2027-03-15, step-1 2027-03-01, step-2 2027-04-01" + completedToday,
			"step-1 2027-03-01, step-2 2027-03-15" + completedToday + ", step-3 2027-04-01",
		},
		"step deleted": {
			numbered(step1, "Step 2,2027-04-01"), "complete step-1", numbered("Step 1,2027-04-01"), 2,
			"step-1 2027-03-01" + completedToday + ", step-2 2027-04-01", "step-1 2027-04-01, step-2 2027-04-01",
		},
		"repeated title postponed": {
			numbered(mar, jun), "ack backup", numbered("Backup,2027-03-22", jun), 2,
			"backup 2027-03-22, stdin-backup 2027-06-15", march + ", stdin-backup 2027-06-15, stdin-backup-2 2027-03-22",
		},
		"date of a repeated title emptied": {
			numbered(mar, jun), "ack backup", numbered("Backup,", jun), 2,
			march + ", stdin-backup 2027-06-15", march + ", stdin-backup 2027-06-15, stdin-backup-2",
		},
		"one of two owners replaced": {
			numbered(bob, "Training,2026-11-30,cy"), "cancel training --yes", numbered("Training,2026-11-30,cy", "Training,2026-11-30,ada"), 3,
			"stdin-training 2026-11-30, training 2026-11-30 Cancelled",
			"stdin-training 2026-11-30, stdin-training-2 2026-11-30, training 2026-11-30 Cancelled",
		},
	} {
		for _, flags := range []string{"", " --column id="} {
			for answer, want := range []string{tc.wantIfSame, tc.wantIfOther} {
				t.Run(fmt.Sprint(name, flags, " ", answer), func(t *testing.T) {
					t.Parallel()
					s := clitest.NewShell(t, clitest.FakeOperator(nil))
					runImport(t, s, importInZone+flags, tc.before.file, cmdutil.ExitOK)
					runImport(t, s, tc.action, "", cmdutil.ExitOK)
					before := listItemVersions(t, s)

					s.Input = tc.after.file
					_, message, code := s.Run(importInZone)
					commands := findCommands(message)
					if code != cmdutil.ExitFailed || len(commands) != 2 || !strings.Contains(message, fmt.Sprintf("row %d (", tc.row)) {
						t.Fatalf("want a refusal with row %d and two commands, got exit code %d and\n%s", tc.row, code, message)
					}
					if diff := cmp.Diff(before, listItemVersions(t, s)); diff != "" {
						t.Errorf("want no write after a refusal (-before +after):\n%s", diff)
					}

					runImport(t, s, commands[answer], tc.after.file, cmdutil.ExitOK)
					runImport(t, s, commands[answer], tc.after.file, cmdutil.ExitOK, "0 to create, 0 to update")
					runImport(t, s, importInZone, tc.after.file, cmdutil.ExitOK, "0 to create, 0 to update")
					if got := describeItems(t, s); got != want {
						t.Errorf("got the items %q, want %q", got, want)
					}
				})
			}
		}
	}
}

// findCommands returns the arguments of the commands in a refusal, without the namespace that the shell adds itself.
func findCommands(message string) (commands []string) {
	for line := range strings.Lines(message) {
		if args, isCommand := strings.CutPrefix(strings.TrimSpace(line), "kubectl workitem -n ops "); isCommand {
			commands = append(commands, args)
		}
	}
	return commands
}

func TestImport_AsksOnlyOnceAboutEqualRows(t *testing.T) {
	t.Parallel()
	const row, want = "Backup,2027-03-15", "backup 2027-03-15" + completedToday + ", stdin-backup 2027-03-15"
	two, one, complete := numbered(row, row), numbered(row), importRun{file: "complete backup"}
	runImportCases(t, map[string]importCase{
		"renumbered": {[]importRun{two, complete, numbered("VAT,2027-01-05", row, row)}, want + ", vat 2027-01-05"},
		"one removed": {[]importRun{
			two, complete, one.refusedWith("--rename backup= "), one.withFlags("--rename backup="), one.printing("1 unchanged|!still active"),
		}, want},
		"one removed without an action": {
			[]importRun{two, one, complete, one.printing("1 unchanged|but still active: stdin-backup")}, want,
		},
		"one added":   {[]importRun{one, complete, two.refusedWith("--rename backup=backup@2"), two.withFlags("--rename backup=Backup@2"), two}, want},
		"without IDs": rejectImport("--column id=", two.file, "row 2 gives the same item name"),
	})
}

func TestImport_RejectsARenameThatNamesNoSingleRow(t *testing.T) {
	t.Parallel()
	first, moved := numbered("A,2027-01-01", "A,2027-02-01"), numbered("A,2027-01-02", "A,2027-02-02")
	cases := map[string]importCase{}
	for flags, want := range map[string]string{
		"--rename a=a":                        "as in a@2",
		"--rename a=b@2":                      "no row has",
		"--rename a=a@4":                      "no row has",
		"--rename b=":                         "has no item b",
		"--rename a=a@2 --rename stdin-a=a@2": "also given to the item a",
		"--rename a=a@2 --rename a=a@3":       "two rows",
	} {
		cases[flags] = importCase{[]importRun{first, {flags, moved.file, cmdutil.ExitUsage, want}}, "a 2027-01-01, stdin-a 2027-02-01"}
	}
	cases["IDs"] = importCase{[]importRun{first, moved.withFlags("--rename a=1 --rename stdin-a=2")}, "a 2027-01-02, stdin-a 2027-02-02"}
	cases["title that ends with the number"] = importCase{
		[]importRun{first, numbered("A,2027-01-02", "A,2027-02-01", "A 2,2027-03-01").withFlags("--rename a=a@2")},
		"a 2027-01-02, a-2 2027-03-01, stdin-a 2027-02-01",
	}
	const keyed = "ID,Title,Due\nOPS-1,A,2027-01-01\n"
	cases["item with a key"] = importCase{[]importRun{{file: keyed}, {"--rename ops-1=", keyed, cmdutil.ExitUsage, "still has its row"}}, "ops-1 2027-01-01"}
	runImportCases(t, cases)
}

func TestImport_PrintsACommandThatIsSafeToPaste(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	runImport(t, s, importInZone, "Title,Due\nA,2027-01-01\n", cmdutil.ExitOK)
	runImport(t, s, "complete a", "", cmdutil.ExitOK)
	s.Input = "Title,Due\nB,2027-01-01\n"
	_, message, _ := s.RunArgs("import", "--import-name=stdin", "--token", "secret", "--assignee", "Ada O'Neil", "--", "-")
	const want = `kubectl workitem -n ops import --import-name=stdin --assignee 'Ada O'\''Neil' - --rename a=b` + "\n"
	if !strings.Contains(message, want) || strings.Contains(message, "secret") {
		t.Errorf("want the command %s without the token, got\n%s", want, message)
	}
}

// The format a163f13e names an item after its row number, and does not record that it is one.
func TestImport_KeepsItemsThatAreNamedAfterRowNumbers(t *testing.T) {
	t.Parallel()
	const mar, jun = "Backup,2027-03-15", "Backup,2027-06-15"
	const stored = "1 2027-03-15" + completedToday + ", 2 2027-06-15"
	for name, tc := range map[string]struct {
		run  importRun
		want string
	}{
		"same file":    {numbered(mar, jun), stored},
		"row inserted": {numbered("Backup,2027-01-15", mar, jun), stored + ", backup 2027-01-15"},
		"IDs ignored":  {numbered(jun, mar).withFlags("--column id="), stored},
		"IDs declared": {numbered("Restore,2027-03-15", jun).withFlags("--column id=ID"), stored},
		"keys entered": {importRun{file: "ID,Title,Due\nOPS-1," + jun + "\nOPS-2," + mar + "\n"}, stored},
		"adopted":      {numbered(jun, mar).withFlags("--import-name other --adopt"), stored},
		"confirmed":    {numbered("Restore,2027-03-15", jun).withFlags("--rename 1=1"), stored},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil))
			runImport(t, s, importInZone+" --column id=ID", numbered(mar, jun).file, cmdutil.ExitOK)
			for _, name := range []string{"1", "2"} {
				item := s.GetItem(name)
				record, _, _ := strings.Cut(item.Annotations[v1alpha1.AnnotationLastImported], `,"choices"`)
				item.Annotations[v1alpha1.AnnotationLastImported] = record + "}"
				if err := s.Client.Update(t.Context(), item); err != nil {
					t.Fatal(err)
				}
			}
			runImport(t, s, "complete 1", "", cmdutil.ExitOK)
			runImport(t, s, importInZone+" "+tc.run.flags, tc.run.file, cmdutil.ExitOK)
			if got := describeItems(t, s); got != tc.want {
				t.Errorf("got the items %q, want %q", got, tc.want)
			}
		})
	}
}

func TestImport_GeneratesOnlyLastingNamesWithoutACluster(t *testing.T) {
	t.Parallel()
	const offline = "--dry-run=client "
	file := numbered("VAT,2027-01-05").file
	runImportCases(t, map[string]importCase{
		"row numbers":     rejectImport(offline, file, "pass --column id=ID if they stay with their rows, or --column id= to"),
		"declared":        importOnce(offline+"--column id=ID", file, "/1 created", ""),
		"ignored":         importOnce(offline+"--column id=", file, "/vat created", ""),
		"repeated titles": rejectImport(offline, "Title,Due\nVAT,2027-01-05\nVAT,2027-04-05\n", "row 2 gives the same item name"),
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
