// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
)

// unskipped is the last part of a wait, which passes in real time. The manager's own timer must end the wait, and a manager
// that does not wait at all has time to show it.
const unskipped = 2 * time.Second

// Skip steps the clock and has the pending outboxes reconciled. A request in flight loses its claim if d outlasts that.
func (e *Env) Skip(d time.Duration) {
	e.T.Helper()
	e.Journal.Add("the clock skips %s", d)
	e.Clock.Step(d)

	// A change to a provider enqueues its outboxes without changing their versions.
	var providers v1alpha1.NotificationProviderList
	e.Await("listing the providers", e.Client.List(e.T.Context(), &providers, client.InNamespace(e.Namespace)))
	for _, provider := range providers.Items {
		e.touch(&provider)
	}
}

// touch causes a watch event for an object, because the timers of work queues do not follow the clock.
func (e *Env) touch(obj client.Object) {
	e.T.Helper()
	label := fmt.Appendf(nil, `{"metadata":{"labels":{"example.com/time":"%d"}}}`, e.Clock.Now().UnixNano())
	e.Await("labelling "+obj.GetName(), e.Client.Patch(e.T.Context(), obj, client.RawPatch(types.MergePatchType, label)))
}

// SkipUntil skips to shortly before a time, unless the clock is already there.
func (e *Env) SkipUntil(end time.Time) {
	e.T.Helper()
	if d := end.Sub(e.Clock.Now()); d > unskipped {
		e.Skip(d - unskipped)
	}
}

// SkipSnooze waits until the controller has observed an item's snooze, and skips to shortly before its end.
func (e *Env) SkipSnooze(name string) {
	e.T.Helper()
	item := e.EventuallyItem(name, "the snooze is observed", Soon, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation
	})
	e.SkipUntil(item.Spec.SnoozedUntil.Time)
	e.touch(item)
}

// SkipClaim skips to shortly before the claim on an outbox expires for the given dispatchers. Its holder must have
// stopped renewing it.
func (e *Env) SkipClaim(outbox string, dispatchers ...*Manager) {
	e.T.Helper()
	for _, m := range dispatchers {
		m.AwaitClaimObserved(outbox)
	}
	lease := e.GetLease(outbox)
	e.SkipUntil(lease.Spec.RenewTime.Add(claim.DurationOf(lease, Lease)))
}

// SkipClaimAfterAttempt waits until the nth attempt of an outbox has an outcome, and then calls SkipClaim.
func (e *Env) SkipClaimAfterAttempt(outbox string, n int, dispatchers ...*Manager) {
	e.T.Helper()
	e.EventuallyOutbox(outbox, fmt.Sprintf("attempt %d has an outcome", n), Later, func(ob *v1alpha1.NotificationOutbox) bool {
		return len(ob.Status.History) >= n
	})
	e.SkipClaim(outbox, dispatchers...)
}

// AwaitRenewalTimer waits until a manager has scheduled the renewal of a claim with the default duration, and returns
// the time until then. An earlier step would not shorten that timer.
func (e *Env) AwaitRenewalTimer() (left time.Duration) {
	e.T.Helper()
	interval := claim.Term{Duration: Lease}.RenewInterval()
	e.Eventually("a renewal is scheduled", Soon, func() error {
		var isRunning bool
		left, isRunning = e.Clock.timeLeft(interval)
		if !isRunning {
			return errors.New("no such timer is running")
		}
		return nil
	})
	return left
}

// SkipRenewals skips from each renewal of the test's only live claim to the next, n times.
func (e *Env) SkipRenewals(n int) {
	e.T.Helper()
	for range n {
		e.Skip(e.AwaitRenewalTimer())
	}
	e.AwaitRenewalTimer() // Only a successful renewal schedules the next one after a full interval.
}
