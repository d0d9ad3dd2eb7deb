// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// RestoreRenewal gives an active item back the renewal that began its deadline, after the completion that replaced it was undone.
// An outdated manifest could otherwise move the item back to a due time that was completed.
// record is the deadline that the renewal completed.
func RestoreRenewal(item *v1alpha1.WorkItem, record *v1alpha1.DeadlineRecord) {
	spec := &item.Spec
	if record.OutcomeTime == nil || !record.DueTime.Before(CurrentDueTime(item)) {
		return
	}
	if spec.Completion != nil || !isRescheduled(item) {
		return // For example, a manifest has adopted the renewed due time.
	}
	spec.Completion = &v1alpha1.Completion{By: record.By, LinkUser: record.LinkUser, Note: record.Note, Time: record.OutcomeTime}
	spec.Completion.DueTime, spec.Completion.DueDate = spell(item, record.DueTime)
	if spec.Rescheduled.Time.Before(record.OutcomeTime) {
		spec.Rescheduled.Time = record.OutcomeTime // As in moveTo, the completion's clock was ahead.
	}
}

// HasUnobservedUndo reports whether a user has undone an action since the last status write.
func HasUnobservedUndo(item *v1alpha1.WorkItem) bool {
	return hasUnobserved(item, func(record v1alpha1.RecentAction) bool { return record.Type == v1alpha1.ActionReopened })
}

// LastUndoTime returns when a user last undid an action, or nil if spec.recentActions does not show that.
func LastUndoTime(item *v1alpha1.WorkItem) *metav1.Time {
	for _, record := range slices.Backward(item.Spec.RecentActions) {
		if record.Type == v1alpha1.ActionReopened {
			return record.Time
		}
	}
	return nil
}

// hasUndoneObservedRenewal reports whether a user has undone a renewal that the status shows.
func hasUndoneObservedRenewal(item *v1alpha1.WorkItem) bool {
	if hasUnobserved(item, func(record v1alpha1.RecentAction) bool { return record.Type == v1alpha1.ActionCompleted }) {
		return false // The undo may belong to that completion.
	}
	return hasUnobserved(item, IsUndoOfRenewal)
}

// IsUndoOfRenewal reports whether an action has returned an item to a completed due time. No other undo moves the item back.
func IsUndoOfRenewal(record v1alpha1.RecentAction) bool {
	return record.Type == v1alpha1.ActionReopened && record.NewDueTime.Before(record.DueTime)
}

// MayBeSameDay reports whether two due times of an all-day item can be the same day, before and after an edit of its time
// zone or its hour.
func MayBeSameDay(item *v1alpha1.WorkItem, a, b *metav1.Time) bool {
	const longestDay = 50 * time.Hour // From its start at UTC+14 to its end at UTC-12.
	return IsAllDay(item) && a != nil && b != nil && a.Sub(b.Time).Abs() < longestDay
}

// HasRestoredCompletion reports whether spec.completion is not new, but an undo has brought it back since the last status write.
func HasRestoredCompletion(item *v1alpha1.WorkItem) bool {
	previous := Of(item).Previous
	if previous == nil || !HasUnobservedUndo(item) {
		return false
	}
	isNew := hasUnobserved(item, func(record v1alpha1.RecentAction) bool {
		return record.Type == v1alpha1.ActionCompleted && record.DueTime.Equal(previous.DueTime)
	})
	return !isNew && slices.ContainsFunc(listEnded(item), func(record v1alpha1.DeadlineRecord) bool {
		isSameDate := record.DueTime.Equal(previous.DueTime) || MayBeSameDay(item, record.DueTime, previous.DueTime)
		return record.Outcome.IsCompletion() && isSameDate && record.OutcomeTime.Equal(previous.Time)
	})
}

func hasUnobserved(item *v1alpha1.WorkItem, matches func(v1alpha1.RecentAction) bool) bool {
	h := item.Status.History
	return h != nil && slices.ContainsFunc(item.Spec.RecentActions, func(record v1alpha1.RecentAction) bool {
		return record.Number > h.Observed.ActionNumber && matches(record)
	})
}
