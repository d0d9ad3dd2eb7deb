// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// SnoozeAction returns the record of who set an item's snooze, or nil. spec.snoozedUntil has no author, but spec.lastAction
// has, if it has the same end.
func SnoozeAction(item *v1alpha1.WorkItem) *v1alpha1.LastAction {
	last := item.Spec.LastAction
	if last == nil || last.Until == nil || !last.Until.Equal(SnoozeEnd(item)) {
		return nil
	}
	return last
}

// OriginalSnoozeAction is SnoozeAction, but has the user and the note of the snooze itself if an undo has restored it.
func OriginalSnoozeAction(item *v1alpha1.WorkItem) *v1alpha1.LastAction {
	last := SnoozeAction(item)
	if last == nil || last.Type != v1alpha1.ActionReopened {
		return last
	}
	for _, record := range slices.Backward(item.Spec.RecentActions) {
		if record.Type == v1alpha1.ActionSnoozed && record.Until.Equal(last.Until) {
			return &v1alpha1.LastAction{
				Type: record.Type, By: record.By, LinkUser: record.LinkUser, Note: record.Note,
				Time: record.Time, DueTime: record.DueTime, Until: record.Until,
			}
		}
	}
	return last
}

// RequestedSnoozeEnd returns spec.snoozedUntil, even if the snooze has lapsed. It is for recording what users did. To find
// whether an item is snoozed, use Deadline.
func RequestedSnoozeEnd(item *v1alpha1.WorkItem) *metav1.Time { return item.Spec.SnoozedUntil }

// SnoozeHidesMove reports whether the snooze silences a due time that its user never saw. The due time has changed from
// former, which may be nil, at the given time.
func (d Deadline) SnoozeHidesMove(former *metav1.Time, at time.Time) bool {
	if !d.IsSnoozedAt(at) || d.Due == nil {
		return false
	}
	wasMissed := former != nil && !former.After(at)
	if wasMissed {
		return d.Due.After(at) // The user has snoozed late work, and this is a date that can still be met.
	}
	if wasSnoozedPastDue := former.Before(d.SnoozeEnd); wasSnoozedPastDue {
		return former.Sub(d.Due.Time) > MaxPostponement // The user has accepted a delay, but a much shorter one.
	}
	return d.IsSnoozedPastDue()
}

// EndHidingSnooze removes an item's snooze if it hides the change of the due time from former that the caller has just made.
//
// A snooze until the due time is shortened instead if the date drifts earlier, so the item stays quiet and still becomes overdue
// on time. It grows back to its original end if the date returns, and is removed once the drift adds up to a day.
func EndHidingSnooze(item *v1alpha1.WorkItem, former *metav1.Time, now time.Time) {
	d := Of(item)
	if !d.IsSnoozedAt(now) || d.Due == nil {
		return
	}
	seen, isUntilDue := snoozedDueTime(item, apiutil.TimeOf(former))
	if isUntilDue && seen.Sub(d.Due.Time) < shortestDay {
		end := apiutil.Earlier(seen, d.Due.Time)
		SetSnooze(item, apiutil.Timestamp(end))
		return
	}
	if d.SnoozeHidesMove(former, now) {
		SetSnooze(item, nil)
	}
}

// snoozedDueTime reports whether a user has snoozed an item until it is due, and returns the due time that they saw. The item
// may have drifted from there to former.
func snoozedDueTime(item *v1alpha1.WorkItem, former time.Time) (seen time.Time, isUntilDue bool) {
	end := item.Spec.SnoozedUntil.Time
	last := item.Spec.LastAction
	if last != nil && last.Until != nil {
		hasOnlyDrifted := end.Equal(apiutil.Earlier(last.Until.Time, former))
		if hasOnlyDrifted {
			return last.Until.Time, last.Until.Equal(last.DueTime)
		}
	}
	return end, end.Equal(former) // For example, kubectl patch has set the snooze.
}
