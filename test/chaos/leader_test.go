// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"fmt"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// pastLeaderLease is longer than the leader election Lease lasts without renewal.
const pastLeaderLease = 20 * time.Second

// withLongLease makes claims outlast pastLeaderLease.
func withLongLease(p *v1alpha1.NotificationProvider) { p.Spec.LeaseDuration.Duration = 2 * time.Minute }

// leaderElectionFlags returns the flags that enable leader election, so that only one manager commits transitions.
func (w *world) leaderElectionFlags() []string {
	return []string{"--leader-elect", "--leader-election-namespace=" + w.Namespace}
}

// expectRunning fails the test if a manager exits within d.
func (w *world) expectRunning(d time.Duration) {
	w.t.Helper()
	w.Consistently("all managers keep running", d, func() error {
		for _, p := range w.replicas {
			select {
			case <-p.current().Ended():
				return fmt.Errorf("%s has exited", p.current().Name())
			default:
			}
		}
		return nil
	})
}

// TestPartitionOfTheLeader fails over to another manager while the former leader cannot record the response to its request.
func TestPartitionOfTheLeader(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	gate := w.newGate()
	w.startReceiver(holdThenAccept(gate), withLongLease, wrappers.HoldAmbiguous)
	w.start(1, w.leaderElectionFlags()...)
	w.createItem("report")
	leader := w.replicaOf(w.awaitCaller(1))
	w.run(w.addReplica(leader.options))
	heal := w.partition(leader)
	gate.Open()
	w.createItem("next")
	if by := w.replicaOf(w.awaitCaller(2)); by == leader {
		t.Error("the partitioned leader sent a request")
	}
	heal()
	w.finish("partition of the leader during its request, until a new leader is elected")
	w.wantCalls(2)
	w.expectRunning(time.Second)
}

// TestOutageLongerThanTheLeaderLease stops the API server for longer than the leader Lease lasts. The receiver responds to an
// in-flight request during the outage.
func TestOutageLongerThanTheLeaderLease(t *testing.T) {
	t.Parallel()
	plane, recorder := startDedicatedPlane(t)
	w := newWorldOn(t, plane, recorder)
	gate := w.newGate()
	w.startReceiver(holdThenAccept(gate), withLongLease, wrappers.HoldAmbiguous)
	w.start(2, w.leaderElectionFlags()...)
	w.createItem("report")
	w.awaitCaller(1)
	endIncident := w.recordIncident(serverDown, "")
	if err := plane.Stop(); err != nil {
		t.Fatal(err)
	}
	gate.Open()
	w.expectRunning(pastLeaderLease)
	if err := plane.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	endIncident()
	w.createItem("next")
	w.finish("API server and etcd stopped during a request, until the leader Lease expires")
	w.wantCalls(2)
	w.expectRunning(time.Second)
}
