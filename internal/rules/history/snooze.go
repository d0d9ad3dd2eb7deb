// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// SnoozeHidesDueTime reports whether an item's snooze outlasts a due time that was set after it, as by a manifest. That lasts
// until the snooze ends, a user snoozes the item again, or the due time returns.
func SnoozeHidesDueTime(item *v1alpha1.WorkItem, now time.Time) bool {
	d := deadline.Of(item)
	if !d.IsSnoozedAt(now) {
		return false
	}
	if !d.IsSnoozedPastDue() {
		return false // For example, late work is snoozed for a week, and Git gets next year's date.
	}
	seen, moveTimes := movesSinceSnooze(item, now)
	return slices.ContainsFunc(moveTimes, func(at time.Time) bool { return d.SnoozeHidesMove(seen, at) })
}

// movesSinceSnooze returns the due time that a snoozed item had when it was snoozed, and when it has changed since.
func movesSinceSnooze(item *v1alpha1.WorkItem, now time.Time) (seen *metav1.Time, moveTimes []time.Time) {
	end := deadline.Of(item).SnoozeEnd
	for _, action := range slices.Backward(Of(item, now).Actions) {
		if action.Type == v1alpha1.ActionRescheduled {
			seen = action.DueTime // This is the best guess if the history has dropped the snooze.
			moveTimes = append(moveTimes, apiutil.TimeOf(action.RecordedTime))
			continue
		}
		setsSnooze := action.Type == v1alpha1.ActionSnoozed || action.Type == v1alpha1.ActionReopened
		if !setsSnooze || !action.Until.Equal(end) {
			continue
		}
		if len(moveTimes) == 0 {
			// After a restore without the status, only spec.lastAction is left. Any move came between then and now.
			moveTimes = []time.Time{apiutil.TimeOf(TimeOf(&action)), now}
		}
		return action.DueTime, moveTimes
	}
	if last := item.Spec.LastAction; last != nil && last.DueTime != nil && last.Until.Equal(end) {
		seen = last.DueTime
	}
	return seen, moveTimes
}
