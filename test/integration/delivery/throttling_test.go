// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// withPriority sets an item's priority.
func withPriority(p v1alpha1.WorkItemPriority) wrappers.ItemChange {
	return func(item *v1alpha1.WorkItem) { item.Spec.Priority = p }
}

// retryAfterResponse returns a response with a Retry-After of one second.
func retryAfterResponse(status int) deliverytest.Response {
	return deliverytest.Response{Status: status, Header: http.Header{"Retry-After": {"1"}}}
}

// limitRate accepts n requests per second and rejects the rest.
func limitRate(n int) deliverytest.Script {
	var mu sync.Mutex
	var accepted []time.Time
	return func(deliverytest.Call) deliverytest.Response {
		mu.Lock()
		defer mu.Unlock()
		now := time.Now()
		if len(accepted) >= n && now.Sub(accepted[len(accepted)-n]) < time.Second {
			return retryAfterResponse(http.StatusTooManyRequests)
		}
		accepted = append(accepted, now)
		return deliverytest.Response{}
	}
}

// acceptedItems returns the item names of the accepted requests, in order.
func (o itemsByKey) acceptedItems(calls []deliverytest.Call) []string {
	var out []string
	for _, call := range calls {
		if call.Status == http.StatusOK {
			out = append(out, o[call.Key])
		}
	}
	return out
}

// itemsByKey maps idempotency keys to item names.
type itemsByKey map[string]string

func (o itemsByKey) add(item *v1alpha1.WorkItem, provider string) {
	o[intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: provider,
	}.Key()] = item.Name
}

// The receiver accepts a fixed number of requests per second and responds to the rest with 429. Few requests are
// rejected, and critical items are not among the last to be sent.
func TestRequestRateAdaptsToARateLimitedReceiver(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	const rate, all, critical = 10, 120, 6
	provider := env.Provider("ops", limitRate(rate), wrappers.Retry(time.Hour, time.Second, time.Minute))
	env.StartManager()
	items := itemsByKey{}
	for n := range all {
		options := []wrappers.ItemChange{wrappers.Notify("ops")}
		if n >= all-critical {
			options = append(options, withPriority(v1alpha1.PriorityCritical))
		}
		items.add(env.Item(fmt.Sprintf("item-%03d", n), options...), "ops")
	}
	for n := all - critical; n < all; n++ {
		env.OutboxOf(fmt.Sprintf("item-%03d", n), "ops")
	}
	before := provider.Effects()
	for n := range all {
		env.AwaitReported(fmt.Sprintf("item-%03d", n), v1alpha1.NotificationSent, 1)
	}
	calls := provider.Calls()
	if rejected := len(calls) - all; rejected > all/5 {
		t.Errorf("%d requests were rejected and %d accepted", rejected, all)
	}
	if provider.Effects() != all {
		t.Errorf("%d effects, want %d", provider.Effects(), all)
	}
	last := 0
	for place, name := range items.acceptedItems(calls) {
		if name >= fmt.Sprintf("item-%03d", all-critical) {
			last = place
		}
	}
	took := calls[len(calls)-1].Time.Sub(calls[0].Time)
	t.Logf("%d requests in %s; %d were sent while the items were created, and the last critical one was at position %d", len(calls), took, before, last)
	// Some requests already have their slot when the dispatcher sees the last critical outbox.
	if last > before+critical+3*rate {
		t.Errorf("the last critical item was sent at position %d, but only %d were sent before it was created", last, before)
	}
}

// After a restart, the backlog is sent by priority and then by age, ahead of new notifications.
func TestBacklogIsSentFirstAfterARestart(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	firstResponse := wire.NewGate()
	t.Cleanup(firstResponse.Open)
	provider := env.Provider("ops", holdResponses(firstResponse), wrappers.MaxInFlight(1), wrappers.Suspended)
	manager := env.StartManager()
	items := itemsByKey{}
	wait := func(name string, p v1alpha1.WorkItemPriority) {
		items.add(env.Item(name, wrappers.Notify("ops"), withPriority(p)), "ops")
		env.EventuallyOutbox(env.OutboxOf(name, "ops").Name, "blocked", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
	}
	// The alphabetical order of the names differs from the expected delivery order.
	for n := range 20 {
		wait(fmt.Sprintf("z-normal-%02d", n), v1alpha1.PriorityNormal)
	}
	wait("b-low", v1alpha1.PriorityLow)
	wait("c-high", v1alpha1.PriorityHigh)
	wait("d-critical", v1alpha1.PriorityCritical)
	manager.Stop()
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.Clock.Step(time.Second) // Transition times are whole seconds, and the new notification must not tie with the backlog.
	items.add(env.Item("a-new", wrappers.Notify("ops")), "ops")

	// A free slot goes to the first outbox that asks, so only the backlog may compete for it. Otherwise a dispatcher that starts
	// slowly finds the new outbox among the others, or the provider's status enqueues them all with one priority.
	statusWrites := wire.NewGate()
	t.Cleanup(statusWrites.Open)
	holdStatusWrites := framework.OnWire(func(w *wire.Wire) {
		w.Inject(commitItem, 0, wire.HoldUntil(statusWrites))
		w.Inject(wire.Is("update", "notificationproviders/status"), 0, wire.HoldUntil(statusWrites))
	})
	var reconciled sync.Map
	env.StartManager(holdStatusWrites, recordReconciledOutboxes(env, &reconciled))
	env.AwaitCalls(provider, 1)
	// On a busy machine, a worker can stall for longer than several deliveries take.
	awaitReconciled(env, &reconciled)
	statusWrites.Open()
	env.OutboxOf("a-new", "ops")
	awaitReconciled(env, &reconciled)
	firstResponse.Open()

	for _, name := range items {
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	got := items.acceptedItems(provider.Calls())
	// Workers reconcile several outboxes concurrently, and the first of them gets the only slot.
	urgent := slices.DeleteFunc([]string{"d-critical", "c-high"}, func(name string) bool { return name == got[0] })
	if !slices.Equal(got[1:1+len(urgent)], urgent) {
		t.Errorf("high-priority items were not sent first: %v", got)
	}
	if slices.Index(got, "a-new") < len(got)-2 || slices.Index(got, "b-low") < len(got)-2 {
		t.Errorf("new and low-priority items were not sent last: %v", got)
	}
}

var outboxInLog = regexp.MustCompile(`"NotificationOutbox"=\{"name"="([^"]+)"`)

// recordReconciledOutboxes stores the name of each outbox whose reconcile has ended. A wait for a slot shows only in the log.
func recordReconciledOutboxes(env *framework.Env, names *sync.Map) framework.ManagerOption {
	record := func(_, line string) {
		env.Journal.Add("%s", line)
		hasEnded := strings.Contains(line, `"Reconcile done`) || strings.Contains(line, `"Reconcile successful`)
		if match := outboxInLog.FindStringSubmatch(line); hasEnded && match != nil {
			names.Store(match[1], true)
		}
	}
	return framework.Adjust(func(o *ctrl.Options) { o.Logger = funcr.New(record, funcr.Options{Verbosity: 5}) })
}

// awaitReconciled waits until names has every outbox.
func awaitReconciled(env *framework.Env, names *sync.Map) {
	env.T.Helper()
	env.Eventually("every outbox is reconciled", framework.Soon, func() error {
		for _, ob := range env.Outboxes() {
			if _, isReconciled := names.Load(ob.Name); !isReconciled {
				return fmt.Errorf("%s is not", ob.Name)
			}
		}
		return nil
	})
}

// The receiver rejects one notification in ten once, with Retry-After. That delays the rejected ones briefly, and the
// others not at all.
func TestSporadicRejectionDelaysOnlyItsNotification(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	const all = 60
	var mu sync.Mutex
	seen := map[string]int{}
	provider := env.Provider("ops", func(call deliverytest.Call) deliverytest.Response {
		mu.Lock()
		defer mu.Unlock()
		seen[call.Key]++
		if len(seen)%10 == 5 && seen[call.Key] == 1 {
			return retryAfterResponse(http.StatusServiceUnavailable)
		}
		return deliverytest.Response{}
	}, wrappers.Retry(time.Hour, 100*time.Millisecond, time.Minute))
	env.StartManager()
	for n := range all {
		env.Item(fmt.Sprintf("item-%02d", n), wrappers.Notify("ops"))
	}
	for n := range all {
		env.AwaitReported(fmt.Sprintf("item-%02d", n), v1alpha1.NotificationSent, 1)
	}
	wantCalls(t, provider, all+all/10, all)
	p := &v1alpha1.NotificationProvider{}
	if err := env.Client.Get(t.Context(), client.ObjectKey{Namespace: env.Namespace, Name: "ops"}, p); err != nil {
		t.Fatal(err)
	}
	if p.Status.Pause != nil {
		t.Errorf("the whole provider was paused: %+v", p.Status.Pause)
	}
	first := map[string]time.Time{}
	for _, call := range provider.Calls() {
		if at, repeated := first[call.Key]; repeated && call.Time.Sub(at) < time.Second {
			t.Errorf("retried after %s, before the Retry-After of one second", call.Time.Sub(at))
		} else if !repeated {
			first[call.Key] = call.Time
		}
	}
}
