// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"sync"
	"time"
)

const (
	// maxConcurrentReports limits concurrent status writes that only report notification results. Unlike transitions,
	// outboxes and delivery attempts, these writes can wait. The limit keeps their share small on a busy API server,
	// and two are enough to saturate the CPUs of an idle one.
	maxConcurrentReports = 2
	// reportRetrySpacing is the interval between the retries of deferred reports.
	reportRetrySpacing = 4 * time.Millisecond
)

// reportLimiter limits concurrent status writes that only report notification results. The zero value is ready to use.
type reportLimiter struct {
	mu      sync.Mutex
	running int
	// lastRetry is the retry time of the most recently deferred report.
	lastRetry time.Time
}

// tryAcquire takes a slot and returns zero; the caller must then call release. If no slot is free, it returns the delay
// before the next try.
func (r *reportLimiter) tryAcquire(now time.Time) (wait time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running < maxConcurrentReports {
		r.running++
		return 0
	}
	if r.lastRetry.Before(now) {
		r.lastRetry = now
	}
	r.lastRetry = r.lastRetry.Add(reportRetrySpacing)
	return r.lastRetry.Sub(now)
}

func (r *reportLimiter) release() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.running--
}
