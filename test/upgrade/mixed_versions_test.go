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
// update, while items become overdue. Each provider must be notified once per item, even if both reconcile every item
// because leader election is off. With it, the managers must not keep overwriting each other.
func TestRunsAlongsideThePreviousRelease(t *testing.T) {
	t.Parallel()
	for name, hasElection := range map[string]bool{"with leader election": true, "without": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			checkRunsAlongside(t, hasElection)
		})
	}
}

func electionFlags(env *framework.Env) []string {
	return []string{"--leader-elect", "--leader-election-namespace=" + env.Namespace}
}

func checkRunsAlongside(t *testing.T, hasElection bool) {
	t.Helper()
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	accepting := env.Provider("accepting", nil, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	plain := env.Provider("plain", nil)
	// This provider is paused for maxBackoff, which is longer than the test.
	env.Provider("forbidden", deliverytest.AlwaysStatus(http.StatusForbidden), wrappers.Retry(time.Hour, 100*time.Millisecond, time.Hour))
	env.Provider("busy", deliverytest.Sequence(deliverytest.Unavailable(), deliverytest.Response{}))
	env.Provider("suspended", nil, wrappers.Suspended)
	var flags []string
	if hasElection {
		flags = electionFlags(env)
	}
	old := env.Proxy("released")
	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old, Flags: flags})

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
	env.StartProcessWith(launch.Options{Name: "current", Proxy: current, Flags: flags})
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

	if hasElection {
		checkNoSpuriousWrites(t, env, old, current)
	} else {
		checkOnlyItemsAreRewritten(t, env, old, current)
	}
}

// checkOnlyItemsAreRewritten is checkNoSpuriousWrites for managers without leader election. The two versions disagree about
// the conditions of some items, but every replica writes outboxes and providers.
func checkOnlyItemsAreRewritten(t *testing.T, env *framework.Env, old, current *launch.Proxy) {
	t.Helper()
	checkWritesExcept(t, env, old, current, "workitems/status")
}

// checkNoSpuriousWrites detects managers with leader election that keep overwriting each other.
func checkNoSpuriousWrites(t *testing.T, env *framework.Env, old, current *launch.Proxy) {
	t.Helper()
	checkWritesExcept(t, env, old, current, "leases") // The leader renews its Lease.
}

// checkWritesExcept processes one more item, and expects almost no unrelated writes to other resources in the meantime.
func checkWritesExcept(t *testing.T, env *framework.Env, old, current *launch.Proxy, resources ...string) {
	t.Helper()
	marks := map[*launch.Proxy]int{old: old.Wire.Mark(), current: current.Wire.Mark()}
	env.Item("one-more", wrappers.Notify("accepting"), wrappers.DueIn(2*time.Second))
	env.AwaitReported("one-more", v1alpha1.NotificationSent, 1)
	var writes []string
	for proxy, mark := range marks {
		for _, r := range proxy.Wire.Since(mark, wire.AnyWrite) {
			// A manager checks its own permissions in the background. Such reviews store nothing.
			isReview := strings.HasPrefix(r.Resource, "selfsubject")
			if !strings.Contains(r.Name, "one-more") && !isReview && !slices.Contains(resources, r.Resource) {
				writes = append(writes, r.String())
			}
		}
	}
	const maxLateWrites = 4 // Delayed status updates for the provider that returns 403.
	if len(writes) > maxLateWrites {
		t.Errorf("the two managers made %d unexpected writes:\n%s", len(writes), strings.Join(writes, "\n"))
	}
}

// countIncidents counts how often each incident was opened and resolved.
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
