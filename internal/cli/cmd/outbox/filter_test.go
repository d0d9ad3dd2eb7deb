// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestResolve_RefusesAnEmptyFilter(t *testing.T) {
	t.Parallel()
	for _, filter := range [][]string{{"--provider", ""}, {"--provider", " "}, {"--cause", ""}, {"--provider", "hook", "--phase", ""}} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.SampleOutboxes()...)
		before, _, _ := s.Run("outbox list -o yaml")
		args := append([]string{"outbox", "resolve", "--mark", "abandoned", "--reason", "retired", "--yes"}, filter...)
		if _, errOut, code := s.RunArgs(args...); code != cmdutil.ExitUsage || !strings.Contains(errOut, "is empty") {
			t.Errorf("%q: got exit code %d and %q, want a usage error", filter, code, errOut)
		}
		if after, _, _ := s.Run("outbox list -o yaml"); after != before {
			t.Errorf("%q changed an outbox, want no write", filter)
		}
	}
}

func TestFilter_IgnoresSpacesAfterCommas(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, clitest.SampleOutboxes()...)
	out, errOut, _ := s.RunArgs("outbox", "list", "--provider", "chat, hook", "--phase", "Held, DeadLettered", "--reason", "Held, Refused", "-o", "name")
	if !strings.Contains(out, "c-dead") {
		t.Errorf("got %q and %q, want c-dead, which matches the second entry of each list", out, errOut)
	}
}
