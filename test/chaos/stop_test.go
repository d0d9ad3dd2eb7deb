// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// snapshot holds resource versions that must not change.
type snapshot struct {
	world  *world
	before map[client.ObjectKey]string
}

// onlyItem is the name of the item in single-item tests.
const onlyItem = "report"

// snapshotWhenSent waits until the item reports Sent and records the resource versions of the item, its outbox and its Lease.
func (w *world) snapshotWhenSent() snapshot {
	w.t.Helper()
	w.AwaitReported(onlyItem, v1alpha1.NotificationSent, 1)
	s := snapshot{world: w}
	s.before = s.versions()
	return s
}

func (s snapshot) versions() map[client.ObjectKey]string {
	s.world.t.Helper()
	ob := s.world.OutboxOf(onlyItem, providerName)
	lease := s.world.GetLease(ob.Name)
	return map[client.ObjectKey]string{
		{Namespace: "item"}:   s.world.GetItem(onlyItem).ResourceVersion,
		{Namespace: "outbox"}: ob.ResourceVersion,
		{Namespace: "lease"}:  lease.ResourceVersion,
	}
}

// expectUnchanged fails the test if any of the objects has changed.
func (s snapshot) expectUnchanged() {
	s.world.t.Helper()
	for key, now := range s.versions() {
		if s.before[key] != now {
			s.world.t.Errorf("the %s has changed from version %s to %s", key.Namespace, s.before[key], now)
		}
	}
}

// awaitLateResultEvent waits for a LateResult Event on the outbox.
func (w *world) awaitLateResultEvent() {
	w.t.Helper()
	w.EventuallyEvent(v1alpha1.KindNotificationOutbox, w.OutboxOf(onlyItem, providerName).Name, "LateResult")
}

func TestStopBetweenClaimAndDelivery(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.startReceiver(acceptAll, wrappers.LeaseDuration(shortLease))
	w.start(2, "--zap-log-level=debug")
	held := w.setTrap(createLease, after)
	w.createItem("report")
	victim := held.awaitVictim().current()
	resume := w.stop(victim)
	w.lengthenLaterClaims()
	held.gate.Open() // The response waits in the process's socket buffer.
	s := w.snapshotWhenSent()
	resume()
	w.Eventually("the manager detects the expired claim", framework.Soon, victim.HasLogged("Claim expired before the request was sent"))
	s.expectUnchanged()
	w.finish("SIGSTOP between the claim and the request")
	w.wantCalls(1)
}
