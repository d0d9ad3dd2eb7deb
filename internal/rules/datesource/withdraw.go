// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// withdrawnRetention is how long a withdrawn item is kept in case its date returns.
const withdrawnRetention = 24 * time.Hour

// withdrawItem cancels an item whose date is gone. The missing AnnotationObjectDate distinguishes it from an
// item that a user cancelled.
func withdrawItem(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	to := item.DeepCopy()
	to.Spec.State = v1alpha1.StateCancelled
	to.Annotations[v1alpha1.AnnotationWithdrawnDate] = getItemDate(item)
	delete(to.Annotations, v1alpha1.AnnotationObjectDate)
	return to
}

// isWithdrawn reports whether an item of a source is withdrawn. Unlike intent.IsWithdrawnBySource, it includes items that an earlier
// release withdrew without setting AnnotationWithdrawnDate.
func isWithdrawn(item *v1alpha1.WorkItem) bool {
	return item.Spec.State == v1alpha1.StateCancelled && !hasDate(item)
}

// wasWithdrawn reports whether an item is withdrawn, or a user has reopened or completed it since.
func wasWithdrawn(item *v1alpha1.WorkItem) bool {
	return !hasDate(item) || item.Annotations[v1alpha1.AnnotationWithdrawnDate] != ""
}

// releaseToUser restores the date of a withdrawn item that a user has reopened or completed, so that a later
// cancellation counts as the user's.
func releaseToUser(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	to := item.DeepCopy()
	if date := getItemDate(item); date != "" {
		to.Annotations[v1alpha1.AnnotationObjectDate] = date
	}
	return to
}

func hasDate(item *v1alpha1.WorkItem) bool {
	return item.Annotations[v1alpha1.AnnotationObjectDate] != ""
}

// carryAcknowledgement extends an acknowledgement to the item's next occurrence if the withdrawal ended one that
// would otherwise have continued. It undoes that if the due time moves before the next occurrence begins.
//
// The status is exact here, because the write has a resourceVersion precondition.
func carryAcknowledgement(item *v1alpha1.WorkItem, hasDateReturned bool) {
	st := &item.Status
	nextOccurrence := st.Occurrence + 1
	isSameDeadline := st.OccurrenceTime != nil && !st.OccurrenceTime.Before(item.DueAt())
	if !isSameDeadline {
		if wasCarried := intent.IsSameOverduePeriod(item, st.Occurrence, nextOccurrence); wasCarried {
			delete(item.Annotations, v1alpha1.AnnotationResumedOccurrences)
		}
		return
	}
	ack := item.Spec.Acknowledgement
	wasInterrupted := hasDateReturned && st.Phase == v1alpha1.PhaseCancelled
	wasAcknowledged := ack != nil && intent.IsSameOverduePeriod(item, ack.Occurrence, st.Occurrence)
	if wasInterrupted && wasAcknowledged {
		item.Annotations[v1alpha1.AnnotationResumedOccurrences] = intent.FormatResumedOccurrences(item, ack.Occurrence, nextOccurrence)
	}
}

// deletionTime returns when a withdrawn item may be deleted. ok is false until the cancellation is recorded and
// its notifications have finished. The time is zero if the item need not be kept at all.
func (s *Source) deletionTime(item *v1alpha1.WorkItem, o *Object) (at time.Time, ok bool) {
	st := &item.Status
	isCancellationRecorded := st.Phase == v1alpha1.PhaseCancelled && st.ObservedGeneration == item.Generation
	if !isCancellationRecorded || !lifecycle.IsFullyDelivered(st) {
		return time.Time{}, false
	}
	// Deleting an object is usually final, so its item is kept only if it has user state to lose. After an edit
	// of spec.resource or spec.certificates, objects only seem to be deleted.
	applied, _ := readLastApplied(item)
	isDeleted := o.Content == nil && applied.DateExpression == s.dateHash
	hasUserState := item.Spec.Acknowledgement != nil || item.Spec.SnoozedUntil != nil || hasEditedFields(item)
	if shouldKeep := !isDeleted || hasUserState; shouldKeep && st.TransitionTime != nil {
		return st.TransitionTime.Add(withdrawnRetention), true
	}
	return time.Time{}, true
}
