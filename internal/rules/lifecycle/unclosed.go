// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// A ticket that the operator leaves open is reported from the end of its deadline until it is closed, or until a user abandons an
// outbox that would close it. The item reports it while it exists, and the ticket's deletion resolve does so afterwards.

// listUnclosedTickets returns a problem for each ticket that may stay open although its deadline has ended.
func listUnclosedTickets(item *v1alpha1.WorkItem, f Facts) []Problem {
	f.Item = item
	st := &item.Status
	var problems []Problem
	for _, t := range listTickets(f, st.Notifications) {
		var messages []string
		if closing := t.findFailedClosing(f); closing != nil && isReplayableFollowUp(f, closing) && findCapabilities(f, closing).HasTickets {
			messages = append(messages, t.describeFailedClosing(item, closing))
		}
		if hasEnded := t[0].Deadline != st.Deadline || isFinished(st.Phase); hasEnded {
			if held := t.findHeldCreation(f); held != nil {
				var request *v1alpha1.UnconfirmedRequest
				if ob := f.Outboxes[held.OutboxName]; ob != nil {
					request = outbox.FindUnconfirmedRequest(nil, ob)
				}
				messages = append(messages, describeUnknownTicket(held, request, outbox.AbandonCommand(item.Namespace, held.OutboxName)))
			}
			for _, open := range t.listUnclosed(f, st.Notifications) {
				messages = append(messages, open.describe(item.Namespace, t.owner()))
			}
		}
		for _, message := range messages {
			problems = append(problems, Problem{Reason: v1alpha1.ConditionIncidentUnresolved, Message: message})
		}
	}
	return problems
}

func (t ticket) describeFailedClosing(item *v1alpha1.WorkItem, closing *v1alpha1.Intent) string {
	if t.findReceipt() == nil {
		return describeUnknownTicket(closing, nil, outbox.AbandonCommand(item.Namespace, closing.OutboxName)) // A replay would fail again.
	}
	describe := outboxCommand("describe", item, closing)
	replay := decisionCommand(item, closing, v1alpha1.DecisionReplay)
	return conditions.TicketNotClosed.With(closing.ProviderName, closing.Reason, describe, replay)
}

// findHeldCreation returns the held creation that the item reports next, or nil. It prefers one that has an outbox to abandon.
func (t ticket) findHeldCreation(f Facts) *v1alpha1.Intent {
	var found *v1alpha1.Intent
	for _, in := range t {
		if !isHeldCreation(f, in) {
			continue
		}
		if f.Outboxes[in.OutboxName] != nil {
			return in
		}
		found = in
	}
	return found
}

// isHeldCreation reports whether a notification is held because it may have opened a ticket that is to be closed.
func isHeldCreation(f Facts, in *v1alpha1.Intent) bool {
	if in.Phase != v1alpha1.NotificationHeld || intent.IsFollowUp(in.Transition) || in.Receipt != "" {
		return false
	}
	return findCapabilities(f, in).HasTickets && wantsClosing(f, in)
}

func describeUnknownTicket(in *v1alpha1.Intent, request *v1alpha1.UnconfirmedRequest, command string) string {
	return conditions.TicketIDUnknown.With(in.ProviderName, outbox.DescribeUnconfirmed(request), command)
}

// unclosedTicket is a ticket that may be open, and that no notification is going to close.
type unclosedTicket struct {
	// record is the last intent that has written the ticket, or that shows that it may exist.
	record  *v1alpha1.Intent
	closing TicketClosing
	cause   conditions.Template
}

func (open unclosedTicket) describe(namespace, owner string) string {
	abandon := outbox.AbandonCommand(namespace, open.closing.Identity.Name())
	if !intent.IsUnconfirmedTicketKey(open.closing.Key) {
		id, _, _ := outcome.ParseTicketReceipt(open.record.Receipt)
		return open.cause.With(owner, id, abandon)
	}
	request := open.record.UnconfirmedRequest
	message := open.cause.With(owner, outbox.DescribeUnconfirmed(request), abandon)
	if request == nil {
		return message // Nothing shows that the provider had an outage.
	}
	return message + conditions.ClearAllUnconfirmed.With(outbox.AbandonUnconfirmedCommand(namespace, open.record.ProviderName))
}

// listUnclosed returns the unclosed tickets of a deadline and owner, except those that a user has abandoned.
func (t ticket) listUnclosed(f Facts, intents []v1alpha1.Intent) []unclosedTicket {
	var unclosed []unclosedTicket
	closing, isWanted := t.findClosing(f, intents)
	if isWanted && t.hasFailedToClose(f, intents) {
		unclosed = append(unclosed, unclosedTicket{record: t.findReceipt(), closing: closing, cause: conditions.TicketClosingExpired})
	}
	if _, hasKeeper := t.findKeeper(f, intents); !hasKeeper && t.isOrphaned(f, intents) {
		unclosed = append(unclosed, unclosedTicket{record: t.findReceipt(), closing: closing, cause: conditions.TicketOrphaned})
	}
	unclosed = append(unclosed, t.listStrays(f)...)
	return slices.DeleteFunc(unclosed, func(open unclosedTicket) bool { return f.AbandonedTickets[open.closing.Key] })
}

// listStrays returns the tickets of a deadline and owner that get no further update, because a later one has replaced them, or
// because their ID is not known.
func (t ticket) listStrays(f Facts) []unclosedTicket {
	var strays []unclosedTicket
	add := func(record *v1alpha1.Intent, key string, cause conditions.Template) {
		if wantsClosing(f, record) {
			closing := TicketClosing{Key: key, Identity: intent.TicketDeletionIdentity(f.Item.Name, key, record.ProviderName)}
			strays = append(strays, unclosedTicket{record: record, closing: closing, cause: cause})
		}
	}
	for _, replaced := range intent.ListReplacedTickets(t) {
		if replaced.IsOpen {
			add(replaced.Record, intent.ReplacedTicketKey(f.Item.UID, replaced.Record), conditions.TicketReplaced)
		}
	}
	if record := intent.FindUnconfirmedTicket(t); record != nil {
		add(record, intent.UnconfirmedTicketKey(f.Item.UID, record), conditions.TicketIDUnknown)
	}
	return strays
}

// findFailedClosing returns the last update of a ticket if that has failed to close it, and otherwise nil.
func (t ticket) findFailedClosing(f Facts) *v1alpha1.Intent {
	last := t.findLastUpdate(f)
	if t.findState(f) != ticketClosed || !intent.HasFailed(last) {
		return nil
	}
	return last
}

// hasFailedToClose reports whether the closing of a known ticket has failed for another reason than the ticket's deletion.
func (t ticket) hasFailedToClose(f Facts, intents []v1alpha1.Intent) bool {
	closing := t.findFailedClosing(f)
	if closing == nil || closing.Reason == outcome.ReasonTicketNotFound {
		return false
	}
	return t.findReceipt() != nil && !t.isTakenOver(f, intents)
}
