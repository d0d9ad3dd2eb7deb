// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// IsSameTicket reports whether two notifications belong to one ticket. Unlike a thread, a ticket lasts for all occurrences
// of its deadline.
func IsSameTicket(a, b *v1alpha1.Intent) bool {
	if a.Deadline == 0 {
		return IsSameThread(a, b) // The deadline is unknown, so another occurrence may belong to another one.
	}
	return a.ProviderName == b.ProviderName && a.Deadline == b.Deadline
}

// IsTicketChange reports whether an intent is a Cleared that updates, closes or reopens a ticket with comments.
func IsTicketChange(in *v1alpha1.Intent) bool { return in.Cleared != nil && in.Cleared.Ticket != "" }

// WithdrawsTriggers reports whether an intent is a Cleared after which the notifications that it refers to no longer apply.
// A comment that only gives a ticket its new date withdraws nothing: if a user corrects a missed date from 3 May to 1 May,
// the overdue notification is still needed.
func WithdrawsTriggers(in *v1alpha1.Intent) bool {
	if IsTicketChange(in) {
		return in.Cleared.Ticket == v1alpha1.TicketClose || in.Cleared.Reason == v1alpha1.ClearSnoozed
	}
	return in.Transition == v1alpha1.TransitionCleared
}
