// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// IsSameTicket reports whether two notifications belong to one ticket. Unlike a thread, a ticket lasts for all occurrences
// of its deadline.
func IsSameTicket(a, b *v1alpha1.Intent) bool {
	if a.Deadline == 0 {
		return IsSameThread(a, b) // The deadline is unknown, so another occurrence may belong to another one.
	}
	if a.Deadline != b.Deadline {
		return false
	}
	return a.ProviderName == b.ProviderName || TicketOwner(a) == TicketOwner(b)
}

// TicketOwner returns the provider whose ticket a notification concerns. That is its own, unless it stands in for a missing one.
func TicketOwner(in *v1alpha1.Intent) string {
	if in.Cleared != nil && in.Cleared.OpenedBy != "" {
		return in.Cleared.OpenedBy
	}
	return in.ProviderName
}

// HasTicketReceipt reports whether a notification has created or updated a ticket, whatever has become of its provider.
func HasTicketReceipt(in *v1alpha1.Intent) bool {
	_, _, isTicket := outcome.ParseTicketReceipt(in.Receipt)
	return isTicket
}

// IsTicketTakenOver reports whether the item no longer names a provider, and another one has updated its ticket for a deadline.
// That is the result of renaming the provider.
func IsTicketTakenOver(item *v1alpha1.WorkItem, provider string, deadline int32) bool {
	named := NamedProviders(item)
	if slices.Contains(named, provider) {
		return false
	}
	intents := item.Status.Notifications
	for i, own := range slices.Backward(intents) {
		if own.ProviderName != provider || own.Deadline != deadline || !HasTicketReceipt(&own) {
			continue
		}
		for j := range intents {
			other := &intents[j]
			// An earlier provider counts if a user has undone the renaming.
			isSuccessor := j > i || slices.Contains(named, other.ProviderName)
			if isSuccessor && other.Deadline == deadline && hasSameTicketReceipt(&own, other) {
				return true
			}
		}
		return false
	}
	return false
}

func hasSameTicketReceipt(a, b *v1alpha1.Intent) bool {
	if a.Receipt == b.Receipt {
		return outcome.IsSameTicketIdentity(a.TicketIdentity, b.TicketIdentity)
	}
	// The receipt changes with the repository's name.
	idA, _, _ := outcome.ParseTicketReceipt(a.Receipt)
	idB, _, _ := outcome.ParseTicketReceipt(b.Receipt)
	return idA == idB && a.TicketIdentity != "" && outcome.IsSameTicketIdentity(a.TicketIdentity, b.TicketIdentity)
}

// IsTicketChange reports whether an intent is a Cleared that updates, closes or reopens a ticket with comments.
func IsTicketChange(in *v1alpha1.Intent) bool { return in.Cleared != nil && in.Cleared.Ticket != "" }

// ClosesTicket reports whether a notification to a Ticket provider closes its ticket.
func ClosesTicket(in *v1alpha1.Intent) bool {
	if IsTicketChange(in) {
		return in.Cleared.Ticket == v1alpha1.TicketClose
	}
	return in.Transition == v1alpha1.TransitionCleared // Without comments, every Cleared does.
}

// WithdrawsTriggers reports whether an intent is a Cleared after which the notifications that it refers to no longer apply.
// A comment that only gives a ticket its new date withdraws nothing: if a user corrects a missed date from 3 May to 1 May,
// the overdue notification is still needed.
func WithdrawsTriggers(in *v1alpha1.Intent) bool {
	if IsTicketChange(in) {
		return in.Cleared.Ticket == v1alpha1.TicketClose || in.Cleared.Reason == v1alpha1.ClearSnoozed
	}
	return in.Transition == v1alpha1.TransitionCleared
}
