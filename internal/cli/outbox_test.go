// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// notification is an outbox of an item, made some minutes ago.
func notification(name string, item *v1alpha1.WorkItem, phase v1alpha1.OutboxPhase, reason string, minutes int) *v1alpha1.NotificationOutbox {
	ob := wrappers.MakeOutbox(name, item.Namespace).Spec(v1alpha1.NotificationOutboxSpec{
		WorkItemRef: v1alpha1.WorkItemReference{Name: item.Name, UID: item.UID}, ProviderName: "hook",
	}).Phase(phase).Obj()
	if reason != "" {
		status := metav1.ConditionFalse
		if phase == v1alpha1.OutboxSent {
			status = metav1.ConditionTrue
		}
		ob.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDelivered, Status: status, Reason: reason, Message: "in its words"}}
	}
	ob.Labels = map[string]string{v1alpha1.LabelWorkItemUID: string(item.UID)}
	ob.CreationTimestamp = metav1.Time{Time: now.Add(-time.Duration(minutes) * time.Minute)}
	return ob
}

func notifications() []client.Object {
	one, other := wrappers.MakeWorkItem("one", "ops").Obj(), wrappers.MakeWorkItem("other", "ops").Obj()
	return []client.Object{
		one, other,
		notification("a-sent", one, v1alpha1.OutboxSent, v1alpha1.ReasonSent, 9),
		notification("b-new", one, "", "", 1),
		notification("c-dead", other, v1alpha1.OutboxDeadLettered, "Refused", 5),
		notification("d-dead-longer", one, v1alpha1.OutboxDeadLettered, "Refused", 6),
		notification("e-held", other, v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome, 2),
		notification("f-over", other, v1alpha1.OutboxSuperseded, v1alpha1.ReasonAbandoned, 2),
	}
}

func TestOutboxList_PutsFirstWhatWaitsForAPerson(t *testing.T) {
	t.Parallel()
	s := newShell(t, interceptor.Funcs{}, notifications()...)
	for command, want := range map[string]string{
		"outbox list -o name":                             "e-held d-dead-longer c-dead b-new f-over a-sent",
		"outbox list one -o name":                         "d-dead-longer b-new a-sent",
		"outbox list workitem.workitem.dev/other -o name": "e-held c-dead f-over",
	} {
		out, errOut, code := s.run(command)
		got := strings.Join(strings.Fields(strings.ReplaceAll(out, "notificationoutbox.workitem.dev/", "")), " ")
		if got != want || errOut != "" || code != exitDone {
			t.Errorf("%s: got %q, want %q (%d, %s)", command, got, want, code, errOut)
		}
	}
	if _, errOut, code := s.run("outbox list missing"); code != exitNotFound {
		t.Errorf("exit code %d for an item that does not exist: %s", code, errOut)
	}
}

func TestOutboxList_SaysWhy(t *testing.T) {
	t.Parallel()
	out, errOut, code := newShell(t, interceptor.Funcs{}, notifications()...).run("outbox list other")
	want := `NAME     PHASE          REASON             PROVIDER   ATTEMPTS   NEXT     AGE
e-held   Held           AmbiguousOutcome   hook       0          <none>   2m
c-dead   DeadLettered   Refused            hook       0          <none>   5m
f-over   Superseded     Abandoned          hook       0          <none>   2m
`
	if diff := cmp.Diff(want, out); diff != "" || code != exitDone {
		t.Errorf("exit code %d, %s (-want +got)\n%s", code, errOut, diff)
	}
}
