// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/schedule"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// editSpec changes the schedule's spec as a user would.
func (l *fixture) editSpec(change func(*v1alpha1.WorkItemScheduleSpec)) {
	l.Helper()
	s := l.schedule()
	change(&s.Spec)
	s.Generation++
	if err := l.client.Update(l.Context(), s); err != nil {
		l.Fatal(err)
	}
}

func TestReconcile_ReportsAMisleadingScheduleOnce(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Schedule, s.Status.ObservedSchedule = "0 9 31 * *", "0 9 31 * * UTC"
	})
	recorder := events.NewFakeRecorder(10)
	versions := map[string]bool{}
	for range 2 {
		r := schedule.New(schedule.Options{Client: l.client, API: l.client, Clock: l.clock, Events: kube.Recorder{Events: recorder}})
		if _, err := r.Reconcile(l.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(l.schedule())}); err != nil {
			t.Fatal(err)
		}
		versions[l.schedule().ResourceVersion] = true
		l.clock.Step(time.Hour)
	}
	if len(versions) != 1 || len(recorder.Events) != 1 {
		t.Fatalf("got %d status writes and %d Events, want one of each", len(versions), len(recorder.Events))
	}
	if event := <-recorder.Events; !strings.HasPrefix(event, "Warning Misleading") || !strings.Contains(event, "use L") {
		t.Errorf("got the Event %q", event)
	}
	for _, kind := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionMisleading} {
		if !meta.IsStatusConditionTrue(l.status().Conditions, kind) {
			t.Errorf("%s is not True: %+v", kind, l.status().Conditions)
		}
	}
	l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Schedule = "0 9 L * *" })
	l.reconcile()
	if c := meta.FindStatusCondition(l.status().Conditions, v1alpha1.ConditionMisleading); c != nil {
		t.Errorf("the fixed schedule still has %+v", c)
	}
}

func TestReconcile_RemovesAStoredExtendedSyntax(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(s *v1alpha1.WorkItemSchedule) {
		s.Spec.Suspend = true
		s.Status.Conditions = []metav1.Condition{{Type: "ExtendedSyntax", Status: metav1.ConditionTrue}}
	})
	l.reconcile()
	if c := meta.FindStatusCondition(l.status().Conditions, "ExtendedSyntax"); c != nil {
		t.Errorf("got %+v, want it to be removed", c)
	}
}
