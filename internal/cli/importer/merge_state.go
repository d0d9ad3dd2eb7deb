// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// mergeCompletion applies a row's completion to the deadline that the item has now. It must run before mergeFields moves that
// deadline, because a row that is done and has a later date was renewed: the work was done for the previous deadline.
func (r *record) mergeCompletion(item *v1alpha1.WorkItem, entry *Entry) {
	if entry.isCompletionUncertain {
		r.keepPreviousCompletion(item, entry)
		r.applyTooEarlyDate(item, entry)
		return
	}
	if entry.Item.Spec.State == v1alpha1.StateCompleted {
		isDateNew := entry.localDone != "" && entry.localDone != r.LocalDone
		if isDateNew {
			r.LocalDone = entry.localDone
			updateCompletionTime(item, entry)
		}
		r.applyDoneToPreviousDeadline(item, entry, isDateNew)
	}
}

// updateCompletionTime applies a date of completion that was added or corrected after an import had finished the item. It leaves
// a user's completion alone.
func updateCompletionTime(item *v1alpha1.WorkItem, entry *Entry) {
	completion := item.Spec.Completion
	hasImportedCompletion := completion != nil && completion.Note == completionNote
	if hasImportedCompletion && !lifecycle.IsActive(item) {
		completion.Time = entry.Item.Spec.Completion.Time
	}
}

// applyDoneToPreviousDeadline handles a row that is done and has a later due date than before. If "due 2026-11-20" becomes
// "due 2027-11-20, done", the deadline of 2026 is completed, and the item is active for that of 2027. A needless reminder is
// better than a silenced one. isDateNew reports whether the row's date of completion has changed.
func (r *record) applyDoneToPreviousDeadline(item *v1alpha1.WorkItem, entry *Entry, isDateNew bool) {
	// The two differ if a user has already moved the item to the row's new date.
	isCellMoved := r.LocalDue != "" && entry.localDue > r.LocalDue
	isItemMoved := r.isMovedLater(item, entry)
	if !isCellMoved && !isItemMoved {
		return
	}
	// A "done" that the last import saw too is left over from an earlier renewal, and completes nothing.
	doneHash := hashText(formatState(entry.Item))
	isNewlyDone := isDateNew || r.Cells[stateName] != doneHash
	if isItemMoved && isNewlyDone && !isRenewedPast(item, item.Spec.DueTime) {
		setState(item, entry.Item)
	}
	// mergeFields then sees an unchanged status, and does not apply it to the new deadline.
	r.rememberCell(stateName, doneHash)
}

// keepPreviousCompletion handles a row that was done in the last import and is now uncertain. To mergeFields, that looks like an
// emptied status cell, so it reopens the item and erases its completion. If the completion belongs to a previous deadline, this
// function prevents that by forgetting that the row was done.
func (r *record) keepPreviousCompletion(item *v1alpha1.WorkItem, entry *Entry) {
	wasDone := r.Cells[stateName] == hashText(string(v1alpha1.StateCompleted))
	hasNextDeadline := lifecycle.IsActive(item) || r.isMovedLater(item, entry)
	if wasDone && hasNextDeadline {
		delete(r.Cells, stateName)
	}
}

// applyTooEarlyDate handles a row that is renewed with a date of completion. If "due 2026-11-20" becomes "due 2027-11-20,
// completed 2026-11-18", the date is too early for the new deadline, but completes the previous one.
func (r *record) applyTooEarlyDate(item *v1alpha1.WorkItem, entry *Entry) {
	done := entry.tooEarlyDone
	if done == nil || !r.isMovedLater(item, entry) {
		return
	}
	if done.local == r.LocalDone {
		return // An earlier run has applied this date.
	}
	if done.isLongBefore(item.CurrentDueTime()) {
		return // The date is too early for the previous deadline too.
	}
	r.LocalDone = done.local
	isPreviousDeadlineOpen := lifecycle.IsActive(item) && !isRenewedPast(item, item.Spec.DueTime)
	if isPreviousDeadlineOpen {
		complete(item, done.at)
	}
}

// isMovedLater reports whether a row's due cell has changed since the last import, to a time after the item's current due time.
func (r *record) isMovedLater(item *v1alpha1.WorkItem, entry *Entry) bool {
	return entry.localDue != r.LocalDue && isLater(entry.Item.CurrentDueTime(), item.CurrentDueTime())
}

// formatState returns "" for the state Active, so that an active item compares equal to a row that is notFinished.
func formatState(item *v1alpha1.WorkItem) string {
	if item.Spec.State == v1alpha1.StateActive {
		return ""
	}
	return string(item.Spec.State)
}

// setState applies the state of a row to its item. It finishes an active item for its current due time, or reopens a finished one.
func setState(item, row *v1alpha1.WorkItem) {
	if row.Spec.State == notFinished {
		if isCompletedByUser(item) {
			return // Clearing the status does not undo a user's completion.
		}
		item.Spec.State = v1alpha1.StateActive
		item.Spec.Completion = nil
		return
	}
	if !lifecycle.IsActive(item) {
		return // The item keeps the way in which it was finished.
	}
	if row.Spec.State == v1alpha1.StateCancelled {
		item.Spec.State = v1alpha1.StateCancelled
		return
	}
	// If a user has completed the row's deadline and renewed the item, "done" must not complete the next deadline too.
	if row.Spec.State == v1alpha1.StateCompleted && !isRenewedPast(item, row.Spec.DueTime) {
		complete(item, row.Spec.Completion.Time)
	}
}

// isCompletedByUser reports whether an item has a completion that does not come from an import. An import marks its own with
// completionNote.
func isCompletedByUser(item *v1alpha1.WorkItem) bool {
	if item.Spec.Completion == nil {
		return item.Spec.State == v1alpha1.StateCompleted // An import always records a completion, but kubectl patch does not.
	}
	return item.Spec.Completion.Note != completionNote
}

// complete completes an item for its current due time. It names no user, because the file does not say who did the work. at is
// nil if the file does not say when.
func complete(item *v1alpha1.WorkItem, at *metav1.Time) {
	lifecycle.Action{Note: completionNote}.Complete(item)
	item.Spec.Completion.Time = at
}

// isRenewedPast reports whether a user has renewed an item in the cluster, and so completed it for a due time or a later one. A
// row that still has that due time is behind the item.
func isRenewedPast(item *v1alpha1.WorkItem, due *metav1.Time) bool {
	isRenewed := item.IsRescheduled() && item.Spec.Completion != nil
	return isRenewed && !isLater(due, item.Spec.Completion.DueTime)
}

// isLater reports whether both times are set, and a is after b.
func isLater(a, b *metav1.Time) bool { return a != nil && b != nil && a.After(b.Time) }
