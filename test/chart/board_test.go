// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"maps"
	"slices"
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
	omitProtection(want)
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
	container.EnvFrom = nil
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

func TestBoardValuesBecomeFlags(t *testing.T) {
	for value, want := range map[string]string{
		"metrics.enabled=true":       "--metrics-secure",
		"tlsSecretName=tls":          "--metrics-cert-dir=/etc/workitem/tls",
		"board.scopes={email,roles}": "--oidc-scopes=email,roles",
		"board.groupsPrefix=group:":  "--oidc-groups-prefix=group:",
	} {
		board := decodeDeployment(t, render(t, "--set", boardValues, "--set", value), "workitem-operator-board")
		if args := board.Spec.Template.Spec.Containers[0].Args; !slices.Contains(args, want) {
			t.Errorf("with %s: got %v, want %s", value, args, want)
		}
	}
}

func TestBoardWithoutMetricsHasOnePort(t *testing.T) {
	rendered := render(t, "--set", boardValues+",metrics.enabled=false,tlsSecretName=tls", "--show-only", "templates/board.yaml")
	for _, unwanted := range []string{"--metrics", "metrics-board", "containerPort: 8443", "certificate"} {
		if strings.Contains(rendered, unwanted) {
			t.Errorf("the board has %q, want nothing for metrics", unwanted)
		}
	}
}

func TestBoardAndAnswerPageAcknowledgeForTheSamePeriod(t *testing.T) {
	for values, want := range map[string]string{
		"acknowledgeFor=null":                                       "",
		"acknowledgeFor=3d":                                         "3d",
		"acknowledgeFor=1h30m":                                      "1h30m",
		"extraArgs={--answer-acknowledge-for=4h}":                   "4h",
		"acknowledgeFor=1h,extraArgs={--answer-acknowledge-for=4h}": "4h",
	} {
		rendered := render(t, "--set", boardValues+",answers.enabled=true,answers.url=https://workitems.example.com", "--set", values)
		for component, flag := range map[string]string{"board": "--acknowledge-for=", "answers": "--answer-acknowledge-for="} {
			got := ""
			for _, arg := range decodeDeployment(t, rendered, "workitem-operator-"+component).Spec.Template.Spec.Containers[0].Args {
				if period, ok := strings.CutPrefix(arg, flag); ok {
					got = period
				}
			}
			if got != want {
				t.Errorf("with %s: %s has the period %q, want %q", values, component, got, want)
			}
		}
	}
}

func TestBoardRequiresItsSettings(t *testing.T) {
	for value, want := range map[string]string{
		"board.url=": "board.url is required", "board.issuer=": "board.issuer is required", "board.clientID=": "board.clientID is required",
		"watchNamespaces={team-a}": "cannot be combined", "acknowledgeFor=3mo": "acknowledgeFor", "acknowledgeFor=0m": "acknowledgeFor",
	} {
		if _, err := helm(t, "template", release, chartDir, "--set", boardValues, "--set", value); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with %s: got %v, want %q", value, err, want)
		}
	}
}

func TestAnswerPageDefaultsToTheBoardsTimeZone(t *testing.T) {
	values := boardValues + ",board.timeZone=Pacific/Auckland,answers.enabled=true,answers.url=https://answers.example.com"
	if got := strings.Count(render(t, "--set", values), `value: "Pacific/Auckland"`); got != 2 {
		t.Errorf("%d Deployments have the time zone, want the board and the answer page", got)
	}
}
