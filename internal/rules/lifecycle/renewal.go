// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// CanReschedule reports whether a user can set an item's due time. Schedules and sources set the due times of their
// own items.
func CanReschedule(item *v1alpha1.WorkItem) bool {
	return item.Labels[v1alpha1.LabelSchedule] == "" && item.Labels[v1alpha1.LabelSource] == ""
}

// HasRenewalInterval reports whether spec.renewal gives an item a next due time.
func HasRenewalInterval(item *v1alpha1.WorkItem) bool {
	return item.Spec.Renewal != nil && item.CurrentDueTime() != nil && CanReschedule(item)
}

// DefaultNextDueTime returns the next due time that spec.renewal gives if the item is completed now, or nil if there is
// none. Days are counted in the time zone of now.
//
// If the interval counts from the completion, the result can precede the current due time. For example, a monthly item that
// is completed two months early gets a due time one month before the current one.
func DefaultNextDueTime(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	if !HasRenewalInterval(item) {
		return nil
	}
	every, err := datetime.ParseInterval(item.Spec.Renewal.Every)
	if err != nil {
		return nil // Validation rejects such an interval.
	}
	due := item.CurrentDueTime()
	zone := now.Location()
	// findMultiple(start, every, notBefore) adds one interval to start, and then more until it reaches notBefore. The result
	// can equal notBefore, so both cases below add a second to that bound, to get a strictly later time.
	if item.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		// Count from today, but keep the time of day. A weekly item that is due at 09:00 and completed on Tuesday at 15:00
		// is next due on the following Tuesday at 09:00.
		today := datetime.AtTimeOfDay(now, due.In(zone))
		return apiutil.Timestamp(findMultiple(today, every, now.Add(time.Second)))
	}
	// Count from the anchor, which is the current due time or a former one. The result must be later than both the current
	// due time and now. A late completion thus skips the due times that have passed.
	notBefore := datetime.Later(due.Time, now).Add(time.Second)
	anchor := findAnchor(item, every, zone)
	return apiutil.Timestamp(findMultiple(anchor, every, notBefore))
}

// findAnchor returns the due time from which renewal intervals are counted. It prefers a former due time, so that a short
// month does not shift all later due times. For example, a monthly item was first due on 31 January and is now due on 28
// February. Counting from 31 January gives 31 March, whereas counting from 28 February would give 28 March.
//
// A former due time qualifies only if whole intervals lead from it to the current due time. If none qualifies, the anchor
// is the current due time.
func findAnchor(item *v1alpha1.WorkItem, every datetime.Interval, zone *time.Location) time.Time {
	due := item.CurrentDueTime()
	candidates := []*metav1.Time{item.Spec.DueTime}
	if completion := item.Spec.Completion; completion != nil {
		candidates = append(candidates, completion.DueTime)
	}
	for _, candidate := range candidates {
		if !candidate.Before(due) {
			continue // The candidate is nil, or is not a former due time.
		}
		// The anchor has the candidate's day and the current due time's time of day. The two times of day can differ if a
		// user in another time zone renewed the item across a change of daylight saving time.
		anchor := datetime.AtTimeOfDay(candidate.In(zone), due.In(zone))
		leadsToDueTime := findMultiple(anchor, every, due.Time).Equal(due.Time)
		if leadsToDueTime {
			return anchor
		}
	}
	return due.In(zone)
}

// findMultiple returns the first time that is one or more intervals after start, and not before notBefore.
func findMultiple(start time.Time, every datetime.Interval, notBefore time.Time) time.Time {
	// tooEarly becomes the largest number of intervals that still ends before notBefore. Months differ in length, so a
	// binary search finds that number instead of a division.
	const largestStep = 1 << 21 // Together, the steps reach the year 9999 even if the interval is one day.
	tooEarly := 0
	for step := largestStep; step > 0; step /= 2 {
		if every.After(start, tooEarly+step).Before(notBefore) {
			tooEarly += step
		}
	}
	return every.After(start, tooEarly+1)
}

// Renew completes an item for its current due time, and makes next the new due time. next must be later than the current
// due time.
func (a Action) Renew(item *v1alpha1.WorkItem, next *metav1.Time) {
	completion := item.Spec.Completion
	// A completion that names no due time would apply to next as well, so a.Complete below replaces it.
	namesDueTime := completion != nil && completion.DueTime != nil
	if item.Wanted() == v1alpha1.StateCompleted && namesDueTime {
		// The item is already completed. That completion is kept, and the action is recorded as a rescheduling.
		a.moveTo(item, next)
		a.Attribute(item, v1alpha1.ActionRescheduled)
		return
	}
	a.Complete(item)
	a.moveTo(item, next)
}

// Reschedule moves the due time of an active item. It keeps spec.completion, so that an outdated manifest cannot move the
// item back to a due time that was already completed.
func (a Action) Reschedule(item *v1alpha1.WorkItem, due *metav1.Time) {
	item.Spec.State = v1alpha1.StateActive
	a.moveTo(item, due)
}

// moveTo makes due the item's current due time. It writes spec.rescheduled, because a manifest may own spec.dueTime.
func (a Action) moveTo(item *v1alpha1.WorkItem, due *metav1.Time) {
	spec := &item.Spec
	spec.SnoozedUntil = nil // A snooze would silence the new due time (I13).
	if due.Equal(spec.DueTime) {
		spec.Rescheduled = nil
		return
	}

	movedAt := a.Time
	if spec.Completion != nil {
		// The item counts as renewed only if the move is not older than the completion. The completion's time may come from
		// a clock that is ahead.
		movedAt = datetime.Later(movedAt, apiutil.TimeOf(spec.Completion.Time))
	}
	spec.Rescheduled = &v1alpha1.Rescheduled{DueTime: due, Replaces: spec.DueTime, Time: apiutil.Timestamp(movedAt)}
	if spec.Rescheduled.Equal(item.Status.OverriddenReschedule) {
		// The status lists a move with the same values and the same time as overridden. The new move would be mistaken for
		// that move and ignored, so its time is advanced by a second.
		spec.Rescheduled.Time = apiutil.Timestamp(movedAt.Add(time.Second))
	}
}

// WasJustRenewed reports whether an active item was renewed so recently that another completion is probably a mistake. For
// example, the item was renewed from January to July, and a user completes it again a minute later. The result becomes
// false when a notification names July, or halfway between the renewal and July.
func WasJustRenewed(item *v1alpha1.WorkItem, now time.Time) bool {
	completion := item.Spec.Completion
	if completion == nil || completion.Time == nil {
		return false
	}
	due := item.CurrentDueTime()
	if !completion.DueTime.Before(due) {
		return false // The item was completed, not renewed.
	}
	if !hasUnnotifiedDueTime(item) {
		return false // A notification has named the next due time, so the user may mean that one.
	}
	elapsed := now.Sub(completion.Time.Time)
	remaining := due.Sub(now)
	return elapsed < remaining
}

// CanUndoRenewal reports whether reopening a renewed item returns it to the due time that was completed.
func CanUndoRenewal(item *v1alpha1.WorkItem, now time.Time) bool {
	if !apiutil.IsRenewed(item) {
		return false
	}
	// Once the next due time has passed, or a user has snoozed or acknowledged it, the renewal is no longer undone.
	// Reopening then applies to the next due time.
	if !item.CurrentDueTime().After(now) {
		return false
	}
	if apiutil.IsSnoozedAt(item, now) {
		return false
	}
	return !Evaluate(item, nil, now).IsAcknowledged
}

// Reopen undoes a completion, a renewal, a cancellation or a snooze. The due time changes only if a renewal is undone: an item
// that was renewed from January to July is then due in January again.
func (a Action) Reopen(item *v1alpha1.WorkItem) {
	spec := &item.Spec
	undoesRenewal := CanUndoRenewal(item, a.Time)
	wantedDue := item.CurrentDueTime()
	if undoesRenewal {
		wantedDue = spec.Completion.DueTime
	}
	// If the renewal can no longer be undone, for example because July has passed, the completion of January is kept.
	hasEarlierCompletion := item.IsRescheduled() && spec.Rescheduled.Follows(spec.Completion)
	if undoesRenewal || !hasEarlierCompletion {
		spec.Completion = nil
	}
	spec.State = v1alpha1.StateActive
	spec.SnoozedUntil = nil
	// Only an undone renewal can need a move. CurrentDueTime is read again because it depends on spec.completion: if a manifest
	// has changed spec.dueTime to January since the renewal, removing the completion has already made January current.
	if !wantedDue.Equal(item.CurrentDueTime()) {
		a.moveTo(item, wantedDue)
	}
}

// recordReschedule updates the status fields that describe spec.rescheduled.
func recordReschedule(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) {
	st.RescheduledDueTime = nil
	st.OverriddenReschedule = nil
	if item.IsRescheduled() {
		st.RescheduledDueTime = item.CurrentDueTime()
	}
	if isOverridden(item) {
		st.OverriddenReschedule = item.Spec.Rescheduled.DeepCopy()
	}
}

// isOverridden reports whether spec.dueTime has changed since spec.rescheduled was set. The result stays true if a user
// reverts that change, because status.overriddenReschedule remembers it.
func isOverridden(item *v1alpha1.WorkItem) bool {
	rescheduled := item.Spec.Rescheduled
	if rescheduled == nil {
		return false
	}
	differsNow := !rescheduled.Replaces.Equal(item.Spec.DueTime)
	differedEarlier := rescheduled.Equal(item.Status.OverriddenReschedule)
	return differsNow || differedEarlier
}

// isNewlyRenewed reports whether an item was renewed since its status was committed.
func isNewlyRenewed(item *v1alpha1.WorkItem) bool {
	if !apiutil.IsRenewed(item) {
		return false
	}
	// A status that records the renewal has a due time after the completed one.
	isRecorded := item.Spec.Completion.DueTime.Before(item.Status.RescheduledDueTime)
	return !isRecorded
}
