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
	// maxOpen is how many requests a replica handles at the same time, including those that
	// wait.
	maxOpen = 512
)

// limits protect the operator and the API server from a caller that asks too often.
type limits struct {
	clock  clock.PassiveClock
	bucket *rate.Limiter
	open   chan struct{}
}

func newLimits(clk clock.PassiveClock) *limits {
	return &limits{clock: clk, bucket: rate.NewLimiter(maxRate, maxBurst), open: make(chan struct{}, maxOpen)}
}

// enter admits a request, or refuses it because there are too many. If it is admitted, the
// caller must call leave afterwards.
func (l *limits) enter(w http.ResponseWriter) (leave func(), refused *problem) {
	if !l.bucket.AllowN(l.clock.Now(), 1) {
		w.Header().Set("Retry-After", "1")
		return nil, refuse(http.StatusTooManyRequests, "too many requests: one pass processes everything that is due, so call again in a second")
	}
	select {
	case l.open <- struct{}{}:
		return func() { <-l.open }, nil
	default:
		w.Header().Set("Retry-After", "5")
		return nil, refuse(http.StatusTooManyRequests, "too many requests are waiting: call again later, or without wait")
	}
}
