// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// reconcileFollowUps adds the Cleared and Acknowledged intents that bring each incident to its desired state. A follow-up
// is recorded at once, even if its trigger is still being delivered. If the trigger turns out not to have arrived, a later
// call supersedes the follow-up.
func reconcileFollowUps(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	restoreClearings(f, d, intents)
	view := newIncidents(f, d, intents)
	for i := range intents {
		in := &intents[i]
		hasOutbox := f.Outboxes[in.OutboxName] != nil // A follow-up that has an outbox is left to the dispatcher.
		if intent.IsFollowUp(in.Transition) && !intent.IsTicketChange(in) && !intent.IsSeriesEnd(in) && !hasOutbox {
			updateFollowUp(in, view, clearReason(f.Item, d))
		}
	}
	// Cleared comes first, because a cleared incident needs no Acknowledged.
	for _, transition := range []v1alpha1.Transition{v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged} {
		for _, inc := range view {
			if view.needsFollowUp(f.Item, d, inc, transition) {
				followUp := newFollowUp(f, d, transition, inc, intents)
				view.attach(&followUp) // One Cleared can cover several incidents. Attaching it keeps them from getting a second.
				intents = append(intents, followUp)
			}
		}
	}
	return intents
}

// needsFollowUp reports whether an incident needs a new intent of this transition to reach its desired state.
func (v incidents) needsFollowUp(item *v1alpha1.WorkItem, d Decision, inc *incident, transition v1alpha1.Transition) bool {
	if inc.desired != stateAfter[transition] {
		return false
	}
	if inc.observed() == notTriggered {
		return false // The receiver has nothing to update.
	}
	if transition == v1alpha1.TransitionAcknowledged {
		return v.needsAcknowledged(item, inc)
	}
	return v.needsCleared(item, d, inc)
}

// needsAcknowledged reports whether an incident that should be acknowledged needs a new Acknowledged intent.
func (v incidents) needsAcknowledged(item *v1alpha1.WorkItem, inc *incident) bool {
	if !inc.provider.SendsAcknowledged || inc.observed() != triggered {
		return false
	}
	// The item's status is still that of the previous reconcile, so it does not show a new acknowledgement yet.
	isNewAcknowledgement := !intent.IsAcknowledged(item)
	for _, followUp := range inc.followUps {
		if followUp.Transition != v1alpha1.TransitionAcknowledged {
			continue
		}
		if followUp.Reason == v1alpha1.ReasonGivenUp && isNewAcknowledgement {
			// This follow-up belongs to an earlier acknowledgement, and was stopped after an ambiguous attempt. It is never
			// revived, so the new acknowledgement needs its own.
			continue
		}
		// The incident already has an Acknowledged intent. Even a superseded intent needs no replacement: either it is
		// revived when needed, or a user has abandoned it.
		return false
	}
	if inc.provider.OpensIncidents {
		return true // Each incident is acknowledged separately.
	}

	// Any other provider, such as a chat, gets one message at the time of the acknowledgement.
	if !isNewAcknowledgement {
		return false // Enabling onAcknowledge sends no message about an earlier acknowledgement.
	}
	// v has one entry for each notification to the provider. Only the last notification gets the follow-up, so that the
	// provider gets a single message.
	return v.omitEarlierOccurrences(inc).findLastMessage(inc.trigger.ProviderName) == inc
}

// needsCleared reports whether an incident that should be resolved needs a new Cleared intent.
func (v incidents) needsCleared(item *v1alpha1.WorkItem, d Decision, inc *incident) bool {
	if !inc.provider.SendsResolved {
		return false
	}
	if inc.provider.CommentsOnTickets {
		return false // A ticket follows its deadline, not its notifications; see reconcileTickets.
	}
	// A superseded Cleared counts as recorded: either it is revived when needed, or a user has abandoned it. The exception
	// is a Cleared that was stored as superseded by mistake.
	isRecorded := slices.ContainsFunc(inc.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionCleared && !isDroppedClearing(in)
	})
	if isRecorded {
		return v.needsSecondCleared(item, d, inc)
	}
	if inc.trigger.IncidentKey != "" || wasLeftOpen(inc) {
		return true // The incident stays open at the receiver until it is resolved, even if the occurrence ended long ago.
	}
	// The trigger is a plain message, such as one to a chat. It gets a Cleared only in the reconcile in which it stops
	// applying. Otherwise, enabling onEnd on a provider would send messages about occurrences that ended long ago.
	return inc.appliedBefore
}

// needsSecondCleared reports whether a message that already has a Cleared needs another. This happens if the first Cleared
// announced a snooze, and the item is then finished or gets another due time. Without a second message, the recipients
// would expect to be notified when the snooze ends.
func (v incidents) needsSecondCleared(item *v1alpha1.WorkItem, d Decision, inc *incident) bool {
	if isFinished(item.Status.Phase) {
		return false
	}
	if !isFinished(d.Phase) && !d.Edit.HasMoved {
		return false
	}
	if clearReason(item, d) == v1alpha1.ClearSnoozed {
		return false // The snooze outlasts the new due time too.
	}
	if inc.trigger.Occurrence < d.Occurrence {
		return false // The item has been overdue again since the snooze, so the snooze message is no longer the latest.
	}
	if v.isFinishedAfterMove(item, d, inc) {
		return true
	}
	isLastMessage := v.findLastMessage(inc.trigger.ProviderName) == inc
	return isLastMessage && inc.isSnoozeAnnounced()
}

// omitEarlierOccurrences drops the incidents of occurrences before that of inc, such as one that is kept for its ticket.
func (v incidents) omitEarlierOccurrences(inc *incident) incidents {
	return slices.DeleteFunc(slices.Clone(v), func(other *incident) bool { return other.trigger.Occurrence < inc.trigger.Occurrence })
}

// findLastMessage returns the notification to which a provider's follow-up message refers. That is the latest notification
// that may have arrived. If no notification can have arrived yet, it is the first pending one. The result is nil if there
// is neither.
func (v incidents) findLastMessage(provider string) *incident {
	for _, inc := range slices.Backward(v) {
		if inc.trigger.ProviderName == provider && inc.mayHaveArrived {
			return inc
		}
	}
	for _, inc := range v {
		if inc.trigger.ProviderName == provider && !inc.isFinished {
			return inc
		}
	}
	return nil
}

// isSnoozeAnnounced reports whether the last follow-up is a message that tells its recipients of a snooze. A Cleared that
// resolves an incident does not count as such a message. Call it only if inc has a follow-up.
func (inc *incident) isSnoozeAnnounced() bool {
	last := inc.followUps[len(inc.followUps)-1]
	return last.Cleared != nil && last.Cleared.Reason == v1alpha1.ClearSnoozed && !intent.IsResolve(last)
}

// updateFollowUp supersedes a follow-up once it is certain that none of its triggers arrived, because the receiver then has
// nothing to update. If a trigger is delivered after all, for example by a replay, updateFollowUp revives the follow-up. A
// revived Cleared gets currentReason, because the item may have changed in the meantime.
func updateFollowUp(followUp *v1alpha1.Intent, view incidents, currentReason v1alpha1.ClearReason) {
	referenced := view.referencedBy(followUp)
	mayHaveArrived := slices.ContainsFunc(referenced, func(inc *incident) bool { return inc.mayHaveArrived })
	if intent.IsPending(followUp.Phase) {
		mayStillArrive := slices.ContainsFunc(referenced, func(inc *incident) bool { return !inc.isFinished })
		if !mayHaveArrived && !mayStillArrive {
			followUp.Phase = v1alpha1.NotificationSuperseded
			followUp.Reason = v1alpha1.ReasonNothingToClear
		}
		return
	}

	hadNothingToClear := followUp.Phase == v1alpha1.NotificationSuperseded && followUp.Reason == v1alpha1.ReasonNothingToClear
	if !hadNothingToClear || !mayHaveArrived {
		return
	}
	needsOtherState := func(inc *incident) bool { return inc.desired != stateAfter[followUp.Transition] }
	if slices.ContainsFunc(referenced, needsOtherState) {
		// The follow-up is out of date. For example, it would clear a reminder, but the due time has moved back and the
		// reminder applies again.
		return
	}
	if view.hasMessageAfter(followUp) {
		return // It would arrive out of order. The Cleared of the later message covers the whole thread.
	}
	followUp.Phase = v1alpha1.NotificationRecorded
	followUp.Reason = ""
	if followUp.Cleared != nil {
		followUp.Cleared = &v1alpha1.Clearing{OutboxName: followUp.Cleared.OutboxName, Reason: currentReason}
	}
}

// hasMessageAfter reports whether a follow-up clears a thread in which a later notification may have arrived.
func (v incidents) hasMessageAfter(followUp *v1alpha1.Intent) bool {
	if followUp.Transition != v1alpha1.TransitionCleared || intent.IsResolve(followUp) {
		return false
	}
	return slices.ContainsFunc(v, func(inc *incident) bool {
		if !inc.mayHaveArrived || !intent.IsSameThread(inc.trigger, followUp) {
			return false
		}
		return !slices.Contains(inc.followUps, followUp) // A Cleared is attached only to the triggers before it.
	})
}

// newFollowUp returns a new Cleared or Acknowledged intent for an incident.
func newFollowUp(f Facts, d Decision, transition v1alpha1.Transition, inc *incident, intents []v1alpha1.Intent) v1alpha1.Intent {
	followUp := newNumberedFollowUp(f, transition, inc.trigger, intents)
	if transition == v1alpha1.TransitionAcknowledged {
		followUp.Acknowledges = inc.trigger.OutboxName
	} else {
		followUp.Cleared = newClearing(f.Item, d, inc)
	}
	return followUp
}

// newNumberedFollowUp returns a follow-up with an unused key, for the provider, occurrence and deadline of subject.
func newNumberedFollowUp(f Facts, transition v1alpha1.Transition, subject *v1alpha1.Intent, intents []v1alpha1.Intent) v1alpha1.Intent {
	number := nextFollowUpNumber(intents, transition, subject)
	followUp := intent.New(intent.Identity{
		WorkItemName: f.Item.Name, WorkItemUID: f.Item.UID, Transition: transition, Detail: strconv.Itoa(number),
		Occurrence: subject.Occurrence, Provider: subject.ProviderName,
	}, f.Now)
	followUp.Deadline = subject.Deadline
	return followUp
}

// nextFollowUpNumber returns the sequence number that gives a new follow-up its own key. Follow-ups are counted from 1
// for each transition, provider and occurrence.
func nextFollowUpNumber(intents []v1alpha1.Intent, transition v1alpha1.Transition, trigger *v1alpha1.Intent) int {
	number := 1
	for i := range intents {
		other := &intents[i]
		if other.Transition == transition && isSameProviderAndOccurrence(other, trigger) {
			number = max(number, intent.SequenceNumber(other)+1)
		}
	}
	return number
}

// newClearing returns why an incident is cleared, and which notifications its Cleared covers.
func newClearing(item *v1alpha1.WorkItem, d Decision, inc *incident) *v1alpha1.Clearing {
	stillApplies := d.appliesTo(item, inc.trigger)
	if stillApplies && d.Phase == v1alpha1.PhaseOverdue {
		// The incident is resolved only because a repeat has opened a new one.
		return &v1alpha1.Clearing{Reason: v1alpha1.ClearReplaced, OutboxName: inc.trigger.OutboxName}
	}
	// A Cleared that names no outbox covers all notifications in the thread, so one message is enough.
	clearing := &v1alpha1.Clearing{Reason: clearReason(item, d)}
	if stillApplies {
		clearing.Reason = v1alpha1.ClearSnoozed // Only a snooze withdraws a reminder of the current due time.
	}
	if inc.provider.OpensIncidents {
		clearing.OutboxName = inc.trigger.OutboxName // Each incident needs its own resolve.
	}
	return clearing
}

// clearReason returns why an item's earlier notifications no longer apply.
func clearReason(item *v1alpha1.WorkItem, d Decision) v1alpha1.ClearReason {
	// A renewed item stays active, but the user has completed the due time that the notifications were about.
	if d.Phase == v1alpha1.PhaseCompleted || d.Edit.Kind == deadline.Renewal {
		return v1alpha1.ClearCompleted
	}
	if d.Phase == v1alpha1.PhaseCancelled {
		return v1alpha1.ClearCancelled
	}

	// The item is still active. It counts as snoozed in the two cases below, and otherwise as rescheduled.
	//
	// First case: the user snoozed the item while it was overdue, even if they also moved the due time past the end of the snooze.
	snoozeEndsOccurrence := intent.IsSnoozed(item) && item.Status.Phase == v1alpha1.PhaseOverdue
	// Second case: the snooze ends at or after the due time. For example, a user gets a reminder for Friday, and snoozes the
	// item until the following Monday.
	current := deadline.Of(item)
	snoozePostponesDueTime := current.SnoozeEnd != nil && current.SnoozeEnd.Equal(current.AlertTime)
	if snoozeEndsOccurrence || snoozePostponesDueTime {
		return v1alpha1.ClearSnoozed
	}
	return v1alpha1.ClearRescheduled
}

// IsBlockedByTrigger reports whether an intent is a follow-up that must not get an outbox yet. A follow-up waits until all
// of its triggers have finished, so that it cannot reach the receiver before them. It also stays blocked if no trigger can
// have arrived, because the receiver then has nothing to update. An outdated change of a ticket is blocked until it is
// superseded.
func IsBlockedByTrigger(f Facts, in *v1alpha1.Intent) bool {
	if !intent.IsFollowUp(in.Transition) || intent.IsSeriesEnd(in) {
		return false
	}
	triggers := sumDeliveries(f, intent.ReferencedBy(f.Item.Status.Notifications, in))
	if !triggers.isFinished {
		return true
	}
	if intent.IsTicketChange(in) {
		currentDeadline := Evaluate(f.Item, nil, f.Now).Deadline // The status may not show the next deadline yet.
		return !triggers.allowsChange(in.Cleared.Ticket) || isOutdatedChange(f.Item, currentDeadline, in)
	}
	return !triggers.mayHaveArrived
}
