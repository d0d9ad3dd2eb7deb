// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// rejectWithRetryAfter returns a rejection with a Retry-After.
func rejectWithRetryAfter(status int, after time.Duration) outcome.Result {
	res := httpcall.FromStatus(status)
	res.Class, res.RetryAfter = outcome.Rejected, after
	return res
}

// listEnqueued returns the names of the outboxes that were enqueued so far.
func (b *fixture) listEnqueued() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.enqueued)
}

func (b *fixture) mustStart(p *Slot) {
	b.t.Helper()
	if !p.Wait(b.t.Context()) {
		b.t.Fatal("Wait returned false, want the request to start")
	}
}

// The order is by urgency, then notifications that were not rejected before, then by age.
func TestQueueOrder(t *testing.T) {
	t.Parallel()
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	b := newFixture(t)
	provider := wrappers.MakeProvider("hook", "ops").Obj()
	slot := b.mustAcquire(provider, "a", 1)
	for _, c := range []Candidate{
		{Key: newKey("new"), Since: noon.Add(time.Second)},
		{Key: newKey("old"), Since: noon},
		{Key: newKey("rejected"), Since: noon.Add(-time.Hour), GoesLast: true},
		{Key: newKey("critical"), Since: noon.Add(time.Hour), Urgency: kube.QueuePriority(v1alpha1.PriorityCritical)},
		{Key: newKey("also old"), Since: noon},
	} {
		if p, _ := b.Acquire(provider, c, 1, time.Time{}); p != nil {
			t.Fatal("acquired a second slot")
		}
	}
	slot.Release(accepted)
	// A new arrival does not overtake queued outboxes that sort before it.
	if p, _ := b.Acquire(provider, Candidate{Key: newKey("latest"), Since: noon.Add(time.Minute)}, 1, time.Time{}); p != nil {
		t.Error("the newest outbox overtook the queue")
	}
	for _, name := range []string{"critical", "old", "also old", "new", "latest"} {
		b.EndReconcile(newKey(name))
	}
	if want := []string{"critical", "old", "also old", "new", "latest", "rejected"}; !slices.Equal(b.listEnqueued()[:6], want) {
		t.Errorf("enqueued %v, want %v", b.listEnqueued(), want)
	}
}

// After a 429, one request probes when Retry-After has passed, and later requests are spaced. A request that was being
// prepared when the 429 arrived is not sent.
func TestRequestsAreProbedAndSpacedAfter429(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newFixture(t)
		provider := wrappers.MakeProvider("hook", "ops").Obj()
		var slots []*Slot
		for n := range 7 {
			slots = append(slots, b.mustAcquire(provider, fmt.Sprint("early ", n), 16))
		}
		for _, p := range slots[:6] {
			b.mustStart(p)
		}
		for _, p := range slots[:5] {
			p.Release(accepted)
		}
		slots[5].Release(rejectWithRetryAfter(429, time.Second))
		if slots[6].Wait(t.Context()) {
			t.Error("a request started right after a 429")
		}
		slots[6].Cancel()
		for n := range 20 {
			b.mustWait(provider, fmt.Sprintf("late %02d", n), 16)
		}
		throttledAt := time.Now()
		time.Sleep(time.Second - time.Millisecond)
		synctest.Wait()
		if got := b.listEnqueued(); len(got) > 0 {
			t.Fatalf("%v were enqueued before Retry-After had passed", got)
		}
		time.Sleep(time.Millisecond)
		synctest.Wait()
		if got := b.listEnqueued(); !slices.Equal(got, []string{"late 00"}) {
			t.Fatalf("enqueued %v, want a single probe", got)
		}
		probe := b.mustAcquire(provider, "late 00", 16)
		b.mustWait(provider, "other", 16)
		b.mustStart(probe)
		probe.Release(accepted)
		var started []time.Duration
		for n := 1; len(started) < 10; n++ {
			synctest.Wait()
			for len(b.listEnqueued()) <= n {
				time.Sleep(time.Millisecond)
				synctest.Wait()
			}
			p := b.mustAcquire(provider, b.listEnqueued()[n], 16)
			b.mustStart(p)
			started = append(started, time.Since(throttledAt))
			p.Release(accepted)
		}
		for n := 1; n < len(started); n++ {
			if gap := started[n] - started[n-1]; gap < 150*time.Millisecond || gap > 250*time.Millisecond {
				t.Errorf("request %d started %s after the previous one, want about five a second", n, gap)
			}
		}
	})
}

// A request that is prepared early waits for its scheduled time, unless the process shuts down.
func TestWaitBlocksUntilTheScheduledTime(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newFixture(t)
		provider := wrappers.MakeProvider("hook", "ops").Obj()
		first := b.mustAcquire(provider, "a", 16)
		b.mustStart(first)
		first.Release(rejectWithRetryAfter(429, 10*time.Second))
		time.Sleep(10 * time.Second)
		probe := b.mustAcquire(provider, "a", 16)
		b.mustStart(probe)
		probe.Release(accepted)
		until := func(name string) *Slot {
			for b.mustWait(provider, name, 16); !slices.Contains(b.listEnqueued(), name); synctest.Wait() {
				time.Sleep(time.Millisecond)
			}
			return b.mustAcquire(provider, name, 16)
		}
		early, enqueued := until("b"), time.Now()
		b.mustStart(early)
		if waited := time.Since(enqueued); waited < minLead-10*time.Millisecond || waited > minLead {
			t.Errorf("a request that was prepared early started after %s, want %s", waited, minLead)
		}
		early.Release(accepted)
		ctx, stop := context.WithCancel(t.Context())
		stop()
		next := until("c")
		if next.Wait(ctx) {
			t.Error("a request started early during shutdown")
		}
		next.Cancel()
	})
}

// A configuration change ends the wait for Retry-After, and a new spec also drops the adaptive limit.
func TestConfigurationChangeLiftsTheAdaptiveLimit(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newFixture(t)
		provider := wrappers.MakeProvider("hook", "ops")
		p := b.mustAcquire(provider.Obj(), "a", 16)
		b.mustStart(p)
		p.Release(rejectWithRetryAfter(429, 5*time.Minute))
		b.mustWait(provider.Obj(), "b", 16)
		changed := provider.Obj()
		changed.Status.Correction = &v1alpha1.ProviderCorrection{Time: &metav1.Time{Time: time.Now()}}
		probe := b.mustAcquire(changed, "b", 16)
		b.mustWait(changed, "c", 16)
		probe.Cancel()
		other := provider.Generation(2).Obj()
		b.mustAcquire(other, "b", 16)
		b.mustAcquire(other, "c", 16)
	})
}

// The status stores pauses in whole seconds. The replica that received the 429 ends the pause exactly, and a replica
// that reads it from the status starts its adaptive limit.
func TestObservePause(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newFixture(t)
		provider := wrappers.MakeProvider("hook", "ops").Obj()
		p := b.mustAcquire(provider, "a", 16)
		b.mustStart(p)
		p.Release(rejectWithRetryAfter(429, time.Second))
		pause := &v1alpha1.ProviderPause{Reason: outcome.ReasonRateLimited, Until: &metav1.Time{Time: time.Now().Add(1900 * time.Millisecond)}}
		if b.ObservePause(provider, pause) != pause {
			t.Error("the pause ended immediately")
		}
		time.Sleep(time.Second)
		if b.ObservePause(provider, pause) != nil {
			t.Error("a one-second pause has not ended after one second")
		}
		longer := pause.DeepCopy()
		longer.Until.Time = longer.Until.Add(time.Second)
		if b.ObservePause(provider, longer) != longer {
			t.Error("a longer pause from another replica is ignored")
		}
		if b.ObservePause(provider, nil) != nil {
			t.Error("got a pause, want nil")
		}

		other := newFixture(t)
		other.ObservePause(provider, longer)
		time.Sleep(3 * time.Second)
		other.mustAcquire(provider, "probe", 16)
		other.mustWait(provider, "b", 16)
	})
}
