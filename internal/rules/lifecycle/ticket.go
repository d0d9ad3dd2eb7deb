// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// ticket has the intents that concern one ticket, oldest first. It is never empty. Like an incident, it is derived from the
// status and holds pointers into its intents.
type ticket []*v1alpha1.Intent

// listTickets groups the intents of the providers that may keep tickets.
func listTickets(f Facts, intents []v1alpha1.Intent) []ticket {
	var tickets []ticket
	for i := range intents {
		in := &intents[i]
		if in.Deadline == 0 {
			continue // The intent was stored without a number, for a deadline that has ended.
		}
		provider := findCapabilities(f, in)
		if !provider.HasTickets && !provider.HasUnknownSettings && !intent.HasTicketReceipt(in) {
			continue
		}
		index := slices.IndexFunc(tickets, func(t ticket) bool { return t.owner() == intent.TicketOwner(in) && t[0].Deadline == in.Deadline })
		if index < 0 {
			tickets = append(tickets, ticket{in})
		} else {
			tickets[index] = append(tickets[index], in)
		}
	}
	return tickets
}

// owner returns the provider that opened or continued the ticket.
func (t ticket) owner() string { return intent.TicketOwner(t[0]) }

// reconcileTickets adds the Cleared intents that keep each ticket with comments open while its deadline lasts, and that
// announce moves, snoozes and reassignments.
func reconcileTickets(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	for i := range intents {
		supersedeNeedlessChange(f, d, &intents[i], intents)
	}
	for _, t := range listTickets(f, intents) {
		keeper, hasKeeper := t.findKeeper(f, intents)
		if !hasKeeper || t.isBeingTakenOver(keeper, intents) {
			continue
		}
		provider := findCapabilities(f, &v1alpha1.Intent{ProviderName: keeper})
		if !provider.CommentsOnTickets || !provider.SendsResolved {
			continue
		}
		change, isNeeded := t.findChange(f, d)
		if isNeeded && t.mayGet(f, change) {
			intents = append(intents, t.newChange(f, d, change, keeper, intents))
		}
	}
	return intents
}

// supersedeNeedlessChange supersedes the change of a ticket once it is certain that there is no ticket to change, or that
// only the ticket's closing is still needed.
func supersedeNeedlessChange(f Facts, d Decision, in *v1alpha1.Intent, intents []v1alpha1.Intent) {
	if !intent.IsTicketChange(in) || !intent.IsPending(in.Phase) {
		return
	}
	if f.Outboxes[in.OutboxName] != nil {
		return // The dispatcher decides.
	}
	triggers := sumDeliveries(f, intent.ReferencedBy(intents, in))
	if triggers.isFinished && !triggers.allowsChange(in.Cleared.Ticket) {
		in.Phase = v1alpha1.NotificationSuperseded
		in.Reason = v1alpha1.ReasonNothingToClear
		return
	}
	if isOutdatedChange(f.Item, d.Deadline, in) {
		in.Phase = v1alpha1.NotificationSuperseded
		in.Reason = v1alpha1.ReasonOutdated
	}
}

// isOutdatedChange reports whether a change would update or reopen the ticket of an ended deadline. It must not get an outbox.
// For example, a restored "Rescheduled" of a renewed item would be rendered as "Replaced by another deadline".
func isOutdatedChange(item *v1alpha1.WorkItem, currentDeadline int32, in *v1alpha1.Intent) bool {
	return in.Cleared.Ticket != v1alpha1.TicketClose && intent.HasDeadlineEnded(item, currentDeadline, in)
}

// allowsChange reports whether the triggers of a ticket have left anything for a change to act on.
func (d delivery) allowsChange(change v1alpha1.TicketChange) bool {
	if d.hasReceipt {
		return true
	}
	// If the response to the creation was lost, the closing is dead-lettered. That shows that a ticket may still be open.
	return change == v1alpha1.TicketClose && d.mayHaveArrived
}

// mayGet reports whether a change can reach the ticket, now or after its pending triggers.
func (t ticket) mayGet(f Facts, change v1alpha1.TicketChange) bool {
	triggers := sumDeliveries(f, t)
	return !triggers.isFinished || triggers.allowsChange(change)
}

// findChange returns the change that a ticket needs after a decision. It compares states, so a ticket is also closed or
// reopened if its provider was missing at the time of the edit. A reassignment is not caught up in that way: until the item is
// overdue, only the ticket's next comment names the new assignee.
func (t ticket) findChange(f Facts, d Decision) (change v1alpha1.TicketChange, isNeeded bool) {
	st := &f.Item.Status
	if t[0].Deadline != d.Deadline || isFinished(d.Phase) {
		// A ticket whose state is unknown, as after a lost response to its creation, is closed only at the moment of the end.
		endsNow := t[0].Deadline == committedDeadline(st) && !isFinished(st.Phase)
		if endsNow || t.findState(f) == ticketOpen || t.mayBeReopened(f) {
			return v1alpha1.TicketClose, true
		}
		return "", false
	}
	if d.notifies(t[0].ProviderName) {
		return "", false // That notification opens the ticket and gives the date.
	}
	wasClosedByDeletion := intent.IsRestored(f.Item) && f.Providers[t.owner()].WasResolvedByDeletion
	if t.findState(f) == ticketClosed || wasClosedByDeletion {
		return v1alpha1.TicketReopen, true
	}
	if t.hasNewDate(f, d) || isNewlySnoozed(f, d) || isReassigned(f.Item) {
		return v1alpha1.TicketUpdate, true
	}
	return "", false
}

// mayBeReopened reports whether an unconfirmed trigger has followed the ticket's last update.
func (t ticket) mayBeReopened(f Facts) bool {
	last := slices.Index(t, t.findLastUpdate(f))
	return last >= 0 && sumDeliveries(f, t[last+1:]).mayHaveArrived
}

func (t ticket) hasNewDate(f Facts, d Decision) bool { return d.Edit.HasMoved || t.hasMissedMove(f) }

// hasMissedMove reports whether the due time has moved since an open ticket's last comment. For example, the provider was
// missing at the time of the move.
func (t ticket) hasMissedMove(f Facts) bool {
	h := f.Item.Status.History
	if h == nil || t.findState(f) != ticketOpen {
		return false
	}
	return slices.ContainsFunc(h.Actions, func(action v1alpha1.ActionRecord) bool {
		if action.Type != v1alpha1.ActionRescheduled || t.isAnnounced(f, &action) || history.WasMovedBack(h.Actions, &action) {
			return false
		}
		// If another replica's clock is ahead, a new update would seem to precede the move too, and be added again and again.
		return !action.RecordedTime.After(f.Now)
	})
}

// isAnnounced reports whether an open ticket has got a comment since an action, or will get one.
func (t ticket) isAnnounced(f Facts, action *v1alpha1.ActionRecord) bool {
	last := t.findLastUpdate(f)
	if last.TransitionTime.Before(action.RecordedTime) {
		return false
	}
	if last.Cleared != nil {
		return true // If a user has abandoned it, it must not be added again.
	}
	// A reminder can change the title, fail to comment, and then be superseded by an acknowledgement.
	return slices.ContainsFunc(t, func(in *v1alpha1.Intent) bool {
		return in.Phase != v1alpha1.NotificationSuperseded && !in.TransitionTime.Before(action.RecordedTime)
	})
}

func isNewlySnoozed(f Facts, d Decision) bool {
	return d.Edit.HasNewSnooze && deadline.Of(f.Item).IsSnoozedAt(f.Now)
}

type ticketState int

const (
	ticketUnknown ticketState = iota
	ticketOpen
	ticketClosed
)

// findState returns the state that a ticket will have once its recorded notifications are delivered.
func (t ticket) findState(f Facts) ticketState {
	last := t.findLastUpdate(f)
	if last == nil {
		return ticketUnknown
	}
	if last.Cleared != nil {
		return stateAfterClearing(last.Cleared)
	}
	return ticketOpen
}

// findLastUpdate returns the last trigger or Cleared that has written the ticket or will do so, or nil.
func (t ticket) findLastUpdate(f Facts) *v1alpha1.Intent {
	for _, in := range slices.Backward(t) {
		if isEffectiveClearing(in) {
			return in
		}
		if intent.IsFollowUp(in.Transition) {
			continue
		}
		progress := newDelivery(in, f.Outboxes[in.OutboxName])
		if progress.hasReceipt || !progress.isFinished {
			return in
		}
	}
	return nil
}

// isEffectiveClearing reports whether an intent is a Cleared that has a ticket to act on. A failed one counts too, because a
// user decides whether to replay it.
func isEffectiveClearing(in *v1alpha1.Intent) bool {
	return in.Cleared != nil && in.Reason != v1alpha1.ReasonNothingToClear
}

func stateAfterClearing(clearing *v1alpha1.Clearing) ticketState {
	switch clearing.Ticket {
	case v1alpha1.TicketClose:
		return ticketClosed
	case v1alpha1.TicketUpdate, v1alpha1.TicketReopen:
		return ticketOpen
	}
	// The provider had no comments then.
	if clearing.Reason == v1alpha1.ClearCompleted || clearing.Reason == v1alpha1.ClearCancelled {
		return ticketClosed
	}
	return ticketUnknown // Enabling comments must not announce an old snooze or move.
}

// newChange returns the Cleared intent with which a provider changes the ticket.
func (t ticket) newChange(f Facts, d Decision, change v1alpha1.TicketChange, provider string, intents []v1alpha1.Intent) v1alpha1.Intent {
	// The status forgets the sequence numbers of past occurrences, so a key in one of those could be used twice.
	subject := *t[len(t)-1]
	subject.ProviderName = provider
	subject.Occurrence = max(subject.Occurrence, d.Occurrence)
	in := newNumberedFollowUp(f, v1alpha1.TransitionCleared, &subject, intents)
	in.Cleared = &v1alpha1.Clearing{Reason: v1alpha1.ClearRescheduled, Ticket: change}
	if provider != t.owner() {
		in.Cleared.OpenedBy = t.owner()
	}
	switch {
	case change == v1alpha1.TicketClose:
		in.Cleared.Reason = t.findClosingReason(f.Item, d)
	case isNewlySnoozed(f, d):
		in.Cleared.Reason = v1alpha1.ClearSnoozed
	case change == v1alpha1.TicketUpdate && !t.hasNewDate(f, d):
		in.Cleared.Cause = v1alpha1.TicketReassigned
	}
	return in
}

// findClosingReason returns how the deadline of a ticket has ended.
func (t ticket) findClosingReason(item *v1alpha1.WorkItem, d Decision) v1alpha1.ClearReason {
	if t[0].Deadline == d.Deadline {
		return clearReason(item, d)
	}
	completion := deadline.Of(item).Previous
	if completion != nil && completion.DueTime.Equal(d.PreviousDueTime) {
		return v1alpha1.ClearCompleted
	}
	return v1alpha1.ClearRescheduled // For example, Git has next year's date.
}

// recordTicketRead removes the mark of an unread ticket from the earlier intents once an outbox has read it. The intent of a
// follow-up stores no identity.
func recordTicketRead(earlier []v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) {
	read := ob.Status.TicketIdentity
	if read == "" {
		return
	}
	for i := range earlier {
		if earlier[i].TicketIdentity == read+outcome.UnreadSuffix {
			earlier[i].TicketIdentity = read
		}
	}
}
