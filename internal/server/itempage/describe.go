// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const notSaved = "Your action was not saved: "

// describeSuccess returns the message for an action that was written.
func (a submission) describeSuccess(item *v1alpha1.WorkItem, undone v1alpha1.Undone) ui.Sentence {
	if item.Generation != a.pageState.generation+1 {
		return a.describeOvertaken(item)
	}
	d := deadline.Of(item)
	due := d.Due
	calendar := deadline.CalendarOf(item)
	switch {
	case a.kind == actionAssign:
		return DescribeHandover("Saved.", item, a.openedAt, a.receivedAt)

	case a.kind == actionReschedule:
		return ui.DueSentence(calendar, "Saved. The deadline is now due on", due.Time, ".")
	case a.kind == actionCancel:
		return ui.Sentence{Before: "Cancelled. Reminders and escalation have stopped."}
	case a.kind == actionComplete && !d.IsActive():
		return ui.Sentence{Before: "Marked as done. Reminders and escalation have stopped."}
	case a.kind == actionComplete:
		return ui.DueSentence(calendar, "Marked as done. Renewed, and next due on", due.Time, ".")

	case a.kind == actionUndo:
		return a.describeUndo(item, undone)

	case a.isSnooze():
		return a.describeSnooze(item)

	case a.kind == actionRelease:
		return ui.Sentence{Before: "Acknowledgement released. Notifications resume."}
	default:
		return a.describeAcknowledgement(item)
	}
}

// describeOvertaken confirms an action after which the item has changed again. For example, the user acknowledged the item, another
// user completed it, and then the browser resubmitted the acknowledgement.
func (a submission) describeOvertaken(item *v1alpha1.WorkItem) ui.Sentence {
	sentence := ui.Sentence{Before: "Your action was saved earlier, but the deadline has changed since."}
	if a.actor.isLink() && findScope(item, a.actor, a.receivedAt) == scopeObsolete {
		sentence.Next = new(explainObsoleteLink(item, a.actor, a.receivedAt).Message)
	}
	return sentence
}

// describeUnchanged explains that an action would have changed nothing.
func (a submission) describeUnchanged() ui.Sentence {
	reason := "it would change nothing"
	switch {
	case a.kind == actionAssign:
		reason = "the deadline already has this owner"
	case a.kind == actionReschedule:
		reason = "the deadline already has this due date"
	case a.isSnooze():
		reason = "the deadline is already snoozed until then"
	}
	return ui.Sentence{Before: notSaved + reason + "."}
}

// describeSnooze confirms a snooze, and tells the user what follows it.
func (a submission) describeSnooze(item *v1alpha1.WorkItem) ui.Sentence {
	end := deadline.Of(item).SnoozeEnd.Time
	sentence := ui.Sentence{Before: "Snoozed until", At: end, After: a.describeInOwnZone(item, end) + "."}
	sentence.Next = describeSilenceAfterSnooze(item, a.receivedAt)
	if sentence.Next == nil {
		sentence.After += " " + adviceNotifiedWhenDue
	}
	return sentence
}

// describeSilenceAfterSnooze names the next notification of a snoozed item. It returns nil if that is sent when the snooze ends.
func describeSilenceAfterSnooze(item *v1alpha1.WorkItem, now time.Time) *ui.Sentence {
	const nextIsSent = "Unless the deadline is done, the next notification is sent on"
	end := deadline.Of(item).SnoozeEnd.Time
	next := action.NextDelivery(item, now)
	if next.IsZero() {
		return &ui.Sentence{Before: "No further notifications are scheduled."}
	}
	if !next.After(end) {
		return nil
	}
	if observeState(item, end).isAcknowledged {
		const paused = "Reminders stay paused after that, because the deadline is also acknowledged. "
		return &ui.Sentence{Before: paused + nextIsSent, At: next, After: "."}
	}
	if hasUnsentReminder(item) {
		return nil // It has already fired, for example during quiet hours, so the forecast omits it.
	}
	return &ui.Sentence{Before: nextIsSent, At: next, After: "."}
}

// hasUnsentReminder reports whether a reminder for the current due time waits to be sent.
func hasUnsentReminder(item *v1alpha1.WorkItem) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		_, due, isReminder := intent.ParseReminder(&in)
		isUnsent := intent.IsPending(in.Phase) || in.Reason == v1alpha1.ReasonLapsed
		return isReminder && isUnsent && due.Equal(apiutil.TimeOf(deadline.CurrentDueTime(item)))
	})
}

// describeUndo confirms an undo, and tells the user whether notifications resume.
func (a submission) describeUndo(item *v1alpha1.WorkItem, undone v1alpha1.Undone) ui.Sentence {
	d := deadline.Of(item)
	text := describeUndone(undone)
	switch {
	case d.Due == nil:
		return ui.Sentence{Before: text}
	case d.IsSnoozedAt(a.receivedAt):
		return ui.Sentence{Before: text + " It is snoozed until", At: d.SnoozeEnd.Time, After: ", as before."}
	case observeState(item, a.receivedAt).isAcknowledged:
		return ui.Sentence{Before: text + " The deadline is acknowledged, so notifications stay paused."}
	}
	return ui.DueSentence(deadline.CalendarOf(item), text+" Notifications resume for the due date", d.Due.Time, ".")
}

// describeUndone names what was undone. That is unknown if the form was resubmitted.
func describeUndone(undone v1alpha1.Undone) string {
	switch undone {
	case v1alpha1.UndoneSnooze:
		return "Undone. The snooze has ended."
	case v1alpha1.UndoneRenewal:
		return "Undone. The deadline has its previous due date again."
	case v1alpha1.UndoneCompletion:
		return "Undone. The deadline is no longer marked as done."
	case v1alpha1.UndoneCancellation:
		return "Undone. The deadline is no longer cancelled."
	case v1alpha1.UndoneNothing, v1alpha1.UndoneAcknowledgement:
	}
	return "Undone."
}

// describeAcknowledgement confirms an acknowledgement, and tells the user what happens next.
func (a submission) describeAcknowledgement(item *v1alpha1.WorkItem) ui.Sentence {
	if !observeState(item, a.receivedAt).isAcknowledged {
		return ui.Sentence{Before: "Your acknowledgement was saved, but it has since ended."}
	}
	overdueAt := deadline.Of(item).AlertTime
	if overdueAt == nil {
		return ui.Sentence{Before: "Acknowledged. Mark the deadline as done when you finish."}
	}
	saved := "Acknowledged."
	isOverdue := a.pageState.phase == v1alpha1.PhaseOverdue
	if isOverdue && !isDueToday(item, a.receivedAt) {
		saved += " Escalation is paused."
	}
	next := action.NextDelivery(item, a.receivedAt)
	if next.IsZero() {
		return ui.Sentence{Before: saved + " No further notifications are scheduled. Mark the deadline as done when you finish."}
	}
	if isOverdue || deadline.CalendarOf(item).IsAllDay {
		return ui.Sentence{Before: saved + " Unless the deadline is done, the next notification is sent on", At: next, After: "."}
	}
	// The item was acknowledged before it became overdue, and such an acknowledgement ends when it does.
	return ui.Sentence{
		Before: saved + " If the deadline is not done by", At: overdueAt.Time, After: ", overdue notifications are still sent.",
	}
}

// describeConflict explains why an action does not apply to the current state of the item.
func (a submission) describeConflict(item *v1alpha1.WorkItem, refusal action.Refusal) ui.Sentence {
	if refusal == action.NoEffect {
		// The snooze would have no effect. If the item is not due yet, the snooze is too short, such as one hour for an item that
		// is due next week. Otherwise, the chosen end has passed, as when the user submits "Until it is due" after the due
		// time. That case gets one of the general messages below.
		if due := apiutil.TimeOf(deadline.CurrentDueTime(item)); due.After(a.receivedAt) {
			return ui.Sentence{
				Before: notSaved + "there is nothing to snooze, because no notification is due before",
				At:     findNextNotificationTime(item, a.receivedAt), After: ".",
			}
		}
	}
	if refusal == action.AssigneeFromGit {
		return ui.Sentence{Before: notSaved + ownerFromGit}
	}
	if a.kind == actionRelease && !canRelease(item, a.actor, a.receivedAt) {
		return ui.Sentence{Before: notSaved + "the deadline has no acknowledgement that you can release."}
	}
	if observeState(item, a.receivedAt).isAcknowledged {
		return ui.Sentence{Before: notSaved + "the deadline has changed and is already acknowledged. Review it and try again if needed."}
	}
	return ui.Sentence{Before: notSaved + "the deadline has changed since you opened the page. Review it and try again."}
}
