// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// loadTest queues many notifications for one provider in a synctest bubble, and sends them to a scripted receiver as
// the dispatcher does.
type loadTest struct {
	*Limiter
	provider *v1alpha1.NotificationProvider
	// receive responds to a request.
	receive func(name string, now time.Time) outcome.Result
	// claim is the minimum time to claim an outbox; it may take up to four times as long.
	claim time.Duration

	workers chan struct{}
	mu      sync.Mutex
	random  *rand.Rand
	signals map[types.NamespacedName]chan struct{}
	// requests has the names in the order of their requests, and delivered in the order of acceptance.
	requests, delivered []string
}

func newLoadTest(claim time.Duration, receive func(string, time.Time) outcome.Result) *loadTest {
	r := &loadTest{
		provider: wrappers.MakeProvider("hook", "ops").Obj(), receive: receive, claim: claim,
		workers: make(chan struct{}, 16), random: rand.New(rand.NewPCG(1, 2)), signals: map[types.NamespacedName]chan struct{}{},
	}
	r.Limiter = NewLimiter(clock.RealClock{}, func(key types.NamespacedName) {
		select {
		case r.signals[key] <- struct{}{}:
		default:
		}
	})
	return r
}

// sleepRandomly sleeps for between d and four times d.
func (r *loadTest) sleepRandomly(d time.Duration) {
	r.mu.Lock()
	d += time.Duration(r.random.Int64N(int64(3 * d)))
	r.mu.Unlock()
	time.Sleep(d)
}

// send delivers all candidates and returns how long that took.
func (r *loadTest) send(t *testing.T, candidates []Candidate) time.Duration {
	t.Helper()
	for _, c := range candidates {
		r.signals[c.Key] = make(chan struct{}, 1)
	}
	start := time.Now()
	var all sync.WaitGroup
	for _, c := range candidates {
		all.Go(func() {
			for again, done := r.reconcile(t, c); !done; again, done = r.reconcile(t, c) {
				select {
				case <-r.signals[c.Key]:
				case <-time.After(again):
				}
			}
		})
		synctest.Wait()
	}
	all.Wait()
	return time.Since(start)
}

// reconcile simulates one reconcile of an outbox and its request.
func (r *loadTest) reconcile(t *testing.T, c Candidate) (again time.Duration, done bool) {
	t.Helper()
	r.workers <- struct{}{}
	p, wait := r.Acquire(r.provider, c, 16, time.Time{})
	if p != nil {
		r.sleepRandomly(r.claim)
	}
	r.EndReconcile(c.Key)
	<-r.workers
	if p == nil {
		return wait, false
	}
	if !p.Wait(t.Context()) {
		p.Cancel()
		return time.Millisecond, false
	}
	r.sleepRandomly(5 * time.Millisecond)
	r.mu.Lock()
	res := r.receive(c.Key.Name, time.Now())
	r.requests = append(r.requests, c.Key.Name)
	if res.Class == outcome.Accepted {
		r.delivered = append(r.delivered, c.Key.Name)
	}
	r.mu.Unlock()
	p.Release(res)
	return max(res.RetryAfter, time.Second), res.Class == outcome.Accepted
}

// perSecond returns a receiver that accepts n requests in any second and responds with 429 to the rest.
func perSecond(n int) func(string, time.Time) outcome.Result {
	var acceptedAt []time.Time
	return func(_ string, now time.Time) outcome.Result {
		if len(acceptedAt) >= n && now.Sub(acceptedAt[len(acceptedAt)-n]) < time.Second {
			return rejectWithRetryAfter(429, time.Second)
		}
		acceptedAt = append(acceptedAt, now)
		return accepted
	}
}

// backlog returns n candidates, of which every twentieth is Critical.
func backlog(n int) []Candidate {
	out := make([]Candidate, n)
	for i := range out {
		out[i] = Candidate{Key: newKey(fmt.Sprint("normal ", i)), Urgency: kube.QueuePriority(v1alpha1.PriorityNormal), Since: time.Now()}
		if i%20 == 19 {
			out[i].Key, out[i].Urgency = newKey(fmt.Sprint("critical ", i)), kube.QueuePriority(v1alpha1.PriorityCritical)
		}
	}
	return out
}

// A receiver that accepts five requests a second gets nearly that rate, few excess requests, and the Critical ones
// first. Claims that take longer than the interval between requests reduce the rate only a little.
func TestThroughputApproachesTheReceiversLimit(t *testing.T) {
	t.Parallel()
	for claim, least := range map[time.Duration]float64{5 * time.Millisecond: 0.9, 50 * time.Millisecond: 0.9, 200 * time.Millisecond: 0.8} {
		t.Run(claim.String(), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				const all, rate = 300, 5
				r := newLoadTest(claim, perSecond(rate))
				utilization := all / r.send(t, backlog(all)).Seconds() / rate
				throttled := 100 * float64(len(r.requests)-all) / float64(len(r.requests))
				last := 0
				for position, name := range r.delivered {
					if strings.HasPrefix(name, "critical") {
						last = position
					}
				}
				t.Logf("%.2f of the rate, %.1f %% throttled, the last critical one at position %d", utilization, throttled, last)
				if utilization < least || throttled > 5 || last > all/20+16 {
					t.Errorf("%.2f of the rate, %.1f %% throttled, the last critical one at position %d", utilization, throttled, last)
				}
			})
		})
	}
}

// The provider rejects each notification once with a Retry-After of one second. That must not add minutes.
func TestOneRetryAfterPerNotificationAddsLittleDelay(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const all = 50
		seen := map[string]bool{}
		r := newLoadTest(5*time.Millisecond, func(name string, _ time.Time) outcome.Result {
			if !seen[name] {
				seen[name] = true
				return rejectWithRetryAfter(503, time.Second)
			}
			return accepted
		})
		if took := r.send(t, backlog(all)); len(r.requests) != 2*all || took > 10*time.Second {
			t.Errorf("%d requests in %s", len(r.requests), took)
		}
	})
}
