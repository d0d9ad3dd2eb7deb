// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// copyTree copies a module's files, except for the .git and bin directories.
func copyTree(from, to string) error {
	err := filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			if errors.Is(err, fs.ErrNotExist) {
				return nil // An editor may have just removed a temporary file.
			}
			return err
		}
		rel, err := filepath.Rel(from, path)
		if err != nil {
			return err
		}
		switch {
		case entry.IsDir() && (rel == ".git" || rel == "bin"):
			return filepath.SkipDir
		case entry.IsDir():
			return os.MkdirAll(filepath.Join(to, rel), 0o755)
		case !entry.Type().IsRegular():
			return nil
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(to, rel), data, info.Mode().Perm()|0o600) // make demo runs a script.
	})
	if err != nil {
		return fmt.Errorf("copying the tree: %w", err)
	}
	return nil
}

// apply applies a mutation to a tree.
func apply(tree string, m mutation) error {
	path := filepath.Join(tree, m.File)
	data, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("reading the file to mutate: %w", err)
	}
	mutated, err := mutate(string(data), m)
	if err != nil {
		return err
	}
	return os.WriteFile(path, []byte(mutated), 0o644)
}

// mutate returns text with the mutation applied. The text to replace must occur exactly once, because mutating an
// unintended place proves nothing.
func mutate(text string, m mutation) (string, error) {
	if n := strings.Count(text, m.Old); n != 1 {
		return "", fmt.Errorf("the text to replace occurs %d times in %s, want once", n, m.File)
	}
	return strings.Replace(text, m.Old, m.New, 1), nil
}

// diff shows what a mutation changes in a tree, in whole lines.
func diff(tree string, m mutation) string {
	data, err := os.ReadFile(filepath.Join(tree, m.File))
	if err != nil {
		return err.Error() + "\n"
	}
	text := string(data)
	if strings.Count(text, m.Old) != 1 {
		return "the text to replace does not occur exactly once\n"
	}
	at := strings.Index(text, m.Old)
	start := strings.LastIndex(text[:at], "\n") + 1
	end := at + len(m.Old)
	if rest := strings.Index(text[end:], "\n"); rest >= 0 {
		end += rest
	} else {
		end = len(text)
	}
	before := text[start:end]
	after := strings.Replace(before, m.Old, m.New, 1)
	var out strings.Builder
	fmt.Fprintf(&out, "--- %s:%d\n+++ %s\n", m.File, strings.Count(text[:start], "\n")+1, m.Name)
	for line := range strings.SplitSeq(before, "\n") {
		out.WriteString("-" + line + "\n")
	}
	for line := range strings.SplitSeq(after, "\n") {
		out.WriteString("+" + line + "\n")
	}
	return out.String()
}
