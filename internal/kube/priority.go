// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// backgroundPriority is the priority of requests that can wait. It is lower than handler.LowPriority, the
// priority of objects that exist when a controller starts.
const backgroundPriority = 2 * handler.LowPriority

// reservedSlotPriority is the priority of requests that somebody waits for. It is higher than every
// Urgency.
const reservedSlotPriority = 10

// Urgency is the priority in a queue for a WorkItem. Items with a higher priority come first.
func Urgency(priority v1alpha1.WorkItemPriority) int {
	switch priority {
	case v1alpha1.PriorityCritical:
		return 2
	case v1alpha1.PriorityHigh:
		return 1
	case v1alpha1.PriorityLow:
		return -1
	case v1alpha1.PriorityNormal:
	}
	return 0
}

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Later gives the requests of a handler the lowest priority, except when an object was deleted:
// it may have to be created again. A request that is also in the queue for another reason keeps
// its higher priority.
func Later(h handler.EventHandler) handler.EventHandler {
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

// Awaited is a handler that gives the objects of a channel the highest priority, because a slot
// is reserved for them.
func Awaited[T client.Object]() handler.TypedEventHandler[T, reconcile.Request] {
	return handler.TypedFuncs[T, reconcile.Request]{
		GenericFunc: func(_ context.Context, e event.TypedGenericEvent[T], q requestQueue) {
			Ask(q, e.Object, reservedSlotPriority)
		},
	}
}

// Ask adds a request for an object with a priority. If the request is already in the queue, the
// higher priority counts.
func Ask(q requestQueue, obj client.Object, priority int) {
	withPriority(q, priority).Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(obj)})
}

// AskLater adds a request that can wait.
func AskLater(q requestQueue, req reconcile.Request) { withBackgroundPriority(q).Add(req) }

// withBackgroundPriority returns a queue that adds every request with the priority backgroundPriority.
func withBackgroundPriority(q requestQueue) requestQueue { return withPriority(q, backgroundPriority) }

// withPriority returns a queue that adds every request with one priority.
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

// AddWithOpts implements priorityqueue.PriorityQueue.
func (q fixedPriorityQueue) AddWithOpts(o priorityqueue.AddOpts, reqs ...reconcile.Request) {
	o.Priority = &q.priority
	q.PriorityQueue.AddWithOpts(o, reqs...)
}
