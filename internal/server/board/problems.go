// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"net/mail"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// usualDeliveryTime is how long a notification can be pending before the page mentions it.
const usualDeliveryTime = time.Minute

// problemConditions describes the conditions that mean that a message is not sent.
var problemConditions = map[string]string{
	v1alpha1.ConditionProviderMissing: "A notification channel of this deadline does not exist, so its messages are not sent. " +
		"Ask your administrator to correct it.",
	v1alpha1.ConditionStalled:            "A notification is blocked. Ask your administrator to unblock it.",
	v1alpha1.ConditionIncidentUnresolved: "The incident or ticket of this deadline could not be closed. Ask your administrator to close it.",
}

// listProblems returns what keeps an item's notifications from their recipients, as far as its status shows.
func listProblems(item *v1alpha1.WorkItem, now time.Time) []ui.Problem {
	var problems []ui.Problem
	for _, condition := range item.Status.Conditions {
		if text := problemConditions[condition.Type]; text != "" && condition.Status == metav1.ConditionTrue {
			problems = append(problems, ui.Problem{Text: text, Cause: condition.Message})
		}
	}
	command := "kubectl workitem explain " + item.Name + " -n " + item.Namespace
	for i := range item.Status.Notifications {
		problem := ui.Problem{Text: describeUndelivered(item, &item.Status.Notifications[i], now), Cause: command}
		if problem.Text != "" && !slices.Contains(problems, problem) {
			problems = append(problems, problem)
		}
	}
	hasTargets := len(item.Spec.Notify) > 0 || len(item.Spec.Escalations) > 0
	if deadline.Of(item).IsActive() && !hasTargets {
		problems = append(problems, ui.Problem{Text: "No one is notified if this deadline is missed.", Cause: "spec.notify is empty"})
	}
	return problems
}

// describeUndelivered returns why a notification needs attention, or "" if it does not.
func describeUndelivered(item *v1alpha1.WorkItem, in *v1alpha1.Intent, now time.Time) string {
	subject := "A notification to " + in.ProviderName
	if in.Phase == v1alpha1.NotificationDeadLettered {
		return subject + " could not be delivered. Ask your administrator to send it again."
	}
	if in.Phase == v1alpha1.NotificationHeld {
		return subject + " may not have arrived. Ask your administrator to check it."
	}
	if !intent.IsPending(in.Phase) || now.Sub(apiutil.TimeOf(in.TransitionTime)) < usualDeliveryTime {
		return ""
	}
	if intent.Evaluate(intent.NewFacts(item, now), in).Action == intent.Wait {
		return "" // A snooze delays this reminder.
	}
	return subject + " has not been delivered yet. Unless quiet hours delay it, ask your administrator to check it."
}

// listWarnings returns the warnings about an item that the answer page does not have.
func listWarnings(item *v1alpha1.WorkItem, now time.Time) []ui.Sentence {
	var warnings []ui.Sentence
	d := deadline.Of(item)
	if d.Warning != deadline.NoWarning && d.Warning != deadline.DueTimeDropped {
		warnings = append(warnings, ui.Sentence{Before: describeWarning(d)})
	}
	misleading := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionMisleading)
	if misleading != nil && misleading.Reason == v1alpha1.ConditionMisleading { // The other reasons repeat d.Warning.
		warnings = append(warnings, ui.Sentence{Before: apiutil.Capitalize(misleading.Message)})
	}
	if mailboxes := listMailboxesInsteadOfOwner(item, now); len(mailboxes) > 0 {
		warnings = append(warnings, ui.Sentence{
			Before: "Email about this deadline went to " + strings.Join(mailboxes, ", ") + ". If that does not reach its owner, " +
				item.Spec.Assignee + ", check the spelling, or ask your administrator to add the owner's address.",
		})
	}
	return warnings
}

// listMailboxesInsteadOfOwner returns the email addresses that were notified since an active item got its owner. It returns nil
// if one of them looks like the owner's.
func listMailboxesInsteadOfOwner(item *v1alpha1.WorkItem, now time.Time) []string {
	if item.Spec.Assignee == "" || !deadline.Of(item).IsActive() {
		return nil
	}
	recorded := history.Of(item, now)
	var assignedAt time.Time
	for _, record := range recorded.Actions {
		if record.Type == v1alpha1.ActionAssigned {
			assignedAt = apiutil.TimeOf(record.RecordedTime)
		}
	}

	mailboxes := map[string]bool{}
	for _, sent := range recorded.Deliveries {
		if sent.Result != v1alpha1.NotificationSent || apiutil.TimeOf(sent.Time).Before(assignedAt) {
			continue
		}
		addresses, _ := mail.ParseAddressList(string(sent.Recipient)) // A chat channel has no addresses.
		for _, address := range addresses {
			if isLikelyAddressOf(item.Spec.Assignee, address.Address) {
				return nil
			}
			if sent.Transition != v1alpha1.TransitionEscalated { // An escalation is meant for others.
				mailboxes[address.Address] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(mailboxes))
}

// isLikelyAddressOf reports whether an address is the owner, or has part of the owner's name, as c.rossi@example.com has for
// "Carla Rossi". Only the provider knows for certain.
func isLikelyAddressOf(owner, address string) bool {
	if apiutil.IsSameAssignee(owner, address) {
		return true
	}
	mailbox, _, _ := strings.Cut(strings.ToLower(address), "@")
	return slices.ContainsFunc(strings.Fields(strings.ToLower(owner)), func(word string) bool { return strings.Contains(mailbox, word) })
}
