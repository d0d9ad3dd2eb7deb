// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workflows

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// runner is the image that the jobs rely on for Git, make, a C compiler, conda, Chromium, Docker, kind, kubectl
// and gh. Its software is listed at https://github.com/actions/runner-images.
const runner = "ubuntu-24.04"

// macRunner is the image of the job "macos", which needs only Git and make.
const macRunner = "macos-15"

// What a job can lack, besides the tools in hack/tools/versions.txt.
const (
	needsGo       = "Go from actions/setup-go"
	needsNode     = "Node.js from actions/setup-node"
	needsPath     = "PATH after sudo, to find Go"
	needsTools    = "make test-tools"
	needsHistory  = "a checkout with fetch-depth: 0"
	needsSandbox  = "user namespaces for Chromium's sandbox"
	needsRoot     = "root for the local cluster"
	needsPackages = "INSTALL_PACKAGES=true for the local cluster"
)

func TestEachJobInstallsTheToolsThatItRequires(t *testing.T) {
	t.Parallel()
	for name, text := range readWorkflows(t) {
		w := parseWorkflow(t, text)
		for id, j := range w.Jobs {
			if len(j.Steps) == 0 {
				continue // The job calls another workflow.
			}
			t.Run(name+"/"+id, func(t *testing.T) {
				t.Parallel()
				want := runner
				if id == "macos" {
					want = macRunner
				}
				if j.RunsOn != want {
					t.Errorf("the job runs on %q, want %s, whose software it relies on", j.RunsOn, want)
				}
				for _, missing := range findMissing(t, w, j) {
					t.Errorf("the job needs %s", missing)
				}
			})
		}
	}
}

func TestMissingToolsAreFound(t *testing.T) {
	t.Parallel()
	setupGo := step{Uses: "actions/setup-go@v6"}
	setupNode := step{Uses: "actions/setup-node@v6"}
	checkout := step{Uses: "actions/checkout@v5", With: map[string]string{"fetch-depth": "0"}}
	const requireTools = "WORKITEM_TEST_REQUIRE_TOOLS=1 "
	for name, c := range map[string]struct {
		steps []step
		want  []string
	}{
		"Go for a prerequisite of a target": {
			[]step{{Run: "make vulncheck"}},
			[]string{needsGo},
		},
		"Go in a later step": {
			[]step{{Run: "make build"}, setupGo},
			[]string{needsGo},
		},
		"sudo resets PATH": {
			[]step{setupGo, {Run: "sudo make build"}},
			[]string{needsPath},
		},
		"tests that may skip": {
			[]step{setupGo, {Run: "make test-integration"}},
			nil,
		},
		"tests that may not skip": {
			[]step{setupGo, {Run: requireTools + "make test-integration"}},
			[]string{needsHistory, needsTools, needsSandbox},
		},
		"a script requires the tools": {
			[]step{setupGo, {Run: `sudo env PATH="$PATH" .ci/run`}},
			[]string{needsNode, needsHistory},
		},
		"cluster without root": {
			[]step{setupGo, {Run: "make cluster-up"}},
			[]string{needsRoot},
		},
		"a script's variables end with it": {
			[]step{checkout, setupGo, setupNode, {Run: `sudo env PATH="$PATH" make ci test-e2e-full`}},
			[]string{needsPackages},
		},
		"a script without its target": {
			[]step{setupGo, {Run: "make bin/crane"}, {Run: "hack/release/sign.sh"}},
			[]string{"cosign"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := findMissing(t, workflow{}, job{Steps: c.steps})
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("missing tools (-want +got):\n%s", diff)
			}
		})
	}
}

// findMissing returns what a step of a job needs, but neither that step nor an earlier one provides.
func findMissing(t *testing.T, w workflow, j job) []string {
	t.Helper()
	pinnedTools := regexp.MustCompile(`(?m)^[a-z]\S*`).FindAllString(readFile(t, "hack/tools/versions.txt"), -1)
	isProvided := map[string]bool{}
	missing := map[string]bool{}
	for _, s := range j.Steps {
		env := map[string]string{"CI": "true", "PATH": ""} // The runner sets these.
		maps.Copy(env, w.Env)
		maps.Copy(env, j.Env)
		maps.Copy(env, s.Env)
		commands := trace(t, s.Run, process{env: env})

		for _, provided := range listProvided(s, commands) {
			isProvided[provided] = true
		}
		for _, c := range commands {
			for _, needed := range listNeeded(c, pinnedTools) {
				if !isProvided[needed] {
					missing[needed] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(missing))
}

func listProvided(s step, commands []command) []string {
	var provided []string
	if s.isAction("actions/setup-go") {
		provided = append(provided, needsGo)
	}
	if s.isAction("actions/setup-node") {
		provided = append(provided, needsNode)
	}
	if s.isAction("actions/checkout") && s.With["fetch-depth"] == "0" {
		provided = append(provided, needsHistory)
	}
	for _, c := range commands {
		switch {
		case c.name == "hack/install-tool.sh":
			provided = append(provided, c.args...)
		case c.startsWith("hack/test-tools.sh", "install"):
			provided = append(provided, needsTools)
		case c.startsWith("sysctl", "kernel.apparmor_restrict_unprivileged_userns=0"):
			provided = append(provided, needsSandbox)
		}
	}
	return provided
}

func listNeeded(c command, pinnedTools []string) []string {
	switch {
	case c.name == "go":
		return listNeededByGo(c)
	case c.startsWith("hack/test-tools.sh", "install"):
		return []string{needsNode}
	case c.startsWith("hack/cluster/cluster.sh", "up"):
		return listNeededByCluster(c)
	case slices.Contains(pinnedTools, path.Base(c.name)):
		return []string{path.Base(c.name)}
	}
	return nil
}

func listNeededByGo(c command) []string {
	needed := []string{needsGo}
	if _, hasPath := c.env["PATH"]; !hasPath {
		needed = append(needed, needsPath)
	}
	if !slices.Contains(c.args, "test") {
		return needed
	}
	if _, isRequired := c.env["WORKITEM_TEST_REQUIRE_TOOLS"]; !isRequired {
		return needed // A test that lacks a tool is skipped.
	}
	needed = append(needed, needsTools, needsHistory)
	if !c.isRoot { // For root, Chromium runs without its sandbox.
		needed = append(needed, needsSandbox)
	}
	return needed
}

func listNeededByCluster(c command) []string {
	var needed []string
	if !c.isRoot {
		needed = append(needed, needsRoot)
	}
	if c.env["CI"] != "true" && c.env["INSTALL_PACKAGES"] != "true" {
		needed = append(needed, needsPackages)
	}
	return needed
}
