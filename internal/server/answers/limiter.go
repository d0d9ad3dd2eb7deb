// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"hash/maphash"

	"golang.org/x/time/rate"
	"k8s.io/utils/clock"
)

const (
	// linkRate is how many requests a second a link takes for long, and linkBurst how many at once: a message
	// to many people opens it as often.
	linkRate  = 2
	linkBurst = 60
	// bucketCount is how many groups links fall into. A link that is asked for too often holds up those of its
	// group alone, and the memory is the same for any number of links.
	bucketCount = 256
	// maxInFlight is how many requests are handled at the same time.
	maxInFlight = 64
)

// limiter protect the API server from whoever has a link. Requests without a valid one do not get there.
type limiter struct {
	clock    clock.PassiveClock
	seed     maphash.Seed
	buckets  [bucketCount]*rate.Limiter
	inFlight chan struct{}
}

func newLimiter(clk clock.PassiveClock) *limiter {
	l := &limiter{clock: clk, seed: maphash.MakeSeed(), inFlight: make(chan struct{}, maxInFlight)}
	for i := range l.buckets {
		l.buckets[i] = rate.NewLimiter(linkRate, linkBurst)
	}
	return l
}

// tryAcquire admits a request with a valid token; ok is false if there are too many. Call leave after an admitted one.
func (l *limiter) tryAcquire(token string) (release func(), ok bool) {
	if !l.buckets[maphash.String(l.seed, token)%bucketCount].AllowN(l.clock.Now(), 1) {
		return nil, false
	}
	select {
	case l.inFlight <- struct{}{}:
		return func() { <-l.inFlight }, true
	default:
		return nil, false
	}
}
