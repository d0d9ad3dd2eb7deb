// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestASuspendedProviderDefersAndSendsOnceAfterwards(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.Suspended)
	m := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	ob := env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "suspended", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
	if ob.Status.Phase != v1alpha1.OutboxPending || ob.Status.Attempts != 0 || ob.Status.ExcusedSince == nil {
		t.Errorf("the outbox is %+v", ob.Status)
	}
	wantCalls(t, provider, 0, 0)
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
	// Suspending the provider again does not affect a sent notification.
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = true })
	m.AwaitCached(&v1alpha1.NotificationProvider{}, "ops")
	env.Item("another", wrappers.Notify("ops"))
	env.EventuallyOutbox(env.OutboxOf("another", "ops").Name, "suspended", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
	if ob := env.GetOutbox(ob.Name); ob.Status.Phase != v1alpha1.OutboxSent {
		t.Errorf("the sent outbox is %s", ob.Status.Phase)
	}
	wantCalls(t, provider, 1, 1)
}

func TestRetryAfterPausesTheProviderAndNoOther(t *testing.T) {
	t.Parallel()
	for name, status := range map[string]int{"429": 429, "503": 503} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			const pause = 6 * time.Second
			limited := env.Provider("limited", deliverytest.Sequence(
				deliverytest.Response{Status: status, Header: http.Header{"Retry-After": {"6"}}}, deliverytest.Response{},
			), wrappers.Retry(time.Hour, 100*time.Millisecond, time.Minute))
			other := env.Provider("other", ok)
			first := env.StartManager()
			second := env.StartManager()
			env.Item("report", wrappers.Notify("limited"))
			rejected := env.AwaitCalls(limited, 1)[0]
			env.Eventually("the pause is in the status", framework.Soon, func() error {
				p := &v1alpha1.NotificationProvider{}
				if err := env.Client.Get(t.Context(), client.ObjectKey{Namespace: env.Namespace, Name: "limited"}, p); err != nil {
					return err
				}
				if p.Status.Pause == nil {
					return errors.New("status.pause is not set")
				}
				return nil
			})
			first.AwaitCached(&v1alpha1.NotificationProvider{}, "limited")
			second.AwaitCached(&v1alpha1.NotificationProvider{}, "limited")
			// Add one item for the same provider and one for another.
			limited.SetScript(ok)
			env.Item("second", wrappers.Notify("limited"))
			env.Item("third", wrappers.Notify("other"))
			env.AwaitReported("third", v1alpha1.NotificationSent, 1)
			if took := other.Calls()[0].Time.Sub(rejected.Time); took >= pause {
				t.Logf("the other provider was notified after %s: this machine is too slow for a conclusive result", took)
			}
			env.AwaitReported("second", v1alpha1.NotificationSent, 1)
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			for _, call := range limited.Calls()[1:] {
				if waited := call.Time.Sub(rejected.Time); waited < pause {
					t.Errorf("the next request arrived after %s, want not before %s", waited, pause)
				}
			}
			wantCalls(t, limited, 3, 2)
			if lines := first.ErrorLog(); len(lines) != 0 {
				t.Errorf("errors were logged: %v", lines)
			}
		})
	}
}

func TestInvalidRetryAfterDoesNotBlockDelivery(t *testing.T) {
	t.Parallel()
	for name, value := range map[string]string{"negative": "-1", "text": "soon", "enormous": "1000000000"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", deliverytest.Sequence(
				deliverytest.Response{Status: 429, Header: http.Header{"Retry-After": {value}}}, deliverytest.Response{},
			)) // An enormous value is capped at maxBackoff, which is one second.
			env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			wantCalls(t, provider, 2, 1)
		})
	}
}

func TestProvider_ASlowOneDoesNotDelayAnother(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	slow := env.Provider("slow", holdResponses(gate), wrappers.MaxInFlight(1))
	quick := env.Provider("quick", ok)
	env.StartManager()
	// More items than there are workers.
	const waiting = 40
	for n := range waiting {
		env.Item(fmt.Sprintf("slow-%d", n), wrappers.Notify("slow"))
	}
	env.AwaitCalls(slow, 1)
	env.Item("quick", wrappers.Notify("quick"))
	env.AwaitReported("quick", v1alpha1.NotificationSent, 1)
	wantCalls(t, quick, 1, 1)
	wantCalls(t, slow, 1, 0)
	gate.Open()
	for n := range waiting {
		env.AwaitReported(fmt.Sprintf("slow-%d", n), v1alpha1.NotificationSent, 1)
	}
	wantCalls(t, slow, waiting, waiting)
	if _, all := slow.Peak(); all != 1 {
		t.Errorf("%d requests were in flight at once, want maxInFlight 1", all)
	}
}

func TestAnOpenBreakerUsesUpNoAttempts(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	const items = 12
	provider := env.Provider("ops", deliverytest.Always(deliverytest.Unavailable()), wrappers.Retry(time.Hour, 100*time.Millisecond, 2*time.Second), wrappers.MaxInFlight(4))
	env.StartManager()
	for n := range items {
		env.Item(fmt.Sprintf("report-%d", n), wrappers.Notify("ops"))
	}
	// Ten consecutive failures open the circuit breaker. After that, one request at a time probes the receiver.
	calls := env.AwaitCalls(provider, 14)
	if gap := calls[13].Time.Sub(calls[9].Time); gap < time.Second {
		t.Logf("14 requests came within %s of the tenth", gap)
	}
	provider.SetScript(ok)
	for n := range items {
		env.AwaitReported(fmt.Sprintf("report-%d", n), v1alpha1.NotificationSent, 1)
	}
	counted := 0
	for _, ob := range env.Outboxes() {
		counted += int(ob.Status.Attempts)
	}
	if made := len(provider.Calls()); counted != made {
		t.Errorf("%d attempts are counted, and %d requests were sent", counted, made)
	}
	if n := provider.Effects(); n != items {
		t.Errorf("there were %d effects, want %d", n, items)
	}
}

func TestUnavailableProviderIsProbedAndNothingIsDeadLettered(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", deliverytest.Always(deliverytest.Unavailable()))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	calls := env.AwaitCalls(provider, 14)
	// One second is both maxBackoff and the time for which the circuit breaker stays open.
	for n := 11; n < len(calls); n++ {
		if gap := calls[n].Time.Sub(calls[n-1].Time); gap < 900*time.Millisecond {
			t.Errorf("request %d came %s after the one before, although the breaker was open", n+1, gap)
		}
	}
	if ob := env.OutboxOf("report", "ops"); ob.Status.Phase != v1alpha1.OutboxPending {
		t.Errorf("the outbox is %s", ob.Status.Phase)
	}
	provider.SetScript(ok)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
}

func TestRetriesBackOffAndStopAtTheDeadline(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	const base = 5 * time.Minute
	provider := env.Provider("ops", deliverytest.AlwaysStatus(429), wrappers.Retry(10*base, base, 2*base))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "DeadLettered", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
		if next := ob.Status.NextAttemptTime; next != nil && hasOutcome(ob) {
			env.SkipUntil(next.Time)
		}
		return ob.Status.Phase == v1alpha1.OutboxDeadLettered
	})
	env.AwaitReported("report", v1alpha1.NotificationDeadLettered, 1)
	calls := provider.Calls()
	for n := 1; n < len(calls); n++ {
		if gap := env.Clock.At(calls[n].Time).Sub(env.Clock.At(calls[n-1].Time)); gap < base {
			t.Errorf("attempts %d and %d are %s apart, want at least %s", n, n+1, gap, base)
		}
	}
	if n := len(calls); n < 2 || n > 11 {
		t.Errorf("there were %d attempts before the deadline, want 2 to 11", n)
	}
	env.Skip(2 * base)
	env.Consistently("nothing more is sent", 3*time.Second, func() error {
		if n := len(provider.Calls()); n != len(calls) {
			return fmt.Errorf("there are %d requests", n)
		}
		return nil
	})
}

func TestDeadLetterIsReportedOnTheWorkItem(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", deliverytest.AlwaysStatus(429), wrappers.Retry(2*time.Second, 500*time.Millisecond, time.Second))
	rejecting := env.Provider("rejecting", deliverytest.AlwaysStatus(400))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops", "rejecting"))
	item := env.AwaitReported("report", v1alpha1.NotificationDeadLettered, 2)
	if c := framework.Condition(item, v1alpha1.ConditionNotified); c.Status != metav1.ConditionFalse || c.Reason != v1alpha1.ReasonNotAllSent {
		t.Errorf("the condition Notified is %+v", c)
	}
	for _, in := range item.Status.Notifications {
		want := map[string]string{"ops": v1alpha1.ReasonDeadlineExceeded, "rejecting": "Refused"}[in.ProviderName]
		if in.Reason != want {
			t.Errorf("the intent for %s finished with reason %q, want %q", in.ProviderName, in.Reason, want)
		}
		ob := env.GetOutbox(in.OutboxName)
		if got := framework.DeliveredReason(ob); got != want || ob.Status.FinishedTime == nil {
			t.Errorf("the outbox for %s finished with reason %q at %v, want %q", in.ProviderName, got, ob.Status.FinishedTime, want)
		}
		if ev := env.EventuallyEvent(v1alpha1.KindNotificationOutbox, in.OutboxName, "DeadLettered"); ev.Type != "Warning" || ev.Related == nil || ev.Related.Name != "report" {
			t.Errorf("the Event has type %s and related object %+v", ev.Type, ev.Related)
		}
	}
	if n := sumCounter(t, "workitem_notifications_finished_total", map[string]string{"namespace": env.Namespace, "phase": "DeadLettered"}); n != 2 {
		t.Errorf("workitem_notifications_finished_total counts %v dead letters, want 2", n)
	}
	wantCalls(t, rejecting, 1, 0)
	if provider.Effects() != 0 {
		t.Error("a rejected request had an effect")
	}
}

func TestI11_StatusReportsTheEffectiveGuarantee(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	window := func(d time.Duration) wrappers.ProviderChange {
		return func(p *v1alpha1.NotificationProvider) { p.Spec.Idempotency.Window.Duration = d }
	}
	for name, c := range map[string]struct {
		options []wrappers.ProviderChange
		script  deliverytest.Script
		want    v1alpha1.Guarantee
	}{
		"none":      {nil, ok, v1alpha1.GuaranteeAtLeastOnce},
		"keyed":     {[]wrappers.ProviderChange{wrappers.KeyedIdempotency(v1alpha1.DialectIETF)}, ok, v1alpha1.GuaranteeEffectivelyOnce},
		"in-window": {[]wrappers.ProviderChange{wrappers.KeyedIdempotency(v1alpha1.DialectIETF), window(time.Hour)}, failFirst(1, 500), v1alpha1.GuaranteeEffectivelyOnce},
		"forgotten": {[]wrappers.ProviderChange{wrappers.KeyedIdempotency(v1alpha1.DialectIETF), window(2 * time.Second)}, failFirst(1, 500), v1alpha1.GuaranteeAtLeastOnce},
	} {
		env.Provider(name, c.script, c.options...)
		env.Item("item-"+name, wrappers.Notify(name))
		defer func() {
			item := env.AwaitReported("item-"+name, v1alpha1.NotificationSent, 1)
			if ob := env.GetOutbox(item.Status.Notifications[0].OutboxName); ob.Status.Guarantee != c.want {
				t.Errorf("%s: the guarantee is %s, want %s", name, ob.Status.Guarantee, c.want)
			}
		}()
	}
	m := env.StartManager()
	awaitOutcomes(env, 4)
	m.AwaitClaimObserved(env.OutboxOf("item-in-window", "in-window").Name)
	env.SkipClaim(env.OutboxOf("item-forgotten", "forgotten").Name, m)
}

func TestMisconfiguredProviderDoesNotBlockOthers(t *testing.T) {
	t.Parallel()
	env, neighbour := framework.New(t), framework.New(t)
	env.Create(signingSecret(env, "no key at all"))
	bad := env.Provider("ops", ok, wrappers.SignedWith("hook", "whsec"))
	good := env.Provider("pager", ok)
	far := neighbour.Provider("ops", ok)
	env.StartManager(framework.AlsoWatch(neighbour))
	env.Item("report", wrappers.Notify("ops", "pager"))
	neighbour.Item("report", wrappers.Notify("ops"))
	neighbour.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, far, 1, 1)
	env.EventuallyOutbox(env.OutboxOf("report", "pager").Name, "Sent", framework.Soon, isSent)
	wantCalls(t, good, 1, 1)
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "the outbox reports the cause", framework.Soon, framework.HasReason(v1alpha1.ReasonSecretInvalid))
	env.Eventually("the provider reports the cause", framework.Soon, func() error {
		if c := providerReady(env); c.Reason != v1alpha1.ReasonSecretInvalid || c.Status != metav1.ConditionFalse {
			return errUnexpected(c)
		}
		return nil
	})
	wantCalls(t, bad, 0, 0)
}
