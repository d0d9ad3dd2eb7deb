// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"net/http"

	"golang.org/x/time/rate"
	"k8s.io/utils/clock"
)

const (
	// maxRate is how many requests a second a replica answers in the long run, and maxBurst how
	// many at once. A pass over processed items is cheap. What costs is to ask the API server
	// about each caller.
	maxRate  = 50
	maxBurst = 400
	// maxInFlight is how many requests a replica handles at the same time, including those that
	// wait.
	maxInFlight = 512
)

// limiter protect the operator and the API server from a caller that asks too often.
type limiter struct {
	clock    clock.PassiveClock
	bucket   *rate.Limiter
	inFlight chan struct{}
}

func newLimiter(clk clock.PassiveClock) *limiter {
	return &limiter{clock: clk, bucket: rate.NewLimiter(maxRate, maxBurst), inFlight: make(chan struct{}, maxInFlight)}
}

// acquire admits a request, or refuses it because there are too many. If it is admitted, the
// caller must call leave afterwards.
func (l *limiter) acquire(w http.ResponseWriter) (release func(), prob *problem) {
	if !l.bucket.AllowN(l.clock.Now(), 1) {
		w.Header().Set("Retry-After", "1")
		return nil, newProblem(http.StatusTooManyRequests, "too many requests: one pass processes everything that is due, so call again in a second")
	}
	select {
	case l.inFlight <- struct{}{}:
		return func() { <-l.inFlight }, nil
	default:
		w.Header().Set("Retry-After", "5")
		return nil, newProblem(http.StatusTooManyRequests, "too many requests are waiting: call again later, or without wait")
	}
}
