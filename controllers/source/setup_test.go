// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// A source subscribes to its feeds before its state is stored, and unsubscribes after the state is replaced. Events can
// therefore arrive for a source that is deleted, suspended or invalid.
func TestObjectChangeIsIgnoredForInactiveSource(t *testing.T) {
	t.Parallel()
	object := &unstructured.Unstructured{}
	object.SetName("shop")
	for name, tc := range map[string]struct {
		state *sourceState
		want  int
	}{
		"deleted":   {nil, 0},
		"suspended": {&sourceState{source: &v1alpha1.WorkItemSource{Spec: v1alpha1.WorkItemSourceSpec{Suspend: true}}}, 0},
		"invalid":   {&sourceState{source: &v1alpha1.WorkItemSource{}, compileError: errors.New("no such field")}, 0},
		"active":    {&sourceState{source: &v1alpha1.WorkItemSource{}, objects: []*feed{{kind: secrets}}}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[ctrl.Request]())
			defer queue.ShutDown()
			r := &Reconciler{queue: queue, states: map[string]*sourceState{}}
			r.replaceState("reviews", tc.state)
			r.enqueueAffectedObjects("reviews", secrets, object)
			if got := queue.Len(); got != tc.want {
				t.Errorf("enqueued %d objects, want %d", got, tc.want)
			}
		})
	}
}
