// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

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
	action := Action{
		Type: a.Type, By: a.By, LinkUser: a.LinkUser, Note: apiutil.OmitLinkName(a.Note, a.LinkUser),
		Time: toUTC(a.Time), Until: toUTC(a.Until), Assignee: a.Assignee, Undone: a.Undone,
		NewDueTime: toUTC(a.NewDueTime), dueTime: toUTC(a.DueTime), isRenewalMove: a.Origin == v1alpha1.MovedByRenewal,
	}
	if move := history.FindImpliedMove(actions, i); move != nil && move.Origin == v1alpha1.MovedByRenewal {
		action.renewedUntil = toUTC(move.NewDueTime)
	}
	return action
}

// addHistory gives each of an item's deadlines its actions and notifications. The last deadline is the current one.
func addHistory(deadlines []Deadline, item *v1alpha1.WorkItem, h *v1alpha1.History) {
	byDueTime := map[time.Time]*Deadline{}
	for i := range deadlines {
		d := &deadlines[i]
		d.Note = expandNote(d.Note, item)
		if d.Outcome != OutcomeSkipped {
			byDueTime[d.DueTime] = d
		}
	}
	actions := listActions(item, h)
	// A due time that was moved in time has no deadline of its own, so its entries follow the moves.
	find := func(due, at time.Time, moves []Action) *Deadline {
		for _, move := range moves {
			if byDueTime[due] == nil && move.Type == v1alpha1.ActionRescheduled && move.dueTime.Equal(due) {
				due = move.NewDueTime
			}
		}
		return cmp.Or(byDueTime[due], findOpenAt(deadlines, at))
	}
	for i, a := range actions {
		d := find(cmp.Or(a.dueTime, a.NewDueTime), a.findTime(), actions[i:])
		a.Calendar = d.Calendar
		d.Actions = append(d.Actions, a)
	}
	for _, sent := range h.Deliveries {
		d := find(toUTC(sent.DueTime), toUTC(sent.Time), actions)
		d.Notifications = append(d.Notifications, NewNotification(&sent))
	}
}

// findOpenAt returns the first deadline that ended at or after a time, or else the current one.
func findOpenAt(deadlines []Deadline, at time.Time) *Deadline {
	for i := range deadlines {
		if !at.IsZero() && !deadlines[i].OutcomeTime.Before(at) {
			return &deadlines[i]
		}
	}
	return &deadlines[len(deadlines)-1]
}

func listActions(item *v1alpha1.WorkItem, h *v1alpha1.History) []Action {
	// h starts with the actions of the status, less those that it has dropped, and continues with those that only the spec shows.
	stored := 0
	if before := item.Status.History; before != nil {
		newlyDropped := int(h.DroppedActions - before.DroppedActions)
		stored = len(before.Actions) - newlyDropped
	}
	actions := make([]Action, len(h.Actions))
	for i, a := range h.Actions {
		actions[i] = NewAction(h.Actions, i)
		actions[i].Note = expandNote(a.Note, item)
		if i < stored { // The others carry the time of the export, although they may be years old.
			actions[i].RecordedTime = toUTC(a.RecordedTime)
		}
	}
	return actions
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
