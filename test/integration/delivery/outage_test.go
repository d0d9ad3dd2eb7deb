// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestAnOutageInWhichTheHolderDiesEndsInOneEffect(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	// During the outage, requests have an effect but return 500.
	provider := env.Provider("ops", deliverytest.Always(deliverytest.Response{Status: 500, Effect: true}), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	managers := map[string]*framework.Manager{}
	for range 3 {
		m := env.StartManager()
		managers[m.Identity] = m
	}
	env.Item("report", wrappers.Notify("ops"))
	first := env.AwaitCalls(provider, 1)[0].Header.Get("User-Agent")
	managers[first].Crash()
	delete(managers, first)
	env.SkipClaim(env.OutboxOf("report", "ops").Name, slices.Collect(maps.Values(managers))...)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	calls := provider.Calls()
	wantIdenticalRequests(t, calls)
	wantCalls(t, provider, len(calls), 1)
	for _, call := range calls[1:] {
		if call.Header.Get("User-Agent") == first {
			t.Error("the crashed holder sent another request")
		}
	}
}

func TestI5_StaleLeaseCacheCausesNoTakeoverOfALiveClaim(t *testing.T) {
	t.Parallel()
	for name, before := range map[string]bool{"claim is cached": false, "claim is not cached": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			gate := wire.NewGate()
			t.Cleanup(gate.Open)
			provider := env.Provider("ops", holdResponses(gate))
			stale := env.StartManager(framework.Run(options.Dispatcher))
			if before {
				stale.Wire.Freeze("leases")
			}
			claimed := wire.NewGate()
			t.Cleanup(claimed.Open)
			stale.Wire.Inject(createLease, 1, wire.HoldUntil(claimed)) // It must not acquire the claim first.
			holder := env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			env.AwaitCalls(provider, 1)
			claimed.Open()
			ob := env.OutboxOf("report", "ops")
			if !before {
				stale.AwaitClaimObserved(ob.Name)
				stale.Wire.Freeze("leases")
			}
			env.SkipRenewals(renewalsIn(4))
			wantNoFurtherRequest(env, provider, 1)
			if !before {
				env.Await("a takeover that fails", stale.Wire.WaitFor(env.Within(framework.Soon), 1, conflicted(updateLease)))
			}
			if n := len(stale.Wire.Requests(succeeded(updateLease))); n != 0 {
				t.Errorf("a live claim was taken over %d times", n)
			}
			gate.Open()
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			wantCalls(t, provider, 1, 1)
			wantNoErrorsOrWarnings(t, env, stale, holder)
		})
	}
}

// beginAttempt is the status write that counts a further attempt.
var beginAttempt = recordOutbox.And(wire.BodyHas(`"reason":"AttemptRunning"`))

func TestI8_AttemptIsNotSentIfItsStartIsUnconfirmed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		crash bool
		fault wire.Fault
	}{
		"the response is lost":                {false, wire.DropResponse()},
		"the response becomes a 500":          {false, wire.ReplaceResponse(500)},
		"the response becomes a 409":          {false, wire.ReplaceResponse(409)},
		"the write never arrives":             {false, wire.Unreachable()},
		"the process crashes after the write": {true, wire.Fault{}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", failFirst(1, 425), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
			m := env.StartManager()
			var hit *wire.Injection
			if c.crash {
				hit = m.CrashAfter(beginAttempt)
			} else {
				hit = m.Wire.Inject(beginAttempt, 1, c.fault)
			}
			env.Item("report", wrappers.Notify("ops"))
			env.Await("the fault", hit.WaitHits(env.Within(framework.Later), 1))
			if c.crash {
				second := env.StartManager()
				env.SkipClaim(env.OutboxOf("report", "ops").Name, second)
			}
			item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			wantCalls(t, provider, 2, 1)
			// Counting an attempt that was not sent is harmless; sending one that was not counted is not.
			if ob := env.GetOutbox(item.Status.Notifications[0].OutboxName); ob.Status.Attempts < 2 || ob.Status.Attempts > 3 {
				t.Errorf("%d attempts are counted for 2 requests", ob.Status.Attempts)
			}
		})
	}
}

func TestI9_ADueTimeThatPassesDuringAPartitionIsNotMissed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok)
	clk := &pausedClock{at: time.Now()}
	m := env.StartManager(framework.WithClock(clk))
	env.Item("report", clk.dueSoon(), wrappers.Notify("ops"))
	env.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
	heal := m.Wire.Partition()
	clk.isResumed.Store(true)
	env.Consistently("nothing happens", 4*time.Second, func() error {
		if n := len(provider.Calls()); n != 0 {
			return fmt.Errorf("there are %d requests", n)
		}
		return nil
	})
	heal()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
}

func TestI10_UnreportedOutboxIsNotCollected(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(env.NewProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.TTLAfterFinished.Duration = 10 * time.Minute }))
	provider := env.Endpoint("ops", deliverytest.None, ok)
	commits := env.StartManager(framework.Run(options.WorkItem))
	clk := newSkewedClock(0)
	sends := env.StartManager(framework.Run(options.Dispatcher), framework.WithClock(clk))
	// The WorkItem controller cannot report the result for longer than the outbox's TTL.
	outage := commits.Wire.Inject(commitItem.And(wire.BodyHas(`"phase":"Sent"`)), 0, wire.FailWith(503))
	env.Item("report", wrappers.Notify("ops"))
	ob := env.OutboxOf("report", "ops")
	ob = env.EventuallyOutbox(ob.Name, "Sent", framework.Soon, isSent)
	ob.Status.FinishedTime = &metav1.Time{Time: time.Now().Add(-time.Hour)}
	if err := env.Client.Status().Update(t.Context(), ob); err != nil {
		t.Fatal(err)
	}
	env.Consistently("the outbox stays", 4*time.Second, func() error {
		if n := len(sends.Wire.Requests(wire.Is("delete", "notificationoutboxes"))); n != 0 {
			return fmt.Errorf("it was deleted %d times", n)
		}
		return nil
	})
	outage.Remove()
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	awaitCollected(env, sends, clk, ob.Name)
	wantCalls(t, provider, 1, 1)
	if n := len(commits.Wire.Requests(succeeded(createOutbox))); n != 1 {
		t.Errorf("the outbox was created %d times", n)
	}
}

func TestProvider_WrongAddressPausesItUntilItsSpecChanges(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		status int
		reason string
	}{"308": {308, "Redirected"}, "410": {410, v1alpha1.ReasonEndpointGone}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			wrong := env.Provider("ops", deliverytest.AlwaysStatus(c.status), wrappers.Retry(24*time.Hour, time.Second, time.Hour))
			right := env.Endpoint("right", deliverytest.None, ok)
			env.StartManager()
			env.Item("first", wrappers.Notify("ops"))
			env.Eventually("the provider is not Ready", framework.Soon, func() error {
				if got := providerReady(env); got.Reason != c.reason || got.Status != metav1.ConditionFalse {
					return errUnexpected(got)
				}
				return nil
			})
			env.Item("second", wrappers.Notify("ops"))
			env.EventuallyOutbox(env.OutboxOf("second", "ops").Name, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderNotReady))
			wantCalls(t, wrong, 1, 0)
			env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.URL = env.Gateway.URL("/right") })
			env.AwaitReported("first", v1alpha1.NotificationSent, 1)
			env.AwaitReported("second", v1alpha1.NotificationSent, 1)
			wantCalls(t, wrong, 1, 0)
			wantCalls(t, right, 2, 2)
		})
	}
}

// awaitOutcomes waits until the outboxes have had at least n attempts in total, and each one has its outcome.
func awaitOutcomes(env *framework.Env, n int) {
	env.T.Helper()
	env.Eventually(fmt.Sprintf("%d attempts have an outcome", n), framework.Soon, func() error {
		attempts := 0
		for _, ob := range env.Outboxes() {
			if !hasOutcome(&ob) {
				return fmt.Errorf("%s has none", ob.Name)
			}
			attempts += int(ob.Status.Attempts)
		}
		if attempts < n {
			return fmt.Errorf("there are %d", attempts)
		}
		return nil
	})
}

// A credential expires over the weekend. Each time the pause ends, one notification probes the receiver. For the others,
// the time does not count towards the retry deadline.
func TestProvider_PauseDoesNotCountTowardsTheRetryDeadline(t *testing.T) {
	t.Parallel()
	const items, probes = 5, 8
	const pause, deadline = 3 * time.Minute, 12 * time.Minute
	env := framework.New(t)
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	// Responses are delayed until every notification has sent a request, so that each one is rejected.
	provider := env.Provider("ops", deliverytest.Always(deliverytest.Response{Status: 401, Hold: gate.Opened()}),
		wrappers.Retry(deadline, pause, pause))
	m := env.StartManager()
	for i := range items {
		env.Item(fmt.Sprintf("report-%d", i), wrappers.Notify("ops"))
	}
	env.AwaitCalls(provider, items)
	gate.Open()
	awaitOutcomes(env, items)
	env.Skip(pause)
	awaitOutcomes(env, items+1)
	mark := m.Wire.Mark()
	for n := 2; n <= probes; n++ {
		env.Skip(pause)
		awaitOutcomes(env, items+n)
	}
	// Each probe writes the start and the outcome of an attempt. There are no other writes.
	if n := len(m.Wire.Since(mark, succeeded(recordOutbox))); n > 2*probes {
		t.Errorf("%d writes for %d probes", n, probes-1)
	}
	provider.SetScript(ok)
	env.Skip(pause)
	for i := range items {
		env.AwaitReported(fmt.Sprintf("report-%d", i), v1alpha1.NotificationSent, 1)
	}
}

func TestI3_TheLongestNamesFit(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	long := strings.Repeat("p", 63)
	provider := env.Provider(long, ok)
	m := env.StartManager()
	// Both names have 253 characters. One has a dot where the outbox name is truncated.
	names := []string{strings.Repeat("a", 253), strings.Repeat("a", 225) + "." + strings.Repeat("b", 27)}
	for _, name := range names {
		env.Item(name, wrappers.Notify(long), wrappers.Escalate(0, long))
	}
	for _, name := range names {
		item := env.AwaitReported(name, v1alpha1.NotificationSent, 2)
		for _, in := range item.Status.Notifications {
			env.EventuallyEvent(v1alpha1.KindNotificationOutbox, in.OutboxName, "Sent")
		}
		env.EventuallyEvent(v1alpha1.KindWorkItem, name, "Overdue")
	}
	wantCalls(t, provider, 4, 4)
	wantNoErrorsOrWarnings(t, env, m)
}
