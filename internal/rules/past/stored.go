// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package past

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// The formats up to bccaab6f have no records, and bccaab6f drops them if it leads again. An item that was restored without its status has
// none either. Their first records come from the actions that are left, and from the spec.

func lacksRecords(item *v1alpha1.WorkItem) bool {
	return item.Status.History == nil || deadline.LacksRecords(item.Status.History)
}

// newLedgerFromTraces returns the ledger that precedes all known actions of an item.
func newLedgerFromTraces(e Edit) *ledger {
	item := e.Item
	stored := cmp.Or(history.Stored(item), &v1alpha1.History{StartTime: apiutil.Timestamp(e.Now)})
	calendar := deadline.CalendarOf(item)
	l := &ledger{edit: e, actions: slices.Concat(stored.Actions, e.Actions), presentDue: deadline.CurrentDueTime(item)}
	l.due = l.presentDue
	l.observed = v1alpha1.ObservedSpec{
		Title: cmp.Or(stored.Observed.Title, item.Spec.Title), Priority: cmp.Or(item.Spec.Priority, v1alpha1.PriorityNormal),
		TimeZone: calendar.ZoneName(), AllDay: calendar.IsAllDay,
	}
	l.assignee = new(item.Spec.Assignee)
	if first := findFirst(l.actions, v1alpha1.ActionAssigned); first != nil {
		l.assignee = first.PreviousAssignee // The format 3b38408 does not record it.
	}
	if first := findFirst(l.actions, v1alpha1.ActionRescheduled); first != nil {
		l.due = first.DueTime
	}
	l.Deadlines = firstDeadline(item, l.due, e.Now)
	if len(l.actions) > 0 && l.actions[0].Time.Before(l.Current.StartTime) && item.Spec.LastActionNumber() > 0 {
		l.Current.StartTime = l.actions[0].Time // A restore has reset the creation time.
	}

	hasLostActions := stored.DroppedActions > 0
	if item.Status.History == nil && len(item.Spec.RecentActions) > 0 {
		hasLostActions = item.Spec.RecentActions[0].Number > 1
	}
	if hasLostActions || hasRenewedBefore(item, stored) {
		first := &v1alpha1.ActionRecord{Time: stored.StartTime}
		if len(l.actions) > 0 {
			first = &l.actions[0]
		}
		l.markGapBefore(first, first.DueTime)
	}
	if hasLostActions {
		l.addLostDeadlines(stored)
		l.addCompletionFromSpec()
	}
	if hasLostActions || findFirst(l.actions, v1alpha1.ActionRescheduled) == nil {
		l.addMovedManifestDate()
	}
	l.addFinishFromStatus()
	l.dateFirstFinishes(stored)
	return l
}

// addFormerDueTimes adds what the format 35298385 lacks in its records: the due times that the item has left. Its actions show them.
func (l *ledger) addFormerDueTimes() {
	hasLeftDueTime := func(action v1alpha1.ActionRecord) bool {
		return action.Type == v1alpha1.ActionRescheduled && action.DueTime != nil
	}
	if len(l.FormerDueTimes) > 0 || !slices.ContainsFunc(l.edit.Item.Status.History.Actions, hasLeftDueTime) {
		return
	}
	traces := newLedgerFromTraces(Edit{Item: l.edit.Item, State: l.edit.State, Now: l.edit.Now})
	for i := range traces.actions {
		traces.apply(i)
	}
	l.Deadlines = l.DeepCopy()
	l.FormerDueTimes = traces.FormerDueTimes
	l.UnfinishedDueTime = traces.UnfinishedDueTime
}

func findFirst(actions []v1alpha1.ActionRecord, types ...v1alpha1.ActionType) *v1alpha1.ActionRecord {
	i := slices.IndexFunc(actions, func(action v1alpha1.ActionRecord) bool { return slices.Contains(types, action.Type) })
	if i < 0 {
		return nil
	}
	return &actions[i]
}

// hasRenewedBefore reports whether an item had other due times before its history began. The spec has only the last completion, and
// a manifest's due time before that shows them.
func hasRenewedBefore(item *v1alpha1.WorkItem, stored *v1alpha1.History) bool {
	previous := deadline.Of(item).Previous
	if previous == nil || !deadline.ManifestDueTime(item).Before(previous.DueTime) {
		return false
	}
	if item.Status.History == nil {
		return len(item.Spec.RecentActions) == 0
	}
	return stored.StartTime.Sub(item.CreationTimestamp.Time) > time.Minute
}

// hasSignsOfFinishing reports whether a lost action may be a completion. The spec keeps the last one until it is undone, so an item
// without any of these has only been moved.
func (l *ledger) hasSignsOfFinishing() bool {
	finish := findFirst(l.actions, v1alpha1.ActionCompleted, v1alpha1.ActionCancelled, v1alpha1.ActionReopened)
	return finish != nil || deadline.LastCompletion(l.edit.Item) != nil
}

// addLostDeadlines handles the due times whose completion a truncated history may have dropped.
func (l *ledger) addLostDeadlines(stored *v1alpha1.History) {
	if l.hasSignsOfFinishing() {
		l.doubtfulDue = l.due
	}
	for _, sent := range stored.Deliveries {
		if sent.DueTime != nil && !l.isKnown(sent.DueTime) {
			l.addEnded(sent.DueTime, v1alpha1.DeadlineUnknown)
		}
	}
}

// addMovedManifestDate handles a manifest's due time that a user has moved, although no action shows that.
func (l *ledger) addMovedManifestDate() {
	item := l.edit.Item
	d := deadline.Of(item)
	due := deadline.ManifestDueTime(item)
	if d.Origin != deadline.Moved || d.Previous != nil || due == nil || l.isKnown(due) {
		return
	}
	if l.GapEndTime != nil && l.hasSignsOfFinishing() {
		l.addEnded(due, v1alpha1.DeadlineUnknown)
		return
	}
	lastMoveTime := cmp.Or(deadline.LastMoveTime(item), apiutil.Timestamp(l.edit.Now))
	if deadline.CalendarOf(item).IsLate(due.Time, lastMoveTime.Time) {
		l.addEnded(due, v1alpha1.DeadlineRescheduled)
		return
	}
	l.Current.FirstDueTime = due
}

// isKnown reports whether a due time has a record, or will get one from the actions or the spec.
func (l *ledger) isKnown(due *metav1.Time) bool {
	if due.Equal(l.due) || l.findPostponed(due) >= 0 {
		return true
	}
	if completion := deadline.LastCompletion(l.edit.Item); completion != nil && due.Equal(completion.DueTime) {
		return true
	}
	return slices.ContainsFunc(l.actions, func(action v1alpha1.ActionRecord) bool {
		return due.Equal(action.DueTime) || due.Equal(action.NewDueTime)
	})
}

func (l *ledger) addEnded(due *metav1.Time, outcome v1alpha1.DeadlineOutcome) {
	record := v1alpha1.DeadlineRecord{DueTime: due, StartTime: l.Current.StartTime, Outcome: outcome}
	l.describe(&record, &v1alpha1.ActionRecord{})
	l.Ended = append(l.Ended, record)
}

// addCompletionFromSpec adds the completion that only the spec still shows. It is older than all known actions.
func (l *ledger) addCompletionFromSpec() {
	d := deadline.Of(l.edit.Item)
	completion := cmp.Or(d.Completion, d.Previous)
	if completion == nil || findFirst(l.actions, v1alpha1.ActionCompleted) != nil {
		return
	}
	l.actions = slices.Insert(l.actions, 0, v1alpha1.ActionRecord{
		Type: v1alpha1.ActionCompleted, By: completion.By, LinkUser: completion.LinkUser, Time: completion.Time,
		Note: apiutil.Shorten(completion.Note, v1alpha1.MaxRecordedNoteLength), DueTime: cmp.Or(completion.DueTime, l.due),
	})
}

// addRenewalFromSpec adds the renewal that only the spec still shows. Call it after the actions have been applied.
func (l *ledger) addRenewalFromSpec() {
	if !lacksRecords(l.edit.Item) || l.Current.RenewedDueTime != nil || l.LastMove != nil {
		return
	}
	if d := deadline.Of(l.edit.Item); d.Origin == deadline.Renewed {
		l.Current.RenewedDueTime = d.Due
	}
}

// precedesStoredRenewal reports whether an undo is listed after a renewal that has followed it. Actions without an entry in
// spec.recentActions have no order within a second, as when a script undoes a snooze and renews the item.
func (l *ledger) precedesStoredRenewal(undo *v1alpha1.ActionRecord) bool {
	d := deadline.Of(l.edit.Item)
	if d.Origin != deadline.Renewed {
		return false
	}
	return d.Previous.DueTime.Equal(undo.DueTime) && d.Previous.Time.Equal(undo.Time)
}

// addFinishFromStatus adds the completion or cancellation that only the phase still shows. It holds for the last stored due time.
func (l *ledger) addFinishFromStatus() {
	item := l.edit.Item
	finish := v1alpha1.ActionRecord{Type: v1alpha1.ActionType(item.Status.Phase), DueTime: l.due}
	wasFinished := finish.Type == v1alpha1.ActionCompleted || finish.Type == v1alpha1.ActionCancelled
	if !wasFinished || findFirst(l.actions, finish.Type) != nil {
		return
	}
	if last := item.Spec.LastAction; last != nil && last.Type == finish.Type {
		finish.By = last.By
		finish.Time = last.Time
		finish.Note = apiutil.Shorten(last.Note, v1alpha1.MaxRecordedNoteLength)
	}
	place := 0
	for i, action := range l.actions[:len(l.actions)-len(l.edit.Actions)] {
		if action.Type == v1alpha1.ActionRescheduled {
			place = i + 1
			finish.DueTime = action.NewDueTime
		}
	}
	l.actions = slices.Insert(l.actions, place, finish)
}

// dateFirstFinishes corrects the time of a completion or cancellation that names none, and is older than the history.
func (l *ledger) dateFirstFinishes(stored *v1alpha1.History) {
	item := l.edit.Item
	st := &item.Status
	for i := range l.actions {
		action := &l.actions[i]
		isFinish := action.Type == v1alpha1.ActionCompleted || action.Type == v1alpha1.ActionCancelled
		isFirst := action.RecordedTime == nil || action.RecordedTime.Equal(stored.StartTime)
		if !isFinish || !isFirst || action.Time != nil || action.DueTime == nil {
			continue
		}
		seenSince := stored.StartTime
		isInStatus := st.Phase == v1alpha1.WorkItemPhase(action.Type) && l.isPresent(action.DueTime)
		if isInStatus {
			action.RecordedTime = cmp.Or(st.TransitionTime, action.RecordedTime)
			seenSince = l.Current.StartTime
		}
		wasSeenOverdue := isInStatus && st.Occurrence > 0
		if !wasSeenOverdue && deadline.CalendarOf(item).IsLate(action.DueTime.Time, apiutil.TimeOf(seenSince)) {
			action.RecordedTime = nil // For example, the item was created as the record of finished work, at an unrelated time.
		}
	}
}
