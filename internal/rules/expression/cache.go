// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression

import "sync"

// maxCacheEntries limits the cache. Each provider has one expression, so the limit is rarely reached; beyond it,
// evicted expressions are recompiled.
const maxCacheEntries = 256

// programCache holds recent compilation results, including errors. A provider evaluates the same expression for
// thousands of events.
var programCache = cache{entries: map[cacheKey]cacheEntry{}}

type cache struct {
	mu      sync.Mutex
	entries map[cacheKey]cacheEntry
}

type cacheKey struct {
	source string
	want   Result
}

type cacheEntry struct {
	program *Program
	err     error
}

func (c *cache) get(source string, want Result) (*Program, error) {
	key := cacheKey{source, want}
	c.mu.Lock()
	entry, ok := c.entries[key]
	c.mu.Unlock()
	if ok {
		return entry.program, entry.err
	}
	entry.program, entry.err = compileProgram(source, want)
	c.mu.Lock()
	defer c.mu.Unlock()
	for other := range c.entries { // Evict arbitrary entries until there is room.
		if len(c.entries) < maxCacheEntries {
			break
		}
		delete(c.entries, other)
	}
	c.entries[key] = entry
	return entry.program, entry.err
}
