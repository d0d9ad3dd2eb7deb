// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"fmt"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestSkew runs two managers whose clocks differ by ten minutes.
func TestSkew(t *testing.T) {
	t.Parallel()
	binary, err := buildSkewedManager(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for name, skew := range map[string]time.Duration{"ahead": 10 * time.Minute, "behind": -10 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			accurate := w.addReplica(launch.Options{})
			skewed := w.addReplica(launch.Options{
				Binary: binary, Env: []string{fmt.Sprintf("%s=%d", skewVariable, int(skew/time.Second))},
			})
			w.startReceiver(acceptAll)
			w.run(accurate, skewed)
			w.skews[skewed.current().Name()] = skew
			checkLiveClaims(w, accurate, skewed, skew)
			checkDueTimes(w, skew)
			checkOrphanTakeover(w, accurate, skewed, skew)
			w.finish("clock ten minutes " + name)
			w.wantCalls(len(w.items) + 2) // One more for each orphan.
			for _, item := range w.Items() {
				if item.Status.Phase != v1alpha1.PhaseOverdue || item.Status.Occurrence != 1 {
					t.Errorf("%s is %s in occurrence %d, want Overdue in the first", item.Name, item.Status.Phase, item.Status.Occurrence)
				}
			}
		})
	}
}

// checkLiveClaims makes each manager renew a claim for longer than the lease duration and checks that the other one does not
// take it over.
func checkLiveClaims(w *world, accurate, skewed *replica, skew time.Duration) {
	w.t.Helper()
	gate := w.newGate()
	w.endpoint.SetScript(holdThenAccept(gate))
	w.createItemClaimedBy(accurate, "right")
	w.createItemClaimedBy(skewed, "wrong")
	lease := w.GetLease(w.OutboxOf("wrong", providerName).Name)
	if off := time.Until(lease.Spec.RenewTime.Time) - skew; off.Abs() > time.Minute {
		w.t.Fatalf("the clock of %s differs from the expected skew by %s", *lease.Spec.HolderIdentity, off)
	}
	const renewals = 7 // Three renewals per lease duration.
	for _, p := range w.replicas {
		n := len(p.proxy.Wire.Requests(succeeded(updateLease)))
		w.Await("renewals", p.proxy.Wire.WaitFor(w.Within(framework.Later), n+renewals, succeeded(updateLease)))
	}
	w.wantCalls(2)
	for _, name := range []string{"right", "wrong"} {
		if l := w.GetLease(w.OutboxOf(name, providerName).Name); *l.Spec.LeaseTransitions != 0 {
			w.t.Errorf("the claim on %s was taken over: %+v", name, l.Spec)
		}
	}
	gate.Open()
}

// checkDueTimes checks that each item becomes overdue once, according to the faster clock, and that the manager with the slower
// clock does not revert it.
func checkDueTimes(w *world, skew time.Duration) {
	w.t.Helper()
	w.createItem("soon", wrappers.DueIn(2*time.Second))
	if skew > 0 {
		w.createItem("early", wrappers.DueIn(skew/2))
	}
	for _, name := range w.items {
		w.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
}

// checkOrphanTakeover kills each manager in turn during a request and checks that the other one takes over its claim.
func checkOrphanTakeover(w *world, accurate, skewed *replica, skew time.Duration) {
	w.t.Helper()
	for _, p := range []*replica{skewed, accurate} {
		gate := w.newGate()
		w.endpoint.SetScript(dropWithoutEffect(gate))
		name := "orphan-of-" + p.name
		w.createItemClaimedBy(p, name)
		w.kill(p.current())
		w.awaitRequestsClosed()
		gate.Open()
		w.AwaitReported(name, v1alpha1.NotificationSent, 1)
		w.run(p)
		w.skews[skewed.current().Name()] = skew
	}
}

// createItemClaimedBy creates an item, ensures that the given replica claims it, and waits for its request.
func (w *world) createItemClaimedBy(p *replica, name string) {
	w.t.Helper()
	calls := len(w.endpoint.Calls())
	later := w.newGate()
	for _, other := range w.otherReplicas(p) {
		other.proxy.Wire.Inject(createLease, 1, wire.HoldUntil(later))
	}
	w.createItem(name)
	if by := w.awaitCaller(calls + 1); by != p.current() {
		w.t.Fatalf("%s was sent by %s", name, by.Name())
	}
	later.Open()
}
