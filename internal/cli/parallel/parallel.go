// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package parallel spreads the work of a command over the CPUs.
package parallel

import (
	"iter"
	"sync"
)

// maxAhead limits the memory, because one value can be a large document.
const maxAhead = 8

// Map yields the result of convert for each value, in their order. It converts the next few values in other goroutines.
func Map[V, R any](values iter.Seq[V], convert func(V) R) iter.Seq[R] {
	return func(yield func(R) bool) {
		// A goroutine for each value would have to grow its stack each time.
		jobs := make(chan func(), maxAhead)
		var workers sync.WaitGroup
		for range maxAhead {
			workers.Go(func() {
				for job := range jobs {
					job()
				}
			})
		}
		defer workers.Wait() // If the caller stops, no goroutine may still use its values.
		defer close(jobs)
		var pending []chan R
		yieldOldest := func() bool {
			oldest := pending[0]
			pending = pending[1:]
			return yield(<-oldest)
		}
		for value := range values {
			result := make(chan R, 1)
			pending = append(pending, result)
			jobs <- func() { result <- convert(value) }
			if len(pending) == maxAhead && !yieldOldest() {
				return
			}
		}
		for len(pending) > 0 {
			if !yieldOldest() {
				return
			}
		}
	}
}
