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

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// world is a test namespace with a receiver and manager processes.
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
}

// replica is a slot for one manager. Each restart runs a new process in it.
type replica struct {
	world   *world
	name    string
	proxy   *launch.Proxy
	options launch.Options

	mu      sync.Mutex
	process *framework.Process
	started int
}

// sharedRecorder records the object history of the package's shared API server.
var sharedRecorder = sync.OnceValues(func() (*invariants.Recorder, error) {
	ctx, stop := framework.CleanupContext()
	defer stop()
	recorder, err := invariants.Watch(ctx, framework.Config())
	if err == nil {
		framework.AtEnd(recorder.Stop)
	}
	return recorder, err
})

// newWorld creates a world on the package's shared API server.
func newWorld(t *testing.T) *world {
	t.Helper()
	recorder, err := sharedRecorder()
	if err != nil {
		t.Fatal(err)
	}
	w := &world{Env: framework.New(t), t: t, recorder: recorder}
	t.Cleanup(func() { recorder.Forget(w.Namespace) })
	return w
}

// startDedicatedPlane starts an API server and a recorder for a single test.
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

// newWorldOn creates a world on a dedicated API server.
func newWorldOn(t *testing.T, plane *framework.Plane, recorder *invariants.Recorder) *world {
	t.Helper()
	return &world{Env: plane.New(t), t: t, recorder: recorder}
}

// addReplica adds a replica without starting it.
func (w *world) addReplica(options launch.Options) *replica {
	w.t.Helper()
	p := &replica{world: w, name: string(rune('a' + len(w.replicas))), options: options}
	p.proxy = w.Proxy(p.name)
	p.options.Proxy = p.proxy
	w.replicas = append(w.replicas, p)
	return p
}

// start adds n replicas and starts a manager in each.
func (w *world) start(n int, flags ...string) {
	w.t.Helper()
	for range n {
		w.addReplica(launch.Options{Flags: flags})
	}
	w.run(w.replicas...)
}

// run starts a manager in each replica and waits until all are running.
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

// launch starts a manager without waiting for it.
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

// current returns the replica's most recent process.
func (p *replica) current() *framework.Process {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.process
}

// allProcesses returns every process started so far.
func (w *world) allProcesses() []*framework.Process {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.processes)
}

// replicaOf returns the replica that runs a process.
func (w *world) replicaOf(p *framework.Process) *replica {
	w.t.Helper()
	for _, replica := range w.replicas {
		if replica.current() == p {
			return replica
		}
	}
	w.t.Fatalf("%s belongs to no replica", p.Name())
	return nil
}

// otherReplicas returns all replicas except the excluded ones.
func (w *world) otherReplicas(excluded ...*replica) []*replica {
	return slices.DeleteFunc(slices.Clone(w.replicas), func(p *replica) bool { return slices.Contains(excluded, p) })
}

// createItem creates an item that notifies the receiver when it is overdue.
func (w *world) createItem(name string, options ...wrappers.ItemChange) {
	w.t.Helper()
	w.Item(name, append([]wrappers.ItemChange{wrappers.Notify(providerName)}, options...)...)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.items = append(w.items, name)
}

// Incident kinds, as shown in the results table.
const (
	killed      = "killed"
	terminated  = "terminated"
	stopped     = "stopped"
	partitioned = "parted"
	serverDown  = "API server down"
)

// recordIncident records the start of a fault. The returned function records its end.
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

// kill kills a process and waits for it to exit. Its claims then expire soon.
func (w *world) kill(p *framework.Process) {
	w.t.Helper()
	w.recordIncident(killed, p.Name())
	p.Kill()
	w.ShortenClaims(p.Identity(), framework.MinLease)
}

// setupTime is how long an item stays open while a test on a busy machine prepares its fault.
const setupTime = 15 * time.Second

// shortLease is for a holder that must notice the expiry of its claim, because a process's clock cannot be stepped.
const shortLease = 3 * framework.MinLease

// lengthenLaterClaims replaces shortLease once the claim that must expire exists.
func (w *world) lengthenLaterClaims() {
	w.t.Helper()
	w.ChangeProvider(providerName, wrappers.LeaseDuration(framework.Lease))
}

// stop pauses a process until resume is called.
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

// partition blocks all of a replica's API requests until heal is called.
func (w *world) partition(p *replica) (heal func()) {
	end := w.recordIncident(partitioned, p.current().Name())
	healed := p.proxy.Wire.Partition()
	return func() {
		healed()
		end()
	}
}

// awaitWatchEvent waits until a replica has been sent the given version of an object.
func (w *world) awaitWatchEvent(p *replica, resource string, obj client.Object) {
	w.t.Helper()
	w.Await("the cache of "+p.name, p.proxy.Wire.AwaitEvent(w.Within(framework.Soon), resource, obj.GetResourceVersion()))
}
