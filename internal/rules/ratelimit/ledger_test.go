// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ratelimit_test

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func newLimit(requests int32, period time.Duration, burst int32) v1alpha1.RateLimit {
	return v1alpha1.RateLimit{Requests: requests, Period: v1alpha1.Duration{Duration: period}, Burst: burst}
}

// Replicas reserve without checking first, which is the worst case of stale caches, and restart at any time.
func TestReplicasTogetherNeverExceedTheLimit(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		requests := rapid.IntRange(1, 10).Draw(t, "requests")
		period := time.Duration(rapid.IntRange(1, 300).Draw(t, "period")) * time.Second
		limit := newLimit(int32(requests), period, rapid.Int32Range(0, int32(requests)).Draw(t, "burst"))
		var replicas [3]ratelimit.Ledger
		var reserved, sent []time.Time
		now := noon
		for range 60 {
			now = now.Add(ratelimit.Interval(limit) * time.Duration(rapid.IntRange(0, 12).Draw(t, "gap")) / 4)
			owner := rapid.IntRange(0, 2).Draw(t, "owner")
			if rapid.Bool().Draw(t, "restart") {
				replicas[owner] = ratelimit.Ledger{}
				for _, at := range slices.Backward(reserved) {
					replicas[owner].Observe(at)
				}
			}
			if at, ok := replicas[owner].Reserve(limit, now); ok {
				sent = append(sent, at)
			}
			replicas[(owner+1)%3].Observe(now)
			replicas[(owner+2)%3].Observe(now)
			reserved = append(reserved, now)
		}
		slices.SortFunc(sent, time.Time.Compare)
		for i := requests; i < len(sent); i++ {
			if window := sent[i].Sub(sent[i-requests]); window <= period {
				t.Fatalf("%d requests within %s", requests+1, window)
			}
		}
	})
}

func TestChangedLimitAppliesAtOnce(t *testing.T) {
	t.Parallel()
	var ledger ratelimit.Ledger
	high := newLimit(2000, time.Second, 0)
	for range 1000 {
		ledger.Reserve(high, noon)
	}
	if wait := ledger.Next(newLimit(10, time.Hour, 1)).Sub(noon); wait < time.Hour || wait > 62*time.Minute {
		t.Errorf("after lowering the limit the wait is %s, want one period", wait)
	}
	if wait := ledger.Next(high).Sub(noon); wait > ratelimit.MaxWait {
		t.Errorf("after raising the limit the wait is %s", wait)
	}
}
