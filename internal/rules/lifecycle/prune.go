// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// maxFailedResolves limits how many failed resolves the status keeps, each with its trigger, so that they cannot fill the
// status. Older failed resolves are dropped from the status, but their outboxes remain.
const maxFailedResolves = 256

// maxUnclosedTickets limits how many tickets that stay open the status keeps. Those of the newest deadlines are kept.
const maxUnclosedTickets = 64

// maxFormerDueTimes limits the number of former due times whose reminders the status keeps.
const maxFormerDueTimes = 16

// prune removes finished intents that are no longer needed, which bounds the size of the status. Call it after adding new
// intents, because a new intent takes its sequence number from the old intents that prune may remove.
func prune(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	isNeeded := findIncidentRecords(f, d, intents)
	unclosed := 0
	for _, t := range slices.Backward(listTickets(f, intents)) {
		open := t.listUnclosedRecords(f, intents)
		hasUnclosed := unclosed < maxUnclosedTickets && len(open) > 0
		if hasUnclosed {
			unclosed += len(open)
			for _, record := range open {
				isNeeded[record] = true
			}
		}
		// For example, the item is renewed twice while its provider is missing. The first ticket must still be closed.
		awaitsClosing := hasUnclosed || t.isOrphaned(f, intents)
		for _, in := range t.findRecords(f, d, awaitsClosing, isNeeded) {
			isNeeded[in] = true
		}
	}
	var kept []v1alpha1.Intent
	for i := range intents {
		in := &intents[i]
		canRemove := isReported(f, in) && !isNeeded[in] && !hasLastNumber(d, in, intents[i+1:])
		if !canRemove || mayCauseRepeat(f, d, in) {
			kept = append(kept, *in)
		}
	}
	return kept
}

// listUnclosedRecords returns the intents that show that a ticket may be open, and that no notification is going to close it.
func (t ticket) listUnclosedRecords(f Facts, intents []v1alpha1.Intent) []*v1alpha1.Intent {
	var records []*v1alpha1.Intent
	for _, in := range t {
		// Without its outbox, no user could end the report of a held creation.
		if isHeldCreation(f, in) && f.Outboxes[in.OutboxName] != nil && len(records) < maxUnclosedTickets {
			records = append(records, in)
		}
	}
	for _, open := range t.listUnclosed(f, intents) {
		records = append(records, open.record)
	}
	return records
}

// findRecords returns the intents that the status must keep for a ticket, even if their occurrences have ended. isNeeded
// has the intents that are kept for other reasons.
func (t ticket) findRecords(f Facts, d Decision, awaitsClosing bool, isNeeded map[*v1alpha1.Intent]bool) []*v1alpha1.Intent {
	// The position of a failed follow-up shows whether its replay would overwrite a later update.
	replayable := slices.DeleteFunc(slices.Clone(t), func(in *v1alpha1.Intent) bool { return !isReplayableFollowUp(f, in) })
	isKept := func(in *v1alpha1.Intent) bool { return isNeeded[in] || !isReported(f, in) }
	hasKeptIntent := slices.ContainsFunc(t, isKept)
	canContinue := (d.canReturnTo(t[0].Deadline) || awaitsClosing) && sumDeliveries(f, t).hasReceipt
	if len(replayable) == 0 && !hasKeptIntent && !canContinue {
		return nil
	}
	records := append(replayable, t.findStateRecords()...)
	// A replaced ticket that was closed needs its records too, or a trigger that is kept for another reason would show it as open.
	for _, replaced := range intent.ListReplacedTickets(t) {
		if (replaced.IsOpen && awaitsClosing) || slices.ContainsFunc(replaced.Intents, isKept) {
			records = append(records, ticket(replaced.Intents).findStateRecords()...)
		}
	}
	return records
}

// findStateRecords returns up to three intents. The last with a receipt identifies the ticket. After it, the last Cleared gives
// the ticket's state, and the last TicketNotFound shows that the ticket is gone.
func (t ticket) findStateRecords() []*v1alpha1.Intent {
	isNotFound := func(in *v1alpha1.Intent) bool { return outcome.IsTicketLost(in.Reason) }
	var records []*v1alpha1.Intent
	for _, in := range slices.Backward(t) {
		if in.Receipt != "" {
			return append(records, in)
		}
		if isEffectiveClearing(in) && !slices.ContainsFunc(records, isEffectiveClearing) {
			records = append(records, in)
		}
		if isNotFound(in) && !slices.ContainsFunc(records, isNotFound) {
			records = append(records, in)
		}
	}
	return records
}

func isReplayableFollowUp(f Facts, in *v1alpha1.Intent) bool {
	return intent.HasFailed(in) && intent.IsFollowUp(in.Transition) && f.Outboxes[in.OutboxName] != nil
}

// canReturnTo reports whether a deadline is the current one or can become so again. An item can return only to its previous
// deadline, so the tickets and messages of earlier ones get no further update.
func (d *Decision) canReturnTo(number int32) bool { return number >= d.Deadline-1 }

// findIncidentRecords returns the set of intents that the status must keep because their incident is still needed. A
// trigger and its follow-ups are kept together. The keys of the set are pointers into intents.
func findIncidentRecords(f Facts, d Decision, intents []v1alpha1.Intent) map[*v1alpha1.Intent]bool {
	view := newIncidents(f, d, intents)
	records := map[*v1alpha1.Intent]bool{}
	failedResolves := 0
	// The newest incident comes first, so that the limit on failed resolves drops the oldest ones.
	for i, inc := range slices.Backward(view) {
		hasFailedResolve := slices.ContainsFunc(inc.followUps, intent.IsFailedResolve)
		if hasFailedResolve {
			failedResolves++
		}
		keepsFailedResolve := hasFailedResolve && failedResolves <= maxFailedResolves
		later := view[i+1:]
		isNeeded := keepsFailedResolve || inc.isCurrent(f.Item, d, later) || inc.hasUnreported(f) || inc.startsUpcomingThread(d, view[:i])
		if !isNeeded {
			continue
		}
		records[inc.trigger] = true
		for _, in := range slices.Concat(inc.findNeededRetriggers(f), inc.followUps) {
			records[in] = true
		}
	}
	return records
}

// isCurrent reports whether an incident belongs to the latest or the upcoming occurrence, and later notifications still
// depend on it. Even an obsolete reminder or repeat stays current while it has the receipt for updating a ticket or
// message.
func (inc *incident) isCurrent(item *v1alpha1.WorkItem, d Decision, later incidents) bool {
	if inc.trigger.Occurrence < d.Occurrence {
		return false
	}
	canContinue := d.canReturnTo(inc.trigger.Deadline)
	return !inc.isObsolete(item, d, later) || (canContinue && inc.hasLastReceipt(later))
}

// startsUpcomingThread reports whether an incident's trigger is the reminder to which the next notifications reply. They do so
// even if the due time has moved since.
func (inc *incident) startsUpcomingThread(d Decision, earlier incidents) bool {
	if inc.provider.OpensIncidents || inc.provider.HasTickets {
		return false
	}
	if inc.trigger.Deadline != d.Deadline || inc.trigger.Occurrence <= d.Occurrence {
		return false
	}
	if inc.has(v1alpha1.TransitionCleared) {
		return false // Each later Cleared of the thread would be kept with it.
	}
	isInThread := func(other *incident) bool { return other.hasReceipt && intent.IsSameThread(other.trigger, inc.trigger) }
	return inc.hasReceipt && !slices.ContainsFunc(earlier, isInThread)
}

// hasUnreported reports whether the committed status lacks the result of an incident's trigger, retriggers or Cleared.
func (inc *incident) hasUnreported(f Facts) bool {
	if !isReported(f, inc.trigger) {
		return true
	}
	if slices.ContainsFunc(inc.retriggers, func(in *v1alpha1.Intent) bool { return !isReported(f, in) }) {
		return true
	}
	return slices.ContainsFunc(inc.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionCleared && !isReported(f, in)
	})
}

// hasLastNumber reports whether an intent is a follow-up that must be kept for its sequence number. The next follow-up with
// the same transition, provider and occurrence gets the highest recorded number plus one. If the last follow-up were
// pruned, its number and so its idempotency key would be used again. Past occurrences are exempt.
func hasLastNumber(d Decision, in *v1alpha1.Intent, later []v1alpha1.Intent) bool {
	if !intent.IsFollowUp(in.Transition) || in.Occurrence < d.Occurrence {
		return false
	}
	return !slices.ContainsFunc(later, func(other v1alpha1.Intent) bool { return isSameSeries(in, &other) })
}

// findNeededRetriggers returns the retriggers, at most two, that the status must keep:
//   - The last retrigger, because the next repeat continues from its sequence number.
//   - The last retrigger that may have arrived, because it shows that the incident may be open.
func (inc *incident) findNeededRetriggers(f Facts) []*v1alpha1.Intent {
	if len(inc.retriggers) == 0 {
		return nil
	}
	last := inc.retriggers[len(inc.retriggers)-1]
	for _, retrigger := range slices.Backward(inc.retriggers) {
		if newDelivery(retrigger, f.Outboxes[retrigger.OutboxName]).mayHaveArrived {
			return []*v1alpha1.Intent{last, retrigger} // Both may be the same intent.
		}
	}
	return []*v1alpha1.Intent{last}
}

// isReported reports whether a notification has finished and the committed status shows it.
func isReported(f Facts, in *v1alpha1.Intent) bool {
	committed := f.Item.Status.Notification(in.OutboxName)
	if committed == nil {
		return false
	}
	if intent.IsPending(in.Phase) || committed.Phase != in.Phase {
		return false
	}
	return PhaseOf(in, f.Outboxes[in.OutboxName]) == in.Phase // A replay, for example, makes the outbox pending again.
}

// isSameSeries reports whether two intents share a sequence of numbers.
func isSameSeries(a, b *v1alpha1.Intent) bool {
	return a.Transition == b.Transition && isSameProviderAndOccurrence(a, b)
}

// isObsolete reports whether later notifications have made inc.trigger unnecessary in the status. Only two kinds of trigger
// can become obsolete: a reminder that no longer applies, and a repeat. Both would otherwise pile up within one occurrence.
func (inc *incident) isObsolete(item *v1alpha1.WorkItem, d Decision, later incidents) bool {
	if d.canReturnTo(inc.trigger.Deadline) && inc.isRootOfLastMessage(later) {
		return false
	}
	if _, _, isReminder := intent.ParseReminder(inc.trigger); isReminder {
		// A reminder has the number of the occurrence that it announces. Once that occurrence has started, it is not obsolete.
		isBeforeOccurrence := inc.trigger.Occurrence > d.Occurrence
		// The desired state is resolved if, for example, the reminder announced Friday and a user has moved the item to Tuesday.
		noLongerApplies := isBeforeOccurrence && inc.desired == resolved
		return noLongerApplies && canForgetReminder(item, inc.trigger, later)
	}
	return inc.trigger.Transition == v1alpha1.TransitionRepeated && inc.canForgetRepeat(later)
}

// canForgetRepeat reports whether the status can drop the repeat that opened inc, because a later repeat to the same
// provider has taken its place.
func (inc *incident) canForgetRepeat(later incidents) bool {
	state := inc.observed()
	isOpen := state == triggered || state == acknowledged
	if isOpen && inc.provider.OpensIncidents && inc.provider.SendsResolved {
		return false // The incident is open, and the operator needs the intent to resolve it.
	}
	isReplacedRepeat := inc.trigger.Reason == v1alpha1.ReasonOutdated && inc.trigger.Cause != v1alpha1.RepeatReassigned
	return slices.ContainsFunc(later, func(other *incident) bool {
		isUnsentHandover := other.trigger.Cause == v1alpha1.RepeatReassigned && other.trigger.Phase != v1alpha1.NotificationSent
		if isReplacedRepeat && isUnsentHandover {
			return false // The repeat shows the dispatcher that the handover is needed even if the recipient is the same.
		}
		if inc.mayHaveArrived && !other.mayHaveArrived {
			return false // A repeat that did not arrive cannot take the place of one that may have arrived.
		}
		return isSameSeries(inc.trigger, other.trigger)
	})
}

// hasLastReceipt reports whether an incident's trigger has the latest receipt of its thread. Later notifications
// need that receipt to update the ticket or message.
func (inc *incident) hasLastReceipt(later incidents) bool {
	// The receipt of a provider that opens incidents identifies a routing key, not a ticket or message.
	if inc.trigger.Receipt == "" || inc.provider.OpensIncidents {
		return false
	}
	return !slices.ContainsFunc(later, func(other *incident) bool {
		return other.trigger.Receipt != "" && intent.IsSameThread(other.trigger, inc.trigger)
	})
}

// canForgetReminder reports whether the status can drop a reminder for a former due time. Such a reminder is normally kept:
// if the item moves back to that due time, the recorded reminder prevents a duplicate.
func canForgetReminder(item *v1alpha1.WorkItem, recorded *v1alpha1.Intent, later incidents) bool {
	before, due, _ := parsePlanned(item, recorded)
	laterDueTimes := map[time.Time]bool{}
	hasCloserReminder := false // A later reminder has the same due time, and the same lead time or a shorter one.
	for _, other := range later {
		otherBefore, otherDue, isReminder := parsePlanned(item, other.trigger)
		if !isReminder {
			continue
		}
		laterDueTimes[otherDue] = true
		isOwn := other.trigger.ProviderName == recorded.ProviderName
		// The provider of a superseded or failed reminder needs its own record; see isLostInMove.
		countsForOthers := !hasFiredEarly(item, other.trigger) && !hasEndedUnconfirmed(recorded)
		if otherDue.Equal(due) && otherBefore <= before && (isOwn || countsForOthers) {
			hasCloserReminder = true
		}
	}
	if len(laterDueTimes) > maxFormerDueTimes {
		return true // Bounding the size of the status matters more than preventing a duplicate.
	}
	if intent.ResendNumber(recorded.IdempotencyKey) > 0 {
		return false // The reminder is a resend. Without it, a later resend could get the same number and key.
	}
	// A closer reminder prevents the duplicate just as well, so the recorded reminder can go. But it is kept until a
	// reminder for another due time follows, because other rules still read it through intent.LatestReminders until then.
	hasOtherDueTime := len(laterDueTimes) > 1
	return hasCloserReminder && hasOtherDueTime
}
