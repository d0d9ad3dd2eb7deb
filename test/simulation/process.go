// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"sync"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

var scheme = controllers.NewScheme()

// gracePeriod is not a round number, so that it never ends at the same instant as a wait for a rate limit. Go fires such
// timers in any order, and the seed would no longer decide whether the request is sent.
const gracePeriod = time.Second/2 + time.Nanosecond

// process is one start of the manager. The methods of manager.Manager that it lacks panic.
type process struct {
	manager.Manager

	world     *world
	identity  string
	startTime time.Time
	cache     *laggingCache
	queues    []*queue
	writes    []*pendingWrite
	runnables []manager.Runnable
	cancel    context.CancelFunc
	// isStopping is true once a graceful shutdown has begun. isDead is true once the process can have no effect.
	isStopping, isDead bool
	// writesLeft is the number of writes after which the process crashes, or zero.
	writesLeft int
	// events is held while a watch event is handled; see processClock.
	events sync.Mutex
	// classEvents has the watch events of classes that the process has not read yet.
	classEvents chan []byte
	// jitter is the random number that the rate limiter gets during the current watch event.
	jitter float64
}

// startProcess starts a manager and waits until its watches are set up.
func (w *world) startProcess(ctx context.Context) error {
	w.starts++
	p := &process{world: w, cache: newCache(w), identity: fmt.Sprintf("manager-%d", w.starts), startTime: time.Now()}
	p.classEvents = make(chan []byte, maxClassEvents)
	ctx, p.cancel = context.WithCancel(ctx)
	w.processes = append(w.processes, p)
	p.recordChange(oracle.Start, oracle.StartPeer)
	err := controllers.Setup(ctx, p, controllers.Settings{
		Options:  options.Options{Controllers: []string{options.WorkItem, options.Dispatcher}, GracePeriod: gracePeriod},
		Identity: p.identity, Clock: processClock{process: p}, Transport: transport{p},
		Jitter: func() float64 { return p.jitter },
	})
	if err != nil {
		return fmt.Errorf("setting up the controllers: %w", err)
	}
	for _, r := range p.runnables {
		w.goroutines.Go(func() { _ = r.Start(ctx) }) // One that fails to start shows as missing notifications.
	}
	for _, q := range p.queues {
		w.goroutines.Go(func() { q.runWorker(ctx) })
	}
	synctest.Wait()
	p.handleEvents(p.cache.announceInitialList)
	return nil
}

// kill ends the process at once. Its goroutines go on for a while, but all their requests fail. The caller holds
// world.mu.
func (p *process) kill() {
	w := p.world
	p.isDead = true
	w.processes = slices.DeleteFunc(w.processes, func(other *process) bool { return other == p })
	for _, pending := range p.writes {
		pending.result <- errCrashed
	}
	p.writes = nil
	p.cancel()
}

// crash is kill without a graceful shutdown before it.
func (p *process) crash() {
	p.recordChange(oracle.Crash, oracle.CrashPeer)
	p.kill()
}

// pendingWrite is a write request on its way to the store.
type pendingWrite struct {
	// key orders the writes that goroutines make at the same time.
	key     string
	request func(*store) error
	result  chan error
}

// write blocks until the scheduler has passed a request to the store, so other controllers and replicas can act between
// a read and the write that depends on it.
func (p *process) write(obj client.Object, request func(*store) error) error {
	pending := &pendingWrite{key: kindOf(obj) + "/" + obj.GetName(), request: request, result: make(chan error, 1)}
	p.world.mu.Lock()
	if p.world.isUnserved(kindOf(obj)) {
		pending.request = func(*store) error { return errUnserved }
	}
	if p.isDead {
		pending.result <- errCrashed
	} else {
		p.writes = append(p.writes, pending)
		p.world.wakeScheduler()
	}
	p.world.mu.Unlock()
	return <-pending.result
}

// commitWrite passes a request to the store, and crashes the process afterwards if that is planned.
func (p *process) commitWrite(pending *pendingWrite) {
	p.world.mu.Lock()
	defer p.world.mu.Unlock()
	err := pending.request(&p.world.store)
	p.writesLeft--
	if p.writesLeft == 0 {
		p.crash()
		return
	}
	p.writes = slices.DeleteFunc(p.writes, func(other *pendingWrite) bool { return other == pending })
	pending.result <- err
}

// Add implements manager.Manager. A controller keeps its watches, but the scheduler replaces its queue and its workers.
// controller-runtime's builder has no option for that, and the controller's type is internal.
func (p *process) Add(r manager.Runnable) error {
	if reconciler := fieldOf(r, "Do"); reconciler.IsValid() {
		q := &queue{world: p.world, due: map[reconcile.Request]time.Time{}, work: make(chan reconcile.Request)}
		q.reconciler, _ = reflect.TypeAssert[reconcile.Reconciler](reconciler)
		newQueue := func(string, workqueue.TypedRateLimiter[reconcile.Request]) requestQueue { return q }
		fieldOf(r, "NewQueue").Set(reflect.ValueOf(newQueue))
		fieldOf(r, "MaxConcurrentReconciles").SetInt(0)
		p.queues = append(p.queues, q)
	}
	// The backlog counter only updates a status field, and its ticker would take most of the run time.
	if kindOf(r) != "backlog" {
		p.runnables = append(p.runnables, r)
	}
	return nil
}

// GetClient implements manager.Manager.
func (p *process) GetClient() client.Client {
	return apiClient{cached: reader{process: p, from: p.cache.objects}}
}

// GetAPIReader implements manager.Manager.
func (p *process) GetAPIReader() client.Reader {
	return reader{process: p, from: p.world.store.objects, isLive: true}
}

// GetCache implements manager.Manager.
func (p *process) GetCache() cache.Cache { return p.cache }

// GetFieldIndexer implements manager.Manager.
func (p *process) GetFieldIndexer() client.FieldIndexer { return p.cache }

// GetScheme implements manager.Manager.
func (*process) GetScheme() *runtime.Scheme { return scheme }

// GetLogger implements manager.Manager.
func (*process) GetLogger() logr.Logger { return logr.Discard() }

// GetEventRecorder implements manager.Manager.
func (*process) GetEventRecorder(string) recorder.EventRecorder { return &events.FakeRecorder{} }

// GetControllerOptions implements manager.Manager.
func (*process) GetControllerOptions() config.Controller {
	return config.Controller{SkipNameValidation: new(true), Logger: logr.Discard()}
}

// GetConfig implements manager.Manager.
func (*process) GetConfig() *rest.Config { return &rest.Config{Host: "http://api.invalid", QPS: -1} }

// GetHTTPClient implements manager.Manager. The controllers use it only to watch namespaces and classes.
func (p *process) GetHTTPClient() *http.Client { return &http.Client{Transport: clusterServer{p}} }
