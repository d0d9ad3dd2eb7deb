// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newReconciledItem returns an item with the status that a reconcile has just written.
func newReconciledItem(name string, dueIn time.Duration) *v1alpha1.WorkItem {
	now := time.Now()
	item := wrappers.DraftWorkItem(name, "ops", wrappers.Due(now.Add(dueIn)), wrappers.Notify("chat"))
	item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
	return item
}

func TestOnlyIdleItemsWaitAtStartup(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		queue := priorityqueue.New[ctrl.Request]("")
		defer queue.ShutDown()
		start := time.Now()
		edited := newReconciledItem("edited", time.Hour)
		edited.Generation++
		pacer := &kube.Pacer{PerSecond: 1}
		for range 100 {
			if delay := pacer.NextDelay(); delay != 0 {
				t.Fatalf("an item of a small installation waits for %s, want no delay", delay)
			}
		}
		for _, item := range []*v1alpha1.WorkItem{
			newReconciledItem("idle-1", time.Hour),
			newReconciledItem("idle-2", time.Hour),
			newReconciledItem("due-soon", time.Second),
			newReconciledItem("unsent", -time.Hour),
			edited,
			wrappers.DraftWorkItem("due", "ops", wrappers.Due(start.Add(-time.Hour))),
		} {
			enqueueAtStartup(queue, item, pacer, start)
		}
		queue.Add(ctrl.Request{NamespacedName: client.ObjectKey{Name: "new"}})

		want := []string{"new 0s", "due 0s", "unsent 0s", "edited 0s", "due-soon 1s", "idle-1 6s", "idle-2 7s"}
		var got []string
		for range want {
			req, _ := queue.Get()
			got = append(got, fmt.Sprint(req.Name, " ", time.Since(start)))
		}
		if !slices.Equal(got, want) {
			t.Errorf("got the reconciles %q, want %q", got, want)
		}
	})
}
