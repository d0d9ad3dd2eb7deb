// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"net/http"

	"golang.org/x/time/rate"
	"k8s.io/utils/clock"
)

const (
	// maxRate (requests per second) and maxBurst are the rate limit of one replica. The limit is mainly for the API server, which
	// authenticates and authorizes each caller. Processing the same items again costs little.
	maxRate  = 50
	maxBurst = 400
	// maxInFlight limits concurrent requests per replica, including those waiting for notifications.
	maxInFlight = 512
)

// limiter protects the operator and the API server from excessive requests.
type limiter struct {
	clock    clock.PassiveClock
	bucket   *rate.Limiter
	inFlight chan struct{}
}

func newLimiter(clk clock.PassiveClock) *limiter {
	return &limiter{clock: clk, bucket: rate.NewLimiter(maxRate, maxBurst), inFlight: make(chan struct{}, maxInFlight)}
}

// acquire admits a request, or returns a 429 response if requests arrive too fast or too many are running. The caller must call
// release when an admitted request has finished.
func (l *limiter) acquire(w http.ResponseWriter) (release func(), prob *problem) {
	if !l.bucket.AllowN(l.clock.Now(), 1) {
		w.Header().Set("Retry-After", "1")
		return nil, newProblem(http.StatusTooManyRequests, "rate limit exceeded: retry in a second; one request processes all due items")
	}
	select {
	case l.inFlight <- struct{}{}:
		return func() { <-l.inFlight }, nil
	default:
		w.Header().Set("Retry-After", "5")
		return nil, newProblem(http.StatusTooManyRequests, "too many concurrent requests: retry later, or omit the wait parameter")
	}
}
