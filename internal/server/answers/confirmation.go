// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildConfirmation returns the page that asks the user to confirm a snooze, a renewal or a completion. The page explains
// which notifications the action would silence, and has a form that submits the action again. The caller adds the form's
// seal.
func (a action) buildConfirmation(item *v1alpha1.WorkItem) ui.Confirmation {
	page := ui.Confirmation{
		Title:  item.Spec.Title,
		Action: a.kind,
		Name:   a.rawName,
		Note:   a.rawNote,
		Zone:   a.zone.String(),
	}
	// Only an item with a due time needs a confirmation. The page gets its times in the server's time zone, and its script
	// converts them to the browser's.
	due := item.CurrentDueTime().Local()
	snoozeEnd, isSnooze := a.findSnoozeEnd(item)
	switch {
	case isSnooze:
		page.Label = "snooze"
		page.Problem = ui.Sentence{Before: "This snooze passes the due time,", At: due, After: "."}
		page.Consequence = ui.Sentence{Before: "No notification is sent until", At: snoozeEnd.Local(), After: ". These are postponed:"}
		page.Postponed = listSteps(item, a.receivedAt)

	case a.hasNextDate(): // A completion with a next due date is a renewal.
		nextDue, _ := a.findNextDueTime(item) // checkCompletion has already rejected an invalid date.
		page.Label = "renew"
		page.Problem = describeRenewalProblem(item, a.receivedAt)
		page.Consequence = ui.Sentence{Before: "If you renew the item, it is next due on", At: nextDue.Local(), After: "."}
		page.NextDate = *a.nextDate

	case item.Spec.Renewal != nil:
		page.Label = "mark as done"
		page.Problem = ui.Sentence{Before: "This work item is renewed regularly, but you entered no next due date."}
		page.Consequence = ui.Sentence{
			Before: "If you mark it as done without one, no more reminders or notifications are ever sent for it.",
		}

	default:
		page.Label = "mark as done"
		page.Problem = ui.Sentence{Before: "This work item is not due until", At: due, After: "."}
		page.Consequence = ui.Sentence{
			Before: "If you mark it as done now, no more reminders or notifications are sent for this due time.",
		}
	}
	return page
}

// describeRenewalProblem tells the user why a renewal needs a confirmation. isLikelyMistake has found one of two problems:
// the item was just renewed, or the next due date is very far away.
func describeRenewalProblem(item *v1alpha1.WorkItem, now time.Time) ui.Sentence {
	if lifecycle.WasJustRenewed(item, now) {
		due := item.CurrentDueTime().Local()
		return ui.Sentence{Before: "This work item was already renewed, and is not due until", At: due, After: "."}
	}
	return ui.Sentence{Before: fmt.Sprintf("The next due date is more than %d years away.", maxUnconfirmedYears)}
}
