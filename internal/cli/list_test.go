// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func items() []client.Object {
	item := func(name string, phase v1alpha1.WorkItemPhase, due time.Duration) client.Object {
		item := wrappers.MakeWorkItem(name, "ops").Due(now.Add(due)).Obj()
		item.Status.Phase = phase
		return item
	}
	return []client.Object{
		item("a-done", v1alpha1.PhaseCompleted, -48*time.Hour),
		item("b-later", v1alpha1.PhaseOpen, 3*time.Hour),
		item("c-late", v1alpha1.PhaseOverdue, -time.Hour),
		item("d-very-late", v1alpha1.PhaseOverdue, -2*time.Hour),
		item("e-soon", v1alpha1.PhaseOpen, time.Minute),
		wrappers.MakeWorkItem("f-elsewhere", "team-a").Obj(),
	}
}

func TestList_PutsFirstWhatIsOverdueAndLastWhatIsDone(t *testing.T) {
	t.Parallel()
	s := newShell(t, interceptor.Funcs{}, items()...)
	for command, want := range map[string]string{
		"list -o name":    "d-very-late c-late e-soon b-later a-done",
		"list -A -o name": "d-very-late c-late e-soon b-later f-elsewhere a-done",
	} {
		out, errOut, code := s.run(command)
		got := strings.Join(strings.Fields(strings.ReplaceAll(out, "workitem.workitem.dev/", "")), " ")
		if got != want || errOut != "" || code != exitDone {
			t.Errorf("%s: got %q, want %q (%d, %s)", command, got, want, code, errOut)
		}
	}
}

func TestList_SaysTheDueTimeAsPeopleDo(t *testing.T) {
	t.Parallel()
	out, errOut, code := newShell(t, interceptor.Funcs{}, items()...).run("list")
	want := `NAME          PHASE       PRIORITY   DUE        NEXT     ASSIGNEE   HAS IT   NOTIFIED   AGE
d-very-late   Overdue     Normal     120m ago   <none>   <none>     <none>   Nobody     <unknown>
c-late        Overdue     Normal     60m ago    <none>   <none>     <none>   Nobody     <unknown>
e-soon        Open        Normal     in 60s     due      <none>     <none>   Nobody     <unknown>
b-later       Open        Normal     in 3h      due      <none>     <none>   Nobody     <unknown>
a-done        Completed   Normal     2d ago     <none>   <none>     <none>   Nobody     <unknown>
`
	if code != exitDone || errOut != "" || out != want {
		t.Errorf("exit code %d, %s\n%s", code, errOut, cmp.Diff(want, out))
	}
}

func TestList_MarksWhatIsSnoozed(t *testing.T) {
	t.Parallel()
	put := func(name string, until time.Duration) client.Object {
		item := wrappers.MakeWorkItem(name, "ops").Due(now.Add(-time.Hour)).Phase(v1alpha1.PhaseOpen).Obj()
		item.Spec.SnoozedUntil = timeOf(now.Add(until))
		return item
	}
	out, errOut, code := newShell(t, interceptor.Funcs{}, put("off", 2*time.Hour), put("over", -time.Minute)).run("list --no-headers")
	want := `over   Open   Normal   60s ago            <none>   <none>   <none>   Nobody   <unknown>
off    Open   Normal   in 120m, snoozed   due      <none>   <none>   Nobody   <unknown>
`
	if code != exitDone || errOut != "" || out != want {
		t.Errorf("exit code %d, %s\n%s", code, errOut, cmp.Diff(want, out))
	}
}

func TestList_SaysWhatIsNextAndWhoHasIt(t *testing.T) {
	t.Parallel()
	soon := wrappers.MakeWorkItem("renew-ingress-certificate", "ops").Due(now.Add(48 * time.Hour)).Phase(v1alpha1.PhaseOpen).Notify("chat").Obj()
	soon.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}}
	escalating := late("rotate-database-password").Escalate(3*time.Hour, "boss").Notify("chat").Obj()
	escalating.Spec.RepeatEvery = "1d"
	repeating := late("upgrade-cluster").Notify("chat").Obj()
	repeating.Spec.RepeatEvery = "1d"
	taken := acknowledged("ada", func(*v1alpha1.Acknowledgement) {})
	taken.Name, taken.Spec.RepeatEvery = "order-disks", "1d"
	s := newShell(t, interceptor.Funcs{}, soon, escalating, repeating, taken)
	s.width = 80
	want := `NAME                        PHASE     DUE       NEXT           HAS IT   NOTIFIED
order-disks                 Overdue   60m ago   <none>         ada      Nobody
rotate-database-password    Overdue   60m ago   step 120m      <none>   NotDue
upgrade-cluster             Overdue   60m ago   repeat 23h     <none>   NotDue
renew-ingress-certificate   Open      in 2d     reminder 24h   <none>   NotDue
`
	if out, errOut, code := s.run("list"); code != exitDone || errOut != "" || out != want {
		t.Errorf("exit code %d, %s\n%s\n%s", code, errOut, cmp.Diff(want, out), out)
	}
}
