// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestMarkdownTableShowsRangesAndMissedTargets(t *testing.T) {
	r := &report{}
	r.addMedians([][]figure{{{"burst", "ratio to the floor", 0.5, "", ">= 0.85"}}, {{"burst", "ratio to the floor", 1, "", ">= 0.85"}}})
	r.add(figure{"burst", "POST leases", 1, "per delivery", ""}, figure{"storm, 10 items", figureStormTime, 7, "s", ""})
	r.add(errorFigures("burst", 1, 2)...)
	path := filepath.Join(t.TempDir(), "results.json")
	var got strings.Builder
	if err := errors.Join(r.write(path), printMarkdown(&got, path)); err != nil {
		t.Fatal(err)
	}
	want := "| Case | Measurement | Result | Range | Target |\n|---|---|---|---|---|\n" +
		"| `burst` | Ratio to the floor | 0.75 | 0.50 to 1 | At least 0.85 (not met) |\n" +
		"| `storm`, 10 items | Time to last outcome | 7 s |  |  |\n" +
		"| All | Duplicate or lost notifications, and wrong answer links | 3 |  | At most 0 (not met) |\n"
	if got.String() != want {
		t.Errorf("got:\n%s\nwant:\n%s", got.String(), want)
	}
}

func TestBurstFiguresAreMediansOverAllRuns(t *testing.T) {
	run := func(cpu, conflicts float64, duplicates int) *measurement {
		m := &measurement{items: 1000, took: 1, settled: 1, cpu: cpu, serverCPU: 4 * cpu, duplicates: duplicates}
		m.requests = map[string]float64{"POST events": 100 * cpu, "PATCH events": 100}
		if conflicts > 0 {
			m.requests["PUT leases (409)"] = conflicts
		}
		return m
	}
	r := &report{}
	r.addRuns("burst", []*measurement{run(3, 0, 0), run(4, 500, 1), run(24, 0, 0)})
	for name, want := range map[string][3]float64{
		"manager CPU":    {4, 3, 24},
		"API server CPU": {16, 12, 96},
		"Events":         {0.5, 0.4, 2.5},
		// A request that a run did not make counts as zero for that run.
		"PUT leases (409)": {0, 0, 0.5},
		// A median would hide the duplicate.
		"duplicates": {1, 1, 1},
	} {
		at := slices.IndexFunc(r.Figures, func(f result) bool { return f.Name == name })
		if at < 0 {
			t.Fatalf("there is no figure %q", name)
		}
		f := r.Figures[at]
		got := [3]float64{f.Value, f.Value, f.Value}
		if len(f.Samples) > 0 {
			got[1], got[2] = slices.Min(f.Samples), slices.Max(f.Samples)
		}
		if got != want {
			t.Errorf("%s: got median, minimum and maximum %v, want %v", name, got, want)
		}
	}
}

// The expected ranks are those in the tables of the sign test.
func TestRatiosHaveConfidenceIntervals(t *testing.T) {
	for n, want := range map[int]string{
		5:  "3",
		6:  "3.50 (95% CI 1.00 to 6.00)",
		10: "5.50 (95% CI 2.00 to 9.00)",
		20: "10.5 (95% CI 6.00 to 15.00)",
	} {
		var runs [][]figure
		for rank := n; rank > 0; rank-- {
			runs = append(runs, []figure{{"burst", "ratio to the floor", float64(rank), "", ""}})
		}
		r := &report{}
		r.addMedians(runs)
		if got := r.Figures[0].formatValue(); got != want {
			t.Errorf("%d runs: got %q, want %q", n, got, want)
		}
	}
}
