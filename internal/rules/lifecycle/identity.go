// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"math"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// maxPostponement is how far ahead a due time can be moved without beginning the next deadline.
const maxPostponement = 30 * 24 * time.Hour

// applyDeadlineNumber decides whether an edit continues the item's deadline, begins the next one or returns to the
// previous one.
func applyDeadlineNumber(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	st := &item.Status
	d.Deadline = committedDeadline(st)
	d.PreviousDueTime = st.PreviousDueTime
	due := item.CurrentDueTime()
	if !d.Edit.HasMoved || d.Edit.ContinuesOccurrence || due == nil {
		return
	}
	switch {
	case beginsNextDeadline(item, d.Edit, now) && d.Deadline < math.MaxInt32:
		d.Deadline++
		d.PreviousDueTime = d.Edit.FormerDue
		if d.Edit.CompletesFormerDue {
			d.PreviousDueTime = deadline.Of(item).Previous.DueTime // Undoing the renewal returns to this one.
		}
	case due.Equal(st.PreviousDueTime) && d.Deadline > 1:
		d.Deadline--
		d.PreviousDueTime = nil
	}
}

// committedDeadline returns the number of the deadline that a status describes. An older version stores none.
func committedDeadline(st *v1alpha1.WorkItemStatus) int32 { return max(st.Deadline, 1) }

// beginsNextDeadline reports whether an item's new due time is a new piece of work.
func beginsNextDeadline(item *v1alpha1.WorkItem, edit deadline.Edit, now time.Time) bool {
	if edit.CompletesFormerDue {
		return true
	}
	due := item.CurrentDueTime()
	if !edit.FormerDue.Before(due) {
		return false
	}
	isOfCommittedDeadline := func(in v1alpha1.Intent) bool { return in.Deadline == item.Status.Deadline }
	if !slices.ContainsFunc(item.Status.Notifications, isOfCommittedDeadline) {
		return false // There is no thread or ticket to end. For example, next year's date is corrected by an hour.
	}
	if isFinished(item.Status.Phase) {
		return true // For example, Git gets next year's date after a completion.
	}
	// In the remaining cases, no one completes the item. Its ticket would otherwise stay open until the next year.
	if item.Labels[v1alpha1.LabelSource] != "" {
		return true // For example, the certificate was renewed.
	}
	if due.Sub(now) <= maxPostponement {
		return false
	}
	hasPassed := func(r reminder) bool { return !r.at.After(now) }
	return !slices.ContainsFunc(listReminders(item, due.Time), hasPassed)
}

func isFinished(phase v1alpha1.WorkItemPhase) bool {
	return phase == v1alpha1.PhaseCompleted || phase == v1alpha1.PhaseCancelled
}
