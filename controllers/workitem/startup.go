// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"slices"
	"time"

	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// idlePerSecond is the rate at which idle items get their first reconcile after a start.
const idlePerSecond = 1000

type requestQueue = workqueue.TypedRateLimitingInterface[ctrl.Request]

// enqueueAll enqueues every cached item as at startup, when this replica has become the leader.
func (r *Reconciler) enqueueAll(ctx context.Context, q requestQueue) {
	items, err := kube.ListItems(ctx, r.client)
	if err != nil { // Not expected: a started cache makes no API requests.
		logf.FromContext(ctx).Error(err, "Failed to list WorkItems after becoming leader")
		return
	}
	// The items that have been overdue the longest come first.
	slices.SortFunc(items, func(a, b *v1alpha1.WorkItem) int { return apiutil.TimeOf(a.DueAt()).Compare(apiutil.TimeOf(b.DueAt())) })
	pacer := &kube.Pacer{PerSecond: idlePerSecond}
	for _, item := range items {
		enqueueAtStartup(q, item, pacer, r.clock.Now())
	}
}

// enqueueAtStartup enqueues the first reconcile of an item. Due items come first, but after new changes. Idle items are
// paced, but never past their next transition.
func enqueueAtStartup(q requestQueue, item *v1alpha1.WorkItem, pacer *kube.Pacer, now time.Time) {
	decision := lifecycle.Evaluate(item, nil, now)
	if len(decision.Fired) > 0 {
		kube.EnqueueWithPriority(q, item, handler.LowPriority+1)
		return
	}
	if !isIdle(item, &decision) {
		kube.EnqueueWithPriority(q, item, handler.LowPriority)
		return
	}
	at := apiutil.Earlier(now.Add(pacer.NextDelay()), decision.NextCheck)
	kube.EnqueueAfter(q, item, at.Sub(now))
}

// isIdle reports whether an item shows no work to do. It still needs a reconcile, which starts its timer and notices
// changes of its providers and outboxes.
func isIdle(item *v1alpha1.WorkItem, decision *lifecycle.Decision) bool {
	if item.Status.ObservedGeneration != item.Generation {
		return false
	}
	if decision.IsUrgent(item) {
		return false
	}
	// The previous process may have ended before it created the outbox of a pending notification.
	isPending := func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) }
	return !slices.ContainsFunc(item.Status.Notifications, isPending)
}
