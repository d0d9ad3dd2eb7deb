// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// Problem is why an item needs attention.
type Problem struct {
	// Reason is a reason of the Degraded condition.
	Reason string
	// Message gives the cause and a remedy. It does not change with time or with further attempts.
	Message string
	// Provider is set if a notification to it has failed.
	Provider string
	// stalledOutbox is the outbox name of the notification that NotDelivered reports.
	stalledOutbox string
}

// blockReasons are the results of listBlocks, which needs the item's providers and outboxes.
var blockReasons = []string{
	v1alpha1.ReasonClaimRefused, v1alpha1.ReasonFormatMismatch, v1alpha1.ReasonSecretNotFound, v1alpha1.ReasonSecretInvalid,
	v1alpha1.ReasonSecretForbidden, v1alpha1.ReasonSpecInvalid, v1alpha1.ReasonExpressionInvalid, v1alpha1.ReasonQuietHoursInvalid,
}

// observedReasons are the problems that only the Degraded condition may show.
var observedReasons = slices.Concat(
	blockReasons,
	[]string{v1alpha1.ReasonOutboxRefused, v1alpha1.ConditionIncidentUnresolved, v1alpha1.ReasonNotDelivered},
	[]string{v1alpha1.ReasonClassNotFound, v1alpha1.ReasonNobodyToNotify},
)

// problemReasons ranks all problems, worst first. A block precedes a failure, because it would also stop a replay.
// NotDelivered has no alert of its own, so it follows every problem that has one, and precedes those that stop no notification.
var problemReasons = slices.Concat(
	[]string{v1alpha1.ReasonOutboxNameTaken, v1alpha1.ReasonOutboxRefused, v1alpha1.ReasonProviderNotFound},
	blockReasons,
	[]string{
		v1alpha1.ReasonDeadLettered, outcome.ReasonTicketNotFound, v1alpha1.ReasonHeld,
		v1alpha1.ReasonMovedWhileFinished, v1alpha1.ReasonMovedWhileSnoozed, v1alpha1.ReasonAssigneeNotReached, v1alpha1.ReasonNamespaceNotReached,
		v1alpha1.ConditionIncidentUnresolved, v1alpha1.ConditionDeletionResolveMissing, v1alpha1.ConditionDueTimeDropped,
		v1alpha1.ReasonClassNotFound, v1alpha1.ReasonNobodyToNotify, v1alpha1.ReasonNotDelivered,
		v1alpha1.ReasonNotRenewed, v1alpha1.ReasonCompletionOutdated, v1alpha1.ReasonDueTimeCompleted, v1alpha1.ConditionMisleading,
		v1alpha1.ReasonTimeZoneUnknown, v1alpha1.ReasonTimeZoneMismatch,
	},
)

// ListProblems returns an item's problems, worst first. It needs only the item, and reflects edits that the controller has not
// seen yet. What only the controller can observe, such as a missing Secret, comes from the Degraded condition.
func ListProblems(item *v1alpha1.WorkItem, now time.Time) []Problem {
	var observed []Problem
	c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
	if c != nil && slices.Contains(observedReasons, c.Reason) {
		observed = append(observed, Problem{Reason: c.Reason, Message: c.Message})
	}
	return rankProblems(item, observed, now)
}

// rankProblems returns the problems that the item shows and those that were observed in other objects, worst first.
func rankProblems(item *v1alpha1.WorkItem, observed []Problem, now time.Time) []Problem {
	problems := slices.Concat(listConditionProblems(item), observed, listFailures(item), ListWarnings(item, now))
	slices.SortStableFunc(problems, func(a, b Problem) int {
		return slices.Index(problemReasons, a.Reason) - slices.Index(problemReasons, b.Reason)
	})
	return slices.CompactFunc(problems, func(a, b Problem) bool { return a.Reason == b.Reason && a.Provider == b.Provider })
}

// listConditionProblems returns the delivery problems that have a condition of their own.
func listConditionProblems(item *v1alpha1.WorkItem) []Problem {
	st := &item.Status
	var problems []Problem
	add := func(reason string, c *metav1.Condition) {
		problems = append(problems, Problem{Reason: reason, Message: c.Message})
	}
	if c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionProviderMissing); c != nil {
		add(v1alpha1.ReasonProviderNotFound, c)
	}
	if c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionReady); c != nil && c.Status == metav1.ConditionFalse {
		add(c.Reason, c)
	}
	if c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionIncidentUnresolved); c != nil {
		problems = append(problems, Problem{Reason: c.Type, Message: describeUnresolved(item, c)})
	}
	if c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDeletionResolveMissing); c != nil {
		add(c.Type, c)
	}
	return problems
}

// describeUnresolved returns the message of the IncidentUnresolved condition, with a replay that works without the plugin.
func describeUnresolved(item *v1alpha1.WorkItem, c *metav1.Condition) string {
	message := c.Message
	for _, in := range item.Status.Notifications {
		if intent.IsFailedResolve(&in) && string(in.Phase) == c.Reason {
			replay := decisionCommand(item, &in, v1alpha1.DecisionReplay)
			return message + conditions.ResolveWithoutPlugin.With(replay)
		}
	}
	return message
}

// setDegraded reports the worst problem of a status whose other conditions are already set.
func setDegraded(st *v1alpha1.WorkItemStatus, f Facts) {
	problem, isDegraded := findWorstProblem(st, f)
	degraded := absentCondition()
	if isDegraded {
		degraded = trueCondition(problem.Reason, problem.Message)
	}
	setCondition(st, f, v1alpha1.ConditionDegraded, degraded)
	for i := range st.Notifications {
		in := &st.Notifications[i]
		markProblem(in, v1alpha1.IntentStalled, in.OutboxName == problem.stalledOutbox)
	}
}

func findWorstProblem(st *v1alpha1.WorkItemStatus, f Facts) (worst Problem, isFound bool) {
	item := *f.Item
	item.Status = *st
	observed := slices.Concat(listBlocks(&item, f), listUnclosedTickets(&item, f), listUndelivered(&item, f), listClassProblems(&item, f))
	if f.StuckProvider != "" {
		observed = append(observed, Problem{Reason: v1alpha1.ReasonOutboxRefused, Message: conditions.OutboxCreateFails.With(f.StuckProvider)})
	}
	for _, problem := range rankProblems(&item, observed, problemTime(f)) {
		if problem.Reason == v1alpha1.ReasonProviderNotFound && len(f.ReportedMissing) == 0 {
			continue // The user may be about to create the provider.
		}
		return problem, true
	}
	return Problem{}, false
}
