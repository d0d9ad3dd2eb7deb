// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"archive/zip"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// importRun is one import. A file without a line break is a command.
type importRun struct {
	flags, file string
	code        int
	// output has the expected parts, separated by |. A leading ! marks a part that must be absent.
	output string
}

// importCase ends with the items in want: the name, the due time in UTC, and the state and date of completion if finished.
type importCase struct {
	runs []importRun
	want string
}

func describeItems(t *testing.T, s *clitest.Shell) string {
	t.Helper()
	var texts []string
	for name := range listItemVersions(t, s) {
		item := s.GetItem(name)
		spec := item.Spec
		if due := deadline.ManifestDueTime(&v1alpha1.WorkItem{Spec: spec}); due != nil {
			name += " " + strings.TrimSuffix(due.UTC().Format("2006-01-02 15:04"), " 09:00")
		}
		if deadline.Wanted(item) != v1alpha1.StateActive {
			name += " " + string(deadline.Wanted(item))
		}
		if deadline.Wanted(item) == v1alpha1.StateCompleted && spec.Completion.Time != nil {
			name += spec.Completion.Time.UTC().Format(" 01-02")
		}
		texts = append(texts, name)
	}
	slices.Sort(texts)
	return strings.Join(texts, ", ")
}

func runImportCases(t *testing.T, cases map[string]importCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil))
			for _, run := range tc.runs {
				command := importInZone + " --notify chat " + run.flags
				s.Input = run.file
				if !strings.Contains(run.file, "\n") && !strings.HasPrefix(run.file, "PK") {
					command = run.file
				}
				out, errOut, code := s.Run(omitOverridden(command))
				for part := range strings.SplitSeq(run.output, "|") {
					if text, isAbsent := strings.CutPrefix(part, "!"); code != run.code || strings.Contains(errOut+out, text) == isAbsent {
						t.Fatalf("%s: want exit code %d and %q, got %d and\n%s%s", command, run.code, part, code, errOut, out)
					}
				}
			}
			if got := describeItems(t, s); got != tc.want {
				t.Errorf("got the items %q, want %q", got, tc.want)
			}
		})
	}
}

func importOnce(flags, file, output, want string) importCase {
	return importCase{[]importRun{{flags, file, cmdutil.ExitOK, output}}, want}
}

func rejectImport(flags, file, output string) importCase {
	return importCase{runs: []importRun{{flags, file, cmdutil.ExitUsage, output}}}
}

func TestImport_FollowsTheHeaderOfTheDueColumn(t *testing.T) {
	t.Parallel()
	const west, evening = "--time-zone America/Los_Angeles", "\nA,2027-03-01 18:00\n"
	runImportCases(t, map[string]importCase{
		"UTC":                    importOnce(west, "Title,Due date (UTC)"+evening, "Time zone: UTC, from the header", "a 2027-03-01 18:00"),
		"UTC as a suffix":        importOnce(west, "Title,expires_utc"+evening, "", "a 2027-03-01 18:00"),
		"UTC as a second column": rejectImport("", "Title,Deadline,Due UTC\nA,2027-03-01,2027-03-01\n", `--column "due=Due UTC"`),
		"abbreviation on another machine": {[]importRun{
			{flags: "--time-zone Europe/Berlin", file: "Title,Due (CET)\nA,2027-07-01 18:00\n"}, {file: "Title,Due (CET)\nA,2027-07-01 18:00\n"},
		}, "a 2027-07-01 16:00"},
		"zone added":       {[]importRun{{flags: west, file: "Title,Due" + evening}, {flags: west, file: "Title,Due (UTC)" + evening}}, "a 2027-03-01 18:00"},
		"offset":           importOnce(west, "Title,Due [GMT+2]"+evening, "", "a 2027-03-01 16:00"),
		"zone name":        importOnce(west, "Title,Due (Asia/Hong_Kong)"+evening, "", "a 2027-03-01 10:00"),
		"own abbreviation": importOnce("--time-zone Europe/Berlin", "Title,Due (CET)\nA,2027-07-01 18:00\n", "", "a 2027-07-01 16:00"),
		"midnight":         importOnce(west, "Title,Due (UTC)\nA,2027-03-01 00:00\nB,2027-03-01\n", "", "a 2027-03-01 00:00, b 2027-03-01"),
		"ambiguous zone":   rejectImport("", "Title,Due (IST)"+evening, `header "Due (IST)" may be a time zone`),
		"vague zone":       rejectImport(west, "Title,Due (Pacific Time)"+evening, `--column "due=Due (Pacific Time)" and --time-zone`),
		"remark ignored":   importOnce(west+" --column due=DuePacificTime", "Title,Due (Pacific Time)"+evening, "", "a 2027-03-02 02:00"),
		"no zone":          importOnce("", "Title,Due (est. by mgmt)\nA,2027-03-01\n", "!header", "a 2027-03-01"),
		"misspelled zone":  rejectImport("", "Title,Due (Europe/Berln)"+evening, "may be a time zone"),
		"trailing zone":    importOnce("--column due=DueEST", "Title,Due EST"+evening, "", "a 2027-03-01 23:00"),
		"order in words":   importOnce("", "Title,Due (day/month/year)\nA,10/02/2027 18:00\n", "!header", "a 2027-02-10 18:00"),
		"distant year":     importOnce("", "Title,Due\nA,2207-03-01\n", "row 2: a date such as 2207-03-01 is decades away", "a 2207-03-01"),
		"other zone":       rejectImport("", "Title,Due (UTC)\nA,2027-03-01 18:00 +01:00\n", "row 2, column B|differs from the one in the header"),
		"order":            importOnce("", "Title,Due (dd/mm/yyyy)\nA,10/02/2027\n", "", "a 2027-02-10"),
		"translated order": importOnce("", "Title,Due (TT.MM.JJ)\nA,10.02.27\n", "!unknown", "a 2027-02-10"),
		"order and zone":   importOnce(west, "Title,Due (MM/DD/YYYY hh:mm UTC)\nA,10/02/2027 18:00\n", "", "a 2027-10-02 18:00"),
		"other order":      rejectImport("", "Title,Due (dd/mm/yyyy)\nA,10/02/2027\nB,06/15/2027\n", "row 3, column B|does not fit the header"),
		"other flag":       rejectImport("--date-format MDY", "Title,Due (dd/mm/yyyy)\nA,10/02/2027\n", "contradicts --date-format MDY"),
		"second column":    rejectImport("", "Title,Due,Revised due\nA,2027-03-01,2027-02-01\n", `--column due=Due or --column "due=Revised due"`),
	})
}

func TestImport_KeepsTheOrderOfAnEarlierRun(t *testing.T) {
	t.Parallel()
	const file = "Title,Due\nA,10/02/2027\n"
	first := importRun{flags: "--date-format DMY", file: file}
	runImportCases(t, map[string]importCase{
		"contradicting row": {[]importRun{first, {"", file + "B,06/15/2027\n", cmdutil.ExitUsage, "row 3|earlier run|!row 2"}}, "a 2027-02-10"},
		"ambiguous row":     {[]importRun{first, {file: file + "B,03/04/2027\n"}}, "a 2027-02-10, b 2027-04-03"},
		"all rows replaced": {[]importRun{first, {file: "Title,Due\nB,03/04/2027\n"}}, "a 2027-02-10, b 2027-04-03"},
		"deciding row removed": {
			[]importRun{{file: file + "B,13/02/2027\n"}, {"", file + "C,06/15/2027\n", cmdutil.ExitUsage, "row 3"}}, "a 2027-02-10, b 2027-02-13",
		},
		"cell swapped": {[]importRun{first, {file: "Title,Due\nA,02/10/2027\n", output: "row 2: day and month are swapped"}}, "a 2027-10-02"},
		"flag changed": {[]importRun{first, {"--date-format MDY", file, 0, "row 2: day and month are swapped"}, {file: file}}, "a 2027-10-02"},
		"converted cell corrected": {
			[]importRun{{file: "Title,Due\nA,2027-10-02\n"}, {file: "Title,Due\nA,2027-02-10\n", output: "swapped since"}}, "a 2027-02-10",
		},
		"adopted": {[]importRun{first, {"--import-name copy --adopt", file + "B,06/15/2027\n", cmdutil.ExitUsage, "row 3"}}, "a 2027-02-10"},
		"saved as text": {
			[]importRun{{file: "Title,Due\nA,2027-02-10\n"}, {"", file + "B,06/15/2027\n", cmdutil.ExitUsage, "row 3"}, {file: file}}, "a 2027-02-10",
		},
	})
}

// Release 3 records the date, but not the order.
func TestImport_KeepsTheOrderOfAReleasedPlugin(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	const file = "Title,Due\nA,10/02/2027\n"
	runImport(t, s, importInZone+" --date-format DMY", file, cmdutil.ExitOK)
	item := s.GetItem("a")
	known, _, _ := strings.Cut(item.Annotations[v1alpha1.AnnotationLastImported], `,"dateStyle"`)
	item.Annotations[v1alpha1.AnnotationLastImported] = strings.TrimSuffix(known, "}") + "}"
	if err := s.Client.Update(t.Context(), item); err != nil {
		t.Fatal(err)
	}
	runImport(t, s, importInZone, file+"B,06/15/2027\n", cmdutil.ExitUsage, "row 3, column B")
	runImport(t, s, importInZone, file+"B,03/04/2027\n", cmdutil.ExitOK)
	if got := describeItems(t, s); got != "a 2027-02-10, b 2027-04-03" {
		t.Errorf("got %s", got)
	}
}

// editWorkbook returns a workbook of testdata in whose XML each old text is replaced.
func editWorkbook(t *testing.T, name string, oldNew ...string) string {
	t.Helper()
	content, err := os.ReadFile("testdata/import/" + name + ".xlsx")
	if err != nil {
		t.Fatal(err)
	}
	in, err := zip.NewReader(strings.NewReader(string(content)), int64(len(content)))
	if err != nil {
		t.Fatal(err)
	}
	var result strings.Builder
	out := zip.NewWriter(&result)
	for _, file := range in.File {
		var text []byte
		from, err := file.Open()
		if err == nil {
			text, err = io.ReadAll(from)
		}
		to, createErr := out.Create(file.Name)
		if err != nil || createErr != nil {
			t.Fatal(err, createErr)
		}
		if _, err := strings.NewReplacer(oldNew...).WriteString(to, string(text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := out.Close(); err != nil {
		t.Fatal(err)
	}
	return result.String()
}

func TestImport_ReadsWorkbookCellsOrNamesThem(t *testing.T) {
	t.Parallel()
	const cell, others = `<c r="B2" s="1"><v>46447</v></c>`, "domain 2027-04-01, licence 2027-05-01, "
	withCell := func(text string, oldNew ...string) string {
		return editWorkbook(t, "empty-style", append(oldNew, cell, text)...)
	}
	const utc = `<c r="B2" s="1" t="d"><v>2027-03-01T18:00:00Z</v></c>`
	withID := withCell(cell+`<c r="C2"><v>1209000000000123</v></c>`, `</row><row r="2">`, `<c r="C1" t="str"><v>ID</v></c></row><row r="2">`,
		`</row><row r="4">`, `<c r="C3"><v>1209000000000124</v></c></row><row r="4">`, `</row></sheetData>`, `<c r="C4"><v>1.21E+15</v></c></row></sheetData>`)
	runImportCases(t, map[string]importCase{
		"empty style":    importOnce("", withCell(cell), "", others+"vpn-certificate 2027-03-01"),
		"invalid style":  rejectImport("", withCell(cell, `s=""`, `s="x"`), "row 3, column A|is damaged"),
		"missing string": rejectImport("", withCell(`<c r="B2" t="s"><v>7</v></c>`), "row 2, column B|is damaged"),
		"cell order":     rejectImport("", withCell(`<c r="C2"><v>1</v></c>`+cell), "B2 is out of order"),
		"ISO date": importOnce("--time-zone Asia/Tokyo", withCell(utc), "",
			"domain 2027-04-01 00:00, licence 2027-05-01 00:00, vpn-certificate 2027-03-01 18:00"),
		"ISO date in 1904": importOnce("", withCell(utc, "<sheets>", `<workbookPr date1904="1"/><sheets>`), "",
			"domain 2027-04-01, licence 2031-05-02, vpn-certificate 2027-03-01 18:00"),
		"amount": rejectImport("", withCell(`<c r="B2" s="2"><v>48000</v></c>`, "<fonts",
			`<numFmts><numFmt numFmtId="164" formatCode="#,##0.00 &quot;USD&quot;"/></numFmts><fonts`, "</cellXfs>", `<xf numFmtId="164"/></cellXfs>`),
			`row 2, column B ("Due"): "48,000.00 USD"`),
		"plain number":                rejectImport("", withCell(`<c r="B2"><v>48000</v></c>`), "row 2: the due cell is a number|2031-06-01"),
		"long IDs":                    importOnce("", withID, "", "1209000000000123 2027-03-01, 1209000000000124 2027-04-01, 1210000000000000 2027-05-01"),
		"long ID that was rounded":    rejectImport("", "ID,Title,Due\n1.20900000000012E+15,VPN,2027-03-01\n", "has lost digits"),
		"hidden column":               rejectImport("", editWorkbook(t, "hidden-column"), `both "Due date" (B) and "Revised due date" (C)`),
		"hidden twin":                 importOnce("", editWorkbook(t, "hidden-column", "Revised due", "Due"), "", "audit 2027-02-15"),
		"hidden choice":               importOnce("--column due=due_date", editWorkbook(t, "hidden-column"), "!hidden", "audit 2027-06-30"),
		"half converted":              rejectImport("", editWorkbook(t, "half-converted"), "rows 2, 4: day and month may be swapped"),
		"half converted and exported": rejectImport("", "Title,Due\nA,2027-10-02\nB,15/03/2027\n", "row 2: day and month"),
		"half converted and extended": rejectImport("", "Title,Due\nA,2027-10-02\nB,15/03/2027\nC,2027-10-20\nD,2027-11-04\n", "rows 2, 5: day"),
		"pasted below correct dates":  rejectImport("", editWorkbook(t, "half-pasted"), "rows 6-7, 9: day and month may be swapped"),
		"as many correct dates":       rejectImport("", "Title,Due\nA,2027-10-02\nB,15/03/2027\nC,2027-10-20\n", "row 2: day and month"),
		"mixed, but nothing to swap": importOnce("", "Title,Due\nA,2027-10-10\nB,15/03/2027\nC,2027-10-20\n", "!swapped",
			"a 2027-10-10, b 2027-03-15, c 2027-10-20"),
	})
}

func TestImport_RecognizesFinishedRows(t *testing.T) {
	t.Parallel()
	runImportCases(t, map[string]importCase{
		"date":       importOnce("", "Name,Due Date,Completed At\nA,2026-11-05,2026-11-02\nB,2027-03-01,\n", "", "a 2026-11-05 Completed 11-02, b 2027-03-01"),
		"month name": importOnce("", "Title,Due,Completed\nA,2026-10-05,25 Sep 2026\n", "", "a 2026-10-05 Completed 09-25"),
		"Trello": importOnce("", "Card ID,Card Name,Due Date,Due Complete\n5f1,A,2026-10-05T10:00:00.000Z,true\n5f2,B,2027-03-01,false\n", "",
			"5f1 2026-10-05 10:00 Completed, 5f2 2027-03-01"),
		"status and date": rejectImport("", "Title,Due,Status,Completed\nA,2026-10-05,Done,2026-10-01\nB,2026-10-05,Shipped,2026-10-02\n"+
			"C,2026-10-05,Reopened,2026-10-02\n", `rows 3-4: "Completed" (D) shows the work as finished`),
		"training":     rejectImport("", "Name,Completion Date,Expires\nA,2026-03-01,2028-03-01\n", "row 2: the completion may be the start of a validity period"),
		"planned date": importOnce("", "Title,Due,Completion date\nA,2027-03-01,2027-02-01\n", "row 2: the date of completion is in the future", "a 2027-03-01"),
		"percent":      importOnce("", "Title,Due,% Complete\nA,2026-10-05,1\nB,2026-10-05,100%\n", "", "a 2026-10-05, b 2026-10-05 Completed"),
		"date cleared": {
			[]importRun{{file: "Title,Due,Closed at\nA,2026-10-05,2026-10-01\n"}, {file: "Title,Due,Closed at\nA,2026-10-05,\n"}}, "a 2026-10-05",
		},
	})
}

func TestImport_ReadsTheExportsOfOtherTools(t *testing.T) {
	t.Parallel()
	const secrets = "ApplicationName,Secret End Date,Certificate End Date\nBilling,3/14/2027 11:30:00 PM,\nBilling,4/21/2027 1:00:00 AM,\n" +
		"Portal,,5/19/2027 8:00:00 AM\n"
	const releases = "cycle,eol\n22,2027-04-30\n24,false\n"
	runImportCases(t, map[string]importCase{
		"Jira": importOnce("", "Summary,Issue key,Issue id,Status,Priority,Resolved,Due date\nA,OPS-1,101,Backlog,Highest,,15/Mar/27 12:00 AM\n"+
			"A,OPS-2,102,Won't Do,Lowest,02/Nov/26 1:00 PM,01/Oct/26 12:00 AM\n", "!a status such as", "ops-1 2027-03-15, ops-2 2026-10-01 Cancelled"),
		"Asana":            importOnce("", "Task ID,Name,Due Date\n11,A,2027-03-01\n12,A,2027-04-01\n", "", "11 2027-03-01, 12 2027-04-01"),
		"AWS":              importOnce("", "user,password_next_rotation\nroot,not_supported\nada,2027-03-01T09:00:00+00:00\n", "row 2: no due date", "ada 2027-03-01, root"),
		"end of life":      rejectImport("--skip-undated", releases+"10,true\n", "row 4, column B|!row 3"),
		"skipped":          importOnce("--skip-undated", releases, "Warning: row 3: skipped", "22 2027-04-30"),
		"typo not skipped": rejectImport("--skip-undated", "Title,Due\nA,2027-02-30\nB,01/02/2027\n", "row 2|row 3"),
		"all skipped":      rejectImport("--skip-undated --cancel-missing", "Title,Due\nA,TBD\n", "no row has a usable date"),
		"two due columns":  rejectImport("", secrets, "can be the due column"),
		"either due column": importOnce("--column due=SecretEndDate+CertificateEndDate --column id=ApplicationName+SecretEndDate", secrets, "!Warning: row",
			"billing-3-14-2027-11-30-00-pm 2027-03-14 23:30, billing-4-21-2027-1-00-00-am 2027-04-21 01:00, portal 2027-05-19 08:00"),
		"both due columns": rejectImport("--column due=A+B", "Title,A,B\nX,2027-01-01,2027-02-01\n", "give each date its own row"),
		"joined ID": {[]importRun{
			{"--column due=SecretEndDate --dry-run=client", secrets, cmdutil.ExitUsage, "id=HEADER+HEADER"},
			{"--column due=SecretEndDate --column id=ApplicationName+Nope", secrets, cmdutil.ExitUsage, `has no column "ApplicationName+Nope"`},
			{"--column due=SecretEndDate --column id=ApplicationName+SecretEndDate --skip-undated", secrets, 0, "row 4: skipped"},
		}, "billing-3-14-2027-11-30-00-pm 2027-03-14 23:30, billing-4-21-2027-1-00-00-am 2027-04-21 01:00"},
	})
}
