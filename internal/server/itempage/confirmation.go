// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildConfirmation returns the page that asks the user to confirm an action. The page lists the warnings and the consequence,
// and has a form that submits the action again. That form keeps the first page's seal, so a change of the item since that page is
// still detected.
func (a submission) buildConfirmation(item *v1alpha1.WorkItem, applied action.Result) ui.Confirmation {
	page := ui.Confirmation{Title: item.Spec.Title, Action: a.kind, Fields: map[string]string{"zone": a.zone.String()}}
	for _, name := range identifyingFields {
		if a.fields.Has(name) {
			page.Fields[name] = a.fields.Get(name)
		}
	}
	calendar := deadline.CalendarOf(item)
	for _, warning := range applied.Warnings {
		page.Problems = append(page.Problems, describeWarning(calendar, warning, applied.OldDue)...)
	}
	switch {
	case a.kind == actionAssign:
		page.Label = "hand over"
		page.Problems = append(page.Problems, ui.Sentence{Before: a.describeDoubtfulOwner()})
		page.Consequence = ui.Sentence{
			Before: "If no address is set up for the owner, messages go to the team's default recipients.",
		}
	case a.kind == actionCancel:
		page.Label = "cancel it"
		page.Consequence = ui.Sentence{Before: "If you cancel it, it is not renewed, and no more notifications are sent for it."}
	case a.kind == actionReschedule:
		page.Label = "change the date"
		if a.isMoveIntoThePast(item, applied) {
			page.Problems = append(page.Problems, ui.Sentence{Before: "This date has passed, so the deadline will be overdue at once."})
		}
		page.Consequence = ui.DueSentence(calendar, "If you change the date, the deadline is due on", applied.NewDue.Time, ".")
	case a.isSnooze():
		snoozeEnd, _ := a.findSnoozeEnd(item, a.receivedAt) // An invalid date is rejected before a confirmation.
		page.Label = "snooze"
		page.Consequence = ui.Sentence{Before: "No notification is sent until", At: snoozeEnd, After: a.describeInOwnZone(item, snoozeEnd) + "."}
		page.Postponed = listSteps(item, a.receivedAt)
		if len(page.Postponed) > 0 {
			page.Consequence.After += " These are postponed:"
		}

	case applied.NewDue != nil:
		page.Label = "renew"
		page.Consequence = ui.DueSentence(calendar, "If you renew the deadline, it is next due on", applied.NewDue.Time, ".")
		// The user confirms this date, even if the default changes in the meantime.
		page.Fields[fieldNext] = apiutil.FormatTimestamp(applied.NewDue)
		if a.hasMisplacedDefault(item) {
			page.Problems = append(page.Problems, ui.Sentence{Before: "In your time zone, the renewal interval ends on another day."})
		} else if a.hasNextDate() {
			page.Fields[fieldNext] = a.fields.Get(fieldNext)
		}

	case applied.HasWarning(action.EndsRenewals):
		page.Label = "mark as done"
		page.Consequence = ui.Sentence{
			Before: "If you mark it as done, no more reminders or notifications are ever sent for it. To continue them, use “Renew”.",
		}

	default:
		page.Label = "mark as done"
		page.Consequence = ui.Sentence{
			Before: "If you mark it as done now, no more reminders or notifications are sent for this due date.",
		}
	}
	return page
}
