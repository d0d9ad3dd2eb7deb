// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression

import "sync"

// maxCacheEntries is how many expressions are kept compiled. Providers have one each, so that is rarely
// reached; with more of them, some are compiled again.
const maxCacheEntries = 256

// programCache has what became of the last expressions. A provider renders thousands of events with
// the same one.
var programCache cache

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
	for other := range c.entries {
		if len(c.entries) < maxCacheEntries {
			break
		}
		delete(c.entries, other)
	}
	if c.entries == nil {
		c.entries = map[cacheKey]cacheEntry{}
	}
	c.entries[key] = entry
	return entry.program, entry.err
}
