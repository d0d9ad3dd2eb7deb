// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// ticketInfix follows the item's UID in a ticket key, where an idempotency key has ":status:".
const ticketInfix = ":ticket:"

// TicketKey returns what stands for an incident key in the deletion resolve of a ticket, such as
// "work-item:<uid>:ticket:1:issues". The key of a trigger would not do, because pruning removes triggers of an open ticket.
func TicketKey(uid types.UID, deadline int32, owner string) string {
	return keyPrefix + string(uid) + ticketInfix + strconv.Itoa(int(deadline)) + ":" + owner
}

// TicketDeletionIdentity returns the identity of the deletion resolve with which a provider closes a ticket. A ticket lasts for
// all occurrences of its deadline, so the occurrence is always 1.
func TicketDeletionIdentity(itemName, ticketKey, provider string) Identity {
	return DeletionIdentity(itemName, ticketKey, 1, provider)
}

// IsTicketKey reports whether a key is a result of TicketKey.
func IsTicketKey(key string) bool { return strings.Contains(key, ticketInfix) }

// findTicket is FindIncident for a ticket key.
func findTicket(item *v1alpha1.WorkItem, key string) Incident {
	uid := UIDOfKey(key)
	if !HasUID(item, uid) {
		return Incident{}
	}
	var triggers []*v1alpha1.Intent
	var exists, isOpen, mayBeOpened bool
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if TicketKey(uid, in.Deadline, TicketOwner(in)) != key {
			continue
		}
		switch {
		case !IsFollowUp(in.Transition):
			triggers = append(triggers, in)
			mayBeOpened = mayBeOpened || IsPending(in.Phase)
			exists = exists || HasTicketReceipt(in)
			isOpen = isOpen || HasTicketReceipt(in)
		case ClosesTicket(in):
			isSettled := in.Phase == v1alpha1.NotificationSent || in.Reason == v1alpha1.ReasonAbandoned
			isOpen = isOpen && !isSettled
		case IsTicketChange(in) && in.Phase != v1alpha1.NotificationSuperseded:
			isOpen = exists
		}
	}
	ticket := Incident{Triggers: triggers}
	if uid != item.UID {
		return ticket // A restored item gets an outbox for its new UID.
	}
	if isOpen && !IsTicketTakenOver(item, triggers[0].ProviderName, triggers[0].Deadline) {
		ticket.NeedsDeletionResolve = true
	}
	if mayBeOpened && !isCreationDenied(item, triggers) {
		ticket.NeedsDeletionResolve = true
	}
	return ticket
}
