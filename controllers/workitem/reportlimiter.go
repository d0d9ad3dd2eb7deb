// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"sync"
	"time"
)

const (
	// maxConcurrentReports is how many items may be written at once only to say how their notifications
	// have ended. Such a write can wait; transitions, outboxes and calls cannot. While the API
	// server is busy, its share is small, and when it is idle, two are enough for all of its
	// processors to be busy.
	maxConcurrentReports = 2
	// reportRetrySpacing is how far apart the passes are that try again after they have found no place.
	reportRetrySpacing = 4 * time.Millisecond
)

// reportLimiter lets a few writes through that only report ends. Its zero value is ready to use.
type reportLimiter struct {
	mu      sync.Mutex
	running int
	// lastRetry is when the last of those comes back that found no place.
	lastRetry time.Time
}

// tryAcquire takes a place for a report, which end gives back. Without one, it returns how long to wait.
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
