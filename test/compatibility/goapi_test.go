// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const exportSuffix = ".export"

// listPublicPackages returns the directories of a module's supported packages.
func listPublicPackages(t *testing.T, module string) (dirs []string) {
	t.Helper()
	for _, top := range []string{"api", "controllers"} {
		if _, err := os.Stat(filepath.Join(module, top)); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		for _, file := range listFiles(t, filepath.Join(module, top), ".go") {
			dir := path.Join(top, path.Dir(file))
			if !strings.Contains(dir+"/", "/internal/") && !slices.Contains(dirs, dir) {
				dirs = append(dirs, dir)
			}
		}
	}
	return dirs
}

func listFiles(t *testing.T, dir, suffix string) (files []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(dir), ".", func(file string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(file, suffix) {
			files = append(files, file)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// newAPIDiff prepares "apidiff OPTION EXPORT-FILE PACKAGE" in a module.
func newAPIDiff(t *testing.T, module, option, export, pkg string) *exec.Cmd {
	t.Helper()
	binary := os.Getenv("APIDIFF")
	if binary == "" {
		t.Fatal("APIDIFF must be the path of apidiff: make verify-compatibility sets it")
	}
	export, err := filepath.Abs(export)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), binary, option, export, "./"+pkg)
	cmd.Dir = module
	return cmd
}

func recordGoAPI(t *testing.T, module, baseline string) {
	t.Helper()
	for _, pkg := range listPublicPackages(t, module) {
		export := filepath.Join(baseline, pkg+exportSuffix)
		if err := os.MkdirAll(filepath.Dir(export), 0o755); err != nil {
			t.Fatal(err)
		}
		run(t, newAPIDiff(t, module, "-w", export, pkg))
	}
}

func compareGoAPI(t *testing.T, module, baseline string) (findings []string) {
	t.Helper()
	current := listPublicPackages(t, module)
	for _, export := range listFiles(t, baseline, exportSuffix) {
		pkg := strings.TrimSuffix(export, exportSuffix)
		if !slices.Contains(current, pkg) {
			findings = append(findings, pkg+": package removed")
			continue
		}
		// apidiff exits with 0 whatever it finds.
		for line := range strings.Lines(run(t, newAPIDiff(t, module, "-incompatible", filepath.Join(baseline, export), pkg))) {
			line = strings.TrimSpace(strings.TrimPrefix(line, "- "))
			if !isInternalTypeMoved(line) {
				findings = append(findings, pkg+": "+line)
			}
		}
	}
	return findings
}

var internalType = regexp.MustCompile(`[\w./-]+/internal/[\w/]+\.\w+`)

// isInternalTypeMoved reports whether a finding differs only in the names of internal types, which other modules cannot
// refer to.
func isInternalTypeMoved(finding string) bool {
	_, change, _ := strings.Cut(internalType.ReplaceAllString(finding, "internal"), ": changed from ")
	before, after, ok := strings.Cut(change, " to ")
	return ok && before == after
}

func TestOnlyMovedInternalTypesAreIgnored(t *testing.T) {
	const old, moved = "*example.com/m/internal/a.T", "*example.com/m/internal/b/a.U"
	for finding, want := range map[string]bool{
		"New: changed from func(" + old + ") to func(" + moved + ")":      true,
		"New: changed from func(" + old + ") to func(" + moved + ", int)": false,
		"Options.A: changed from " + old + " to " + moved[1:]:             false,
		"Options.A: changed from *example.com/m/api.T to " + moved:        false,
		"Options.A: removed": false,
	} {
		if got := isInternalTypeMoved(finding); got != want {
			t.Errorf("%s: ignored %t, want %t", finding, got, want)
		}
	}
}

func TestGoAPIChangesAreDetected(t *testing.T) {
	const example = "package api\nconst Reason = `Sent`\ntype Spec struct{ Title string }\nfunc New(name string) {}\n"
	module, baseline := t.TempDir(), t.TempDir()
	file := filepath.Join(module, "api", "api.go")
	writeFile(t, filepath.Join(module, "go.mod"), "module example.com/operator\n\ngo 1.26\n")
	writeFile(t, file, example)
	recordGoAPI(t, module, baseline)
	for _, e := range []edit{
		{"new field", "Title", "Title, Note", ""},
		{"renamed field", "Title", "Name", "Spec.Title: removed"},
		{"new parameter", "name string", "name, kind string", "New: changed"},
		{"value of a constant", "Sent", "Done", "Reason: value changed"},
	} {
		t.Run(e.name, func(t *testing.T) {
			writeFile(t, file, e.apply(t, example))
			checkFindings(t, compareGoAPI(t, module, baseline), e.finding)
		})
	}
	checkFindings(t, compareGoAPI(t, t.TempDir(), baseline), "api: package removed")
}
