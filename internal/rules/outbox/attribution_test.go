// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var timedOut = outcome.NoResponse(outcome.ReasonTimeout, "no answer within 10s")

// failInARow lets n notifications of one namespace fail with the same result. It returns the result to record for
// the last one, and the provider's pause.
func failInARow(provider *v1alpha1.NotificationProvider, res outcome.Result, n int, prior providerhealth.PriorRejection) (outcome.Result, *v1alpha1.ProviderPause) {
	health, recorded := providerhealth.State{}, res
	for i := range n {
		ob := &v1alpha1.NotificationOutbox{UID: types.UID(strconv.Itoa(i))}
		health, recorded.Follow = providerhealth.Observe(health, providerhealth.Observation{Provider: provider, Outbox: ob, Attempt: 1, Prior: prior, Result: res, Now: noon})
	}
	return recorded, health.Pause
}

// If a shared provider rejects everything from its only tenant, the provider may be at fault. Nothing is dead-lettered
// before the retry deadline, even after a restart, which loses the streak.
func TestSharedProviderRetriesTheRejectionsOfOneTenant(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Retry(time.Hour, time.Second, time.Minute).Obj()
	provider.Spec.SharedWith = &v1alpha1.Sharing{}
	item, _, _ := newItemAndOutbox(provider)
	for name, tc := range map[string]struct {
		rejected   int
		prior      providerhealth.PriorRejection
		rejectsAll bool
		after      time.Duration
		want       outbox.Action
	}{
		"first rejection only":                {1, providerhealth.PriorNone, false, 5 * time.Second, outbox.Finish},
		"first rejection, then others":        {1, providerhealth.PriorNone, true, 5 * time.Second, outbox.Attempt},
		"third rejection, during backoff":     {3, providerhealth.PriorNone, false, 0, outbox.Wait},
		"third rejection, after backoff":      {3, providerhealth.PriorNone, false, time.Minute, outbox.Attempt},
		"rejected again after a restart":      {1, providerhealth.PriorUnresolved, false, time.Minute, outbox.Attempt},
		"third rejection, after the deadline": {3, providerhealth.PriorNone, true, time.Hour, outbox.Finish},
	} {
		ob, start := startAttempts(provider, 1)
		res, pause := failInARow(provider, httpcall.FromStatus(400), tc.rejected, tc.prior)
		rejectedAt := noon
		if tc.after >= provider.Spec.Retry.Deadline.Duration {
			rejectedAt = noon.Add(tc.after) // After an earlier rejection, a retry would be left.
		}
		ob.Status = outbox.RecordOutcome(ob, provider, start, res, rejectedAt, rejectedAt)
		d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, RejectsAll: tc.rejectsAll, Now: noon.Add(tc.after)})
		if pause != nil || d.Action != tc.want {
			t.Errorf("%s: %+v and %+v, want %d", name, pause, d, tc.want)
		}
	}
}

// A notification that waits for a fix of the provider stays pending, and its deadline is paused.
func TestProviderFaultPausesTheRetryDeadline(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	for name, res := range map[string]outcome.Result{"rejected": httpcall.FromStatus(400), "timed out": timedOut} {
		item, _, _ := newItemAndOutbox(provider)
		ob, start := startAttempts(provider, 1)
		recorded, pause := failInARow(provider, res, 3, providerhealth.PriorNone)
		ob.Status = outbox.RecordOutcome(ob, provider, start, recorded, noon, noon)
		d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Pause: pause, Now: noon.Add(time.Second)})
		if ob.Status.Phase != v1alpha1.OutboxPending || ob.Status.ExcusedSince == nil || d.Action != outbox.Wait || d.Cause.AwaitsOnlyAttempt() {
			t.Errorf("%s: %+v, then %+v", name, ob.Status, d)
		}
	}
}

// A permanently rejected notification is dead-lettered after a short delay. If the provider turns out to be at fault
// meanwhile, the notification is sent after the fix, like the later ones.
func TestFirstRejectedNotificationsAlsoWaitForTheFix(t *testing.T) {
	t.Parallel()
	provider := providerChangedAt(noon.Add(-time.Hour), time.Time{})
	item, _, _ := newItemAndOutbox(provider)
	for _, status := range []int{400, 413, 422} {
		ob, start := startAttempts(provider, 1)
		first, _ := failInARow(provider, httpcall.FromStatus(status), 1, providerhealth.PriorNone)
		ob.Status = outbox.RecordOutcome(ob, provider, start, first, noon, noon)
		decide := func(ob *v1alpha1.NotificationOutbox, p *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause, after time.Duration) outbox.Decision {
			return outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: p, Pause: pause, Now: noon.Add(after)})
		}
		if d := decide(ob, provider, nil, 0); d.Action != outbox.Wait || d.At.Sub(noon) != 5*time.Second {
			t.Errorf("%d: at first %+v, want to wait for 5s", status, d)
		}
		d := decide(ob, provider, nil, 5*time.Second)
		st := outbox.RecordFinish(ob, provider, nil, d, noon)
		if d.Action != outbox.Finish || st.Phase != v1alpha1.OutboxDeadLettered || deliveredSummary(st) != "False "+ob.Status.LastAttempt.Reason ||
			st.Conditions[0].Message != ob.Status.Conditions[0].Message {
			t.Errorf("%d: then %+v and %+v, want a dead letter with the response", status, d, st)
		}

		_, pause := failInARow(provider, httpcall.FromStatus(status), 3, providerhealth.PriorNone)
		d = decide(ob, provider, pause, time.Second)
		if !d.Cause.IsBlocking() {
			t.Fatalf("%d: with a provider that rejects all %+v, want to wait for it", status, d)
		}
		ob.Status = outbox.RecordBlocked(ob, provider, d, noon.Add(time.Second))
		if d := decide(ob, providerChangedAt(noon.Add(-time.Hour), noon.Add(time.Minute)), nil, time.Minute); d.Action != outbox.Attempt {
			t.Errorf("%d: after the fix %+v, want to send", status, d)
		}
		// Another notification was accepted, so this one gets one more attempt.
		ob.Status, _ = outbox.RecordWait(outbox.Facts{Outbox: ob, Now: noon.Add(time.Minute)}, outbox.Decision{Action: outbox.Wait, Cause: outbox.CauseBackoff})
		if d := decide(ob, provider, nil, time.Minute); d.Action != outbox.Attempt {
			t.Errorf("%d: once another one is accepted %+v, want to send", status, d)
		}
		// If it is rejected again, it is at fault. It is dead-lettered and does not pause the provider.
		healthy, paused := providerhealth.State{}, providerhealth.State{Pause: pause}
		if healthy.PriorRejection(ob, provider) != providerhealth.PriorIsolated || paused.PriorRejection(ob, provider) != providerhealth.PriorNone {
			t.Errorf("%d: the prior rejection must be isolated only if the provider is not paused", status)
		}
		again, secondPause := failInARow(provider, httpcall.FromStatus(status), 1, providerhealth.PriorIsolated)
		if st := outbox.RecordOutcome(ob, provider, outbox.RunningAttempt{Number: 2, Holder: "a", At: noon}, again, noon, noon); secondPause != nil || st.Phase != v1alpha1.OutboxDeadLettered {
			t.Errorf("%d: rejected again %+v, and the provider %+v", status, st, secondPause)
		}
	}
}

// A conflict for a key that the provider may know from an earlier attempt is not the provider's fault.
func TestKeyConflictOnARetryIsDeadLettered(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	ob, start := startAttempts(provider, 2)
	if st := outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(422), noon, noon); st.Phase != v1alpha1.OutboxDeadLettered {
		t.Errorf("the outbox is %+v, want a dead letter", st)
	}
}

// A receiver that processes requests but responds too late gets few duplicates.
func TestRetriesAfterTimeoutsBackOff(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	item, _, ob := newItemAndOutbox(provider)
	now, attempts := noon, 0
	for now.Before(noon.Add(time.Hour)) {
		d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: now})
		if d.Action == outbox.Wait {
			now = d.At
			continue
		}
		st, start := outbox.BeginAttempt(ob, provider, nil, "a", now)
		ob.Status = st
		now = now.Add(10 * time.Second)
		ob.Status = outbox.RecordOutcome(ob, provider, start, timedOut, now, now.Add(50*time.Second))
		attempts++
	}
	if attempts > 9 {
		t.Errorf("%d attempts in an hour", attempts)
	}
}

func TestProbeChoosesTheLeastRecentlyAttempted(t *testing.T) {
	t.Parallel()
	tried := func(name string, ago time.Duration) *v1alpha1.NotificationOutbox {
		ob := wrappers.MakeOutbox(name, "ops").Attempts(1, noon.Add(-ago)).LastAttempt("a", v1alpha1.OutcomeRejected, outcome.ReasonRefused).Obj()
		ob.Status.LastAttempt.StartTime = metaTime(noon.Add(-ago))
		return ob
	}
	last, earlier, never := tried("last", time.Minute), tried("earlier", time.Hour), wrappers.MakeOutbox("never", "ops").Obj()
	later := wrappers.OutboxFrom(tried("later", 2*time.Hour)).NextAttempt(noon.Add(time.Second)).Obj()
	sent := wrappers.MakeOutbox("done", "ops").Phase(v1alpha1.OutboxSent).Obj()
	unrequested := wrappers.MakeOutbox("unrequested", "ops").Delivered("False", v1alpha1.ReasonNotRequested).Obj()
	choose := func(skipped string, all ...*v1alpha1.NotificationOutbox) string {
		var list []v1alpha1.NotificationOutbox
		for _, ob := range all {
			list = append(list, *ob)
		}
		skip := func(ob *v1alpha1.NotificationOutbox) bool { return strings.Contains(skipped, ob.Name) }
		if next := outbox.ChooseProbe(list, makeProvider().Obj(), noon, skip); next != nil {
			return next.Name
		}
		return ""
	}
	for _, tc := range []struct {
		skipped string
		all     []*v1alpha1.NotificationOutbox
		want    string
	}{
		{"", []*v1alpha1.NotificationOutbox{last, earlier, never, later, sent, unrequested}, "never"},
		{"never", []*v1alpha1.NotificationOutbox{last, earlier, never, later, sent, unrequested}, "earlier"},
		{"", []*v1alpha1.NotificationOutbox{last}, "last"},
		{"", []*v1alpha1.NotificationOutbox{later, sent, unrequested}, ""},
	} {
		if got := choose(tc.skipped, tc.all...); got != tc.want {
			t.Errorf("chose %q, want %q", got, tc.want)
		}
	}
}
