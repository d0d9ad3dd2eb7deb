// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// EditCRD changes the served version of one of the operator's CRDs, such as "workitems". The test
// needs a Plane of its own. The API server applies the change asynchronously.
func (e *Env) EditCRD(plural string, edit func(version map[string]any)) {
	e.T.Helper()
	crd := &unstructured.Unstructured{}
	crd.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	Change(e, crd, plural+"."+v1alpha1.GroupName, func(crd *unstructured.Unstructured) {
		versions, _, _ := unstructured.NestedFieldNoCopy(crd.Object, "spec", "versions")
		edit(versions.([]any)[0].(map[string]any))
	})
}

// RemoveSpecFields turns a CRD into an outdated one that lacks some fields, and waits until the
// API server uses it.
func (e *Env) RemoveSpecFields(kind string, fields ...string) {
	e.T.Helper()
	resource, err := e.Client.RESTMapper().RESTMapping(v1alpha1.GroupVersion.WithKind(kind).GroupKind())
	if err != nil {
		e.T.Fatal(err)
	}
	e.EditCRD(resource.Resource.Resource, func(version map[string]any) {
		spec := []string{"schema", "openAPIV3Schema", "properties", "spec"}
		unstructured.RemoveNestedField(version, append(spec, "x-kubernetes-validations")...) // They may refer to the fields.
		for _, field := range fields {
			unstructured.RemoveNestedField(version, append(spec, "properties", field)...)
		}
	})
	e.Eventually("the outdated CRD of "+kind+" is served", Soon, func() error {
		probe := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{fields[0]: ""}}}
		probe.SetGroupVersionKind(resource.GroupVersionKind)
		probe.SetNamespace(e.Namespace)
		err := e.Client.Create(e.T.Context(), probe, client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict))
		if apierrors.IsBadRequest(err) {
			return nil
		}
		return errors.Join(errors.New("the field is still known"), err)
	})
}
