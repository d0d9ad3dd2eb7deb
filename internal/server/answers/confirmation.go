// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildConfirmation returns the page that asks the user to confirm a snooze, a renewal or a completion. The page lists the
// warnings and the consequence, and has a form that submits the action again. The caller adds the form's seal.
func (a submission) buildConfirmation(item *v1alpha1.WorkItem, applied action.Result) ui.Confirmation {
	page := ui.Confirmation{
		Title:  item.Spec.Title,
		Action: a.kind,
		Name:   a.rawName,
		Note:   a.rawNote,
		Zone:   a.zone.String(),
	}
	for _, warning := range applied.Warnings {
		page.Problems = append(page.Problems, describeWarning(warning, applied.OldDue)...)
	}
	// The page gets its times in the server's time zone, and its script converts them to the browser's.
	snoozeEnd, isSnooze := a.findSnoozeEnd(item)
	switch {
	case isSnooze:
		page.Label = "snooze"
		page.Consequence = ui.Sentence{Before: "No notification is sent until", At: snoozeEnd.Local(), After: ". These are postponed:"}
		page.Postponed = listSteps(item, a.receivedAt)

	case applied.NewDue != nil:
		page.Label = "renew"
		page.Consequence = ui.Sentence{Before: "If you renew the item, it is next due on", At: applied.NewDue.Local(), After: "."}
		// The form always has this field, and an empty one would end the item.
		page.NextDate = apiutil.FormatTimestamp(applied.NewDue)
		if a.hasMisplacedDefault(item) {
			page.Problems = append(page.Problems, ui.Sentence{Before: "In your time zone, the renewal interval ends on another day."})
		} else if a.hasNextDate() {
			page.NextDate = *a.nextDate
		}

	case applied.HasWarning(action.EndsRenewals):
		page.Label = "mark as done"
		page.Consequence = ui.Sentence{
			Before: "If you mark it as done without one, no more reminders or notifications are ever sent for it.",
		}

	default:
		page.Label = "mark as done"
		page.Consequence = ui.Sentence{
			Before: "If you mark it as done now, no more reminders or notifications are sent for this due time.",
		}
	}
	return page
}
