// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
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
func listProblems(item *v1alpha1.WorkItem) []ui.Problem {
	var problems []ui.Problem
	for _, condition := range item.Status.Conditions {
		if text := problemConditions[condition.Type]; text != "" && condition.Status == metav1.ConditionTrue {
			problems = append(problems, ui.Problem{Text: text, Cause: condition.Message})
		}
	}
	command := "kubectl workitem explain " + item.Name + " -n " + item.Namespace
	for i := range item.Status.Notifications {
		problem := ui.Problem{Text: describeFailure(&item.Status.Notifications[i]), Cause: command}
		if problem.Text != "" && !slices.Contains(problems, problem) {
			problems = append(problems, problem)
		}
	}
	hasTargets := len(item.Spec.Notify) > 0 || len(item.Spec.Escalations) > 0
	if d := deadline.Of(item); d.IsActive() && d.Due != nil && !hasTargets {
		problems = append(problems, ui.Problem{Text: "No one is notified if this deadline is missed.", Cause: "spec.notify is empty"})
	}
	return problems
}

// describeFailure returns why a notification needs manual action, or "" if it does not.
func describeFailure(in *v1alpha1.Intent) string {
	subject := "A notification to " + in.ProviderName
	if in.Phase == v1alpha1.NotificationDeadLettered {
		return subject + " could not be delivered. Ask your administrator to send it again."
	}
	if in.Phase == v1alpha1.NotificationHeld {
		return subject + " may not have arrived. Ask your administrator to check it."
	}
	return ""
}

// listDelayedProviders returns the providers whose notifications have been pending for longer than usual. Without the outboxes,
// the team board cannot distinguish quiet hours from a block or a retry.
func listDelayedProviders(item *v1alpha1.WorkItem, now time.Time) []string {
	if meta.IsStatusConditionFalse(item.Status.Conditions, v1alpha1.ConditionReady) {
		return nil // Another condition names the cause.
	}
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
	d := deadline.Of(item)
	if d.Warning != deadline.NoWarning && d.Warning != deadline.DueTimeDropped {
		warnings = append(warnings, ui.Sentence{Before: describeWarning(d)})
	}
	misleading := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionMisleading)
	if misleading != nil && misleading.Reason == v1alpha1.ConditionMisleading { // The other reasons repeat d.Warning.
		warnings = append(warnings, ui.Sentence{Before: apiutil.Capitalize(misleading.Message)})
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
