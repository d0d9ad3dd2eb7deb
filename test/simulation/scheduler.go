// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"bytes"
	"cmp"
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

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// maxStepsPerInstant detects controllers that keep each other busy.
const maxStepsPerInstant = 5000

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
	// isUnattended is true if no user replays dead letters.
	isUnattended bool
	// unservedKind is the kind of object whose requests get a plain 404, allKinds or empty. Watches continue.
	unservedKind string
	// processes are the running replicas, and replicas is their desired number.
	processes        []*process
	replicas, starts int
	// restartAt is when a replica that crashed during a request is restarted, or zero.
	restartAt time.Time
	// providers has the providers as they are configured, without their faults.
	providers  map[string]*v1alpha1.NotificationProvider
	receivers  map[string]*receiver
	repository repository
	inFlight   []*exchange
	// urgentEdits names the items whose edit in the current step depends on how soon a manager sees it.
	urgentEdits []string
	// classes is nil unless the items inherit their settings.
	classes *classes
	// backup is nil until a backup is taken.
	backup []client.Object
	// freezes is the number of consecutive seconds for which the manager has not caught up.
	freezes int
	history oracle.History
	// lastChange is the time of the latest write or action.
	lastChange time.Time
	// inspect is called whenever time has passed, before the first step of the new instant. It may be nil.
	inspect func(*world)
}

func newWorld() *world {
	w := &world{wake: make(chan struct{}, 1), receivers: map[string]*receiver{}, replicas: 1}
	w.providers = map[string]*v1alpha1.NotificationProvider{}
	w.store = store{objects: objects{}, watch: w.observeChange}
	for _, name := range oracle.Providers {
		w.receivers[name], w.providers[name] = &receiver{}, newProvider(name)
	}
	return w
}

func (w *world) observeChange(kind string, c change) {
	w.lastChange = time.Now()
	w.hasGarbage = w.hasGarbage || (kind != kindLease && c.after == nil) || c.before == nil
	w.hasDeadLetters = w.hasDeadLetters || isDeadLetter(c.after)
	w.observeTicketOutbox(c.after)
	for _, p := range w.processes {
		p.cache.pending[kind] = append(p.cache.pending[kind], c)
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
	a.At, w.lastChange = time.Now(), time.Now()
	w.history.Actions = append(w.history.Actions, a)
}

// recordChange records the start or the end of a replica. Its kind depends on whether another one is running.
func (p *process) recordChange(ifAlone, withPeer oracle.Kind) {
	a := oracle.Action{Kind: ifAlone}
	if slices.ContainsFunc(p.world.processes, func(other *process) bool { return other != p && !other.isStopping }) {
		a.Kind = withPeer
	}
	p.world.record(a)
}

// listSteps returns everything that can happen now, in a fixed order, and the time of the next requeue before limit.
func (w *world) listSteps(limit time.Time) (steps []func(), next time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	slices.SortStableFunc(w.inFlight, func(a, b *exchange) int {
		return cmp.Or(bytes.Compare(a.body, b.body), strings.Compare(a.key, b.key))
	})
	for _, e := range w.inFlight {
		steps = append(steps, func() { w.advanceExchange(e) })
	}
	if w.hasGarbage {
		steps = append(steps, w.collectGarbage)
	}
	if w.hasDeadLetters && !w.isUnattended && w.receivers[oracle.Pager].fault != oracle.RejectResolves {
		steps = append(steps, w.replayDeadLetters)
	}
	if !w.restartAt.IsZero() && w.restartAt.Before(limit) {
		limit = w.restartAt
	}
	for _, p := range w.processes {
		steps, limit = p.appendSteps(steps, limit)
	}
	return steps, limit
}

func (p *process) appendSteps(steps []func(), limit time.Time) (_ []func(), next time.Time) {
	slices.SortStableFunc(p.writes, func(a, b *pendingWrite) int { return strings.Compare(a.key, b.key) })
	for _, pending := range p.writes {
		steps = append(steps, func() { p.commitWrite(pending) })
	}
	for _, kind := range watchedKinds {
		if len(p.cache.pending[kind]) > 0 {
			steps = append(steps, func() { p.applyNextEvent(kind) })
		}
	}
	now := time.Now()
	for _, q := range p.queues {
		if q.isBusy || p.isStopping {
			continue
		}
		var ready []reconcile.Request
		for req, at := range q.due {
			if !at.After(now) {
				ready = append(ready, req)
			} else if at.Before(limit) {
				limit = at
			}
		}
		if len(ready) > 0 {
			steps = append(steps, func() {
				slices.SortFunc(ready, func(a, b reconcile.Request) int { return strings.Compare(a.Name, b.Name) })
				q.start(pick(p.world.random, ready...))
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
		if !w.restartAt.IsZero() && !time.Now().Before(w.restartAt) {
			if err := w.startReplicas(ctx); err != nil {
				return err
			}
		}
		steps, next := w.listSteps(end)
		if len(steps) > 0 {
			steps[w.random.IntN(len(steps))]()
			continue
		}
		w.freezes = 0
		if w.sleepUntil(next, w.wake) {
			taken = 0
		}
	}
	synctest.Wait()
	return nil
}

// sleepUntil waits for a time or for wake, and reports whether any time has passed.
func (w *world) sleepUntil(end time.Time, wake <-chan struct{}) bool {
	start, timer := time.Now(), time.NewTimer(time.Until(end))
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-wake:
	}
	hasPassed := time.Now().After(start)
	if hasPassed && w.inspect != nil {
		w.inspect(w)
	}
	return hasPassed
}

// maxFreezes keeps requests in flight from timing out.
const maxFreezes = 4

// runSteps takes at most n steps and then freezes the manager until the next second, so that the next action finds it
// in the middle of its work.
func (w *world) runSteps(ctx context.Context, n int) error {
	end := time.Now().Truncate(time.Second).Add(time.Second)
	w.freezes++
	if w.freezes > maxFreezes {
		return w.runUntil(ctx, end, nil)
	}
	if err := w.runUntil(ctx, end, func() bool { n--; return n < 0 }); err != nil || !time.Now().Before(end) {
		return err
	}
	if len(w.processes) > 0 {
		w.record(oracle.Action{Kind: oracle.Freeze, Time: end})
	}
	w.sleepUntil(end, nil)
	synctest.Wait()
	return nil
}
