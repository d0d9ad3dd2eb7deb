// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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

func TestFilter_FindsASharedProviderInAllNamespaces(t *testing.T) {
	t.Parallel()
	var objects []client.Object
	for namespace, provider := range map[string]string{"platform": "issues", "ops": "platform/issues", "shop": "issues"} {
		ob := clitest.MakeOutbox("dead-in-"+namespace, clitest.MakeOverdueItem("a").Obj(), v1alpha1.OutboxDeadLettered, "Refused", 1)
		ob.Namespace, ob.Spec.ProviderName = namespace, provider
		objects = append(objects, ob)
	}
	for flags, want := range map[string]int{"--provider platform/issues": 1, "-A --provider platform/issues": 2, "-A --provider issues": 3} {
		out, errOut, _ := clitest.NewShell(t, clitest.FakeOperator(nil), objects...).Run("outbox resolve --mark abandoned --reason a --yes --timeout 0s " + flags)
		if got := strings.Count(out, "will be abandoned"); got != want {
			t.Errorf("%s: got %s%s, want %d outboxes", flags, out, errOut, want)
		}
	}
}
