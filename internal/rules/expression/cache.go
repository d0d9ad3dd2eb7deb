// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression

import "sync"

// maxCacheEntries limits the cache. Each provider has at most three expressions, so the limit is rarely reached; beyond it,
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

// get returns the result of compiling an expression, and compiles it only if it is not cached.
func (c *cache) get(source string, want Result) (*Program, error) {
	key := cacheKey{source, want}
	entry, isCached := c.load(key)
	if !isCached {
		// The lock is not held here, so a slow compilation does not block other expressions.
		entry.program, entry.err = compileProgram(source, want)
		c.store(key, entry)
	}
	return entry.program, entry.err
}

func (c *cache) load(key cacheKey) (entry cacheEntry, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	entry, ok = c.entries[key]
	return entry, ok
}

// store adds an entry. If the cache is full, it first evicts arbitrary entries.
func (c *cache) store(key cacheKey, entry cacheEntry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for evicted := range c.entries {
		if len(c.entries) < maxCacheEntries {
			break
		}
		delete(c.entries, evicted)
	}
	c.entries[key] = entry
}
