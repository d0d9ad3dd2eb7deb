// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// CheckEdit detects a typo in an edited dueTimeExpression, which would otherwise withdraw every item. It returns an ErrMissingField if
// objects with open items lack a field that the expression reads, and the expression has not returned a date for any such object.
// objectOf returns an item's object, or nil if it was deleted.
//
// The evidence is in the items, so the result is the same after a restart or when the source is recreated.
func (s *Source) CheckEdit(items []*v1alpha1.WorkItem, objectOf func(*v1alpha1.WorkItem) *Object) error {
	var missing error
	for _, item := range items {
		applied, isRecorded := readLastApplied(item)
		if !isRecorded || !lifecycle.IsActive(item) || wasWithdrawn(item) {
			continue
		}
		if applied.DateExpression == s.dateHash {
			return nil // The current expression has produced this item's date.
		}
		o := objectOf(item)
		if o == nil || !s.Selects(o) {
			continue
		}
		o.SetItems([]*v1alpha1.WorkItem{item}, nil, item.CreationTimestamp.Time) // Any time shows whether a field is missing.
		tasks, err := s.date.evaluateDates(o, s.zone)
		if len(tasks) > 0 {
			return nil
		}
		if missing == nil && errors.Is(err, ErrMissingField) {
			missing = err
		}
	}
	return missing
}
