// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v3"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// decodeDeployment decodes the named Deployment strictly, like the API server: a string that was rendered as a number
// fails the test.
func decodeDeployment(t *testing.T, manifests, name string) *appsv1.Deployment {
	t.Helper()
	obj := parseObjects(t, manifests)["Deployment "+namespace+"/"+name]
	if obj == nil {
		t.Fatalf("there is no Deployment %s", name)
	}
	out := &appsv1.Deployment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(obj.Object, out, true); err != nil {
		t.Fatal(err)
	}
	return out
}

// TestNumbersAreAcceptedAsStrings passes numbers and booleans where strings are expected, with --set and in a file.
func TestNumbersAreAcceptedAsStrings(t *testing.T) {
	const image = "ghcr.io/workitem-operator/manager:20261201"
	set := decodeDeployment(t, render(t, "--set", "image.tag=20261201", "--set", `podAnnotations.prometheus\.io/scrape=true`), "workitem-operator")
	if got := set.Spec.Template.Spec.Containers[0].Image; got != image {
		t.Errorf("with --set the image is %s, want %s", got, image)
	}
	pod := decodeDeployment(t, render(t, "--values", "testdata/numbers.yaml"), "workitem-7").Spec.Template
	if got := pod.Spec.Containers[0].Image; got != image {
		t.Errorf("with a file the image is %s, want %s", got, image)
	}
	for key, want := range map[string]string{"build": "20261201", "team": ""} {
		if got := pod.Labels[key]; got != want {
			t.Errorf("the label %s is %q, want %q", key, got, want)
		}
	}
	var variables []string
	for _, variable := range pod.Spec.Containers[0].Env {
		variables = append(variables, variable.Name+"="+variable.Value)
	}
	if diff := cmp.Diff([]string{"HTTP2=false", "BUILD=20261201", "EMPTY=", "AUTOMEMLIMIT=0.9"}, variables); diff != "" {
		t.Errorf("the variables differ (-want +got):\n%s", diff)
	}
}

func TestDigestNamespacesReachThePlanner(t *testing.T) {
	planner := decodeDeployment(t, render(t, "--set", "planner.digestNamespaces={platform,20261201}"), "workitem-operator-planner")
	if args := planner.Spec.Template.Spec.Containers[0].Args; !slices.Contains(args, "--digest-namespaces=platform,20261201") {
		t.Errorf("the arguments are %v", args)
	}
}

func TestPlannerReadsTLSSecretsOnlyOnRequest(t *testing.T) {
	for value, want := range map[string]bool{"planner.enabled=true": false, "planner.readTLSSecrets=true": true} {
		planner := decodeDeployment(t, render(t, "--set", value), "workitem-operator-planner")
		if args := planner.Spec.Template.Spec.Containers[0].Args; slices.Contains(args, "--read-tls-secrets") != want {
			t.Errorf("with %s, the arguments are %v", value, args)
		}
	}
}

// TestEmptyValuesUseTheDefaults leaves every value empty, which happens with --set key= and when all lines below a key
// are commented out.
func TestEmptyValuesUseTheDefaults(t *testing.T) {
	content, err := os.ReadFile(chartDir + "/values.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var values map[string]any
	if err := yaml.Unmarshal(content, &values); err != nil {
		t.Fatal(err)
	}
	want := parseObjects(t, render(t, "--set", "replicas=null", "--set", "resources=null"))
	for name, text := range map[string]string{"null": "null", "an empty string": `""`} {
		t.Run(name, func(t *testing.T) {
			var empty strings.Builder
			for key, value := range values {
				switch value.(type) {
				case int, bool:
					fmt.Fprintf(&empty, "%s: null\n", key) // Numbers and booleans have no empty form.
				default:
					fmt.Fprintf(&empty, "%s: %s\n", key, text)
				}
			}
			file := filepath.Join(t.TempDir(), "values.yaml")
			if err := os.WriteFile(file, []byte(empty.String()), 0o600); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, parseObjects(t, render(t, "--values", file))); diff != "" {
				t.Errorf("the rendered objects differ (-default +empty):\n%s", diff)
			}
		})
	}
}

const parentChart = `apiVersion: v2
name: platform
version: 1.0.0
dependencies:
- name: workitem-operator
  version: 0.0.0-dev
  alias: overdue
  condition: overdue.enabled
  tags: [notifications]
`

const parentValues = `
global: {imageRegistry: registry.example.com, number: 1}
tags: {notifications: true}
overdue:
  enabled: true
  image: {tag: 20261201}
  affinity: null
  metrics: null
`

// createParentChart returns a chart that has this chart as a dependency with the alias overdue.
func createParentChart(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, "charts", "workitem-operator"), os.DirFS(chartDir)); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string]string{"Chart.yaml": parentChart, "values.yaml": parentValues} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// TestRendersTheSameAsASubchart renders the chart as an aliased dependency, with all values that Helm passes to
// subcharts.
func TestRendersTheSameAsASubchart(t *testing.T) {
	out, err := helm(t, "template", release, createParentChart(t), "--namespace", namespace)
	if err != nil {
		t.Fatal(err)
	}
	want := parseObjects(t, render(t, "--set", "image.tag=20261201"))
	if diff := cmp.Diff(want, parseObjects(t, out)); diff != "" {
		t.Errorf("the rendered objects differ (-alone +dependency):\n%s", diff)
	}
}

// TestNamesFollowTheOverrides checks that nameOverride and fullnameOverride follow the Helm conventions.
func TestNamesFollowTheOverrides(t *testing.T) {
	for values, want := range map[string]string{
		"nameOverride=":                               "workitem-operator",
		"nameOverride=overdue":                        "workitem-overdue",
		"nameOverride=workitem":                       "workitem",
		"fullnameOverride=overdue":                    "overdue",
		"fullnameOverride=" + strings.Repeat("a", 63): strings.Repeat("a", 40),
	} {
		var deployments []string
		for _, obj := range parseObjects(t, render(t, "--set", values)) {
			if isDeployment(obj) {
				deployments = append(deployments, obj.GetName())
			}
		}
		slices.Sort(deployments)
		if diff := cmp.Diff([]string{want, want + "-planner"}, deployments); diff != "" {
			t.Errorf("with %s the Deployments differ (-want +got):\n%s", values, diff)
		}
	}
}

func isDeployment(obj *unstructured.Unstructured) bool { return obj.GetKind() == "Deployment" }

func TestSecurityContextValuesExtendTheDefaults(t *testing.T) {
	defaults := render(t, "--set", withPage, "--set", boardValues)
	rendered := render(t, "--set", withPage, "--set", boardValues, "--set-json", `podSecurityContext={"runAsUser":1000660000}`,
		"--set", "securityContext.runAsGroup=65532,securityContext.readOnlyRootFilesystem=false")
	for _, suffix := range []string{"", "-planner", "-answers", "-board"} {
		name := "workitem-operator" + suffix
		want := decodeDeployment(t, defaults, name).Spec.Template.Spec
		want.SecurityContext.RunAsUser = new(int64(1000660000))
		want.Containers[0].SecurityContext.RunAsGroup = new(int64(65532))
		want.Containers[0].SecurityContext.ReadOnlyRootFilesystem = new(false)
		if diff := cmp.Diff(want, decodeDeployment(t, rendered, name).Spec.Template.Spec); diff != "" {
			t.Errorf("the pod of %s differs (-want +got):\n%s", name, diff)
		}
	}
}

func TestPlannerReachesOnlyTheConfiguredPrometheus(t *testing.T) {
	for url, wantPorts := range map[string]string{
		"http://prometheus.monitoring:9090": "[map[port:9090]]",
		"http://prometheus.monitoring/eu":   "[map[port:80] map[port:9090]]",
		"https://[fd00::1]:8481":            "[map[port:8481] map[port:9090]]",
	} {
		manifests := render(t, "--set", "planner.prometheus.url="+url, "--set", "planner.prometheus.secretName=access")
		pod := decodeDeployment(t, manifests, "workitem-operator-planner").Spec.Template.Spec
		container := pod.Containers[0]
		for _, want := range []string{"--prometheus-url=" + url, "--prometheus-config-file=" + container.VolumeMounts[0].MountPath + "/config.yaml"} {
			if !slices.Contains(container.Args, want) || pod.Volumes[0].Secret.SecretName != "access" {
				t.Errorf("got the arguments %v and the volumes %v, want %s and the Secret", container.Args, pod.Volumes, want)
			}
		}
		if volumes := decodeDeployment(t, manifests, "workitem-operator").Spec.Template.Spec.Volumes; len(volumes) > 0 {
			t.Errorf("the manager has the volumes %v, want none", volumes)
		}
		policy := parseObjects(t, manifests)["NetworkPolicy "+namespace+"/workitem-operator-planner"]
		egress, _, _ := unstructured.NestedSlice(policy.Object, "spec", "egress")
		rule := egress[len(egress)-1].(map[string]any)
		if fmt.Sprint(rule["ports"]) != wantPorts || !strings.Contains(fmt.Sprint(rule["to"]), "except:[169.254.0.0/16") {
			t.Errorf("%s gives the rule %v, want the ports %s without metadata services", url, rule, wantPorts)
		}
	}
}
