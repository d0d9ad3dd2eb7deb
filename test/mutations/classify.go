// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// outcomeKind classifies the result of a mutation.
type outcomeKind int

const (
	// errored means that the trial is inconclusive.
	errored outcomeKind = iota
	// caught means that a named test failed.
	caught
	// survived means that the named tests passed.
	survived
)

// testRun is the result of running a test binary.
type testRun struct {
	// output is the standard output, with -test.v.
	output string
	// code is the exit status: 0 if the tests passed, 1 if one failed, 2 after a panic.
	code     int
	timedOut bool
}

// testResults lists the tests and subtests that passed and failed in a run.
type testResults struct{ passed, failed []string }

// resultLine matches the line that the testing package prints when a test finishes. The lines of subtests are indented.
// Log output is also indented, and never starts a line.
var resultLine = regexp.MustCompile(`(?m)^ *--- (PASS|FAIL): (\S+) \([0-9.]+s\)$`)

func parseTestResults(output string) testResults {
	var t testResults
	for _, match := range resultLine.FindAllStringSubmatch(output, -1) {
		top := !strings.HasPrefix(match[0], " ")
		if top == strings.Contains(match[2], "/") {
			continue // Not printed by the testing package.
		}
		if match[1] == "PASS" {
			t.passed = append(t.passed, match[2])
		} else {
			t.failed = append(t.failed, match[2])
		}
	}
	return t
}

// classify returns the outcome of a mutation and the named tests that failed.
func classify(m mutation, run testRun) (outcomeKind, []string, error) {
	t := parseTestResults(run.output)
	switch {
	case run.timedOut:
		return errored, nil, errors.New("the tests did not finish in time")
	case run.code == 0:
		if !slices.ContainsFunc(t.passed, m.matchesTest) {
			return errored, nil, fmt.Errorf("no test ran: none in %s matches %q", m.Package, m.Tests)
		}
		return survived, nil, nil
	case run.code != 1:
		return errored, nil, fmt.Errorf("the tests panicked or were killed: exit status %d", run.code)
	}
	var failedTests []string
	for _, name := range t.failed {
		if m.matchesTopLevel(name) {
			failedTests = append(failedTests, name)
		}
	}
	if len(failedTests) == 0 {
		return errored, nil, errors.New("the run failed, but none of the named tests did")
	}
	return caught, failedTests, nil
}

// checkBaseline checks that the mutations' tests passed on the unmodified tree.
func checkBaseline(list []mutation, run testRun) error {
	t := parseTestResults(run.output)
	switch {
	case run.timedOut:
		return errors.New("without a mutation, the tests did not finish in time")
	case len(t.failed) > 0:
		return fmt.Errorf("without a mutation, these tests fail: %s", strings.Join(t.failed, ", "))
	case run.code != 0:
		return fmt.Errorf("without a mutation, the tests failed with exit status %d", run.code)
	}
	for _, m := range list {
		if !slices.ContainsFunc(t.passed, m.matchesTest) {
			return fmt.Errorf("no test ran: none in %s matches %q, which must catch %s", m.Package, m.Tests, m.Name)
		}
	}
	return nil
}

// firstLogLine returns the first line that a test logged, or "".
func firstLogLine(output string) string {
	return strings.TrimSpace(logLinePattern.FindString(output))
}

var logLinePattern = regexp.MustCompile(`(?m)^ +\w+\.go:\d+: .*$`)

// tail returns the last lines of text.
func tail(text string, lines int) string {
	all := strings.Split(strings.TrimRight(text, "\n"), "\n")
	return strings.Join(all[max(len(all)-lines, 0):], "\n")
}
