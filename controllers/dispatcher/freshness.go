// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"sync"
	"time"
)

// trustCacheFor is how long the cache of outboxes is trusted after its last event. That is
// enough for an outbox that is sent as soon as it appears, because its appearance is an event.
// It must not be longer: when a WorkItem is deleted, its outbox goes, and so does the Lease that
// tells of a call. A cache that is later than that may show an outbox as new that was sent.
const trustCacheFor = 2 * time.Second

// freshness remembers the last event of the cache of outboxes for each namespace: each may
// have a watch of its own. Its zero value is ready to use.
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

// isTrusted tells whether the cache is recent enough to be believed.
func (f *freshness) isTrusted(namespace string, now time.Time) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	at, ok := f.seen[namespace]
	// The monotonic clock stands still while the machine sleeps; the wall clock may be set.
	return ok && max(now.Sub(at), now.Round(0).Sub(at.Round(0))) < trustCacheFor
}
