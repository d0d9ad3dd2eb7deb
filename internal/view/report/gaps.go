// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

func hasLostActions(h *v1alpha1.History) bool {
	return h.DroppedActions > 0 || history.CountMissed(h) > 0
}

// mayHaveLostOutcome reports whether a truncated history may have dropped the completion or cancellation of an earlier deadline
// that seems to be only rescheduled.
func (d *Deadline) mayHaveLostOutcome(item *v1alpha1.WorkItem, actions []Action) bool {
	if d.Outcome != OutcomeRescheduled {
		return false
	}
	if slices.ContainsFunc(actions, func(a Action) bool { return a.NewDueTime.Equal(d.DueTime) }) {
		return false // The history has everything since the item got this due time.
	}
	if len(d.Actions) == 0 && !d.DueTime.Equal(toUTC(item.Spec.ManifestDueTime())) {
		return true // Only its notifications are left.
	}
	// The spec keeps the last completion until it is undone, so an item without any of these has only been moved.
	signsOfFinishing := []v1alpha1.ActionType{v1alpha1.ActionCompleted, v1alpha1.ActionCancelled, v1alpha1.ActionReopened}
	return slices.ContainsFunc(actions, func(a Action) bool { return slices.Contains(signsOfFinishing, a.Type) })
}

// gapEnd returns the time before which whole deadlines may be missing from a history, or zero if there is no sign of that.
func gapEnd(item *v1alpha1.WorkItem, h *v1alpha1.History) time.Time {
	// The spec has only the last completion. A spec.dueTime before that shows that there were other due times.
	previous := deadline.Of(item).Previous
	hadOtherDueTimes := previous != nil && item.Spec.ManifestDueTime().Before(previous.DueTime)
	mayHaveLostRenewals := hadOtherDueTimes && newCoverage(item, h).StartsLate
	if !hasLostActions(h) && !mayHaveLostRenewals {
		return time.Time{}
	}
	if len(h.Actions) == 0 {
		return toUTC(h.StartTime)
	}
	afterGap := &h.Actions[0]
	for i := range h.Actions {
		if h.Actions[i].MissedBefore > 0 {
			afterGap = &h.Actions[i]
		}
	}
	// Work can be completed in advance, so a lost deadline can be later than that action.
	due := afterGap.DueTime
	if afterGap.MissedBefore > 0 {
		due = cmp.Or(afterGap.NewDueTime, due) // This move may stand for the missed renewals.
	}
	return datetime.Later(toUTC(history.TimeOf(afterGap)), toUTC(due))
}
