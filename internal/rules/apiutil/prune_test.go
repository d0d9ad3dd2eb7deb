// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil_test

import (
	"maps"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

func TestProtectFromPruning_CoversEveryTrackingMethod(t *testing.T) {
	t.Parallel()
	type entries = map[string]string
	const syncOptions, both = "argocd.argoproj.io/sync-options", "Prune=false,Delete=false"
	instance := entries{"app.kubernetes.io/instance": "shop"}
	for name, c := range map[string]struct {
		labels, annotations entries
		want                string
	}{
		"only the operator's labels": {entries{v1alpha1.LabelSchedule: "review"}, nil, ""},
		"default label":              {instance, nil, both},
		"custom label":               {entries{"example.com/app": "shop"}, nil, both},
		"copied tracking annotation": {nil, entries{"argocd.argoproj.io/tracking-id": "shop:/ConfigMap:ops/a"}, both},
		"other options":              {instance, entries{syncOptions: "Validate=false"}, "Validate=false," + both},
		"the user's choice":          {instance, entries{syncOptions: "Validate=false, Prune=confirm"}, "Validate=false, Prune=confirm,Delete=false"},
	} {
		item := &v1alpha1.WorkItem{Labels: c.labels, Annotations: maps.Clone(c.annotations)}
		got := apiutil.ProtectFromPruning(item)
		if got.Annotations[syncOptions] != c.want {
			t.Errorf("%s: got the options %q, want %q", name, got.Annotations[syncOptions], c.want)
		}
		if !maps.Equal(item.Annotations, c.annotations) {
			t.Errorf("%s: the argument was modified", name)
		}
		if apiutil.ProtectFromPruning(got) != got {
			t.Errorf("%s: a protected item is changed again", name)
		}
	}
}
