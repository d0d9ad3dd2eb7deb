// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

func TestSourceIsDegradedOnlyWhileDatesMayLackAnItemOrNotifyNoOne(t *testing.T) {
	t.Parallel()
	reconciled := readiness{reason: v1alpha1.ReasonReconciled}
	silent := itemfields.Problem{Reason: v1alpha1.ReasonNobodyToNotify}
	typo := summary{objects: 2, undated: 2, missingField: "no date"}
	for name, tt := range map[string]struct {
		ready readiness
		sum   summary
		want  string
	}{
		"no object has the field":   {reconciled, typo, "DateFieldMissing"},
		"one object has the field":  {reconciled, summary{objects: 2, undated: 1, missingField: "no date"}, ""},
		"an optional field":         {reconciled, summary{objects: 2, undated: 2}, ""},
		"no objects":                {reconciled, summary{}, ""},
		"an object fails":           {reconciled, summary{objects: 2, failed: []string{"a"}}, "ObjectsFailed"},
		"over the limit":            {reconciled, summary{objects: 2, overLimit: []types.NamespacedName{{Name: "a"}}}, "LimitReached"},
		"no provider":               {reconciled, summary{hidden: []string{"a"}, classProblem: silent}, "NobodyToNotify"},
		"no provider and a failure": {reconciled, summary{failed: []string{"a"}, classProblem: silent}, "ObjectsFailed"},
		"suspended":                 {readiness{reason: "Suspended"}, typo, ""},
		"an optional resource":      {readiness{reason: "KindNotInstalled"}, summary{}, ""},
		"not ready":                 {readiness{companion: "Reconciling", reason: "KindForbidden"}, typo, "KindForbidden"},
		"still reading":             {readiness{companion: "Reconciling", reason: "ReadingObjects"}, typo, "Earlier"},
	} {
		src := &v1alpha1.WorkItemSource{}
		setDegraded(src, readiness{companion: "Stalled", reason: "Earlier"}, &summary{}, time.Now())
		setDegraded(src, tt.ready, &tt.sum, time.Now())
		if got := findReason(src, v1alpha1.ConditionDegraded); got != tt.want {
			t.Errorf("%s: got the problem %q, want %q", name, got, tt.want)
		}
	}
}
