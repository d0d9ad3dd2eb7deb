// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestOutboxList_SortsHeldAndDeadLetteredFirst(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, clitest.SampleOutboxes()...)
	for command, want := range map[string]string{
		"outbox list -o name":                             "e-held d-dead-longer c-dead b-new f-over a-sent",
		"outbox list one -o name":                         "d-dead-longer b-new a-sent",
		"outbox list workitem.workitem.dev/other -o name": "e-held c-dead f-over",
	} {
		out, errOut, code := s.Run(command)
		got := strings.Join(strings.Fields(strings.ReplaceAll(out, "notificationoutbox.workitem.dev/", "")), " ")
		if got != want || errOut != "" || code != cmdutil.ExitOK {
			t.Errorf("%s: got %q, want %q (%d, %s)", command, got, want, code, errOut)
		}
	}
	if _, errOut, code := s.Run("outbox list missing"); code != cmdutil.ExitNotFound {
		t.Errorf("exit code %d for an item that does not exist: %s", code, errOut)
	}
}

func TestOutboxList_ShowsDormantOutboxesOnlyOnRequest(t *testing.T) {
	t.Parallel()
	ob := clitest.MakeOutbox("dormant", wrappers.MakeWorkItem("one", "ops").Obj(), "", v1alpha1.ReasonAwaitingDeletion, 2)
	ob.Spec.IdempotencyKey = "work-item:u1:status:Cleared-deletion-0:1:hook"
	s := clitest.NewShell(t, interceptor.Funcs{}, ob)
	for flags, isListed := range map[string]bool{"": false, " --phase Pending": false, " --reason AwaitingDeletion": true} {
		if out, errOut, _ := s.Run("outbox list -o name" + flags); strings.Contains(out, "dormant") != isListed {
			t.Errorf("outbox list%s prints %q, %s", flags, out, errOut)
		}
	}
}

func TestOutboxList_ShowsReason(t *testing.T) {
	t.Parallel()
	out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}, clitest.SampleOutboxes()...).Run("outbox list other")
	want := `NAME     PHASE          REASON             PROVIDER   ATTEMPTS   NEXT     AGE
e-held   Held           AmbiguousOutcome   hook       0          <none>   2m
c-dead   DeadLettered   Refused            hook       0          <none>   5m
f-over   Superseded     Abandoned          hook       0          <none>   2m
`
	if diff := cmp.Diff(want, out); diff != "" || code != cmdutil.ExitOK {
		t.Errorf("exit code %d, %s (-want +got)\n%s", code, errOut, diff)
	}
}

func TestOutboxList_DropsColumnsOnNarrowTerminal(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("one", "ops").Obj()
	ob := clitest.MakeOutbox(strings.Repeat("n", 44), item, v1alpha1.OutboxDeadLettered, v1alpha1.ReasonAmbiguousOutcome, 2)
	ob.Spec.ProviderName, ob.Status.Attempts = "ops-webhook", 1
	s := clitest.NewShell(t, interceptor.Funcs{}, ob)
	for width, want := range map[int]string{
		0:   "NAME PHASE REASON PROVIDER ATTEMPTS NEXT AGE",
		110: "NAME PHASE REASON PROVIDER ATTEMPTS AGE",
		80:  "NAME PHASE PROVIDER",
		20:  "NAME PHASE",
	} {
		s.Width = width
		out, _, _ := s.Run("outbox list")
		header, _, _ := strings.Cut(out, "\n")
		if diff := cmp.Diff(want, strings.Join(strings.Fields(header), " ")); diff != "" {
			t.Errorf("%d columns (-want +got):\n%s", width, diff)
		}
	}
}
