// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildActions returns the forms that the actor can use, or nil if there are none. The primary action is first, and is open.
func (p *Pages) buildActions(item *v1alpha1.WorkItem, who actor, now time.Time) *ui.Actions {
	forms := p.listForms(item, who, now)
	forms = slices.DeleteFunc(forms, func(form ui.Form) bool { return !who.isAllowed(form.Answer) })
	if len(forms) == 0 {
		return nil
	}
	forms[0].IsOpen = true
	actions := &ui.Actions{Seal: sealState(observeState(item, now), now, who), ShouldAskName: who.isLink(), Forms: forms}
	if who.isUser() {
		actions.Owners = who.user.Owners
	}
	return actions
}

// listForms returns the actions that apply to the state of an item, regardless of the actor's roles.
func (p *Pages) listForms(item *v1alpha1.WorkItem, who actor, now time.Time) []ui.Form {
	d := deadline.Of(item)
	if !d.IsActive() {
		return []ui.Form{{Title: "Reopen", Effect: "Restores the deadline, with any snooze or acknowledgement", Answer: actionUndo}}
	}

	forms := listCompletionForms(item, now)
	actorScope := findScope(item, who, now)
	if actorScope.canSubmit(actionAcknowledge) {
		state := observeState(item, now)
		acknowledge := p.buildAcknowledgeForm(item, state, now)
		if state.phase == v1alpha1.PhaseOverdue && !state.isAcknowledged {
			forms = slices.Insert(forms, 0, acknowledge) // Others are waiting for a response.
		} else {
			forms = append(forms, acknowledge)
		}
	}
	if actorScope.canSubmit(actionSnooze) && d.Due != nil {
		forms = append(forms, buildSnoozeForm(item, who, now))
	}
	forms = append(forms, listUndoForms(item, who, now)...)
	if canChangeDueDate(item) {
		forms = append(forms, buildRescheduleForm(item))
	}
	cancel := ui.Form{Title: "Cancel this deadline", Effect: "Stops all notifications, and deletes nothing", Answer: actionCancel}
	return append(forms, buildHandoverForm(item, now), cancel)
}

func buildRescheduleForm(item *v1alpha1.WorkItem) ui.Form {
	due := deadline.CurrentDueTime(item).In(deadline.DayZone(item, time.Local))
	return ui.Form{
		Title: "Change the due date", Effect: "Corrects the date, and marks nothing as done", Button: "Save the date",
		Answer: actionReschedule,
		Input:  &ui.Input{Type: "date", Name: fieldDue, Label: "New due date", Value: due.Format(time.DateOnly)},
		Hints:  []ui.Sentence{{Before: boarditem.DescribeDateField(item, time.Local)}},
	}
}

// canChangeDueDate reports whether a page can give an item another due time. Pages may not set the first one.
func canChangeDueDate(item *v1alpha1.WorkItem) bool {
	return deadline.CurrentDueTime(item) != nil && deadline.CanReschedule(item)
}

// listCompletionForms returns the ways to complete an item, with the usual one first.
func listCompletionForms(item *v1alpha1.WorkItem, now time.Time) []ui.Form {
	done := ui.Form{Title: "Mark as done", Effect: "Closes the deadline", Answer: actionComplete}
	if !canChangeDueDate(item) {
		return []ui.Form{done}
	}
	renew := ui.Form{
		Title: "Renew", Effect: "Marks this date as done, and sets the next one", Answer: actionComplete,
		Input: buildNextDateField(item, now),
	}
	if hasOwnZone(item) {
		renew.Hints = []ui.Sentence{{Before: boarditem.DescribeDateField(item, time.Local)}}
	}
	if action.FindDefaultNext(item, now.Local()) == nil {
		return []ui.Form{done, renew}
	}
	done.Effect = "Closes the deadline without renewing it"
	done.Answer = answerFinish
	return []ui.Form{renew, done}
}

func (p *Pages) buildAcknowledgeForm(item *v1alpha1.WorkItem, state itemState, now time.Time) ui.Form {
	form := ui.Form{Title: "Acknowledge", Answer: actionAcknowledge}
	period := describeAcknowledgementPeriod(p.acknowledgeFor)
	switch {
	case state.isAcknowledged:
		form.Effect = "Again, for the next " + period
	case isDueToday(item, now):
		form.Effect = "You are on it. Pauses notifications for " + period
	case state.phase == v1alpha1.PhaseOverdue:
		form.Effect = "You are on it. Pauses escalation for " + period
	default:
		form.Effect = "You are on it. Pauses reminders for " + period
	}
	return form
}

func describeAcknowledgementPeriod(period time.Duration) string {
	if period == 24*time.Hour {
		return "24 hours" // "1 day" could mean until midnight.
	}
	return datetime.DescribePeriod(period)
}

func buildSnoozeForm(item *v1alpha1.WorkItem, who actor, now time.Time) ui.Form {
	form := ui.Form{
		Title: "Snooze", Effect: "Pauses notifications, and keeps the due date", Answer: actionSnooze,
		Input: &ui.Input{Type: "date", Name: fieldUntil, Label: "Snooze until"},
	}
	form.Snoozes, form.LateSnoozes = listSnoozes(item, who, now)
	if hasOwnZone(item) {
		zone := deadline.DayZone(item, time.Local)
		form.Hints = append(form.Hints, ui.Sentence{Before: "Ends at 09:00 on that day, in the time zone " + zone.String() + "."})
	}
	shortest := action.Snooze{Until: apiutil.Timestamp(now.Add(time.Minute))}
	if who.try(item, shortest, now).Refusal == action.NoEffect {
		next := findNextNotificationTime(item, now)
		form.Hints = append(form.Hints, ui.Sentence{Before: "No notification is due before", At: next, After: "."})
	}
	return form
}

func listUndoForms(item *v1alpha1.WorkItem, who actor, now time.Time) []ui.Form {
	var forms []ui.Form
	var renewalHint string
	if who.isUser() && action.FindUndoableRenewal(item, now) == v1alpha1.UndoneRenewal {
		renewalHint = ". The renewal can be undone after that"
	}
	if findScope(item, who, now).canSubmit(actionRelease) && canRelease(item, who, now) {
		forms = append(forms, ui.Form{Title: "Release", Effect: "Ends the acknowledgement now" + renewalHint, Answer: actionRelease})
	}
	if canUndoSnooze(item, who, now) {
		return append(forms, ui.Form{Title: "Undo snooze", Effect: "Ends the snooze now" + renewalHint, Answer: actionUndo})
	}
	if !who.isUser() {
		return forms
	}
	undoable := action.FindUndoable(item, now)
	if undoable == v1alpha1.UndoneCompletion {
		return append(forms, ui.Form{Title: "Undo completion", Effect: "Keeps the current due date", Answer: actionUndo})
	}
	if undoable == v1alpha1.UndoneRenewal {
		return append(forms, ui.Form{Title: "Undo renewal", Effect: "Returns to the previous due date, as it was", Answer: actionUndo})
	}
	return forms
}

// restoreInput opens the form that the user submitted, with the values that the user entered.
func (a submission) restoreInput(actions *ui.Actions) {
	actions.Name = a.fields.Get(fieldName)
	actions.Note = a.fields.Get(fieldNote)
	submitted := slices.IndexFunc(actions.Forms, a.isFromForm)
	if submitted < 0 {
		return // The item has changed, and no longer has this action.
	}
	for i := range actions.Forms {
		actions.Forms[i].IsOpen = i == submitted
	}
	if input := actions.Forms[submitted].Input; input != nil {
		input.Value = a.fields.Get(input.Name)
		input.IsUnsaved = true
		// With a default, the page's script would overwrite the value.
		input.Default = ""
		input.OffsetTime = ""
	}
}

// isFromForm reports whether form is the one that the user submitted.
func (a submission) isFromForm(form ui.Form) bool {
	if a.isSnooze() {
		return form.Answer == actionSnooze
	}
	if a.kind == actionComplete {
		isCompletion := form.Answer == actionComplete || form.Answer == answerFinish
		hasDateField := form.Input != nil
		return isCompletion && hasDateField == a.hasNextDate()
	}
	return form.Answer == a.kind
}
