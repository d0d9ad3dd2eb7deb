// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// TicketClosing is the deletion resolve that a ticket needs.
type TicketClosing struct {
	// Key is a key for which intent.IsTicketKey is true.
	Key string
	// Identity identifies the outbox.
	Identity intent.Identity
}

// ListTicketClosings returns a closing for each ticket that deleting the item could leave open. A ticket needs one even if its
// provider is missing, because the provider may return after the item is deleted.
func ListTicketClosings(f Facts) []TicketClosing {
	intents := f.Item.Status.Notifications
	var closings []TicketClosing
	for _, t := range listTickets(f, intents) {
		for _, stray := range t.listStrays(f) {
			closings = append(closings, stray.closing)
		}
		closing, isWanted := t.findClosing(f, intents)
		if isWanted && intent.FindIncident(f.Item, closing.Key).NeedsDeletionResolve {
			closings = append(closings, closing)
		}
	}
	return closings
}

// findClosing returns the closing of the latest ticket of a deadline.
func (t ticket) findClosing(f Facts, intents []v1alpha1.Intent) (closing TicketClosing, isWanted bool) {
	if keeper, hasKeeper := t.findKeeper(f, intents); hasKeeper {
		return t.newClosing(f.Item, keeper), findCapabilities(f, &v1alpha1.Intent{ProviderName: keeper}).SendsResolved
	}
	return t.findOrphanClosing(f), t.isOrphaned(f, intents) || t.hasFailedToClose(f, intents)
}

// wantsClosing reports whether the ticket that an intent has written is meant to be closed when its deadline ends.
func wantsClosing(f Facts, record *v1alpha1.Intent) bool {
	if provider := findCapabilities(f, record); keepsTickets(provider) {
		return provider.SendsResolved
	}
	return record.OnEnd != v1alpha1.EndIgnore
}

// findOrphanClosing returns the closing of a ticket that no provider can change. A successor that has since been deleted keeps its
// outbox, beside which the dispatcher would delete one for the owner.
func (t ticket) findOrphanClosing(f Facts) TicketClosing {
	named := intent.NamedProviders(f.Item)
	if f.HasOutbox != nil && !slices.Contains(named, t.owner()) {
		for _, provider := range named {
			if closing := t.newClosing(f.Item, provider); f.HasOutbox(closing.Identity.Name()) {
				return closing
			}
		}
	}
	return t.newClosing(f.Item, t.owner())
}

func (t ticket) newClosing(item *v1alpha1.WorkItem, provider string) TicketClosing {
	key := t.key(item)
	return TicketClosing{Key: key, Identity: intent.TicketDeletionIdentity(item.Name, key, provider)}
}

func (t ticket) key(item *v1alpha1.WorkItem) string {
	return intent.TicketKey(item.UID, t[0].Deadline, t.owner())
}
