// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/e2e/ledger"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// provider is the name of each world's only provider.
const provider = "ops"

// On a busy machine the API server stalls for seconds, and a request is repeated if its claim cannot be renewed.
var (
	// withShortLease is for tests that wait for a takeover, and allow repeated requests.
	withShortLease = wrappers.LeaseDuration(framework.MinLease)
	// withMediumLease outlasts a short stall.
	withMediumLease = wrappers.LeaseDuration(20 * time.Second)
	// withLongLease is for tests that allow no repeated request.
	withLongLease = wrappers.LeaseDuration(2 * time.Minute)
)

// world is a test namespace with one provider, whose endpoint deduplicates by idempotency key.
type world struct {
	*framework.Env
	endpoint *endpoint
	began    time.Time

	mu    sync.Mutex
	items []string
}

// newWorld deploys the given number of manager replicas and creates a world whose receiver responds after delay.
func newWorld(t *testing.T, replicas int, delay time.Duration, options ...wrappers.ProviderChange) *world {
	t.Helper()
	deployManager(t, replicas)
	return newWorldWithoutDeploy(t, delay, options...)
}

// newWorldWithoutDeploy creates a world for the managers that are already installed.
func newWorldWithoutDeploy(t *testing.T, delay time.Duration, options ...wrappers.ProviderChange) *world {
	t.Helper()
	history, err := recorder()
	if err != nil {
		t.Fatal(err)
	}
	w := &world{Env: framework.In(t, cluster.config), began: time.Now()}
	t.Cleanup(func() {
		if t.Failed() {
			w.dumpManagerLogs()
		}
		history.Forget(w.Namespace)
		ctx, stop := framework.CleanupContext()
		defer stop()
		ns := &corev1.Namespace{Name: w.Namespace}
		if err := w.Client.Delete(ctx, ns); err != nil && !apierrors.IsNotFound(err) {
			t.Error("deleting the test's namespace:", err)
		}
	})
	w.createProvider(delay, options...)
	// A newly installed manager may have to wait for the leader Lease to expire: the previous leader could not release it if
	// its RBAC was removed before it exited.
	w.Item("first")
	w.EventuallyItem("first", "a leader is elected", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Phase == v1alpha1.PhaseOverdue
	})
	w.began = time.Now()
	return w
}

// createProvider creates the world's provider and its receiver endpoint.
func (w *world) createProvider(delay time.Duration, options ...wrappers.ProviderChange) {
	w.T.Helper()
	w.endpoint = openEndpoint(w.Env, w.Namespace, deliverytest.IETF, delay)
	p := w.NewProvider(provider, append([]wrappers.ProviderChange{withMediumLease, wrappers.KeyedIdempotency(v1alpha1.DialectIETF)}, options...)...)
	p.Spec.Webhook.URL = w.endpoint.url()
	w.Create(p)
}

// dumpManagerLogs logs the last lines of every manager's log.
func (w *world) dumpManagerLogs() {
	ctx, stop := framework.CleanupContext()
	defer stop()
	pods, err := cluster.kube.CoreV1().Pods(system).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		w.T.Log("listing the manager's pods:", err)
		return
	}
	lines := int64(40)
	for i := range pods.Items {
		name := pods.Items[i].Name
		log, err := cluster.kube.CoreV1().Pods(system).GetLogs(name, &corev1.PodLogOptions{TailLines: &lines}).DoRaw(ctx)
		w.T.Logf("--- log of %s (%v)\n%s", name, err, log)
	}
}

// createItems concurrently creates n items with the same due time.
func (w *world) createItems(n int, due time.Time) {
	w.T.Helper()
	names := make(chan string, n)
	for i := range n {
		names <- fmt.Sprintf("item-%d", i)
	}
	close(names)
	var workers sync.WaitGroup
	for range 8 {
		workers.Go(func() {
			for name := range names {
				w.createItem(name, due)
			}
		})
	}
	workers.Wait()
}

// createItem creates an item, retrying while the API server is unavailable.
func (w *world) createItem(name string, due time.Time) {
	item := w.NewItem(name, wrappers.Notify(provider), wrappers.Due(due))
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for {
		err := w.Client.Create(w.T.Context(), item.DeepCopy())
		if err == nil || apierrors.IsAlreadyExists(err) {
			break
		}
		select {
		case <-tick.C:
		case <-w.T.Context().Done():
			return // The test has already failed.
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.items = append(w.items, name)
}

// startLoad creates rate items per second, each due a second later, until stop is called or the test ends.
func (w *world) startLoad(rate int) (stop func()) {
	end := make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		tick := time.NewTicker(time.Second / time.Duration(rate))
		defer tick.Stop()
		for n := 0; ; n++ {
			select {
			case <-tick.C:
				wg.Go(func() { w.createItem(fmt.Sprintf("load-%d", n), time.Now().Add(time.Second)) })
			case <-end:
				return
			}
		}
	})
	stop = sync.OnceFunc(func() {
		close(end)
		wg.Wait()
	})
	w.T.Cleanup(stop)
	return stop
}

// finish waits until all notifications are sent and reported, checks the invariants, and adds the scenario to the results
// table.
func (w *world) finish(scenario string) result {
	w.T.Helper()
	r := result{scenario: scenario, items: len(w.items), causes: invariants.Causes{}}
	for _, what := range w.AwaitAllSent(w.items, 2*framework.Later) {
		r.lost++
		w.T.Errorf("lost: %s", what)
	}
	got := w.endpoint.ledger()
	r.calls = len(got.Calls)
	for n := range maps.Values(got.Effects) {
		r.effects += n
	}
	if r.effects != r.items {
		w.T.Errorf("%d items had %d effects", r.items, r.effects)
	}
	for _, repeat := range invariants.Repeats(got.Calls, cluster.fleet.caller, cluster.fleet.history()) {
		if repeat.Cause != "" {
			r.causes[repeat.Cause]++
			continue
		}
		r.unexplained++
		w.T.Errorf("a request was repeated without a known cause:%s", formatCalls(repeat.Before, repeat.Call))
	}
	w.checkInvariants(got)
	for _, crash := range cluster.fleet.unexplainedCrashes() {
		w.T.Errorf("a manager crashed without an injected fault: %s", crash)
	}
	r.pause, r.took = w.longestDelay(got.Calls), time.Since(w.began)
	results.add(r)
	w.T.Logf("%+v", r)
	return r
}

// checkInvariants checks all protocol invariants against the recorded history.
func (w *world) checkInvariants(got ledger.Ledger) {
	w.T.Helper()
	history, err := recorder()
	if err != nil {
		w.T.Fatal(err)
	}
	violations, err := history.Check(w.Within(framework.Later), invariants.World{
		Namespace: w.Namespace, Calls: got.Calls, Effects: got.Effects, Holder: cluster.fleet.holder, Keys: linkKeys,
	})
	if err != nil {
		w.T.Errorf("checking the invariants: %v", err)
	}
	for _, line := range violations {
		w.T.Error(line)
	}
}

// longestDelay returns the longest time between an item becoming due and its first request.
func (w *world) longestDelay(calls []deliverytest.Call) (longest time.Duration) {
	due, slowest := map[string]time.Time{}, ""
	for _, item := range w.Items() {
		due[string(item.UID)] = slices.MaxFunc([]time.Time{item.Spec.DueTime.Time, item.CreationTimestamp.Time}, time.Time.Compare)
	}
	for _, call := range calls {
		if call.NthForKey != 1 {
			continue
		}
		uid := strings.Split(call.Key, ":")[1]
		if late := call.Time.Sub(due[uid]); late > longest {
			longest, slowest = late, uid
		}
	}
	w.logTimeline(slowest)
	return longest
}

// logTimeline logs the time of each step of an item's notification and the outcome of each attempt.
func (w *world) logTimeline(uid string) {
	for _, ob := range w.Outboxes() {
		if string(ob.Spec.WorkItemRef.UID) != uid {
			continue
		}
		item, lease := w.GetItem(ob.Spec.WorkItemRef.Name), w.GetLease(ob.Name)
		w.T.Logf("slowest item: created %s, due %s, overdue %s, outbox %s, Lease %s, taken over %d times, sent %s",
			item.CreationTimestamp.Format(time.TimeOnly), item.Spec.DueTime.Format(time.TimeOnly), item.Status.TransitionTime.Format(time.TimeOnly),
			ob.CreationTimestamp.Format(time.TimeOnly), lease.CreationTimestamp.Format(time.TimeOnly), *lease.Spec.LeaseTransitions,
			ob.Status.SentTime)
		for _, a := range ob.Status.History {
			w.T.Logf("  attempt %d by %s from %s until %s: %s %s %s", a.Number, a.Holder, a.StartTime, a.FinishTime, a.Outcome, a.Reason, a.Message)
		}
	}
}

func formatCalls(calls ...deliverytest.Call) string {
	var out strings.Builder
	for _, c := range calls {
		fmt.Fprintf(&out, "\n  %s key=%s by=%s status=%d gone=%t replayed=%t until %s", c.Time.Format(time.StampMilli), c.Key,
			cluster.fleet.caller(c), c.Status, c.ClientGone, c.Replayed, c.EndTime.Format(time.StampMilli))
	}
	return out.String()
}
