// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workflows

import (
	"maps"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

type variables = map[string]string

// runDockerfile returns what the Dockerfile's RUN instructions print if go is the shell command fakeGo. As in Buildah,
// a variable of the builder image hides an argument of the same name.
func runDockerfile(t *testing.T, builderEnv, buildArgs variables, fakeGo string) string {
	t.Helper()
	globalArgs := variables{}
	args := globalArgs
	env := variables{}
	stageEnvs := map[string]variables{"${BUILDER_IMAGE}": builderEnv}
	visible := func() variables {
		all := maps.Clone(args)
		maps.Copy(all, env)
		return all
	}

	var output strings.Builder
	for line := range strings.Lines(strings.ReplaceAll(readFile(t, "Dockerfile"), "\\\n", "")) {
		instruction, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		name, value, hasValue := strings.Cut(rest, "=")
		value = os.Expand(strings.Trim(value, `"`), func(name string) string { return visible()[name] })
		switch instruction {
		case "FROM":
			parent, stage, _ := strings.Cut(rest, " AS ")
			args = variables{}
			env = variables{}
			maps.Copy(env, stageEnvs[parent])
			stageEnvs[stage] = env
		case "ARG":
			if !hasValue {
				value = globalArgs[name]
			}
			if given, ok := buildArgs[name]; ok {
				value = given
			}
			args[name] = value
		case "ENV":
			env[name] = value
		case "RUN":
			cmd := exec.CommandContext(t.Context(), "sh", "-ec", "go() { "+fakeGo+"; }; "+rest)
			cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
			for name, value := range visible() {
				cmd.Env = append(cmd.Env, name+"="+value)
			}
			out, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("%s: %v\n%s", rest, err, out)
			}
			output.Write(out)
		}
	}
	return output.String()
}

func TestDockerfileStampsOnlyTheGivenVersionAndCommit(t *testing.T) {
	t.Parallel()
	given := variables{"VERSION": "v1.2.3", "COMMIT": "abc123"}
	builders := variables{"VERSION": "1.26.0", "COMMIT": "def456"}
	for name, c := range map[string]struct {
		builderEnv, buildArgs variables
		want                  string
	}{
		"arguments":                        {buildArgs: given, want: "version=v1.2.3 commit=abc123"},
		"arguments and a builder's values": {buildArgs: given, builderEnv: builders, want: "version=v1.2.3 commit=abc123"},
		"only a builder's values":          {builderEnv: builders, want: "version= commit="},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out := runDockerfile(t, c.builderEnv, c.buildArgs, `echo "$*"`)
			got := strings.Join(regexp.MustCompile(`(version|commit)=\S*`).FindAllString(out, -1), " ")
			if got != c.want+" "+c.want {
				t.Errorf("want %q for both programs in these commands:\n%s", c.want, out)
			}
		})
	}
}

func TestDockerfileDownloadsThroughTheGivenProxy(t *testing.T) {
	t.Parallel()
	const proxies = "https://go.example.com|https://fallback.example.com,off"
	const buildersProxy = "https://builder.example.com"
	given := variables{"GOPROXY": proxies}
	builders := variables{"GOPROXY": buildersProxy}
	for name, c := range map[string]struct {
		builderEnv, buildArgs variables
		want                  string
	}{
		"no proxy":                          {},
		"an argument":                       {buildArgs: given, want: proxies},
		"an argument and a builder's proxy": {buildArgs: given, builderEnv: builders, want: proxies},
		"only a builder's proxy":            {builderEnv: builders, want: buildersProxy},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out := runDockerfile(t, c.builderEnv, c.buildArgs, `echo "$* with [$GOPROXY]"`)
			if want := "mod download with [" + c.want + "]"; !strings.Contains(out, want) {
				t.Errorf("want %q in these commands:\n%s", want, out)
			}
		})
	}
}

// runWithoutGit runs a shell command in a copy of the makefiles that has no repository. The container engine and
// image.sh print what they are given.
func runWithoutGit(t *testing.T, command string) string {
	t.Helper()
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"Makefile":                {Data: []byte(readFile(t, "Makefile"))},
		"hack/release/release.mk": {Data: []byte(readFile(t, "hack/release/release.mk"))},
		"hack/release/image.sh":   {Data: []byte("#!/bin/sh\necho $VERSION $COMMIT $SOURCE_DATE_EPOCH\n"), Mode: 0o700},
	})
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", command)
	cmd.Dir = dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "GIT_DIR=missing", "MAKEFLAGS=--silent LINT_ID=0", "CONTAINER_TOOL=echo"}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", command, err, out)
	}
	return string(out)
}

func TestImagesGetTheGivenCommitWithoutGit(t *testing.T) {
	t.Parallel()
	const buildArgs = "--build-arg VERSION=v1.2.3 --build-arg COMMIT=abc123 "
	for command, want := range map[string]string{
		"make docker-build VERSION=v1.2.3 COMMIT=abc123":                                         buildArgs,
		"VERSION=v1.2.3 COMMIT=abc123 make docker-build":                                         buildArgs,
		"make image IMAGE_TOOLS= SBOM=false VERSION=v1.2.3 COMMIT=abc123 SOURCE_DATE_EPOCH=1700": "v1.2.3 abc123 1700",
	} {
		if out := runWithoutGit(t, command); !strings.Contains(out, want) {
			t.Errorf("%s printed %q, want %q in it", command, out, want)
		}
	}
}

func TestReleaseIgnoresACommitInTheEnvironment(t *testing.T) {
	t.Setenv("COMMIT", "stray")
	if recipes := printRecipes(t, []string{"release"}); strings.Contains(recipes, "stray") {
		t.Errorf("want the commit from git in these commands:\n%s", recipes)
	}
}

func TestManualShowsHowToChooseThePlatform(t *testing.T) {
	t.Parallel()
	command := regexp.MustCompile(`(?m)^make docker-build .*--platform.*`).FindString(readFile(t, "docs/operations/customizing.md"))
	if command == "" {
		t.Fatal("want a command with --platform in the guide to customizing")
	}
	out := runWithoutGit(t, command)
	if !regexp.MustCompile(`(?m)^build .* --platform linux/amd64 `).MatchString(out) {
		t.Errorf("%s printed %q, want a build for linux/amd64", command, out)
	}
}
