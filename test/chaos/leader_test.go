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

// beyondTheLock is longer than an election's lock lasts without a renewal.
const pastLeaderLease = 20 * time.Second

// patient has claims outlast that.
func withLongLease(p *v1alpha1.NotificationProvider) { p.Spec.LeaseDuration.Duration = 2 * time.Minute }

// elected are the flags of managers of which one commits transitions.
func (w *world) leaderElectionFlags() []string {
	return []string{"--leader-elect", "--leader-election-namespace=" + w.Namespace}
}

// live fails the test if a manager ends within a time.
func (w *world) expectRunning(d time.Duration) {
	w.t.Helper()
	w.Consistently("all managers live", d, func() error {
		for _, p := range w.replicas {
			select {
			case <-p.current().Ended():
				return fmt.Errorf("%s has ended", p.current().Name())
			default:
			}
		}
		return nil
	})
}

// TestPartitionOfTheLeader has another manager lead while the answer to a call of the former
// leader cannot be recorded.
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
		t.Error("the leader that is parted from the API server made a call")
	}
	heal()
	w.finish("partition of the leader during its call, until another one leads")
	w.wantCalls(2)
	w.expectRunning(time.Second)
}

// TestOutageLongerThanTheLeaderLease takes the API server away from everybody for longer than anybody
// can lead, during a call that is answered meanwhile.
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
	w.finish("API server and etcd stopped during a call, until nobody leads")
	w.wantCalls(2)
	w.expectRunning(time.Second)
}
