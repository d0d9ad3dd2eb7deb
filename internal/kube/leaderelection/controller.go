// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package leaderelection

import (
	"context"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// LeaderOnly wraps a reconciler so that it runs only while this replica is the leader. Other requests are dropped, so the
// controller also needs TermSource as a source. A reconcile that is running when the term ends continues. That is safe
// because its writes carry the resourceVersion it read.
func (e *Election) LeaderOnly(next reconcile.Reconciler) reconcile.Reconciler {
	return reconcile.Func(func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
		if !e.IsLeader() {
			return reconcile.Result{}, nil
		}
		return next.Reconcile(ctx, req)
	})
}

// TermSource returns a source that calls enqueueAll at the start of each term, so that the controller reconciles all objects as
// it does at startup.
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
