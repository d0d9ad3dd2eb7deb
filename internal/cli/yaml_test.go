// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestYAMLHasOneDocumentForEachItem(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]int{
		"assign a --to bob": 1, "assign a b c --to bob --dry-run": 3, "ack a b": 2, "complete a b": 2, "snooze a b --for 1h": 2,
		"cancel a b --yes": 2, "reschedule a b --to 2w": 2,
	} {
		s := clitest.NewShell(t, interceptor.Funcs{},
			clitest.MakeOverdueItem("a").Obj(), clitest.MakeOverdueItem("b").Obj(), clitest.MakeOverdueItem("c").Obj())
		out, errOut, _ := s.Run(command + " -o yaml")
		documents := strings.Split(out, "\n---\n")
		if len(documents) != want || strings.Count(out, "\nkind: WorkItem\n") != want {
			t.Errorf("%s: got %d documents, want %d:\n%s%s", command, len(documents), want, out, errOut)
		}
	}
}
