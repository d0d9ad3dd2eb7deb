// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/schema"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
)

// isOperatorObject reports whether obj is meant to be one of the operator's objects, even if its type is misspelled.
func isOperatorObject(obj *unstructured.Unstructured) bool {
	group, _, _ := strings.Cut(strings.ToLower(obj.GetAPIVersion()), "/")
	if group == v1alpha1.GroupName {
		return true
	}
	// The group of another project's CRD must contain a dot.
	isMisspelledGroup := !strings.Contains(group, ".") || strings.Contains(group, "workitem") ||
		snapshot.FindSimilar(group, []string{v1alpha1.GroupName}) != ""
	return isMisspelledGroup && findKind(obj.GetKind()) != ""
}

// findKind returns the operator's kind that text is or resembles, or "".
func findKind(text string) string {
	kinds := schema.Kinds()
	if i := slices.IndexFunc(kinds, func(kind string) bool { return strings.EqualFold(kind, strings.TrimSuffix(text, "s")) }); i >= 0 {
		return kinds[i]
	}
	return snapshot.FindSimilar(text, kinds)
}

// checkType reports whether the apiVersion and the kind of one of the operator's objects are spelled correctly.
func (v *validator) checkType(o object) bool {
	before := v.Errors
	if got, want := o.Object.GetAPIVersion(), v1alpha1.GroupVersion.String(); got != want {
		v.addError(checkSchema, o.locate("apiVersion"), fmt.Sprintf("must be %s, not %q", want, got))
	}
	switch kind := findKind(o.id.Kind); {
	case kind == "":
		v.addError(checkSchema, o.locate("kind"), "must be one of "+strings.Join(schema.Kinds(), ", "))
	case kind != o.id.Kind:
		v.addError(checkSchema, o.locate("kind"), "unknown kind; did you mean "+kind+"?")
	}
	return v.Errors == before
}
