// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"os"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestImport_DropsNoDetail(t *testing.T) {
	t.Parallel()
	workbook, err := os.ReadFile("testdata/import/check-boxes.xlsx")
	if err != nil {
		t.Fatal(err)
	}
	cases := map[string]importCase{
		"check boxes": importOnce("", string(workbook), "skipped", "a 2026-12-01 Completed, b 2026-12-01"),
		"emptied row": {[]importRun{
			{file: "ID,Title,Due\n1,A,2027-03-01\n2,B,2027-03-01\n"},
			{flags: "--cancel-missing", file: "ID,Title,Due\n1,A,2027-03-01\n2,,\n", output: "row 3: skipped"},
		}, "a 2027-03-01, b 2027-03-01"},
	}
	for name, tc := range map[string]struct{ header, cell, want string }{
		"link in text":     {"Link", "see https://x.test/a", "url: https://x.test/a"},
		"long description": {"Notes", strings.Repeat("ä", 5000), strings.Repeat("ä", 4095) + "…"},
	} {
		file := "Title,Due," + tc.header + "\nA,2027-03-01," + tc.cell + "\n"
		cases[name] = importOnce("--priority high -o yaml", file, "Warning: row 2: |"+tc.want, "a 2027-03-01")
	}
	for name, tc := range map[string]struct{ field, cell string }{
		"no scheme": {"link", "www.example.com/x"}, "one of two links": {"link", "see ftp://x.test or https://x.test/a"},
		"many links": {"link", strings.Repeat("https://x.test/a ", 9)}, "priority": {"priority", "P1"},
		"long owner": {"assignee", strings.Repeat("a", 500)},
	} {
		file := "Title,Due," + tc.field + "\nA,2027-03-01," + tc.cell + "\n"
		flag := "--column " + tc.field + "="
		cases[name] = importCase{[]importRun{{"", file, cmdutil.ExitUsage, "row 2: |" + flag}, {flags: flag, file: file}}, "a 2027-03-01"}
	}
	cases["placeholders"] = importOnce("", "Title,Due,Link,Priority\nA,2027-03-01,n/a,-\n", "!row 2:", "a 2027-03-01")
	runImportCases(t, cases)
}

func TestImport_LooksUpOwnersAsTheProviderDoes(t *testing.T) {
	t.Parallel()
	mail := wrappers.MakeProvider("mail", "ops").Obj()
	mail.Spec = v1alpha1.NotificationProviderSpec{
		Type:       v1alpha1.ProviderEmail,
		Email:      &v1alpha1.EmailProvider{AssigneeDomains: []v1alpha1.EmailDomain{"example.com"}},
		Recipients: map[string]v1alpha1.Recipient{"Ada; Bob": "team@example.com"},
	}
	for owner, want := range map[string]bool{
		"Ada, Bob": true, "Ada and Bob": true, "Ada/Bob": true, "Ada <ada@example.com>": true, "ada@exmaple.com": true, "Ada Rossi": true,
		"Ada@example.com": false, "ada; bob": false, "": false,
	} {
		s := clitest.NewShell(t, interceptor.Funcs{}, mail.DeepCopy())
		s.Input = "Title,Due,Owner\nA,2027-03-01,\"" + owner + "\"\n"
		_, output, _ := s.Run(importInZone + " --notify mail")
		if strings.Contains(output, "default recipient") != want {
			t.Errorf("%q: want a warning: %t, got\n%s", owner, want, output)
		}
	}
}

func TestImport_RefusesARangeOfDays(t *testing.T) {
	t.Parallel()
	file := func(cell string) string { return "Title,Due\nA," + cell + "\n" }
	cases := map[string]importCase{}
	for _, cell := range []string{"Oct 26-28", "October 26 - 28", "Oct. 26–28", "Oct 26/27", "26-28 Oct", "10/26-28"} {
		cases[cell] = rejectImport("", file(cell), "range of days")
	}
	for _, cell := range []string{"Oct-26-28", "Oct 26 28"} {
		cases[cell] = importOnce("", file(cell), "!range", "a 2028-10-26")
	}
	runImportCases(t, cases)
}

func TestImport_AddsTheRemindersOfAChosenColumn(t *testing.T) {
	t.Parallel()
	const flags, want = "--remind 30d,7d --column remind=Remind", "a 2027-09-01"
	file := func(cell string) string { return "Title,Due,Remind\nA,2027-09-01,\"" + cell + "\"\n" }
	cases := map[string]importCase{
		"never guessed": importOnce("", file("3mo"), `ignored "Remind"`, want),
		"no unit":       rejectImport(flags, file("90"), "such as 3mo"),
		"a ninth":       rejectImport(flags, file("1d,2d,3d,4d,5d,6d,8d"), `column C ("Remind")|8`),
	}
	for cell, reminders := range map[string]string{
		"3mo": "3mo,30d,7d", "3 Months": "3mo,30d,7d", "90 days; 1w": "90d,30d,7d", "n/a": "30d,7d", "": "30d,7d",
	} {
		runs := []importRun{{flags: flags, file: file("6mo")}, {flags: flags, file: file(cell), output: `-> "` + reminders + `"`}}
		cases["cell "+cell] = importCase{runs, want}
	}
	runImportCases(t, cases)
}

func TestImport_KeepsTheRemindersOfAnOmittedFlag(t *testing.T) {
	t.Parallel()
	const file = "Title,Due,Notice\nA,2027-09-01,3mo\n"
	cases := map[string]importCase{}
	for flags, output := range map[string]string{
		"":                              "1 unchanged",
		"--remind 30d":                  "1 unchanged",
		"--column remind=Notice":        "1 unchanged",
		"--remind 7d":                   `-> "3mo,7d"`,
		"--remind 30d --column remind=": `-> "30d"`,
	} {
		runs := []importRun{{flags: "--remind 30d --column remind=Notice", file: file}, {flags: flags, file: file, output: output}}
		cases["flags "+flags] = importCase{runs, "a 2027-09-01"}
	}
	runImportCases(t, cases)
}
