// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schema

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/workitem-operator/workitem-operator/config/crd"
)

func parseItem(t *testing.T, fields string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte("{apiVersion: workitem.dev/v1alpha1, kind: WorkItem, "+fields+"}"), &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

func TestValidateRunsEveryStepOfCreate(t *testing.T) {
	t.Parallel()
	const name, spec = "metadata: {name: a}, ", "spec: {title: A}"
	for fields, want := range map[string]string{
		name + spec:                                   "",
		"metadata: {generateName: a-}, " + spec:       "",
		name + spec + ", status: {phase: 7}":          "",
		name + "spec: {title: A, dueTime: null}":      "",
		spec:                                          "metadata.name: Required value",
		"metadata: {name: A_b}, " + spec:              "metadata.name: Invalid value",
		"metadata: {name: a, namespace: B}, " + spec:  "metadata.namespace: Invalid value",
		"metadata: {name: a, lables: {}}, " + spec:    "metadata.lables: Forbidden: unknown field",
		"metadata: {name: a, labels: {a: 1}}," + spec: "metadata: Invalid value",
		name + "spec: {title: A, due: x}":             "spec.due: Forbidden: unknown field",
		name + "spec: {title: A, priority: Urgent}":   "spec.priority: Unsupported value",
		name + "spec: {title: A, dueTime: friday}":    "spec.dueTime: Invalid value",

		name + "spec: {title: A, notify: [{providerName: a}, {providerName: a}]}": "spec.notify",
	} {
		errs := Validate(parseItem(t, fields))
		if (want == "") != (len(errs) == 0) || (want != "" && !strings.Contains(errs.ToAggregate().Error(), want)) {
			t.Errorf("%s: got %v, want %q", fields, errs, want)
		}
	}
}

func TestDryRunCreateAppliesDefaultsToACopy(t *testing.T) {
	t.Parallel()
	obj := parseItem(t, "metadata: {name: a}, spec: {title: A}")
	before := obj.DeepCopy()
	stored, errs := DryRunCreate(obj)
	if state, _, _ := unstructured.NestedString(stored.Object, "spec", "state"); state != "Active" || len(errs) > 0 {
		t.Errorf("got state %q and errors %v, want Active and none", state, errs)
	}
	if diff := cmp.Diff(before, obj); diff != "" {
		t.Errorf("the argument changed:\n%s", diff)
	}
}

func TestEveryCRDHasAKind(t *testing.T) {
	t.Parallel()
	if files, err := fs.Glob(crd.Files, "bases/*"); err != nil || len(files) != len(Kinds()) {
		t.Errorf("got files %v (%v) for the kinds %v", files, err, Kinds())
	}
}

func TestValidateGivesTheSameResultForARepeatedList(t *testing.T) {
	t.Parallel()
	for range 2 {
		for before, want := range map[string]bool{"7d": true, "soon": false} {
			errs := Validate(parseItem(t, "metadata: {name: a}, spec: {title: A, reminders: [{before: "+before+"}]}"))
			if isValid := len(errs) == 0; isValid != want || (!isValid && !strings.HasPrefix(errs[0].Field, "spec.reminders")) {
				t.Errorf("%s: got %v, want valid: %t", before, errs, want)
			}
		}
	}
}

func TestEveryCRDCompiles(t *testing.T) {
	t.Parallel()
	for kind, load := range definitions {
		if _, err := load(); err != nil {
			t.Errorf("%s: got %v, want no error", kind, err)
		}
	}
}
