// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	// maxZoneOffset is how far today can seem to be in the future.
	maxZoneOffset  = 24 * time.Hour
	completionNote = apiutil.ImportedCompletionNote
	unknownStatus  = `a status such as %s counts as not finished; write "done" or "cancelled" for work that needs no notifications`
)

// notFinished is the state of a row whose work is not known to be finished. merge treats it like an empty cell, so it reopens only
// an item that an earlier import has finished.
const notFinished v1alpha1.WorkItemState = ""

// setStatus sets the state of an entry from its status and its date of completion. In case of doubt, the item stays active.
func (p *parser) setStatus(e *Entry) {
	e.filled = append(e.filled, FieldStatus)
	e.plannedDone = p.findPlannedDates(e)
	e.Item.Spec.State = p.decideState(e)
	if e.Item.Spec.State != v1alpha1.StateCompleted {
		return
	}
	e.Item.Spec.Completion = &v1alpha1.Completion{Note: completionNote, DueTime: e.Item.Spec.DueTime}
	for _, field := range []Field{FieldCompletedAt, FieldStatus} {
		// A date that is ambiguous or impossible leaves the time unknown.
		if dates := p.listDoneDates(e, field); len(dates) == 1 {
			e.localDone = dates[0].local
			p.setCompletionTime(e, dates[0])
			return
		}
	}
}

// decideState returns the state of a row. The status takes precedence over the date of completion.
func (p *parser) decideState(e *Entry) v1alpha1.WorkItemState {
	status := p.columns.readCell(e.cells, FieldStatus)
	state, isKnown := parseStatus(status, p.columns.readHeader(FieldStatus))
	if state == v1alpha1.StateCompleted {
		return p.judgeStatus(e)
	}
	if state != notFinished {
		return state
	}
	if len(e.plannedDone) > 0 {
		e.isUncertain = true
		p.warn(e.Row, "the date of completion is in the future or was entered in advance, so the row counts as not finished; "+
			`when the work is done, change the date, add a status or use "complete"`)
		if p.IsOffline {
			p.warn(e.Row, "without a cluster, an import cannot remember a planned date, so manifests generated after that date "+
				"complete the item")
		}
		return notFinished
	}
	completedAt := p.columns.readCell(e.cells, FieldCompletedAt)
	// Whatever its header is, the cell is read like a status below "Completed", where a date or a check mark means done.
	implied, isImpliedKnown := parseStatus(completedAt, "completed")
	if implied != notFinished && status.Text != "" {
		p.warn(e.Row, "has a date of completion, but a status such as %s, so it counts as not finished", spreadsheet.Quote(status.Text))
		return notFinished
	}
	if implied == v1alpha1.StateCompleted {
		return p.judgeCompletion(e)
	}
	if !isKnown {
		p.warn(e.Row, unknownStatus, spreadsheet.Quote(status.Text))
	} else if !isImpliedKnown {
		p.warn(e.Row, unknownStatus, spreadsheet.Quote(completedAt.Text))
	}
	return implied
}

// setCompletionTime records when the work was done, unless that time is in the future or before 1970.
func (p *parser) setCompletionTime(e *Entry, done parsedDate) {
	at := done.at
	due := e.Item.CurrentDueTime()
	// If the work was due at 08:00 and the cell has only that day, the default time of day must not make it late.
	isDoneOnDueDay := done.isDay && strings.HasPrefix(e.localDue, extractDay(done.local))
	if isDoneOnDueDay && isLater(at, due) {
		at = due
	}
	if at.After(p.Now.Add(maxZoneOffset)) {
		p.warn(e.Row, "counts as done, although the date of completion is in the future; if the work is only planned, clear that cell")
		return
	}
	if at.Unix() >= 0 && !at.After(p.Now) {
		e.Item.Spec.Completion.Time = at
	}
}

func formatState(item *v1alpha1.WorkItem) string {
	if item.Spec.State == v1alpha1.StateActive {
		return ""
	}
	return string(item.Spec.State)
}

// setState finishes an active item for its current due time, or reopens one. It keeps a completion that a user recorded.
func setState(to, from *v1alpha1.WorkItem) {
	if from.Spec.State == notFinished {
		if !isCompletedByUser(to) {
			to.Spec.State = v1alpha1.StateActive
			to.Spec.Completion = nil
		}
		return
	}
	if !lifecycle.IsActive(to) {
		return
	}
	if from.Spec.State == v1alpha1.StateCancelled {
		to.Spec.State = v1alpha1.StateCancelled
		return
	}
	// If a user has completed the row's deadline and renewed the item, "done" must not complete the next deadline too.
	if from.Spec.State == v1alpha1.StateCompleted && !precedesRenewal(from.Spec.DueTime, to) {
		complete(to, from.Spec.Completion.Time)
	}
}

func isCompletedByUser(item *v1alpha1.WorkItem) bool {
	if item.Spec.Completion == nil {
		return item.Spec.State == v1alpha1.StateCompleted // An import always records a completion, but kubectl patch does not.
	}
	return item.Spec.Completion.Note != completionNote
}

// complete completes an item for its current due time. The file does not record who did the work, and may not record when.
func complete(item *v1alpha1.WorkItem, at *metav1.Time) {
	lifecycle.Action{Note: completionNote}.Complete(item)
	item.Spec.Completion.Time = at
}

// mergeCompletion applies a row that is done to the deadline that the item has before the row's date is merged.
//
// If the date moves later, the row was renewed, and its status refers to the previous deadline: a needless reminder is better
// than a silenced one. A status cell that is unchanged is left over from an earlier renewal, and completes nothing.
func (r *record) mergeCompletion(item *v1alpha1.WorkItem, e *Entry) {
	if e.isUncertain {
		r.mergeUncertainCompletion(item, e)
		return
	}
	if e.Item.Spec.State != v1alpha1.StateCompleted {
		return
	}
	isDateNew := e.localDone != "" && e.localDone != r.LocalDone
	r.LocalDone = cmp.Or(e.localDone, r.LocalDone)
	completion := item.Spec.Completion
	hasImportedCompletion := completion != nil && completion.Note == completionNote
	if isDateNew && hasImportedCompletion && !lifecycle.IsActive(item) {
		completion.Time = e.Item.Spec.Completion.Time // The date of completion was added or corrected.
	}
	isItemMoved := r.isMovedLater(item, e)
	isCellMoved := r.LocalDue != "" && e.localDue > r.LocalDue // A user may have moved the item already.
	if !isItemMoved && !isCellMoved {
		return
	}
	doneHash := hashText(formatState(e.Item))
	isStatusNew := isDateNew || r.Cells[stateName] != doneHash
	if isItemMoved && isStatusNew && !precedesRenewal(item.Spec.DueTime, item) {
		setState(item, e.Item)
	}
	// merge then sees an unchanged status, and does not apply it to the new deadline.
	r.rememberCell(stateName, doneHash)
}

// mergeUncertainCompletion handles a row that is renewed. If "due 2026-11-20" becomes "due 2027-11-20, completed 2026-11-18", the
// date is too early for the new deadline, but completes the previous one.
func (r *record) mergeUncertainCompletion(item *v1alpha1.WorkItem, e *Entry) {
	isMovedLater := r.isMovedLater(item, e)
	if !isMovedLater && !lifecycle.IsActive(item) {
		return // If an import has completed this deadline, merge reopens it.
	}
	// Forget that the row was done. Otherwise merge would reopen an item that is already active for its new date, and so erase the
	// completion of the previous one.
	if r.Cells[stateName] == hashText(string(v1alpha1.StateCompleted)) {
		delete(r.Cells, stateName)
	}
	done := e.earlierDone
	if !isMovedLater || done == nil {
		return
	}
	if done.local == r.LocalDone {
		return // An earlier run has applied this date.
	}
	if done.isLongBefore(item.CurrentDueTime()) {
		return // The date is too early for the previous deadline too.
	}
	r.LocalDone = done.local
	if lifecycle.IsActive(item) && !precedesRenewal(item.Spec.DueTime, item) {
		complete(item, done.at)
	}
}

// isMovedLater reports whether a row's changed date moves its item to a later due time.
func (r *record) isMovedLater(item *v1alpha1.WorkItem, e *Entry) bool {
	return e.localDue != r.LocalDue && isLater(e.Item.CurrentDueTime(), item.CurrentDueTime())
}

// precedesRenewal reports whether a row's due time is one that a user has completed and renewed in the cluster.
func precedesRenewal(due *metav1.Time, item *v1alpha1.WorkItem) bool {
	isRenewed := item.IsRescheduled() && item.Spec.Completion != nil
	return isRenewed && !isLater(due, item.Spec.Completion.DueTime)
}

// isLater reports whether both times are set, and a is after b.
func isLater(a, b *metav1.Time) bool { return a != nil && b != nil && a.After(b.Time) }
