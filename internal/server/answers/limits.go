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
	// buckets is how many groups links fall into. A link that is asked for too often holds up those of its
	// group alone, and the memory is the same for any number of links.
	buckets = 256
	// maxOpen is how many requests are handled at the same time.
	maxOpen = 64
)

// limits protect the API server from whoever has a link. Requests without a valid one do not get there.
type limits struct {
	clock  clock.PassiveClock
	seed   maphash.Seed
	bucket [buckets]*rate.Limiter
	open   chan struct{}
}

func newLimits(clk clock.PassiveClock) *limits {
	l := &limits{clock: clk, seed: maphash.MakeSeed(), open: make(chan struct{}, maxOpen)}
	for i := range l.bucket {
		l.bucket[i] = rate.NewLimiter(linkRate, linkBurst)
	}
	return l
}

// enter admits a request with a valid token; ok is false if there are too many. Call leave after an admitted one.
func (l *limits) enter(token string) (leave func(), ok bool) {
	if !l.bucket[maphash.String(l.seed, token)%buckets].AllowN(l.clock.Now(), 1) {
		return nil, false
	}
	select {
	case l.open <- struct{}{}:
		return func() { <-l.open }, true
	default:
		return nil, false
	}
}
