// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// An empty shell variable must not be ignored: "reopen" would notify immediately, and "create" would create an item that
// is never due.
func TestTimeFlags_RejectEmptyValue(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("x", "ops").State(v1alpha1.StateCompleted).Obj())
	for _, command := range []string{"reopen x --for=", "reopen x --until=", "create y --due="} {
		if out, errOut, code := s.Run(command); code != cmdutil.ExitUsage || out != "" || !strings.Contains(errOut, "is empty") {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
	}
}
