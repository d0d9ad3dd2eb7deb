// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// mergeCompletion handles the cases in which a row's "done" or its date of completion needs more than copying the state. The main
// case is a renewal: the row is done and has a later due date, so the work was done for the previous deadline.
//
// mergeCompletion must run before mergeFields, while the item still has that previous deadline.
func (r *record) mergeCompletion(item *v1alpha1.WorkItem, entry *Entry, now time.Time) {
	if entry.decision.state == v1alpha1.StateCompleted {
		isDateNew := entry.localDone != "" && entry.localDone != r.LocalDone
		if isDateNew {
			r.LocalDone = entry.localDone
			updateCompletionTime(item, entry)
		}
		r.applyDoneToPreviousDeadline(item, entry, isDateNew, now)
		r.applyDoneToUnfinishedDeadline(item, entry, now)
		r.UnfinishedDue = nil
		return
	}
	if entry.decision.isRejected() || entry.isDoneDenied {
		r.keepPreviousCompletion(item, entry)
		r.applyEarlierDate(item, entry)
	}
	// mergeFields does not clear a field whose column is ignored.
	if entry.isDoneDenied && r.isDone() {
		delete(r.Cells, stateName)
		if deadline.Of(item).IsCompleted() {
			reopen(item)
		}
	}
	r.rememberUnfinishedDeadline(item, entry, now)
}

// updateCompletionTime copies a row's new date of completion to an item that an earlier import has completed. It does not change
// a completion that a user made in the cluster.
func updateCompletionTime(item *v1alpha1.WorkItem, entry *Entry) {
	// A completion that belongs to an earlier deadline or was undone keeps its time.
	completion := deadline.Of(item).Completion
	if completion != nil && completion.Note == apiutil.ImportedCompletionNote {
		deadline.Complete(item, completion.DueTime, newAuthor(deadline.LastCompletion(entry.Item).Time))
	}
}

// applyDoneToPreviousDeadline handles a row that is done and has a later due date than before. If "due 2026-11-20" becomes "due
// 2027-11-20, done", it completes the deadline of 2026, and the item is active for the deadline of 2027. The user might have
// meant 2027, but a needless reminder does less harm than a missed deadline.
//
// isDateNew reports whether the row's date of completion has changed since the last import.
func (r *record) applyDoneToPreviousDeadline(item *v1alpha1.WorkItem, entry *Entry, isDateNew bool, now time.Time) {
	// The new date is compared with the last import and with the item. If a user has already moved the item to the new date in
	// the cluster, only the first comparison shows a move. Local times start with the year, so they can be compared as text.
	isLaterThanLastImport := r.LocalDue != "" && entry.due.local > r.LocalDue
	isLaterThanItem := r.isMovedLater(item, entry)
	if !isLaterThanLastImport && !isLaterThanItem {
		return
	}
	// The user may have left "done" in the row since an earlier renewal. So complete a deadline only if the status or the date of
	// completion is new.
	doneHash := hashText(formatState(entry.Item))
	isNewlyDone := isDateNew || r.Cells[stateName] != doneHash
	// spec.dueTime is still the previous deadline. If a user has completed it and renewed the item in the cluster, setState would
	// complete the renewed deadline instead.
	if isLaterThanItem && isNewlyDone && !deadline.Of(item).IsRenewedPast(deadline.ManifestDueTime(item)) {
		if deadline.Of(item).IsPostponedTo(entry.Item.Spec.DueTime, deadline.LastCompletion(entry.Item).Time, now) {
			delete(r.Cells, stateName) // mergeFields then completes the new due time.
			return
		}
		setState(item, entry.Item)
	}
	// Record the status as imported. Otherwise, mergeFields would see a new "done" and complete the new deadline too.
	r.rememberCell(stateName, doneHash)
}

// keepPreviousCompletion handles a row that was done in the last import, but whose date of completion no longer finishes it. For
// example, the user has moved the due date by a year and left the old date of completion in the row.
//
// mergeFields would treat this like an emptied status cell, and erase the item's completion. If the item has moved on to a next
// deadline, or does so now, the completion of the previous deadline is still true. Removing the state from the record keeps
// mergeFields from erasing it.
func (r *record) keepPreviousCompletion(item *v1alpha1.WorkItem, entry *Entry) {
	hasNextDeadline := deadline.Of(item).IsActive() || r.isMovedLater(item, entry)
	if r.isDone() && hasNextDeadline {
		delete(r.Cells, stateName)
	}
}

// applyEarlierDate completes an item's previous deadline with the date of completion beside a column such as "Next due". For
// example, "next due 2026-11-20" becomes "next due 2027-11-20, completed 2026-11-18", which completes only the deadline of 2026.
func (r *record) applyEarlierDate(item *v1alpha1.WorkItem, entry *Entry) {
	done := entry.decision.earlierDate
	if done != nil && r.LocalDue == "" && !done.isLongBefore(entry.Item.Spec.DueTime) {
		r.LocalDone = done.local // The date precedes the row's first deadline, so postponing that one must not complete it.
	}
	if done == nil || !r.isMovedLater(item, entry) {
		return
	}
	if done.local == r.LocalDone {
		return // An earlier run has applied this date.
	}
	if done.isLongBefore(deadline.CurrentDueTime(item)) {
		return // The date is too early for the previous deadline too.
	}
	r.LocalDone = done.local
	// The row is not merged yet, so spec.dueTime is still the previous deadline: 2026 in the example. If a user has completed
	// it and renewed the item in the cluster, the item is active again, and complete would finish the renewed deadline instead.
	isPreviousDeadlineOpen := deadline.Of(item).IsActive() && !deadline.Of(item).IsRenewedPast(deadline.ManifestDueTime(item))
	if isPreviousDeadlineOpen {
		complete(item, done.at)
	}
}

// isMovedLater reports whether a row's due cell has changed since the last import, to a time after the item's current due time.
func (r *record) isMovedLater(item *v1alpha1.WorkItem, entry *Entry) bool {
	return entry.due.local != r.LocalDue && isLater(deadline.CurrentDueTime(entry.Item), deadline.CurrentDueTime(item))
}

// formatState returns the state of an item or a row as the text that the merge compares and hashes. An unfinished item has the
// state Active, whereas an unfinished row has the empty state notFinished. Both give "", so that they compare equal.
func formatState(item *v1alpha1.WorkItem) string {
	if item.Spec.State == v1alpha1.StateActive {
		return ""
	}
	return string(item.Spec.State)
}

// setState applies the state of a row to its item. row is the WorkItem that was built from the row's cells. A finished row
// cancels an active item, or completes it for its current due time. An unfinished row reopens the item.
func setState(item, row *v1alpha1.WorkItem) {
	if row.Spec.State == notFinished {
		reopen(item)
		return
	}
	if !deadline.Of(item).IsActive() {
		return // A completed item is not changed to cancelled, nor the reverse.
	}
	if row.Spec.State == v1alpha1.StateCancelled {
		deadline.Cancel(item)
		return
	}
	// If a user has completed the row's deadline and renewed the item, "done" must not complete the next deadline too.
	if row.Spec.State == v1alpha1.StateCompleted && !deadline.Of(item).IsRenewedPast(row.Spec.DueTime) {
		complete(item, deadline.LastCompletion(row).Time)
	}
}

// reopen undoes the completion or the cancellation that an import has made. The due time and a snooze do not change.
func reopen(item *v1alpha1.WorkItem) {
	if isCompletedByUser(item) {
		return // Clearing the status does not undo a user's completion.
	}
	d := deadline.Of(item)
	if d.Origin == deadline.Renewed && d.IsActive() {
		return // The status was cleared for the next deadline, which is already active.
	}
	deadline.Reopen(item, time.Time{})
	deadline.SetSnooze(item, d.SnoozeEnd)
}

// isCompletedByUser reports whether an item has a completion that does not come from an import. An import marks its own with
// apiutil.ImportedCompletionNote.
func isCompletedByUser(item *v1alpha1.WorkItem) bool {
	completion := deadline.LastCompletion(item)
	if completion == nil {
		return item.Spec.State == v1alpha1.StateCompleted // An import always records a completion, but kubectl patch does not.
	}
	return completion.Note != apiutil.ImportedCompletionNote
}

// complete completes an item for its current due time. If a correction of that due time has dropped a renewal, the item is
// renewed to the dropped date again.
func complete(item *v1alpha1.WorkItem, at *metav1.Time) {
	if next := deadline.FindDroppedRenewal(item); next != nil {
		deadline.Renew(item, next, newAuthor(at))
		return
	}
	deadline.Complete(item, deadline.CurrentDueTime(item), newAuthor(at))
}

// newAuthor returns the author of an imported completion. It names no user, because the file does not say who did the work. at
// is nil if the file does not say when.
func newAuthor(at *metav1.Time) deadline.Author {
	return deadline.Author{Note: apiutil.ImportedCompletionNote, Time: apiutil.TimeOf(at)}
}

// isLater reports whether both times are set, and a is after b.
func isLater(a, b *metav1.Time) bool { return a != nil && b != nil && a.After(b.Time) }
