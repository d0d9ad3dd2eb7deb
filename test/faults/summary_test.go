// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"text/tabwriter"

	"github.com/workitem-operator/workitem-operator/test/faults/points"
)

// maxDetailedFailures is how many failed worlds print their full state. The others print only their violations.
const maxDetailedFailures = 5

// totals holds the results of the whole run.
type totals struct {
	mu     sync.Mutex
	rows   map[string]*row
	worlds map[string]*worldRow
	failed int
	// skipped counts the worlds that ended without reaching their optional point.
	skipped int
	// recheckedWorlds and reconciles are the size of the final I10 check.
	recheckedWorlds, reconciles int
}

// row holds the results of one scenario.
type row struct {
	points, variants, worlds, violations, extra int
}

// worldRow holds the result of one world.
type worldRow struct {
	scenario, name string
	violations     bool
}

var total = &totals{rows: map[string]*row{}, worlds: map[string]*worldRow{}}

func (s *totals) row(scenario string) *row {
	if s.rows[scenario] == nil {
		s.rows[scenario] = &row{}
	}
	return s.rows[scenario]
}

// points records a scenario's points and variants, including those outside the sample.
func (s *totals) points(sc *scenario, names []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.row(sc.name)
	r.points = len(names)
	for _, name := range names {
		r.variants += len(sc.faultsAt(name))
	}
}

// add records the result of a world.
func (s *totals) add(w *world, trap *points.Trap, v evaluation) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.worlds[w.Namespace] = &worldRow{scenario: w.scenario.name, name: w.t.Name(), violations: len(v.violations) > 0}
	r := s.row(w.scenario.name)
	if trap != nil {
		r.worlds++
	}
	if len(v.violations) > 0 {
		r.violations++
	} else {
		r.extra += v.extra
	}
}

func (s *totals) countSkipped() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.skipped++
}

// details returns the full state of a failed world, or "" after maxDetailedFailures.
func (s *totals) details(w *world) string {
	s.mu.Lock()
	s.failed++
	many := s.failed > maxDetailedFailures
	s.mu.Unlock()
	if many {
		return ""
	}
	return w.State()
}

// passedNamespaces returns the namespaces of the worlds without violations.
func (s *totals) passedNamespaces() map[string]bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := map[string]bool{}
	for namespace, w := range s.worlds {
		if !w.violations {
			out[namespace] = true
		}
	}
	return out
}

func (s *totals) recordRecheck(worlds, reconciles int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.recheckedWorlds, s.reconciles = worlds, reconciles
}

// recordRecheckViolation counts a violation of the final I10 check and returns the world's name.
func (s *totals) recordRecheckViolation(namespace string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := s.worlds[namespace]
	s.row(w.scenario).violations++
	return w.name
}

func (s *totals) print(to io.Writer) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.rows) == 0 {
		return
	}
	table := tabwriter.NewWriter(to, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "scenario\tpoints\tvariants\tworlds\tviolations\texplained retries\t")
	sum := row{}
	for _, name := range slices.Sorted(maps.Keys(s.rows)) {
		r := s.rows[name]
		fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%d\t\n", name, r.points, r.variants, r.worlds, r.violations, r.extra)
		sum.points += r.points
		sum.variants += r.variants
		sum.worlds += r.worlds
		sum.violations += r.violations
		sum.extra += r.extra
	}
	_ = table.Flush()
	fmt.Fprintf(to, "a new manager rechecked %d worlds in %d reconciles\n", s.recheckedWorlds, s.reconciles)
	fmt.Fprintf(to, "%d worlds were skipped because they did not reach their optional point\n", s.skipped)
	fmt.Fprintf(to, "faults: %d points, %d variants, %d worlds, %d violations\n", sum.points, sum.variants, sum.worlds, sum.violations)
}
