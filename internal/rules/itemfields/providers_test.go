// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemfields_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

func TestOnlyAClassThatWasNeverFoundIsRepaired(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		reason    string
		inherited *v1alpha1.Inherited
		want      bool
	}{
		"a mistyped class":              {v1alpha1.ReasonClassNotFound, nil, true},
		"a mistyped class, with a zone": {v1alpha1.ReasonClassNotFound, &v1alpha1.Inherited{TimeZone: "Asia/Tokyo"}, true},
		"a deleted class":               {v1alpha1.ReasonClassNotFound, &v1alpha1.Inherited{ClassName: "team"}, false},
		"a stored item without notify":  {v1alpha1.ReasonNobodyToNotify, nil, false},
	} {
		item := &v1alpha1.WorkItem{Generation: 1}
		item.Status.Inherited = tc.inherited
		item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDegraded, Reason: tc.reason, ObservedGeneration: 1}}
		if got := itemfields.NeedsRepair(item, "spec/className"); got != tc.want {
			t.Errorf("%s: got a repair %t, want %t", name, got, tc.want)
		}
	}
}
