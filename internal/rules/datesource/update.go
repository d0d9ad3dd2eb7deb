// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// updateItem returns the desired state of the item that stands for a task. It keeps a user's actions and edits, except that
// spec.dueTime of an open item always follows the task. isOutdated reports that the item keeps values from an earlier template.
func (s *Source) updateItem(item *v1alpha1.WorkItem, o *Object, task *Task) (updated *v1alpha1.WorkItem, isOutdated bool) {
	updated = item.DeepCopy()
	updated.Labels[v1alpha1.LabelObjectUID] = o.UID // A restored object has a new UID.
	setDate(updated, task.Date.String())
	setCertificate(updated, task)
	if isFinishedByUser(item) {
		return updated, false // Its spec stays as a record.
	}

	// Follow the date, and reopen the item if it was withdrawn.
	previousDate := getItemDate(item)
	hasMoved := previousDate != getItemDate(updated)
	if hasMoved && previousDate != "" {
		updated.Annotations[v1alpha1.AnnotationPreviousDate] = previousDate
	}
	updated.Spec.DueTime = &metav1.Time{Time: task.Due}
	if isWithdrawn(item) {
		updated.Spec.State = v1alpha1.StateActive
	}

	// An acknowledgement outlasts a withdrawal, but not a new deadline.
	hasSameDateReturned := isWithdrawn(item) && !hasMoved
	if isDueAfterLastOccurrence(updated) {
		dropCarriedAcknowledgement(updated)
	} else if hasSameDateReturned {
		carryAcknowledgement(updated)
	}

	// The whole template applies again with a new date, or if a user asks for it.
	_, isReapplyRequested := item.Annotations[v1alpha1.AnnotationReapplyTemplate]
	delete(updated.Annotations, v1alpha1.AnnotationReapplyTemplate)
	isOutdated = s.mergeFields(updated, task, hasMoved || isReapplyRequested)
	return updated, isOutdated
}

// isFinishedForPreviousDate reports whether a user's completion or cancellation was meant for an item's previous date.
//
// For example, a user is notified of a certificate that expires in March, and renews it. The source moves the item to June, and
// only then does the user complete it. If that completion covered June, the next expiry would pass without a notification.
func isFinishedForPreviousDate(item *v1alpha1.WorkItem) bool {
	if !isFinishedByUser(item) {
		return false
	}
	if !lifecycle.HasUnnotifiedSourceDate(item) {
		return false // The date has not moved, or a notification has named the new one.
	}
	if item.Spec.State == v1alpha1.StateCompleted {
		// Only the status records notifications. If a restore has lost it, the user may have been notified of the new date.
		return !hasLostStatus(item)
	}

	// The item is cancelled.
	if _, hasLastApplied := readLastApplied(item); !hasLastApplied {
		// Only an earlier release wrote items without that annotation. There, a cancellation always covered the current date.
		return false
	}
	// Unlike a completion, a cancellation is for the previous date only if the item had a notification before it moved.
	return lifecycle.HasMovedSinceNotification(item)
}

// hasLostStatus reports whether an item was restored from a backup without its status. It is valid only for an item whose date
// has moved.
func hasLostStatus(item *v1alpha1.WorkItem) bool {
	isCopy := item.Generation <= 1 // Moving the date has incremented the generation of the original.
	hasRestoredStatus := intent.IsRestored(item) || len(item.Status.PreviousUIDs) > 0
	return isCopy && !hasRestoredStatus
}

// restorePreviousDate returns a copy of a finished item that is the record of its previous date. The due time in its spec stays.
func restorePreviousDate(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	restored := item.DeepCopy()
	setDate(restored, restored.Annotations[v1alpha1.AnnotationPreviousDate])
	delete(restored.Annotations, v1alpha1.AnnotationPreviousDate)
	return restored
}

// getItemDate returns the date that an item has, or had before it was withdrawn.
func getItemDate(item *v1alpha1.WorkItem) string {
	return cmp.Or(item.Annotations[v1alpha1.AnnotationObjectDate], item.Annotations[v1alpha1.AnnotationWithdrawnDate])
}

// setDate records the date that an item stands for, which also ends a withdrawal.
func setDate(item *v1alpha1.WorkItem, date string) {
	item.Annotations[v1alpha1.AnnotationObjectDate] = date
	delete(item.Annotations, v1alpha1.AnnotationWithdrawnDate)
}

// setCertificate records the name of a task's certificate on an item, or removes the name if the task has none.
func setCertificate(item *v1alpha1.WorkItem, task *Task) {
	delete(item.Annotations, v1alpha1.AnnotationCertificate)
	if task.certificate != "" {
		item.Annotations[v1alpha1.AnnotationCertificate] = task.certificate
	}
}
