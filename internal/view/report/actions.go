// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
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
	mergeRepeatedCompletions(actions, item, h)
	if h.DroppedActions > 0 {
		actions = restoreCompletion(actions, deadline.Of(item))
	}
	for i := range actions {
		actions[i].number = i + 1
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
