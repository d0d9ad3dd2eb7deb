// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import "time"

// exploration is the result of exploring a space.
type exploration struct {
	states, transitions, drained int
	// depth is the distance of the farthest state, in steps. complete is true if every state within the budget was
	// visited.
	depth    int
	complete bool
	// gaps counts the steps that only a documented limit of the guarantees permits.
	gaps    int
	seconds float64
	// violation is the first violation found, and trace the shortest path to it.
	violation string
	trace     []string
}

// explorer explores one space, breadth first.
type explorer struct {
	m    *model
	enc  encoder
	seen map[sum]struct{}
	ok   drained
	// origin records each state's predecessor and the step that led to it, in order of discovery.
	origin []origin
}

type origin struct {
	from uint32
	nth  uint16
}

// frontier is an unexplored state and its index in origin.
type frontier struct {
	s state
	n uint32
}

// explore explores a space. It is deterministic: the same space always yields the same counts.
func explore(c *config) exploration {
	began := time.Now()
	x := &explorer{m: newModel(c), seen: map[sum]struct{}{}, ok: drained{}}
	x.enc.m = x.m
	f := x.run()
	f.drained = len(x.ok)
	f.seconds = time.Since(began).Seconds()
	return f
}

func (x *explorer) run() (f exploration) {
	s := x.m.initialState()
	x.m.runNoOpReconciles(&s)
	x.seen[x.enc.sum(&s)] = struct{}{}
	x.origin = append(x.origin, origin{})
	level := []frontier{{s: s}}
	f.states = 1
	for len(level) > 0 && (x.m.depth == 0 || f.depth < x.m.depth) {
		var next []frontier
		for i := range level {
			at := &level[i]
			if reason := x.m.drain(&at.s, &x.enc, x.ok, nil); reason != "" {
				f.violation, f.trace = reason, x.trace(at.n, nil, true)
				return f
			}
			next = x.expand(&f, at, next)
			if f.violation != "" {
				return f
			}
		}
		level = next
		if len(next) > 0 {
			f.depth++
		}
	}
	f.complete = len(level) == 0
	return f
}

// expand takes every step from one state and appends the new states to next.
func (x *explorer) expand(f *exploration, at *frontier, next []frontier) []frontier {
	var nth uint16
	x.m.violation, x.m.gaps = "", 0
	x.m.next(&at.s, func(st step, n *state) {
		nth++
		if f.violation != "" {
			return
		}
		f.transitions++
		if x.m.violation != "" {
			f.violation = x.m.violation
			f.trace = x.trace(at.n, &st, false)
			return
		}
		x.m.runNoOpReconciles(n)
		key := x.enc.sum(n)
		if _, known := x.seen[key]; known {
			return
		}
		x.seen[key] = struct{}{}
		number := uint32(len(x.origin))
		x.origin = append(x.origin, origin{from: at.n, nth: nth})
		next = append(next, frontier{s: *n, n: number})
		f.states++
	})
	f.gaps += x.m.gaps
	return next
}
