// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	passing = "=== RUN   TestA\n=== RUN   TestA/x\n--- PASS: TestA (0.10s)\n    --- PASS: TestA/x (0.05s)\nPASS\n"
	failing = "=== RUN   TestA\n=== RUN   TestA/x\n    a_test.go:7: got 1, want 2\n--- FAIL: TestA (0.10s)\n    --- FAIL: TestA/x (0.05s)\nFAIL\n"
)

func TestParseTestResults(t *testing.T) {
	t.Parallel()
	got := parseTestResults(passing + "--- SKIP: TestS (0.00s)\n" + failing +
		// Log output that resembles result lines.
		"    a_test.go:9: --- FAIL: TestL (0.00s)\n    --- FAIL: TestM (0.00s)\nsaid: --- FAIL: TestN (0.00s)\n--- FAIL: TestO/y (0.00s)\n--- FAIL: TestP\n")
	want := testResults{passed: []string{"TestA", "TestA/x"}, failed: []string{"TestA", "TestA/x"}}
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(testResults{})); diff != "" {
		t.Errorf("results (-want +got):\n%s", diff)
	}
	if got := firstLogLine(failing); got != "a_test.go:7: got 1, want 2" {
		t.Errorf("firstLogLine() = %q", got)
	}
}

func TestClassify(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		tests       string
		run         testRun
		want        outcomeKind
		failedTests []string
		wantErr     string
	}{
		"the named test fails":         {"^TestA$", testRun{output: failing, code: 1}, caught, []string{"TestA"}, ""},
		"a named subtest fails":        {"^TestA$/^x$", testRun{output: failing, code: 1}, caught, []string{"TestA"}, ""},
		"one of several fails":         {"TestA|TestB", testRun{output: failing, code: 1}, caught, []string{"TestA"}, ""},
		"the named test passes":        {"^TestA$", testRun{output: passing}, survived, nil, ""},
		"another test fails":           {"^TestB$", testRun{output: failing, code: 1}, errored, nil, "none of the named"},
		"no test ran":                  {"^TestB$", testRun{output: "testing: warning: no tests to run\nPASS\n"}, errored, nil, "no test ran"},
		"only other tests ran":         {"^TestB$", testRun{output: passing}, errored, nil, "no test ran"},
		"the named subtest never ran":  {"^TestA$/^y$", testRun{output: passing}, errored, nil, "no test ran"},
		"the named test is skipped":    {"^TestA$", testRun{output: "--- SKIP: TestA (0.00s)\nPASS\n"}, errored, nil, "no test ran"},
		"the API server did not start": {"^TestA$", testRun{output: "", code: 1}, errored, nil, "none of the named"},
		"a panic":                      {"^TestA$", testRun{output: failing + "panic: oh\n", code: 2}, errored, nil, "panicked"},
		"a kill":                       {"^TestA$", testRun{output: "", code: -1}, errored, nil, "panicked"},
		"a timeout":                    {"^TestA$", testRun{output: failing, code: 1, timedOut: true}, errored, nil, "in time"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got, failedTests, err := classify(mutation{Tests: c.tests, Package: "./p"}, c.run)
			if got != c.want || !slices.Equal(failedTests, c.failedTests) || (err == nil) != (c.wantErr == "") {
				t.Fatalf("got %d by %v, %v; want %d by %v", got, failedTests, err, c.want, c.failedTests)
			}
			if err != nil && !strings.Contains(err.Error(), c.wantErr) {
				t.Errorf("error = %v, want it to contain %q", err, c.wantErr)
			}
		})
	}
}

func TestCheckBaseline(t *testing.T) {
	t.Parallel()
	a, x := mutation{Name: "a", Tests: "^TestA$"}, mutation{Name: "x", Tests: "^TestA$/^x$"}
	for name, c := range map[string]struct {
		list    []mutation
		run     testRun
		wantErr string
	}{
		"all pass":             {[]mutation{a, x}, testRun{output: passing}, ""},
		"one fails":            {[]mutation{a}, testRun{output: failing, code: 1}, "TestA"},
		"a test is missing":    {[]mutation{a, {Name: "b", Tests: "^TestB$"}}, testRun{output: passing}, "must catch b"},
		"a subtest is missing": {[]mutation{{Name: "y", Tests: "^TestA$/^y$"}}, testRun{output: passing}, "must catch y"},
		"the run times out":    {[]mutation{a}, testRun{output: passing, timedOut: true}, "in time"},
		"nonzero exit status":  {[]mutation{a}, testRun{output: passing, code: 1}, "exit status 1"},
	} {
		err := checkBaseline(c.list, c.run)
		if (err == nil) != (c.wantErr == "") || (err != nil && !strings.Contains(err.Error(), c.wantErr)) {
			t.Errorf("%s: got %v, want %q", name, err, c.wantErr)
		}
	}
}
