// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"fmt"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// world is one namespace with its receiver and its managers, which are processes.
type world struct {
	*framework.Env
	t        *testing.T
	recorder *invariants.Recorder
	endpoint *deliverytest.Endpoint
	replicas []*replica

	mu        sync.Mutex
	processes []*framework.Process
	incidents []*invariants.Incident
	items     []string
	// skews is how far the clocks of processes are ahead, by their names.
	skews map[string]time.Duration
}

// place is where one manager runs, one process after the other.
type replica struct {
	world   *world
	name    string
	proxy   *launch.Proxy
	options launch.Options

	mu      sync.Mutex
	process *framework.Process
	started int
}

// sharedRecorder records the API server of the test package.
var sharedRecorder = sync.OnceValues(func() (*invariants.Recorder, error) {
	ctx, stop := framework.CleanupContext()
	defer stop()
	recorder, err := invariants.Watch(ctx, framework.Config())
	if err == nil {
		framework.AtEnd(recorder.Stop)
	}
	return recorder, err
})

// newWorld makes a world on the API server of the test package.
func newWorld(t *testing.T) *world {
	t.Helper()
	recorder, err := sharedRecorder()
	if err != nil {
		t.Fatal(err)
	}
	w := &world{Env: framework.New(t), t: t, recorder: recorder, skews: map[string]time.Duration{}}
	t.Cleanup(func() { recorder.Forget(w.Namespace) })
	return w
}

// ownPlane starts an API server of a test's own, and what records it.
func startDedicatedPlane(t *testing.T) (*framework.Plane, *invariants.Recorder) {
	t.Helper()
	plane := framework.NewPlane(t)
	recorder, err := invariants.Watch(t.Context(), plane.Config())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(recorder.Stop)
	return plane, recorder
}

// newWorldOn makes a world on an API server of a test's own.
func newWorldOn(t *testing.T, plane *framework.Plane, recorder *invariants.Recorder) *world {
	t.Helper()
	return &world{Env: plane.New(t), t: t, recorder: recorder, skews: map[string]time.Duration{}}
}

// place makes a place for a manager; nothing runs in it yet.
func (w *world) addReplica(options launch.Options) *replica {
	w.t.Helper()
	p := &replica{world: w, name: string(rune('a' + len(w.replicas))), options: options}
	p.proxy = w.Proxy(p.name)
	p.options.Proxy = p.proxy
	w.replicas = append(w.replicas, p)
	return p
}

// start makes n places and starts a manager in each.
func (w *world) start(n int, flags ...string) {
	w.t.Helper()
	for range n {
		w.addReplica(launch.Options{Flags: flags})
	}
	w.run(w.replicas...)
}

// run starts a manager in each of some places and waits until all of them work.
func (w *world) run(replicas ...*replica) {
	w.t.Helper()
	for _, p := range replicas {
		if err := p.launch(); err != nil {
			w.t.Fatal(err)
		}
	}
	for _, p := range replicas {
		p.process.AwaitRunning()
	}
}

// launch starts a manager and waits for nothing.
func (p *replica) launch() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.started++
	o := p.options
	o.Name = fmt.Sprintf("%s%d", p.name, p.started)
	process, err := p.world.LaunchProcess(o)
	if err != nil {
		return err
	}
	p.process = process
	p.world.mu.Lock()
	defer p.world.mu.Unlock()
	p.world.processes = append(p.world.processes, process)
	return nil
}

// current is the process that runs in a place, or ran there last.
func (p *replica) current() *framework.Process {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.process
}

// all are all processes that were ever started.
func (w *world) allProcesses() []*framework.Process {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.processes)
}

// placeOf is where a process runs.
func (w *world) replicaOf(p *framework.Process) *replica {
	w.t.Helper()
	for _, replica := range w.replicas {
		if replica.current() == p {
			return replica
		}
	}
	w.t.Fatalf("%s runs nowhere", p.Name())
	return nil
}

// others are the places other than these.
func (w *world) otherReplicas(excluded ...*replica) []*replica {
	return slices.DeleteFunc(slices.Clone(w.replicas), func(p *replica) bool { return slices.Contains(excluded, p) })
}

// item creates an item that tells the receiver when it is overdue.
func (w *world) createItem(name string, options ...wrappers.ItemChange) {
	w.t.Helper()
	w.Item(name, append([]wrappers.ItemChange{wrappers.Notify(providerName)}, options...)...)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.items = append(w.items, name)
}

// The kinds of incidents, as the table names them.
const (
	killed      = "killed"
	terminated  = "terminated"
	stopped     = "stopped"
	partitioned = "parted"
	serverDown  = "API server away"
)

// happens notes that a fault begins, and returns what notes its end.
func (w *world) recordIncident(kind, process string) (end func()) {
	in := &invariants.Incident{Kind: kind, Process: process, From: time.Now(), Graceful: kind == terminated}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.incidents = append(w.incidents, in)
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		in.To = time.Now()
	}
}

// kill kills a process and waits until it is gone.
func (w *world) kill(p *framework.Process) {
	w.t.Helper()
	w.recordIncident(killed, p.Name())
	p.Kill()
}

// stop stops a process; it goes on when resume is called.
func (w *world) stop(p *framework.Process) (resume func()) {
	w.t.Helper()
	end := w.recordIncident(stopped, p.Name())
	p.Pause()
	return func() {
		w.t.Helper()
		p.Signal(syscall.SIGCONT)
		end()
	}
}

// part keeps all requests of a place until heal is called.
func (w *world) partition(p *replica) (heal func()) {
	end := w.recordIncident(partitioned, p.current().Name())
	healed := p.proxy.Wire.Partition()
	return func() {
		healed()
		end()
	}
}

// shown waits until the manager in a place was sent a version of an object.
func (w *world) awaitWatchEvent(p *replica, resource string, obj client.Object) {
	w.t.Helper()
	w.Await("the cache of "+p.name, p.proxy.Wire.AwaitEvent(w.Within(framework.Soon), resource, obj.GetResourceVersion()))
}
