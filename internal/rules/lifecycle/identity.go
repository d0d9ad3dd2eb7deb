// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"math"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxPostponement is how far ahead a due time can be moved and still be the same deadline in any case.
const maxPostponement = 30 * 24 * time.Hour

// applyDeadlineNumber decides whether an edit continues the item's deadline, begins the next one or returns to the
// previous one.
func applyDeadlineNumber(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	st := &item.Status
	d.Deadline = committedDeadline(st)
	d.PreviousDueTime = st.PreviousDueTime
	due := item.CurrentDueTime()
	if !d.Edit.HasMoved || due == nil {
		return
	}
	if st.Phase == v1alpha1.PhaseOverdue && !isOverdueAgain(item) {
		return // The new due time had passed too, so the occurrence continues, and its notifications are still needed.
	}
	switch {
	case beginsNextDeadline(item, d.Edit, now) && d.Deadline < math.MaxInt32:
		d.Deadline++
		d.PreviousDueTime = d.Edit.FormerDue
		if d.Edit.IsRenewal {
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
	if edit.IsRenewal {
		return true
	}
	due := item.CurrentDueTime()
	if !edit.FormerDue.Before(due) {
		return false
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

// adoptIntents numbers the intents in a status that an older version has written. Those of the deadline that the status
// describes get its number, so that its threads and tickets continue. The others stay without one.
func adoptIntents(item *v1alpha1.WorkItem, d Decision, intents []v1alpha1.Intent) {
	if item.Status.Deadline != 0 {
		return
	}
	unnumbered := slices.Clone(intents)
	for i := range intents {
		trigger := &unnumbered[i]
		if referenced := intent.ReferencedBy(unnumbered, trigger); intent.IsFollowUp(trigger.Transition) && len(referenced) > 0 {
			trigger = referenced[len(referenced)-1]
		}
		if !mayBeOfEarlierDeadline(item, d.Edit, trigger) {
			intents[i].Deadline = committedDeadline(&item.Status)
		}
	}
}

// mayBeOfEarlierDeadline reports whether a trigger without a number may be about an earlier deadline than the committed
// one. In doubt it is, because a new ticket does less harm than reopening a completed one.
func mayBeOfEarlierDeadline(item *v1alpha1.WorkItem, edit deadline.Edit, trigger *v1alpha1.Intent) bool {
	st := &item.Status
	if trigger.Occurrence < st.Occurrence {
		return true
	}
	hasOccurrenceEnded := trigger.Occurrence == st.Occurrence && st.Phase != v1alpha1.PhaseOverdue
	if hasOccurrenceEnded && st.OccurrenceTime.Before(edit.FormerDue) {
		return true // The item was renewed or moved after it had been overdue.
	}
	_, reminded, isReminder := intent.ParseReminder(trigger)
	if !isReminder || edit.FormerDue == nil || reminded.Equal(edit.FormerDue.Time) {
		return false
	}
	completion := deadline.LastCompletion(item)
	if completion == nil || completion.DueTime == nil {
		return false
	}
	// The reminder names another due time, which was either moved or completed.
	wasRenewed := completion.DueTime.Before(edit.FormerDue)
	return wasRenewed && !reminded.After(completion.DueTime.Time)
}
