// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// The kustomize variants are covered by TestChartMatchesKustomize, which compares them with the chart.
func TestEveryNetworkPolicyAllowsTheAPIServerPorts(t *testing.T) {
	for value, want := range map[string][]int32{
		"enabled=true":               {443, 6443, 8443},
		"apiServerPorts=null":        {443, 6443, 8443},
		"apiServerPorts={443,16443}": {443, 16443},
	} {
		t.Run(value, func(t *testing.T) {
			for name, policy := range renderNetworkPolicies(t, "--set", "networkPolicy."+value) {
				var got []int32
				for _, rule := range policy.Egress {
					for _, port := range rule.Ports {
						got = append(got, port.Port.IntVal)
					}
				}
				if dns := []int32{53, 53, 5353, 5353}; !slices.Equal(got, append(dns, want...)) {
					t.Errorf("%s allows egress to the ports %v, want DNS and %v", name, got, want)
				}
			}
		})
	}
}

// TestServiceMeshValuesExtendEveryNetworkPolicy renders the values for Istio from the manual.
func TestServiceMeshValuesExtendEveryNetworkPolicy(t *testing.T) {
	values := readDocumentedBlock(t, "helm.md", "### Istio", "yaml")
	file := filepath.Join(t.TempDir(), "values.yaml")
	if err := os.WriteFile(file, []byte(values), 0o600); err != nil {
		t.Fatal(err)
	}
	defaults := renderNetworkPolicies(t)
	for name, got := range renderNetworkPolicies(t, "--values", file) {
		want := defaults[name]
		want.Ingress = append(want.Ingress, networkingv1.NetworkPolicyIngressRule{Ports: []networkingv1.NetworkPolicyPort{{Port: new(intstr.FromInt32(15008))}}})
		want.Egress = append(want.Egress, networkingv1.NetworkPolicyEgressRule{
			To:    []networkingv1.NetworkPolicyPeer{{NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"kubernetes.io/metadata.name": "istio-system"}}}},
			Ports: []networkingv1.NetworkPolicyPort{{Port: new(intstr.FromInt32(15012))}},
		})
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s differs (-want +got):\n%s", name, diff)
		}
	}
}

// renderNetworkPolicies returns the NetworkPolicies of all three components by name.
func renderNetworkPolicies(t *testing.T, values ...string) map[string]networkingv1.NetworkPolicySpec {
	t.Helper()
	rendered := parseObjects(t, render(t, append(values, "--set", "answers.enabled=true,answers.url=https://workitems.example.com")...))
	specs := map[string]networkingv1.NetworkPolicySpec{}
	for _, name := range []string{"workitem-operator", "workitem-operator-planner", "workitem-operator-answers"} {
		var policy networkingv1.NetworkPolicy
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(rendered["NetworkPolicy "+namespace+"/"+name].Object, &policy); err != nil {
			t.Fatal(err)
		}
		specs[name] = policy.Spec
	}
	return specs
}
