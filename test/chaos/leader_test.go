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
const beyondTheLock = 20 * time.Second

// patient has claims outlast that.
func patient(p *v1alpha1.NotificationProvider) { p.Spec.LeaseDuration.Duration = 2 * time.Minute }

// elected are the flags of managers of which one commits transitions.
func (w *world) elected() []string {
	return []string{"--leader-elect", "--leader-election-namespace=" + w.Namespace}
}

// live fails the test if a manager ends within a time.
func (w *world) live(d time.Duration) {
	w.t.Helper()
	w.Consistently("all managers live", d, func() error {
		for _, p := range w.places {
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
	gate := w.gate()
	w.receive(answered(gate), patient, wrappers.HoldAmbiguous)
	w.start(1, w.elected()...)
	w.item("report")
	leader := w.placeOf(w.called(1))
	w.run(w.place(leader.options))
	heal := w.part(leader)
	gate.Open()
	w.item("next")
	if by := w.placeOf(w.called(2)); by == leader {
		t.Error("the leader that is parted from the API server made a call")
	}
	heal()
	w.finish("partition of the leader during its call, until another one leads")
	w.wantCalls(2)
	w.live(time.Second)
}

// TestOutageLongerThanTheLeaderLease takes the API server away from everybody for longer than anybody
// can lead, during a call that is answered meanwhile.
func TestOutageLongerThanTheLeaderLease(t *testing.T) {
	t.Parallel()
	plane, recorder := ownPlane(t)
	w := newWorldOn(t, plane, recorder)
	gate := w.gate()
	w.receive(answered(gate), patient, wrappers.HoldAmbiguous)
	w.start(2, w.elected()...)
	w.item("report")
	w.called(1)
	over := w.happens(serverAway, "")
	if err := plane.Stop(); err != nil {
		t.Fatal(err)
	}
	gate.Open()
	w.live(beyondTheLock)
	if err := plane.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	over()
	w.item("next")
	w.finish("API server and etcd stopped during a call, until nobody leads")
	w.wantCalls(2)
	w.live(time.Second)
}
