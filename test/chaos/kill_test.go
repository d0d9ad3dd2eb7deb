// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"fmt"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// killPoint is a request at which a process is killed.
type killPoint struct {
	name  string
	match wire.Match
	// processes is the number of managers.
	processes int
	// rejected makes the receiver reject the first request, which forces a retry.
	rejected bool
	// orphaned first kills the claim holder during its request.
	orphaned bool
	// calls is the expected total number of requests to the receiver.
	calls map[holdPoint]int
}

// killPoints lists every write of the protocol, in order.
var killPoints = []killPoint{
	{name: "the transition", match: transition, processes: 2, calls: map[holdPoint]int{before: 1, after: 1, late: 1}},
	{name: "creating the outbox", match: createOutbox, processes: 2, calls: map[holdPoint]int{before: 1, after: 1, late: 1}},
	{name: "creating the Lease", match: createLease, processes: 2, calls: map[holdPoint]int{before: 1, after: 1, late: 1}},
	{name: "the outcome", match: recordOutbox, processes: 2, calls: map[holdPoint]int{before: 2, after: 1, late: 2}},
	{name: "the report", match: report, processes: 2, calls: map[holdPoint]int{before: 1, after: 1, late: 1}},
	{name: "the takeover", match: updateLease, processes: 3, orphaned: true, calls: map[holdPoint]int{before: 2, after: 2, late: 2}},
	{name: "the next attempt", match: begin, processes: 2, rejected: true, calls: map[holdPoint]int{before: 2, after: 2, late: 2}},
	{name: "the takeover's attempt", match: begin, processes: 3, orphaned: true, calls: map[holdPoint]int{before: 2, after: 2, late: 2}},
}

func TestKillAtAWrite(t *testing.T) {
	t.Parallel()
	for _, p := range killPoints {
		for _, s := range []holdPoint{before, after, late} {
			t.Run(fmt.Sprintf("%s %s", s, p.name), func(t *testing.T) {
				t.Parallel()
				killAtAWrite(t, p, s)
			})
		}
	}
}

func killAtAWrite(t *testing.T, p killPoint, s holdPoint) {
	t.Helper()
	w := newWorld(t)
	gate := w.newGate()
	switch {
	case p.rejected:
		w.startReceiver(respondFirstWith(deliverytest.Response{Status: 425}))
	case p.orphaned:
		w.startReceiver(dropWithoutEffect(gate))
	default:
		w.startReceiver(acceptAll)
	}
	w.start(p.processes)
	var held *trap
	if !p.orphaned {
		held = w.setTrap(p.match, s)
	}
	w.createItem("report", wrappers.DueIn(time.Second))
	if p.orphaned {
		w.kill(w.awaitCaller(1))
		w.awaitRequestsClosed()
		gate.Open()
		held = w.setTrap(p.match, s)
	}
	victim := held.awaitVictim()
	w.kill(victim.current())
	if s != late {
		held.gate.Open()
		w.finish(fmt.Sprintf("SIGKILL %s %s", s, p.name))
		w.wantCalls(p.calls[s])
		return
	}
	if missing := w.awaitAllSent(framework.Later); len(missing) == 0 {
		held.releaseExpectingConflict(victim)
	}
	w.finish(fmt.Sprintf("SIGKILL at %s, which arrives late", p.name))
	w.wantCalls(p.calls[s])
}

func TestKillDuringDelivery(t *testing.T) {
	t.Parallel()
	for name, what := range map[string]script{"with effect": dropWithEffect, "without effect": dropWithoutEffect} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, victim, gate := startHeldDelivery(t, 2, framework.Lease, what)
			w.kill(victim)
			w.awaitRequestsClosed()
			gate.Open()
			w.finish("SIGKILL during a request, " + name)
			w.wantCalls(2)
		})
	}
}

// TestKillAll kills all managers at once, with items in every stage of delivery.
func TestKillAll(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	gate := w.newGate()
	w.startReceiver(dropWithEffect(gate), wrappers.MaxInFlight(2))
	w.start(2)
	for n := range 12 {
		w.createItem(fmt.Sprintf("report-%d", n), wrappers.DueIn(time.Duration(n/3)*time.Second))
	}
	w.AwaitCalls(w.endpoint, 4) // The in-flight limit; the other items are queued or not yet due.
	for _, p := range w.replicas {
		w.kill(p.current())
	}
	w.awaitRequestsClosed()
	gate.Open()
	w.run(w.replicas...)
	w.finish("SIGKILL of all managers")
	w.wantCalls(12 + 4)
}
