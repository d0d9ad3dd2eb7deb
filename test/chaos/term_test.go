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

// inCall starts managers and returns when one of them is in a call.
func inCall(t *testing.T, processes int, what script, flags ...string) (*world, *framework.Process, *wire.Gate) {
	t.Helper()
	w := newWorld(t)
	gate := w.gate()
	w.receive(what(gate))
	w.start(processes, flags...)
	w.item("report")
	return w, w.called(1), gate
}

// terminate sends SIGTERM; over is called when the process has ended.
func (w *world) terminate(p *framework.Process) (over func()) {
	w.t.Helper()
	over = w.happens(terminated, p.Name())
	p.Signal(syscall.SIGTERM)
	return over
}

func TestTermWithAGracePeriodShorterThanTheRequest(t *testing.T) {
	t.Parallel()
	w, victim, gate := inCall(t, 2, effective, "--grace-period=1s")
	over := w.terminate(victim)
	if err := victim.Wait(framework.Soon); err != nil {
		t.Errorf("the process ended with %v, want 0", err)
	}
	over()
	ob := w.GetOutbox(w.OutboxOf("report", providerName).Name)
	if a := ob.Status.LastAttempt; a == nil || a.Outcome != v1alpha1.OutcomeAmbiguous || a.Reason != "Cancelled" {
		t.Errorf("the cancelled call is recorded as %+v", a)
	}
	w.left()
	gate.Open()
	w.finish("SIGTERM in a call longer than the grace period")
	w.wantCalls(2)
}

func TestTermWithAGracePeriodLongerThanTheRequest(t *testing.T) {
	t.Parallel()
	w, victim, gate := inCall(t, 2, answered, "--grace-period=1m")
	place := w.placeOf(victim)
	over := w.terminate(victim)
	// It stops, and renews the claim all the same: for longer than the claim lasts.
	renewals := len(place.proxy.Wire.Requests(succeeded(updateLease)))
	w.Await("renewals", place.proxy.Wire.WaitFor(w.Within(framework.Later), renewals+4, succeeded(updateLease)))
	gate.Open()
	if err := victim.Wait(framework.Soon); err != nil {
		t.Errorf("the process ended with %v, want 0", err)
	}
	over()
	w.finish("SIGTERM in a call shorter than the grace period")
	w.wantCalls(1)
}

func TestTermTwice(t *testing.T) {
	t.Parallel()
	w, victim, gate := inCall(t, 2, futile, "--grace-period=1m")
	over := w.terminate(victim)
	// The second signal may come only when the first one was heard.
	w.Eventually("the stop has begun", framework.Soon, victim.HasLogged("Stopping and waiting"))
	w.terminate(victim)
	if err := victim.Wait(framework.Soon); err == nil {
		t.Error("the process ended with 0, want a failure: it did not wait for its call")
	}
	over()
	w.left()
	gate.Open()
	w.finish("SIGTERM twice in a call")
	w.wantCalls(2)
}
