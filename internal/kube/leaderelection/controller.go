// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package leaderelection

import (
	"context"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// LeaderOnly wraps a reconciler so that it runs only while this replica is the leader. Other requests are dropped, so the
// controller also needs ResyncSource as a source. A reconcile that is running when the term ends continues. That is safe
// because its writes carry the resourceVersion it read.
func (e *Election) LeaderOnly(next reconcile.Reconciler) reconcile.Reconciler {
	return reconcile.Func(func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
		if !e.IsLeader() {
			return reconcile.Result{}, nil
		}
		return next.Reconcile(ctx, req)
	})
}

// ResyncSource returns a source that enqueues the result of listRequests at the start of each term, so that the controller
// reconciles all objects as it does at startup.
func (e *Election) ResyncSource(listRequests func(ctx context.Context) []reconcile.Request) source.Source {
	return e.TermSource(func(ctx context.Context, queue requestQueue) { enqueueLowPriority(queue, listRequests(ctx)) })
}

// TermSource is like ResyncSource, for a controller that chooses the priority and delay of each request.
func (e *Election) TermSource(enqueueAll func(context.Context, requestQueue)) source.Source {
	return source.Func(func(ctx context.Context, queue requestQueue) error {
		go func() {
			for {
				isLeader, nextTerm := e.leaderState()
				if isLeader {
					enqueueAll(ctx, queue)
				}
				select {
				case <-nextTerm:
				case <-ctx.Done():
					return
				}
			}
		}()
		return nil
	})
}

// enqueueLowPriority enqueues requests with the priority of a controller's initial list, so that new changes are
// reconciled first.
func enqueueLowPriority(queue requestQueue, requests []reconcile.Request) {
	if pq, ok := queue.(priorityqueue.PriorityQueue[reconcile.Request]); ok {
		pq.AddWithOpts(priorityqueue.AddOpts{Priority: new(handler.LowPriority)}, requests...)
		return
	}
	for _, req := range requests {
		queue.Add(req)
	}
}
