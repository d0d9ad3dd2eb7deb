// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"sync"
	"text/tabwriter"

	"github.com/workitem-operator/workitem-operator/test/util/invariants"
)

// result holds the measurements for one fault.
type result struct {
	fault     string
	processes int
	items     int
	calls     int
	effects   int
	// causes counts the repeated requests by cause.
	causes      invariants.Causes
	unexplained int
	lost        int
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
	slices.SortFunc(t.results, func(a, b result) int { return cmp.Compare(a.fault, b.fault) })
	w := tabwriter.NewWriter(to, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "fault\tprocesses\titems\trequests\teffects\tlost\tunexplained\texplained retries")
	var sum result
	explained := 0
	for _, r := range t.results {
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%d\t%d\t%s\n", r.fault, r.processes, r.items, r.calls, r.effects, r.lost, r.unexplained, r.causes)
		sum.items += r.items
		sum.calls += r.calls
		sum.effects += r.effects
		sum.lost += r.lost
		sum.unexplained += r.unexplained
		explained += r.causes.Sum()
	}
	_ = w.Flush()
	fmt.Fprintf(to, "chaos: %d faults, %d items, %d calls, %d effects, %d extra calls explained, %d lost, %d unexplained\n",
		len(t.results), sum.items, sum.calls, sum.effects, explained, sum.lost, sum.unexplained)
}
