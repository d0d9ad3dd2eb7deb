// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_RefusesAReportWithOneMessage(t *testing.T) {
	t.Parallel()
	s := newImportedShell(t, "Title,Due,Status,Notes\nA,2026-11-01,done,\nB,2026-12-02 14:00,,- call Ada\n")
	for _, format := range []string{"csv", "xlsx"} {
		report, errOut, code := s.Run("export -o " + format)
		if code != cmdutil.ExitOK {
			t.Fatal(errOut)
		}
		s.Input = report
		for _, flags := range []string{"", " --column due=Due --column status=Outcome --adopt"} {
			_, errOut, code := s.Run(importInZone + flags)
			isExplained := strings.Contains(errOut, "is a report") && strings.Contains(errOut, `"reschedule"`)
			if code != cmdutil.ExitUsage || !isExplained || strings.Contains(errOut, "--column") {
				t.Errorf("%s%s: got exit code %d, want a usage error that names a report and no flag:\n%s", format, flags, code, errOut)
			}
		}
	}
}

func TestImport_NamesTheFormatsThatItReads(t *testing.T) {
	t.Parallel()
	const calendar = "BEGIN:VCALENDAR\nBEGIN:VTODO\nSUMMARY:Audit\nDUE:20270301\nEND:VTODO\nEND:VCALENDAR\n"
	s := clitest.NewShell(t, interceptor.Funcs{})
	for name, content := range map[string]string{
		"tasks.ics": calendar, "TASKS.ICS": calendar, "tasks.yaml": "- title: Audit\n  due: 2027-03-01\n",
		"tasks.json": "[\n  {\n    \"title\": \"Audit\",\n    \"due\": \"2027-03-01\"\n  }\n]\n",
	} {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		_, errOut, code := s.RunArgs("import", path)
		if code != cmdutil.ExitUsage || !strings.Contains(errOut, "CSV, TSV or xlsx") || strings.Contains(errOut, "add a row") {
			t.Errorf("%s: got exit code %d, want a usage error that only names the formats:\n%s", name, code, errOut)
		}
	}
	runImport(t, s, importInZone, calendar, cmdutil.ExitUsage, "CSV, TSV or xlsx")
}
