// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"
)

// result is the result of one mutation.
type result struct {
	mutation

	outcomeKind outcomeKind
	// failedTests are the tests that caught the mutation.
	failedTests []string
	// err is why an errored trial is inconclusive, and output is an excerpt of the test output.
	err    error
	output string
	// duration covers the whole trial, and testDuration only its tests.
	duration, testDuration time.Duration
}

// outcome summarizes a result for the table and the progress log.
func (r result) outcome() string {
	switch r.outcomeKind {
	case caught:
		return strings.Join(r.failedTests, ", ")
	case survived:
		return "SURVIVED " + strings.Join(r.names(), ", ")
	case errored:
	}
	return "ERROR " + r.err.Error()
}

// report writes the table, the diff of each survivor and error, and the total. It returns an error unless every
// mutation was caught.
func report(out io.Writer, tree string, results []result) error {
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "MUTATION\tMECHANISM\tCAUGHT BY\tSECONDS")
	sum := 0
	for _, r := range results {
		if r.outcomeKind == caught {
			sum++
		}
		fmt.Fprintf(table, "%s\t%s %s\t%s\t%.1f\n", r.Name, strings.Join(r.Protects, ","), r.Mechanism, r.outcome(), r.duration.Seconds())
	}
	if err := table.Flush(); err != nil {
		return fmt.Errorf("writing the report: %w", err)
	}
	for _, r := range results {
		switch r.outcomeKind {
		case survived:
			fmt.Fprintf(out, "\n%s survived: %s passes although %s\n%s", r.Name, strings.Join(r.names(), ", "), r.Change, diff(tree, r.mutation))
		case errored:
			fmt.Fprintf(out, "\n%s: %v\n%s%s\n", r.Name, r.err, diff(tree, r.mutation), r.output)
		case caught:
		}
	}
	fmt.Fprintf(out, "\nmutations: %d of %d caught\n", sum, len(results))
	if sum < len(results) {
		return errNotAllCaught
	}
	return nil
}

// printList lists the mutations without running them.
func printList(out io.Writer, list []mutation) error {
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "MUTATION\tPROTECTS\tPACKAGE\tTESTS")
	for _, m := range list {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", m.Name, strings.Join(m.Protects, ","), m.Package, strings.Join(m.names(), ", "))
	}
	if err := table.Flush(); err != nil {
		return fmt.Errorf("writing the list: %w", err)
	}
	return nil
}

// printMarkdown writes the table for the documentation.
func printMarkdown(out io.Writer, list []mutation) error {
	fmt.Fprint(out, "| serves | mechanism | mutation | test |\n|---|---|---|---|\n")
	for _, m := range list {
		var tests []string
		for _, name := range m.names() {
			tests = append(tests, "`"+name+"`")
		}
		cells := []string{strings.Join(m.Protects, ", "), m.Mechanism, "`" + m.Name + "`: " + m.Change, strings.Join(tests, ", ")}
		for n, cell := range cells {
			cells[n] = strings.ReplaceAll(cell, "|", `\|`)
		}
		if _, err := fmt.Fprintf(out, "| %s |\n", strings.Join(cells, " | ")); err != nil {
			return fmt.Errorf("writing the table: %w", err)
		}
	}
	return nil
}
