// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ratelimit_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// limiter is a simulated receiver's rate or concurrency limit.
type limiter interface {
	take(now time.Time) bool
	done()
}

// fixedWindow accepts n requests in each second of its clock.
type fixedWindow struct {
	n, accepted int
	second      int64
}

func (f *fixedWindow) take(now time.Time) bool {
	if now.Unix() != f.second {
		f.second, f.accepted = now.Unix(), 0
	}
	f.accepted++
	return f.accepted <= f.n
}

func (f *fixedWindow) done() {}

// slidingWindow accepts n requests in any second.
type slidingWindow struct {
	n        int
	accepted []time.Time
}

func (s *slidingWindow) take(now time.Time) bool {
	for len(s.accepted) > 0 && now.Sub(s.accepted[0]) >= time.Second {
		s.accepted = s.accepted[1:]
	}
	if len(s.accepted) == s.n {
		return false
	}
	s.accepted = append(s.accepted, now)
	return true
}

func (s *slidingWindow) done() {}

// tokenBucket accepts one request per token. It gains rate tokens a second and holds up to burst.
type tokenBucket struct {
	rate, burst, tokens float64
	last                time.Time
}

func (b *tokenBucket) take(now time.Time) bool {
	b.tokens = min(b.burst, b.tokens+now.Sub(b.last).Seconds()*b.rate)
	b.last = now
	if b.tokens < 1 {
		return false
	}
	b.tokens--
	return true
}

func (b *tokenBucket) done() {}

// concurrencyLimit handles n requests concurrently.
type concurrencyLimit struct{ n, busy int }

func (a *concurrencyLimit) take(time.Time) bool {
	if a.busy == a.n {
		return false
	}
	a.busy++
	return true
}

func (a *concurrencyLimit) done() { a.busy-- }

// request is one simulated request.
type request struct {
	by                        *sender
	start, arrives, responded time.Time
	arrived, accepted         bool
}

// sender is a replica that obeys an Adaptive.
type sender struct {
	ratelimit.Adaptive
	inFlight int
	probe    *request
}

func (s *sender) canSend(now time.Time) bool {
	return s.inFlight < 16 && !now.Before(s.Next()) && (!s.IsProbing() || s.probe == nil)
}

// world is a simulated receiver with the replicas that send to it.
type world struct {
	limiter
	senders           []*sender
	latency, work     time.Duration
	requests          []*request
	waiting, accepted int
	throttled         int
	// maxInFlight is the highest number of concurrent requests.
	maxInFlight int
}

// run sends n notifications and returns how long that took. They become due at 100 a second.
func (w *world) run(n int, seed uint64) time.Duration {
	random := rand.New(rand.NewPCG(seed, 1))
	start := time.Unix(1000, random.Int64N(int64(time.Second)))
	due := 0
	for now := start; ; now = now.Add(time.Millisecond) {
		for ; due < min(n, int(now.Sub(start)/(10*time.Millisecond))+1); due++ {
			w.waiting++
		}
		for i := range w.senders {
			s := w.senders[(i+int(now.UnixMilli()))%len(w.senders)]
			for w.waiting > 0 && s.canSend(now) {
				w.send(s, now, time.Duration(random.Int64N(int64(10*time.Millisecond))))
			}
		}
		w.tick(now)
		if w.accepted == n {
			return now.Sub(start)
		}
	}
}

func (w *world) send(s *sender, now time.Time, late time.Duration) {
	f := &request{by: s, start: now, arrives: now.Add(w.latency/2 + late)}
	w.requests = append(w.requests, f)
	w.waiting--
	s.inFlight++
	w.maxInFlight = max(w.maxInFlight, len(w.requests))
	if s.IsProbing() {
		s.probe = f
	}
	s.RecordStart(now)
}

// tick delivers the requests and responses that are due.
func (w *world) tick(now time.Time) {
	var left []*request
	for _, f := range w.requests {
		if !f.arrived && !now.Before(f.arrives) {
			f.arrived, f.accepted = true, w.take(now)
			f.responded = now.Add(w.latency / 2)
			if f.accepted {
				f.responded = f.responded.Add(w.work)
			}
		}
		if !f.arrived || now.Before(f.responded) {
			left = append(left, f)
			continue
		}
		w.end(f, now)
	}
	w.requests = left
}

func (w *world) end(f *request, now time.Time) {
	f.by.inFlight--
	if f.by.probe == f {
		f.by.probe = nil
	}
	if f.accepted {
		w.done()
		w.accepted++
		f.by.RecordResponse(f.start, now, true)
		return
	}
	w.throttled++
	w.waiting++
	f.by.RecordThrottle(f.start, now, time.Second)
	for _, s := range w.senders {
		s.RecordPeerThrottle(now, now.Add(time.Second))
	}
}

// With any limiting algorithm, the receiver's capacity is used and few requests are throttled.
func TestAdaptiveFollowsTheReceiversRate(t *testing.T) {
	t.Parallel()
	window := func(n int) limiter { return &fixedWindow{n: n} }
	sliding := func(n int) limiter { return &slidingWindow{n: n} }
	bucket := func(n int) limiter { return &tokenBucket{rate: float64(n), burst: float64(n)} }
	for _, tc := range []struct {
		name             string
		limiter          func(int) limiter
		rate, n          int
		latency          time.Duration
		senders          int
		least, throttled float64
	}{
		{"window", window, 5, 300, 20 * time.Millisecond, 1, 0.9, 0.05},
		{"window", window, 5, 3000, 200 * time.Millisecond, 1, 0.9, 0.05},
		{"window", window, 50, 3000, 20 * time.Millisecond, 1, 0.88, 0.05},
		{"sliding", sliding, 5, 300, 20 * time.Millisecond, 1, 0.9, 0.05},
		{"sliding", sliding, 5, 3000, 200 * time.Millisecond, 1, 0.9, 0.05},
		{"sliding", sliding, 50, 3000, 20 * time.Millisecond, 1, 0.9, 0.05},
		{"bucket", bucket, 5, 300, 20 * time.Millisecond, 1, 0.9, 0.05},
		{"bucket", bucket, 5, 3000, 200 * time.Millisecond, 1, 0.9, 0.05},
		{"bucket", bucket, 50, 3000, 20 * time.Millisecond, 1, 0.9, 0.05},
		{"window", window, 5, 3000, 20 * time.Millisecond, 2, 0.9, 0.05},
		{"window", window, 50, 3000, 20 * time.Millisecond, 2, 0.85, 0.05},
		{"sliding", sliding, 5, 3000, 20 * time.Millisecond, 2, 0.9, 0.05},
		{"bucket", bucket, 50, 3000, 20 * time.Millisecond, 2, 0.9, 0.05},
	} {
		t.Run(fmt.Sprintf("%s of %d a second, %d by %d, %s", tc.name, tc.rate, tc.n, tc.senders, tc.latency), func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(2) {
				w := &world{limiter: tc.limiter(tc.rate), latency: tc.latency, work: 5 * time.Millisecond}
				for range tc.senders {
					w.senders = append(w.senders, &sender{})
				}
				took := w.run(tc.n, seed)
				utilization := float64(tc.n) / took.Seconds() / float64(tc.rate)
				throttled := float64(w.throttled) / float64(w.throttled+tc.n)
				t.Logf("%.2f of the rate, %.1f %% throttled", utilization, 100*throttled)
				if utilization < tc.least || throttled > tc.throttled {
					t.Errorf("%.2f of the receiver's rate, with %.1f %% throttled", utilization, 100*throttled)
				}
			}
		})
	}
}

// A concurrency limit is not a rate limit, but Adaptive also finds it by trial.
func TestAdaptiveFindsAConcurrencyLimit(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		n, concurrencyLimit, rate int
		work                      time.Duration
		least                     float64
	}{{3000, 2, 5, 380 * time.Millisecond, 0.75}, {6000, 5, 41, 100 * time.Millisecond, 0.7}} {
		t.Run(fmt.Sprintf("%d for %s", tc.concurrencyLimit, tc.work), func(t *testing.T) {
			t.Parallel()
			w := &world{limiter: &concurrencyLimit{n: tc.concurrencyLimit}, latency: 20 * time.Millisecond, work: tc.work, senders: []*sender{{}}}
			took := w.run(tc.n, 1)
			utilization, throttled := float64(tc.n)/took.Seconds()/float64(tc.rate), float64(w.throttled)/float64(w.throttled+tc.n)
			t.Logf("%.2f of the rate, %.1f %% throttled", utilization, 100*throttled)
			if utilization < tc.least || throttled > 0.05 {
				t.Errorf("%.2f of the receiver's rate, with %.1f %% throttled", utilization, 100*throttled)
			}
		})
	}
}

func TestAdaptiveDoesNotLimitWithout429(t *testing.T) {
	t.Parallel()
	w := &world{limiter: &concurrencyLimit{n: 1000}, latency: 200 * time.Millisecond, senders: []*sender{{}}}
	took := w.run(1000, 1)
	// They become due at 100 a second, but 16 concurrent requests of 200 ms each allow only 80.
	if w.throttled > 0 || w.maxInFlight != 16 || took > 15*time.Second {
		t.Errorf("%d throttled, %d concurrent, %s", w.throttled, w.maxInFlight, took)
	}
	var p ratelimit.Adaptive
	for range 1000 {
		p.RecordStart(noon)
		p.RecordResponse(noon, noon, true)
	}
	if p.IsLimited() || p.IsProbing() || p.Next().After(noon) || p.Spacing(noon) != 0 {
		t.Errorf("limited without a 429: %+v", p)
	}
}

// newLimited returns an Adaptive after five accepted requests and a 429 at noon.
func newLimited() *ratelimit.Adaptive {
	p := &ratelimit.Adaptive{}
	for range 5 {
		p.RecordStart(noon)
		p.RecordResponse(noon, noon, true)
	}
	p.RecordThrottle(noon, noon, time.Second)
	return p
}

func TestAdaptiveProbesBeforeResuming(t *testing.T) {
	t.Parallel()
	p := newLimited()
	p.RecordThrottle(noon, noon.Add(time.Millisecond), time.Second) // Requests of the same burst change nothing.
	p.RecordResponse(noon, noon.Add(time.Millisecond), true)
	if end := noon.Add(time.Second); !p.IsProbing() || !p.Next().Equal(end) || p.Throttles != 1 {
		t.Fatalf("after a 429: probing %t, next %s, %d throttles", p.IsProbing(), p.Next(), p.Throttles)
	}
	probe := p.Next()
	p.RecordThrottle(probe, probe, 3*time.Second)
	if end := probe.Add(3 * time.Second); !p.IsProbing() || !p.Next().Equal(end) || p.Throttles != 2 {
		t.Fatalf("after a throttled probe: probing %t, next %s, %d throttles", p.IsProbing(), p.Next(), p.Throttles)
	}
	probe = p.Next()
	p.RecordResponse(probe, probe, true)
	if spacing := p.Spacing(probe); p.IsProbing() || spacing < 150*time.Millisecond || spacing > 250*time.Millisecond || !p.Next().Equal(probe.Add(spacing)) {
		t.Errorf("after the probe: probing %t, spacing %s, next %s after it", p.IsProbing(), spacing, p.Next().Sub(probe))
	}
	p.RecordThrottle(noon, probe.Add(time.Millisecond), time.Second)
	if p.IsProbing() {
		t.Error("a 429 for a request from before the probe restarts probing")
	}
}

// After a long Retry-After and few accepted requests, the interval that follows the probe is much shorter than the
// pause.
func TestAdaptiveResumesSoonAfterALongHold(t *testing.T) {
	t.Parallel()
	for accepted := range 3 {
		var p ratelimit.Adaptive
		for range accepted {
			p.RecordStart(noon)
			p.RecordResponse(noon, noon, true)
		}
		p.RecordThrottle(noon, noon, 10*time.Minute)
		probe := p.Next()
		p.RecordStart(probe)
		p.RecordResponse(probe, probe, true)
		last := probe
		for n := range 5 {
			next := p.Next()
			if gap := next.Sub(last); gap > 12*time.Second {
				t.Errorf("after %d accepted requests, request %d after the probe waits %s", accepted, n+1, gap)
			}
			p.RecordStart(next)
			p.RecordResponse(next, next, true)
			last = next
		}
	}
}

func TestAdaptiveLimitExpires(t *testing.T) {
	t.Parallel()
	p := newLimited()
	probe := p.Next()
	p.RecordResponse(probe, probe, true)
	p.RecordStart(probe.Add(9 * time.Minute))
	if !p.IsLimited() {
		t.Error("the limit expired after nine minutes")
	}
	p.RecordStart(probe.Add(11 * time.Minute))
	if p.IsLimited() {
		t.Error("the limit still applies after eleven minutes")
	}
}

func TestAdaptiveHoldIsLiftedAndShared(t *testing.T) {
	t.Parallel()
	p := newLimited()
	p.Lift(noon.Add(100 * time.Millisecond))
	if !p.IsProbing() || p.Next().After(noon.Add(100*time.Millisecond)) {
		t.Errorf("a lifted hold: probing %t, next %s", p.IsProbing(), p.Next())
	}
	var other ratelimit.Adaptive
	other.RecordPeerThrottle(noon, noon) // It has already expired.
	if other.IsLimited() {
		t.Error("limited by an expired pause")
	}
	other.RecordPeerThrottle(noon, noon.Add(time.Minute))
	other.RecordPeerThrottle(noon, noon.Add(time.Hour)) // It already has its own limit.
	if !other.IsProbing() || !other.Next().Equal(noon.Add(time.Minute)) {
		t.Errorf("after a peer was throttled: probing %t, next %s", other.IsProbing(), other.Next())
	}
}

func TestHoldAfter(t *testing.T) {
	t.Parallel()
	policy := wrappers.MakeProvider("hook", "ops").Retry(time.Hour, time.Second, time.Minute).Obj().Spec.Retry
	response := func(status int, after time.Duration) outcome.Result {
		res := httpcall.FromStatus(status)
		res.RetryAfter = after
		return res
	}
	for want, res := range map[time.Duration]outcome.Result{
		0:               response(503, time.Minute),
		time.Second:     response(429, 0),
		7 * time.Second: response(429, 7*time.Second),
		time.Minute:     response(429, time.Hour),
	} {
		if got := ratelimit.HoldAfter(policy, res); got != want {
			t.Errorf("after %d with Retry-After %s: %s, want %s", res.HTTPStatus, res.RetryAfter, got, want)
		}
	}
}
