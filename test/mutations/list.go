// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	_ "embed"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

//go:embed mutations.yaml
var mutationsYAML []byte

// mutation removes one mechanism from the operator.
type mutation struct {
	// Name is a unique name in lower case with hyphens.
	Name string `json:"name"`
	// Protects lists the guarantees (docs/concepts/guarantees.md) and failure windows (docs/development/failure-windows.md) that depend on
	// the mechanism. Security stands for a statement in docs/operations/security.md.
	Protects []string `json:"protects"`
	// Mechanism describes what is removed, and Change the resulting behaviour.
	Mechanism string `json:"mechanism"`
	Change    string `json:"change"`
	// File is relative to the module root. Old must occur in it exactly once and is replaced by New.
	File string `json:"file"`
	Old  string `json:"old"`
	New  string `json:"new"`
	// Package contains the tests that must catch the mutation. Tests selects them, like go test -run.
	Package string `json:"package"`
	Tests   string `json:"tests"`
}

// isIntegration reports whether the mutation's tests need an API server.
func (m mutation) isIntegration() bool { return strings.HasPrefix(m.Package, "./test/") }

// names returns the test names in Tests, for display.
func (m mutation) names() []string {
	var out []string
	for name := range strings.SplitSeq(m.Tests, "|") {
		out = append(out, strings.TrimSuffix(strings.TrimPrefix(name, "^"), "$"))
	}
	return out
}

// load parses and validates a list of mutations.
func load(raw []byte) ([]mutation, error) {
	var list struct {
		Mutations []mutation `json:"mutations"`
	}
	if err := yaml.UnmarshalStrict(raw, &list); err != nil {
		return nil, fmt.Errorf("reading the list of mutations: %w", err)
	}
	seen := map[string]bool{}
	for _, m := range list.Mutations {
		if err := m.validate(); err != nil {
			return nil, fmt.Errorf("mutation %q: %w", m.Name, err)
		}
		if seen[m.Name] {
			return nil, fmt.Errorf("mutation %q is listed twice", m.Name)
		}
		seen[m.Name] = true
	}
	return list.Mutations, nil
}

var (
	namePattern     = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	protectsPattern = regexp.MustCompile(`^(I([1-9]|1[0-5])|W[1-5]|Security)$`)
)

func (m mutation) validate() error {
	switch {
	case !namePattern.MatchString(m.Name):
		return fmt.Errorf("the name is not of the form %s", namePattern)
	case len(m.Protects) == 0 || m.Mechanism == "" || m.Change == "":
		return fmt.Errorf("protects, mechanism and change must be given")
	case !filepath.IsLocal(m.File) || strings.HasSuffix(m.File, "_test.go"):
		return fmt.Errorf("the file %q is not a production file in this module", m.File)
	case m.Old == "" || m.Old == m.New:
		return fmt.Errorf("there is nothing to replace")
	case !strings.HasPrefix(m.Package, "./"):
		return fmt.Errorf("the package %q does not begin with ./", m.Package)
	case strings.Contains(m.Tests, "/") && strings.Contains(m.Tests, "|"):
		return fmt.Errorf("name either several tests or one subtest")
	}
	for _, p := range m.Protects {
		if !protectsPattern.MatchString(p) {
			return fmt.Errorf("unknown guarantee or window %q", p)
		}
	}
	for part := range strings.SplitSeq(m.Tests, "/") {
		if part == "" {
			return fmt.Errorf("the tests %q have an empty part", m.Tests)
		}
		if _, err := regexp.Compile(part); err != nil {
			return fmt.Errorf("invalid tests pattern: %w", err)
		}
	}
	return nil
}

// matchesTest reports whether Tests selects a test or subtest.
func (m mutation) matchesTest(test string) bool {
	parts, name := strings.Split(m.Tests, "/"), strings.Split(test, "/")
	if len(name) < len(parts) {
		return false
	}
	for n, part := range parts {
		if ok, err := regexp.MatchString(part, name[n]); err != nil || !ok {
			return false
		}
	}
	return true
}

// matchesTopLevel reports whether test is a top-level test that Tests selects, or the parent of a selected subtest.
func (m mutation) matchesTopLevel(test string) bool {
	top, _, _ := strings.Cut(m.Tests, "/")
	ok, err := regexp.MatchString(top, test)
	return err == nil && ok && !strings.Contains(test, "/")
}
