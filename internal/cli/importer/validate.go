// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/schema"
)

// validateItem returns the errors that the API server would report for a new item.
func validateItem(item *v1alpha1.WorkItem) field.ErrorList {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(item)
	if err != nil {
		return field.ErrorList{field.InternalError(nil, err)}
	}
	obj := &unstructured.Unstructured{Object: content}
	obj.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem))
	errs := schema.Validate(obj)
	// An error without a field only adds that the CEL rules were skipped.
	var withField field.ErrorList
	for _, err := range errs {
		if strings.Contains(err.Field, ".") {
			withField = append(withField, err)
		}
	}
	if len(withField) > 0 {
		return withField
	}
	return errs
}

// validateDefaults checks the flags on their own, so that a mistake in them is not reported for every row.
func validateDefaults(options Options) (errs []error) {
	item := options.Defaults.DeepCopy()
	// These values stand in for the cells of a row.
	item.Name = "defaults"
	item.Spec.Title = "Defaults"
	item.Spec.DueTime = &metav1.Time{Time: options.Now}
	for _, err := range validateItem(item) {
		errs = append(errs, fmt.Errorf("the flags give an invalid %s: %s", err.Field, describeViolation(err)))
	}
	return errs
}

// validateRow records the schema errors of a row's item at the cells that caused them. An invalid cell of an optional column is
// not an error: its field gets the default instead.
func (p *parser) validateRow(e *Entry) {
	for _, err := range validateItem(e.Item) {
		if strings.HasPrefix(err.Field, "spec.completion") {
			continue // The completion has a copy of the due time, whose error is reported for spec.dueTime.
		}
		i := slices.IndexFunc(specFields, func(f itemField) bool {
			return f.column != "" && strings.HasPrefix(err.Field, "spec."+f.name)
		})
		if i < 0 {
			p.addError(e.cells, e.keyField, errors.New(describeViolation(err)))
			continue
		}
		f := specFields[i]
		if p.columns.isOptional[f.column] && slices.Contains(e.filled, f.column) {
			p.ignoreCell(e.Row, f.column, describeViolation(err))
			f.set(e.Item, p.Defaults.DeepCopy())
			e.filled = slices.DeleteFunc(e.filled, func(filled Field) bool { return filled == f.column })
			p.validateRow(e) // The first errors can hide those of the CEL rules.
			return
		}
		p.addError(e.cells, f.column, errors.New(describeViolation(err)))
	}
}

// describeViolation omits the value, which can be long and can contain control characters.
func describeViolation(err *field.Error) string {
	return cmp.Or(err.Detail, err.Type.String())
}
