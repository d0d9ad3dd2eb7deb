// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestReport(t *testing.T) {
	t.Parallel()
	tree := t.TempDir()
	if err := os.WriteFile(filepath.Join(tree, "x.go"), []byte("one\ntwo 2\nthree\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m := func(name string) mutation {
		return mutation{Name: name, Protects: []string{"I3", "W1"}, Mechanism: "two", Change: "it is four", File: "x.go", Old: "two", New: "four", Tests: "^TestTwo$"}
	}
	good := result{mutation: m("good"), outcomeKind: caught, failedTests: []string{"TestTwo"}, duration: 1500 * time.Millisecond}
	var out strings.Builder
	if err := report(&out, tree, []result{good}); err != nil {
		t.Errorf("report() = %v, want nil when all mutations are caught", err)
	}
	if text := out.String(); !strings.HasSuffix(text, "\nmutations: 1 of 1 caught\n") || !strings.Contains(text, "good      I3,W1 two  TestTwo    1.5\n") {
		t.Errorf("unexpected report:\n%s", text)
	}
	out.Reset()
	bad := []result{good, {mutation: m("bad"), outcomeKind: survived}, {mutation: m("worse"), err: errors.New("it does not compile"), output: "test output"}}
	if err := report(&out, tree, bad); !errors.Is(err, errNotAllCaught) {
		t.Errorf("report() = %v, want errNotAllCaught", err)
	}
	for _, want := range []string{
		"SURVIVED TestTwo", "ERROR it does not compile", "bad survived: TestTwo passes although it is four\n",
		"--- x.go:2\n+++ bad\n-two 2\n+four 2\n", "test output", "\nmutations: 1 of 3 caught\n",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the report does not contain %q:\n%s", want, out.String())
		}
	}
}

func TestMarkdown(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	list := []mutation{{Name: "a-b", Protects: []string{"I1", "W2"}, Mechanism: "this | that", Change: "it is gone", Tests: "^TestA$|^TestB$"}}
	if err := printMarkdown(&out, list); err != nil {
		t.Fatal(err)
	}
	if want := "| I1, W2 | this \\| that | `a-b`: it is gone | `TestA`, `TestB` |\n"; !strings.HasSuffix(out.String(), want) {
		t.Errorf("got\n%s, want it to end with\n%s", out.String(), want)
	}
}
