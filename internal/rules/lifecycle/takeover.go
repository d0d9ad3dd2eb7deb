// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// A renamed provider takes over a ticket with its first reminder or overdue notification; see outbox.FindTicket. Until then,
// the ticket's changes go to the old name while that exists, and to the new one afterwards.

// ListSuccessors returns the providers that may have to continue a ticket of one that the item no longer names. Even a finished
// item needs them, to close that ticket.
func ListSuccessors(item *v1alpha1.WorkItem) []string {
	named := intent.NamedProviders(item)
	for i := range item.Status.Notifications {
		if in := &item.Status.Notifications[i]; intent.HasTicketReceipt(in) && !slices.Contains(named, in.ProviderName) {
			return named
		}
	}
	return nil
}

// findKeeper returns the provider that changes a ticket: its owner, or else a successor.
func (t ticket) findKeeper(f Facts, intents []v1alpha1.Intent) (provider string, isFound bool) {
	if t.isTakenOver(f, intents) {
		return "", false // The intents of the new provider stand for the ticket.
	}
	if keepsTickets(f.Providers[t.owner()]) {
		return t.owner(), true
	}
	named := intent.NamedProviders(f.Item)
	record := t.findReceipt()
	if record == nil || slices.Contains(named, t.owner()) {
		return "", false
	}
	for _, name := range named {
		canUpdate := f.Providers[name].CommentsOnTickets && f.MayUpdateTicket(name, record.Receipt)
		if canUpdate && !t.hasRival(name, intents) {
			return name, true
		}
	}
	return "", false
}

// keepsTickets reports whether a provider exists and has the type Ticket.
func keepsTickets(provider intent.Capabilities) bool {
	return provider.HasTickets && !provider.HasUnknownSettings
}

func (t ticket) isTakenOver(f Facts, intents []v1alpha1.Intent) bool {
	item := *f.Item
	item.Status.Notifications = intents
	return intent.IsTicketTakenOver(&item, t.owner(), t[0].Deadline)
}

// findReceipt returns the last intent that has written the ticket, or nil.
func (t ticket) findReceipt() *v1alpha1.Intent {
	for _, in := range slices.Backward(t) {
		if intent.HasTicketReceipt(in) {
			return in
		}
	}
	return nil
}

// hasRival reports whether a provider already keeps another ticket for the deadline. It can keep only one, because its
// notifications of a deadline supersede each other.
func (t ticket) hasRival(provider string, intents []v1alpha1.Intent) bool {
	return slices.ContainsFunc(intents, func(in v1alpha1.Intent) bool {
		if in.ProviderName != provider || in.Deadline != t[0].Deadline {
			return false
		}
		owner := intent.TicketOwner(&in)
		return in.Receipt != "" || (owner != provider && owner != t.owner())
	})
}

// isBeingTakenOver reports whether a successor has a notification that is about to write the ticket, or to close it.
func (t ticket) isBeingTakenOver(keeper string, intents []v1alpha1.Intent) bool {
	if keeper == t.owner() {
		return false
	}
	return slices.ContainsFunc(intents, func(in v1alpha1.Intent) bool {
		isOfSuccessor := intent.TicketOwner(&in) == keeper && in.Deadline == t[0].Deadline
		return isOfSuccessor && intent.IsPending(in.Phase)
	})
}

// isOrphaned reports whether a ticket is open, and its provider is missing or has another type. intents must contain the ticket's.
func (t ticket) isOrphaned(f Facts, intents []v1alpha1.Intent) bool {
	if keepsTickets(f.Providers[t.owner()]) {
		return false
	}
	record := t.findReceipt()
	if record == nil || record.OnEnd == v1alpha1.EndIgnore || f.AbandonedTickets[t.key(f.Item)] {
		return false
	}
	return t.findState(f) == ticketOpen && !t.isTakenOver(f, intents)
}

// recordTicketEndPolicies stores whether each ticket is meant to stay open, because its provider may be gone when the deadline ends.
func recordTicketEndPolicies(f Facts, intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		provider := findCapabilities(f, in)
		if !intent.HasTicketReceipt(in) || !keepsTickets(provider) {
			continue
		}
		in.OnEnd = ""
		if !provider.SendsResolved {
			in.OnEnd = v1alpha1.EndIgnore
		}
	}
}
