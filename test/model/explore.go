// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import "time"

// found is what the exploration of a space found.
type exploration struct {
	states, transitions, drained int
	// depth is how many steps the farthest state is away; complete tells that nothing is
	// left to explore within the budget.
	depth    int
	complete bool
	// gaps is how many calls were made by a process that was frozen for longer than its
	// claim: the documented gap.
	gaps    int
	seconds float64
	// violation is the first one, and trace the shortest way to it.
	violation string
	trace     []string
}

// explorer explores one space, breadth first.
type explorer struct {
	m    *model
	enc  encoder
	seen map[sum]struct{}
	ok   drained
	// origin says for each state, in the order in which they were found, from which one
	// it was reached and by which of its steps.
	origin []origin
}

type origin struct {
	from uint32
	nth  uint16
}

// frontier is a state that is still to be explored, and its number.
type frontier struct {
	s state
	n uint32
}

// explore explores a space. Nothing in it depends on chance or on the time: the same
// space always gives the same numbers.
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

// expand makes every step from one state.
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
