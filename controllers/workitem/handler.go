// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// idlePerSecond is the rate at which idle items get their first reconcile after a start.
const idlePerSecond = 1000

// dueSoon is about how long a large backlog takes. An item without a timer would be late if it waited for all of that.
const dueSoon = 5 * time.Minute

type requestQueue = workqueue.TypedRateLimitingInterface[ctrl.Request]

// newItemHandler returns the handler of all item events. Two handlers could not divide them: each has its own initial list, so
// an item that is created during the start can be new to one and listed for the other.
func (r *Reconciler) newItemHandler() handler.EventHandler {
	var startup sync.Once
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requestQueue) {
			if e.IsInInitialList {
				// The initial list is sorted by name. The cache has all of it, and can be sorted by age.
				startup.Do(func() { r.enqueueAll(ctx, q) })
				return
			}
			r.enqueueChange(q, e.Object.(*v1alpha1.WorkItem))
		},
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
			if e.ObjectNew.GetResourceVersion() == e.ObjectOld.GetResourceVersion() {
				// This is a resync or a relist. The item still has its timer, so this reconcile is only a precaution. It waits
				// for 1 to 10 minutes, so that it does not slow down the relist of the outboxes.
				kube.EnqueueAfter(q, e.ObjectNew, wait.Jitter(time.Minute, 9))
				return
			}
			r.enqueueChange(q, e.ObjectNew.(*v1alpha1.WorkItem))
			r.auditRecreation(ctx, e)
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requestQueue) {
			new(handler.EnqueueRequestForObject).Delete(ctx, e, q)
			r.auditDeletion(ctx, e.Object)
		},
	}
}

// enqueueChange enqueues a new or changed item. It waits for all due work, unless it has some itself.
func (r *Reconciler) enqueueChange(q requestQueue, item *v1alpha1.WorkItem) {
	priority := 0
	if isEdited := item.Status.ObservedGeneration != item.Generation; isEdited {
		now := r.Clock.Now()
		if decision := lifecycle.Evaluate(item, nil, now); hasDueWork(item, &decision, now) {
			priority = kube.QueuePriority(item.Spec.Priority)
		}
	}
	kube.EnqueueWithPriority(q, item, priority)
}

// enqueueAll enqueues every cached item, at startup and when this replica has become the leader.
func (r *Reconciler) enqueueAll(ctx context.Context, q requestQueue) {
	items, err := kube.ListItems(ctx, r.Client)
	if err != nil { // Not expected: a started cache makes no API requests.
		logf.FromContext(ctx).Error(err, "Failed to list the cached WorkItems")
		return
	}
	// The items that have been overdue the longest come first.
	slices.SortFunc(items, func(a, b *v1alpha1.WorkItem) int {
		return apiutil.TimeOf(deadline.DueAt(a)).Compare(apiutil.TimeOf(deadline.DueAt(b)))
	})
	stagger := &kube.Stagger{PerSecond: idlePerSecond}
	for _, item := range items {
		r.enqueueAtStartup(ctx, q, item, stagger)
	}
}

// enqueueAtStartup enqueues the first reconcile of an item. Those with due work go by their priority, and idle ones are staggered.
func (r *Reconciler) enqueueAtStartup(ctx context.Context, q requestQueue, item *v1alpha1.WorkItem, stagger *kube.Stagger) {
	now := r.Clock.Now()
	decision := lifecycle.Evaluate(item, r.findReminderProviders(ctx, item), now)
	if hasDueWork(item, &decision, now) {
		kube.EnqueueWithPriority(q, item, kube.QueuePriority(item.Spec.Priority))
		return
	}
	if item.Status.ObservedGeneration != item.Generation {
		kube.EnqueueWithPriority(q, item, handler.LowPriority)
		return
	}
	// An idle item still needs a reconcile, which starts its timer and notices changes of its providers and outboxes.
	kube.EnqueueAfter(q, item, stagger.NextDelay())
}

// findReminderProviders returns the providers of an item that may still send a reminder, because their quiet hours can
// bring it forward.
func (r *Reconciler) findReminderProviders(ctx context.Context, item *v1alpha1.WorkItem) lifecycle.Providers {
	if item.Status.Phase != v1alpha1.PhaseOpen || len(item.Settings().Reminders) == 0 {
		return nil
	}
	return lifecycle.NewProviders(lifecycle.ProviderNames(item), func(name string) *v1alpha1.NotificationProvider {
		found, _ := r.Providers.FindIgnoringSharing(ctx, item.Namespace, name) // The reconcile reports the error.
		return found
	})
}

// hasDueWork reports whether a reconcile of an item may start or stop a notification, or must set a timer that ends soon.
func hasDueWork(item *v1alpha1.WorkItem, decision *lifecycle.Decision, now time.Time) bool {
	if len(decision.Fired) > 0 {
		return true
	}
	if isNew := item.Status.Phase == ""; !isNew && decision.IsUrgent(item) {
		return true // For example, a user has completed it, and its pager must stop.
	}
	if next := decision.NextCheck; !next.IsZero() && next.Before(now.Add(dueSoon)) {
		return true
	}
	// The previous process may have ended before it created the outbox of a pending notification.
	isPending := func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) }
	return slices.ContainsFunc(item.Status.Notifications, isPending)
}
