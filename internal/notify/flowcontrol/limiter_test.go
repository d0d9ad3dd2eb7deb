// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var (
	accepted    = httpcall.FromStatus(204)
	serverError = httpcall.FromStatus(500)
)

// fixture is a Limiter that records which outboxes it enqueues.
type fixture struct {
	*Limiter
	t        *testing.T
	mu       sync.Mutex
	enqueued []string
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	b := &fixture{t: t}
	b.Limiter = NewLimiter(clock.RealClock{}, func(key types.NamespacedName) {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.enqueued = append(b.enqueued, key.Name)
	})
	return b
}

func newKey(name string) types.NamespacedName {
	return types.NamespacedName{Namespace: "ops", Name: name}
}

func (b *fixture) mustAcquire(provider *v1alpha1.NotificationProvider, name string, limit int) *Slot {
	b.t.Helper()
	p, wait := b.Acquire(provider, Candidate{Key: newKey(name)}, limit, time.Time{})
	if p == nil {
		b.t.Fatalf("%s got no slot and a wait of %s", name, wait)
	}
	return p
}

func (b *fixture) mustWait(provider *v1alpha1.NotificationProvider, name string, limit int) time.Duration {
	b.t.Helper()
	p, wait := b.Acquire(provider, Candidate{Key: newKey(name)}, limit, time.Time{})
	if p != nil {
		b.t.Fatalf("%s gets a slot", name)
	}
	if wait <= 0 {
		b.t.Fatalf("%s got a wait of %s, want a positive one", name, wait)
	}
	return wait
}

func TestLimiterEnforcesConcurrency(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	one, other := wrappers.MakeProvider("one", "ops").Obj(), wrappers.MakeProvider("other", "ops").Obj()
	first, second := b.mustAcquire(one, "a", 2), b.mustAcquire(one, "b", 2)
	for _, name := range []string{"c", "d", "e", "c", "f"} {
		if wait := b.mustWait(one, name, 2); wait != minPollInterval {
			t.Errorf("%s got a wait of %s, want %s", name, wait, minPollInterval)
		}
	}
	b.mustAcquire(other, "x", 1) // One provider's requests do not block another's.
	first.Release(accepted)
	if want := []string{"c", "d"}; !slices.Equal(b.enqueued, want) {
		t.Errorf("enqueued %v, want %v: the oldest, each once", b.enqueued, want)
	}
	first.Release(accepted) // A slot is released only once.
	first.Cancel()
	b.mustAcquire(one, "c", 2)
	b.mustWait(one, "d", 2)
	second.Cancel()
	if want := []string{"c", "d", "d", "e"}; !slices.Equal(b.enqueued, want) {
		t.Errorf("enqueued %v, want %v: an outbox that missed a slot keeps its position", b.enqueued, want)
	}
	b.mustAcquire(one, "d", 2)
	b.mustWait(one, "e", 2)
	b.mustWait(one, "e", 1) // A lower concurrency counts the requests that are already in flight.
}

// Other replicas send some of the queued outboxes. These do not use their offer, and must not block the next ones.
func TestUnusedOfferGoesToTheNextOutbox(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	provider := wrappers.MakeProvider("hook", "ops").Obj()
	slot := b.mustAcquire(provider, "a", 1)
	for _, name := range []string{"sent", "sent too", "c", "d"} {
		b.mustWait(provider, name, 1)
	}
	b.EndReconcile(newKey("sent")) // It has no offer yet.
	slot.Release(accepted)
	b.EndReconcile(newKey("sent"))
	b.EndReconcile(newKey("sent too"))
	b.EndReconcile(newKey("sent too"))
	if want := []string{"sent", "sent too", "c", "d"}; !slices.Equal(b.enqueued, want) {
		t.Errorf("enqueued %v, want %v", b.enqueued, want)
	}
	b.mustAcquire(provider, "c", 1)
	b.EndReconcile(newKey("c"))
}

// There is one more offer than there are slots, and outboxes are reconciled in any order. The slot is reserved for the
// first until it acquires the slot or no longer needs it.
func TestFreeSlotIsReservedForTheFirstOffer(t *testing.T) {
	t.Parallel()
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	urgent := Candidate{Key: newKey("urgent"), Urgency: 1, Since: noon.Add(time.Hour)}
	second, third := Candidate{Key: newKey("second"), Since: noon}, Candidate{Key: newKey("third"), Since: noon.Add(time.Minute)}
	for name, tc := range map[string]struct {
		first func(*fixture, *v1alpha1.NotificationProvider)
		want  []string
	}{
		"offer used": {func(b *fixture, provider *v1alpha1.NotificationProvider) {
			if p, _ := b.Acquire(provider, urgent, 1, time.Time{}); p == nil {
				b.t.Error("the first gets no slot")
			} else {
				p.Release(accepted)
			}
		}, []string{"urgent", "second", "second", "third"}},
		"offer unused": {func(b *fixture, _ *v1alpha1.NotificationProvider) {
			b.EndReconcile(urgent.Key)
		}, []string{"urgent", "second", "second"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newFixture(t)
			provider := wrappers.MakeProvider("hook", "ops").Obj()
			slot := b.mustAcquire(provider, "a", 1)
			for _, c := range []Candidate{second, urgent} {
				if p, _ := b.Acquire(provider, c, 1, time.Time{}); p != nil {
					t.Fatal("acquired a second slot")
				}
			}
			slot.Release(accepted)
			for _, c := range []Candidate{second, third} { // One has an offer too, and the other is new.
				if p, _ := b.Acquire(provider, c, 1, time.Time{}); p != nil {
					t.Fatalf("%s takes the slot of the first", c.Key.Name)
				}
			}
			tc.first(b, provider)
			if !slices.Equal(b.listEnqueued(), tc.want) {
				t.Errorf("enqueued %v, want %v", b.listEnqueued(), tc.want)
			}
			if p, _ := b.Acquire(provider, second, 1, time.Time{}); p == nil {
				t.Error("the second gets no slot after the first")
			}
		})
	}
}

// A recreated provider is a different provider. An outbox may be queued for both but is reconciled once.
func TestOfferFromARecreatedProviderIsDropped(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	old, recreated := wrappers.MakeProvider("old", "ops").Obj(), wrappers.MakeProvider("anew", "ops").Obj()
	first, second := b.mustAcquire(old, "a", 1), b.mustAcquire(recreated, "b", 1)
	b.mustWait(old, "c", 1)
	b.mustWait(recreated, "c", 1)
	second.Release(accepted)
	first.Release(accepted)
	b.EndReconcile(newKey("c"))
	if p, _ := b.Acquire(recreated, Candidate{Key: newKey("late"), Since: time.Now()}, 1, time.Time{}); p == nil {
		t.Error("a slot is still reserved for an outbox that did not use it")
	}
}

func TestLowerRankGoesFirst(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	provider := wrappers.MakeProvider("hook", "ops").Obj()
	slot := b.mustAcquire(provider, "a", 1)
	for n, rank := range []int{9, 2, 0, 1, 0} {
		if p, _ := b.Acquire(provider, Candidate{Key: newKey(fmt.Sprintf("%d of %d", n, rank)), Rank: rank}, 1, time.Time{}); p != nil {
			t.Fatal("acquired a second slot")
		}
	}
	slot.Release(accepted)
	for _, name := range []string{"2 of 0", "4 of 0", "3 of 1"} {
		b.EndReconcile(newKey(name))
	}
	if want := []string{"2 of 0", "4 of 0", "3 of 1", "1 of 2", "0 of 9"}; !slices.Equal(b.enqueued, want) {
		t.Errorf("enqueued %v, want %v", b.enqueued, want)
	}
}

// The replica that ranks first for an outbox may be gone, or unable to reach the provider.
func TestHigherRankDoesNotStarve(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	provider := wrappers.MakeProvider("hook", "ops").Obj()
	slot := b.mustAcquire(provider, "a", 1)
	left := Candidate{Key: newKey("left"), Rank: ranks}
	if s, _ := b.Acquire(provider, left, 1, time.Time{}); s != nil {
		t.Fatal("acquired a second slot")
	}
	for n := range ranks * ranks {
		b.mustWait(provider, fmt.Sprint(n, " first"), 1)
		b.mustWait(provider, fmt.Sprint(n, " second"), 1)
		slot.Release(accepted)
		slot = b.mustAcquire(provider, "a", 1)
	}
	if !slices.Contains(b.enqueued, "left") {
		t.Errorf("only %v were enqueued", b.enqueued)
	}
}

func TestPollIntervalGrowsWithTheQueue(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	provider := wrappers.MakeProvider("hook", "ops").Obj()
	b.mustAcquire(provider, "a", 1)
	wait := time.Duration(0)
	for n := range 100 * PollsPerSecond {
		wait = b.mustWait(provider, fmt.Sprint(n), 1)
	}
	if wait != 100*time.Second {
		t.Errorf("the last of %d got a wait of %s", 100*PollsPerSecond, wait)
	}
}

func TestLimiterIsSafeForConcurrentUse(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	var wg sync.WaitGroup
	for i := range 16 {
		wg.Go(func() {
			provider := wrappers.MakeProvider("hook", "ops").Generation(int64(1 + i%2)).Obj()
			for n := range 200 {
				if p, _ := b.Acquire(provider, Candidate{Key: newKey(fmt.Sprint(i))}, 3, time.Time{}); p != nil {
					p.Release([]outcome.Result{accepted, serverError}[n%2])
				}
			}
		})
	}
	wg.Wait()
	for _, pl := range b.providers {
		if pl.inFlight != 0 {
			t.Errorf("%d requests are in flight after all were released", pl.inFlight)
		}
	}
}

// The namespaces that share a provider take turns, regardless of urgency. Within a namespace, the most urgent outbox
// goes first.
func TestNamespacesTakeTurns(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	provider := wrappers.MakeProvider("pager", "platform").Obj()
	from := func(namespace, name string, urgency int) Candidate {
		return Candidate{Key: types.NamespacedName{Namespace: namespace, Name: name}, Namespace: namespace, Urgency: urgency}
	}
	busy, _ := b.Acquire(provider, from("loud", "first", 9), 1, time.Time{})
	if busy == nil {
		t.Fatal("a free provider has no slot")
	}
	waiting := []Candidate{
		from("loud", "loud-1", 9), from("loud", "loud-2", 9), from("loud", "loud-3", 9),
		from("calm", "calm-2", 1), from("calm", "calm-1", 5), from("quiet", "quiet-1", 0),
	}
	for _, c := range waiting {
		if s, _ := b.Acquire(provider, c, 1, time.Time{}); s != nil {
			t.Fatalf("%s got a slot that is in use", c.Key)
		}
	}
	pl := b.providers[provider.UID]
	var order []string
	for _, c := range pl.queue.pop(len(waiting)) {
		order = append(order, c.Key.Name)
	}
	if want := []string{"calm-1", "quiet-1", "loud-1", "calm-2", "loud-2", "loud-3"}; !slices.Equal(order, want) {
		t.Errorf("the order is %v, want %v", order, want)
	}
	busy.Cancel()
	// A namespace with a backlog does not take a slot that was offered to another namespace.
	last, _ := b.Acquire(provider, from("loud", "loud-4", 9), 1, time.Time{})
	for _, c := range []Candidate{from("loud", "loud-5", 9), from("calm", "calm-3", 0)} {
		_, _ = b.Acquire(provider, c, 1, time.Time{})
	}
	last.Cancel()
	if s, _ := b.Acquire(provider, from("loud", "loud-5", 9), 1, time.Time{}); s != nil {
		t.Error("a namespace has two turns in a row while another one waits")
	}
	if s, _ := b.Acquire(provider, from("calm", "calm-3", 0), 1, time.Time{}); s == nil {
		t.Error("a namespace does not have its turn")
	}
}

// Slots rotate through all namespaces, although there are more offers than slots.
func TestNoNamespaceStarves(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	var enqueued []types.NamespacedName
	b.enqueue = func(key types.NamespacedName) { enqueued = append(enqueued, key) }
	provider := wrappers.MakeProvider("pager", "platform").Obj()
	requests := map[string]int{}
	var busy *Slot
	reconcile := func(key types.NamespacedName) {
		if s, _ := b.Acquire(provider, Candidate{Key: key, Namespace: key.Namespace}, 1, time.Time{}); s != nil {
			busy = s
			requests[key.Namespace]++
		}
		b.EndReconcile(key)
	}
	const rounds, namespaces = 40, 4
	for i := range rounds {
		for n := range namespaces {
			reconcile(types.NamespacedName{Namespace: fmt.Sprint("team-", n), Name: fmt.Sprint("item-", i)})
		}
	}
	for range rounds {
		busy.Cancel()
		for len(enqueued) > 0 {
			key := enqueued[0]
			enqueued = enqueued[1:]
			reconcile(key)
		}
	}
	for n := range namespaces {
		if name := fmt.Sprint("team-", n); requests[name] < rounds/namespaces-1 {
			t.Errorf("%s had %d of %d requests: %v", name, requests[name], rounds, requests)
		}
	}
}

// While a provider is paused, an outbox waits outside the queue, and the queue keeps its members.
func TestPausedProviderNeitherFillsNorDrainsTheQueue(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newFixture(t)
		provider := wrappers.MakeProvider("hook", "ops").Obj()
		last := b.mustAcquire(provider, "a", 1)
		for _, name := range []string{"b", "c", "d", "e"} {
			b.mustWait(provider, name, 1)
		}
		last.Release(serverError)
		notBefore := time.Now().Add(15 * time.Second)
		for _, name := range []string{"b", "c", "new"} {
			if s, wait := b.Acquire(provider, Candidate{Key: newKey(name)}, 1, notBefore); s != nil || wait != 15*time.Second {
				t.Errorf("%s: got slot %t and a wait of %s, want a wait of 15s", name, s != nil, wait)
			}
			b.EndReconcile(newKey(name))
		}
		if queued := b.providers[provider.UID].queue.len(); queued != 2 || !slices.Equal(b.listEnqueued(), []string{"b", "c"}) {
			t.Errorf("%d are queued and %v were enqueued, want 2 and [b c]", queued, b.listEnqueued())
		}
		time.Sleep(15 * time.Second)
		if s, _ := b.Acquire(provider, Candidate{Key: newKey("d")}, 1, notBefore); s == nil {
			t.Error("no slot after the pause")
		}
	})
}

func TestSpecChangeKeepsCountingRequestsInFlight(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	provider := wrappers.MakeProvider("hook", "ops")
	old := b.mustAcquire(provider.Obj(), "old", 1)
	changed := provider.Generation(2).Obj()
	b.mustWait(changed, "new", 1)
	old.Release(serverError)
	b.mustAcquire(changed, "new", 1)
}

func TestQueuedOutboxMovesWhenItsUrgencyChanges(t *testing.T) {
	t.Parallel()
	b, provider := newFixture(t), wrappers.MakeProvider("hook", "ops").Obj()
	slot := b.mustAcquire(provider, "running", 1)
	for _, name := range []string{"lowered", "unchanged", "raised"} {
		b.mustWait(provider, name, 1)
	}
	b.Acquire(provider, Candidate{Key: newKey("raised"), Urgency: 1}, 1, time.Time{})
	b.Acquire(provider, Candidate{Key: newKey("lowered"), Urgency: -1}, 1, time.Time{})
	slot.Release(accepted)
	if want := []string{"raised", "unchanged"}; !slices.Equal(b.enqueued, want) {
		t.Errorf("enqueued %v, want %v", b.enqueued, want)
	}
}

// Otherwise a paused outbox would get the same offer again and again.
func TestPausedOutboxLeavesTheQueueWithItsOffer(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	provider := wrappers.MakeProvider("hook", "ops").Obj()
	slot := b.mustAcquire(provider, "a", 1)
	paused := Candidate{Key: newKey("paused"), Urgency: 1}
	b.Queue(provider, paused)
	slot.Cancel()
	b.Queue(provider, paused)
	b.EndReconcile(paused.Key)
	if want := []string{"paused"}; !slices.Equal(b.enqueued, want) {
		t.Errorf("enqueued %v, want %v", b.enqueued, want)
	}
	b.mustAcquire(provider, "b", 1)
}

func TestOutboxesTakeTurnsOnlyWhileProbing(t *testing.T) {
	t.Parallel()
	attempted := time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC)
	for order, want := range map[Order][]string{
		InTurns: {"new-high", "new-low"}, SparingUrgent: {"new-low", "new-high"}, ByUrgency: {"critical", "new-high"},
	} {
		b := newFixture(t)
		provider := wrappers.MakeProvider("one", "ops").Obj()
		probe := b.mustAcquire(provider, "probe", 1)
		b.Queue(provider, Candidate{Key: newKey("critical"), Urgency: 3, LastAttempt: attempted.Add(time.Minute)})
		b.SetOrder(provider, InTurns)
		b.Queue(provider, Candidate{Key: newKey("low"), LastAttempt: attempted})
		b.Queue(provider, Candidate{Key: newKey("new-low")})
		b.Queue(provider, Candidate{Key: newKey("new-high"), Urgency: 2})
		b.SetOrder(provider, order)
		probe.Cancel()
		if !slices.Equal(b.enqueued, want) {
			t.Errorf("order %d: got offers to %v, want %v", order, b.enqueued, want)
		}
	}
}
