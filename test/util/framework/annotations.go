// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ForeignAnnotation is an annotation that the operator does not read.
const ForeignAnnotation = "example.com/note"

// ApplyForeignAnnotation annotates an object with server-side apply, as Flux does. The returned function checks that the
// annotation is still there, and that its field manager can still remove it by omitting it.
func (e *Env) ApplyForeignAnnotation(obj client.Object, name string) (expectKept func()) {
	e.T.Helper()
	kind, err := e.Client.GroupVersionKindFor(obj)
	if err != nil {
		e.T.Fatal(err)
	}
	apply := func(annotations map[string]string) map[string]string {
		applied := &unstructured.Unstructured{}
		applied.SetGroupVersionKind(kind)
		applied.SetName(name)
		if isNamespaced, _ := e.Client.IsObjectNamespaced(obj); isNamespaced {
			applied.SetNamespace(e.Namespace)
		}
		applied.SetAnnotations(annotations)
		if err := e.Client.Apply(e.T.Context(), client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner("gitops")); err != nil {
			e.T.Fatal(err)
		}
		return applied.GetAnnotations()
	}
	apply(map[string]string{ForeignAnnotation: "foreign"})
	return func() {
		e.T.Helper()
		what := fmt.Sprint("the ", kind.Kind, " ", name)
		e.get(name, obj)
		if obj.GetAnnotations()[ForeignAnnotation] != "foreign" || obj.GetAnnotations()["workitem.dev/trimmed"] != "" {
			e.T.Errorf("%s has the annotations %v", what, obj.GetAnnotations())
		}
		if left := apply(nil); left[ForeignAnnotation] != "" {
			e.T.Errorf("server-side apply no longer prunes the annotation of %s", what)
		}
	}
}
