// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// OpenShift's DNS Service forwards port 53 to port 5353 of its pods, and a NetworkPolicy sees the latter.
func TestEveryNetworkPolicyAllowsOpenShiftDNS(t *testing.T) {
	rendered := parseObjects(t, render(t, "--set", withPage, "--set", boardValues))
	for _, suffix := range []string{"", "-planner", "-answers", "-board"} {
		key := "NetworkPolicy " + namespace + "/workitem-operator" + suffix
		var policy networkingv1.NetworkPolicy
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(rendered[key].Object, &policy); err != nil {
			t.Fatal(err)
		}
		var got []corev1.Protocol
		for _, port := range policy.Spec.Egress[0].Ports {
			if port.Port.IntVal == 5353 {
				got = append(got, *port.Protocol)
			}
		}
		if !slices.Equal(got, []corev1.Protocol{corev1.ProtocolUDP, corev1.ProtocolTCP}) {
			t.Errorf("%s allows port 5353 for %v, want UDP and TCP", key, got)
		}
	}
}

func TestTokenSecretReplacesOnlyTheTokenFileOfTheServiceMonitor(t *testing.T) {
	for _, name := range []string{"scraper", "2030"} {
		want := parseObjects(t, render(t, "--set", "monitoring.enabled=true"))
		monitor := want["ServiceMonitor "+namespace+"/workitem-operator"]
		endpoints, _, _ := unstructured.NestedFieldNoCopy(monitor.Object, "spec", "endpoints")
		endpoint := endpoints.([]any)[0].(map[string]any)
		delete(endpoint, "bearerTokenFile")
		endpoint["authorization"] = map[string]any{"credentials": map[string]any{"name": name, "key": "token"}}

		got := parseObjects(t, render(t, "--set", "monitoring.enabled=true,monitoring.tokenSecretName="+name))
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("with the Secret %s, the objects differ (-want +got):\n%s", name, diff)
		}
	}
}
