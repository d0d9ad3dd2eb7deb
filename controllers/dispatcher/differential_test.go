// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher/legacy"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

type pendingRequest struct {
	old   *legacy.Job
	new   *job
	index int
}

// comparison drives the previous and the current health logic with one sequence of events.
type comparison struct {
	*rand.Rand
	old                  *legacy.Reconciler
	new                  *Reconciler
	provider             *v1alpha1.NotificationProvider
	outboxes             [6]*v1alpha1.NotificationOutbox
	inFlight             []pendingRequest
	mood, serial         int
	hasChanges, isShared bool
	counts               map[string]int
	trace                []string
	// changed is the time of the last configuration change. The others record what has happened since.
	changed                                     time.Time
	hadLateResult, hadAccepted, usedOldAccepted bool
}

func (c *comparison) result() outcome.Result {
	apart := func(res outcome.Result) outcome.Result { res.Apart = true; return res }
	partial := httpcall.FromStatus(400)
	partial.Reason = outcome.ReasonPartiallyDelivered
	all := []outcome.Result{
		well, unwell, outcome.NotSent(outcome.ReasonConnectionRefused, "x"), outcome.Unanswered(outcome.ReasonTimeout, "x"),
		httpcall.FromStatus(400), asking(503, 2*time.Second), httpcall.FromStatus(403), httpcall.FromStatus(422),
		asking(429, time.Second), asking(429, 0), httpcall.FromStatus(401), httpcall.FromStatus(404), httpcall.FromStatus(410),
		httpcall.FromStatus(413), httpcall.FromStatus(409), httpcall.FromStatus(503), partial, apart(well), apart(httpcall.FromStatus(404)),
		apart(outcome.Unsendable("x")), outcome.Unsendable("x"), outcome.Unanswered(outcome.ReasonCancelled, "x"),
		{Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: outcome.ReasonConnectionRefused},
	}
	if c.IntN(25) == 0 {
		c.mood = c.IntN(8)
	}
	switch n := c.IntN(20); {
	case n == 0:
		return all[c.IntN(len(all))]
	case n == 1 && c.mood > 2:
		return well
	}
	return all[c.mood]
}

func (c *comparison) outbox(i int) *v1alpha1.NotificationOutbox {
	if c.outboxes[i] == nil || apiutil.IsFinished(&c.outboxes[i].Status) {
		c.serial++
		c.outboxes[i] = wrappers.MakeOutbox(fmt.Sprint(c.serial), "ops").Obj()
		c.outboxes[i].UID = types.UID(fmt.Sprint(c.serial))
		if c.isShared && c.IntN(4) == 0 {
			c.outboxes[i].Namespace = "other"
		}
	}
	return c.outboxes[i]
}

// checkAccepted detects that the previous code takes a request of the previous configuration as accepted after an
// attempt of the current one, because the start of an attempt is stored in whole seconds.
func (c *comparison) checkAccepted(ob *v1alpha1.NotificationOutbox) {
	if last := ob.Status.LastAttempt; c.isShared && last != nil && !providerhealth.IsFixedSinceAttempt(&ob.Status, c.provider) {
		isSameSecond := last.StartTime.Time.Before(c.changed)
		if isSameSecond && c.old.Pauses.AcceptedSince(c.provider, last.StartTime) && !c.new.Pauses.Health(c.provider).LastAccepted().After(last.StartTime.Time) {
			c.usedOldAccepted = true
		}
	}
}

func (c *comparison) admit() string {
	i, now := c.IntN(len(c.outboxes)), time.Now()
	if c.new.Pauses.Health(c.provider).Admission(c.provider, now).Pause != nil && c.IntN(10) > 0 {
		return "" // Only a replay gets this far.
	}
	f := outbox.Facts{Outbox: c.outbox(i), Provider: c.provider, Now: now}
	start := outbox.RunningAttempt{Number: f.Outbox.Status.Attempts + 1, Holder: "a", At: now}
	c.checkAccepted(f.Outbox)
	old, oldWait, gauge := c.old.Admit(f, start)
	health := c.new.Pauses.Admit(c.provider)
	a := health.Admission(c.provider, now)
	s, wait := c.new.gates.take(c.provider, candidate{}, a.Concurrency, a.NotBefore)
	c.new.gates.endPass(types.NamespacedName{})
	c.counts["seen: admission"]++
	if gauge {
		c.counts["seen: admission with the breaker open"]++
	}
	hasStaleRequest := slices.ContainsFunc(c.inFlight, func(r pendingRequest) bool { return r.new.admitted.Before(now) })
	switch {
	case gauge != health.IsBreakerOpen():
		return "breaker metric"
	case old != nil && s == nil && gauge && hasStaleRequest && a.NotBefore.IsZero():
		return "expected: the breaker's probe waits for requests that are still in flight"
	case (old == nil) != (s == nil):
		return "admission"
	case oldWait != wait && !a.NotBefore.IsZero() && oldWait == slotRetry:
		c.counts["expected (continues): an open breaker is waited for outside the queue even if no slot is free"]++
	case oldWait != wait && !a.NotBefore.IsZero() && oldWait == 100*time.Millisecond && wait < oldWait:
		c.counts["expected (continues): no minimum wait of 100ms at the end of a break"]++
	case oldWait != wait:
		return "wait"
	}
	if s != nil {
		s.begin()
		j := &job{outbox: f.Outbox, provider: c.provider, start: start, slot: s, admitted: now, prior: health.PriorRejection(f.Outbox, c.provider)}
		c.inFlight = append(c.inFlight, pendingRequest{old, j, i})
	}
	return ""
}

func (c *comparison) finish() string {
	if len(c.inFlight) == 0 {
		return ""
	}
	n, now := c.IntN(len(c.inFlight)), time.Now()
	r := c.inFlight[n]
	c.inFlight = slices.Delete(c.inFlight, n, n+1)
	if c.IntN(20) == 0 {
		c.old.Abort(r.old)
		r.new.slot.unused()
		return ""
	}
	res, isLate := c.result(), r.new.admitted.Before(c.changed)
	c.hadLateResult = c.hadLateResult || isLate
	c.hadAccepted = c.hadAccepted || (!isLate && res.Class == outcome.Accepted && !res.Apart)
	want, got := c.old.Finish(r.old, res), c.new.learn(r.new, res, now)
	r.new.slot.done(res)
	c.trace = append(c.trace, fmt.Sprint(res.Reason, " late=", isLate, " prior=", r.new.prior, " ", want.Follow, "/", got.Follow))
	c.counts["seen: follow "+string(got.Follow)]++
	if !reflect.DeepEqual(want, got) {
		return "follow"
	}
	c.outboxes[r.index] = r.new.outbox.DeepCopy()
	c.outboxes[r.index].Status = outbox.RecordOutcome(r.new.outbox, r.new.provider, r.new.start, got, now, now)
	return ""
}

func (c *comparison) peer() {
	i, now := c.IntN(len(c.outboxes)), time.Now()
	ob := c.outbox(i).DeepCopy()
	if res := c.result(); c.IntN(3) > 0 {
		if res.Follow != outcome.FollowNone && c.IntN(4) > 0 {
			res.Follow = []outcome.Follow{outcome.FollowRetry, outcome.FollowRetry, outcome.FollowRetryRejection}[c.IntN(3)]
		}
		ob.Status = outbox.RecordOutcome(ob, c.provider, outbox.RunningAttempt{Number: ob.Status.Attempts + 1, Holder: "b", At: now}, res, now, now)
		c.outboxes[i] = ob
	}
	f := outbox.Facts{Outbox: ob, Provider: c.provider, Now: now}
	c.checkAccepted(ob)
	c.old.Overhear(f)
	c.new.overhear(f)
}

// write stands for a write of the provider by the provider controller, another replica or a user.
func (c *comparison) write(change func(*v1alpha1.NotificationProvider)) {
	c.provider = c.provider.DeepCopy()
	c.serial++
	c.provider.ResourceVersion = fmt.Sprint(c.serial)
	change(c.provider)
}

func (c *comparison) step() string {
	time.Sleep(time.Duration(1 + c.IntN(1e6)))
	n, now := c.IntN(200), time.Now()
	c.trace = append(c.trace, fmt.Sprint("step ", n))
	switch {
	case n < 75:
		return c.admit()
	case n < 155:
		return c.finish()
	case n < 165:
		c.peer()
	case n < 185:
		time.Sleep(time.Duration(c.Int64N(int64([]time.Duration{time.Second, 10 * time.Second, 2 * time.Minute}[c.IntN(3)]))))
	case n < 196:
		want, got := c.old.Pauses.Known(c.provider), c.new.Pauses.Known(c.provider)
		c.write(func(p *v1alpha1.NotificationProvider) {
			if p.Status.Pause = got.DeepCopy(); got != nil && providerhealth.IsPauseOutdated(got, p) {
				p.Status.Pause = nil
			}
		})
		c.old.Pauses.Written(c.provider, want)
		c.new.Pauses.Written(c.provider, got)
	case n < 197:
		c.write(func(p *v1alpha1.NotificationProvider) {
			if res := c.result(); res.Follow != outcome.FollowClose {
				p.Status.Pause = providerhealth.PauseAfter(res, p, "", now)
			}
		})
	case c.hasChanges:
		c.changed, c.hadLateResult, c.hadAccepted = now, false, false
		c.counts["seen: configuration change"]++
		c.write(func(p *v1alpha1.NotificationProvider) {
			if c.IntN(2) == 0 {
				p.Generation++
			}
			p.Status.Pause, p.Status.Correction = nil, &v1alpha1.ProviderCorrection{Time: providerhealth.NextCorrection(p, now)}
		})
	}
	return ""
}

func (c *comparison) compare() string {
	pause, rejectsAll, isProbed := c.old.Gather(c.provider)
	health := c.new.Pauses.Health(c.provider)
	a, known := health.Admission(c.provider, time.Now()), c.old.Pauses.Known(c.provider)
	c.counts["states"]++
	if known != nil {
		c.counts["seen: pause "+known.Reason]++
	}
	switch {
	case !equality.Semantic.DeepEqual(known, health.Pause):
		c.trace = append(c.trace, fmt.Sprintf("old %.60v, new %.60v", fmt.Sprint(known), fmt.Sprint(health.Pause)))
		isRetryAfter := health.Pause != nil && health.Pause.Reason == outcome.ReasonUnavailable
		if isRetryAfter && !c.changed.IsZero() && !c.hadAccepted {
			return "expected: a request accepted under the previous configuration does not excuse a Retry-After"
		}
		return "pause"
	case !equality.Semantic.DeepEqual(pause, c.new.gates.heard(c.provider, a.Pause)), isProbed != a.NeedsFix:
		return "pause in force"
	case rejectsAll && !health.RejectsAll() && !c.changed.IsZero() && !c.hadAccepted:
		c.counts["expected (continues): RefusesAll ends with the configuration change, not with the next result"]++
	case rejectsAll != health.RejectsAll():
		return "RefusesAll"
	}
	return ""
}

// A sequence ends at the first difference that changes the state. Half of the sequences have no configuration
// changes, and a quarter have changes only while no request is in flight.
func TestHealthAgreesWithThePreviousImplementation(t *testing.T) {
	counts := map[string]int{}
	for seed := range uint64(4000) {
		synctest.Test(t, func(t *testing.T) {
			c := &comparison{Rand: rand.New(rand.NewPCG(seed, 1)), old: legacy.New(), counts: counts, isShared: seed%2 == 0}
			c.new = &Reconciler{Options: Options{Identity: "a", Pauses: providerstate.NewStore()}, gates: newGates(clock.RealClock{}, func(types.NamespacedName) {})}
			c.provider = wrappers.MakeProvider("hook", "ops").Retry(time.Hour, time.Second, []time.Duration{5 * time.Second, time.Minute, 10 * time.Minute}[c.IntN(3)]).Obj()
			c.provider.CreationTimestamp, c.provider.Spec.MaxInFlight, c.mood = metav1.Now(), []int32{1, 3, 16}[c.IntN(3)], c.IntN(8)
			if c.isShared {
				c.provider.Spec.SharedWith = &v1alpha1.Sharing{}
			}
			for range 300 {
				profile := seed / 2 % 4
				c.hasChanges = profile == 3 || (profile == 2 && len(c.inFlight) == 0)
				difference := c.step()
				if difference = cmp.Or(difference, c.compare()); difference == "" {
					continue
				}
				if !strings.HasPrefix(difference, "expected") && c.hadLateResult {
					difference = "expected: a result from an older configuration no longer changes the state (" + difference + ")"
				}
				if !strings.HasPrefix(difference, "expected") && c.usedOldAccepted {
					difference = "expected: a request accepted just before a configuration change does not isolate a rejection after it"
				}
				if counts[difference]++; !strings.HasPrefix(difference, "expected") && counts[difference] <= 2 {
					t.Logf("seed %d: %s after %q", seed, difference, c.trace[max(len(c.trace)-14, 0):])
				}
				return
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Log(counts[name], name)
		if !strings.HasPrefix(name, "expected") && !strings.HasPrefix(name, "seen") && name != "states" {
			t.Errorf("unexplained difference: %s", name)
		}
	}
}
