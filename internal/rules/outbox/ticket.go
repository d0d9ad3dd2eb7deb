// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// HasTicket reports whether an outbox creates or updates the ticket of its occurrence.
func HasTicket(ob *v1alpha1.NotificationOutbox) bool {
	return apiutil.TraitsOf(ob.Spec.Payload.Format).HasTickets
}

// FindTicket returns the receipt of the ticket that an outbox updates, or "" if there is none.
func FindTicket(f Facts) string {
	if !HasTicket(f.Outbox) {
		return ""
	}
	receipts := []string{f.Outbox.Spec.Payload.ReplyTo}
	for _, s := range slices.Backward(listTicketSiblings(f)) {
		receipts = append(receipts, s.Receipt)
		if s.outbox != nil {
			receipts = append(receipts, s.outbox.Status.Receipt)
		}
	}
	for _, receipt := range receipts {
		if receipt != "" && (f.CanUpdate == nil || f.CanUpdate(receipt)) {
			return receipt
		}
	}
	return ""
}

// listTicketSiblings returns the notifications that share an outbox's ticket, oldest first. Unlike listSiblings, it also
// reads finished outboxes, which a user may have replayed.
func listTicketSiblings(f Facts) (all []sibling) {
	if f.Item == nil {
		return nil
	}
	for i := range f.Item.Status.Notifications {
		s := sibling{Intent: &f.Item.Status.Notifications[i], outbox: f.Outbox}
		if s.ProviderName != f.Outbox.Spec.ProviderName || s.Occurrence != f.Outbox.Spec.Occurrence {
			continue
		}
		if s.OutboxName != f.Outbox.Name {
			s.outbox = findOutboxOf(f, s.Intent)
		}
		if s.outbox == nil || HasTicket(s.outbox) { // The provider may have had another type.
			all = append(all, s)
		}
	}
	return all
}

// checkTicketCreation replaces checkOrder until an occurrence has a ticket. Two requests at a time would create two
// tickets, so no notification overtakes another, and replays wait too.
func checkTicketCreation(f Facts) (Decision, bool) {
	all := listTicketSiblings(f)
	own := slices.IndexFunc(all, func(s sibling) bool { return s.outbox == f.Outbox })
	for i, s := range all {
		if i == own {
			continue
		}
		var until time.Time
		isAwaited := false
		switch {
		case s.outbox == nil:
			until, isAwaited = shouldWaitFor(f, s)
			isAwaited = isAwaited && i < own
		case s.outbox.Status.Phase == v1alpha1.OutboxHeld && f.Outbox.Status.Decision == nil:
			return WaitFor(CauseFailingSibling, time.Time{}).WithMessage(conditions.AwaitingTicketDecision.With(s.OutboxName)), true
		case !apiutil.IsFinished(&s.outbox.Status) || s.outbox.Annotations[v1alpha1.AnnotationDecision] != "":
			// The lower rank creates the ticket, and within a rank the older notification.
			byRank := cmp.Compare(rankCreator(s.outbox), rankCreator(f.Outbox))
			isAwaited = byRank < 0 || (byRank == 0 && i < own)
		}
		if isAwaited {
			cause := classifySiblingWait(f, s, false)
			return WaitFor(cause, until).WithMessage(conditions.AwaitingOtherOutbox.With(s.OutboxName)), true
		}
	}
	return Decision{}, false
}

// rankCreator orders the outboxes that could create a ticket. One that is revived or replayed yields, because a later
// one may be in its first attempt, which no status shows. A follow-up needs the ticket that they create.
func rankCreator(ob *v1alpha1.NotificationOutbox) int {
	switch state := StateOf(ob); {
	case state == StateInFlight:
		return 0
	case intent.IsFollowUp(ob.Spec.Transition):
		return 3
	case slices.Contains([]State{StateRequeued, StateReplayed, StateFinished}, state):
		return 2
	}
	return 1
}
