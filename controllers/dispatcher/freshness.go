// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"sync"
	"time"
)

// trustCacheFor is how long the outbox cache is trusted after its last event. That is enough for an outbox that is
// sent as soon as it is created, because its creation is an event. It must not be longer: deleting a WorkItem deletes
// its outbox and the Lease that records a request, so an older cache may show an outbox as new that was already sent.
const trustCacheFor = 2 * time.Second

// freshness records the last event of the outbox cache per namespace, because each may have its own watch. The zero
// value is ready to use.
type freshness struct {
	mu   sync.Mutex
	seen map[string]time.Time
}

func (f *freshness) observeEvent(namespace string, now time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.seen == nil {
		f.seen = map[string]time.Time{}
	}
	f.seen[namespace] = now
}

// isTrusted reports whether the cache of a namespace is recent enough.
func (f *freshness) isTrusted(namespace string, now time.Time) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	at, ok := f.seen[namespace]
	// The monotonic clock stops while the machine is suspended, and the wall clock can be set back.
	return ok && max(now.Sub(at), now.Round(0).Sub(at.Round(0))) < trustCacheFor
}
