// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"context"
	"net/http"
	"sync/atomic"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// holdPoint is where a request is held on its round trip.
type holdPoint string

const (
	// before holds the request in the client. If the process dies, the API server never sees it.
	before holdPoint = "before"
	// after holds the response: the API server has applied the request, but the process does not know yet.
	after holdPoint = "after"
	// late holds the request in the network. It reaches the API server on release, even if the process has died.
	late holdPoint = "late"
)

// trap holds the first matching request from any replica and lets all others through.
type trap struct {
	world     *world
	triggered atomic.Bool
	caught    chan *replica
	request   *wire.Request
	gate      *wire.Gate
}

// setTrap sets a trap on all replicas.
func (w *world) setTrap(match wire.Match, s holdPoint) *trap {
	return w.setTrapIn(match, s, w.replicas...)
}

// setTrapIn sets a trap on the given replicas.
func (w *world) setTrapIn(match wire.Match, s holdPoint, replicas ...*replica) *trap {
	t := &trap{world: w, caught: make(chan *replica, 1), gate: wire.NewGate()}
	w.t.Cleanup(t.gate.Open)
	for _, p := range replicas {
		p.proxy.Wire.Inject(match, 0, t.fault(s, p))
	}
	return t
}

// fault returns the fault that the trap injects into a replica's requests.
func (t *trap) fault(s holdPoint, p *replica) wire.Fault {
	catch := func(r *wire.Request) bool {
		if !t.triggered.CompareAndSwap(false, true) {
			return false
		}
		t.request = r
		t.caught <- p
		return true
	}
	switch s {
	case before:
		return wire.Fault{Before: func(ctx context.Context, r *wire.Request) error {
			if !catch(r) {
				return nil
			}
			_ = t.gate.Wait(ctx)
			return wire.ErrCut
		}}
	case late:
		return wire.Fault{Before: func(_ context.Context, r *wire.Request) error {
			if catch(r) {
				<-t.gate.Opened()
			}
			return nil
		}}
	case after:
		return wire.Fault{After: func(r *wire.Request) {
			if r.Code < http.StatusMultipleChoices && catch(r) {
				<-t.gate.Opened()
			}
		}}
	}
	panic("unknown hold point: " + s)
}

// awaitVictim waits until a request is caught and returns the replica that sent it.
func (t *trap) awaitVictim() *replica {
	t.world.t.Helper()
	select {
	case p := <-t.caught:
		t.world.Journal.Add("%s is caught: %s", p.current().Name(), t.request)
		return p
	case <-t.world.Within(framework.Later).Done():
		t.world.t.Fatalf("no request was caught")
		return nil
	}
}

// releaseExpectingConflict releases a request held in the network and fails the test unless the API server rejects it with a
// conflict.
func (t *trap) releaseExpectingConflict(from *replica) {
	t.world.t.Helper()
	same := func(r *wire.Request) bool { return r == t.request }
	t.gate.Open()
	t.world.Await("the late request", from.proxy.Wire.WaitFor(t.world.Within(framework.Soon), 1, same))
	if r := from.proxy.Wire.Requests(same)[0]; r.Code != 409 {
		t.world.t.Errorf("the API server responded to the late request with %d, want 409: %s", r.Code, &r)
	}
}
