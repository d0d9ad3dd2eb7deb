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
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// RecordGrace is how long an orderly stop waits for the outcomes of calls that it
// cancelled to be recorded.
const RecordGrace = 8 * time.Second

// errStopping is why a call is cancelled by an orderly stop.
var errStopping = errors.New("the process is stopping")

// workerPool owns the goroutines in which calls are made. It is a Runnable. An orderly stop
// takes no new jobs and lets calls in flight go on for a grace period. Then it cancels them
// and waits until their outcome is recorded. When no job is left, it hands over the claims
// that this process still holds.
type workerPool struct {
	clock    clock.WithTicker
	grace    time.Duration
	requeues chan event.TypedGenericEvent[*v1alpha1.NotificationOutbox]

	mu      sync.Mutex
	stopped bool
	// cancelled tells that the grace period of a stop is over.
	cancelled bool
	// cancel cancels each job that runs, by the outbox's UID.
	cancel map[types.UID]context.CancelCauseFunc
	jobs   sync.WaitGroup
	// stopping is closed when an orderly stop begins.
	stopping chan struct{}
	// halt is closed when outcomes are no longer waited for.
	halt chan struct{}
	// handOver is called at the end of an orderly stop, when no job is left.
	handOver func(context.Context)
}

func newWorkerPool(clk clock.WithTicker, grace time.Duration) *workerPool {
	return &workerPool{
		clock: clk, grace: grace,
		requeues: make(chan event.TypedGenericEvent[*v1alpha1.NotificationOutbox], 4096),
		cancel:   map[types.UID]context.CancelCauseFunc{},
		stopping: make(chan struct{}),
		halt:     make(chan struct{}),
	}
}

// enqueue asks for a pass over an outbox. It waits while there are too many requests, because an
// outbox whose call has ended may have no other reason to be looked at. Once a stop has begun
// there are no more passes.
func (c *workerPool) enqueue(key types.NamespacedName) {
	ob := &v1alpha1.NotificationOutbox{}
	ob.Namespace, ob.Name = key.Namespace, key.Name
	select {
	case c.requeues <- event.TypedGenericEvent[*v1alpha1.NotificationOutbox]{Object: ob}:
	case <-c.stopping:
	}
}

// beginReconcile begins work that leads to a job, and that a stop waits for. It returns false once an
// orderly stop has begun. leave ends that work.
func (c *workerPool) beginReconcile() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.stopped {
		return false
	}
	c.jobs.Add(1)
	return true
}

func (c *workerPool) endReconcile() { c.jobs.Done() }

// isRunning tells whether a job of an outbox runs in this process.
func (c *workerPool) isRunning(uid types.UID) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.cancel[uid] != nil
}

// launch runs the job of an outbox in a goroutine of its own, between enter and leave. It
// returns false if another one runs. The end of the job leads to the next pass.
func (c *workerPool) launch(ob *v1alpha1.NotificationOutbox, run func(context.Context)) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.cancel[ob.UID] != nil {
		return false
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	c.cancel[ob.UID] = cancel
	if c.cancelled {
		cancel(errStopping)
	}
	c.jobs.Go(func() {
		defer cancel(nil)
		run(ctx)
		c.finishJob(ob)
	})
	return true
}

func (c *workerPool) finishJob(ob *v1alpha1.NotificationOutbox) {
	c.mu.Lock()
	delete(c.cancel, ob.UID)
	c.mu.Unlock()
	c.enqueue(client.ObjectKeyFromObject(ob))
}

// Start waits for the stop and carries it out. It makes courier a Runnable.
func (c *workerPool) Start(ctx context.Context) error {
	<-ctx.Done()
	c.mu.Lock()
	c.stopped = true
	c.mu.Unlock()
	close(c.stopping)
	finished := make(chan struct{})
	go func() {
		c.jobs.Wait()
		close(finished)
	}()
	if !c.waitForClose(finished, c.grace) {
		c.cancelAll()
		if !c.waitForClose(finished, RecordGrace) {
			close(c.halt)
			return nil
		}
	}
	c.handOver(context.WithoutCancel(ctx))
	return nil
}

// cancelAll cancels the calls in flight: the grace period of a stop is over.
func (c *workerPool) cancelAll() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.cancelled = true
	for _, cancel := range c.cancel {
		cancel(errStopping)
	}
}

// waitForClose waits for a channel to be closed, for d at most, and tells whether it was.
func (c *workerPool) waitForClose(closed <-chan struct{}, d time.Duration) bool {
	timer := c.clock.NewTimer(d)
	defer timer.Stop()
	select {
	case <-closed:
		return true
	case <-timer.C():
		return false
	}
}

// NeedLeaderElection tells the manager that jobs run in every replica.
func (c *workerPool) NeedLeaderElection() bool { return false }
