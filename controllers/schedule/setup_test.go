// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestScheduleIsReconciledAfterAnEtcdRestoreThatKeepsItsGeneration(t *testing.T) {
	t.Parallel()
	before := &v1alpha1.WorkItemSchedule{
		UID: "a", Generation: 2, ResourceVersion: "50",
		Status: v1alpha1.WorkItemScheduleStatus{ObservedGeneration: 2, LastDueTime: new(metav1.Now())},
	}
	for name, tc := range map[string]struct {
		change func(*v1alpha1.WorkItemSchedule)
		want   bool
	}{
		"ordinary status update": {func(s *v1alpha1.WorkItemSchedule) { s.Status.OpenItems++ }, false},
		"older version":          {func(s *v1alpha1.WorkItemSchedule) { s.ResourceVersion = "40" }, true},
		"created again":          {func(s *v1alpha1.WorkItemSchedule) { s.UID = "b" }, true},
		"another edit":           {func(s *v1alpha1.WorkItemSchedule) { s.Spec.Suspend = true }, true},
		"the same edit again":    {func(s *v1alpha1.WorkItemSchedule) { s.Status.ObservedGeneration = 1 }, true},
		"lost items":             {func(s *v1alpha1.WorkItemSchedule) { s.Status.LastDueTime = nil }, true},
	} {
		after := before.DeepCopy()
		after.ResourceVersion = "60"
		tc.change(after)
		if got := planChanged.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}); got != tc.want {
			t.Errorf("%s: got reconciled = %t, want %t", name, got, tc.want)
		}
	}
}
