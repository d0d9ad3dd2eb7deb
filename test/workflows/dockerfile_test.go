// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workflows

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestDockerfileUsesTheGoVersionOfTheModule(t *testing.T) {
	t.Parallel()
	minor := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(readFile(t, "go.mod"))[1]
	if want := "/golang:" + minor + "\n"; !strings.Contains(readFile(t, "Dockerfile"), want) {
		t.Errorf("want the builder image %q in the Dockerfile", want)
	}
}

// The linker ignores a variable that does not exist.
func TestDockerfileSetsTheSameVersionVariablesAsKo(t *testing.T) {
	t.Parallel()
	variable := regexp.MustCompile(`/internal/[\w/.]+=`)
	want := variable.FindAllString(readFile(t, "hack/release/ko.yaml"), -1)
	got := variable.FindAllString(readFile(t, "Dockerfile"), -1)
	if len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("the Dockerfile sets %q, want %q", got, want)
	}
}

func TestBuildContextHasEveryPackageOfBothPrograms(t *testing.T) {
	t.Parallel()
	cmd := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f",
		"{{if and .Module .Module.Main}}{{slice .ImportPath (len .Module.Path)}}{{end}}",
		"./cmd/manager", "./cmd/kubectl-workitem")
	cmd.Dir = root
	out, err := cmd.Output()
	if err != nil || len(out) == 0 {
		t.Fatalf("want a list of packages, got %q: %v", out, err)
	}
	patterns := strings.Split(readFile(t, ".dockerignore"), "\n")
	for dir := range strings.FieldsSeq(string(out)) {
		includes := func(pattern string) bool {
			included, isException := strings.CutPrefix(pattern, "!")
			return isException && strings.HasPrefix(dir+"/", "/"+included+"/")
		}
		if !slices.ContainsFunc(patterns, includes) {
			t.Errorf("want an exception for %s in .dockerignore", dir)
		}
	}
}

// Buildah reuses the cached layer of an ENV instruction when an argument in its value has changed.
func TestDockerfileKeepsArgumentsOutOfCachedVariables(t *testing.T) {
	t.Parallel()
	text := strings.ReplaceAll(readFile(t, "Dockerfile"), "\\\n", "")
	if instruction := regexp.MustCompile(`(?m)^ENV .*\$.*`).FindString(text); instruction != "" {
		t.Errorf("the Dockerfile has %q, want RUN to read the argument itself", instruction)
	}
}
