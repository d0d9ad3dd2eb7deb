// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schema

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apiserver/pkg/storage/names"
)

// UnknownField is the detail of the error for a field that the schema does not have.
const UnknownField = "unknown field"

// pruneUnknownFields removes the fields that the schema does not have, and returns an error for each.
func (d *definition) pruneUnknownFields(obj map[string]any) field.ErrorList {
	// validateMetadata reports metadata that cannot be decoded.
	_, _, paths, _ := objectmeta.GetObjectMetaWithOptions(obj, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	options := structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true}
	paths = append(paths, pruning.PruneWithOptions(obj, d.structural, true, options)...)
	var errs field.ErrorList
	for _, path := range paths {
		errs = append(errs, field.Forbidden(field.NewPath(path), UnknownField))
	}
	return errs
}

// validateMetadata checks the metadata of obj. Like the API server, it first generates the name and removes the
// namespace of a cluster-scoped object.
func (d *definition) validateMetadata(obj *unstructured.Unstructured) field.ErrorList {
	path := field.NewPath("metadata")
	meta, _, err := objectmeta.GetObjectMeta(obj.Object, false)
	if err != nil {
		return field.ErrorList{field.TypeInvalid(path, field.OmitValueType{}, err.Error())}
	}
	meta = cmp.Or(meta, &metav1.ObjectMeta{})
	if meta.Name == "" && meta.GenerateName != "" {
		meta.Name = names.SimpleNameGenerator.GenerateName(meta.GenerateName)
	}
	if !d.isNamespaced {
		meta.Namespace = ""
	}
	// The API server replaces these fields.
	meta.Generation = 1
	meta.ManagedFields = nil
	if err := objectmeta.SetObjectMeta(obj.Object, meta); err != nil {
		return field.ErrorList{field.InternalError(path, err)}
	}
	requiresNamespace := meta.Namespace != "" // A manifest may leave the namespace to the client.
	return validation.ValidateObjectMeta(meta, requiresNamespace, validation.NameIsDNSSubdomain, path)
}

// DescribeForm returns the required fields of the object or the list of objects at a path, such as [{providerName: ...}] for
// spec.notify. It returns "" for any other path.
func DescribeForm(kind, path string) string {
	s := findSchema(kind, path)
	isList := s.Items != nil
	if isList {
		s = s.Items
	}
	if s.ValueValidation == nil || len(s.ValueValidation.Required) == 0 {
		return ""
	}
	form := "{" + strings.Join(s.ValueValidation.Required, ": ..., ") + ": ...}"
	if isList {
		return "[" + form + "]"
	}
	return form
}

// ListSiblings returns the sorted names of the fields that can stand in place of the last one in a path.
func ListSiblings(kind, path string) []string {
	parent := path[:max(strings.LastIndex(path, "."), 0)]
	return slices.Sorted(maps.Keys(findSchema(kind, parent).Properties))
}

// DescribeText returns what the text at a path must be, or "". The API server omits it if the value has another type.
func DescribeText(kind, path string) string {
	s := findSchema(kind, path)
	if s.Type != "string" || len(s.XValidations) != 1 || !strings.Contains(s.XValidations[0].Message, " must be ") {
		return ""
	}
	return s.XValidations[0].Message
}

// findSchema returns the schema of the field at a path, which is empty if there is none.
func findSchema(kind, path string) *structuralschema.Structural {
	load, ok := definitions[kind]
	if !ok {
		return &structuralschema.Structural{}
	}
	d, err := load()
	if err != nil {
		return &structuralschema.Structural{}
	}
	s := d.structural
	for part := range strings.SplitSeq(path, ".") {
		name, _, hasIndex := strings.Cut(part, "[")
		property := s.Properties[name]
		s = &property
		if hasIndex && s.Items != nil {
			s = s.Items
		}
	}
	return s
}
