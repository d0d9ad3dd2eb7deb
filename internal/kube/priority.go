// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// backgroundPriority is for requests that are not urgent. It is below handler.LowPriority, the priority of a
// controller's initial list.
const backgroundPriority = 2 * handler.LowPriority

// reservedSlotPriority is for requests that have a slot reserved. It is above every QueuePriority.
const reservedSlotPriority = 10

// QueuePriority maps a WorkItem priority to the workqueue priority of its due work. Higher values are dequeued first. Each is above 0,
// the priority of an ordinary change, so that no due work starves behind changes.
func QueuePriority(priority v1alpha1.WorkItemPriority) int {
	switch priority {
	case v1alpha1.PriorityCritical:
		return 4
	case v1alpha1.PriorityHigh:
		return 3
	case v1alpha1.PriorityLow:
		return 1
	case v1alpha1.PriorityNormal:
	}
	return 2
}

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// WithLowestPriority wraps h to enqueue with the lowest priority, except for deletions, after which the object may have to be
// recreated. A request that is also queued for another reason keeps its higher priority.
func WithLowestPriority(h handler.EventHandler) handler.EventHandler {
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requestQueue) {
			h.Create(ctx, e, withBackgroundPriority(q))
		},
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
			h.Update(ctx, e, withBackgroundPriority(q))
		},
		DeleteFunc: h.Delete,
		GenericFunc: func(ctx context.Context, e event.GenericEvent, q requestQueue) {
			h.Generic(ctx, e, withBackgroundPriority(q))
		},
	}
}

// EnqueueReserved returns a handler that enqueues objects from a channel source with the highest priority, because a slot is
// reserved for them.
func EnqueueReserved[T client.Object]() handler.TypedEventHandler[T, reconcile.Request] {
	return handler.TypedFuncs[T, reconcile.Request]{
		GenericFunc: func(_ context.Context, e event.TypedGenericEvent[T], q requestQueue) {
			EnqueueWithPriority(q, e.Object, reservedSlotPriority)
		},
	}
}

// EnqueueWithPriority enqueues obj with the given priority. If it is already queued, the higher priority applies.
func EnqueueWithPriority(q requestQueue, obj client.Object, priority int) {
	withPriority(q, priority).Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(obj)})
}

// EnqueueAfter enqueues obj after a delay, with the priority of a controller's initial list.
// Enqueuing obj without a delay ends it.
func EnqueueAfter(q requestQueue, obj client.Object, delay time.Duration) {
	withPriority(q, handler.LowPriority).AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(obj)}, delay)
}

// EnqueueLowestPriority enqueues req with the lowest priority.
func EnqueueLowestPriority(q requestQueue, req reconcile.Request) { withBackgroundPriority(q).Add(req) }

func withBackgroundPriority(q requestQueue) requestQueue { return withPriority(q, backgroundPriority) }

// withPriority wraps q so that every request is added with the given priority.
func withPriority(q requestQueue, priority int) requestQueue {
	if pq, ok := q.(priorityqueue.PriorityQueue[reconcile.Request]); ok {
		return fixedPriorityQueue{pq, priority}
	}
	return q
}

type fixedPriorityQueue struct {
	priorityqueue.PriorityQueue[reconcile.Request]
	priority int
}

// Add implements workqueue.TypedInterface.
func (q fixedPriorityQueue) Add(req reconcile.Request) { q.AddWithOpts(priorityqueue.AddOpts{}, req) }

// AddAfter implements workqueue.TypedDelayingInterface.
func (q fixedPriorityQueue) AddAfter(req reconcile.Request, delay time.Duration) {
	q.AddWithOpts(priorityqueue.AddOpts{After: delay}, req)
}

// AddWithOpts implements priorityqueue.PriorityQueue.
func (q fixedPriorityQueue) AddWithOpts(o priorityqueue.AddOpts, reqs ...reconcile.Request) {
	o.Priority = &q.priority
	q.PriorityQueue.AddWithOpts(o, reqs...)
}
