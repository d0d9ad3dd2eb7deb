// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"
)

var (
	full    = flag.Bool("full", false, "explore every space completely instead of only its first steps")
	deep    = flag.Int("deep", 1, "with -full, multiply every budget by this factor")
	without = flag.String("without", "", "disable the named mechanism; an unknown name lists the mechanisms")
	write   = flag.Bool("write", false, "with -full, record the state counts in testdata/states.txt")
)

// firstSteps is how deep the spaces are explored without -full.
const firstSteps = 8

func TestMain(m *testing.M) {
	flag.Parse()
	code := m.Run()
	if *full {
		explored.print(os.Stdout)
	}
	if code == 0 && *full && *write {
		if err := explored.record(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			code = 1
		}
	}
	os.Exit(code) //nolint:forbidigo // TestMain is the main of the test binary.
}

// TestModel explores every space and reports the shortest trace to a violation.
func TestModel(t *testing.T) {
	t.Parallel()
	off := parseMechanism(t, *without)
	known, err := readRecordedSizes()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range spaces() {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.off = off
			if !*full {
				c.depth = firstSteps
			} else if *deep > 1 {
				c.budget = c.budget.multiply(uint8(*deep))
			}
			f := explore(c)
			explored.add(c.name, f)
			if f.violation != "" {
				t.Fatalf("%s\n  %s", f.violation, strings.Join(f.trace, "\n  "))
			}
			if got := f.size(); *full && *deep == 1 && !*write && off == noMechanism && got != known[c.name] {
				t.Errorf("explored %s, but testdata has %q; run with -write if the change is intended", got, known[c.name])
			}
		})
	}
}

// parseMechanism returns the mechanism with the given name.
func parseMechanism(t *testing.T, name string) mechanism {
	t.Helper()
	if name == "" {
		return noMechanism
	}
	var names []string
	for m := noMechanism + 1; m < mechanismCount; m++ {
		if m.String() == name {
			return m
		}
		names = append(names, fmt.Sprintf("%q: %s", m, m.describeAbsence()))
	}
	t.Fatalf("unknown mechanism %q; valid names:\n  %s", name, strings.Join(names, "\n  "))
	return noMechanism
}

// multiply returns the budget with every limit multiplied by n.
func (b budget) multiply(n uint8) budget {
	for _, of := range []*uint8{&b.Ticks, &b.Long, &b.Crashes, &b.LostCalls, &b.LostWrites, &b.Stalls, &b.Stale, &b.Rejections, &b.Edits, &b.Decisions} {
		*of *= n
	}
	return b
}

// size formats an exploration as it is recorded in recordFile.
func (f exploration) size() string { return fmt.Sprintf("%d states, depth %d", f.states, f.depth) }

// recordFile has the size of each space, by its name.
const recordFile = "testdata/states.txt"

func readRecordedSizes() (map[string]string, error) {
	raw, err := os.ReadFile(recordFile)
	if err != nil {
		return nil, fmt.Errorf("reading the state counts: %w", err)
	}
	out := map[string]string{}
	for line := range strings.Lines(string(raw)) {
		if name, size, ok := strings.Cut(strings.TrimSpace(line), ": "); ok && !strings.HasPrefix(line, "#") {
			out[name] = size
		}
	}
	return out, nil
}

// explored collects the results of this run.
var explored = &results{by: map[string]exploration{}}

type results struct {
	mu sync.Mutex
	by map[string]exploration
}

func (r *results) add(name string, f exploration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.by[name] = f
}

// each calls f for every explored space, in the order of spaces.
func (r *results) each(f func(name string, of exploration)) {
	for _, c := range spaces() {
		if of, ok := r.by[c.name]; ok {
			f(c.name, of)
		}
	}
}

func (r *results) print(to io.Writer) {
	if len(r.by) == 0 {
		return
	}
	table := tabwriter.NewWriter(to, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "space\tstates\tsteps\tdepth\tcomplete\tdocumented gaps\tseconds\t")
	states, gaps, violations := 0, 0, 0
	r.each(func(name string, f exploration) {
		end := "yes"
		if !f.complete {
			end = "no"
		}
		if f.violation != "" {
			violations++
		}
		states, gaps = states+f.states, gaps+f.gaps
		fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%s\t%d\t%.1f\t\n", name, f.states, f.transitions, f.depth, end, f.gaps, f.seconds)
	})
	_ = table.Flush()
	fmt.Fprintf(to, "model: %d spaces, %d states, %d violations\n", len(r.by), states, violations)
}

func (r *results) record() error {
	var out strings.Builder
	out.WriteString("# The number of states in each space. make test-model PROOF_FLAGS=-write writes this file.\n")
	r.each(func(name string, f exploration) { fmt.Fprintf(&out, "%s: %s\n", name, f.size()) })
	if err := os.WriteFile(recordFile, []byte(out.String()), 0o600); err != nil {
		return fmt.Errorf("writing the state counts: %w", err)
	}
	return nil
}

// spaceOf returns the space with the given name.
func spaceOf(t *testing.T, name string) *config {
	t.Helper()
	all := spaces()
	i := slices.IndexFunc(all, func(c *config) bool { return c.name == name })
	if i < 0 {
		t.Fatalf("unknown space %q", name)
	}
	return all[i]
}
