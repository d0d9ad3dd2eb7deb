// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package export_test

import (
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func exportWorkbook(t *testing.T, flags string, items ...client.Object) *excelize.File {
	t.Helper()
	out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}, items...).Run("export -o xlsx " + flags)
	if code != cmdutil.ExitOK {
		t.Fatalf("got exit code %d, want 0: %s", code, errOut)
	}
	file, err := excelize.OpenReader(strings.NewReader(out))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = file.Close() })
	return file
}

func TestWorkbookHasATimeAfterTheYear9999AsText(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("never", "ops").Due(time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)).Obj()
	got, err := exportWorkbook(t, "--time-zone Europe/Berlin", item).GetCellValue("Deadlines", "F2")
	if want := "10000-01-01 00:59:59"; err != nil || got != want {
		t.Errorf("got %q and the error %v, want %q", got, err, want)
	}
}

// Readers that stream a sheet, such as openpyxl's, stop at its dimension.
func TestWorkbookStatesTheDimensionOfEachSheet(t *testing.T) {
	t.Parallel()
	late := wrappers.MakeWorkItem("late", "ops").Due(clitest.Now.AddDate(-1, 0, 0)).Obj()
	file := exportWorkbook(t, "--period this-quarter --time-zone UTC", append(newItems(), late)...)
	for sheet, rows := range map[string]int{"Deadlines": 3, "Overdue from earlier periods": 2} {
		last, _ := excelize.CoordinatesToCellName(len(report.Columns), rows)
		if got, err := file.GetSheetDimension(sheet); err != nil || got != "A1:"+last {
			t.Errorf("%s: got %q and the error %v, want A1:%s", sheet, got, err, last)
		}
	}
}
