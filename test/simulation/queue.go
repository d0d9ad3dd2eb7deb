// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// queue is the work queue of a controller, which the scheduler drains. The methods that it lacks panic.
type queue struct {
	requestQueue

	world      *world
	reconciler reconcile.Reconciler
	// due has the earliest time for which each request was added.
	due map[reconcile.Request]time.Time
	// work passes a request to the only worker, unless that is busy.
	work   chan reconcile.Request
	isBusy bool
}

// Add implements workqueue.TypedInterface.
func (q *queue) Add(req reconcile.Request) { q.AddAfter(req, 0) }

// AddAfter implements workqueue.TypedDelayingInterface.
func (q *queue) AddAfter(req reconcile.Request, delay time.Duration) {
	q.world.mu.Lock()
	defer q.world.mu.Unlock()
	at := time.Now().Add(delay)
	if known, ok := q.due[req]; !ok || at.Before(known) {
		q.due[req] = at
	}
	q.world.wakeScheduler()
}

// ShutDown implements workqueue.TypedInterface.
func (*queue) ShutDown() {}

// start starts the reconcile of a request. Like the real queue, it forgets the request's timer.
func (q *queue) start(req reconcile.Request) {
	q.world.mu.Lock()
	delete(q.due, req)
	q.isBusy = true
	q.world.mu.Unlock()
	q.work <- req
}

func (q *queue) runWorker(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case req := <-q.work:
			q.process(context.WithoutCancel(ctx), req) // A select with a cancelled context would choose without a seed.
		}
	}
}

func (q *queue) process(ctx context.Context, req reconcile.Request) {
	result, err := q.reconciler.Reconcile(ctx, req)
	switch {
	case err != nil:
		q.AddAfter(req, time.Second)
	case result.RequeueAfter > 0:
		q.AddAfter(req, result.RequeueAfter)
	}
	q.world.mu.Lock()
	defer q.world.mu.Unlock()
	q.isBusy = false
}
