// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
)

const (
	versionLabel = "app.kubernetes.io/version"
	// optionalObjects enables all optional objects except the board, which cannot be combined with watchNamespaces.
	optionalObjects = withPage + ",monitoring.enabled=true,monitoring.itemAlerts=true,priorityClass.create=true"
)

// releaseLabels are the labels that the chart has and the manifests lack.
var releaseLabels = map[string]string{
	"app.kubernetes.io/instance":   release,
	"app.kubernetes.io/managed-by": "Helm",
	"app.kubernetes.io/part-of":    "workitem-operator",
	versionLabel:                   "dev",
	"helm.sh/chart":                "workitem-operator-0.0.0-dev",
}

func TestEveryObjectAndPodHasTheCommonLabels(t *testing.T) {
	for _, variant := range []string{boardValues, "split=true,watchNamespaces={team-a}"} {
		rendered := render(t, "--set", optionalObjects, "--set", variant, "--set", "commonLabels.team=4711")
		for key, obj := range parseObjects(t, rendered) {
			for _, path := range listLabelPaths(obj) {
				labels, _, err := unstructured.NestedStringMap(obj.Object, path...)
				if err != nil || labels["team"] != "4711" {
					t.Errorf("%s has %v in %v (%v), want team=4711", key, labels, path, err)
				}
				for label, want := range releaseLabels {
					if labels[label] != want {
						t.Errorf("%s has %v in %v, want %s=%s", key, labels, path, label, want)
					}
				}
			}
		}
	}
}

// A Deployment's selector is immutable, and kubectl uninstalls everything that has the name label.
func TestCommonLabelsChangeNoSelection(t *testing.T) {
	const overrides = `commonLabels.team=a,commonLabels.app\.kubernetes\.io/name=b,commonLabels.app\.kubernetes\.io/component=c`
	want := parseObjects(t, render(t, "--set", optionalObjects, "--set", boardValues))
	got := parseObjects(t, render(t, "--set", optionalObjects, "--set", boardValues, "--set", overrides))
	for _, obj := range got {
		for _, path := range listLabelPaths(obj) {
			unstructured.RemoveNestedField(obj.Object, append(path, "team")...)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("more than the label team differs (-default +labeled):\n%s", diff)
	}
}

func TestSpecificLabelsOverrideCommonLabels(t *testing.T) {
	rendered := render(t, "--set", "commonLabels.team=all,podLabels.team=pods,monitoring.enabled=true,monitoring.labels.team=rules",
		"--set", `commonLabels.app\.kubernetes\.io/part-of=platform`)
	pod := decodeDeployment(t, rendered, "workitem-operator").Spec.Template
	if pod.Labels["team"] != "pods" || pod.Labels["app.kubernetes.io/part-of"] != "platform" {
		t.Errorf("the pod has the labels %v, want team=pods and part-of=platform", pod.Labels)
	}
	rules := parseObjects(t, rendered)["PrometheusRule "+namespace+"/workitem-operator"]
	if got := rules.GetLabels()["team"]; got != "rules" {
		t.Errorf("the PrometheusRule has team=%s, want rules", got)
	}
}

func TestEveryImageTagGivesAValidVersionLabel(t *testing.T) {
	for _, tag := range []string{"20261201", "_build_", strings.Repeat("a", 62) + "-b"} {
		version := decodeDeployment(t, render(t, "--set", "image.tag="+tag), "workitem-operator").Labels[versionLabel]
		if problems := validation.IsValidLabelValue(version); version == "" || len(problems) > 0 {
			t.Errorf("the tag %s gives the version %q, want a valid label: %v", tag, version, problems)
		}
	}
}

// listLabelPaths returns where an object has its own labels and those of its pods.
func listLabelPaths(obj *unstructured.Unstructured) [][]string {
	paths := [][]string{{"metadata", "labels"}}
	if isDeployment(obj) {
		paths = append(paths, []string{"spec", "template", "metadata", "labels"})
	}
	return paths
}

// removeReleaseLabels makes the chart's objects comparable with the manifests. It leaves selectors alone.
func removeReleaseLabels(objects map[string]*unstructured.Unstructured) {
	for _, obj := range objects {
		for _, path := range listLabelPaths(obj) {
			for label := range releaseLabels {
				unstructured.RemoveNestedField(obj.Object, append(path, label)...)
			}
		}
		if len(obj.GetLabels()) == 0 {
			obj.SetLabels(nil)
		}
	}
}
