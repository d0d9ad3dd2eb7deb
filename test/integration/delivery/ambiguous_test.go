// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// dialects maps the four ways in which receivers handle idempotency keys to the matching provider settings.
var dialects = map[deliverytest.Dialect][]wrappers.ProviderChange{
	deliverytest.IETF:         {wrappers.KeyedIdempotency(v1alpha1.DialectIETF)},
	deliverytest.Raw:          {wrappers.KeyedIdempotency(v1alpha1.DialectRaw)},
	deliverytest.SilentReplay: {wrappers.KeyedIdempotency(v1alpha1.DialectIETF)},
	deliverytest.None:         nil,
}

func TestW4_LostResponseIsRetriedWithTheSameKey(t *testing.T) {
	t.Parallel()
	for dialect, how := range dialects {
		t.Run(string(dialect), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			env.Create(env.NewProvider("ops", how...))
			provider := env.Endpoint("ops", dialect, deliverytest.Sequence(deliverytest.Response{Effect: true, Drop: true}, deliverytest.Response{}))
			manager := env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			env.SkipClaimAfterAttempt(env.OutboxOf("report", "ops").Name, 1, manager)
			item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)

			effects, guarantee := 1, v1alpha1.GuaranteeEffectivelyOnce
			if dialect == deliverytest.None {
				effects, guarantee = 2, v1alpha1.GuaranteeAtLeastOnce // The status reports the weaker guarantee.
			}
			wantCalls(t, provider, 2, effects)
			calls := provider.Calls()
			wantIdenticalRequests(t, calls)
			expectAfterFirstClaim(env, calls[1], manager)
			ob := env.GetOutbox(item.Status.Notifications[0].OutboxName)
			if ob.Status.Guarantee != guarantee {
				t.Errorf("the guarantee is %s, want %s", ob.Status.Guarantee, guarantee)
			}
			first := ob.Status.History[0]
			if first.Outcome != v1alpha1.OutcomeAmbiguous || first.Reason != "ConnectionLost" || first.HTTPStatus != 0 {
				t.Errorf("the first attempt is recorded as %+v", first)
			}
		})
	}
}

func TestI12_AmbiguousOutcomeIsNotRetriedBeforeTheClaimExpires(t *testing.T) {
	t.Parallel()
	for name, response := range map[string]deliverytest.Response{
		"500": {Status: 500}, "502": {Status: 502}, "504": {Status: 504}, "409": {Status: 409}, "599": {Status: 599},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", deliverytest.Sequence(response, deliverytest.Response{}))
			first, second := env.StartManager(), env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			env.AwaitCalls(provider, 1)
			ob := env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "Ambiguous", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
				return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Outcome == v1alpha1.OutcomeAmbiguous
			})
			lease := env.GetLease(ob.Name)
			if *lease.Spec.HolderIdentity != ob.Status.LastAttempt.Holder {
				t.Errorf("the claim was released: %+v", lease.Spec)
			}
			env.SkipClaim(ob.Name, first, second)
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			calls := provider.Calls()
			if pause := env.Clock.At(calls[1].Time).Sub(lease.Spec.RenewTime.Time); pause < framework.Lease {
				t.Errorf("the second request came %s after the last renewal", pause)
			}
			if env.GetLease(ob.Name).UID != lease.UID {
				t.Error("the claim was released, and recreated for the second request")
			}
			wantIdenticalRequests(t, calls)
			wantCalls(t, provider, 2, 1)
			wantNoErrorsOrWarnings(t, env, first, second)
		})
	}
}

func TestI12_ADefiniteRejectionIsRetriedByItsHolderAtOnce(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", failFirst(3, 425), wrappers.Retry(time.Hour, 100*time.Millisecond, 200*time.Millisecond))
	env.StartManager()
	env.StartManager(framework.Run(options.Dispatcher))
	env.Item("report", wrappers.Notify("ops"))
	item := env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	ob := env.GetOutbox(item.Status.Notifications[0].OutboxName)
	if ob.Status.Attempts != 4 || len(ob.Status.History) != 4 {
		t.Errorf("there were %d attempts, %d of them in the history, want 4", ob.Status.Attempts, len(ob.Status.History))
	}
	for _, a := range ob.Status.History {
		if a.Holder != ob.Status.History[0].Holder {
			t.Errorf("attempt %d is by %s, want only the claim's holder to retry", a.Number, a.Holder)
		}
	}
	if n := *env.GetLease(ob.Name).Spec.LeaseTransitions; n != 0 {
		t.Errorf("the claim changed holders %d times", n)
	}
	wantCalls(t, provider, 4, 1)
}

func TestI12_HoldRequiresAManualDecisionOnAnAmbiguousOutcome(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", failFirst(1, 500), wrappers.HoldAmbiguous)
	m := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	item := env.AwaitReported("report", v1alpha1.NotificationHeld, 1)
	ob := env.GetOutbox(item.Status.Notifications[0].OutboxName)
	if got := framework.DeliveredReason(ob); got != v1alpha1.ReasonAmbiguousOutcome {
		t.Errorf("the reason is %s", got)
	}
	if c := framework.Condition(item, v1alpha1.ConditionNotified); c.Status != "False" || c.Reason != v1alpha1.ReasonNotAllSent {
		t.Errorf("the condition Notified is %+v", c)
	}
	if ev := env.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, "Held"); ev.Type != "Warning" {
		t.Errorf("the Event is %s", ev.Type)
	}
	env.ShortenClaims(m.Identity, time.Second)
	env.Skip(framework.Lease)
	env.Consistently("nothing more is sent", 3*time.Second, func() error { return nil })
	wantCalls(t, provider, 1, 0)
}

func TestOutboxIsNotMarkedSentWithoutAnAcceptance(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	first := env.StartManager()
	crashed := first.CrashBefore(recordOutbox) // After the response and before the outcome is recorded.
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	env.Await("the crash", crashed.WaitHits(env.Within(framework.Soon), 1))
	ob := env.OutboxOf("report", "ops")
	if diff := cmp.Diff(v1alpha1.NotificationOutboxStatus{ObservedGeneration: -1}, ob.Status); diff != "" {
		t.Errorf("the status changed although the write was blocked (-want +got):\n%s", diff)
	}
	second := env.StartManager()
	env.SkipClaim(ob.Name, second)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	ob = env.GetOutbox(ob.Name)
	if last := ob.Status.LastAttempt; last.Outcome != v1alpha1.OutcomeAccepted || last.HTTPStatus != 200 || last.Number != 2 {
		t.Errorf("it is Sent by %+v", last)
	}
	calls := provider.Calls()
	wantIdenticalRequests(t, calls)
	wantCalls(t, provider, 2, 1)
}
