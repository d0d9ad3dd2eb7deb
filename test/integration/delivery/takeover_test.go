// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createOrphanedClaim creates a Lease that looks like the claim of a process that crashed ten minutes ago.
func createOrphanedClaim(env *framework.Env, ob *v1alpha1.NotificationOutbox, owner types.UID, holder string) {
	env.T.Helper()
	seconds, transitions := int32(framework.Lease/time.Second), int32(3)
	past := metav1.MicroTime{Time: time.Now().Add(-10 * time.Minute)}
	env.Create(&coordinationv1.Lease{
		Namespace: ob.Namespace, Name: ob.Name,
		Labels: map[string]string{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue},
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindNotificationOutbox, Name: ob.Name, UID: owner,
		}},
		Spec: coordinationv1.LeaseSpec{
			HolderIdentity: &holder, LeaseDurationSeconds: &seconds, AcquireTime: &past, RenewTime: &past, LeaseTransitions: &transitions,
		},
	})
}

func TestOrphanedClaimIsTakenOverAfterItsObservedExpiry(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Endpoint("ops", "None", ok)
	ob := createPendingOutbox(env)
	createOrphanedClaim(env, ob, ob.UID, "dead")
	start := time.Now()
	m := env.StartManager(framework.Run(options.Dispatcher))
	m.AwaitClaimObserved(ob.Name)
	env.SkipUntil(start.Add(framework.Lease))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if waited := env.Clock.At(provider.Calls()[0].Time).Sub(start); waited < framework.Lease {
		t.Errorf("the claim was taken over after %s: its renewTime was trusted", waited)
	}
	lease := env.GetLease(ob.Name)
	if *lease.Spec.LeaseTransitions != 4 || *lease.Spec.HolderIdentity != m.Identity {
		t.Errorf("the Lease is %+v, want leaseTransitions 4", lease.Spec)
	}
	ob = env.GetOutbox(ob.Name)
	if ob.Status.Attempts != 2 || ob.Status.History[0].Holder != "dead" || ob.Status.History[0].Outcome != v1alpha1.OutcomeAmbiguous {
		t.Errorf("the lost attempt is not in the history: %+v", ob.Status.History)
	}
	wantCalls(t, provider, 1, 1)
}

func TestI7_ExpiryIsObservedNotCompared(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Endpoint("ops", "None", ok)
	ob := createPendingOutbox(env)
	createOrphanedClaim(env, ob, ob.UID, "alive")
	m := env.StartManager(framework.Run(options.Dispatcher))
	// The holder's clock is ten minutes behind, but each renewal restarts the observed expiry.
	var renewed time.Time
	for range 5 {
		m.AwaitClaimObserved(ob.Name)
		env.Skip(framework.Lease / 2)
		wantNoFurtherRequest(env, provider, 0)
		framework.Change(env, &coordinationv1.Lease{}, ob.Name, func(l *coordinationv1.Lease) {
			renewed = env.Clock.Now()
			l.Spec.RenewTime = &metav1.MicroTime{Time: l.Spec.RenewTime.Add(time.Second)}
		})
		if n := len(provider.Calls()); n != 0 {
			t.Fatalf("a live claim was taken over: %d requests", n)
		}
	}
	m.AwaitClaimObserved(ob.Name)
	env.SkipUntil(renewed.Add(framework.Lease))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if waited := env.Clock.At(provider.Calls()[0].Time).Sub(renewed); waited < framework.Lease {
		t.Errorf("the claim was taken over %s after its last renewal", waited)
	}
	wantCalls(t, provider, 1, 1)
}

func TestI7_ClaimOfAnEarlierOutboxMustExpireFirst(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Endpoint("ops", "None", ok)
	ob := createPendingOutbox(env)
	createOrphanedClaim(env, ob, "11111111-2222-3333-4444-555555555555", "former")
	start := time.Now()
	m := env.StartManager(framework.Run(options.Dispatcher))
	m.AwaitClaimObserved(ob.Name)
	env.SkipUntil(start.Add(framework.Lease))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if waited := env.Clock.At(provider.Calls()[0].Time).Sub(start); waited < framework.Lease {
		t.Errorf("the Lease was taken over before it expired, after %s", waited)
	}
	lease := env.GetLease(ob.Name)
	if lease.OwnerReferences[0].UID != ob.UID || *lease.Spec.LeaseTransitions != 4 {
		t.Errorf("the Lease became %+v of %+v", lease.Spec, lease.OwnerReferences)
	}
	ob = env.GetOutbox(ob.Name)
	if ob.Status.Attempts != 1 {
		t.Errorf("%d attempts are counted, want 1: the other Lease belongs to another outbox", ob.Status.Attempts)
	}
	wantCalls(t, provider, 1, 1)
}

func TestClaimWithAnEmptyHolderMustExpireFirst(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Endpoint("ops", "None", ok)
	ob := createPendingOutbox(env)
	createOrphanedClaim(env, ob, ob.UID, "")
	start := time.Now()
	m := env.StartManager(framework.Run(options.Dispatcher))
	m.AwaitClaimObserved(ob.Name)
	env.SkipUntil(start.Add(framework.Lease))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if waited := env.Clock.At(provider.Calls()[0].Time).Sub(start); waited < framework.Lease {
		t.Errorf("a Lease without a holder was reused after %s", waited)
	}
	wantCalls(t, provider, 1, 1)
}

func TestI8_CrashDuringARequestCountsAsAnAttempt(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	// An endpoint that deduplicates by key would immediately respond to the second request with 409.
	stuck := deliverytest.Response{Hold: make(chan struct{}), Status: 503}
	provider := env.Endpoint("ops", deliverytest.None, deliverytest.Sequence(stuck, stuck, deliverytest.Response{}))
	env.Create(env.NewProvider("ops", wrappers.KeyedIdempotency(v1alpha1.DialectIETF)))
	var crashed []string
	// The first attempt is known from the Lease, the second from the outbox.
	for n := range 2 {
		m := env.StartManager()
		if n == 0 {
			env.Item("report", wrappers.Notify("ops"))
		} else {
			env.SkipClaim(env.OutboxOf("report", "ops").Name, m)
		}
		env.AwaitCalls(provider, n+1)
		crashed = append(crashed, m.Identity)
		m.Crash()
	}
	last := env.StartManager()
	env.SkipClaim(env.OutboxOf("report", "ops").Name, last)
	item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	ob := env.GetOutbox(item.Status.Notifications[0].OutboxName)
	if ob.Status.Attempts != 3 || len(ob.Status.History) != 3 {
		t.Fatalf("%d attempts are counted, %d in the history, want 3", ob.Status.Attempts, len(ob.Status.History))
	}
	for n, holder := range crashed {
		a := ob.Status.History[n]
		if a.Number != int32(n+1) || a.Holder != holder || a.Outcome != v1alpha1.OutcomeAmbiguous || a.Reason != v1alpha1.ReasonHolderLost {
			t.Errorf("attempt %d is recorded as %+v", n+1, a)
		}
	}
	if ob.Status.History[2].Holder != last.Identity || *env.GetLease(ob.Name).Spec.LeaseTransitions != 2 {
		t.Errorf("the last attempt is %+v", ob.Status.History[2])
	}
	wantCalls(t, provider, 3, 1)
}

func TestW5_ACrashAtAnyWriteIsResumed(t *testing.T) {
	t.Parallel()
	type crash struct {
		match wire.Match
		after bool
		calls int
	}
	for name, c := range map[string]crash{
		"before the transition": {transition, false, 1},
		"before the outbox":     {createOutbox, false, 1},
		"after the outbox":      {createOutbox, true, 1},
		"before the claim":      {createLease, false, 1},
		"after the claim":       {createLease, true, 1},
		"before the record":     {recordOutbox, false, 2},
		"after the record":      {recordOutbox, true, 1},
		"before the report":     {commitItem.And(wire.BodyHas(`"phase":"Sent"`)), false, 1},
		"after the report":      {commitItem.And(wire.BodyHas(`"phase":"Sent"`)), true, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", ok, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
			crashAndRestart(env, func(m *framework.Manager) *wire.Injection {
				if c.after {
					return m.CrashAfter(c.match)
				}
				return m.CrashBefore(c.match)
			})
			item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			wantCalls(t, provider, c.calls, 1)
			if item.Status.Occurrence != 1 || len(env.Outboxes()) != 1 {
				t.Errorf("there are %d occurrences and %d outboxes, want one of each", item.Status.Occurrence, len(env.Outboxes()))
			}
		})
	}
}

func TestW5_ShutdownFinishesInTimeWithAnUnresponsiveAPIServer(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	m := env.StartManager()
	silence := wire.NewGate()
	t.Cleanup(silence.Open)
	claiming := m.Wire.Inject(createLease, 0, wire.HoldUntil(silence))
	env.Item("report", wrappers.Notify("ops"))
	env.Await("the claim", claiming.WaitHits(env.Within(framework.Soon), 1))
	m.Stop() // Stop fails the test if the manager exits with an error.
	wantCalls(t, provider, 0, 0)
}
