// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

// publishedPrefixes selects the figures without a target that the documentation shows, by the start of "case: name".
var publishedPrefixes = []string{
	"burst: floor", "burst: delivered", "burst: Events", "burst: API server CPU", "burst: allocated",
	"burst: object size", "steady: latency", "idle: resident memory", "sources: startup", "sources: additional memory", "used",
	"neighbour: ratio",
}

// publishedNames selects more of them in any case, by the start of the name.
var publishedNames = []string{
	figureStormTime, figurePeakMemory, "manager CPU", "messages", "rate limited", "write conflicts", "speedup", "time per item",
	"ratio of this version", "throughput as a fraction", "other items sent",
}

// isPublished reports whether the documentation has a row for the figure.
func (f figure) isPublished() bool {
	if f.isErrorCount() {
		return false // They share one row.
	}
	if f.Target != "" {
		return true
	}
	if strings.HasPrefix(f.Case, caseCommands) {
		return f.Name == "time" || f.isRatio()
	}
	return hasAnyPrefix(f.Case+": "+f.Name, publishedPrefixes) || hasAnyPrefix(f.Name, publishedNames)
}

func hasAnyPrefix(s string, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(s, prefix) })
}

// printMarkdown prints the results in a JSON file as the table of test/bench/README.md.
func printMarkdown(to io.Writer, path string) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("reading the results: %w", err)
	}
	var r report
	if err := json.Unmarshal(text, &r); err != nil {
		return fmt.Errorf("parsing the results in %s: %w", path, err)
	}
	fmt.Fprint(to, "| Case | Measurement | Result | Range | Target |\n|---|---|---|---|---|\n")
	errorCount := figure{Name: "duplicate or lost notifications, and wrong answer links", Target: "<= 0"}
	for _, f := range r.Figures {
		if f.isErrorCount() {
			errorCount.Value += f.Value
		}
		if f.isPublished() {
			name, _, _ := strings.Cut(f.Case, ",")
			fmt.Fprintln(to, formatRow("`"+name+"`"+f.Case[len(name):], f))
		}
	}
	fmt.Fprintln(to, formatRow("All", result{figure: errorCount}))
	return nil
}

func formatRow(label string, f result) string {
	target := strings.NewReplacer("<=", "At most", ">=", "At least").Replace(f.Target)
	if f.isOffTarget() {
		target += " (not met)"
	}
	value := strings.Replace(f.formatValue(), " %", "%", 1)
	return fmt.Sprintf("| %s | %s | %s | %s | %s |", label, strings.ToUpper(f.Name[:1])+f.Name[1:], value, f.formatRange(), target)
}
