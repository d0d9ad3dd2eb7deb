// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_ReadsAPlaceholderAsAnEmptyCell(t *testing.T) {
	t.Parallel()
	const command = importInZone + " --assignee ops --priority High --link https://a.example --no-notify --column remind=Remind"
	importCells := func(text string) (v1alpha1.WorkItemSpec, string) {
		s := clitest.NewShell(t, interceptor.Funcs{})
		s.Input = "Title,Due,Time,Owner,Priority,Notes,Link,Status,Closed on,Remind,TZ\nA,2027-03-01" + strings.Repeat(","+text, 9) + "\n"
		_, errOut, code := s.Run(command)
		if code != cmdutil.ExitOK {
			t.Errorf("%q: got exit code %d, want 0:\n%s", text, code, errOut)
			return v1alpha1.WorkItemSpec{}, errOut
		}
		runImport(t, s, command, s.Input, cmdutil.ExitOK, "1 unchanged")
		return s.GetItem("a").Spec, errOut
	}
	want, _ := importCells("")
	for _, text := range []string{"Unassigned", "None", "n/a", "N/A", "NA", "-", "—", "TBD", "null", "Not assigned", "(none)", "n.a."} {
		got, errOut := importCells(text)
		if diff := cmp.Diff(want, got); diff != "" || strings.Contains(errOut, "Warning") {
			t.Errorf("%q: want the item of empty cells and no warning (-want +got):\n%s%s", text, diff, errOut)
		}
	}
}

func TestImport_KeepsTextThatIsAPlaceholderOnlyForADate(t *testing.T) {
	t.Parallel()
	spec := newImportedShell(t, "Title,Due,Owner,Notes\nA,2027-03-01,Na,Perpetual\n").GetItem("a").Spec
	if spec.Assignee != "Na" || spec.Description != "Perpetual" {
		t.Errorf("got the assignee %q and the description %q, want those of the cells", spec.Assignee, spec.Description)
	}
}

func TestImport_ClearsAFieldThatBecomesAPlaceholder(t *testing.T) {
	t.Parallel()
	s := newImportedShell(t, "Title,Due,Owner\nA,2027-03-01,ada\n")
	runImport(t, s, importInZone, "Title,Due,Owner\nA,2027-03-01,Unassigned\n", cmdutil.ExitOK, `assignee "ada" -> <none>`)
}
