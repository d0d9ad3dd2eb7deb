// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// recordUnconfirmedTickets marks the triggers that may have opened a ticket without getting its ID. Later triggers inherit the
// mark, because pruning keeps only the last ones.
func recordUnconfirmedTickets(f Facts, intents []v1alpha1.Intent) {
	for _, t := range listTickets(f, intents) {
		var previous v1alpha1.Intent
		for _, in := range t {
			if intent.IsFollowUp(in.Transition) {
				continue
			}
			in.CreationOutcome = cmp.Or(in.CreationOutcome, previous.CreationOutcome)
			in.UnconfirmedRequest = cmp.Or(in.UnconfirmedRequest, previous.UnconfirmedRequest)
			if hasEndedUnconfirmedCreation(f, in, intents) {
				in.CreationOutcome = v1alpha1.OutcomeAmbiguous
				in.UnconfirmedRequest = outbox.FindUnconfirmedRequest(in.UnconfirmedRequest, f.Outboxes[in.OutboxName])
			}
			previous = *in
		}
	}
}

// hasEndedUnconfirmedCreation reports whether this write records the result of a trigger that may have opened a ticket without
// getting its ID. No later write could tell a creation from an update, because pruning removes the ticket's earlier records.
func hasEndedUnconfirmedCreation(f Facts, in *v1alpha1.Intent, intents []v1alpha1.Intent) bool {
	committed := f.Item.Status.Notification(in.OutboxName)
	if committed == nil || committed.Receipt != "" {
		return false
	}
	if in.Phase == committed.Phase || intent.IsPending(in.Phase) {
		return false
	}
	ob := f.Outboxes[in.OutboxName]
	if ob == nil || !outbox.HasUnconfirmedTicketRequest(ob) {
		return false
	}
	if in.Receipt == "" && f.UnconfirmedTickets[intent.TicketKey(f.Item.UID, in.Deadline, intent.TicketOwner(in))] {
		return true // Only the dispatcher knows that the request was a creation, for example because the provider has a new URL.
	}
	position := slices.IndexFunc(intents, func(other v1alpha1.Intent) bool { return other.OutboxName == in.OutboxName })
	return !intent.UpdatesTicket(f.Item, in, intents[:position])
}
