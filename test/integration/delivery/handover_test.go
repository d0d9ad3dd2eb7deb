// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// If the holder shuts down gracefully while a notification waits for its next attempt, other replicas can take over
// immediately, because no request is in flight.
func TestW5_GracefulShutdownLeavesARetryToOtherReplicas(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	rejected := wire.NewGate()
	t.Cleanup(rejected.Open)
	provider := env.Provider("ops",
		deliverytest.Sequence(deliverytest.Response{Status: http.StatusTooEarly, Hold: rejected.Opened()}, deliverytest.Response{}),
		wrappers.KeyedIdempotency(v1alpha1.DialectIETF), func(p *v1alpha1.NotificationProvider) { p.Spec.LeaseDuration.Duration = time.Hour })
	first := env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	suspend := func(yes bool) func(*v1alpha1.NotificationProvider) {
		return func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = yes }
	}
	env.ChangeProvider("ops", suspend(true))
	first.AwaitCached(&v1alpha1.NotificationProvider{}, "ops")
	rejected.Open()
	ob := env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "it waits for the provider", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Outcome == v1alpha1.OutcomeRejected
	})
	env.StartManager()
	// The manager hands over only the claims that its cache shows as idle. The others expire.
	first.AwaitCached(&v1alpha1.NotificationOutbox{}, ob.Name)
	first.AwaitCached(&coordinationv1.Lease{}, ob.Name)
	first.Stop()
	env.ChangeProvider("ops", suspend(false))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if lease := env.GetLease(ob.Name); *lease.Spec.LeaseTransitions != 1 || *lease.Spec.LeaseDurationSeconds != 3600 {
		t.Errorf("the claim is %+v", lease.Spec)
	}
	wantCalls(t, provider, 2, 1)
}
