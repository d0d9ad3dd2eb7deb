// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// listDeadlines divides an item's history by the due time that each entry refers to, and decides the outcome of each.
func listDeadlines(item *v1alpha1.WorkItem, h *v1alpha1.History, now time.Time) []Deadline {
	present := deadline.Of(item)
	calendar := deadline.CalendarOf(item)
	current := toUTC(present.Due)
	actions := listActions(item, h)
	mergeRepeatedCompletions(actions, item, h)
	if h.DroppedActions > 0 {
		actions = restoreCompletion(actions, present)
	}
	adopted := adoptedDueTimes(actions, calendar)
	retimed := retimedDueTimes(actions, calendar)
	var deadlines []Deadline
	findOrAdd := func(due time.Time) *Deadline {
		due = cmp.Or(adopted[due], due)
		due = cmp.Or(retimed[due], due)
		i := slices.IndexFunc(deadlines, func(d Deadline) bool { return d.DueTime.Equal(due) })
		if i < 0 {
			i = len(deadlines)
			deadlines = append(deadlines, Deadline{
				DueTime: due, DueDay: formatDay(calendar, due), Calendar: calendar, Actions: []Action{}, Notifications: []Notification{},
			})
		}
		return &deadlines[i]
	}
	findOrAdd(current) // The current deadline is deadlines[0] until they are sorted.
	for _, a := range actions {
		due := cmp.Or(a.dueTime, a.NewDueTime, findDueTimeAt(actions, a.findTime(), current))
		d := findOrAdd(due)
		d.Actions = append(d.Actions, a)
	}
	for _, n := range h.Deliveries {
		due := cmp.Or(toUTC(n.DueTime), findDueTimeAt(actions, toUTC(n.Time), current))
		d := findOrAdd(due)
		d.Notifications = append(d.Notifications, NewNotification(&n))
	}
	if present.Origin == deadline.Moved && present.Previous == nil && item.Spec.ManifestDueTime() != nil {
		findOrAdd(toUTC(item.Spec.ManifestDueTime())) // A user has moved this due time, even if the history no longer shows it.
	}
	deadlines[0].decideCurrent(item, actions, now)
	for i := 1; i < len(deadlines); i++ {
		d := &deadlines[i]
		isRenewed := present.Origin == deadline.Renewed && d.DueTime.Equal(toUTC(present.Previous.DueTime))
		d.decideEarlier(toUTC(h.StartTime), isRenewed)
		if h.DroppedActions > 0 && d.mayHaveLostOutcome(item, actions) {
			*d = Deadline{
				DueTime: d.DueTime, DueDay: d.DueDay, Calendar: calendar, Title: d.Title,
				Outcome: OutcomeUnknown, Actions: d.Actions, Notifications: d.Notifications,
			}
		}
	}
	for i := range deadlines {
		deadlines[i].decideAssignee(item, actions)
		deadlines[i].Title = cmp.Or(deadlines[i].Title, item.Spec.Title)
	}
	slices.SortFunc(deadlines, func(a, b Deadline) int { return datetime.CompareZeroLast(a.DueTime, b.DueTime) })
	return deadlines
}

// NewNotification converts a record of an item's history.
func NewNotification(n *v1alpha1.DeliveryRecord) Notification {
	return Notification{
		Transition: n.Transition, EscalationLevel: n.EscalationLevel, Provider: n.ProviderName, Recipient: string(n.Recipient),
		Result: n.Result, Reason: n.Reason, Time: toUTC(n.Time), Count: max(n.Count, 1),
	}
}

// NewAction converts actions[i] of an item's history, without its recorded time.
func NewAction(actions []v1alpha1.ActionRecord, i int) Action {
	a := &actions[i]
	return Action{
		Type: a.Type, By: a.By, LinkUser: a.LinkUser, Note: apiutil.OmitLinkName(a.Note, a.LinkUser),
		Time: toUTC(a.Time), Until: toUTC(a.Until), Assignee: a.Assignee, Undone: history.FindUndone(actions, i),
		NewDueTime: toUTC(a.NewDueTime), dueTime: toUTC(a.DueTime), previousAssignee: a.PreviousAssignee, previousTitle: a.PreviousTitle,
		renewedUntil:  toUTC(findRenewedDueTime(actions, i)),
		isRenewalMove: IsImpliedMove(actions, i) && a.DueTime.Before(a.NewDueTime),
	}
}

func listActions(item *v1alpha1.WorkItem, h *v1alpha1.History) []Action {
	// h starts with the actions of the status, less those that it has dropped, and continues with those that only the spec shows.
	stored := 0
	if before := item.Status.History; before != nil {
		newlyDropped := int(h.DroppedActions - before.DroppedActions)
		stored = len(before.Actions) - newlyDropped
	}
	actions := make([]Action, len(h.Actions))
	var completedDue time.Time
	for i, a := range h.Actions {
		actions[i] = NewAction(h.Actions, i)
		actions[i].Calendar = deadline.CalendarOf(item)
		if a.Type == v1alpha1.ActionCompleted {
			completedDue = actions[i].dueTime
		}
		if actions[i].Undone == history.UndoneCompletion {
			// The action names the current due time, but the completion may have named the one before a move.
			actions[i].dueTime = apiutil.Earlier(actions[i].dueTime, completedDue)
		}
		actions[i].Note = expandNote(a.Note, item)
		if i < stored { // The others carry the time of the export, although they may be years old.
			actions[i].RecordedTime = toUTC(a.RecordedTime)
		}
	}
	return actions
}

// restoreCompletion adds the completion that the spec still has, if the history has dropped its record. It is then older
// than all other actions.
func restoreCompletion(actions []Action, d deadline.Deadline) []Action {
	c := cmp.Or(d.Completion, d.Previous)
	if c == nil {
		return actions
	}
	due := toUTC(cmp.Or(c.DueTime, d.Due))
	isItsRecord := func(a Action) bool {
		return a.Type == v1alpha1.ActionCompleted && (a.dueTime.Equal(due) || c.DueTime == nil)
	}
	if slices.ContainsFunc(actions, isItsRecord) {
		return actions
	}
	restored := Action{Type: v1alpha1.ActionCompleted, By: c.By, LinkUser: c.LinkUser, Note: c.Note, Time: toUTC(c.Time), dueTime: due}
	return slices.Insert(actions, 0, restored)
}

// expandNote returns the complete text of a note that the history has truncated, if the spec still has it.
func expandNote(note string, item *v1alpha1.WorkItem) string {
	start, isTruncated := strings.CutSuffix(note, "…")
	const minTruncatedBytes = 1000 // A shorter note ends with the user's own ellipsis.
	if !isTruncated || len(start) < minTruncatedBytes {
		return note
	}
	spec := &item.Spec
	completion := deadline.LastCompletion(item)
	switch {
	case completion != nil && strings.HasPrefix(completion.Note, start):
		return completion.Note
	case spec.LastAction != nil && strings.HasPrefix(spec.LastAction.Note, start):
		return spec.LastAction.Note
	case spec.Acknowledgement != nil && strings.HasPrefix(spec.Acknowledgement.Note, start):
		return spec.Acknowledgement.Note
	}
	return note
}

// findTime returns when an action was taken or else recorded, or zero if neither is known.
func (a Action) findTime() time.Time { return cmp.Or(a.Time, a.RecordedTime) }

// findDueTimeAt returns the deadline for an entry that names none: the one that the item had at that time, or got next.
func findDueTimeAt(actions []Action, at, current time.Time) time.Time {
	for _, a := range actions {
		isLater := a.findTime().IsZero() || !a.findTime().Before(at)
		if a.Type == v1alpha1.ActionRescheduled && !a.dueTime.IsZero() && isLater {
			return a.dueTime
		}
	}
	return current
}

// decideCurrent takes the outcome from the spec, which is right even if the history has gaps.
func (d *Deadline) decideCurrent(item *v1alpha1.WorkItem, actions []Action, now time.Time) {
	d.IsCurrent = true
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
		case v1alpha1.ActionAcknowledged, v1alpha1.ActionSnoozed, v1alpha1.ActionAssigned:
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

// decideAssignee finds who was responsible when the deadline passed or was closed, whichever came first.
func (d *Deadline) decideAssignee(item *v1alpha1.WorkItem, actions []Action) {
	d.Assignee = item.Spec.Assignee
	at := apiutil.Earlier(d.end(), d.OutcomeTime)
	if at.IsZero() || d.Outcome == OutcomeOpen {
		return // That time is unknown or has not come yet, so the current assignee is shown.
	}
	var lastAssignee *string
	for _, a := range actions {
		if a.Type != v1alpha1.ActionAssigned {
			continue
		}
		if assignedAt := a.findTime(); !assignedAt.IsZero() && !assignedAt.After(at) {
			lastAssignee = &a.Assignee
			continue
		}
		// The first later assignment replaced the assignee who was responsible. The format 3b38408 does not record whom it replaced.
		replaced := cmp.Or(a.previousAssignee, lastAssignee)
		d.Assignee = ptr.Deref(replaced, "")
		d.IsAssigneeUnknown = replaced == nil
		return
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

// daysOverdue counts each day that has started.
func (d *Deadline) daysOverdue() int {
	if d.Calendar.IsAllDay {
		return -d.Calendar.DaysUntil(d.DueTime, d.overdueUntil())
	}
	return int((d.OverdueSeconds + secondsPerDay - 1) / secondsPerDay)
}

// isIn reports whether a deadline was due or overdue during a period, or has a history entry in it.
func (d *Deadline) isIn(p Period) bool {
	if p.isUnbounded() {
		return true
	}
	if !d.DueTime.IsZero() && p.forDueTimes(d.Calendar).hasOverlap(d.DueTime, d.overdueUntil()) {
		return true
	}
	if p.hasTime(d.OutcomeTime) {
		return true
	}
	if slices.ContainsFunc(d.Actions, func(a Action) bool { return p.hasTime(a.findTime()) }) {
		return true
	}
	return slices.ContainsFunc(d.Notifications, func(n Notification) bool { return p.hasTime(n.Time) })
}
