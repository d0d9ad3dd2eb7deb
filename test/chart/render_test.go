// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"bufio"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const resourcePolicyAnnotation = "helm.sh/resource-policy"

func newReader(text string) *bufio.Reader { return bufio.NewReader(strings.NewReader(text)) }

func TestChartPassesLint(t *testing.T) {
	if _, err := helm(t, "lint", "--strict", chartDir); err != nil {
		t.Error(err)
	}
}

// TestSameAsKustomize compares every object, for each way of installing that config/
// has. There are two differences: Helm makes the namespace, and the definitions say
// that Helm shall keep them.
func TestChartMatchesKustomize(t *testing.T) {
	for dirs, values := range map[string][]string{
		"default":                    nil,
		"default prometheus grafana": {"--set", "monitoring.enabled=true"},
		"split":                      {"--set", "split=true"},
		"namespaced":                 {"--set", "watchNamespaces={team-a}"},
		"answers":                    {"--set", "answers.enabled=true,answers.url=https://workitems.example.com"},
	} {
		t.Run(dirs, func(t *testing.T) {
			want := map[string]*unstructured.Unstructured{}
			for dir := range strings.FieldsSeq(dirs) {
				from := root + "/config/" + dir
				if dir == "answers" {
					from = createActionPageOverlay(t)
				}
				built, err := run(t, findTool(t, "KUSTOMIZE"), "build", from)
				if err != nil {
					t.Fatal(err)
				}
				maps.Copy(want, parseObjects(t, strings.ReplaceAll(built, "$(ANSWER_URL)", "https://workitems.example.com")))
			}
			delete(want, "Namespace /"+namespace)
			got := parseObjects(t, render(t, values...))
			for key, obj := range got {
				annotations := obj.GetAnnotations()
				if kept := annotations[resourcePolicyAnnotation] == "keep"; kept != (obj.GetKind() == "CustomResourceDefinition") {
					t.Errorf("%s: kept when the release is uninstalled: %v", key, kept)
				}
				delete(annotations, resourcePolicyAnnotation)
				if len(annotations) > 0 {
					obj.SetAnnotations(annotations)
				}
			}
			for _, key := range slices.Sorted(maps.Keys(want)) {
				if got[key] == nil {
					t.Errorf("the chart lacks %s", key)
					continue
				}
				if diff := cmp.Diff(want[key].Object, got[key].Object); diff != "" {
					t.Errorf("%s differs (-kustomize +chart):\n%s", key, diff)
				}
				delete(got, key)
			}
			for key := range got {
				t.Errorf("only the chart has %s", key)
			}
		})
	}
}

// TestPrometheusCanSelectByLabels sets the label by which a Prometheus selects what it reads.
func TestPrometheusCanSelectByLabels(t *testing.T) {
	found := 0
	for key, obj := range parseObjects(t, render(t, "--set", "monitoring.enabled=true", "--set", "monitoring.labels.release=prometheus")) {
		if obj.GetKind() == "ConfigMap" || strings.HasPrefix(obj.GetAPIVersion(), "monitoring.coreos.com/") {
			found++
			if labels := obj.GetLabels(); labels["release"] != "prometheus" || labels["app.kubernetes.io/name"] != "workitem-operator" {
				t.Errorf("%s has the labels %v", key, labels)
			}
		}
	}
	if found != 3 {
		t.Errorf("there are %d objects for Prometheus and Grafana, want 3", found)
	}
}

// withAnswers is an overlay with the page for answers. The component has the address of the page from a ConfigMap, and the chart
// from a value, so the environment variable is left out.
func createActionPageOverlay(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	config, err := filepath.Abs(root + "/config")
	if err != nil {
		t.Fatal(err)
	}
	if config, err = filepath.Rel(dir, config); err != nil {
		t.Fatal(err)
	}
	overlay := `apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [` + config + `/default]
components: [` + config + `/answers]
patches:
- target: {kind: Deployment, name: workitem-operator}
  patch: |-
    - {op: test, path: /spec/template/spec/containers/0/env/0/name, value: ANSWER_URL}
    - {op: remove, path: /spec/template/spec/containers/0/env/0}
`
	if err := os.WriteFile(filepath.Join(dir, "kustomization.yaml"), []byte(overlay), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

// TestEveryValue compares what the chart renders with other values than its own with a
// golden file.
func TestNonDefaultValuesMatchGoldenFile(t *testing.T) {
	const golden = "testdata/every-value.golden.yaml"
	got := render(t, "--values", "testdata/every-value.yaml")
	if *write {
		if err := os.WriteFile(golden, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("%s differs; make test-chart WRITE=1 writes it (-want +got):\n%s", golden, diff)
	}
}

// TestNames renders a release of another name in another namespace: nothing of the
// usual names may be left, or two releases would share it.
func TestNamesFollowReleaseAndNamespace(t *testing.T) {
	out, err := helm(t, "template", "night-shift", chartDir, "--namespace", "night")
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(out, namespace) {
		t.Errorf("%s is still named", namespace)
	}
	for key := range parseObjects(t, out) {
		if strings.Contains(key, "/workitem-operator") {
			t.Errorf("%s has the name of another release", key)
		}
	}
}

func TestSchemaRejectsInvalidValues(t *testing.T) {
	for name, value := range map[string]string{
		"an unknown key":             "replicaCount=3",
		"an unknown key further in":  "image.name=x",
		"a namespace in upper case":  "watchNamespaces={Team}",
		"an address without a range": "allowProviderCidrs={10.0.0.1}",
		"a port out of range":        "networkPolicy.apiServerPorts={65536}",
		"text for a number":          "replicas=two",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := helm(t, "template", release, chartDir, "--set", value)
			if err == nil {
				t.Fatalf("--set %s is accepted", value)
			}
			if !strings.Contains(err.Error(), "schema") {
				t.Errorf("--set %s is refused, but not by the schema: %v", value, err)
			}
		})
	}
}
