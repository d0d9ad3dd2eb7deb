// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

const importWithoutZone = "import - --import-name stdin --yes "

func TestImport_KeepsAStatedZone(t *testing.T) {
	t.Parallel()
	const berlin, night = "--time-zone Europe/Berlin", "\nA,2027-04-01 00:30"
	for name, tc := range map[string]struct{ flags, file, want string }{
		"flag":                 {berlin, "Title,Due" + night, "Europe/Berlin"},
		"time column":          {berlin, "Title,Due,Time\nA,2027-04-01,00:30", "Europe/Berlin"},
		"hour without a colon": {berlin, "Title,Due\nA,2027-04-01 5pm", "Europe/Berlin"},
		"header":               {berlin, "Title,Due (Asia/Tokyo)" + night, "Asia/Tokyo"},
		"header with UTC":      {berlin, "Title,Due (UTC)" + night, "UTC"},
		"cell":                 {berlin, "Title,Due" + night + " Asia/Tokyo", "Asia/Tokyo"},
		"column":               {"", "Title,Due,Time zone\nA,2027-03-31T22:30:00Z,Asia/Tokyo", "Asia/Tokyo"},
		"column and flag":      {berlin, "Title,Due,TZ" + night + ",Europe/Paris", "Europe/Paris"},
		"column of a day":      {"--time-zone UTC", "Title,Due,TZ\nA,2027-01-15,Europe/London", "Europe/London"},
		"offset and flag":      {berlin, "Title,Due\nA,2027-03-31T22:30:00Z", "Europe/Berlin"},
		"only an offset":       {"", "Title,Due\nA,2027-03-31T22:30:00Z", ""},
		"none":                 {"", "Title,Due" + night, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, interceptor.Funcs{})
			runImport(t, s, importWithoutZone+tc.flags, tc.file, cmdutil.ExitOK)
			if got := s.GetItem("a").Spec.TimeZone; got != tc.want {
				t.Errorf("got the time zone %q, want %q", got, tc.want)
			}
			runImport(t, s, importWithoutZone+tc.flags, tc.file, cmdutil.ExitOK, "1 unchanged")
		})
	}
}

func TestImport_WritesAZoneOnlyWithANewDateOrZone(t *testing.T) {
	t.Parallel()
	const berlin, file = importWithoutZone + "--time-zone Europe/Berlin", "Title,Due\nA,2027-04-01 00:30\n"
	for name, tc := range map[string]struct{ command, file, output, want string }{
		"same import": {berlin, file, "1 unchanged", ""},
		"other cell":  {berlin, "Title,Due,Owner\nA,2027-04-01 00:30,ada\n", "1 to update", ""},
		"new date":    {importWithoutZone, "Title,Due\nA,2027-04-02 00:30\n", `timeZone <none> -> "Europe/Berlin"`, "Europe/Berlin"},
		"new zone":    {importWithoutZone + "--time-zone Europe/Paris", file, "1 to update", "Europe/Paris"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, interceptor.Funcs{})
			runImport(t, s, berlin, file, cmdutil.ExitOK)
			editItem(t, s, "a", func(spec *v1alpha1.WorkItemSpec) { spec.TimeZone = "" }) // As bccaab6f has left it.
			runImport(t, s, tc.command, tc.file, cmdutil.ExitOK, tc.output)
			if got := s.GetItem("a").Spec.TimeZone; got != tc.want {
				t.Errorf("got the time zone %q, want %q", got, tc.want)
			}
		})
	}
}

func TestCreate_KeepsTheZoneThatTheDueTimeNames(t *testing.T) {
	t.Parallel()
	for due, want := range map[string]string{"2027-04-01 00:30 Asia/Tokyo": "Asia/Tokyo", "2027-04-01T00:30:00Z": "", "2027-04-01 00:30": "", "2h": ""} {
		s := clitest.NewShell(t, interceptor.Funcs{})
		s.RunArgs("create", "a", "--due", due)
		if got := s.GetItem("a").Spec.TimeZone; got != want {
			t.Errorf("%s: got the time zone %q, want %q", due, got, want)
		}
	}
}

func TestImport_ReadsAZoneColumnLikeAHeader(t *testing.T) {
	t.Parallel()
	const west, start, want = "--time-zone America/Los_Angeles", "Title,Due,Time zone\nA,2027-02-01 10:00,", "a 2027-02-01 18:00"
	runImportCases(t, map[string]importCase{
		"abbreviation":      importOnce(west, start+"PST\n", "", want),
		"offset":            importOnce(west, start+"UTC-08:00\n", "", want),
		"no value":          importOnce(west, start+"n/a\n", "", want),
		"short name":        importOnce("--time-zone Asia/Tokyo", start+"Japan\n", "", "a 2027-02-01 01:00"),
		"midnight":          importOnce("", "Title,Due (UTC),TZ\nA,2027-02-01 00:00,UTC\n", "", "a 2027-02-01 00:00"),
		"other offset":      rejectImport(west, start+"UTC+1\n", `instead of "UTC+1"`),
		"Windows name":      rejectImport(west, start+"Pacific Standard Time\n", `unknown time zone "Pacific Standard Time"|!--time-zone`),
		"city":              rejectImport(west, start+"los angeles\n", "use America/Los_Angeles"),
		"time header":       importOnce("--time-zone Asia/Tokyo", "Title,Due,Time (Asia/Tokyo)\nA,2027-02-01,10:00\n", "", "a 2027-02-01 01:00"),
		"other time header": rejectImport(west, "Title,Due,Time (UTC)\nA,2027-02-01,10:00\n", `instead of "UTC"|use --time-zone`),
		"other header":      rejectImport("", "Title,Due (UTC),TZ\nA,2027-02-01 10:00,Asia/Tokyo\n", "correct the header|!--time-zone"),
	})
}
