// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression

import "sync"

// maxKept is how many expressions are kept compiled. Providers have one each, so that is rarely
// reached; with more of them, some are compiled again.
const maxKept = 256

// compiled has what became of the last expressions. A provider renders thousands of events with
// the same one.
var compiled cache

type cache struct {
	mu   sync.Mutex
	kept map[question]verdict
}

type question struct {
	source string
	gives  Result
}

type verdict struct {
	program *Program
	err     error
}

func (c *cache) get(source string, gives Result) (*Program, error) {
	asked := question{source, gives}
	c.mu.Lock()
	known, ok := c.kept[asked]
	c.mu.Unlock()
	if ok {
		return known.program, known.err
	}
	known.program, known.err = compile(source, gives)
	c.mu.Lock()
	defer c.mu.Unlock()
	for other := range c.kept {
		if len(c.kept) < maxKept {
			break
		}
		delete(c.kept, other)
	}
	if c.kept == nil {
		c.kept = map[question]verdict{}
	}
	c.kept[asked] = known
	return known.program, known.err
}
