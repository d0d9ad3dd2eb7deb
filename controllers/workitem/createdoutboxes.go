// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// createdTTL is how long a new outbox may take to appear in the cache. After that, the controller no longer assumes
// that it exists.
const createdTTL = 30 * time.Second

// createdOutboxes tracks the outboxes that this process created and that may not be in its cache yet. This saves a read
// and a create request that would fail.
type createdOutboxes struct {
	mu        sync.Mutex
	createdAt map[types.NamespacedName]time.Time
	// sweepAt is the size above which expired entries are next removed.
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
		c.sweepAt = 2 * len(c.createdAt) // Avoid a sweep for every notification in a burst.
	}
}

// minSweepSize is the size up to which expired entries are not swept.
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
