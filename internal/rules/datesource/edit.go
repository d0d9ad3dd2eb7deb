// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// CheckEdit detects a typo in an edited dueTimeExpression, which would otherwise withdraw every item. objectOf returns an item's
// object, or nil if that was deleted.
//
// It tries the expression on the objects that have an open item, because those had a date before the edit. A single date proves
// that the expression works. If there is none and an object lacks a field that the expression reads, it returns ErrMissingField.
// The evidence is in the items, so the result is the same after a restart or when the source is recreated.
func (s *Source) CheckEdit(items []*v1alpha1.WorkItem, objectOf func(*v1alpha1.WorkItem) *Object) error {
	var missingFieldErr error
	for _, item := range items {
		if !lifecycle.IsActive(item) || wasWithdrawn(item) {
			continue // Its object may have lost the date before the edit.
		}
		applied, isRecorded := readLastApplied(item)
		if !isRecorded {
			continue // An earlier release wrote the item, and the upgrade must not look like an edit.
		}
		if applied.DateExpression == s.dateHash {
			return nil // The current expression has produced this item's date.
		}
		object := objectOf(item)
		if object == nil || !s.Selects(object) {
			continue // The item is withdrawn whatever the expression returns.
		}
		// The expression may read item.reconcileTime. Any time will do, because only the presence of a date matters here.
		object.SetItems([]*v1alpha1.WorkItem{item}, nil, item.CreationTimestamp.Time)
		tasks, err := s.date.evaluateDates(object, s.zone)
		if len(tasks) > 0 {
			return nil
		}
		if missingFieldErr == nil && errors.Is(err, ErrMissingField) {
			missingFieldErr = err
		}
	}
	return missingFieldErr
}
