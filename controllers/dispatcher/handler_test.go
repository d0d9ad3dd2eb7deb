// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

func TestSentOutboxesAreStaggeredAtStartup(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const retained = 1000
		h := &outboxHandler{Reconciler: New(Options{Clock: clock.RealClock{}}), stagger: kube.Stagger{PerSecond: retainedPerSecond}}
		queue := priorityqueue.New[reconcile.Request]("")
		defer queue.ShutDown()
		create := func(name string, phase v1alpha1.OutboxPhase) *v1alpha1.NotificationOutbox {
			ob := &v1alpha1.NotificationOutbox{}
			ob.Name = name
			ob.Status.Phase = phase
			h.Create(t.Context(), event.CreateEvent{Object: ob, IsInInitialList: true}, queue)
			return ob
		}
		for i := range retained {
			ob := create(strconv.Itoa(i), v1alpha1.OutboxSent)
			h.Update(t.Context(), event.UpdateEvent{ObjectOld: ob, ObjectNew: ob}, queue) // A relist must not end the delay.
		}
		create("revivable", v1alpha1.OutboxSuperseded)

		start := time.Now()
		var immediate []string
		for range retained + 1 { // Each one must get a reconcile, or it would never be deleted.
			req, _ := queue.Get()
			if time.Since(start) == 0 {
				immediate = append(immediate, req.Name)
			}
		}
		if len(immediate) != 101 || !slices.Contains(immediate, "revivable") {
			t.Errorf("reconciled %q at once, want 100 Sent outboxes and the superseded one", immediate)
		}
	})
}
