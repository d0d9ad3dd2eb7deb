// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// claimDuration is the duration of a claim in the simulation.
const claimDuration = time.Minute

// request is a request in flight.
type request struct {
	start   outbox.RunningAttempt
	version int
	ends    time.Time
	base    *v1alpha1.NotificationOutbox
}

// simulation simulates one outbox, its claim, and dispatcher processes that crash.
type simulation struct {
	now      time.Time
	item     *v1alpha1.WorkItem
	provider *v1alpha1.NotificationProvider
	outbox   *v1alpha1.NotificationOutbox
	version  int

	// The Lease: its holder, when it was acquired and when it expires.
	holder   string
	acquired time.Time
	ends     time.Time

	inFlight map[string]*request
	process  int
	// requests counts all requests, and first is the time of the first. isAmbiguous is true if the last one may have been accepted and
	// there has been no replay since.
	requests    int32
	first       time.Time
	isAmbiguous bool
}

func (l *simulation) self(i int) string { return fmt.Sprintf("p%d-%d", i, l.process) }

func (l *simulation) decide(ob *v1alpha1.NotificationOutbox) outbox.Decision {
	return outbox.Decide(outbox.Facts{Outbox: ob, Item: l.item, Provider: l.provider, Now: l.now, IsItemLive: true})
}

func (l *simulation) write(t *rapid.T, st v1alpha1.NotificationOutboxStatus) {
	t.Helper()
	before := &l.outbox.Status
	if st.Attempts < before.Attempts {
		t.Fatalf("attempts decreased from %d to %d", before.Attempts, st.Attempts)
	}
	if st.Attempts > l.requests {
		t.Fatalf("I8: %d attempts are recorded, but %d requests were sent", st.Attempts, l.requests)
	}
	if final := before.Phase; (final == v1alpha1.OutboxSent || final == v1alpha1.OutboxSuperseded) && st.Phase != final {
		t.Fatalf("%s becomes %s", final, st.Phase)
	}
	if len(st.History) > outbox.MaxHistory || (st.LastAttempt != nil && st.LastAttempt.Number != st.Attempts) {
		t.Fatalf("%d in history, last attempt %+v of %d", len(st.History), st.LastAttempt, st.Attempts)
	}
	if apiutil.IsFinished(&st) != (st.FinishedTime != nil) || (apiutil.IsFinished(&st) && st.NextAttemptTime != nil) {
		t.Fatalf("phase %s, finished %s, next %s", st.Phase, st.FinishedTime, st.NextAttemptTime)
	}
	if st.FirstAttemptTime != nil && !st.FirstAttemptTime.Time.Equal(l.first.Truncate(time.Second)) {
		t.Fatalf("I11: firstAttemptTime is %s, want %s", st.FirstAttemptTime, l.first)
	}
	l.outbox = l.outbox.DeepCopy()
	l.outbox.Status = *st.DeepCopy()
	l.version++
}

// acquire claims the outbox. ok is false if another process may hold the claim.
func (l *simulation) acquire(self string) (lost *outbox.LostAttempt, created, ok bool) {
	last := l.outbox.Status.LastAttempt
	wasRejected := last != nil && last.Holder == self && last.Outcome == v1alpha1.OutcomeRejected
	switch {
	case l.holder == "":
		created = true
	case l.holder == self && wasRejected:
		l.ends = l.now.Add(claimDuration)
		return nil, false, true
	case l.now.Before(l.ends):
		return nil, false, false
	default:
		lost = &outbox.LostAttempt{Holder: l.holder, Since: metaTime(l.acquired)}
	}
	l.holder, l.acquired, l.ends = self, l.now, l.now.Add(claimDuration)
	return lost, created, true
}

// reconcile simulates one reconcile by one process.
func (l *simulation) reconcile(t *rapid.T, self string) {
	d := l.decide(l.outbox)
	if apiutil.IsFinished(&l.outbox.Status) && d.Action != outbox.Wait && d.Action != outbox.Ignore && d.Action != outbox.Collect {
		t.Fatalf("I5: phase is %s, but the decision is %+v", l.outbox.Status.Phase, d)
	}
	switch d.Action {
	case outbox.Ignore, outbox.Wait, outbox.Collect, outbox.Confirm, outbox.ApplyDecision, outbox.Revive:
		if d.Action == outbox.Wait && !d.At.IsZero() && !d.At.After(l.now) {
			t.Fatalf("waits until %s at %s", d.At, l.now)
		}
		if d.Cause.IsBlocking() {
			l.write(t, outbox.RecordBlocked(l.outbox, l.provider, d, l.now))
		}
	case outbox.Finish:
		if lost, _, ok := l.acquire(self); ok {
			l.finishIfStillDue(t, lost)
		}
	case outbox.Attempt:
		l.attempt(t, self)
	}
}

// finishIfStillDue decides again under the claim, and finishes the outbox if the decision stands.
func (l *simulation) finishIfStillDue(t *rapid.T, lost *outbox.LostAttempt) {
	withLost := l.outbox.DeepCopy()
	withLost.Status = outbox.RecordLostAttempt(l.outbox, lost)
	if d := l.decide(withLost); d.Action == outbox.Finish {
		l.write(t, outbox.RecordFinish(l.outbox, l.provider, lost, d, l.now))
	}
}

func (l *simulation) attempt(t *rapid.T, self string) {
	if l.inFlight[self] != nil {
		return
	}
	lost, created, ok := l.acquire(self)
	if !ok {
		return
	}
	start := outbox.RunningAttempt{Number: 1, Holder: self, At: l.now}
	if !created {
		withLost := l.outbox.DeepCopy()
		withLost.Status = outbox.RecordLostAttempt(l.outbox, lost)
		switch d := l.decide(withLost); {
		case d.Action == outbox.Finish:
			l.write(t, outbox.RecordFinish(l.outbox, l.provider, lost, d, l.now))
			return
		case d.Action != outbox.Attempt:
			return
		}
		var st v1alpha1.NotificationOutboxStatus
		st, start = outbox.BeginAttempt(l.outbox, l.provider, lost, self, l.now)
		l.requests++ // The write and the request are one step here.
		l.write(t, st)
	} else {
		l.requests++
		l.first = l.now
	}
	if start.Number != l.requests {
		t.Fatalf("I8: request %d is recorded as attempt %d", l.requests, start.Number)
	}
	if l.isAmbiguous && l.provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold {
		t.Fatal("I12: request after an ambiguous outcome without a manual decision")
	}
	for other := range l.inFlight {
		if l.now.Before(l.inFlight[other].ends) {
			t.Fatalf("I5: %s sends while %s holds the claim", self, other)
		}
	}
	l.inFlight[self] = &request{start: start, version: l.version, ends: l.ends, base: l.outbox}
	l.isAmbiguous = true // Until its outcome is known.
}

// recordResponse records the outcome of a request, unless another process has taken over.
func (l *simulation) recordResponse(t *rapid.T, self string, res outcome.Result) {
	c := l.inFlight[self]
	delete(l.inFlight, self)
	if c.version != l.version {
		if outbox.StateOfAttempt(l.outbox, c.start) != outbox.StillRunning {
			return // I6: too late, nothing is written.
		}
	}
	if c.start.Number != l.requests {
		t.Fatalf("I6: attempt %d is recorded after attempt %d started", c.start.Number, l.requests)
	}
	st := outbox.RecordOutcome(l.outbox, l.provider, c.start, res, l.now, c.ends)
	if res.Class == outcome.Ambiguous && st.NextAttemptTime != nil && st.NextAttemptTime.Time.Before(c.ends) {
		t.Fatalf("I12: the next attempt is at %s, but the claim expires at %s", st.NextAttemptTime, c.ends)
	}
	if st.NextAttemptTime != nil && st.NextAttemptTime.Time.Before(l.now) {
		t.Fatalf("the next attempt at %s is before the current time %s", st.NextAttemptTime, l.now)
	}
	l.write(t, st)
	l.isAmbiguous = res.Class == outcome.Ambiguous
}

func TestOutboxInvariantsUnderRandomEvents(t *testing.T) {
	t.Parallel()
	responses := []outcome.Result{
		httpcall.FromStatus(204), httpcall.FromStatus(400), httpcall.FromStatus(422), httpcall.FromStatus(401),
		httpcall.FromStatus(410), httpcall.FromStatus(429), httpcall.FromStatus(503), httpcall.FromStatus(500),
		httpcall.FromStatus(409), outcome.NoResponse(outcome.ReasonTimeout, "late"), outcome.NotSent(outcome.ReasonConnectionRefused, "no"),
	}
	rapid.Check(t, func(t *rapid.T) {
		provider := makeProvider().Keyed(time.Hour).Retry(2*time.Hour, time.Second, time.Minute)
		if rapid.Bool().Draw(t, "hold") {
			provider.OnAmbiguous(v1alpha1.AmbiguousHold)
		}
		l := &simulation{now: noon, provider: provider.Obj(), inFlight: map[string]*request{}}
		l.item, _, l.outbox = newItemAndOutbox(l.provider)
		randomProcess := func(t *rapid.T) string { return l.self(rapid.IntRange(0, 2).Draw(t, "process")) }
		running := func(t *rapid.T) string {
			var out []string
			for i := range 3 {
				for j := range l.process + 1 {
					if self := fmt.Sprintf("p%d-%d", i, j); l.inFlight[self] != nil {
						out = append(out, self)
					}
				}
			}
			if len(out) == 0 {
				t.Skip("no request in flight")
			}
			return rapid.SampledFrom(out).Draw(t, "sender")
		}
		t.Repeat(map[string]func(*rapid.T){
			"reconcile":       func(t *rapid.T) { l.reconcile(t, randomProcess(t)) },
			"reconcile again": func(t *rapid.T) { l.reconcile(t, randomProcess(t)) },
			"respond":         func(t *rapid.T) { l.recordResponse(t, running(t), rapid.SampledFrom(responses).Draw(t, "response")) },
			"advance clock": func(t *rapid.T) {
				l.now = l.now.Add(time.Duration(rapid.IntRange(1, 90_000).Draw(t, "ms")) * time.Millisecond)
			},
			"crash": func(t *rapid.T) {
				delete(l.inFlight, running(t))
				l.process++
			},
			"renew": func(t *rapid.T) {
				if c := l.inFlight[running(t)]; c.start.Holder == l.holder && l.now.Before(l.ends) {
					l.ends = l.now.Add(claimDuration)
					c.ends = l.ends
				}
			},
			"suspend": func(*rapid.T) { l.provider.Spec.Suspend = !l.provider.Spec.Suspend },
			"complete": func(t *rapid.T) {
				if rapid.IntRange(0, 4).Draw(t, "rarely") == 0 {
					l.item.Spec.State = v1alpha1.StateCompleted
				}
			},
			"manual decision": func(t *rapid.T) {
				decision := v1alpha1.Decision{Action: rapid.SampledFrom([]v1alpha1.DecisionAction{v1alpha1.DecisionReplay, v1alpha1.DecisionReplay, v1alpha1.DecisionMarkSent, v1alpha1.DecisionAbandon}).Draw(t, "action"), Reason: "why", By: "me"}
				if validity, _ := outbox.ValidateDecision(l.outbox, decision); validity != outbox.DecisionValid {
					return
				}
				var lost *outbox.LostAttempt
				if outbox.NeedsClaim(l.outbox, decision) {
					var ok bool
					if lost, _, ok = l.acquire(randomProcess(t)); !ok {
						return
					}
				}
				l.write(t, outbox.RecordDecision(l.outbox, l.provider, lost, decision, l.now))
				l.isAmbiguous = false
			},
		})
	})
}
