// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"bufio"
	"maps"
	"os"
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

// omitProtection removes the policy that keeps the data. The chart needs none, because Helm keeps the CRDs and the namespace.
func omitProtection(objects map[string]*unstructured.Unstructured) {
	delete(objects, "ValidatingAdmissionPolicy /workitem-operator-protection")
	delete(objects, "ValidatingAdmissionPolicyBinding /workitem-operator-protection")
}

// TestChartMatchesKustomize compares every object for each installation variant in config/. Four differences are
// expected: Helm creates the namespace, an annotation instead of a policy keeps the CRDs on uninstall, the chart's
// admission policies name its exact accounts, and its objects have the labels of the release.
func TestChartMatchesKustomize(t *testing.T) {
	for dirs, values := range map[string][]string{
		"default":                                nil,
		"default prometheus grafana":             {"--set", "monitoring.enabled=true"},
		"default item-alerts":                    {"--set", "monitoring.itemAlerts=true"},
		"default prometheus grafana item-alerts": {"--set", "monitoring.enabled=true,monitoring.itemAlerts=true"},
		"split":                                  {"--set", "split=true"},
		"namespaced":                             {"--set", "watchNamespaces={team-a}"},
		"answers":                                {"--set", "answers.enabled=true,answers.url=https://workitems.example.com"},
	} {
		t.Run(dirs, func(t *testing.T) {
			want := map[string]*unstructured.Unstructured{}
			for dir := range strings.FieldsSeq(dirs) {
				overlay := "resources: [CONFIG/" + dir + "]"
				if dir == "answers" {
					overlay = actionPageOverlay
				}
				built := buildOverlay(t, overlay)
				maps.Copy(want, parseObjects(t, strings.ReplaceAll(built, "$(ANSWER_URL)", "https://workitems.example.com")))
			}
			delete(want, "Namespace /"+namespace)
			omitProtection(want)
			got := parseObjects(t, render(t, values...))
			removeReleaseLabels(got)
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
				removeIdentities(want[key])
				removeIdentities(got[key])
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

// TestPrometheusCanSelectByLabels checks that monitoring.labels is applied to every monitoring object.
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
		t.Errorf("got %d objects for Prometheus and Grafana, want 3", found)
	}
}

func TestItemAlertsFollowTheReleaseAndNeedNoOperatorMetrics(t *testing.T) {
	out, err := helm(t, "template", "workitem-eu", chartDir, "--namespace", "eu",
		"--set", "monitoring.itemAlerts=true,monitoring.labels.release=prometheus,metrics.enabled=false")
	if err != nil {
		t.Fatal(err)
	}
	const key = "PrometheusRule eu/workitem-eu-operator-items"
	rules := parseObjects(t, out)[key]
	if rules == nil {
		t.Fatalf("the chart lacks %s", key)
	}
	if labels := rules.GetLabels(); labels["release"] != "prometheus" {
		t.Errorf("got the labels %v, want release=prometheus among them", labels)
	}
}

// actionPageOverlay enables the answer page. The component reads the page's URL from a ConfigMap and the chart from a
// value, so the overlay removes the environment variable.
const actionPageOverlay = `
resources: [CONFIG/default]
components: [CONFIG/answers]
patches:
- target: {kind: Deployment, name: workitem-operator}
  patch: |-
    - {op: test, path: /spec/template/spec/containers/0/env/0/name, value: ANSWER_URL}
    - {op: remove, path: /spec/template/spec/containers/0/env/0}
`

// removeIdentities removes the parts of an admission policy that identify the operator's accounts and namespaces.
// TestInstallationLeavesNeighborsAlone checks their effect.
func removeIdentities(policy *unstructured.Unstructured) {
	unstructured.RemoveNestedField(policy.Object, "spec", "matchConstraints", "namespaceSelector")
	for _, field := range []string{"matchConditions", "variables"} {
		value, _, _ := unstructured.NestedFieldNoCopy(policy.Object, "spec", field)
		entries, _ := value.([]any)
		for _, entry := range entries {
			if named := entry.(map[string]any); slices.Contains([]any{"is-operator", "is-not-operator", "page", "board", "is-update-or-board"}, named["name"]) {
				delete(named, "expression")
			}
		}
	}
}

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

// TestNamesFollowReleaseAndNamespace renders a release with a different name and namespace. No default name may
// remain, or two releases would conflict.
func TestNamesFollowReleaseAndNamespace(t *testing.T) {
	out, err := helm(t, "template", "night-shift", chartDir, "--namespace", "night")
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(out, namespace) {
		t.Errorf("the output still refers to %s", namespace)
	}
	for key := range parseObjects(t, out) {
		if strings.Contains(key, "/workitem-operator") {
			t.Errorf("%s has the name of another release", key)
		}
	}
}

func TestNamesMayContainTheDefaultNamespace(t *testing.T) {
	const name, ns = "workitem-system", "workitem-system-eu"
	out, err := helm(t, "template", name, chartDir, "--namespace", ns, "--set", "monitoring.enabled=true")
	if err != nil {
		t.Fatal(err)
	}
	for key, obj := range parseObjects(t, out) {
		if obj.GetNamespace() != "" && (obj.GetNamespace() != ns || !strings.HasPrefix(obj.GetName(), name+"-operator")) {
			t.Errorf("got %s, want the namespace %s and the prefix %s-operator", key, ns, name)
		}
	}
}

func TestSchemaRejectsInvalidValues(t *testing.T) {
	for name, value := range map[string]string{
		"an unknown key":            "replicaCount=3",
		"an unknown nested key":     "image.name=x",
		"a namespace in upper case": "watchNamespaces={Team}",
		"a CIDR without a prefix":   "allowProviderCidrs={10.0.0.1}",
		"a port out of range":       "networkPolicy.apiServerPorts={65536}",
		"a tag with a short digest": "image.tag=1.2@sha256:abc",
		"a digest without a tag":    "image.tag=@sha256:" + strings.Repeat("a", 64),
		"a string for a number":     "replicas=two",
		"exempting a reserved key":  "policies.exemptKeys={workitem.dev/source}",
		"exempting a wildcard":      "policies.exemptKeys={example.com/*}",
		// Kubernetes reads both as a rule that allows all traffic.
		"a rule with empty ports": "networkPolicy.extraIngress[0].ports=null",
		"a misspelled rule":       "networkPolicy.extraEgress[0].port=15012",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := helm(t, "template", release, chartDir, "--set", value)
			if err == nil {
				t.Fatalf("--set %s is accepted", value)
			}
			if !strings.Contains(err.Error(), "schema") {
				t.Errorf("--set %s is rejected, but not by the schema: %v", value, err)
			}
		})
	}
}
