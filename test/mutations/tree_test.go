// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestMutateRequiresExactlyOneMatch(t *testing.T) {
	t.Parallel()
	m := mutation{File: "x.go", Old: "b", New: "c"}
	if got, err := mutate("a b a", m); err != nil || got != "a c a" {
		t.Errorf("got %q, %v", got, err)
	}
	for text, wantErr := range map[string]string{"a a": "0 times in x.go", "b a b": "2 times in x.go"} {
		if _, err := mutate(text, m); err == nil || !strings.Contains(err.Error(), wantErr) {
			t.Errorf("in %q: got %v, want it to contain %q", text, err, wantErr)
		}
	}
}

func TestApplyChangesOnlyTheCopy(t *testing.T) {
	t.Parallel()
	from, to := t.TempDir(), filepath.Join(t.TempDir(), "copy")
	for _, path := range []string{"a/x.go", ".git/HEAD", "bin/tool", "a/bin/y.go"} {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(from, path)), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(from, path), []byte("old text"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := copyTree(from, to); err != nil {
		t.Fatal(err)
	}
	if err := apply(to, mutation{File: "a/x.go", Old: "old", New: "new"}); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		filepath.Join(from, "a/x.go"): "old text", filepath.Join(to, "a/x.go"): "new text", filepath.Join(to, "a/bin/y.go"): "old text",
	} {
		if got, err := os.ReadFile(path); err != nil || string(got) != want {
			t.Errorf("%s contains %q (%v), want %q", path, got, err, want)
		}
	}
	for _, path := range []string{".git", "bin"} {
		if _, err := os.Stat(filepath.Join(to, path)); !os.IsNotExist(err) {
			t.Errorf("%s was copied (%v)", path, err)
		}
	}
}
