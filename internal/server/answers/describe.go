// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// describeSuccess returns the confirmation for an action that was written. If the form was resubmitted and the action
// no longer has an effect, it describes the current state.
func (a action) describeSuccess(item *v1alpha1.WorkItem) ui.Sentence {
	isActive := lifecycle.IsActive(item)
	switch a.kind {
	case actionComplete:
		if !isActive {
			return ui.Sentence{Before: "Marked as done. Reminders and escalation have stopped."}
		}
		if a.actor.user != nil || isLinkedRenewal(item, a.actor) {
			return ui.Sentence{Before: "Marked as done. The item is next due on", At: item.CurrentDueTime().Time, After: "."}
		}
	case actionAssign:
		if a.assignee == "" {
			return ui.Sentence{Before: "Saved. The item has no assignee."}
		}
		return ui.Sentence{Before: "Saved. The assignee is now " + a.assignee + "."}
	case actionUndo:
		due := item.CurrentDueTime()
		if due == nil {
			return ui.Sentence{Before: "Undone."}
		}
		if isActive {
			return ui.Sentence{Before: "Undone. Notifications resume for the due time", At: due.Time, After: "."}
		}
	}
	if _, isSnooze := a.findSnoozeOption(); isSnooze && isActive {
		return ui.Sentence{Before: "Snoozed until", At: item.Spec.SnoozedUntil.Time, After: ". " + adviceNotifiedWhenDue}
	}
	if findScope(item, a.actor, a.receivedAt) != scopeAll { // For example, the item was completed before the resubmission.
		return explainObsoleteLink(item, a.actor, a.receivedAt).Message
	}
	if a.kind == actionRelease {
		return ui.Sentence{Before: "Acknowledgement released. Notifications resume."}
	}
	if !observeState(item, a.receivedAt).isAcknowledged {
		return ui.Sentence{Before: "Your acknowledgement was saved, but it has since ended."}
	}
	if item.DueAt() == nil {
		return ui.Sentence{Before: "Acknowledged. Mark the item as done when you finish."}
	}
	if a.pageState.phase == v1alpha1.PhaseOpen {
		return ui.Sentence{
			Before: "Acknowledged. If the item is not done by", At: item.DueAt().Time, After: ", overdue notifications are still sent.",
		}
	}
	return ui.Sentence{Before: "Acknowledged. Escalation is paused. Mark the item as done when you finish."}
}

// describeConflict explains why an action does not apply to the current state of the item.
func (a action) describeConflict(item *v1alpha1.WorkItem) ui.Sentence {
	const notSaved = "Your action was not saved: "
	if until, isSnooze := a.findSnoozeEnd(item); isSnooze && !lifecycle.CanSnooze(item, until, a.receivedAt) {
		if due := apiutil.TimeOf(item.CurrentDueTime()); due.After(a.receivedAt) {
			return ui.Sentence{Before: notSaved + "the item is not due until", At: due, After: ". Choose a longer snooze."}
		}
	}
	if a.kind == actionRelease && !canRelease(item, a.actor, a.receivedAt) {
		return ui.Sentence{Before: notSaved + "the item has no acknowledgement that you can release."}
	}
	if observeState(item, a.receivedAt).isAcknowledged {
		return ui.Sentence{Before: notSaved + "the item has changed and is already acknowledged. Review it and try again if needed."}
	}
	return ui.Sentence{Before: notSaved + "the item has changed since you opened the page. Review it and try again."}
}

// buildConfirmation asks whether to silence a due time with a snooze or a completion.
func (a action) buildConfirmation(item *v1alpha1.WorkItem) ui.Confirmation {
	due := item.CurrentDueTime().Local()
	c := ui.Confirmation{
		Title: item.Spec.Title, Action: a.kind, Label: "mark as done", Zone: a.zone.String(),
		Problem:     ui.Sentence{Before: "This work item is not due until", At: due, After: "."},
		Consequence: ui.Sentence{Before: "If you mark it as done now, no more reminders or notifications are sent for this due time."},
	}
	switch until, isSnooze := a.findSnoozeEnd(item); {
	case isSnooze:
		c.Label = "snooze"
		c.Problem.Before = "This snooze passes the due time,"
		c.Consequence = ui.Sentence{Before: "No notification is sent until", At: until.Local(), After: ". These are postponed:"}
		c.Postponed = listSteps(item, a.receivedAt)
	case a.hasNextDate():
		next, _ := a.findNextDueTime(item) // checkPreconditions has checked it.
		c.Label = "renew"
		c.NextDate = *a.nextDate
		c.Problem = ui.Sentence{Before: fmt.Sprintf("The next due date is more than %d years away.", maxUnconfirmedYears)}
		if lifecycle.WasJustRenewed(item, a.receivedAt) {
			c.Problem = ui.Sentence{Before: "This work item was already renewed, and is not due until", At: due, After: "."}
		}
		c.Consequence = ui.Sentence{Before: "If you renew the item, it is next due on", At: next.Local(), After: "."}
	case item.Spec.Renewal != nil:
		c.Problem = ui.Sentence{Before: "This work item is renewed regularly, but you entered no next due date."}
		c.Consequence.Before = "If you mark it as done without one, no more reminders or notifications are ever sent for it."
	}
	return c
}
