// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"syscall"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// startHeldDelivery starts the managers and returns once one of them has a request in flight. Only that request's
// claim has the given duration.
func startHeldDelivery(t *testing.T, processes int, lease time.Duration, respond script, flags ...string) (*world, *framework.Process, *wire.Gate) {
	t.Helper()
	w := newWorld(t)
	gate := w.newGate()
	w.startReceiver(respond(gate), wrappers.LeaseDuration(lease))
	w.start(processes, flags...)
	w.createItem("report")
	holder := w.awaitCaller(1)
	w.lengthenLaterClaims()
	return w, holder, gate
}

// terminate sends SIGTERM. Call the returned function once the process has exited.
func (w *world) terminate(p *framework.Process) (endIncident func()) {
	w.t.Helper()
	endIncident = w.recordIncident(terminated, p.Name())
	p.Signal(syscall.SIGTERM)
	return endIncident
}

func TestTermTwice(t *testing.T) {
	t.Parallel()
	w, victim, gate := startHeldDelivery(t, 2, framework.Lease, dropWithoutEffect, "--grace-period=1m")
	endIncident := w.terminate(victim)
	// Send the second signal only after the first has been handled.
	w.Eventually("shutdown has started", framework.Soon, victim.HasLogged("Stopping and waiting"))
	w.terminate(victim)
	if err := victim.Wait(framework.Soon); err == nil {
		t.Error("the process exited with 0, want a failure: it did not wait for its request")
	}
	endIncident()
	w.ShortenClaims(victim.Identity(), framework.MinLease)
	w.awaitRequestsClosed()
	gate.Open()
	w.finish("SIGTERM twice during a request")
	w.wantCalls(2)
}
