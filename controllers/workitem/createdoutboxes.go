// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// createdTTL is how long a created outbox may take to appear in the cache. After that, this
// process looks for it as if it had not created it.
const createdTTL = 30 * time.Second

// createdOutboxes remembers the outboxes that this process has created and that may not be in its cache
// yet. That saves a read, and a create that would fail.
type createdOutboxes struct {
	mu        sync.Mutex
	createdAt map[types.NamespacedName]time.Time
	// sweepAt is the number of names at which old ones are removed next.
	sweepAt int
}

func (c *createdOutboxes) add(key types.NamespacedName, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.createdAt == nil {
		c.createdAt = map[types.NamespacedName]time.Time{}
	}
	c.createdAt[key] = now
	if len(c.createdAt) > max(c.sweepAt, minSweepSize) {
		for other, at := range c.createdAt {
			if now.Sub(at) >= createdTTL {
				delete(c.createdAt, other)
			}
		}
		c.sweepAt = 2 * len(c.createdAt) // Otherwise each notification of a burst would sweep.
	}
}

// minSweepSize is the number of names up to which old ones are never removed.
const minSweepSize = 4096

func (c *createdOutboxes) isRecent(key types.NamespacedName, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	at, ok := c.createdAt[key]
	if ok && now.Sub(at) >= createdTTL {
		delete(c.createdAt, key)
		return false
	}
	return ok
}

func (c *createdOutboxes) forget(key types.NamespacedName) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.createdAt, key)
}
