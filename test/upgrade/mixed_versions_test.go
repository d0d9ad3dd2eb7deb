// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestRunsAlongsideThePreviousRelease runs its manager and the current one side by side, as during a rolling
// update, while items become overdue. Leader election is off, so both reconcile every object. Each provider must be
// notified once per item, and the managers must not keep overwriting each other.
func TestRunsAlongsideThePreviousRelease(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	accepting := env.Provider("accepting", nil, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	plain := env.Provider("plain", nil)
	// This provider is paused for maxBackoff, which is longer than the test.
	env.Provider("forbidden", deliverytest.AlwaysStatus(http.StatusForbidden), wrappers.Retry(time.Hour, 100*time.Millisecond, time.Hour))
	env.Provider("busy", deliverytest.Sequence(deliverytest.Unavailable(), deliverytest.Response{}))
	env.Provider("suspended", nil, wrappers.Suspended)
	old := env.Proxy("released")
	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old})

	// Half of the items are created before the current version starts, and become overdue while both run.
	const items = 12
	due := wrappers.DueTime(time.Now().Add(3 * time.Second))
	create := func(from, to int) {
		for i := from; i < to; i++ {
			env.Item(fmt.Sprintf("item-%02d", i), wrappers.Notify("accepting", "plain"), wrappers.Due(due.Time))
		}
	}
	create(0, items/2)
	for _, provider := range []string{"forbidden", "busy", "suspended"} {
		env.Item("waits-for-"+provider, wrappers.Notify(provider))
	}
	current := env.Proxy("current")
	env.StartProcessWith(launch.Options{Name: "current", Proxy: current})
	create(items/2, items)
	for i := range items {
		env.AwaitReported(fmt.Sprintf("item-%02d", i), v1alpha1.NotificationSent, 2)
	}
	env.AwaitReported("waits-for-busy", v1alpha1.NotificationSent, 1)
	env.EventuallyOutbox(env.OutboxOf("waits-for-forbidden", "forbidden").Name, "rejected", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Outcome == v1alpha1.OutcomeRejected
	})
	for _, endpoint := range []*deliverytest.Endpoint{accepting, plain} {
		if calls, keys := len(endpoint.Calls()), len(endpoint.EffectsByKey()); calls != items || keys != items {
			t.Errorf("%s received %d requests with %d keys, want %d and %d", endpoint.URL(), calls, keys, items, items)
		}
	}

	checkNoSpuriousWrites(t, env, old, current)
}

// checkNoSpuriousWrites detects managers that keep overwriting each other. It processes one more item, and expects
// almost no unrelated writes in the meantime.
func checkNoSpuriousWrites(t *testing.T, env *framework.Env, old, current *launch.Proxy) {
	t.Helper()
	marks := map[*launch.Proxy]int{old: old.Wire.Mark(), current: current.Wire.Mark()}
	env.Item("one-more", wrappers.Notify("accepting"), wrappers.DueIn(2*time.Second))
	env.AwaitReported("one-more", v1alpha1.NotificationSent, 1)
	var writes []string
	for proxy, mark := range marks {
		for _, r := range proxy.Wire.Since(mark, wire.AnyWrite) {
			// A manager checks its own permissions in the background. Such reviews store nothing.
			if !strings.Contains(r.Name, "one-more") && !strings.HasPrefix(r.Resource, "selfsubject") {
				writes = append(writes, r.String())
			}
		}
	}
	const maxLateWrites = 4 // Delayed status updates for the provider that returns 403.
	if len(writes) > maxLateWrites {
		t.Errorf("the two managers made %d unexpected writes:\n%s", len(writes), strings.Join(writes, "\n"))
	}
}

// TestNewTransitionsAlongsideTheReleasedManager uses transitions that the released manager does not know: reminders
// and Cleared. It may drop what it does not know, but must neither send nor finish these notifications. Each is sent
// once. This is the only test of the dispatcher's versionSkewDelay for unknown transitions and provider types.
func TestNewTransitionsAlongsideTheReleasedManager(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, firstRelease)
	env := framework.New(t)
	pager := createPager(env)
	env.Provider("accepting", nil, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	old, current := env.Proxy("released"), env.Proxy("current")
	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old})
	env.StartProcessWith(launch.Options{Name: "current", Proxy: current})
	const items = 6
	for i := range items {
		env.Item(fmt.Sprintf("item-%02d", i), wrappers.Notify("pager"), wrappers.DueIn(time.Hour), func(it *v1alpha1.WorkItem) {
			it.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}, {Before: "2h"}}
		})
	}
	for i := range items {
		name := fmt.Sprintf("item-%02d", i)
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	}
	env.Eventually("each incident is resolved", framework.Later, func() error {
		opened, resolved := countIncidents(t, pager)
		if len(resolved) != items || len(opened) != items {
			return fmt.Errorf("%d were opened and %d resolved", len(opened), len(resolved))
		}
		return nil
	})
	// Wait until the deliveries are recorded. Until then the released manager treats a Cleared notification as
	// superseded, and without leader election the managers overwrite each other.
	env.Eventually("every outbox is Sent", framework.Later, func() error {
		for _, ob := range env.Outboxes() {
			if ob.Status.Phase != v1alpha1.OutboxSent {
				return fmt.Errorf("%s is %s", ob.Name, ob.Status.Phase)
			}
		}
		return nil
	})
	for i := range items {
		env.EventuallyItem(fmt.Sprintf("item-%02d", i), "reports its notifications as sent", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return !slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool {
				// The released manager can supersede one of two Cleared intents before it has an outbox. The incident is resolved.
				isSpare := in.Transition == v1alpha1.TransitionCleared && in.Phase == v1alpha1.NotificationSuperseded
				return in.Phase != v1alpha1.NotificationSent && !isSpare
			})
		})
	}
	checkNoSpuriousWrites(t, env, old, current)
	opened, _ := countIncidents(t, pager)
	for key, times := range opened {
		if times != 1 {
			t.Errorf("%s was sent %d times", key, times)
		}
	}
}

// countIncidents counts how often each incident was opened and resolved. The released manager may supersede a Cleared
// notification, which results in a second one.
func countIncidents(t *testing.T, pager *deliverytest.Endpoint) (opened, resolved map[string]int) {
	t.Helper()
	opened, resolved = map[string]int{}, map[string]int{}
	for _, call := range pager.Calls() {
		var event struct {
			Action string `json:"event_action"`
			Key    string `json:"dedup_key"`
		}
		if err := json.Unmarshal(call.Body, &event); err != nil {
			t.Fatal(err)
		}
		switch event.Action {
		case "trigger":
			opened[event.Key]++
		case "resolve":
			resolved[event.Key]++
		}
	}
	return opened, resolved
}
