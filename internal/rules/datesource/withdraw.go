// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// withdrawItem returns a cancelled copy of an item whose date is gone. The date moves from AnnotationObjectDate to
// AnnotationWithdrawnDate. An item that a user cancels keeps AnnotationObjectDate, so the two cases can be told apart.
func withdrawItem(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	withdrawn := item.DeepCopy()
	withdrawn.Spec.State = v1alpha1.StateCancelled
	withdrawn.Annotations[v1alpha1.AnnotationWithdrawnDate] = getItemDate(item)
	delete(withdrawn.Annotations, v1alpha1.AnnotationObjectDate)
	return withdrawn
}

// isWithdrawn reports whether the source has cancelled an item because its date is gone. Unlike intent.IsWithdrawnBySource, it
// includes items that were stored as withdrawn without AnnotationWithdrawnDate.
func isWithdrawn(item *v1alpha1.WorkItem) bool {
	return item.Spec.State == v1alpha1.StateCancelled && !hasDate(item)
}

// isFinishedByUser reports whether an item is completed, or was cancelled by a user and not by its source.
func isFinishedByUser(item *v1alpha1.WorkItem) bool {
	return !deadline.Of(item).IsActive() && !isWithdrawn(item)
}

// wasWithdrawn reports whether the source has withdrawn an item. It stays true if a user reopens or completes the item afterwards.
// The missing date identifies an item that was stored as withdrawn without AnnotationWithdrawnDate.
func wasWithdrawn(item *v1alpha1.WorkItem) bool {
	return !hasDate(item) || item.Annotations[v1alpha1.AnnotationWithdrawnDate] != ""
}

// releaseToUser handles a withdrawn item that a user has reopened or completed. It returns a copy in which AnnotationObjectDate
// is restored from AnnotationWithdrawnDate, so that a later cancellation by the user does not look like a withdrawal.
// AnnotationWithdrawnDate stays, so that the source does not withdraw the item a second time.
func releaseToUser(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	released := item.DeepCopy()
	// A withdrawn item may be stored with neither annotation, and then there is no date to restore.
	if date := getItemDate(item); date != "" {
		released.Annotations[v1alpha1.AnnotationObjectDate] = date
	}
	return released
}

// hasDate reports whether an item has AnnotationObjectDate, which a withdrawal removes. It does not check spec.dueTime.
func hasDate(item *v1alpha1.WorkItem) bool {
	return item.Annotations[v1alpha1.AnnotationObjectDate] != ""
}

// isDueAfterLastOccurrence reports whether an item's deadline is a new one: the item is due after the time at which it last became
// overdue, or its status records no such time.
func isDueAfterLastOccurrence(item *v1alpha1.WorkItem) bool {
	return item.Status.OccurrenceTime == nil || item.Status.OccurrenceTime.Before(deadline.Of(item).AlertTime)
}

// carryAcknowledgement keeps a user's acknowledgement valid when a withdrawn item reopens with the same date. An acknowledgement
// applies to one occurrence, and reopening the item starts a new occurrence, which would notify everyone again. So
// carryAcknowledgement writes an annotation that extends the acknowledgement to the new occurrence.
//
// It is safe to rely on the item's status here. If the status has changed since it was read, the update fails with a conflict.
func carryAcknowledgement(item *v1alpha1.WorkItem) {
	if item.Status.Phase != v1alpha1.PhaseCancelled {
		return // The WorkItem controller has not seen the withdrawal, so the occurrence never ended.
	}
	ack := item.Spec.Acknowledgement
	if ack == nil || !intent.IsSameOverduePeriod(item, ack.Occurrence, item.Status.Occurrence) {
		return // The occurrence that has ended was not acknowledged.
	}
	nextOccurrence := item.Status.Occurrence + 1
	item.Annotations[v1alpha1.AnnotationResumedOccurrences] = intent.FormatResumedOccurrences(item, ack.Occurrence, nextOccurrence)
}

// dropCarriedAcknowledgement removes the annotation that extends an acknowledgement to the item's next occurrence. It is called
// when the item has a new deadline, which the user has not acknowledged. An annotation that covers only the current and earlier
// occurrences stays.
func dropCarriedAcknowledgement(item *v1alpha1.WorkItem) {
	nextOccurrence := item.Status.Occurrence + 1
	if wasCarried := intent.IsSameOverduePeriod(item, item.Status.Occurrence, nextOccurrence); wasCarried {
		delete(item.Annotations, v1alpha1.AnnotationResumedOccurrences)
	}
}
