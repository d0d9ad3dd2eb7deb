// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestImport_RefusesATimeRange(t *testing.T) {
	t.Parallel()
	const start = "Title,Due\nA,2027-03-01"
	runImportCases(t, map[string]importCase{
		"no such offset":  rejectImport("--skip-undated", start+" 22:00-23:00\n", "row 2, column B|no time zone has the UTC offset -23:00"),
		"possible offset": rejectImport("", start+" 10:00-11:00\n", `row 2: in a due time such as "2027-03-01 10:00-11:00"`),
		"RFC 3339":        importOnce("", start+"T10:00:00-11:00\n", "!offset", "a 2027-03-01 21:00"),
	})
}

func TestTimeFlags_RefuseOrReportATimeRange(t *testing.T) {
	t.Parallel()
	for _, command := range []string{
		"create b --due", "reschedule a --to", "complete a --next", "snooze a --until", "snooze a", "ack a --until", "reopen a --until",
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			run := func(value string) (string, int) {
				item := wrappers.MakeWorkItem("a", "ops").Obj()
				item.Spec.DueTime = clitest.MetaTime(clitest.Now.AddDate(0, 0, -1))
				_, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), item).Run(command + " " + value)
				return errOut, code
			}
			if errOut, code := run("2027-03-01T10:00-11:00"); code != cmdutil.ExitOK || !strings.Contains(errOut, "-11:00 is read as a UTC offset") {
				t.Errorf("want a warning for a possible offset, got exit code %d and\n%s", code, errOut)
			}
			if errOut, code := run("2027-03-01T10:00:00-11:00"); code != cmdutil.ExitOK || strings.Contains(errOut, "offset") {
				t.Errorf("want no warning for RFC 3339, got exit code %d and\n%s", code, errOut)
			}
			if errOut, code := run("2027-03-01T09:00-17:00"); code != cmdutil.ExitUsage {
				t.Errorf("want an error for an offset that no zone has, got exit code %d and\n%s", code, errOut)
			}
		})
	}
}
