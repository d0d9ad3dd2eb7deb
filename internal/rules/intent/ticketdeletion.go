// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// ticketInfix follows the item's UID in a ticket key, where an idempotency key has ":status:".
const ticketInfix = ":ticket:"

// TicketKey returns what stands for an incident key in the deletion resolve of a ticket, such as
// "work-item:<uid>:ticket:1:issues". The key of a trigger would not do, because pruning removes triggers of an open ticket.
func TicketKey(uid types.UID, deadline int32, owner string) string {
	return keyPrefix + string(uid) + ticketInfix + strconv.Itoa(int(deadline)) + ":" + owner
}

// ReplacedTicketKey is TicketKey for a ticket that a later one has replaced. record is the last intent that has written it.
func ReplacedTicketKey(uid types.UID, record *v1alpha1.Intent) string {
	identity := strings.TrimSuffix(record.TicketIdentity, outcome.UnreadSuffix)
	return TicketKey(uid, record.Deadline, record.ProviderName) + ":" + record.Receipt + ":" + identity
}

// unconfirmedSuffix takes the place of the receipt and the identity in the key of a replaced ticket.
const unconfirmedSuffix = "::unconfirmed"

// UnconfirmedTicketKey is TicketKey for the tickets whose ID is not known. record is the result of FindUnconfirmedTicket.
func UnconfirmedTicketKey(uid types.UID, record *v1alpha1.Intent) string {
	return TicketKey(uid, record.Deadline, record.ProviderName) + unconfirmedSuffix
}

// IsUnconfirmedTicketKey reports whether a key is a result of UnconfirmedTicketKey.
func IsUnconfirmedTicketKey(key string) bool { return strings.HasSuffix(key, unconfirmedSuffix) }

// TicketDeletionIdentity returns the identity of the deletion resolve with which a provider closes a ticket. A ticket lasts for
// all occurrences of its deadline, so the occurrence is always 1.
func TicketDeletionIdentity(itemName, ticketKey, provider string) Identity {
	return DeletionIdentity(itemName, ticketKey, 1, provider)
}

// IsTicketKey reports whether a key is a result of TicketKey, ReplacedTicketKey or UnconfirmedTicketKey.
func IsTicketKey(key string) bool { return strings.Contains(key, ticketInfix) }

// findTicket is FindIncident for a ticket key.
func findTicket(item *v1alpha1.WorkItem, key string) Incident {
	uid := UIDOfKey(key)
	if !HasUID(item, uid) {
		return Incident{}
	}
	var intents []*v1alpha1.Intent
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if own := TicketKey(uid, in.Deadline, TicketOwner(in)); key == own || strings.HasPrefix(key, own+":") {
			intents = append(intents, in)
		}
	}
	if len(intents) == 0 {
		return Incident{}
	}
	var ticket Incident
	switch {
	case key == TicketKey(uid, intents[0].Deadline, TicketOwner(intents[0])):
		ticket = findLatestTicket(item, intents)
	case IsUnconfirmedTicketKey(key):
		if record := FindUnconfirmedTicket(intents); record != nil {
			// It has no triggers, whose receipts are of another ticket.
			ticket = Incident{NeedsDeletionResolve: true, UnconfirmedRequest: record.UnconfirmedRequest}
		}
	default:
		ticket = findReplacedTicket(uid, key, intents)
	}
	if uid != item.UID {
		ticket.NeedsDeletionResolve = false // A restored item gets an outbox for its new UID.
	}
	return ticket
}

func findLatestTicket(item *v1alpha1.WorkItem, intents []*v1alpha1.Intent) Incident {
	triggers := slices.DeleteFunc(slices.Clone(intents), func(in *v1alpha1.Intent) bool { return IsFollowUp(in.Transition) })
	ticket := Incident{Triggers: triggers}
	if isTicketOpen(intents) && !IsTicketTakenOver(item, triggers[0].ProviderName, triggers[0].Deadline) {
		ticket.NeedsDeletionResolve = true
	}
	mayBeOpened := slices.ContainsFunc(triggers, func(in *v1alpha1.Intent) bool { return IsPending(in.Phase) })
	if mayBeOpened && !isCreationDenied(item, triggers) {
		ticket.NeedsDeletionResolve = true
	}
	isHeld := slices.ContainsFunc(triggers, func(in *v1alpha1.Intent) bool { return in.Phase == v1alpha1.NotificationHeld })
	if isHeld && !slices.ContainsFunc(triggers, HasTicketReceipt) {
		ticket.NeedsDeletionResolve = true // The held outbox, which shows that a ticket may exist, is deleted with the item.
	}
	return ticket
}

func findReplacedTicket(uid types.UID, key string, intents []*v1alpha1.Intent) Incident {
	for _, replaced := range ListReplacedTickets(intents) {
		if ReplacedTicketKey(uid, replaced.Record) == key {
			return Incident{Triggers: []*v1alpha1.Intent{replaced.Record}, NeedsDeletionResolve: replaced.IsOpen}
		}
	}
	return Incident{}
}

// isTicketOpen reports whether the last ticket that some intents have written is open, or is about to be reopened.
func isTicketOpen(intents []*v1alpha1.Intent) bool {
	var exists, isOpen bool
	for _, in := range intents {
		switch {
		case !IsFollowUp(in.Transition):
			exists = exists || HasTicketReceipt(in)
			isOpen = isOpen || HasTicketReceipt(in)
		case ClosesTicket(in):
			isSettled := in.Phase == v1alpha1.NotificationSent || in.Reason == v1alpha1.ReasonAbandoned
			isOpen = isOpen && !isSettled
		case IsTicketChange(in) && in.Phase != v1alpha1.NotificationSuperseded:
			isOpen = exists
		}
	}
	return isOpen
}

// ReplacedTicket is a ticket that gets no further updates, because its provider has opened another one for the deadline. For
// example, the provider has got the URL of another repository.
type ReplacedTicket struct {
	// Record is the last intent that has written the ticket.
	Record *v1alpha1.Intent
	// Intents are all those that precede the next ticket.
	Intents []*v1alpha1.Intent
	// IsOpen is false if the ticket was closed or deleted.
	IsOpen bool
}

// ListReplacedTickets returns all but the last ticket that the intents of one deadline and owner have written.
func ListReplacedTickets(intents []*v1alpha1.Intent) []ReplacedTicket {
	var replaced []ReplacedTicket
	var record *v1alpha1.Intent
	isDeleted := false
	for i, in := range intents {
		if !HasTicketReceipt(in) {
			isDeleted = isDeleted || in.Reason == outcome.ReasonTicketNotFound
			continue
		}
		if record != nil {
			isOpen := !isDeleted && isTicketOpen(intents[:i])
			replaced = append(replaced, ReplacedTicket{Record: record, Intents: intents[:i], IsOpen: isOpen})
		}
		replaced = slices.DeleteFunc(replaced, func(earlier ReplacedTicket) bool { return continuesTicket(in, earlier.Record) })
		record = in
		isDeleted = false
	}
	return replaced
}

// FindUnconfirmedTicket returns the last of the intents of one deadline and owner which shows that a ticket with an unknown ID may
// be open. It returns nil if there is none.
func FindUnconfirmedTicket(intents []*v1alpha1.Intent) *v1alpha1.Intent {
	hasKnownTicket := slices.ContainsFunc(intents, HasTicketReceipt)
	for _, in := range slices.Backward(intents) {
		isWaived := in.Reason == v1alpha1.ReasonAbandoned || in.Reason == v1alpha1.ReasonMarkedSent
		if !hasKnownTicket && ClosesTicket(in) && isWaived {
			return nil // That closing had no other ticket, so a user has dealt with this one.
		}
		if in.CreationOutcome == v1alpha1.OutcomeAmbiguous {
			return in
		}
	}
	return nil
}

// ListUnconfirmedReports returns the names of the dormant outboxes that stand for the unknown tickets of an item's ended deadlines.
func ListUnconfirmedReports(item *v1alpha1.WorkItem) (names []string) {
	isFinished := item.Status.Phase == v1alpha1.PhaseCompleted || item.Status.Phase == v1alpha1.PhaseCancelled
	for _, in := range item.Status.Notifications {
		hasEnded := isFinished || in.Deadline != item.Status.Deadline
		if hasEnded && in.CreationOutcome == v1alpha1.OutcomeAmbiguous {
			names = append(names, TicketDeletionIdentity(item.Name, UnconfirmedTicketKey(item.UID, &in), in.ProviderName).Name())
		}
	}
	return names
}

// UpdatesTicket reports whether a trigger has written, or has tried to write, a ticket of an earlier notification.
func UpdatesTicket(item *v1alpha1.WorkItem, trigger *v1alpha1.Intent, earlier []v1alpha1.Intent) bool {
	named := NamedProviders(item)
	return slices.ContainsFunc(earlier, func(record v1alpha1.Intent) bool {
		if record.Deadline != trigger.Deadline || !HasTicketReceipt(&record) {
			return false
		}
		if record.ProviderName != trigger.ProviderName && slices.Contains(named, record.ProviderName) {
			return false // Only a provider that is no longer named may have been renamed.
		}
		return trigger.Receipt == "" || continuesTicket(trigger, &record)
	})
}

// continuesTicket reports whether a notification has written the ticket of an earlier one to the same provider.
func continuesTicket(later, earlier *v1alpha1.Intent) bool {
	laterID, _, _ := outcome.ParseTicketReceipt(later.Receipt)
	earlierID, _, _ := outcome.ParseTicketReceipt(earlier.Receipt)
	if laterID != earlierID {
		return false
	}
	if later.TicketIdentity == "" {
		return true // The rest of the receipt proves nothing, because it changes with the repository's name.
	}
	if earlier.TicketIdentity == "" {
		return later.Receipt == earlier.Receipt // An update adds no identity, so a new URL means a new ticket.
	}
	return outcome.IsSameTicketIdentity(later.TicketIdentity, earlier.TicketIdentity)
}
