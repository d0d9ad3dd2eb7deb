// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workflows

import (
	"os"
	"strings"
	"testing"
)

func TestReleaseIsPublishedWhereTheWorkflowRuns(t *testing.T) {
	for name, c := range map[string]struct {
		server, repository, registry string
		wantRegistry, wantPage       string
	}{
		"outside a workflow": {
			wantRegistry: "ghcr.io/workitem-operator",
			wantPage:     "github.com/workitem-operator/workitem-operator",
		},
		"a renamed fork of an owner with capitals": {
			server:       "https://github.com",
			repository:   "Acme-IT/Due.Dates",
			wantRegistry: "ghcr.io/acme-it",
			wantPage:     "github.com/Acme-IT/Due.Dates",
		},
		"another server and a registry with a port": {
			server:       "https://git.example.com",
			repository:   "acme/deadlines",
			registry:     "Registry.example.com:5000/tools/deadlines",
			wantRegistry: "Registry.example.com:5000/tools/deadlines",
			wantPage:     "git.example.com/acme/deadlines",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("GITHUB_SERVER_URL", c.server)
			t.Setenv("GITHUB_REPOSITORY", c.repository)
			t.Setenv("REGISTRY", c.registry)
			if c.registry == "" {
				_ = os.Unsetenv("REGISTRY") // make would prefer an empty value to the default.
			}
			recipes := printRecipes(t, []string{"release", "release-registry", "release-push", "release-sign", "release-page"})
			for _, want := range []string{
				`release.sh "bin/release" "` + c.wantRegistry + `/manager"`,
				`echo "` + c.wantRegistry + `"`,
				" " + c.wantRegistry + "/manager:v0.0.0",
				" " + c.wantRegistry + "/kubectl-workitem:v0.0.0",
				" " + c.wantRegistry + "/charts/workitem-operator:0.0.0",
				`sign.sh "bin/release" ` + c.wantRegistry + " ",
				"--repo " + c.wantPage + " ",
			} {
				if !strings.Contains(recipes, want) {
					t.Errorf("want %q in these commands:\n%s", want, recipes)
				}
			}
		})
	}
}

func TestPrivateRepositorySkipsAttestationsAndReportsIt(t *testing.T) {
	t.Parallel()
	const isPrivate = "github.event.repository.private"
	steps := parseWorkflow(t, readFile(t, ".github/workflows/release.yaml")).Jobs["release"].Steps
	isReported := false
	for _, s := range steps {
		switch {
		case s.isAction("actions/attest-build-provenance"):
			if want := "${{ !" + isPrivate + " }}"; s.If != want {
				t.Errorf("the attestation of %s has the condition %q, want %q", s.With["subject-name"], s.If, want)
			}
		case strings.Contains(s.Run, "::notice"):
			isReported = s.If == isPrivate
		case s.If != "":
			t.Errorf("the step %+v has a condition, want it to run in every repository", s)
		}
	}
	if !isReported {
		t.Errorf("want a step that prints a notice only if %s", isPrivate)
	}
}

func TestWorkflowsNameNoOwner(t *testing.T) {
	t.Parallel()
	for name, text := range readWorkflows(t) {
		for line := range strings.Lines(text) {
			if strings.Contains(line, "ghcr.io/") || strings.Contains(line, "workitem-operator/") {
				t.Errorf("%s has %q, want a name that is derived from the workflow's repository", name, line)
			}
		}
	}
}
