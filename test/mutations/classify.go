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

// verdict is what became of a mutation.
type outcomeKind int

const (
	// broken means that the try says nothing about the tests.
	errored outcomeKind = iota
	// caught means that a named test failed.
	caught
	// survived means that the named tests passed.
	survived
)

// ended is what a run of a test binary came to.
type testRun struct {
	// output is what it wrote to its standard output, with -test.v.
	output string
	// code is its exit status: 0 if the tests passed, 1 if one failed, 2 after a panic.
	code int
	// late tells that it did not end in time.
	timedOut bool
}

// tally is the tests that passed and failed in a run, subtests included.
type testResults struct{ passed, failed []string }

// resultLine is the line that the testing package writes when a test has ended. Those
// of subtests are indented; what tests log is too, and never begins a line.
var resultLine = regexp.MustCompile(`(?m)^ *--- (PASS|FAIL): (\S+) \([0-9.]+s\)$`)

func parseTestResults(output string) testResults {
	var t testResults
	for _, match := range resultLine.FindAllStringSubmatch(output, -1) {
		top := !strings.HasPrefix(match[0], " ")
		if top == strings.Contains(match[2], "/") {
			continue // Not a line of the testing package.
		}
		if match[1] == "PASS" {
			t.passed = append(t.passed, match[2])
		} else {
			t.failed = append(t.failed, match[2])
		}
	}
	return t
}

// judge says what became of a mutation from the run of its tests, and which of them
// failed.
func classify(m mutation, run testRun) (outcomeKind, []string, error) {
	t := parseTestResults(run.output)
	switch {
	case run.timedOut:
		return errored, nil, errors.New("the tests did not end in time")
	case run.code == 0:
		if !slices.ContainsFunc(t.passed, m.matchesTest) {
			return errored, nil, fmt.Errorf("no test ran: none in %s matches %q", m.Package, m.Tests)
		}
		return survived, nil, nil
	case run.code != 1:
		return errored, nil, fmt.Errorf("the tests panicked, or did not get to their end: exit status %d", run.code)
	}
	var failedTests []string
	for _, name := range t.failed {
		if m.matchesTopLevel(name) {
			failedTests = append(failedTests, name)
		}
	}
	if len(failedTests) == 0 {
		return errored, nil, errors.New("the run failed, and none of the named tests did")
	}
	return caught, failedTests, nil
}

// judgeBaseline checks that the tests of mutations passed without any of them.
func checkBaseline(list []mutation, run testRun) error {
	t := parseTestResults(run.output)
	switch {
	case run.timedOut:
		return errors.New("without a mutation, the tests did not end in time")
	case len(t.failed) > 0:
		return fmt.Errorf("without a mutation, these tests fail: %s", strings.Join(t.failed, ", "))
	case run.code != 0:
		return fmt.Errorf("without a mutation, the tests end with exit status %d", run.code)
	}
	for _, m := range list {
		if !slices.ContainsFunc(t.passed, m.matchesTest) {
			return fmt.Errorf("no test ran: none in %s matches %q, which has to catch %s", m.Package, m.Tests, m.Name)
		}
	}
	return nil
}

// words is the first line that a test of a run logged; empty if there is none.
func firstLogLine(output string) string {
	return strings.TrimSpace(logLinePattern.FindString(output))
}

var logLinePattern = regexp.MustCompile(`(?m)^ +\w+\.go:\d+: .*$`)

// tail is the last lines of a text.
func tail(text string, lines int) string {
	all := strings.Split(strings.TrimRight(text, "\n"), "\n")
	return strings.Join(all[max(len(all)-lines, 0):], "\n")
}
