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

// listed is the list of mutations.
//
//go:embed mutations.yaml
var mutationsYAML []byte

// mutation takes out one mechanism of the product.
type mutation struct {
	// Name tells it from the others, in lower case with hyphens.
	Name string `json:"name"`
	// Protects are the promises and windows of docs/guarantees.md and
	// docs/failure-windows.md that the mechanism serves.
	Protects []string `json:"protects"`
	// Mechanism is what is taken out, and Change what the product does then.
	Mechanism string `json:"mechanism"`
	Change    string `json:"change"`
	// File is where, from the root of the module. Old occurs in it exactly once and is
	// replaced by New.
	File string `json:"file"`
	Old  string `json:"old"`
	New  string `json:"new"`
	// Package is the package of the tests that must catch it, and Tests a regular
	// expression of their names as in go test -run.
	Package string `json:"package"`
	Tests   string `json:"tests"`
}

// integration tells whether the tests of a mutation need an API server.
func (m mutation) isIntegration() bool { return strings.HasPrefix(m.Package, "./test/") }

// names are the tests that the expression names, for people.
func (m mutation) names() []string {
	var out []string
	for name := range strings.SplitSeq(m.Tests, "|") {
		out = append(out, strings.TrimSuffix(strings.TrimPrefix(name, "^"), "$"))
	}
	return out
}

// load reads a list of mutations. Its errors say what is wrong with it.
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
	protectsPattern = regexp.MustCompile(`^(I([1-9]|1[0-2])|W[1-5])$`)
)

func (m mutation) validate() error {
	switch {
	case !namePattern.MatchString(m.Name):
		return fmt.Errorf("the name is not of the form %s", namePattern)
	case len(m.Protects) == 0 || m.Mechanism == "" || m.Change == "":
		return fmt.Errorf("protects, mechanism and change must be given")
	case !filepath.IsLocal(m.File) || strings.HasSuffix(m.File, "_test.go"):
		return fmt.Errorf("the file %q is not one of the product", m.File)
	case m.Old == "" || m.Old == m.New:
		return fmt.Errorf("there is nothing to replace")
	case !strings.HasPrefix(m.Package, "./"):
		return fmt.Errorf("the package %q does not begin with ./", m.Package)
	case strings.Contains(m.Tests, "/") && strings.Contains(m.Tests, "|"):
		return fmt.Errorf("name either several tests or a part of one")
	}
	for _, p := range m.Protects {
		if !protectsPattern.MatchString(p) {
			return fmt.Errorf("there is no %q to protect", p)
		}
	}
	for part := range strings.SplitSeq(m.Tests, "/") {
		if part == "" {
			return fmt.Errorf("the tests %q have an empty part", m.Tests)
		}
		if _, err := regexp.Compile(part); err != nil {
			return fmt.Errorf("the tests: %w", err)
		}
	}
	return nil
}

// runs tells whether a test or subtest is one of those that catch the mutation.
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

// hasTop tells whether a top-level test is one of those, or holds those subtests.
func (m mutation) matchesTopLevel(test string) bool {
	top, _, _ := strings.Cut(m.Tests, "/")
	ok, err := regexp.MatchString(top, test)
	return err == nil && ok && !strings.Contains(test, "/")
}
