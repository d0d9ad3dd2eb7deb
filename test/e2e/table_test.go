// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"io"
	"sync"
	"text/tabwriter"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/invariants"
)

// result holds the measurements of one scenario.
type result struct {
	scenario              string
	items, calls, effects int
	lost, unexplained     int
	took                  time.Duration
	// pause is the longest delay between an item's due time and its notification.
	pause time.Duration
	// causes counts the repeated requests by cause.
	causes invariants.Causes
}

// table collects the results of all tests.
type table struct {
	mu      sync.Mutex
	results []result
}

var results table

func (t *table) add(r result) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.results = append(t.results, r)
}

// print writes the table followed by a line of totals.
func (t *table) print(to io.Writer) {
	t.mu.Lock()
	defer t.mu.Unlock()
	w := tabwriter.NewWriter(to, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "scenario\titems\trequests\teffects\tlost\tunexplained\tlongest pause\tseconds\texplained retries")
	var sum result
	for _, r := range t.results {
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%d\t%.1f s\t%.0f\t%s\n", r.scenario, r.items, r.calls, r.effects, r.lost, r.unexplained,
			r.pause.Seconds(), r.took.Seconds(), r.causes)
		sum.items += r.items
		sum.calls += r.calls
		sum.effects += r.effects
		sum.lost += r.lost
		sum.unexplained += r.unexplained
		sum.took += r.took
	}
	_ = w.Flush()
	fmt.Fprintf(to, "e2e: %d scenarios, %d items, %d calls, %d effects, %d lost, %d unexplained, %.0f s\n",
		len(t.results), sum.items, sum.calls, sum.effects, sum.lost, sum.unexplained, sum.took.Seconds())
}
