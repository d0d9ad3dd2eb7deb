// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/controlplane"
)

// loadCheckout returns the module root and the list of mutations.
func loadCheckout(t *testing.T) (root string, list []mutation) {
	t.Helper()
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	list, err = load(mutationsYAML)
	if err != nil {
		t.Fatal(err)
	}
	return root, list
}

// TestEveryMutationApplies fails as soon as a line that a mutation replaces is changed, without a full mutation run.
func TestEveryMutationApplies(t *testing.T) {
	t.Parallel()
	root, list := loadCheckout(t)
	for _, m := range list {
		data, err := os.ReadFile(filepath.Join(root, m.File))
		if err != nil {
			t.Errorf("%s: %v", m.Name, err)
			continue
		}
		mutated, err := mutate(string(data), m)
		if err != nil {
			t.Errorf("%s: %v", m.Name, err)
			continue
		}
		if filepath.Ext(m.File) != ".go" {
			continue
		}
		if _, err := parser.ParseFile(token.NewFileSet(), m.File, mutated, parser.SkipObjectResolution); err != nil {
			t.Errorf("%s produces invalid Go: %v", m.Name, err)
		}
	}
}

func TestEveryNamedTestExists(t *testing.T) {
	t.Parallel()
	root, list := loadCheckout(t)
	known := map[string][]string{}
	for _, m := range list {
		if known[m.Package] == nil {
			known[m.Package] = testsIn(t, filepath.Join(root, m.Package))
		}
		if !slices.ContainsFunc(known[m.Package], m.matchesTopLevel) {
			t.Errorf("%s: %s has no test that matches %q", m.Name, m.Package, m.Tests)
		}
	}
}

// testsIn returns the names of the tests in a directory.
func testsIn(t *testing.T, dir string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, path := range files {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Recv == nil && strings.HasPrefix(f.Name.Name, "Test") {
				out = append(out, f.Name.Name)
			}
		}
	}
	return out
}

func TestEveryGuaranteeAndWindowHasAMutation(t *testing.T) {
	t.Parallel()
	_, list := loadCheckout(t)
	protected := map[string]bool{}
	for _, m := range list {
		for _, p := range m.Protects {
			protected[p] = true
		}
	}
	for n := 1; n <= 15; n++ {
		if !protected[fmt.Sprintf("I%d", n)] {
			t.Errorf("no mutation protects I%d", n)
		}
	}
	for n := 1; n <= 5; n++ {
		if !protected[fmt.Sprintf("W%d", n)] {
			t.Errorf("no mutation protects W%d", n)
		}
	}
}

// TestDocsReferToExistingTestsAndMutations checks the test and the mutation that the page lists for each guarantee.
func TestDocsReferToExistingTestsAndMutations(t *testing.T) {
	t.Parallel()
	root, list := loadCheckout(t)
	page, err := os.ReadFile(filepath.Join(root, "docs", "development", "failure-windows.md"))
	if err != nil {
		t.Fatal(err)
	}
	named := regexp.MustCompile("(?m)^\\| (I[0-9]+) [^|]*\\| `(Test[^`]*)` \\| `([^`]*)` \\|")
	rows := named.FindAllStringSubmatch(string(page), -1)
	if len(rows) != 15 {
		t.Errorf("the page has %d guarantees, want 15", len(rows))
	}
	tests := testsIn(t, filepath.Join(root, "test", "integration", "delivery"))
	for _, dir := range []string{"test/integration/api", "internal/rules/claim", "internal/rules/outbox"} {
		tests = append(tests, testsIn(t, filepath.Join(root, dir))...)
	}
	for _, row := range rows {
		guarantee, test, name := row[1], row[2], row[3]
		if !slices.Contains(tests, test) {
			t.Errorf("%s: there is no test %s", guarantee, test)
		}
		if !slices.ContainsFunc(list, func(m mutation) bool { return m.Name == name && slices.Contains(m.Protects, guarantee) }) {
			t.Errorf("%s: there is no mutation %s that protects it", guarantee, name)
		}
	}
}

func TestLoadRejectsInvalidMutations(t *testing.T) {
	t.Parallel()
	good := []string{
		"name: a", "protects: [I1]", "mechanism: m", "change: c", "file: x.go", "old: a", "new: b", "package: ./p", "tests: TestA",
	}
	render := func(lines ...string) string {
		return "  - " + strings.Join(lines, "\n    ") + "\n"
	}
	with := func(line string) string {
		key, _, _ := strings.Cut(line, ":")
		lines := append([]string(nil), good...)
		for n := range lines {
			if strings.HasPrefix(lines[n], key+":") {
				lines[n] = line
			}
		}
		return render(lines...)
	}
	if list, err := load([]byte("mutations:\n" + render(good...))); err != nil || len(list) != 1 {
		t.Fatalf("got %v, %v", list, err)
	}
	for what, c := range map[string]struct{ list, wantErr string }{
		"a name with a space":        {with("name: a b"), "form"},
		"the same name twice":        {render(good...) + render(good...), "twice"},
		"an unknown guarantee":       {with("protects: [I16]"), "I16"},
		"no guarantee":               {with("protects: []"), "protects"},
		"a file outside the module":  {with("file: ../x.go"), "product"},
		"a test file":                {with("file: x_test.go"), "product"},
		"nothing to replace":         {with("old: ''"), "replace"},
		"no change":                  {with("new: a"), "replace"},
		"a package by its full name": {with("package: p"), "./"},
		"no test":                    {with("tests: ''"), "empty"},
		"an invalid pattern":         {with("tests: ("), "missing"},
		"subtests of several tests":  {with("tests: TestA|TestB/x"), "several"},
		"an unknown field":           {render(append([]string{"what: x"}, good...)...), "what"},
	} {
		if _, err := load([]byte("mutations:\n" + c.list)); err == nil || !strings.Contains(err.Error(), c.wantErr) {
			t.Errorf("%s: got %v, want an error about %q", what, err, c.wantErr)
		}
	}
}
