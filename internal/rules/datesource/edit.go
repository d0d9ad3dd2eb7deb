// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// CheckEdit detects a probable typo in an edited dueTimeExpression. With a misspelled field, no object would have a date, and the
// source would cancel all its items. objectOf returns an item's object, or nil if the object was deleted.
//
// CheckEdit tries the expression on each object that has an open item, because such an object had a date before the edit. It
// returns ErrMissingField if no object yields a date, and at least one object lacks a field that the expression reads. It does
// not detect a typo in optional syntax.
//
// Each item records a hash of the expression that produced its date, so the check also works after the planner restarts.
func (s *Source) CheckEdit(items []*v1alpha1.WorkItem, objectOf func(*v1alpha1.WorkItem) *Object) error {
	if s.series != nil {
		return nil // A missing label fails its series, which withdraws nothing.
	}
	var missingFieldErr error
	for _, item := range items {
		if !deadline.Of(item).IsActive() || wasWithdrawn(item) {
			continue // The item's object may have lost its date before the edit, so a missing field proves nothing.
		}
		applied, isRecorded := readLastApplied(item)
		if !isRecorded {
			continue // The item was stored without a hash, so it is unknown whether the expression was edited.
		}
		if applied.DateExpression == s.dateHash {
			return nil // The current expression has produced this item's date, so the expression works.
		}
		object := objectOf(item)
		if object == nil || !s.Selects(object) {
			continue // The source is going to cancel this item, whatever the expression returns.
		}
		// The expression may read item.reconcileTime. Any time will do, because only the presence of a date matters here.
		object.SetItems([]*v1alpha1.WorkItem{item}, nil, item.CreationTimestamp.Time)
		tasks, err := s.date.evaluateDates(object, &certificate.Reader{}, s.zone)
		if len(tasks) > 0 {
			return nil
		}
		if missingFieldErr == nil && errors.Is(err, ErrMissingField) {
			missingFieldErr = err
		}
	}
	return missingFieldErr
}

// SelectorHash returns the value of status.observedSelectors once the source has applied the settings that select its objects.
func (s *Source) SelectorHash() string {
	settings := fmt.Sprintln(s.objects, s.namespaces)
	if certificates := s.spec.Certificates; certificates != nil {
		settings += fmt.Sprintln(certificates.SecretType, certificates.Namespaces)
	}
	return apiutil.Hash(settings)
}

// WouldWithdrawByEdit reports whether the source, if it selects no object, would cancel an item because of new selectors. observed
// is status.observedSelectors. It is empty in a source that was created again, and in the format bccaab6f.
func (s *Source) WouldWithdrawByEdit(observed string, items []*v1alpha1.WorkItem, hasObject func(*v1alpha1.WorkItem) bool) bool {
	if s.series != nil {
		return false // A series that is no longer returned keeps its item.
	}
	if observed == s.SelectorHash() || strings.TrimSpace(s.spec.DueTimeExpression) == "null" {
		return false
	}
	return slices.ContainsFunc(items, func(item *v1alpha1.WorkItem) bool {
		isOpen := deadline.Of(item).IsActive() && !wasWithdrawn(item)
		return isOpen && (observed != "" || hasObject(item)) // An edited secretType also hides the objects.
	})
}
