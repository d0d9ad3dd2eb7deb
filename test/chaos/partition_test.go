// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPartitionDuringDelivery(t *testing.T) {
	t.Parallel()
	w, victim, gate := inCall(t, 3, effective)
	ob := w.OutboxOf("report", providerName)
	heal := w.part(w.placeOf(victim))
	w.left() // It cannot renew, and gives up its call.
	lease := w.GetLease(ob.Name)
	if ends := lease.Spec.RenewTime.Add(framework.MinLease); *lease.Spec.HolderIdentity != victim.Identity() || !w.endpoint.Calls()[0].EndTime.Before(ends) {
		t.Errorf("the call ended at %s, and the claim of %s at %s", w.endpoint.Calls()[0].EndTime, *lease.Spec.HolderIdentity, ends)
	}
	gate.Open()
	s := w.settle()
	heal()
	w.lateResult()
	s.same()
	w.finish("partition of one manager during its call")
	w.wantCalls(2)
}

func TestPartitionBeforeTheDueTime(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.receive(acceptAll)
	w.start(3)
	alone := w.places[0]
	w.item("report", wrappers.DueIn(3*time.Second))
	w.shown(alone, "workitems", w.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Phase == v1alpha1.PhaseOpen
	}))
	heal := w.part(alone)
	s := w.settle()
	heal()
	// What it wanted to write meanwhile comes too late.
	w.Await("the late transition", alone.proxy.Wire.WaitFor(w.Within(framework.Later), 1, conflicted(transition)))
	s.same()
	w.finish("partition of one manager before the due time")
	w.wantCalls(1)
}
