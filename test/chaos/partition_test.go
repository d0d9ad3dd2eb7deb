// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPartitionDuringDelivery(t *testing.T) {
	t.Parallel()
	w, victim, gate := startHeldDelivery(t, 3, shortLease, dropWithEffect)
	ob := w.OutboxOf("report", providerName)
	heal := w.partition(w.replicaOf(victim))
	w.awaitRequestsClosed() // The holder cannot renew its claim and cancels the request.
	lease := w.GetLease(ob.Name)
	if ends := lease.Spec.RenewTime.Add(shortLease); *lease.Spec.HolderIdentity != victim.Identity() || !w.endpoint.Calls()[0].EndTime.Before(ends) {
		t.Errorf("the request ended at %s, and the claim of %s expires at %s", w.endpoint.Calls()[0].EndTime, *lease.Spec.HolderIdentity, ends)
	}
	gate.Open()
	s := w.snapshotWhenSent()
	heal()
	w.awaitLateResultEvent()
	s.expectUnchanged()
	w.finish("partition of one manager during its request")
	w.wantCalls(2)
}

func TestPartitionBeforeTheDueTime(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.startReceiver(acceptAll)
	w.start(3)
	isolated := w.replicas[0]
	w.createItem("report", wrappers.DueIn(setupTime))
	w.awaitWatchEvent(isolated, "workitems", w.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Phase == v1alpha1.PhaseOpen
	}))
	heal := w.partition(isolated)
	s := w.snapshotWhenSent()
	heal()
	// The write that was held during the partition is now stale.
	w.Await("the late transition", isolated.proxy.Wire.WaitFor(w.Within(framework.Later), 1, conflicted(transition)))
	s.expectUnchanged()
	w.finish("partition of one manager before the due time")
	w.wantCalls(1)
}
