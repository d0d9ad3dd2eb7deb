// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// RecordGrace is how long a graceful shutdown waits for the outcomes of cancelled requests to be recorded.
const RecordGrace = 8 * time.Second

// errStopping cancels the requests that are still in flight at the end of the grace period.
var errStopping = errors.New("the process is shutting down")

// workerPool owns the goroutines that send requests. It is a Runnable. On graceful shutdown it accepts no new jobs and
// lets requests in flight continue for a grace period. Then it cancels them and waits until their outcomes are
// recorded. When no job is left, it hands over the claims that this process still holds.
type workerPool struct {
	clock    clock.WithTicker
	grace    time.Duration
	requeues chan event.TypedGenericEvent[*v1alpha1.NotificationOutbox]

	mu      sync.Mutex
	stopped bool
	// locked has the UIDs of the outboxes that a reconcile is claiming or that have a job.
	locked map[types.UID]bool
	jobs   sync.WaitGroup
	// requests is the context of all requests. It is cancelled when the grace period is over.
	requests       context.Context //nolint:containedctx // Requests outlive the reconciles that start them.
	cancelRequests context.CancelCauseFunc
	// stopping is closed when shutdown begins.
	stopping chan struct{}
	// halt is closed when shutdown stops waiting for outcomes.
	halt chan struct{}
	// handOver is called at the end of a graceful shutdown, when no job is left.
	handOver func(context.Context)
}

func newWorkerPool(clk clock.WithTicker, grace time.Duration) *workerPool {
	ctx, cancel := context.WithCancelCause(context.Background())
	return &workerPool{
		clock: clk, grace: grace, requests: ctx, cancelRequests: cancel,
		requeues: make(chan event.TypedGenericEvent[*v1alpha1.NotificationOutbox], 4096),
		locked:   map[types.UID]bool{},
		stopping: make(chan struct{}),
		halt:     make(chan struct{}),
	}
}

// enqueue requests a reconcile of an outbox or a group. It blocks while the channel is full, because nothing else may trigger a
// reconcile after a request has ended. It does nothing once shutdown has begun.
func (p *workerPool) enqueue(key types.NamespacedName) {
	ob := &v1alpha1.NotificationOutbox{}
	ob.Namespace, ob.Name = key.Namespace, key.Name
	select {
	case p.requeues <- event.TypedGenericEvent[*v1alpha1.NotificationOutbox]{Object: ob}:
	case <-p.stopping:
	}
}

// beginReconcile registers a reconcile, which may launch a job and which shutdown waits for. It returns false once
// shutdown has begun. Otherwise the caller must call endReconcile.
func (p *workerPool) beginReconcile() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped {
		return false
	}
	p.jobs.Add(1)
	return true
}

func (p *workerPool) endReconcile() { p.jobs.Done() }

// tryLock reserves an outbox for one goroutine, or returns false if another one has it. A Lease cannot do that, because
// its holder is the whole process, and an outbox can be claimed by its own reconcile and by that of its group.
func (p *workerPool) tryLock(uid types.UID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	wasLocked := p.locked[uid]
	p.locked[uid] = true
	return !wasLocked
}

func (p *workerPool) unlock(uid types.UID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.locked, uid)
}

func (p *workerPool) isLocked(uid types.UID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.locked[uid]
}

// launch runs a request in a new goroutine. It must be called between beginReconcile and endReconcile.
func (p *workerPool) launch(run func(context.Context)) {
	p.jobs.Go(func() { run(p.requests) })
}

// Start implements manager.Runnable. It waits until ctx ends and then shuts down gracefully.
func (p *workerPool) Start(ctx context.Context) error {
	<-ctx.Done()
	p.mu.Lock()
	p.stopped = true
	p.mu.Unlock()
	close(p.stopping)
	finished := make(chan struct{})
	go func() {
		p.jobs.Wait()
		close(finished)
	}()
	if timedOut := kube.Sleep(p.clock, p.grace, finished); timedOut {
		p.cancelRequests(errStopping)
		if timedOut := kube.Sleep(p.clock, RecordGrace, finished); timedOut {
			close(p.halt)
			return nil
		}
	}
	p.handOver(context.WithoutCancel(ctx))
	return nil
}

// NeedLeaderElection returns false, because jobs run in every replica.
func (p *workerPool) NeedLeaderElection() bool { return false }
