// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

func newRetryPolicy(deadline, initial, longest time.Duration) v1alpha1.RetryPolicy {
	return v1alpha1.RetryPolicy{
		Deadline: v1alpha1.Duration{Duration: deadline}, InitialBackoff: v1alpha1.Duration{Duration: initial}, MaxBackoff: v1alpha1.Duration{Duration: longest},
	}
}

var defaults = newRetryPolicy(24*time.Hour, time.Second, 10*time.Minute)

// The backoff is deterministic and stays between the initial and the maximum backoff.
func TestBackoffIsBounded(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		low := time.Duration(rapid.Int64Range(int64(100*time.Millisecond), int64(87600*time.Hour)).Draw(t, "initial"))
		high := time.Duration(rapid.Int64Range(int64(low), int64(87600*time.Hour)).Draw(t, "longest"))
		key := rapid.String().Draw(t, "key")
		attempt := rapid.OneOf(rapid.Int32Range(1, 70), rapid.Int32Min(1), rapid.Just(int32(math.MaxInt32))).Draw(t, "attempt")
		got := outbox.Backoff(newRetryPolicy(high, low, high), key, attempt)
		if got < low || got > high {
			t.Fatalf("%s is not between %s and %s", got, low, high)
		}
		if again := outbox.Backoff(newRetryPolicy(high, low, high), key, attempt); again != got {
			t.Fatalf("%s, then %s", got, again)
		}
	})
}

func TestBackoffDoublesItsCeiling(t *testing.T) {
	t.Parallel()
	for attempt := int32(1); attempt <= 12; attempt++ {
		ceiling := min(time.Second<<attempt, 10*time.Minute)
		var longest time.Duration
		for i := range 2000 {
			longest = max(longest, outbox.Backoff(defaults, fmt.Sprintf("key-%d", i), attempt))
		}
		if longest > ceiling || longest < ceiling*9/10 {
			t.Errorf("attempt %d waits up to %s, want up to %s", attempt, longest, ceiling)
		}
	}
	for name, tc := range map[string]struct {
		policy  v1alpha1.RetryPolicy
		attempt int32
		want    time.Duration
	}{
		"no room for jitter":     {newRetryPolicy(time.Hour, time.Minute, time.Minute), 5, time.Minute},
		"maximum attempt number": {newRetryPolicy(time.Hour, time.Minute, time.Minute), math.MaxInt32, time.Minute},
		"initial above maximum":  {newRetryPolicy(time.Hour, time.Hour, time.Minute), 1, time.Minute},
		"empty policy":           {v1alpha1.RetryPolicy{}, 3, 0},
		"attempt zero":           {newRetryPolicy(time.Hour, time.Second, time.Minute), 0, time.Second},
		"negative attempt":       {newRetryPolicy(time.Hour, time.Second, time.Minute), -7, time.Second},
	} {
		if got := outbox.Backoff(tc.policy, "key", tc.attempt); got != tc.want {
			t.Errorf("%s: %s, want %s", name, got, tc.want)
		}
	}
}

// A thousand simultaneous failures are not retried together.
func TestBackoffSpreads(t *testing.T) {
	t.Parallel()
	for attempt := int32(5); attempt <= 20; attempt++ {
		buckets := map[time.Duration]int{}
		for i := range 1000 {
			buckets[outbox.Backoff(defaults, fmt.Sprintf("work-item:%d:status:Overdue:1:hook", i), attempt).Truncate(time.Second)]++
		}
		for second, n := range buckets {
			if n > 50 {
				t.Errorf("attempt %d: %d of 1000 are retried in second %s, want at most 50", attempt, n, second)
			}
		}
	}
	// Earlier attempts have too short a range. Within the range, each decile gets its share.
	for attempt := int32(1); attempt <= 4; attempt++ {
		span := time.Second<<attempt - time.Second
		tenths := make([]int, 10)
		for i := range 1000 {
			got := outbox.Backoff(defaults, fmt.Sprintf("work-item:%d:status:Overdue:1:hook", i), attempt)
			tenths[min(int(10*(got-time.Second)/span), 9)]++
		}
		if least, most := slices.Min(tenths), slices.Max(tenths); least < 60 || most > 150 {
			t.Errorf("attempt %d: the deciles have %v retries", attempt, tenths)
		}
	}
	// The jitter also varies between the attempts of one notification.
	same := map[float64]bool{}
	for attempt := int32(12); attempt < 32; attempt++ {
		same[outbox.Backoff(defaults, "key", attempt).Seconds()] = true
	}
	if len(same) < 20 {
		t.Errorf("twenty attempts have %d distinct delays", len(same))
	}
}

// With the default policy, a two-hour outage does not dead-letter the outbox, and attempts follow the backoff.
func TestTwoHourOutageDoesNotDeadLetter(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	item, _, ob := newItemAndOutbox(provider)
	now, attempts := noon, 0
	for now.Before(noon.Add(2 * time.Hour)) {
		d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: now})
		switch d.Action {
		case outbox.Wait:
			if !d.At.After(now) {
				t.Fatalf("waits until %s at %s", d.At, now)
			}
			now = d.At
		case outbox.Attempt:
			attempts++
			st, start := outbox.BeginAttempt(ob, provider, nil, "a", now)
			ob.Status = st
			ob.Status = outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(503), now, now.Add(time.Minute))
		case outbox.Ignore, outbox.Finish, outbox.Confirm, outbox.Collect, outbox.ApplyDecision, outbox.Revive:
			t.Fatalf("attempt %d: %+v", attempts, d)
		}
	}
	if attempts < 12 || attempts > 60 {
		t.Errorf("%d attempts in two hours", attempts)
	}
	if ob.Status.Attempts != int32(attempts) || len(ob.Status.History) != 10 {
		t.Errorf("recorded %d attempts and %d in history, made %d", ob.Status.Attempts, len(ob.Status.History), attempts)
	}
}

func TestRetryAfterIsClamped(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ retryAfter, want time.Duration }{
		"none": {0, 0}, "seven seconds": {7 * time.Second, 7 * time.Second}, "unbounded": {math.MaxInt64, 10 * time.Minute},
		"maximum": {10 * time.Minute, 10 * time.Minute}, "negative": {-time.Hour, 0}, "most negative": {math.MinInt64, 0},
	} {
		if got := ratelimit.RetryAfter(defaults, tc.retryAfter); got != tc.want {
			t.Errorf("%s: %s, want %s", name, got, tc.want)
		}
	}
}

func TestDeadlineExcludesPausedTime(t *testing.T) {
	t.Parallel()
	ago := func(d time.Duration) *metav1.Time { return metaTime(noon.Add(-d)) }
	for name, tc := range map[string]struct {
		st     v1alpha1.NotificationOutboxStatus
		want   time.Time
		wantOK bool
	}{
		"no deadline before the first attempt":     {st: v1alpha1.NotificationOutboxStatus{ExcusedSeconds: 9, ExcusedSince: ago(time.Hour)}},
		"from the first attempt":                   {st: v1alpha1.NotificationOutboxStatus{RetryStartTime: ago(time.Hour)}, want: noon.Add(23 * time.Hour), wantOK: true},
		"excludes past pauses":                     {st: v1alpha1.NotificationOutboxStatus{RetryStartTime: ago(2 * time.Hour), ExcusedSeconds: 1800}, want: noon.Add(22*time.Hour + 30*time.Minute), wantOK: true},
		"excludes the current pause":               {st: v1alpha1.NotificationOutboxStatus{RetryStartTime: ago(2 * time.Hour), ExcusedSeconds: 60, ExcusedSince: ago(time.Hour)}, want: noon.Add(23*time.Hour + time.Minute), wantOK: true},
		"clock skew does not shorten the deadline": {st: v1alpha1.NotificationOutboxStatus{RetryStartTime: ago(2 * time.Hour), ExcusedSince: ago(-time.Hour)}, want: noon.Add(22 * time.Hour), wantOK: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got, ok := outbox.RetryDeadline(&tc.st, defaults, noon)
			if ok != tc.wantOK || !got.Equal(tc.want) {
				t.Errorf("got %s, %t; want %s, %t", got, ok, tc.want, tc.wantOK)
			}
		})
	}
}

// I11: EffectivelyOnce requires idempotency keys, and lasts for the window from the first attempt.
func TestI11_GuaranteeHoldsWithinTheWindow(t *testing.T) {
	t.Parallel()
	first := metaTime(noon)
	for name, tc := range map[string]struct {
		provider *v1alpha1.NotificationProvider
		first    *metav1.Time
		now      time.Time
		want     v1alpha1.Guarantee
	}{
		"no provider":               {nil, nil, noon, v1alpha1.GuaranteeAtLeastOnce},
		"no keys":                   {makeProvider().Obj(), nil, noon, v1alpha1.GuaranteeAtLeastOnce},
		"keys, before any attempt":  {makeProvider().Keyed(time.Hour).Obj(), nil, noon, v1alpha1.GuaranteeEffectivelyOnce},
		"within the window":         {makeProvider().Keyed(time.Hour).Obj(), first, noon.Add(time.Hour - time.Nanosecond), v1alpha1.GuaranteeEffectivelyOnce},
		"when the window ends":      {makeProvider().Keyed(time.Hour).Obj(), first, noon.Add(time.Hour), v1alpha1.GuaranteeAtLeastOnce},
		"long after":                {makeProvider().Keyed(time.Hour).Obj(), first, noon.Add(1000 * time.Hour), v1alpha1.GuaranteeAtLeastOnce},
		"no keys, after an attempt": {makeProvider().Obj(), first, noon, v1alpha1.GuaranteeAtLeastOnce},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			st := &v1alpha1.NotificationOutboxStatus{FirstAttemptTime: tc.first, RetryStartTime: metaTime(tc.now)}
			if got := outbox.GuaranteeNow(&v1alpha1.NotificationOutboxSpec{}, st, tc.provider, tc.now); got != tc.want {
				t.Errorf("%s, want %s", got, tc.want)
			}
		})
	}
	if got := outbox.ProviderGuarantee(makeProvider().Keyed(time.Hour).Obj()); got != v1alpha1.GuaranteeEffectivelyOnce {
		t.Errorf("a provider that keeps keys gives %s", got)
	}
}

// I11: if the response comes after the window, the provider may already have forgotten the key.
func TestI11_ResponseAfterWindowIsNotEffectivelyOnce(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Keyed(time.Hour).Obj()
	for name, tc := range map[string]struct {
		responseTime time.Time
		want         v1alpha1.Guarantee
	}{
		"response within the window":        {noon.Add(time.Hour - time.Second), v1alpha1.GuaranteeEffectivelyOnce},
		"response at the end of the window": {noon.Add(time.Hour), v1alpha1.GuaranteeAtLeastOnce},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, _, ob := newItemAndOutbox(provider)
			ob.Status = v1alpha1.NotificationOutboxStatus{
				Phase: v1alpha1.OutboxPending, Attempts: 2, FirstAttemptTime: metaTime(noon), RetryStartTime: metaTime(noon),
			}
			start := outbox.RunningAttempt{Number: 2, Holder: "a", At: noon.Add(time.Hour - time.Minute)}
			st := outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(200), tc.responseTime, tc.responseTime)
			if st.Phase != v1alpha1.OutboxSent || st.Guarantee != tc.want {
				t.Errorf("%s as %s, want Sent as %s", st.Phase, st.Guarantee, tc.want)
			}
		})
	}
}
