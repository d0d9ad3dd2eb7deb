// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workflows

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
	"golang.org/x/mod/modfile"
	"golang.org/x/mod/semver"
)

const root = "../.."

type workflow struct {
	Env  map[string]string
	Jobs map[string]job
}

type job struct {
	RunsOn string `yaml:"runs-on"`
	Env    map[string]string
	Steps  []step

	Strategy struct {
		Matrix map[string][]string
	}
}

type step struct {
	If   string
	Uses string
	With map[string]string
	Run  string
	Env  map[string]string
}

func (s step) isAction(name string) bool {
	return strings.HasPrefix(s.Uses, name+"@")
}

func TestWorkflowsUseTheNewestPatchOfGo(t *testing.T) {
	t.Parallel()
	module, err := modfile.Parse("go.mod", []byte(readFile(t, "go.mod")), nil)
	if err != nil {
		t.Fatal(err)
	}
	minor := strings.TrimPrefix(semver.MajorMinor("v"+module.Go.Version), "v")
	patch := regexp.MustCompile(`(go1\.\d+|` + regexp.QuoteMeta(minor) + `)\.\d+`)

	for name, text := range readWorkflows(t) {
		if pinned := patch.FindString(text); pinned != "" {
			t.Errorf("%s pins %s, want no patch version, so that Go's security fixes apply", name, pinned)
		}
		for id, j := range parseWorkflow(t, text).Jobs {
			for _, s := range j.Steps {
				if !s.isAction("actions/setup-go") {
					continue
				}
				if got := s.With["go-version"]; got != minor {
					t.Errorf("%s, job %s: go-version is %q, want %q as in go.mod", name, id, got, minor)
				}
				if s.With["check-latest"] != "true" {
					t.Errorf("%s, job %s: want check-latest: true, or the runner uses the patch that it has cached", name, id)
				}
			}
		}
	}
}

func TestParallelJobsRunEveryStepOfCI(t *testing.T) {
	t.Parallel()
	declared := regexp.MustCompile(`(?m)^steps=\((.*)\)$`).FindStringSubmatch(readFile(t, ".ci/run"))
	if declared == nil {
		t.Fatal("want a list of steps in .ci/run")
	}
	want := strings.Fields(declared[1])
	got := []string{"tools"} // Every job begins with it.
	for _, steps := range parseWorkflow(t, readFile(t, ".github/workflows/ci.yaml")).Jobs["ci"].Strategy.Matrix["steps"] {
		got = append(got, strings.Fields(steps)...)
	}
	slices.Sort(want)
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("the jobs run the steps %q, want %q", got, want)
	}
}

// go test passes if its pattern matches no test.
func TestCISelectsExistingInstallationTests(t *testing.T) {
	t.Parallel()
	selected := regexp.MustCompile(`test-e2e PROOF_FLAGS='-run (\w+)'`).FindStringSubmatch(readFile(t, ".ci/run"))
	if selected == nil || !strings.Contains(readFile(t, "test/e2e/install_test.go"), "\nfunc "+selected[1]) {
		t.Errorf("got %q, want the step e2e to select tests of install_test.go", selected)
	}
}

func TestCIRejectsAnUnknownStepBeforeItRunsAny(t *testing.T) {
	t.Parallel()
	out, err := exec.CommandContext(t.Context(), filepath.Join(root, ".ci/run"), "verify", "lnit").CombinedOutput()
	if err == nil || !strings.HasPrefix(string(out), `Unknown step "lnit". The steps are: tools`) {
		t.Errorf("got %q and %v, want an error that lists the steps", out, err)
	}
}

func TestNightlyJobRunsTheKindCommandOfTheREADME(t *testing.T) {
	t.Parallel()
	command := regexp.MustCompile(`(?m)^kind create cluster[^#\n]*`).FindString(readFile(t, "README.md"))
	command = strings.TrimSpace(command)
	if command == "" {
		t.Fatal("want a line in README.md that starts with kind create cluster")
	}
	nightly := parseWorkflow(t, readFile(t, ".github/workflows/nightly.yaml"))
	runsCommand := func(s step) bool { return s.Run == command }
	if !slices.ContainsFunc(nightly.Jobs["kind"].Steps, runsCommand) {
		t.Errorf("want a step in the nightly job kind that runs %q", command)
	}
}

// readWorkflows returns the text of each workflow, by file name.
func readWorkflows(t *testing.T) map[string]string {
	t.Helper()
	const dir = ".github/workflows"
	files, err := os.ReadDir(filepath.Join(root, dir))
	if err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for _, file := range files {
		texts[file.Name()] = readFile(t, filepath.Join(dir, file.Name()))
	}
	return texts
}

func parseWorkflow(t *testing.T, text string) workflow {
	t.Helper()
	var w workflow
	if err := yaml.Unmarshal([]byte(text), &w); err != nil {
		t.Fatal(err)
	}
	if len(w.Jobs) == 0 {
		t.Fatalf("want jobs in this workflow:\n%s", text)
	}
	return w
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}
