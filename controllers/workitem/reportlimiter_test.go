// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"testing"
	"time"
)

func TestReportLimiterLimitsConcurrencyAndSpacesRetries(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	r := &reportLimiter{}
	for range maxConcurrentReports {
		if wait := r.tryAcquire(now); wait != 0 {
			t.Fatalf("got a wait of %s although a slot is free", wait)
		}
	}
	// Each deferred report is retried slightly later than the previous one.
	for i := 1; i <= 3; i++ {
		if got, want := r.tryAcquire(now), time.Duration(i)*reportRetrySpacing; got != want {
			t.Errorf("number %d waits for %s, want %s", i, got, want)
		}
	}
	later := now.Add(time.Minute)
	if got := r.tryAcquire(later); got != reportRetrySpacing {
		t.Errorf("after a pause the next one waits for %s, want %s", got, reportRetrySpacing)
	}
	r.release()
	if wait := r.tryAcquire(later); wait != 0 {
		t.Errorf("got a wait of %s after a slot was released", wait)
	}
}
