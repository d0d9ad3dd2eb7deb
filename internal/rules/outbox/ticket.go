// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// HasTicket reports whether an outbox creates or updates the ticket of its deadline.
func HasTicket(ob *v1alpha1.NotificationOutbox) bool {
	return apiutil.TraitsOf(ob.Spec.Payload.Format).HasTickets
}

// MayHaveCreatedTicket reports whether an outbox is held after an attempt to create a ticket, whose ID is thus unknown.
func MayHaveCreatedTicket(ob *v1alpha1.NotificationOutbox) bool {
	return HasTicket(ob) && ob.Status.Phase == v1alpha1.OutboxHeld && ob.Status.Receipt == ""
}

// FindTicket returns the receipt of the ticket that an outbox updates. It returns "" if the deadline has no ticket at the
// provider's current URL, or if the provider does not keep tickets.
func FindTicket(f Facts) string {
	if !HasTicket(f.Outbox) {
		return ""
	}
	if IsDeletionResolve(f.Outbox) {
		return f.Outbox.Status.Receipt
	}
	// A deadline can have several tickets, for example after a change of the provider's URL. The candidates are listed
	// in order of preference: the ticket that the payload names, the provider's others from newest to oldest, and then those of
	// former providers.
	receipts := []string{f.Outbox.Spec.Payload.ReplyTo}
	isGone := false
	for _, s := range slices.Backward(listTicketRecords(f)) {
		if _, reason := s.result(); outcome.IsTicketLost(reason) {
			isGone = true
		}
		if isGone && s.Occurrence < f.Outbox.Spec.Occurrence {
			break // The ticket was deleted or transferred. An item that has become overdue again gets a new one.
		}
		receipts = append(receipts, s.Receipt)
		if s.outbox != nil {
			receipts = append(receipts, s.outbox.Status.Receipt) // The item may not have copied it yet.
		}
	}
	for _, receipt := range receipts {
		if receipt != "" && (f.CanUpdate == nil || f.CanUpdate(receipt)) {
			return receipt
		}
	}
	return ""
}

// FindTicketIdentity returns the identity of the ticket with a receipt, or "" if it is unknown. The newest record counts, because
// a ticket in a recreated repository can have the receipt of an earlier one.
func FindTicketIdentity(f Facts, receipt string) string {
	if IsDeletionResolve(f.Outbox) {
		return f.Outbox.Status.TicketIdentity
	}
	for _, s := range slices.Backward(listTicketRecords(f)) {
		if ob := s.outbox; ob != nil && ob.Status.Receipt == receipt && ob.Status.TicketIdentity != "" {
			return ob.Status.TicketIdentity
		}
		if s.Receipt == receipt && s.TicketIdentity != "" {
			return s.TicketIdentity
		}
	}
	return ""
}

// FindTicketTime returns when the first notification with a receipt was sent. It is zero if its outbox is gone.
func FindTicketTime(f Facts, receipt string) time.Time {
	for _, s := range listTicketRecords(f) {
		if s.outbox != nil && s.outbox.Status.Receipt == receipt {
			return apiutil.TimeOf(s.outbox.Status.SentTime)
		}
		if s.Receipt == receipt {
			break
		}
	}
	return time.Time{}
}

// listTicketRecords returns the notifications whose ticket an outbox may continue, the most relevant last. Before its siblings
// come the deadline's notifications to providers that the item no longer names, because a user may have renamed one.
func listTicketRecords(f Facts) []sibling {
	if f.Item == nil {
		return nil
	}
	own := FindIntent(f)
	named := intent.NamedProviders(f.Item)
	var former []sibling
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		isOtherTicket := own.Deadline != 0 && in.Deadline == own.Deadline && !intent.IsSameTicket(in, own)
		if !isOtherTicket || slices.Contains(named, in.ProviderName) {
			continue
		}
		ob := findOutboxOf(f, in)
		isGone := outcome.IsTicketLost(in.Reason)
		if isGone || intent.HasTicketReceipt(in) || (ob != nil && HasTicket(ob)) {
			former = append(former, sibling{Intent: in, outbox: ob})
		}
	}
	return append(former, listTicketSiblings(f)...)
}

// listTicketSiblings returns the notifications that share an outbox's ticket, oldest first, including the outbox itself.
// Unlike listSiblings, it also looks up the outboxes of finished intents, because a user may have replayed them.
func listTicketSiblings(f Facts) []sibling {
	if f.Item == nil || IsDeletionResolve(f.Outbox) {
		return nil // A deletion resolve is sent only if f.Item is gone or unrelated.
	}
	own := FindIntent(f)
	var siblings []sibling
	for i := range f.Item.Status.Notifications {
		notification := &f.Item.Status.Notifications[i]
		if !intent.IsSameTicket(notification, own) {
			continue
		}
		ob := f.Outbox
		if notification.OutboxName != f.Outbox.Name {
			ob = findOutboxOf(f, notification)
		}
		if ob != nil && !HasTicket(ob) {
			continue // The provider had another type when this outbox was created.
		}
		siblings = append(siblings, sibling{Intent: notification, outbox: ob})
	}
	sortByOccurrence(siblings)
	return siblings
}

// checkTicketCreation lets only one notification at a time try to create the ticket of a deadline, because two requests
// would create two tickets. The caller must have found that the ticket does not exist yet.
//
// The siblings are the item's other notifications for the same ticket. f.Outbox may wait for one that is
// Held, and waits for one whose turn comes first, for example because its request is in flight. Even a replay waits for its turn.
func checkTicketCreation(f Facts) (Decision, bool) {
	siblings := listTicketSiblings(f)
	// ownIndex is -1 if the item no longer lists the outbox. No sibling then counts as older.
	ownIndex := slices.IndexFunc(siblings, func(s sibling) bool { return s.outbox == f.Outbox })
	for i, other := range siblings {
		if i == ownIndex {
			continue
		}
		if awaitsDecisionOn(f.Outbox, other) {
			return blockWith(CauseFailingSibling, conditions.AwaitingTicketDecision.With(other.OutboxName)), true
		}
		isOlder := i < ownIndex
		if until, isAwaited := shouldYieldCreation(f, other, isOlder); isAwaited {
			// Pass isNewer as false even for a newer sibling. With true, "explain" could report that the sibling will supersede
			// f.Outbox, although f.Outbox only waits for the ticket.
			cause := classifySiblingWait(f, other, false)
			return WaitFor(cause, until).WithMessage(conditions.AwaitingOtherOutbox.With(other.OutboxName)), true
		}
	}
	return checkUnconfirmedCreation(f)
}

// awaitsDecisionOn reports whether an outbox waits for a user's decision on a sibling that may have created the ticket.
func awaitsDecisionOn(ob *v1alpha1.NotificationOutbox, other sibling) bool {
	if other.outbox == nil || !MayHaveCreatedTicket(other.outbox) {
		return false
	}
	if isReplayed(ob) {
		return false // The user who replayed ob has accepted the risk of a second ticket.
	}
	if intent.IsFollowUp(ob.Spec.Transition) {
		return true // It needs the ticket.
	}
	if other.Occurrence != ob.Spec.Occurrence {
		return false // One forgotten decision must not silence the rest of the deadline.
	}
	// A missed deadline without a ticket is worse than a second ticket, so a held reminder blocks only other reminders.
	return other.Transition != v1alpha1.TransitionReminder || ob.Spec.Transition == v1alpha1.TransitionReminder
}

// checkTicketOverwrite supersedes a replay or a follow-up that would overwrite what a later notification has written to the
// ticket. For example, a snooze that is retried must not reopen the ticket that a completion has closed.
func checkTicketOverwrite(f Facts) (Decision, bool) {
	if !HasTicket(f.Outbox) || IsDeletionResolve(f.Outbox) {
		return Decision{}, false
	}
	isReplay := isReplayed(f.Outbox)
	if !isReplay && !intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return Decision{}, false // checkSuppression lets it pass only while it is accurate.
	}
	// A late closing would hide unfinished work, so it also yields to a reopening whose response was lost.
	isClosing := !isReplay && intent.ClosesTicket(FindIntent(f))
	for _, s := range slices.Backward(listTicketSiblings(f)) {
		if s.outbox == f.Outbox || s.TransitionTime.Before(f.Outbox.Spec.TransitionTime) {
			break // The time decides if the item no longer lists the outbox.
		}
		if s.hasWrittenTicket() || (isClosing && s.mayHaveWrittenTicket()) {
			return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOutdated), true
		}
	}
	return Decision{}, false
}

// hasWrittenTicket reports whether a sibling has created or updated its ticket, even if its comment then failed.
func (s sibling) hasWrittenTicket() bool {
	if s.outbox != nil {
		return s.outbox.Status.Receipt != ""
	}
	return s.Phase == v1alpha1.NotificationSent && s.Reason != v1alpha1.ReasonMarkedSent
}

// mayHaveWrittenTicket reports whether the outcome of one of a sibling's attempts is unknown.
func (s sibling) mayHaveWrittenTicket() bool {
	if s.PreviousKey != "" {
		return true // The sibling comes from a backup, which does not record attempts.
	}
	isAmbiguous := func(a v1alpha1.Attempt) bool { return a.Outcome == v1alpha1.OutcomeAmbiguous }
	return s.outbox != nil && slices.ContainsFunc(s.outbox.Status.History, isAmbiguous)
}

// shouldYieldCreation reports whether f.Outbox must wait so that a sibling can try to create the ticket first. The lower
// rank goes first, and the older notification wins a tie. isOlder is true if the sibling is older than f.Outbox. until
// limits the wait for a sibling that has no outbox yet, and is zero otherwise.
func shouldYieldCreation(f Facts, other sibling, isOlder bool) (until time.Time, isAwaited bool) {
	if other.outbox == nil {
		if !isOlder {
			return time.Time{}, false // Without an outbox, the sibling has no rank, so only its age decides.
		}
		return shouldWaitFor(f, other)
	}
	mayBeReplayed := other.outbox.Annotations[v1alpha1.AnnotationDecision] != ""
	if apiutil.IsFinished(&other.outbox.Status) && !mayBeReplayed {
		return time.Time{}, false // The sibling gets no further attempt.
	}
	otherFacts := f
	otherFacts.Outbox = other.outbox
	if decideIgnoringOrder(otherFacts).Action == Finish {
		// A revived reminder may have begun its attempt just before this one replaced it, and the cache may not show that yet.
		// Finishing it needs its claim, and waits for no sibling.
		return time.Time{}, true
	}
	otherRank := rankCreator(other.outbox)
	ownRank := rankCreator(f.Outbox)
	if otherRank == ownRank {
		return time.Time{}, isOlder
	}
	return time.Time{}, otherRank < ownRank
}

// The ranks of the outboxes that could create a ticket. The lowest goes first.
const (
	// rankInFlight is first, because its request may be creating the ticket now.
	rankInFlight = iota
	rankPending
	// rankRequeued is for an outbox that is revived or replayed. It yields to a pending one, which may be in its first attempt
	// although no status shows that.
	rankRequeued
	// rankDaily is for an outbox that is retried once a day, which must not delay the others for so long.
	rankDaily
	// rankFollowUp is last, because a follow-up needs the ticket that another notification creates.
	rankFollowUp
)

// rankCreator returns the rank of an outbox that could create a ticket. The lowest rank goes first. A finished sibling is
// only ranked while a user's decision on it is pending, so it gets the rank of a replay.
func rankCreator(ob *v1alpha1.NotificationOutbox) int {
	switch state := StateOf(ob); {
	case state == StateInFlight:
		return rankInFlight
	case intent.IsFollowUp(ob.Spec.Transition):
		return rankFollowUp
	case state == StateRequeued, state == StateReplayed, state == StateFinished:
		return rankRequeued
	case hasDailyRetry(&ob.Status):
		return rankDaily
	}
	return rankPending
}
