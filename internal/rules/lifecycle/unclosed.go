// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// listUnclosedTickets returns a problem for each ticket whose closing has failed. It lasts only as long as the outbox, because
// a decision on the outbox is the only way to end it for a finished item.
func listUnclosedTickets(item *v1alpha1.WorkItem, f Facts) []Problem {
	var problems []Problem
	for _, t := range listTickets(f, item.Status.Notifications) {
		if t.findState(f) != ticketClosed {
			continue
		}
		closing := t.findLastUpdate(f)
		if !findCapabilities(f, closing).HasTickets || !isReplayableFollowUp(f, closing) {
			continue
		}
		describe := outboxCommand("describe", item, closing)
		replay := decisionCommand(item, closing, v1alpha1.DecisionReplay)
		message := conditions.TicketNotClosed.With(closing.ProviderName, closing.Reason, describe, replay)
		problems = append(problems, Problem{Reason: v1alpha1.ConditionIncidentUnresolved, Message: message})
	}
	return problems
}

// listOrphanedTickets returns a problem for each open ticket whose deadline has ended, and which no provider can close.
func listOrphanedTickets(item *v1alpha1.WorkItem, f Facts) []Problem {
	st := &item.Status
	var problems []Problem
	for _, t := range listTickets(f, st.Notifications) {
		hasEnded := t[0].Deadline != st.Deadline || isFinished(st.Phase)
		if !hasEnded || !t.isOrphaned(f, st.Notifications) {
			continue
		}
		if _, hasKeeper := t.findKeeper(f, st.Notifications); hasKeeper {
			continue
		}
		id, _, _ := outcome.ParseTicketReceipt(t.findReceipt().Receipt)
		abandon := AbandonCommand(item.Namespace, t.findOrphanClosing(f).Identity.Name())
		message := conditions.TicketOrphaned.With(t.owner(), id, abandon)
		problems = append(problems, Problem{Reason: v1alpha1.ConditionIncidentUnresolved, Message: message})
	}
	return problems
}
