// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// otherReplica returns the one of two replicas that is not running the given process.
func (w *world) otherReplica(than *framework.Process) *replica {
	w.t.Helper()
	return w.otherReplicas(w.replicaOf(than))[0]
}

func TestFrozenCacheWithRenewedLease(t *testing.T) {
	t.Parallel()
	w, holder, gate := startHeldDelivery(t, 2, shortLease, holdThenAccept)
	stale := w.otherReplica(holder)
	lease := w.GetLease(w.OutboxOf("report", providerName).Name)
	w.awaitWatchEvent(stale, "leases", lease)
	thaw := stale.proxy.Wire.Freeze("leases")
	// The stale replica sees the claim as expired. Wait for two takeover attempts to be sure.
	w.Await("takeovers that fail", stale.proxy.Wire.WaitFor(w.Within(framework.Later), 2, conflicted(updateLease)))
	now := w.GetLease(lease.Name)
	if *now.Spec.HolderIdentity != holder.Identity() || *now.Spec.LeaseTransitions != 0 {
		t.Errorf("the live claim is %+v", now.Spec)
	}
	w.wantCalls(1)
	gate.Open()
	s := w.snapshotWhenSent()
	thaw()
	s.expectUnchanged()
	w.finish("frozen with a Lease that is renewed")
	w.wantCalls(1)
}
