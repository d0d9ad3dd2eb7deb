// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

const (
	// maxConcurrentReports limits concurrent status writes that only report notification results. Unlike transitions,
	// outboxes and delivery attempts, these writes can wait. The limit keeps their share small on a busy API server,
	// and two are enough to saturate the CPUs of an idle one.
	maxConcurrentReports = 2
	// reportRetrySpacing is the interval between the timed retries of deferred reports. They are only a fallback: a free slot
	// usually enqueues the item much sooner.
	reportRetrySpacing = time.Second
)

// reportLimiter limits concurrent status writes that only report notification results. It enqueues deferred items as
// slots become free, because polling would cost the most when the API server is slow. The zero value is ready to use.
type reportLimiter struct {
	mu      sync.Mutex
	running int
	// deferred has the items that wait for a slot, oldest first. isDeferred has the same items.
	deferred   []ctrl.Request
	isDeferred sets.Set[ctrl.Request]
	queue      workqueue.TypedRateLimitingInterface[ctrl.Request]
}

// setQueue is a source.Func that gives the limiter the controller's queue.
func (r *reportLimiter) setQueue(_ context.Context, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.queue = queue
	return nil
}

// tryAcquire takes a slot and returns zero; the caller must then call release. If no slot is free, it defers the item
// and returns the longest delay before the next try.
func (r *reportLimiter) tryAcquire(req ctrl.Request) (wait time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running < maxConcurrentReports {
		r.running++
		return 0
	}
	if r.isDeferred == nil {
		r.isDeferred = sets.New[ctrl.Request]()
	}
	if !r.isDeferred.Has(req) {
		r.isDeferred.Insert(req)
		r.deferred = append(r.deferred, req)
	}
	return time.Duration(len(r.deferred)) * reportRetrySpacing
}

func (r *reportLimiter) release() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.running--
}

// enqueueNext enqueues the oldest deferred item if a slot is free. Every reconcile must end with it, not only one that
// held a slot: an enqueued item may no longer need its slot, and the next one would then keep waiting.
func (r *reportLimiter) enqueueNext() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running == maxConcurrentReports || len(r.deferred) == 0 {
		return
	}
	next := r.deferred[0]
	r.deferred = r.deferred[1:]
	r.isDeferred.Delete(next)
	if r.queue != nil {
		kube.EnqueueLowestPriority(r.queue, next)
	}
}
