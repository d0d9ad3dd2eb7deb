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

// side is where on its way a request is held.
type holdPoint string

const (
	// before is at the process: when that is gone, the request never was.
	before holdPoint = "before"
	// after is on the way back: the API server has carried the request out, and the
	// process has not heard of it.
	after holdPoint = "after"
	// late is in the network: the request comes to the API server when it is let go,
	// whatever has become of the process.
	late holdPoint = "late"
)

// trap holds the first request of a kind, whoever makes it. All others pass.
type trap struct {
	world     *world
	triggered atomic.Bool
	caught    chan *replica
	request   *wire.Request
	gate      *wire.Gate
}

// trap sets a trap in all places.
func (w *world) setTrap(match wire.Match, s holdPoint) *trap {
	return w.setTrapIn(match, s, w.replicas...)
}

// trapIn sets a trap in some places.
func (w *world) setTrapIn(match wire.Match, s holdPoint, replicas ...*replica) *trap {
	t := &trap{world: w, caught: make(chan *replica, 1), gate: wire.NewGate()}
	w.t.Cleanup(t.gate.Open)
	for _, p := range replicas {
		p.proxy.Wire.Inject(match, 0, t.fault(s, p))
	}
	return t
}

// fault is what the trap does to the requests of a place.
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
	panic("no such side: " + s)
}

// victim waits until a request is caught and returns whose it is.
func (t *trap) awaitVictim() *replica {
	t.world.t.Helper()
	select {
	case p := <-t.caught:
		t.world.Journal.Add("%s is caught: %s", p.current().Name(), t.request)
		return p
	case <-t.world.Within(framework.Later).Done():
		t.world.t.Fatalf("nobody was caught")
		return nil
	}
}

// arrive lets a request go that was held in the network, and fails the test unless the
// API server refuses it as out of date.
func (t *trap) releaseExpectingConflict(from *replica) {
	t.world.t.Helper()
	same := func(r *wire.Request) bool { return r == t.request }
	t.gate.Open()
	t.world.Await("the late request", from.proxy.Wire.WaitFor(t.world.Within(framework.Soon), 1, same))
	if r := from.proxy.Wire.Requests(same)[0]; r.Code != 409 {
		t.world.t.Errorf("the API server answered the late request with %d, want 409: %s", r.Code, &r)
	}
}
