// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// listDeadlines returns the deadlines that an item has had: the past ones by due time, and then the current one.
func listDeadlines(item *v1alpha1.WorkItem, h *v1alpha1.History, now time.Time) []Deadline {
	actions := listActions(item, h)
	deadlines := divideHistory(item, actions, h.Deliveries)
	present := deadline.Of(item)
	deadlines[0].decideCurrent(item, actions, now)
	for i := 1; i < len(deadlines); i++ {
		d := &deadlines[i]
		isRenewed := present.Origin == deadline.Renewed && d.DueTime.Equal(toUTC(present.Previous.DueTime))
		d.decideEarlier(toUTC(h.StartTime), isRenewed)
		if hasLostActions(h) && d.mayHaveLostOutcome(item, actions) {
			unknown := newDeadline(d.Calendar, d.DueTime, OutcomeUnknown)
			unknown.Title = d.Title
			unknown.Actions = d.Actions
			unknown.Notifications = d.Notifications
			*d = unknown
		}
	}
	deadlines = settleMoves(deadlines, item, actions, now)

	var skipped []Deadline
	for i := range deadlines {
		d := &deadlines[i]
		d.decideAssignees(item, actions)
		d.Title = cmp.Or(d.Title, item.Spec.Title)
		skipped = append(skipped, d.listSkipped(item, deadlines)...)
	}
	past := slices.Concat(deadlines[1:], skipped)
	slices.SortStableFunc(past, compareDueTimes)
	return append(past, deadlines[0])
}

func newDeadline(calendar deadline.Calendar, due time.Time, outcome Outcome) Deadline {
	return Deadline{
		DueTime: due.UTC(), DueDay: formatDay(calendar, due), Outcome: outcome, Calendar: calendar,
		Actions: []Action{}, Notifications: []Notification{},
	}
}

func compareDueTimes(a, b Deadline) int { return datetime.CompareZeroLast(a.DueTime, b.DueTime) }

// divideHistory divides an item's history by the due time that each entry refers to. The current due time comes first.
func divideHistory(item *v1alpha1.WorkItem, actions []Action, deliveries []v1alpha1.DeliveryRecord) []Deadline {
	present := deadline.Of(item)
	calendar := deadline.CalendarOf(item)
	current := toUTC(present.Due)
	retimed := retimedDueTimes(actions, calendar)
	var deadlines []Deadline
	findOrAdd := func(due time.Time) *Deadline {
		due = cmp.Or(retimed[due], due)
		i := slices.IndexFunc(deadlines, func(d Deadline) bool { return d.DueTime.Equal(due) })
		if i < 0 {
			i = len(deadlines)
			deadlines = append(deadlines, newDeadline(calendar, due, OutcomeUnknown))
		}
		return &deadlines[i]
	}
	findOrAdd(current)
	for _, a := range actions {
		due := cmp.Or(a.dueTime, a.NewDueTime, findDueTimeAt(actions, a.findTime(), current))
		d := findOrAdd(due)
		d.Actions = append(d.Actions, a)
	}
	for _, n := range deliveries {
		due := cmp.Or(toUTC(n.DueTime), findDueTimeAt(actions, toUTC(n.Time), current))
		d := findOrAdd(due)
		d.Notifications = append(d.Notifications, NewNotification(&n))
	}
	if present.Origin == deadline.Moved && present.Previous == nil && item.Spec.ManifestDueTime() != nil {
		findOrAdd(toUTC(item.Spec.ManifestDueTime())) // A user has moved this due time, even if the history no longer shows it.
	}
	return deadlines
}

// decideCurrent takes the outcome from the spec, which is right even if the history has gaps.
func (d *Deadline) decideCurrent(item *v1alpha1.WorkItem, actions []Action, now time.Time) {
	present := deadline.Of(item)
	if present.IsActive() || hasOutlivedCompletion(item, now) {
		d.Outcome = OutcomeOpen
		if present.Due != nil && !now.Before(d.DueTime) && !d.Calendar.IsDueToday(d.DueTime, now) {
			d.Outcome = OutcomeOverdue
			d.OverdueSeconds = now.Unix() - d.end().Unix()
		}
		if present.IsSnoozedAt(now) {
			d.SnoozedUntil = toUTC(present.SnoozeEnd)
		}
		return
	}
	state := item.Wanted()
	// The action may name another due time: one that was cancelled, or corrected after the completion.
	last := Action{Type: v1alpha1.ActionType(state)}
	for _, a := range actions {
		if a.Type == last.Type {
			last = a
		}
	}
	if last.Time.IsZero() && item.Status.Phase == v1alpha1.WorkItemPhase(state) {
		// The phase does not change when a user completes the next due time of an item that has stayed completed.
		followsCompletion := slices.ContainsFunc(actions, func(a Action) bool {
			return a.Type == v1alpha1.ActionCompleted && a.dueTime.Before(last.dueTime)
		})
		hasReturned := item.FindMovedAction(last.Type) != nil && !last.RecordedTime.IsZero()
		if !followsCompletion && !hasReturned {
			last.RecordedTime = cmp.Or(toUTC(item.Status.TransitionTime), last.RecordedTime)
		}
		if item.Status.Occurrence == 0 && d.Calendar.IsLate(d.DueTime, item.CreationTimestamp.Time) && !d.DueTime.IsZero() {
			last.RecordedTime = time.Time{} // The item was created as the record of finished work, at an unrelated time.
		}
	}
	d.closeWith(last)
}

// decideEarlier takes the outcome from the last completion or cancellation that was not undone. Without one, the
// deadline ended when it was moved.
//
// isRenewed is true if the spec shows that the deadline's completion still stands. The order of the actions can suggest
// otherwise, as when a user undoes a snooze and renews the item within one second.
func (d *Deadline) decideEarlier(historyStart time.Time, isRenewed bool) {
	var finished Action
	moved := Action{Type: v1alpha1.ActionRescheduled}
	for _, a := range d.Actions {
		switch a.Type {
		case v1alpha1.ActionCompleted, v1alpha1.ActionCancelled:
			finished = a
		case v1alpha1.ActionReopened:
			isOnlySilence := a.Undone == history.UndoneSnooze || a.Undone == history.UndoneAcknowledgement
			if !isOnlySilence && !isRenewed {
				finished = Action{}
			}
		case v1alpha1.ActionRescheduled:
			moved = a
		case v1alpha1.ActionAcknowledged, v1alpha1.ActionSnoozed, v1alpha1.ActionAssigned, v1alpha1.ActionEdited:
		}
	}
	// An item that was finished when its history began was finished at some earlier time, which need not be after the deadline.
	if finished.RecordedTime.Equal(historyStart) && d.Calendar.IsLate(d.DueTime, historyStart) {
		finished.RecordedTime = time.Time{}
	}
	ending := cmp.Or(finished, moved)
	d.Title = cmp.Or(ending.previousTitle, moved.previousTitle)
	d.closeWith(ending)
}

// closeWith sets the outcome from a completion, a cancellation or a change of the due time.
func (d *Deadline) closeWith(a Action) {
	d.ending = a
	d.OutcomeTime = a.findTime()
	d.By = a.By
	d.LinkUser = a.LinkUser
	d.Note = a.Note
	d.NewDueTime = a.NewDueTime
	d.NewDueDay = formatDay(d.Calendar, a.NewDueTime)
	hasTimes := !d.DueTime.IsZero() && !d.OutcomeTime.IsZero()
	if hasTimes && d.Calendar.IsLate(d.DueTime, d.OutcomeTime) {
		d.OverdueSeconds = d.OutcomeTime.Unix() - d.end().Unix()
	}
	switch {
	case a.Note == apiutil.ImportedCompletionNote && a.Time.IsZero():
		// The time of the import shows only that the work was done by then.
		d.Outcome = OutcomeCompleted
		if hasTimes && d.OverdueSeconds == 0 {
			d.Outcome = OutcomeCompletedOnTime
		}
		d.OutcomeTime = time.Time{}
		d.OverdueSeconds = 0
	case a.Type != v1alpha1.ActionCompleted || !hasTimes:
		d.Outcome = Outcome(a.Type)
	case d.OverdueSeconds > 0:
		d.Outcome = OutcomeCompletedLate
	default:
		d.Outcome = OutcomeCompletedOnTime
	}
}

// end returns the last second in which the work was on time, or zero if it has no due time.
func (d *Deadline) end() time.Time {
	if d.DueTime.IsZero() {
		return time.Time{}
	}
	return d.Calendar.End(d.DueTime)
}

func (d *Deadline) overdueUntil() time.Time { return time.Unix(d.end().Unix()+d.OverdueSeconds, 0) }

// daysOverdue counts the days in the item's time zone, or else in the reader's, as the lists do.
func (d *Deadline) daysOverdue(reader *time.Location) int {
	return d.Calendar.DaysLate(d.DueTime, d.overdueUntil(), reader)
}
