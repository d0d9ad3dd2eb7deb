// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// auditSteps is a sequence of imports and commands for one item. A step with a comma is the due date and the status of its row.
type auditSteps struct {
	steps []string
	// want is the item's state and current due time. output has the parts of the last step's output, as in importRun.
	want, output string
}

func (tc auditSteps) run(t *testing.T) {
	t.Helper()
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	var output string
	for _, step := range tc.steps {
		s.Clock.Step(time.Minute)
		command := step
		if strings.Contains(step, ",") {
			command = importInZone + " --notify chat"
			s.Input = "Title,Due,Status\nAudit," + step + "\n"
		}
		out, errOut, code := s.Run(command)
		output = errOut + out
		if code != cmdutil.ExitOK {
			t.Fatalf("%s: exit code %d\n%s", step, code, output)
		}
	}
	for part := range strings.SplitSeq(tc.output, "|") {
		if text, isAbsent := strings.CutPrefix(part, "!"); strings.Contains(output, text) == isAbsent {
			t.Errorf("want %q in the output:\n%s", part, output)
		}
	}
	item := s.GetItem("audit")
	if got := string(deadline.Wanted(item)) + deadline.CurrentDueTime(item).UTC().Format(" 2006-01-02 15:04"); got != tc.want {
		t.Errorf("got %s, want %s", got, tc.want)
	}
	runImport(t, s, importInZone+" --notify chat", s.Input, cmdutil.ExitOK, "1 unchanged")
}

func TestImport_ADayMatchesTheTimeThatAUserChose(t *testing.T) {
	t.Parallel()
	const (
		first, second = "2027-01-04,", "2027-01-08,"
		move          = "reschedule audit --to 2027-01-08T08:00:00Z"
		renew         = "complete audit --next 2028-01-08T17:00:00Z"
		renewed       = "Active 2028-01-08 17:00"
	)
	for name, tc := range map[string]auditSteps{
		"renewed":          {[]string{first, move, renew, second}, renewed, `dueTime stays "2028-01-08T17:00:00Z"|!drops`},
		"imported again":   {[]string{first, move, renew, second, second}, renewed, "the file is behind|!kept the changes"},
		"done":             {[]string{first, move, renew, second + "done"}, renewed, "!drops"},
		"done a run later": {[]string{first, move, renew, second, second + "done"}, renewed, "!drops"},
		"completed":        {[]string{first, move, "complete audit", second}, "Completed 2027-01-08 08:00", "!drops"},
		"moved":            {[]string{first, move, second}, "Active 2027-01-08 08:00", "!drops"},
		"next date":        {[]string{first, move, renew, "2028-01-08,"}, renewed, "!drops|!is behind"},
		"time in the cell": {[]string{first, move, "2027-01-08 09:00,"}, "Active 2027-01-08 09:00", "drops"},
		"the day after":    {[]string{first, move, "complete audit", "2027-01-09,"}, "Active 2027-01-09 09:00", "!drops"},
	} {
		t.Run(name, tc.run)
	}
}

func TestImport_NamesTheDateThatARowDrops(t *testing.T) {
	t.Parallel()
	const (
		first, corrected = "2026-12-10,", "2026-12-12,"
		renew            = "complete audit --next 2027-12-10T09:00:00Z"
		earlier          = "reschedule audit --to 2026-12-05T09:00:00Z"
		later            = "reschedule audit --to 2027-02-01T09:00:00Z"
		renewed          = "Active 2027-12-10 09:00"
		drops            = "Warning: row 2: the changed date drops the due time "
	)
	for name, tc := range map[string]auditSteps{
		"corrected": {
			[]string{first, renew, corrected},
			"Active 2026-12-12 09:00",
			drops + `2027-12-10T09:00:00Z|--next 2027-12-10T09:00:00Z|dueTime "2027-12-10T09:00:00Z" -> "2026-12-12T09:00:00Z"`,
		},
		"corrected by an hour":   {[]string{first, renew, "2026-12-10 10:00,"}, renewed, "!drops"},
		"corrected twice":        {[]string{first, renew, corrected, "2026-12-13,"}, "Active 2026-12-13 09:00", drops + "2027-12-10"},
		"corrected to before":    {[]string{first, renew, "2026-12-08,"}, renewed, "!drops"},
		"another next date":      {[]string{first, renew, "2028-01-15,"}, "Active 2028-01-15 09:00", drops + "2027-12-10|!--next"},
		"moved earlier":          {[]string{first, earlier, corrected}, "Active 2026-12-12 09:00", drops + "2026-12-05"},
		"moved later":            {[]string{first, later, corrected}, "Active 2026-12-12 09:00", drops + "2027-02-01"},
		"moved, then done":       {[]string{first, later, "2026-12-08,done"}, "Completed 2026-12-08 09:00", drops + "2027-02-01"},
		"moved date is done":     {[]string{first, later, "2028-02-01,done"}, "Active 2028-02-01 09:00", "!drops"},
		"corrected and done":     {[]string{first, renew, corrected + "done"}, "Active 2026-12-12 09:00", drops + "2027-12-10"},
		"corrected, then done":   {[]string{first, renew, corrected, corrected + "done"}, renewed, `-> "2027-12-10T09:00:00Z"|!drops`},
		"done, then corrected":   {[]string{first, renew, first + "done", corrected + "done"}, "Active 2026-12-12 09:00", drops},
		"done, and then cleared": {[]string{first, renew, corrected, corrected + "done", corrected}, renewed, "!drops"},
	} {
		t.Run(name, tc.run)
	}
}

func TestImport_ShowsTheCurrentDateOfAnItemThatItCancels(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, clitest.FakeOperator(nil))
	runImport(t, s, importInZone, "Title,Due\nA,2027-01-04\nB,2027-01-04\n", cmdutil.ExitOK)
	runImport(t, s, "complete a --next 2028-01-08T09:00:00Z", "", cmdutil.ExitOK)
	runImport(t, s, importInZone+" --cancel-missing", "Title,Due\nB,2027-01-04\n", cmdutil.ExitOK, `a: "A", due 2028-01-08`)
}

const (
	rentSheet  = "Title,Due\nRent,2027-03-01\n"
	importRent = "import - --import-name rent --yes "
	inSydney   = "--time-zone Australia/Sydney"
)

func TestImport_StoresTheTimeZoneWithTheInterval(t *testing.T) {
	t.Parallel()
	const monthly = "--renew 1mo "
	for name, tc := range map[string]struct {
		file  string
		flags []string
		want  string
	}{
		"flag":             {rentSheet, []string{monthly + inSydney}, "Australia/Sydney"},
		"header":           {"Title,Due (Asia/Tokyo)\nRent,2027-03-01\n", []string{monthly + inSydney}, "Asia/Tokyo"},
		"offset":           {"Title,Due (UTC+11)\nRent,2027-03-01\n", []string{monthly + inSydney}, ""},
		"cell":             {"Title,Due\nRent,2027-03-01 09:00 Asia/Tokyo\n", []string{monthly + inSydney}, "Asia/Tokyo"},
		"interval added":   {rentSheet, []string{inSydney, monthly}, "Australia/Sydney"},
		"interval changed": {rentSheet, []string{monthly + inSydney, "--renew 3mo"}, "Australia/Sydney"},
		"zone corrected":   {rentSheet, []string{monthly + "--time-zone UTC", inSydney}, "Australia/Sydney"},
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil))
		for _, flags := range tc.flags {
			runImport(t, s, importRent+flags, tc.file, cmdutil.ExitOK)
			runImport(t, s, importRent+flags, tc.file, cmdutil.ExitOK, "1 unchanged")
		}
		if got := s.GetItem("rent").Spec.Renewal.TimeZone; got != tc.want {
			t.Errorf("%s: got the zone %q, want %q", name, got, tc.want)
		}
	}
}

func TestImport_KeepsTheTimeZoneOfAnInterval(t *testing.T) {
	t.Parallel()
	for _, zone := range []string{"", "Asia/Tokyo"} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil))
		runImport(t, s, importRent+"--renew 1mo "+inSydney, rentSheet, cmdutil.ExitOK)
		editItem(t, s, "rent", func(spec *v1alpha1.WorkItemSpec) { spec.Renewal.TimeZone = zone })
		runImport(t, s, importRent+"--renew 1mo "+inSydney, rentSheet, cmdutil.ExitOK, "1 unchanged")
		runImport(t, s, importRent+"--renew 3mo "+inSydney, rentSheet, cmdutil.ExitOK, "1 to update")
		if got := s.GetItem("rent").Spec.Renewal.TimeZone; zone != "" && got != zone {
			t.Errorf("got the zone %q, want %q", got, zone)
		}
	}
}

func TestCreate_StoresTheTimeZoneWithTheInterval(t *testing.T) {
	t.Parallel()
	sydney, err := time.LoadLocation("Australia/Sydney")
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		user      *time.Location
		due, want string
	}{
		{sydney, "2027-03-01", "Australia/Sydney"},
		{sydney, "3mo", "Australia/Sydney"},
		{sydney, "2027-03-01T09:00:00+11:00", "Australia/Sydney"},
		{time.UTC, "2027-03-01,Australia/Sydney", "Australia/Sydney"},
		{time.FixedZone("", 3600), "2027-03-01", ""},
	} {
		s := clitest.NewShell(t, interceptor.Funcs{})
		s.Clock.SetTime(clitest.Now.In(tc.user))
		runImport(t, s, "create rent --renew 1mo --due "+tc.due, "", cmdutil.ExitOK)
		if got := s.GetItem("rent").Spec.Renewal.TimeZone; got != tc.want {
			t.Errorf("%s in %s: got the zone %q, want %q", tc.due, tc.user, got, tc.want)
		}
	}
}
