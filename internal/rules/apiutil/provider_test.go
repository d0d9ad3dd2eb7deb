// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestProviderKey(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]types.NamespacedName{
		"pager":          {Namespace: "team-a", Name: "pager"},
		"platform/pager": {Namespace: "platform", Name: "pager"},
		"team-a/pager":   {Namespace: "team-a", Name: "pager"},
	} {
		if got := apiutil.ProviderKey("team-a", name); got != want || apiutil.IsCrossNamespace("team-a", name) != (want.Namespace == "platform") {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
}

func TestIsSharedWith(t *testing.T) {
	t.Parallel()
	product := map[string]string{"tier": "product", "kubernetes.io/metadata.name": "team-a"}
	requirement := func(key string, operator metav1.LabelSelectorOperator, values ...v1alpha1.LabelValue) *v1alpha1.Selector {
		return &v1alpha1.Selector{MatchExpressions: []v1alpha1.SelectorRequirement{{Key: key, Operator: operator, Values: values}}}
	}
	for name, tc := range map[string]struct {
		selector *v1alpha1.Selector
		want     bool
	}{
		"with no namespace":            {nil, false},
		"by an empty selector":         {&v1alpha1.Selector{}, false},
		"by an empty map":              {&v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{}}, false},
		"by a label":                   {&v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"tier": "product"}}, true},
		"by another value":             {&v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"tier": "test"}}, false},
		"with all namespaces":          {requirement("kubernetes.io/metadata.name", metav1.LabelSelectorOpExists), true},
		"with all but some":            {requirement("tier", metav1.LabelSelectorOpNotIn, "test"), true},
		"with a namespace by its name": {requirement("kubernetes.io/metadata.name", metav1.LabelSelectorOpIn, "team-b", "team-a"), true},
		"by an invalid key":            {requirement("no key", metav1.LabelSelectorOpDoesNotExist), false},
	} {
		p := wrappers.MakeProvider("pager", "platform").Obj()
		if tc.selector != nil {
			p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: tc.selector}
		}
		if got := apiutil.IsSharedWith(p, product); got != tc.want {
			t.Errorf("shared %s: %t, want %t", name, got, tc.want)
		}
	}
}
