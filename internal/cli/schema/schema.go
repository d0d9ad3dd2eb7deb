// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package schema checks an object as the API server does when it is created, without a cluster. It runs the embedded
// CRDs through the API server's own libraries. Admission policies and webhooks are not run.
package schema

import (
	"maps"
	"slices"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Kinds returns the names of the operator's kinds in alphabetical order.
func Kinds() []string {
	return slices.Sorted(maps.Keys(definitions))
}

// Validate returns the errors for which the API server would reject the creation of obj, with strict field validation.
// It does not modify obj, and is safe for concurrent use. The namespace may be empty, because the client supplies it.
func Validate(obj *unstructured.Unstructured) field.ErrorList {
	_, errs := DryRunCreate(obj)
	return errs
}

// DryRunCreate is like Validate, but also returns a copy of obj as it would be stored: with defaults, and without
// unknown fields and status. The copy is nil if obj is not of one of the operator's kinds.
func DryRunCreate(obj *unstructured.Unstructured) (*unstructured.Unstructured, field.ErrorList) {
	if version := v1alpha1.GroupVersion.String(); obj.GetAPIVersion() != version {
		return nil, field.ErrorList{field.NotSupported(field.NewPath("apiVersion"), obj.GetAPIVersion(), []string{version})}
	}
	load, ok := definitions[obj.GetKind()]
	if !ok {
		return nil, field.ErrorList{field.NotSupported(field.NewPath("kind"), obj.GetKind(), Kinds())}
	}
	d, err := load()
	if err != nil {
		return nil, field.ErrorList{field.InternalError(field.NewPath("kind"), err)}
	}
	// The steps are those of the API server's create strategy, whose package would link etcd's client into the plugin.
	stored := &unstructured.Unstructured{Object: runtime.DeepCopyJSON(obj.Object)}
	unknown := d.pruneUnknownFields(stored.Object)
	defaulting.PruneNonNullableNullsWithoutDefaults(stored.Object, d.structural)
	defaulting.Default(stored.Object, d.structural)
	delete(stored.Object, "status")

	errs := d.validateMetadata(stored)
	errs = append(errs, validation.ValidateCustomResource(nil, stored.Object, d.openAPI)...)
	// Apart from duplicates, this check only repeats that an element has the wrong type.
	for _, err := range listtype.ValidateListSetsAndMaps(nil, d.structural, stored.Object) {
		if err.Type == field.ErrorTypeDuplicate {
			errs = append(errs, err)
		}
	}
	if !slices.ContainsFunc(errs, isBlockingRules) {
		errs = append(errs, d.rules.validate(stored.Object)...)
	}
	return stored, append(unknown, errs...)
}

// isBlockingRules reports whether err breaks an assumption of the CEL rules. The API server then skips them too.
func isBlockingRules(err *field.Error) bool {
	return slices.Contains([]field.ErrorType{
		field.ErrorTypeNotSupported, field.ErrorTypeRequired, field.ErrorTypeTooLong, field.ErrorTypeTooMany, field.ErrorTypeTypeInvalid,
	}, err.Type)
}
