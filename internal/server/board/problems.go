// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// usualDeliveryTime is how long a notification can be pending before the page mentions it.
const usualDeliveryTime = time.Minute

// problemWording is a problem in the words of the board: a label for the row, and a text for the item's page.
type problemWording struct{ label, text string }

// describeProblem puts a problem into words. It returns false for one that the board shows as a warning, without a label.
func describeProblem(item *v1alpha1.WorkItem, problem lifecycle.Problem) (problemWording, bool) {
	subject := "A notification to " + problem.Provider
	var w problemWording
	switch problem.Reason {
	case v1alpha1.ConditionDueTimeDropped:
		return w, false // The answer page has this warning, so it needs no text.
	case v1alpha1.ReasonNotRenewed, v1alpha1.ReasonCompletionOutdated, v1alpha1.ReasonDueTimeCompleted:
		w.text = describeWarning(item)
		return w, false
	case v1alpha1.ConditionMisleading:
		w.text = apiutil.Capitalize(problem.Message)
		return w, false
	case v1alpha1.ReasonProviderNotFound:
		w.label = "Notification channel missing"
		w.text = "A notification channel of this deadline does not exist, so its messages are not sent. Ask your administrator to correct it."
	case v1alpha1.ReasonClassNotFound:
		w.label = "Standard settings missing"
		w.text = "Standard settings for this deadline are missing or invalid, so it keeps those that it had. Tell your administrator."
		if len(intent.NamedProviders(item)) == 0 {
			w.text = "Standard settings for this deadline are missing or invalid, and no one is notified of it. Tell your administrator."
		}
	case v1alpha1.ReasonNobodyToNotify:
		w.label = "No one is notified"
		w.text = "No one is notified of this deadline, even if it is missed. Ask your administrator to set up its notifications."
	case v1alpha1.ReasonDeadLettered:
		w.label = "Notification failed"
		w.text = subject + " could not be delivered. Ask your administrator to send it again."
	case outcome.ReasonTicketNotFound:
		w.label = "Ticket missing"
		w.text = subject + " could not be delivered, because its ticket was deleted or moved. Tell your administrator."
	case v1alpha1.ReasonHeld:
		w.label = "Notification unconfirmed"
		w.text = subject + " may not have arrived. Ask your administrator to check it."
	case v1alpha1.ReasonAssigneeNotReached:
		w.label = "Owner not reached"
		w.text = subject + " did not reach the owner, " + item.Spec.Assignee + ". Check the spelling, or assign another owner."
	case v1alpha1.ReasonNamespaceNotReached:
		w.label = "Team not reached"
		w.text = subject + " did not reach the team's channel or mailbox, and went to the default one. Ask your administrator to correct it."
	case v1alpha1.ReasonNotDelivered:
		w.label = "Notification not delivered"
		w.text = "A notification is due but has not been delivered. Ask your administrator to check its channel."
	case v1alpha1.ReasonMovedWhileFinished:
		w.label = "New date will not notify"
		w.text = "The due date changed after this deadline was finished, so no one is notified of it. Reopen it if the work is due again."
	case v1alpha1.ReasonMovedWhileSnoozed:
		w.label = "Snooze hides a new date"
		w.text = "The due date changed after this deadline was snoozed. End the snooze, or snooze it again."
	case v1alpha1.ReasonTimeZoneMismatch:
		w.label = "Time zones differ"
		w.text = "A reminder or the next renewal of this deadline falls on the wrong day. Ask your administrator to correct it."
	case v1alpha1.ReasonTimeZoneUnknown:
		w.label = "Time zone unknown"
		w.text = "The time zone of this deadline is unknown, so its day may be wrong. It still notifies. Ask your administrator to correct it."
	case v1alpha1.ConditionIncidentUnresolved:
		w.label = "Incident not closed"
		w.text = "The incident or ticket of this deadline could not be closed. Ask your administrator to close it."
	case v1alpha1.ConditionDeletionResolveMissing:
		w.label = "Incident may stay open"
		w.text = "Deleting this deadline would leave its incident open. Complete or cancel it first."
	default:
		w.label = "Notification blocked"
		w.text = "A notification is blocked. Ask your administrator to unblock it."
	}
	return w, true
}

// listProblems returns what keeps an item's notifications from their recipients.
func listProblems(item *v1alpha1.WorkItem, now time.Time) []ui.Problem {
	var problems []ui.Problem
	for _, problem := range lifecycle.ListProblems(item, now) {
		if wording, ok := describeProblem(item, problem); ok {
			problems = append(problems, ui.Problem{Text: wording.text, Cause: problem.Message})
		}
	}
	if onlyReminds(item) {
		problems = append(problems, ui.Problem{Text: "No one is notified if this deadline is missed.", Cause: "spec.notify is not set"})
	}
	return problems
}

// onlyReminds reports whether an open deadline has providers only in its reminders, without an empty spec.notify that confirms this.
func onlyReminds(item *v1alpha1.WorkItem) bool {
	if d := deadline.Of(item); !d.IsActive() || d.Due == nil {
		return false
	}
	settings := item.Settings()
	if item.Spec.Notify != nil || len(settings.Notify) > 0 || len(settings.Escalations) > 0 {
		return false
	}
	return len(intent.NamedProviders(item)) > 0
}

// listDelayedProviders returns the providers whose notifications have been pending for longer than usual. Without the outboxes,
// the team board cannot distinguish quiet hours from a block or a retry.
func listDelayedProviders(item *v1alpha1.WorkItem, now time.Time) []string {
	providers := map[string]bool{}
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if !intent.IsPending(in.Phase) || now.Sub(apiutil.TimeOf(in.TransitionTime)) < usualDeliveryTime {
			continue
		}
		if intent.Evaluate(intent.NewFacts(item, now), in).Action == intent.Wait {
			continue // A snooze delays this reminder.
		}
		providers[in.ProviderName] = true
	}
	return slices.Sorted(maps.Keys(providers))
}

// listWarnings returns the warnings about an item that the answer page does not have.
func listWarnings(item *v1alpha1.WorkItem, now time.Time) []ui.Sentence {
	var warnings []ui.Sentence
	hasOtherProblem := false
	for _, problem := range lifecycle.ListProblems(item, now) {
		wording, isProblem := describeProblem(item, problem)
		if isProblem {
			hasOtherProblem = true
		} else if wording.text != "" {
			warnings = append(warnings, ui.Sentence{Before: wording.text})
		}
	}
	if hasOtherProblem {
		return warnings // The rest are guesses, which could contradict the known cause.
	}
	for _, provider := range listDelayedProviders(item, now) {
		warnings = append(warnings, ui.Sentence{
			Before: "A notification to " + provider + " has not been delivered yet. That is normal during its quiet hours. " +
				"Otherwise, tell your administrator.",
		})
	}
	if mailboxes := listMailboxesInsteadOfOwner(item, now); len(mailboxes) > 0 {
		warnings = append(warnings, ui.Sentence{
			Before: "Email about this deadline went to " + strings.Join(mailboxes, ", ") + ". If that does not reach its owner, " +
				item.Spec.Assignee + ", check the spelling, or ask your administrator to add the owner's address.",
		})
	}
	return warnings
}
