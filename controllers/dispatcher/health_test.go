// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// openBreaker records enough failed requests to open the circuit breaker.
func openBreaker(r *Reconciler, f outbox.Facts) {
	for range providerhealth.BreakerThreshold {
		r.observeResult(&providerRequest{provider: f.Provider, admitted: time.Now()}, &job{outbox: f.Outbox, previous: f.Outbox}, httpcall.FromStatus(500), time.Now())
	}
}

// I8: a request that was not sent neither closes the breaker nor uses up its probe.
func TestUnusedSlotDoesNotAffectTheBreaker(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := newFakeCluster(t)
		r := w.newReplica("a")
		f := w.facts(t, r)
		openBreaker(r, f)
		time.Sleep(providerhealth.BreakDuration(f.Provider.Spec.Retry))
		j, err := claimAndStart(t, r, w.facts(t, r))
		if err != nil {
			t.Fatal(err)
		}
		withoutSender := &providerRequest{provider: f.Provider, admitted: time.Now()}
		withoutSender.slot, _ = r.limiter.Acquire(f.Provider, flowcontrol.Candidate{Key: w.key}, 1, time.Time{})
		sent, res := r.sendClaimed(t.Context(), withoutSender, []*job{j})
		r.recordOutcomes(t.Context(), withoutSender, sent, res)
		if a := r.Health.Health(f.Provider).Admission(f.Provider, time.Now()); a.Concurrency != 1 || !a.NotBefore.IsZero() {
			t.Errorf("got %+v, want one probe", a)
		}
		if s, _ := r.limiter.Acquire(f.Provider, flowcontrol.Candidate{Key: w.key}, 1, time.Time{}); s == nil {
			t.Error("the slot for the probe is still in use")
		}
	})
}

func TestWaitingForTheBreakerCountsTowardsTheDeadline(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := newFakeCluster(t)
		r := w.newReplica("a")
		f := w.facts(t, r)
		f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, outbox.RunningAttempt{Number: 1, Holder: "a", At: f.Now}, httpcall.FromStatus(401), f.Now, f.Now)
		if err := w.Status().Update(t.Context(), f.Outbox); err != nil || f.Outbox.Status.ExcusedSince == nil {
			t.Fatalf("the deadline is not paused: %v", err)
		}
		openBreaker(r, f)
		if err := r.deliver(t.Context(), f); !errors.Is(err, requeueError{providerhealth.BreakDuration(f.Provider.Spec.Retry)}) {
			t.Errorf("got %v, want to wait for the end of the break", err)
		}
		if st := w.facts(t, r).Outbox.Status; st.ExcusedSince != nil || st.Attempts != 1 {
			t.Errorf("got %+v, want a running deadline and no new attempt", st)
		}
	})
}

// interruptedClock lets a test act while the code under test reads the time.
type interruptedClock struct {
	clock.RealClock
	interrupt func()
}

func (c interruptedClock) Now() time.Time {
	c.interrupt()
	return c.RealClock.Now()
}

func TestBreakerThatOpensDuringAdmissionStopsTheRequest(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := newFakeCluster(t)
		r := w.newReplica("a")
		f := w.facts(t, r)
		failOthers := sync.OnceFunc(func() { openBreaker(r, f) })
		r.limiter = flowcontrol.NewLimiter(interruptedClock{interrupt: failOthers}, func(types.NamespacedName) {})
		req, err := r.admitRequest(t.Context(), f, newCandidate(f, 0))
		if req != nil || !errors.Is(err, requeueError{providerhealth.BreakDuration(f.Provider.Spec.Retry)}) {
			t.Errorf("got a slot: %t, and %v; want to wait for the end of the break", req != nil, err)
		}
	})
}
