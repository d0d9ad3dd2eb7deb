// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"fmt"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// freeze withholds watch events from a manager's caches until thaw is called.
func (w *world) freeze(p *replica, resources ...string) (thaw func()) {
	var all []func()
	for _, resource := range resources {
		all = append(all, p.proxy.Wire.Freeze(resource))
	}
	return func() {
		for _, one := range all {
			one()
		}
	}
}

// otherReplica returns the one of two replicas that is not running the given process.
func (w *world) otherReplica(than *framework.Process) *replica {
	w.t.Helper()
	return w.otherReplicas(w.replicaOf(than))[0]
}

func TestFrozenCacheWithUnsentOutbox(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.startReceiver(acceptAll)
	w.start(2)
	// The attempt to create the Lease proves that the replica's cache has the outbox but no Lease.
	held := w.setTrap(createLease, late)
	w.createItem("report")
	stale := held.awaitVictim()
	thaw := w.freeze(stale, "notificationoutboxes", "leases", "workitems")
	w.AwaitReported("report", v1alpha1.NotificationSent, 1)
	held.releaseExpectingConflict(stale)
	// The stale replica waits for the claim to expire, takes it over, and rereads the outbox before sending.
	w.Await("the takeover", stale.proxy.Wire.WaitFor(w.Within(framework.Later), 1, succeeded(updateLease)))
	w.Await("the read after the takeover", stale.proxy.Wire.WaitFor(w.Within(framework.Soon), 1, wire.Is("get", "notificationoutboxes")))
	s := w.snapshotWhenSent()
	thaw()
	w.awaitWatchEvent(stale, "workitems", w.GetItem("report"))
	s.expectUnchanged()
	w.finish("frozen with an unsent outbox and no Lease")
	w.wantCalls(1)
}

func TestFrozenCacheWithOpenItem(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.startReceiver(acceptAll)
	w.start(2)
	stale := w.replicas[0]
	w.createItem("report", wrappers.DueIn(4*time.Second))
	w.awaitWatchEvent(stale, "workitems", w.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.Phase == v1alpha1.PhaseOpen
	}))
	thaw := w.freeze(stale, "workitems")
	w.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.Description = "edited" })
	s := w.snapshotWhenSent()
	// The stale replica bases its transition on the cached item.
	w.Await("the stale transition", stale.proxy.Wire.WaitFor(w.Within(framework.Later), 1, conflicted(transition)))
	s.expectUnchanged()
	thaw()
	w.awaitWatchEvent(stale, "workitems", w.GetItem("report"))
	s.expectUnchanged()
	w.finish("frozen with an item that is not overdue")
	w.wantCalls(1)
}

func TestFrozenCacheWithRenewedLease(t *testing.T) {
	t.Parallel()
	w, holder, gate := startHeldDelivery(t, 2, holdThenAccept)
	stale := w.otherReplica(holder)
	lease := w.GetLease(w.OutboxOf("report", providerName).Name)
	w.awaitWatchEvent(stale, "leases", lease)
	thaw := w.freeze(stale, "leases")
	// The stale replica sees the claim as expired. Wait for two takeover attempts to be sure.
	w.Await("takeovers that fail", stale.proxy.Wire.WaitFor(w.Within(framework.Later), 2, conflicted(updateLease)))
	var now coordinationv1.Lease
	if now = *w.GetLease(lease.Name); *now.Spec.HolderIdentity != holder.Identity() || *now.Spec.LeaseTransitions != 0 {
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

func TestFrozenCacheDoesNotRevertSentStatus(t *testing.T) {
	t.Parallel()
	w, holder, gate := startHeldDelivery(t, 2, holdThenAccept)
	stale := w.otherReplica(holder)
	w.awaitWatchEvent(stale, "notificationoutboxes", w.OutboxOf("report", providerName))
	thaw := w.freeze(stale, "notificationoutboxes")
	gate.Open()
	s := w.snapshotWhenSent()
	w.awaitWatchEvent(stale, "workitems", w.GetItem("report"))
	reported := w.GetItem("report").ResourceVersion
	w.Consistently("the reported status is unchanged", 3*time.Second, func() error {
		if now := w.GetItem("report"); now.ResourceVersion != reported {
			return fmt.Errorf("the item changed since version %s: %+v", reported, now.Status.Notifications)
		}
		return nil
	})
	thaw()
	s.expectUnchanged()
	w.finish("frozen with an unsent outbox and an item that is Sent")
	w.wantCalls(1)
}
