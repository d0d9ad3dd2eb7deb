// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// figure is one measured value.
type figure struct {
	Case  string  `json:"case"`
	Name  string  `json:"name"`
	Value float64 `json:"value"`
	Unit  string  `json:"unit,omitempty"`
	// Target is the expected range: <= or >= followed by a number.
	Target string `json:"target,omitempty"`
}

// isOffTarget reports whether the figure has a target and misses it.
func (f figure) isOffTarget() bool {
	var op string
	var limit float64
	if n, _ := fmt.Sscan(f.Target, &op, &limit); n != 2 {
		return false
	}
	return (op == "<=" && f.Value > limit) || (op == ">=" && f.Value < limit)
}

// isRatio reports whether the figure compares two measurements of one run.
func (f figure) isRatio() bool { return strings.HasPrefix(f.Name, "ratio") }

// isErrorCount reports whether the figure counts violations of a guarantee.
func (f figure) isErrorCount() bool {
	return f.Name == "duplicates" || f.Name == "losses" || f.Name == figureWrongLinks
}

// result is a figure in a report.
type result struct {
	figure
	// Samples holds the value of each run, in order, if Value is the median of several.
	Samples []float64 `json:"samples,omitempty"`
	// Interval is the confidence interval of the median, for a ratio with enough samples.
	Interval *interval `json:"interval,omitempty"`
}

// formatValue returns the value with its unit or its confidence interval.
func (r *result) formatValue() string {
	if r.Interval != nil {
		return fmt.Sprintf("%s (95%% CI %.2f to %.2f)", formatNumber(r.Value), r.Interval.Low, r.Interval.High)
	}
	return strings.TrimSpace(formatNumber(r.Value) + " " + r.Unit)
}

// formatRange returns the minimum and maximum of the samples, or "" if there are none.
func (r *result) formatRange() string {
	if len(r.Samples) == 0 {
		return ""
	}
	return formatNumber(slices.Min(r.Samples)) + " to " + formatNumber(slices.Max(r.Samples))
}

// report holds the results of one run.
type report struct {
	Time    time.Time `json:"time"`
	Machine machine   `json:"machine"`
	Figures []result  `json:"figures"`
}

// machine describes the environment of the run.
type machine struct {
	CPU      string `json:"cpu"`
	CPUs     int    `json:"cpus"`
	MemoryMB int    `json:"memoryMB"`
	System   string `json:"system"`
	Go       string `json:"go"`
	Server   string `json:"kubeAPIServer"`
	Commit   string `json:"commit"`
}

func describeMachine(root string) machine {
	m := machine{CPUs: runtime.NumCPU(), System: runtime.GOOS + "/" + runtime.GOARCH, Go: runtime.Version()}
	m.CPU = readProcField("/proc/cpuinfo", "model name")
	var kb int
	if n, _ := fmt.Sscan(readProcField("/proc/meminfo", "MemTotal"), &kb); n == 1 {
		m.MemoryMB = kb / 1024
	}
	if out, err := exec.Command("git", "-C", root, "describe", "--always", "--dirty", "--abbrev=12").Output(); err == nil {
		m.Commit = strings.TrimSpace(string(out))
	}
	return m
}

// readProcField returns the value of a "name: value" line in a /proc file.
func readProcField(path, name string) string {
	text, _ := os.ReadFile(path)
	for line := range strings.Lines(string(text)) {
		if key, value, found := strings.Cut(line, ":"); found && strings.TrimSpace(key) == name {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

func (r *report) add(figures ...figure) {
	for _, f := range figures {
		r.Figures = append(r.Figures, result{figure: f})
	}
}

// addMedians adds the median of each figure over several runs. A figure that a run lacks is 0 in that run.
func (r *report) addMedians(runs [][]figure) {
	var results []result
	for i, figures := range runs {
		for _, f := range figures {
			at := slices.IndexFunc(results, func(known result) bool { return known.Name == f.Name })
			if at < 0 {
				at = len(results)
				results = append(results, result{figure: f, Samples: make([]float64, len(runs))})
			}
			results[at].Samples[i] = f.Value
		}
	}
	for i := range results {
		results[i].Value = median(results[i].Samples)
		if results[i].isRatio() {
			results[i].Interval = medianInterval(results[i].Samples)
		}
	}
	r.Figures = append(r.Figures, results...)
}

// burstFigure returns a figure of the burst case, or NaN if it was not measured.
func (r *report) burstFigure(name string) float64 { return r.findValue("burst", name) }

// findValue returns the value of a figure, or NaN if it was not measured.
func (r *report) findValue(caseName, name string) float64 {
	for _, f := range r.Figures {
		if f.Case == caseName && f.Name == name {
			return f.Value
		}
	}
	return math.NaN()
}

// print writes the table.
func (r *report) print(to io.Writer) {
	w := tabwriter.NewWriter(to, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "case\tfigure\tvalue\trange\ttarget\t")
	for _, f := range r.Figures {
		mark := ""
		if f.isOffTarget() {
			mark = "missed"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\n", f.Case, f.Name, f.formatValue(), f.formatRange(), f.Target, mark)
	}
	_ = w.Flush()
}

// formatNumber formats v with fewer decimals the larger it is.
func formatNumber(v float64) string {
	switch {
	case v == math.Trunc(v):
		return fmt.Sprintf("%.0f", v)
	case math.Abs(v) >= 100:
		return fmt.Sprintf("%.0f", v)
	case math.Abs(v) >= 10:
		return fmt.Sprintf("%.1f", v)
	}
	return fmt.Sprintf("%.2f", v)
}

func (r *report) write(path string) error {
	text, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return fmt.Errorf("encoding the report: %w", err)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return fmt.Errorf("creating a directory for the report: %w", err)
	}
	return os.WriteFile(path, append(text, '\n'), 0o644)
}
