// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	criticalItems = 10
	// firstArrivals leaves room for the requests that are in flight at the same time.
	firstArrivals = 60
)

// createLowItems creates items that are older than the Critical ones, and whose names sort first.
func createLowItems(env *framework.Env) (count int) {
	env.T.Helper()
	count = 150
	if framework.IsFullRun() {
		count = 1000
	}
	for i := range count {
		env.Item(fmt.Sprint("low-", i), wrappers.Notify("ops"), wrappers.DueIn(-time.Hour),
			func(it *v1alpha1.WorkItem) { it.Spec.Priority = v1alpha1.PriorityLow })
	}
	return count
}

func createCriticalItems(env *framework.Env) {
	env.T.Helper()
	for i := range criticalItems {
		env.Item(fmt.Sprint("urgent-", i), wrappers.Notify("ops"), func(it *v1alpha1.WorkItem) { it.Spec.Priority = v1alpha1.PriorityCritical })
	}
}

func wantCriticalFirst(env *framework.Env, receiver *deliverytest.Endpoint) {
	env.T.Helper()
	accepted := func(calls []deliverytest.Call) []deliverytest.Call {
		return slices.DeleteFunc(slices.Clone(calls), func(call deliverytest.Call) bool { return call.Status != http.StatusOK })
	}
	env.Await("the first arrivals", receiver.WaitFor(env.Within(framework.Later), func(calls []deliverytest.Call) bool {
		return len(accepted(calls)) >= firstArrivals
	}))
	var positions []int
	for i, call := range accepted(receiver.Calls())[:firstArrivals] {
		if strings.Contains(string(call.Body), "urgent-") {
			positions = append(positions, i+1)
		}
	}
	env.T.Logf("Critical items arrived at the positions %v", positions)
	if len(positions) != criticalItems {
		env.T.Errorf("got %d Critical items among the first %d arrivals, want %d", len(positions), firstArrivals, criticalItems)
	}
}

func TestCriticalItemsArriveFirstAfterAStart(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	receiver := env.Provider("ops", nil)
	createLowItems(env)
	createCriticalItems(env)
	env.StartManager()
	wantCriticalFirst(env, receiver)
}

func TestCriticalItemsArriveFirstAfterAnOutage(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	receiver := env.Provider("ops", deliverytest.AlwaysStatus(http.StatusServiceUnavailable))
	count := createLowItems(env)
	manager := env.StartManager()
	awaitOutboxes(env, count)
	env.AwaitCalls(receiver, providerhealth.BreakerThreshold)
	createCriticalItems(env)
	awaitOutboxes(env, count+criticalItems)
	for i := range criticalItems {
		manager.AwaitCached(&v1alpha1.NotificationOutbox{}, env.OutboxOf(fmt.Sprint("urgent-", i), "ops").Name)
	}
	recoverAfterProbes(env, receiver)
	wantCriticalFirst(env, receiver)
}

// Here the Critical items are the first to fail. The outage outlasts their claims.
func TestCriticalItemsArriveFirstAfterAnOutageThatTheyHaveMet(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	receiver := env.Provider("ops", deliverytest.AlwaysStatus(http.StatusServiceUnavailable))
	count := createLowItems(env)
	createCriticalItems(env)
	manager := env.StartManager()
	awaitOutboxes(env, count+criticalItems)
	for i := range criticalItems {
		name := env.OutboxOf(fmt.Sprint("urgent-", i), "ops").Name
		env.EventuallyOutbox(name, "has failed", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool { return len(ob.Status.History) > 0 })
		manager.AwaitClaimObserved(name)
	}
	env.Skip(2 * framework.Lease)
	recoverAfterProbes(env, receiver)
	wantCriticalFirst(env, receiver)
}

func awaitOutboxes(env *framework.Env, want int) {
	env.T.Helper()
	env.Eventually("each item has an outbox", framework.Later, func() error {
		if got := len(env.Outboxes()); got != want {
			return fmt.Errorf("got %d of %d", got, want)
		}
		return nil
	})
}

func recoverAfterProbes(env *framework.Env, receiver *deliverytest.Endpoint) {
	env.T.Helper()
	const probes = 3
	env.AwaitCalls(receiver, len(receiver.Calls())+probes)
	receiver.SetScript(deliverytest.AlwaysStatus(http.StatusOK))
}
