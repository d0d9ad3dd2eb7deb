// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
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

// oneProvider is a cache that has the same provider under every name.
type oneProvider struct {
	client.Reader

	provider *v1alpha1.NotificationProvider
}

func (c oneProvider) Get(_ context.Context, _ client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	c.provider.DeepCopyInto(into.(*v1alpha1.NotificationProvider))
	return nil
}

func TestOnlyIdleItemsWaitAtStartup(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		queue := priorityqueue.New[ctrl.Request]("")
		defer queue.ShutDown()
		start := time.Now() // Midnight in UTC.
		chat := wrappers.DraftProvider("chat", "ops", "https://chat.example.com", wrappers.Quiet("00:01", "08:00"))
		r := New(Options{Clock: clock.RealClock{}, Providers: sharing.New(oneProvider{provider: chat}, nil, nil)})
		beforeQuiet := newReconciledItem("before-quiet", 7*time.Hour)
		beforeQuiet.Spec.Reminders = []v1alpha1.Reminder{{Before: "1h"}}
		edited := newReconciledItem("edited", time.Hour)
		edited.Generation++
		stagger := &kube.Stagger{PerSecond: 1}
		for range 100 {
			if delay := stagger.NextDelay(); delay != 0 {
				t.Fatalf("an item of a small installation waits for %s, want no delay", delay)
			}
		}
		for _, item := range []*v1alpha1.WorkItem{
			newReconciledItem("idle-1", time.Hour),
			newReconciledItem("idle-2", time.Hour),
			newReconciledItem("due-soon", time.Second),
			newReconciledItem("unsent", -time.Hour),
			edited,
			beforeQuiet,
			wrappers.DraftWorkItem("due", "ops", wrappers.Due(start.Add(-time.Hour))),
		} {
			r.enqueueAtStartup(t.Context(), queue, item, stagger)
		}
		r.newItemHandler().Create(t.Context(), event.CreateEvent{Object: newReconciledItem("new", time.Hour)}, queue)

		want := []string{"due-soon 0s", "unsent 0s", "before-quiet 0s", "due 0s", "new 0s", "edited 0s", "idle-1 6s", "idle-2 7s"}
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

func TestRelistDelaysTheReconcileOfAnUnchangedItemButNotItsTimer(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		queue := priorityqueue.New[ctrl.Request]("")
		defer queue.ShutDown()
		start := time.Now()
		idle := newReconciledItem("idle", time.Hour)
		dueSoon := newReconciledItem("due-soon", time.Second)
		queue.AddAfter(ctrl.Request{NamespacedName: client.ObjectKeyFromObject(dueSoon)}, time.Second)

		h := new(Reconciler).newItemHandler()
		h.Update(t.Context(), event.UpdateEvent{ObjectOld: idle, ObjectNew: idle}, queue)
		h.Update(t.Context(), event.UpdateEvent{ObjectOld: dueSoon, ObjectNew: dueSoon}, queue)

		first, _ := queue.Get()
		if waited := time.Since(start); first.Name != dueSoon.Name || waited != time.Second {
			t.Errorf("reconciled %s after %s, want due-soon after 1s", first.Name, waited)
		}
		second, _ := queue.Get()
		if waited := time.Since(start); waited < time.Minute || waited > 10*time.Minute {
			t.Errorf("reconciled %s after %s, want 1 to 10 minutes", second.Name, waited)
		}
	})
}

func TestDueItemsGoByPriorityAndAgeWhetherInheritedOrNew(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		queue := priorityqueue.New[ctrl.Request]("")
		defer queue.ShutDown()
		newItem := func(name string, priority v1alpha1.WorkItemPriority, dueIn time.Duration) *v1alpha1.WorkItem {
			item := wrappers.DraftWorkItem(name, "ops", wrappers.Due(time.Now().Add(dueIn)))
			item.Generation = 1
			item.Spec.Priority = priority
			return item
		}
		inherited := []client.Object{
			newItem("a-low", v1alpha1.PriorityLow, -time.Hour), newItem("b-older-low", v1alpha1.PriorityLow, -2*time.Hour),
			newItem("c-critical", v1alpha1.PriorityCritical, -time.Minute),
		}
		scheme := runtime.NewScheme()
		if err := v1alpha1.AddToScheme(scheme); err != nil {
			t.Fatal(err)
		}
		h := New(Options{Clock: clock.RealClock{}, Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(inherited...).Build()}).newItemHandler()
		h.Create(t.Context(), event.CreateEvent{Object: newItem("not-due", v1alpha1.PriorityCritical, time.Hour)}, queue)
		for _, item := range inherited {
			h.Create(t.Context(), event.CreateEvent{Object: item, IsInInitialList: true}, queue)
		}
		h.Create(t.Context(), event.CreateEvent{Object: newItem("new-low", v1alpha1.PriorityLow, 0)}, queue)
		h.Create(t.Context(), event.CreateEvent{Object: newItem("new-high", v1alpha1.PriorityHigh, time.Second)}, queue)

		want := []string{"c-critical", "new-high", "b-older-low", "a-low", "new-low", "not-due"}
		var got []string
		for range want {
			req, _ := queue.Get()
			got = append(got, req.Name)
		}
		if !slices.Equal(got, want) {
			t.Errorf("got the reconciles %q, want %q", got, want)
		}
	})
}
