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
	"github.com/workitem-operator/workitem-operator/internal/cli/parallel"
	"github.com/workitem-operator/workitem-operator/internal/cli/schema"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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
	// If a field such as spec.title is invalid, the validator adds an error without a path, which only says that the CEL rules
	// were skipped. Drop that error. Errors without a path are returned only if there are no others.
	withField := filter(errs, func(err *field.Error) bool { return strings.Contains(err.Field, ".") })
	if len(withField) > 0 {
		return withField
	}
	return errs
}

// validateDefaults checks the values that the flags give to every item. It runs before the rows are read, so that a mistake in a
// flag is reported once, and not for each row.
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

// wasValidated reports whether a row has exactly the values that the last import validated and wrote to its item.
func (e *Entry) wasValidated() bool {
	if e.match == nil {
		return false
	}
	row := e.Item.Spec
	stored := e.match.item
	if row.AllDay != deadline.IsAllDay(stored) || row.TimeZone != stored.Settings().TimeZone {
		return false // The record has no hashes of these.
	}
	for _, field := range listFields(e.Item) {
		hash := ""
		if value := field.format(e.Item); value != "" {
			hash = hashText(value)
		}
		if hash != cmp.Or(e.lastImport.Cells[field.name], e.lastImport.Flags[field.name]) {
			return false
		}
	}
	return true
}

// validateRows checks the items of rows against the WorkItem schema, which takes longer than reading the rows.
func (p *parser) validateRows(entries []*Entry) {
	errorsBefore := len(p.errs)
	i := 0
	for violations := range parallel.Map(slices.Values(entries), func(entry *Entry) field.ErrorList { return validateItem(entry.Item) }) {
		if len(p.errs)-errorsBefore > maxErrors {
			return
		}
		p.reportViolations(entries[i], violations)
		i++
	}
}

// reportViolations reports each error of the schema at the cell that caused it. An invalid detail, such as a link, then gets the
// default.
func (p *parser) reportViolations(entry *Entry, violations field.ErrorList) {
	for _, violation := range violations {
		if strings.HasPrefix(violation.Field, "spec.completion") {
			continue // The completion has a copy of the due time, whose error is reported for spec.dueTime.
		}
		cause := errors.New(describeViolation(violation))
		at := slices.IndexFunc(specFields, func(f itemField) bool { return strings.HasPrefix(violation.Field, "spec."+f.name) })
		if at < 0 || specFields[at].column == "" {
			// No single cell caused the error, so report it at the cell that identifies the row.
			p.addError(entry.cells, entry.keyField, cause)
			continue
		}
		invalid := specFields[at]
		p.reportCell(entry, invalid.column, cause)
		isDetail := p.columns.isOptional[invalid.column] || slices.Contains(detailFields, invalid.column)
		if isDetail && slices.Contains(entry.filled, invalid.column) {
			invalid.set(entry.Item, p.Defaults.DeepCopy())
			entry.filled = filter(entry.filled, func(filled Field) bool { return filled != invalid.column })
			// The validator can skip the CEL rules for an invalid item, so there may be more errors.
			p.reportViolations(entry, validateItem(entry.Item))
			return
		}
	}
}

// describeViolation returns the message of a schema error without the value, which can be long or contain control characters.
func describeViolation(err *field.Error) string {
	return cmp.Or(err.Detail, err.Type.String())
}
