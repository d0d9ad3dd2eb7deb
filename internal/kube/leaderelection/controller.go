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

// Only makes a controller reconcile only while this replica leads. Requests at other times are
// dropped, so the controller also needs EachTerm as a source. A pass that is running when a
// term ends goes on. That is safe: its writes carry the version that it has read.
func (e *Election) Only(next reconcile.Reconciler) reconcile.Reconciler {
	return reconcile.Func(func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
		if !e.Leads() {
			return reconcile.Result{}, nil
		}
		return next.Reconcile(ctx, req)
	})
}

// EachTerm makes a controller reconcile everything at the beginning of each term, as it does
// when it starts. all lists the requests.
func (e *Election) EachTerm(listRequests func(ctx context.Context) []reconcile.Request) source.Source {
	return source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		go func() {
			for isLeader, nextTerm := e.leaderState(); ; isLeader, nextTerm = e.leaderState() {
				if isLeader {
					enqueueLowPriority(queue, listRequests(ctx))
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

// enqueueLowPriority adds requests with the low priority that objects have when a controller starts. So new
// changes come first.
func enqueueLowPriority(queue workqueue.TypedRateLimitingInterface[reconcile.Request], requests []reconcile.Request) {
	if pq, ok := queue.(priorityqueue.PriorityQueue[reconcile.Request]); ok {
		priority := handler.LowPriority
		pq.AddWithOpts(priorityqueue.AddOpts{Priority: &priority}, requests...)
		return
	}
	for _, req := range requests {
		queue.Add(req)
	}
}
