// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"slices"
	"syscall"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The tests in this file run managers as separate processes, to cover behaviour that in-process managers cannot show.

func TestTwoProcessesShareTwoHundredItems(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	const items = 200
	// Requests are blocked, so that a single process cannot claim all items.
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	// On a slow machine, one process can be blocked for long before the other sends. Its requests must not time out.
	provider := env.Provider("ops", holdResponses(gate), wrappers.MaxInFlight(10), wrappers.Timeout(5*time.Minute))
	processes := []*framework.Process{env.StartProcess(), env.StartProcess()}
	due := time.Now().Add(15 * time.Second)
	for n := range items {
		env.Item(fmt.Sprintf("report-%d", n), wrappers.Due(due), wrappers.Notify("ops"))
		if len(provider.Calls()) >= 20 {
			gate.Open() // On a slow machine, requests that wait for the last item would make their items Degraded.
		}
	}
	env.AwaitCalls(provider, 20)
	gate.Open()
	for n := range items {
		env.AwaitReported(fmt.Sprintf("report-%d", n), v1alpha1.NotificationSent, 1)
	}
	wantCalls(t, provider, items, items)
	if n := len(provider.EffectsByKey()); n != items {
		t.Errorf("there were %d keys, want %d", n, items)
	}
	holders := map[string]int{}
	var leases coordinationv1.LeaseList
	if err := env.Client.List(t.Context(), &leases, client.InNamespace(env.Namespace)); err != nil {
		t.Fatal(err)
	}
	for _, lease := range leases.Items {
		holders[*lease.Spec.HolderIdentity]++
	}
	for _, p := range processes {
		if holders[p.Identity()] == 0 {
			t.Errorf("the claims are spread as %v, want some for each of %s and %s", holders, processes[0].Identity(), processes[1].Identity())
		}
		if lines := p.ErrorLog(); len(lines) != 0 {
			t.Errorf("errors were logged: %s", lines[0])
		}
	}
	for _, item := range env.Items() {
		if item.Status.Occurrence != 1 || len(item.Status.Notifications) != 1 {
			t.Errorf("%s has %d occurrences and %d intents", item.Name, item.Status.Occurrence, len(item.Status.Notifications))
		}
	}
	wantNoErrorsOrWarnings(t, env)
}

// startProcessWithRequest starts a process and returns once its request is in flight.
func startProcessWithRequest(t *testing.T, env *framework.Env, flags ...string) (*framework.Process, *deliverytest.Endpoint, *wire.Gate, *v1alpha1.NotificationOutbox) {
	t.Helper()
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	provider := env.Provider("ops", holdResponses(gate), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	p := env.StartProcess(flags...)
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	return p, provider, gate, env.OutboxOf("report", "ops")
}

func TestSIGTERMDuringARequestKeepsTheClaimAndIsAmbiguous(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p, provider, gate, ob := startProcessWithRequest(t, env, "--grace-period=1s")
	p.Signal(syscall.SIGTERM)
	if err := p.Wait(framework.Soon); err != nil {
		t.Errorf("the process exited with %v, want 0", err)
	}
	ob = env.GetOutbox(ob.Name)
	if a := ob.Status.LastAttempt; a == nil || a.Outcome != v1alpha1.OutcomeAmbiguous || a.Reason != "Cancelled" || ob.Status.Attempts != 1 {
		t.Fatalf("the attempt is recorded as %+v", ob.Status)
	}
	lease := env.GetLease(ob.Name)
	if *lease.Spec.HolderIdentity != p.Identity() || *lease.Spec.LeaseDurationSeconds != int32(framework.Lease/time.Second) {
		t.Fatalf("the claim was released: %+v", lease.Spec)
	}
	env.AwaitDisconnect(provider)
	gate.Open()
	m := env.StartManager()
	env.SkipClaim(ob.Name, m)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	calls := provider.Calls()
	if waited := env.Clock.At(calls[1].Time).Sub(lease.Spec.RenewTime.Time); waited < framework.Lease {
		t.Errorf("the next request came %s after the last renewal", waited)
	}
	wantIdenticalRequests(t, calls)
	wantCalls(t, provider, 2, 1)
	if lines := p.ErrorLog(); len(lines) != 0 {
		t.Errorf("errors were logged: %v", lines)
	}
}

func TestW5_SIGTERMLetsARequestFinishWithinTheGracePeriod(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p, provider, gate, ob := startProcessWithRequest(t, env, "--grace-period=1m")
	p.Signal(syscall.SIGTERM)
	env.Item("another", wrappers.Notify("ops"))
	renewed := env.GetLease(ob.Name).ResourceVersion
	env.Eventually("the claim is renewed while the process stops", framework.Soon, func() error {
		if now := env.GetLease(ob.Name).ResourceVersion; now == renewed {
			return fmt.Errorf("it is still %s", now)
		}
		return nil
	})
	gate.Open()
	if err := p.Wait(framework.Soon); err != nil {
		t.Errorf("the process exited with %v, want 0", err)
	}
	ob = env.GetOutbox(ob.Name)
	if ob.Status.Phase != v1alpha1.OutboxSent || ob.Status.Attempts != 1 {
		t.Errorf("the outbox is %+v", ob.Status)
	}
	wantCalls(t, provider, 1, 1) // No new attempt was started.
	env.StartManager()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.AwaitReported("another", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 2, 2)
}

func TestRestartOnTheSameHostGetsANewIdentity(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	killed, provider, gate, ob := startProcessWithRequest(t, env)
	killed.Kill()
	env.ShortenClaims(killed.Identity(), framework.MinLease)
	renewed := env.GetLease(ob.Name).Spec.RenewTime.Time
	gate.Open()
	again := env.StartProcess()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	calls := provider.Calls()
	if waited := calls[1].Time.Sub(renewed); waited < framework.MinLease {
		t.Fatalf("the new process reused the old claim after %s", waited)
	}
	ob = env.GetOutbox(ob.Name)
	holders := []string{ob.Status.History[0].Holder, ob.Status.History[1].Holder}
	if ob.Status.Attempts != 2 || !slices.Equal(holders, []string{killed.Identity(), again.Identity()}) || holders[0] == holders[1] {
		t.Errorf("the attempts are by %v", holders)
	}
	if n := *env.GetLease(ob.Name).Spec.LeaseTransitions; n != 1 {
		t.Errorf("leaseTransitions is %d, want 1", n)
	}
	wantIdenticalRequests(t, calls)
	wantCalls(t, provider, 2, 1)
}

func TestProcessResumedAfterATakeoverChangesNothing(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	stopped, provider, gate, ob := startProcessWithRequest(t, env)
	stopped.Pause()
	m := env.StartManager()
	env.SkipClaim(ob.Name, m)
	env.AwaitCalls(provider, 2)
	gate.Open() // Both requests get a response, but the stopped process cannot read it.
	env.SkipClaimAfterAttempt(ob.Name, 2, m)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	lease, before := env.GetLease(ob.Name), env.GetOutbox(ob.Name)
	stopped.Signal(syscall.SIGCONT)
	env.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, "LateResult")
	if now := env.GetLease(ob.Name); now.ResourceVersion != lease.ResourceVersion {
		t.Errorf("the stopped process changed the Lease: %+v", now.Spec)
	}
	if now := env.GetOutbox(ob.Name); now.ResourceVersion != before.ResourceVersion || now.Status.LastAttempt.Holder != m.Identity {
		t.Errorf("the stopped process changed the outbox: %+v", now.Status)
	}
	if n := provider.Effects(); n != 1 {
		t.Errorf("there were %d effects, want 1", n)
	}
}
