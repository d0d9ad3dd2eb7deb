// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const boardValues = "board.enabled=true,board.url=https://board.example.com,board.issuer=https://login.example.com,board.clientID=board"

// The component reads its settings from a ConfigMap, so the arguments and the environment differ.
func TestBoardMatchesKustomize(t *testing.T) {
	kustomized := buildOverlay(t, "resources: [CONFIG/default]\ncomponents: [CONFIG/board]")
	rendered := render(t, "--set", boardValues)
	want, got := parseObjects(t, kustomized), parseObjects(t, rendered)
	removeReleaseLabels(got)
	for key := range want {
		switch {
		case got[key] == nil && !strings.HasPrefix(key, "Namespace"):
			t.Errorf("the chart lacks %s", key)
		case strings.HasSuffix(key, "-board") && !strings.HasPrefix(key, "Deployment"):
			if diff := cmp.Diff(want[key].Object, got[key].Object); diff != "" {
				t.Errorf("%s differs (-kustomize +chart):\n%s", key, diff)
			}
		}
	}
	wantBoard, gotBoard := decodeDeployment(t, kustomized, "workitem-operator-board"), decodeDeployment(t, rendered, "workitem-operator-board")
	maps.Copy(wantBoard.Labels, releaseLabels)
	maps.Copy(wantBoard.Spec.Template.Labels, releaseLabels)
	container := &wantBoard.Spec.Template.Spec.Containers[0]
	container.Args, container.Env = gotBoard.Spec.Template.Spec.Containers[0].Args, gotBoard.Spec.Template.Spec.Containers[0].Env
	if diff := cmp.Diff(wantBoard, gotBoard); diff != "" {
		t.Errorf("the Deployment differs (-kustomize +chart):\n%s", diff)
	}
	if !strings.Contains(rendered, "--board-url=https://board.example.com") {
		t.Error("the manager does not link to the board")
	}
}

func TestBoardPrefixReachesThePolicy(t *testing.T) {
	rendered := render(t, "--set", boardValues+",board.prefix=corp:")
	if strings.Contains(rendered, `"oidc:"`) || !strings.Contains(rendered, `'"corp:"'`) || !strings.Contains(rendered, "--oidc-prefix=corp:") {
		t.Error("the policy and the board do not both have the prefix")
	}
}

func TestBoardRequiresItsSettings(t *testing.T) {
	for value, want := range map[string]string{
		"board.url=": "board.url is required", "board.issuer=": "board.issuer is required", "board.clientID=": "board.clientID is required",
		"watchNamespaces={team-a}": "cannot be combined",
	} {
		if _, err := helm(t, "template", release, chartDir, "--set", boardValues, "--set", value); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with %s: got %v, want %q", value, err, want)
		}
	}
}
