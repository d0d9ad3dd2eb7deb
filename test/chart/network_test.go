// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"slices"
	"testing"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// The kustomize variants are covered by TestChartMatchesKustomize, which compares them with the chart.
func TestEveryNetworkPolicyAllowsTheAPIServerPorts(t *testing.T) {
	for value, want := range map[string][]int32{
		"enabled=true":               {443, 6443, 8443},
		"apiServerPorts=null":        {443, 6443, 8443},
		"apiServerPorts={443,16443}": {443, 16443},
	} {
		t.Run(value, func(t *testing.T) {
			rendered := parseObjects(t, render(t, "--set", "answers.enabled=true,answers.url=https://workitems.example.com", "--set", "networkPolicy."+value))
			for _, name := range []string{"workitem-operator", "workitem-operator-planner", "workitem-operator-answers"} {
				var policy networkingv1.NetworkPolicy
				if err := runtime.DefaultUnstructuredConverter.FromUnstructured(rendered["NetworkPolicy "+namespace+"/"+name].Object, &policy); err != nil {
					t.Fatal(err)
				}
				var got []int32
				for _, rule := range policy.Spec.Egress {
					for _, port := range rule.Ports {
						got = append(got, port.Port.IntVal)
					}
				}
				if dns := []int32{53, 53}; !slices.Equal(got, append(dns, want...)) {
					t.Errorf("%s allows egress to the ports %v, want DNS and %v", name, got, want)
				}
			}
		})
	}
}
