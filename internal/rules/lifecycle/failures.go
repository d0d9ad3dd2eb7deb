// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// listUnattended returns the notifications whose failure is the item's problem, oldest first: those of the current deadline to
// its current providers, unless a user has acknowledged or finished it. Resolves have the IncidentUnresolved condition.
func listUnattended(item *v1alpha1.WorkItem) []*v1alpha1.Intent {
	st := &item.Status
	if len(st.Notifications) == 0 || !deadline.Of(item).IsActive() || intent.IsAcknowledged(item) {
		return nil
	}
	providers := ProviderNames(item)
	var unattended []*v1alpha1.Intent
	for i := range st.Notifications {
		in := &st.Notifications[i]
		if intent.IsResolve(in) || !slices.Contains(providers, in.ProviderName) {
			continue
		}
		if intent.HasDeadlineEnded(item, st.Deadline, in) {
			continue
		}
		if in.Deadline != st.Deadline && !intent.Applies(item, in) {
			continue // It was stored without a number, for an earlier deadline.
		}
		unattended = append(unattended, in)
	}
	return unattended
}

// listFailed returns the dead-lettered and held notifications that nothing has made up for, newest first.
func listFailed(item *v1alpha1.WorkItem) []*v1alpha1.Intent {
	var failed []*v1alpha1.Intent
	unattended := listUnattended(item)
	for i, in := range slices.Backward(unattended) {
		if intent.HasFailed(in) && !isFailureOutdated(item, in, unattended[i+1:]) {
			failed = append(failed, in)
		}
	}
	return failed
}

// listFailures returns a problem for each result of listFailed.
func listFailures(item *v1alpha1.WorkItem) []Problem {
	var problems []Problem
	for _, in := range listFailed(item) {
		problem := describeFailure(item, in)
		if in.Problem == v1alpha1.IntentOutboxDeleted {
			problem.Message = describeDeletedOutbox(in)
		}
		problems = append(problems, problem)
	}
	return problems
}

// FindReplayable returns the notifications that the Degraded condition may advise to replay. As for FindUnverified, the caller
// sets Facts.AbsentOutboxes if they have no outbox, which changes the advice.
func FindReplayable(item *v1alpha1.WorkItem) []*v1alpha1.Intent {
	return slices.DeleteFunc(listFailed(item), func(in *v1alpha1.Intent) bool { return in.Problem == v1alpha1.IntentOutboxDeleted })
}

// markDeletedOutbox records that a failed notification has no outbox. That is final, even if a replica's cache still has it.
func markDeletedOutbox(in *v1alpha1.Intent, isOutboxAbsent bool) {
	isDeleted := isOutboxAbsent || in.Problem == v1alpha1.IntentOutboxDeleted
	markProblem(in, v1alpha1.IntentOutboxDeleted, intent.HasFailed(in) && isDeleted)
}

// markUnknownTicket records that the remedy of a held notification starts with closing its ticket.
func markUnknownTicket(f Facts, in *v1alpha1.Intent) {
	markProblem(in, v1alpha1.IntentTicketUnknown, in.Problem != v1alpha1.IntentOutboxDeleted && isHeldCreation(f, in))
}

// markProblem sets or clears one problem of an intent, which can have only one.
func markProblem(in *v1alpha1.Intent, problem v1alpha1.IntentProblem, isPresent bool) {
	if isPresent {
		in.Problem = problem
	} else if in.Problem == problem {
		in.Problem = ""
	}
}

func describeDeletedOutbox(in *v1alpha1.Intent) string {
	message := conditions.OutboxDeleted.With(in.ProviderName, string(in.Transition), in.Reason, in.OutboxName)
	return message + conditions.EndsWithDelivery
}

// isFailureOutdated reports whether the provider of a failed notification has a later result, or a user's decision.
func isFailureOutdated(item *v1alpha1.WorkItem, failed *v1alpha1.Intent, later []*v1alpha1.Intent) bool {
	isTrigger := !intent.IsFollowUp(failed.Transition)
	// The history also has a repeat that was pruned, and the replay of an earlier notification. It has no follow-ups.
	if last := history.LastDelivery(item, failed); isTrigger && last != nil && last.Result == v1alpha1.NotificationSent {
		return true
	}
	return slices.ContainsFunc(later, func(in *v1alpha1.Intent) bool {
		if in.ProviderName != failed.ProviderName || intent.IsPending(in.Phase) {
			return false
		}
		if isTrigger && intent.IsFollowUp(in.Transition) {
			return false // A follow-up may be only a silent edit of an earlier message.
		}
		return in.Phase != v1alpha1.NotificationSuperseded || in.Reason == v1alpha1.ReasonAbandoned
	})
}

func describeFailure(item *v1alpha1.WorkItem, in *v1alpha1.Intent) Problem {
	transition := string(in.Transition)
	describe := outboxCommand("describe", item, in)
	isOutdated := !intent.IsFollowUp(in.Transition) && !intent.IsStillTrue(item, in)
	remedy := decisionCommand(item, in, v1alpha1.DecisionReplay)
	if isOutdated {
		remedy = decisionCommand(item, in, v1alpha1.DecisionAbandon)
	}
	if in.Problem == v1alpha1.IntentTicketUnknown {
		return Problem{Reason: v1alpha1.ReasonHeld, Provider: in.ProviderName, Message: describeUnknownTicket(in, nil, remedy)}
	}
	problem := Problem{Provider: in.ProviderName}
	switch {
	case in.Phase == v1alpha1.NotificationHeld:
		problem.Reason = v1alpha1.ReasonHeld
		problem.Message = conditions.NotificationHeld.With(in.ProviderName, transition, in.Reason, describe, remedy)
	case outcome.IsTicketLost(in.Reason):
		problem.Reason = outcome.ReasonTicketNotFound
		problem.Message = conditions.TicketNotFound.With(in.ProviderName, transition, remedy)
	default:
		problem.Reason = v1alpha1.ReasonDeadLettered
		problem.Message = conditions.NotificationFailed.With(in.ProviderName, transition, in.Reason, describe, remedy)
	}
	if isOutdated {
		problem.Message = conditions.FailedAndOutdated.With(in.ProviderName, transition, in.Reason, describe, remedy)
	}
	problem.Message += conditions.EndsWithDelivery
	return problem
}

// outboxCommand returns a command that works without the plugin.
func outboxCommand(verb string, item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	return "kubectl -n " + item.Namespace + " " + verb + " notificationoutbox " + in.OutboxName
}

// decisionCommand returns a shell command. The admission policy denies a decision that does not name its author.
func decisionCommand(item *v1alpha1.WorkItem, in *v1alpha1.Intent, action v1alpha1.DecisionAction) string {
	decision := v1alpha1.AnnotationDecision + "=" + string(action)
	reason := v1alpha1.AnnotationDecisionReason + "=checked"
	author := v1alpha1.AnnotationDecisionBy + `="$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')"`
	return outboxCommand("annotate", item, in) + " --overwrite " + decision + " " + reason + " " + author
}
