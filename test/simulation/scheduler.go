// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing/synctest"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// maxStepsPerInstant detects controllers that keep each other busy.
const maxStepsPerInstant = 20000

var errBusyLoop = errors.New("the controllers do not come to rest")

// world is the state of one run.
type world struct {
	// mu guards what the goroutines of a process share with the scheduler.
	mu         sync.Mutex
	goroutines sync.WaitGroup
	wake       chan struct{}
	random     *rand.Rand

	store store
	// hasGarbage is true if an owner may have been deleted since the last garbage collection.
	hasGarbage bool
	// hasDeadLetters is true if an outbox was dead-lettered since the last replay.
	hasDeadLetters bool
	// process is nil while no manager runs.
	process   *process
	starts    int
	receivers map[string]*receiver
	inFlight  []*exchange
	// backup is nil until a backup is taken.
	backup []client.Object
	// freezes is the number of consecutive seconds for which the manager has not caught up.
	freezes int
	history oracle.History
}

func newWorld() *world {
	w := &world{wake: make(chan struct{}, 1), receivers: map[string]*receiver{}}
	w.store = store{objects: objects{}, watch: w.observeChange}
	for _, name := range oracle.Providers {
		w.receivers[name] = &receiver{}
	}
	return w
}

func (w *world) observeChange(kind string, c change) {
	w.hasGarbage = w.hasGarbage || (kind != kindLease && c.after == nil) || c.before == nil
	w.hasDeadLetters = w.hasDeadLetters || isDeadLetter(c.after)
	if w.process != nil {
		w.process.cache.pending[kind] = append(w.process.cache.pending[kind], c)
	}
	w.wakeScheduler()
}

func (w *world) wakeScheduler() {
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

func (w *world) record(a oracle.Action) {
	a.At = time.Now()
	w.history.Actions = append(w.history.Actions, a)
}

// listSteps returns everything that can happen now, in a fixed order, and the time of the next requeue before limit.
func (w *world) listSteps(ctx context.Context, limit time.Time) (steps []func(), next time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range w.inFlight {
		steps = append(steps, func() { w.advanceExchange(e) })
	}
	if w.hasGarbage {
		steps = append(steps, w.collectGarbage)
	}
	if w.hasDeadLetters && w.receivers[oracle.Pager].fault == "" {
		steps = append(steps, w.replayDeadLetters)
	}
	p, now := w.process, time.Now()
	if p == nil {
		return steps, limit
	}
	for _, kind := range watchedKinds {
		if len(p.cache.pending[kind]) > 0 {
			steps = append(steps, func() { p.cache.applyNextEvent(kind) })
		}
	}
	for _, q := range p.queues {
		var ready []reconcile.Request
		for req, at := range q.due {
			if !at.After(now) {
				ready = append(ready, req)
			} else if at.Before(limit) {
				limit = at
			}
		}
		if len(ready) > 0 && !p.isStopping {
			steps = append(steps, func() {
				slices.SortFunc(ready, func(a, b reconcile.Request) int { return strings.Compare(a.Name, b.Name) })
				q.process(ctx, ready[w.random.IntN(len(ready))])
			})
		}
	}
	return steps, limit
}

func (w *world) collectGarbage() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.store.collectGarbage()
	w.hasGarbage = false
}

// runUntil takes random steps and lets time pass when there are none. It returns at end, before any step of that
// instant, or earlier if shouldStop returns true.
func (w *world) runUntil(ctx context.Context, end time.Time, shouldStop func() bool) error {
	for taken := 0; time.Now().Before(end); taken++ {
		if taken > maxStepsPerInstant {
			return errBusyLoop
		}
		synctest.Wait()
		if shouldStop != nil && shouldStop() {
			return nil
		}
		steps, next := w.listSteps(ctx, end)
		if len(steps) > 0 {
			steps[w.random.IntN(len(steps))]()
			continue
		}
		w.freezes = 0
		timer := time.NewTimer(time.Until(next))
		select {
		case <-timer.C:
			taken = 0
		case <-w.wake:
			timer.Stop()
		}
	}
	synctest.Wait()
	return nil
}

// maxFreezes keeps requests in flight from timing out.
const maxFreezes = 4

// runSteps takes at most n steps and then freezes the manager until the next second, so that the next action finds it
// in the middle of its work.
func (w *world) runSteps(ctx context.Context, n int) error {
	end := time.Now().Truncate(time.Second).Add(time.Second)
	if w.freezes++; w.freezes > maxFreezes {
		return w.runUntil(ctx, end, nil)
	}
	if err := w.runUntil(ctx, end, func() bool { n--; return n < 0 }); err != nil || !time.Now().Before(end) {
		return err
	}
	if w.process != nil {
		w.record(oracle.Action{Kind: oracle.Freeze, Time: end})
	}
	time.Sleep(time.Until(end))
	synctest.Wait()
	return nil
}
