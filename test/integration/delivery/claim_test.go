// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// selectDuration returns full if slow tests are enabled, and short otherwise.
func selectDuration(short, full time.Duration) time.Duration {
	if framework.IsFullRun() {
		return full
	}
	return short
}

// pair is two managers and one item whose request is blocked at the receiver.
type pair struct {
	env            *framework.Env
	provider       *deliverytest.Endpoint
	gate           *wire.Gate
	holder, other  *framework.Manager
	outbox         *v1alpha1.NotificationOutbox
	firstCallBegan time.Time
}

// startBlockedDelivery starts a pair and returns once the holder's request is in flight. Only the holder of the claim
// commits transitions. The other manager's clock is ahead by skew.
func startBlockedDelivery(t *testing.T, skew time.Duration) *pair {
	t.Helper()
	p := &pair{env: framework.New(t), gate: wire.NewGate()}
	t.Cleanup(p.gate.Open)
	p.provider = p.env.Provider("ops", holdResponses(p.gate), wrappers.Timeout(5*time.Minute))
	p.holder = p.env.StartManager()
	p.env.Item("report", wrappers.Notify("ops"))
	p.firstCallBegan = p.env.AwaitCalls(p.provider, 1)[0].Time
	p.outbox = p.env.OutboxOf("report", "ops")
	p.other = p.env.StartManager(framework.Run(options.Dispatcher), framework.WithClock(offsetClock{p.env.Clock, skew}))
	p.other.AwaitClaimObserved(p.outbox.Name)
	return p
}

// renewalsIn returns the number of renewals in the given number of lease durations.
func renewalsIn(durations int) int { return 3 * durations }

// wantNoFurtherRequest gives the managers real time to react to a step of the clock. The receiver must stay at n requests.
func wantNoFurtherRequest(env *framework.Env, receiver *deliverytest.Endpoint, n int) {
	env.T.Helper()
	env.Consistently("the live claim is not taken over", time.Second, func() error {
		if got := len(receiver.Calls()); got != n {
			return fmt.Errorf("got %d requests, want %d", got, n)
		}
		return nil
	})
}

// finish unblocks the request and checks that it was the only one.
func (p *pair) finish() {
	p.env.T.Helper()
	p.other.AwaitClaimObserved(p.outbox.Name)
	wantNoFurtherRequest(p.env, p.provider, 1)
	p.gate.Open()
	p.env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(p.env.T, p.provider, 1, 1)
	if n := len(p.other.Wire.Requests(succeeded(updateLease))); n != 0 {
		p.env.T.Errorf("the other manager wrote the Lease %d times, want never", n)
	}
	if ob := p.env.GetOutbox(p.outbox.Name); ob.Status.Attempts != 1 || ob.Status.LastAttempt.Holder != p.holder.Identity {
		p.env.T.Errorf("the outbox shows %d attempts, the last by %+v, want 1 by %s", ob.Status.Attempts, ob.Status.LastAttempt, p.holder.Identity)
	}
}

func TestW3_RequestLongerThanTheClaimIsSentOnce(t *testing.T) {
	t.Parallel()
	p := startBlockedDelivery(t, 0)
	p.env.SkipRenewals(renewalsIn(3))
	p.finish()
	wantNoErrorsOrWarnings(t, p.env, p.holder, p.other)
}

func TestAConflictingSendWaitsWhileTheClaimIsRenewed(t *testing.T) {
	t.Parallel()
	p := startBlockedDelivery(t, 0)
	first := p.env.GetLease(p.outbox.Name).Spec.RenewTime.Time
	p.env.SkipRenewals(renewalsIn(2))
	if last := p.env.GetLease(p.outbox.Name).Spec.RenewTime.Time; !last.After(first.Add(framework.Lease)) {
		t.Errorf("renewTime went from %s to %s", first, last)
	}
	wantCalls(t, p.provider, 1, 0)
	p.finish()
}

func TestProviderSlowerThanTheClaimGetsOneRequest(t *testing.T) {
	t.Parallel()
	p := startBlockedDelivery(t, 0)
	p.env.SkipRenewals(renewalsIn(int(selectDuration(4, 10))))
	p.finish()
}

func TestASweepLeavesALiveClaimAlone(t *testing.T) {
	t.Parallel()
	p := startBlockedDelivery(t, 0)
	// Every change to the outbox triggers a reconcile in both managers.
	for n := range renewalsIn(2) {
		p.env.SkipRenewals(1)
		framework.Change(p.env, &v1alpha1.NotificationOutbox{}, p.outbox.Name, func(ob *v1alpha1.NotificationOutbox) {
			ob.Labels["sweep"] = strconv.Itoa(n)
		})
	}
	p.finish()
}

func TestClockSkewCausesNoTakeoverOfALiveClaim(t *testing.T) {
	t.Parallel()
	for name, by := range map[string]time.Duration{"ahead": 10 * time.Minute, "behind": -10 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startBlockedDelivery(t, by)
			p.env.SkipRenewals(renewalsIn(2))
			p.finish()
		})
	}
}

func TestRequestEndsBeforeAnUnrenewableClaimExpires(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(*wire.Gate) wire.Fault{
		"renewals fail": func(*wire.Gate) wire.Fault { return wire.Unreachable() },
		"renewals hang": wire.HoldUntil,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			hang := wire.NewGate()
			defer hang.Open() // A hanging request would block the manager's shutdown.
			env := framework.New(t)
			gate := wire.NewGate()
			t.Cleanup(gate.Open)
			provider := env.Provider("ops", holdResponses(gate), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
			first := env.StartManager(framework.OnWire(func(w *wire.Wire) { w.Inject(updateLease, 0, fault(hang)) }))
			env.Item("report", wrappers.Notify("ops"))
			env.AwaitCalls(provider, 1)
			env.AwaitRenewalTimer()
			second := env.StartManager(framework.Run(options.Dispatcher))
			ob := env.OutboxOf("report", "ops")
			acquired := env.GetLease(ob.Name).Spec.AcquireTime.Time
			second.AwaitClaimObserved(ob.Name)
			env.SkipUntil(claim.NewTerm(acquired, framework.Lease).TrustedUntil())
			env.Await("the request ends or is repeated", provider.WaitFor(env.Within(framework.Soon), func(calls []deliverytest.Call) bool {
				return calls[0].ClientGone || len(calls) > 1
			}))
			if !provider.Calls()[0].ClientGone {
				t.Fatal("the request outlasted its claim, want it to be cancelled")
			}

			ob = env.EventuallyOutbox(ob.Name, "the attempt is Ambiguous", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
				return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Outcome == v1alpha1.OutcomeAmbiguous
			})
			if call := env.AwaitDisconnect(provider); !env.Clock.At(call.EndTime).Before(acquired.Add(framework.Lease)) {
				t.Errorf("the request ended at %s, want before the claim of %s expired", env.Clock.At(call.EndTime), acquired)
			}
			if ob.Status.Attempts != 1 || ob.Status.LastAttempt.Holder != first.Identity {
				t.Errorf("the attempt is recorded as %+v", ob.Status.LastAttempt)
			}
			gate.Open() // The receiver processes the request although the client has disconnected.
			env.SkipUntil(ob.Status.NextAttemptTime.Time)
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			calls := provider.Calls()
			wantIdenticalRequests(t, calls)
			if calls[1].Header.Get("User-Agent") != second.Identity {
				t.Errorf("the second request is by %s, want the other manager", calls[1].Header.Get("User-Agent"))
			}
			if env.Clock.At(calls[1].Time).Before(acquired.Add(framework.Lease)) {
				t.Errorf("the second request came %s after the claim, want not before it expired", env.Clock.At(calls[1].Time).Sub(acquired))
			}
			wantCalls(t, provider, 2, 1)
		})
	}
}
