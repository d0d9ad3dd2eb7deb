// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// An action holds for its date. A manifest that sets the next due time leaves the action in the spec, where the operator cannot
// remove it without fighting GitOps tools. So status.movedActions records the date, and whether the action has lapsed.

// movableActions is in the order of status.movedActions.
var movableActions = []v1alpha1.ActionType{
	v1alpha1.ActionAcknowledged, v1alpha1.ActionCancelled, v1alpha1.ActionCompleted, v1alpha1.ActionSnoozed,
}

// ListMovedActions returns the next value of status.movedActions. An item that has that value gives the same result.
func ListMovedActions(item *v1alpha1.WorkItem, now time.Time) []v1alpha1.MovedAction {
	due := CurrentDueTime(item)
	hasMoved := item.Status.Phase != "" && !due.Equal(findObserved(item).DueTime)
	mayBeRestored := item.Status.Phase == ""
	var list []v1alpha1.MovedAction
	for _, actionType := range movableActions {
		action := FindMovedAction(item, actionType)
		if action != nil && !hasMoved {
			list = append(list, *action)
			continue
		}
		if action == nil && (hasMoved || mayBeRestored) {
			action = findMovableAction(item, actionType, now)
		}
		if action == nil || (!hasMoved && action.DueTime.Equal(due)) {
			continue
		}
		moved := *action
		if isForDayInFormerZone(item, action) {
			moved.DueTime = due
		}
		state := v1alpha1.MovedActionHolding
		if hasLapsed(item, &moved, now) {
			state = v1alpha1.MovedActionLapsed
		}
		moved.State = state
		list = append(list, moved)
	}
	return list
}

// findMovableAction returns an action in the spec that could silence another deadline, with the due time for which it holds.
func findMovableAction(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType, now time.Time) *v1alpha1.MovedAction {
	action := FindAction(item, actionType)
	if action == nil || !canSilenceNextDeadline(item, action, now) {
		return nil
	}
	action.DueTime = findDueTimeOf(item, action, now)
	return action
}

func canSilenceNextDeadline(item *v1alpha1.WorkItem, action *v1alpha1.MovedAction, now time.Time) bool {
	if action.Type == v1alpha1.ActionSnoozed {
		return action.Until.After(now)
	}
	if HasSource(item) {
		return false // The source creates another item for the next date.
	}
	if action.Type == v1alpha1.ActionAcknowledged {
		// Any other acknowledgement is bound to the date that it names, or ends with its occurrence.
		return action.DueTime == nil && item.Spec.Acknowledgement.Occurrence > item.Status.Occurrence
	}
	return Wanted(item) != v1alpha1.StateActive || isForDayInFormerZone(item, action)
}

// isForDayInFormerZone reports whether an action is for the item's day, although an edit of the time zone has just put its due time
// on another one: 09:00 in Sydney is the day before in Berlin.
func isForDayInFormerZone(item *v1alpha1.WorkItem, action *v1alpha1.MovedAction) bool {
	return keepsShownDay(item) && isForFormerDay(item, action) && !isSameDate(item, action.DueTime, CurrentDueTime(item))
}

// isForFormerDay reports whether an action is for the day of a due time that the item has just left.
func isForFormerDay(item *v1alpha1.WorkItem, action *v1alpha1.MovedAction) bool {
	former := findObserved(item).DueTime
	if former == nil || action.DueTime == nil || former.Equal(CurrentDueTime(item)) {
		return false
	}
	if action.State == v1alpha1.MovedActionHolding {
		return AdoptsDay(former.Time, action.DueTime.Time) // For example, it is for midnight, and has held for 09:00 since.
	}
	return action.DueTime.Equal(former)
}

// shownDay returns the day in the item's status, or "".
func shownDay(item *v1alpha1.WorkItem) string { return dayIn(item.Status.Due) }

// dayIn returns the day in a value of status.due, or "". Without a zone, only midnight UTC is known to mean a day.
func dayIn(due string) string {
	if day := v1alpha1.Date(due).Day(); len(day) == len(time.DateOnly) {
		return string(day)
	}
	return ""
}

// keepsShownDay reports whether an all-day item is due on the day that its status shows.
func keepsShownDay(item *v1alpha1.WorkItem) bool {
	return shownDay(item) != "" && CalendarOf(item).IsAllDay && shownDay(item) == FormatDue(item)
}

// FindFinishedDueTime returns the due time for which an item was completed or cancelled since the last status write.
func FindFinishedDueTime(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	if action := findMovableAction(item, v1alpha1.ActionType(item.Spec.State), now); action != nil {
		return action.DueTime
	}
	return CurrentDueTime(item)
}

// findDueTimeOf returns the due time for which an action holds. action.DueTime is the one that its record names.
func findDueTimeOf(item *v1alpha1.WorkItem, action *v1alpha1.MovedAction, now time.Time) *metav1.Time {
	due := CurrentDueTime(item)
	named := action.DueTime
	if item.Status.Phase == "" {
		return cmp.Or(named, due) // For example, a backup without the status is restored next to the new date from Git.
	}
	observed := findObserved(item)
	former := observed.DueTime
	if due.Equal(former) {
		return due
	}
	// An old lastAction may describe an earlier action of the same type. A later date than the item had is a typo.
	isCurrentRecord := action.Type == v1alpha1.ActionCompleted || !slices.Contains(observed.Recorded, action.Record)
	if named != nil && isCurrentRecord && (named.Equal(due) || !former.Before(named)) {
		return named
	}
	if isTakenWithMove(item, action, observed, now) {
		return due
	}
	return former // If the order of the edits is unknown, the new date notifies.
}

// isTakenWithMove reports whether a single edit has both changed the due time and taken an action for the new one.
func isTakenWithMove(item *v1alpha1.WorkItem, action *v1alpha1.MovedAction, observed v1alpha1.ObservedSpec, now time.Time) bool {
	if item.Generation != item.Status.ObservedGeneration+1 {
		return false
	}
	switch action.Type { //nolint:exhaustive // The default is an acknowledgement.
	case v1alpha1.ActionCompleted:
		// With a date that is still ahead, the edit probably means "done, and next due then".
		return item.Status.Phase != v1alpha1.PhaseCompleted && !isAhead(CurrentDueTime(item), now)
	case v1alpha1.ActionCancelled:
		return item.Status.Phase != v1alpha1.PhaseCancelled
	case v1alpha1.ActionSnoozed:
		return !action.Until.Equal(observed.SnoozedUntil)
	default:
		return !slices.Contains(observed.Recorded, action.Record)
	}
}

// hasLapsed reports whether the due time to which an item has just moved is another deadline than that of an action.
func hasLapsed(item *v1alpha1.WorkItem, action *v1alpha1.MovedAction, now time.Time) bool {
	due := CurrentDueTime(item)
	if due == nil {
		return action.IsLapsed()
	}
	// In a new zone, the instant of yesterday's action can be on today's date.
	hasLeftDay := shownDay(item) != "" && !keepsShownDay(item) && isForFormerDay(item, action)
	if due.Equal(action.DueTime) || (isSameDate(item, action.DueTime, due) && !hasLeftDay) {
		return false
	}
	if action.Type == v1alpha1.ActionCompleted && due.Equal(FindAction(item, action.Type).DueTime) {
		return false // The completion was made in advance for this date.
	}
	if action.IsLapsed() || action.Type == v1alpha1.ActionAcknowledged {
		return true
	}
	if action.Type == v1alpha1.ActionSnoozed {
		return hasSnoozeLapsed(item, action, now)
	}
	// An earlier date that has passed only corrects the record of finished work.
	return isAhead(due, now) || action.DueTime.Before(due)
}

func hasSnoozeLapsed(item *v1alpha1.WorkItem, snooze *v1alpha1.MovedAction, now time.Time) bool {
	d := Deadline{Due: CurrentDueTime(item), SnoozeEnd: snooze.Until, wanted: v1alpha1.StateActive}
	if drifts := HasSource(item) || item.Labels[v1alpha1.LabelImport] != ""; drifts {
		// Only the last move counts, as in EndHidingSnooze. An item that was restored without its status does not know it.
		former := snooze.DueTime
		if item.Status.Phase != "" {
			former = findObserved(item).DueTime
		}
		return d.SnoozeHidesMove(former, now)
	}
	if !d.IsSnoozedAt(now) {
		return false
	}
	if d.SnoozeHidesMove(snooze.DueTime, now) {
		return true
	}
	if !d.IsSnoozedPastDue() {
		return Classify(item, now).Kind == Rollover
	}
	isMissedDateCorrected := snooze.DueTime != nil && !isAhead(snooze.DueTime, now) && !isAhead(d.Due, now)
	return !isMissedDateCorrected
}

// isSameDate reports whether two due times are equal, or are on the same day of an all-day item.
func isSameDate(item *v1alpha1.WorkItem, a, b *metav1.Time) bool {
	return a.Equal(b) || (a != nil && b != nil && CalendarOf(item).IsSameDay(a.Time, b.Time))
}

func isAhead(t *metav1.Time, now time.Time) bool { return t != nil && t.After(now) }

// takeAgain makes an action apply to the current deadline although its value in the spec does not change. The caller must then
// write a new record with Attribute, because the status is not written.
func takeAgain(item *v1alpha1.WorkItem, actionType v1alpha1.ActionType) {
	if HasLapsed(item, actionType) {
		isOfType := func(moved v1alpha1.MovedAction) bool { return moved.Type == actionType }
		item.Status.MovedActions = slices.DeleteFunc(slices.Clone(item.Status.MovedActions), isOfType)
	}
}
