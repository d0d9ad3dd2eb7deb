// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// updateItem returns a copy of a task's current item with the task's date and values. A user's actions and edits are kept. The
// exceptions are the due time, which is always overwritten on an open item, a snooze that would hide the new date, and the actions
// on a finished date that returns after another.
//
// isOutdated is true if the item still has values from an earlier version of the template.
func (s *Source) updateItem(item *v1alpha1.WorkItem, o *Object, task *Task, now time.Time) (updated *v1alpha1.WorkItem, isOutdated bool) {
	updated = takeOver(item, o)
	setDate(updated, task.Date.String())
	setCertificate(updated, task)
	writeValidity(updated, task.validity)
	delete(updated.Annotations, v1alpha1.AnnotationDateReplaced)
	if isFinishedByUser(item) && !s.wasDateReplaced(item) {
		return updated, false // The spec of a finished item is the record of the work, and does not change.
	}

	previousDate := getItemDate(item)
	hasMoved := previousDate != getItemDate(updated)

	// Changes of the template reach the item only when its date moves, or when a user requests them with an annotation.
	_, isReapplyRequested := item.Annotations[v1alpha1.AnnotationReapplyTemplate]
	delete(updated.Annotations, v1alpha1.AnnotationReapplyTemplate)
	isOutdated = s.mergeFields(updated, task, hasMoved || isReapplyRequested)

	// Follow the date, and reopen the item if it was withdrawn.
	// Record the previous date, because a user who now finishes the item may mean that date (see isFinishedForPreviousDate).
	// It is empty if the item was stored as withdrawn without its date.
	if hasMoved && previousDate != "" {
		updated.Annotations[v1alpha1.AnnotationPreviousDate] = previousDate
	}
	writeTrackedExpiries(updated, task)
	s.followDueTime(item, updated, task)
	if isWithdrawn(item) {
		updated.Spec.State = v1alpha1.StateActive
	}
	// This includes an item that a user completed for March while it was due in June, and that now returns to March.
	if !isActive(updated) {
		reopen(updated, now)
	}
	deadline.EndHidingSnooze(updated, deadline.CurrentDueTime(item), now)

	// If the item reopens for the same deadline, a user's earlier acknowledgement still applies. It must not apply to a new deadline.
	hasSameDateReturned := isWithdrawn(item) && !hasMoved
	if isDueAfterLastOccurrence(updated) {
		dropCarriedAcknowledgement(updated)
	} else if hasSameDateReturned {
		carryAcknowledgement(updated)
	}
	return updated, isOutdated
}

// followDueTime gives the updated copy of an item a task's due time. The copy must have its final time zone and allDay.
//
// An item with spec.dueDate is compared by its day, because its zone may be inherited. One with spec.dueTime keeps that field until
// its date moves, so that an upgrade rewrites no item.
func (s *Source) followDueTime(item, updated *v1alpha1.WorkItem, task *Task) {
	spec := &updated.Spec
	if hasLostAllDay := item.Spec.AllDay && !spec.AllDay; hasLostAllDay {
		spec.DueDate = ""
	}
	hasMoved := getItemDate(item) != getItemDate(updated)
	takesDay := spec.DueDate != "" || (hasMoved && spec.AllDay)
	if day := s.dueDate(task); takesDay && day != "" {
		spec.DueDate = day
		spec.DueTime = nil
		return
	}
	if spec.InheritsZone() {
		spec.DueDate = "" // The time is meant in the source's zone. In the inherited one, it could be on another day.
	}
	deadline.SetManifestDueTime(updated, &metav1.Time{Time: task.Due})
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
		return false // The date has not moved, or the user has been notified of the new date.
	}
	if item.Spec.State == v1alpha1.StateCompleted {
		// The check above relies on the notifications in the status. If the item was restored from a backup without its status,
		// the user may have known the new date after all, so the completion stays with the new date.
		return !hasLostStatus(item)
	}

	// The item is cancelled.
	if _, hasLastApplied := readLastApplied(item); !hasLastApplied {
		// In the format 0e26efe, a cancellation always applies to the current date.
		return false
	}
	// A cancellation applies to the previous date only if the user was notified before the date moved.
	return lifecycle.HasMovedSinceNotification(item)
}

// hasLostStatus reports whether an item was restored from a backup without its status.
//
// Call it only for an item whose date has moved. The move changed the spec, so the original item had a generation of at least 2.
// A lower generation shows that the item was created again.
func hasLostStatus(item *v1alpha1.WorkItem) bool {
	isCopy := item.Generation <= 1
	// IsRestored is true only until the WorkItem controller adopts the status. After that, PreviousUIDs shows the restore.
	hasRestoredStatus := intent.IsRestored(item) || len(item.Status.PreviousUIDs) > 0
	return isCopy && !hasRestoredStatus
}

// restorePreviousDate returns a copy of a finished item whose date annotation is set back to the previous date, so that the item
// counts as the finished work for that date. spec.dueTime is not changed.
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
