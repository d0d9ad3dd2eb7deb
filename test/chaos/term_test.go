// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"syscall"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// startHeldDelivery starts the managers and returns once one of them has a request in flight.
func startHeldDelivery(t *testing.T, processes int, respond script, flags ...string) (*world, *framework.Process, *wire.Gate) {
	t.Helper()
	w := newWorld(t)
	gate := w.newGate()
	w.startReceiver(respond(gate))
	w.start(processes, flags...)
	w.createItem("report")
	return w, w.awaitCaller(1), gate
}

// terminate sends SIGTERM. Call the returned function once the process has exited.
func (w *world) terminate(p *framework.Process) (endIncident func()) {
	w.t.Helper()
	endIncident = w.recordIncident(terminated, p.Name())
	p.Signal(syscall.SIGTERM)
	return endIncident
}

func TestTermWithAGracePeriodShorterThanTheRequest(t *testing.T) {
	t.Parallel()
	w, victim, gate := startHeldDelivery(t, 2, dropWithEffect, "--grace-period=1s")
	endIncident := w.terminate(victim)
	if err := victim.Wait(framework.Soon); err != nil {
		t.Errorf("the process exited with %v, want 0", err)
	}
	endIncident()
	ob := w.GetOutbox(w.OutboxOf("report", providerName).Name)
	if a := ob.Status.LastAttempt; a == nil || a.Outcome != v1alpha1.OutcomeAmbiguous || a.Reason != "Cancelled" {
		t.Errorf("the cancelled request is recorded as %+v", a)
	}
	w.awaitRequestsClosed()
	gate.Open()
	w.finish("SIGTERM during a request longer than the grace period")
	w.wantCalls(2)
}

func TestTermWithAGracePeriodLongerThanTheRequest(t *testing.T) {
	t.Parallel()
	w, victim, gate := startHeldDelivery(t, 2, holdThenAccept, "--grace-period=1m")
	rep := w.replicaOf(victim)
	endIncident := w.terminate(victim)
	// During shutdown, the manager keeps renewing the claim beyond the lease duration.
	renewals := len(rep.proxy.Wire.Requests(succeeded(updateLease)))
	w.Await("renewals", rep.proxy.Wire.WaitFor(w.Within(framework.Later), renewals+4, succeeded(updateLease)))
	gate.Open()
	if err := victim.Wait(framework.Soon); err != nil {
		t.Errorf("the process exited with %v, want 0", err)
	}
	endIncident()
	w.finish("SIGTERM during a request shorter than the grace period")
	w.wantCalls(1)
}

func TestTermTwice(t *testing.T) {
	t.Parallel()
	w, victim, gate := startHeldDelivery(t, 2, dropWithoutEffect, "--grace-period=1m")
	endIncident := w.terminate(victim)
	// Send the second signal only after the first has been handled.
	w.Eventually("shutdown has started", framework.Soon, victim.HasLogged("Stopping and waiting"))
	w.terminate(victim)
	if err := victim.Wait(framework.Soon); err == nil {
		t.Error("the process exited with 0, want a failure: it did not wait for its request")
	}
	endIncident()
	w.awaitRequestsClosed()
	gate.Open()
	w.finish("SIGTERM twice during a request")
	w.wantCalls(2)
}
