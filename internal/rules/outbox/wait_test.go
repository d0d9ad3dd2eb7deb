// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// newKeyedFacts returns an outbox whose first attempt, at noon, opened an idempotency window of half an hour.
func newKeyedFacts() outbox.Facts {
	provider := makeProvider().Keyed(30 * time.Minute).Obj()
	item, _, ob := newItemAndOutbox(provider)
	ob.Status = v1alpha1.NotificationOutboxStatus{
		Phase: v1alpha1.OutboxPending, Attempts: 1, FirstAttemptTime: metaTime(noon), RetryStartTime: metaTime(noon),
		NextAttemptTime: metaTime(noon.Add(2 * time.Hour)), Guarantee: v1alpha1.GuaranteeEffectivelyOnce,
		LastAttempt: &v1alpha1.Attempt{Number: 1, Outcome: v1alpha1.OutcomeRejected, Reason: outcome.ReasonUnavailable},
	}
	return outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: noon}
}

// I11: whatever an outbox waits for, it is requeued at the end of the window to refresh its guarantee.
func TestI11_GuaranteeIsRefreshed(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(outbox.Facts){
		"backoff":            func(outbox.Facts) {},
		"held":               func(f outbox.Facts) { f.Outbox.Status.Phase = v1alpha1.OutboxHeld },
		"suspended provider": func(f outbox.Facts) { f.Provider.Spec.Suspend = true },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newKeyedFacts()
			change(f)
			st, next := outbox.RecordWait(f, outbox.Decide(f))
			if st.Guarantee != v1alpha1.GuaranteeEffectivelyOnce || !next.Equal(noon.Add(30*time.Minute)) {
				t.Fatalf("within the window: guarantee %s, requeue at %s", st.Guarantee, next)
			}
			f.Outbox.Status, f.Now = st, next
			d := outbox.Decide(f)
			got, next := outbox.RecordWait(f, d)
			if f.Outbox.Status.Guarantee != v1alpha1.GuaranteeEffectivelyOnce {
				t.Error("RecordWait modified its argument")
			}
			st.Guarantee = v1alpha1.GuaranteeAtLeastOnce
			if diff := cmp.Diff(st, got); diff != "" {
				t.Errorf("status at the end of the window (-want +got):\n%s", diff)
			}
			if !next.Equal(d.At) {
				t.Errorf("requeue at %s after the window, want %s", next, d.At)
			}
		})
	}
}

func TestGuaranteeIsNotRefreshed(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*outbox.Facts){
		"finished":     func(f *outbox.Facts) { f.Outbox.Status.Phase = v1alpha1.OutboxSent },
		"not recorded": func(f *outbox.Facts) { f.Outbox.Status.Guarantee = "" },
		"no provider":  func(f *outbox.Facts) { f.Provider = nil },
	} {
		f := newKeyedFacts()
		f.Now = noon.Add(time.Hour)
		change(&f)
		if st, _ := outbox.RecordWait(f, outbox.Decision{Action: outbox.Wait}); !cmp.Equal(st, f.Outbox.Status) {
			t.Errorf("%s: the status changed to %+v", name, st)
		}
	}
}

// The retry deadline resumes when the outbox only waits for its backoff, and keeps the earlier extension.
func TestWaitResumesTheDeadline(t *testing.T) {
	t.Parallel()
	f := newKeyedFacts()
	f.Outbox.Status.ExcusedSince, f.Outbox.Status.ExcusedSeconds = metaTime(noon.Add(-time.Hour)), 60
	if st, _ := outbox.RecordWait(f, outbox.Decision{Action: outbox.Wait}); st.ExcusedSince == nil {
		t.Error("resumed although the wait does not count towards the deadline")
	}
	backoff := outbox.Decision{Action: outbox.Wait, Cause: outbox.CauseBackoff}
	if st, _ := outbox.RecordWait(f, backoff); st.ExcusedSince != nil || st.ExcusedSeconds != 3660 {
		t.Errorf("paused for %d s since %s, want 3660 s and running", st.ExcusedSeconds, st.ExcusedSince)
	}
	f.Outbox.Status.RetryStartTime = nil
	if st, _ := outbox.RecordWait(f, outbox.WaitFor(outbox.CauseSlot, noon)); !cmp.Equal(st, f.Outbox.Status) {
		t.Errorf("the status changed before the deadline has started: %+v", st)
	}
}

// I12: the holder of attempt 2 crashes. Whatever the outbox then waits for, the next holder must not send it again.
func TestI12_NoWaitReleasesALostAttempt(t *testing.T) {
	t.Parallel()
	throttle := func(f *outbox.Facts) { f.Pause = newPause(outcome.ReasonRateLimited, metaTime(f.Now.Add(time.Second))) }
	waits := map[string]func(*outbox.Facts){
		"suspension":       func(f *outbox.Facts) { f.Provider.Spec.Suspend = true },
		"missing provider": func(f *outbox.Facts) { f.Provider = nil },
		"pause":            func(f *outbox.Facts) { f.Pause = newPause(outcome.ReasonUnauthorized, nil) },
		"Retry-After":      throttle,
		"earlier version": func(f *outbox.Facts) {
			throttle(f)
			f.Outbox.Status.NextAttemptTime = metaTime(f.Now)
		},
	}
	for first := range waits {
		for second := range waits {
			provider := makeProvider().OnAmbiguous(v1alpha1.AmbiguousHold)
			item, _, ob := newItemAndOutbox(provider.Obj())
			ob.Status = outbox.RecordOutcome(ob, provider.Obj(), outbox.RunningAttempt{Number: 1, Holder: "a", At: noon}, httpcall.FromStatus(429), noon, noon)
			ob.Status, _ = outbox.BeginAttempt(ob, provider.Obj(), nil, "a", noon.Add(time.Minute))
			for _, name := range []string{first, second} {
				f := outbox.Facts{Outbox: ob, Item: item, Provider: provider.Obj(), Now: noon.Add(2 * time.Minute)}
				waits[name](&f)
				ob.Status, _ = outbox.RecordWait(f, outbox.Decide(f))
			}
			ob.Status = outbox.RecordLostAttempt(ob, nil)
			if d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider.Obj(), Now: noon.Add(time.Hour)}); d.Phase != v1alpha1.OutboxHeld {
				t.Errorf("after %s and %s: got %+v, want Held", first, second, d)
			}
		}
	}
}

// The first attempt is lost, and its provider is suspended for longer than the retry deadline.
func TestEndedBlockIsVisibleAndStillExtendsTheDeadline(t *testing.T) {
	t.Parallel()
	f := newKeyedFacts()
	f.Outbox.Status, f.Provider.Spec.Suspend = v1alpha1.NotificationOutboxStatus{}, true
	f.Outbox.Status, _ = outbox.RecordWait(f, outbox.Decide(f))
	f.Now, f.Provider.Spec.Suspend = noon.Add(100*time.Hour), false
	f.Outbox.Status, _ = outbox.RecordWait(f, outbox.WaitFor(outbox.CauseGrouping, f.Now.Add(time.Minute)))
	if got := outbox.RecordedCause(f.Outbox); got != outbox.CauseQueued {
		t.Errorf("the recorded cause is %s", got)
	}
	f.Outbox.Status = outbox.RecordLostAttempt(f.Outbox, &outbox.LostAttempt{Holder: "a", Since: metaTime(noon)})
	if d := outbox.Decide(f); d.Action != outbox.Attempt {
		t.Errorf("got %+v, want a retry", d)
	}
}

func TestCurrentCause_KeepsAMissingSecretUntilTheProviderRecovers(t *testing.T) {
	t.Parallel()
	f := outbox.Facts{Outbox: &v1alpha1.NotificationOutbox{}, Provider: &v1alpha1.NotificationProvider{}, Now: time.Unix(1e9, 0)}
	f.Outbox.Status, _ = outbox.RecordWait(f, outbox.WaitFor(outbox.CauseSecretNotFound, time.Time{}))
	for readySince, want := range map[time.Duration]outbox.Cause{-time.Hour: outbox.CauseSecretNotFound, time.Hour: outbox.CauseQueued} {
		f.Provider.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(f.Now.Add(readySince))},
		}
		if got := outbox.CurrentCause(f); got != want {
			t.Errorf("with a provider that is Ready since %s, the cause is %s, want %s", readySince, got, want)
		}
	}
}

func TestRateLimit_ReplacesTheReasonOfALostAttempt(t *testing.T) {
	t.Parallel()
	ob, now := &v1alpha1.NotificationOutbox{}, time.Unix(1e9, 0)
	ob.Status, _ = outbox.BeginAttempt(ob, &v1alpha1.NotificationProvider{}, nil, "crashed", now)
	if got := apiutil.DeliveredCondition(new(outbox.MarkRateLimited(ob, now))).Reason; got != v1alpha1.ReasonWaitingForRateLimit {
		t.Errorf("the reason is %s", got)
	}
}
