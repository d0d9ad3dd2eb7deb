// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// reconcileFollowUps adds the Cleared and Acknowledged intents that bring each incident to its desired state. They are
// committed with the transition, even if it is not yet known whether the trigger arrived.
func reconcileFollowUps(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	restoreClearings(f, d, intents)
	view := newIncidents(f, d, intents)
	for i := range intents {
		in := &intents[i]
		if intent.IsFollowUp(in.Transition) && f.Outboxes[in.OutboxName] == nil {
			updateFollowUp(in, view.referencedBy(in), clearReason(f.Item, d))
		}
	}
	for _, transition := range []v1alpha1.Transition{v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged} {
		for _, i := range view {
			if view.needsFollowUp(f.Item, d, i, transition) {
				followUp := newFollowUp(f, d, transition, i, intents)
				view.attach(&followUp)
				intents = append(intents, followUp)
			}
		}
	}
	return intents
}

// needsFollowUp reports whether a new intent is needed to bring an incident to its desired state. A superseded follow-up
// counts as recorded: it is revived when needed, unless a user abandoned it. A provider without incidents is notified
// only of changes, so enabling onEnd or onAcknowledge announces nothing from the past.
func (v incidents) needsFollowUp(item *v1alpha1.WorkItem, d Decision, i *incident, transition v1alpha1.Transition) bool {
	if i.desired != stateAfter[transition] {
		return false
	}
	if i.observed() == notTriggered {
		return false
	}
	if transition == v1alpha1.TransitionAcknowledged {
		return v.needsAcknowledged(item, i)
	}
	return v.needsCleared(item, d, i)
}

// needsAcknowledged is needsFollowUp for an incident that should be acknowledged.
func (v incidents) needsAcknowledged(item *v1alpha1.WorkItem, i *incident) bool {
	if !i.provider.SendsAcknowledged || i.observed() != triggered {
		return false
	}
	isNewAcknowledgement := !intent.IsAcknowledged(item)
	isRecorded := slices.ContainsFunc(i.followUps, func(in *v1alpha1.Intent) bool {
		if in.Reason == v1alpha1.ReasonGivenUp && isNewAcknowledgement {
			// One that was stopped after an ambiguous attempt is never revived, so a new acknowledgement needs its own.
			return false
		}
		return in.Transition == v1alpha1.TransitionAcknowledged
	})
	if isRecorded {
		return false
	}
	if i.provider.OpensIncidents {
		return true
	}
	// Any other provider gets one message, which refers to the last one that it received.
	return isNewAcknowledgement && v.findLastMessage(i.trigger.ProviderName) == i
}

// needsCleared is needsFollowUp for an incident that should be resolved.
func (v incidents) needsCleared(item *v1alpha1.WorkItem, d Decision, i *incident) bool {
	if !i.provider.SendsResolved {
		return false
	}
	isRecorded := slices.ContainsFunc(i.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionCleared && !isDroppedClearing(in)
	})
	if !isRecorded {
		// A message is cleared by the decision that ends it, or later if an older version dropped its Cleared. An incident
		// is resolved however long ago it ended.
		isIncident := i.trigger.IncidentKey != ""
		return i.applied || isIncident || wasLeftOpen(i)
	}

	// Recipients who were notified of a snooze expect the item to return. If it is completed or cancelled first, they
	// get a second Cleared.
	finishesNow := item.Status.Phase == v1alpha1.PhaseOpen && !IsActive(item)
	if !finishesNow || i.trigger.Occurrence < d.Occurrence {
		return false
	}
	return i.isSnoozeAnnounced() && v.findLastMessage(i.trigger.ProviderName) == i
}

// findLastMessage returns the latest of a provider's notifications that may have arrived, or else the first that still can.
func (v incidents) findLastMessage(provider string) (last *incident) {
	for _, i := range v {
		if i.trigger.ProviderName != provider {
			continue
		}
		isFirstPending := last == nil && !i.isFinished
		if i.mayHaveArrived || isFirstPending {
			last = i
		}
	}
	return last
}

// isSnoozeAnnounced reports whether the last follow-up is a message that the item was snoozed.
func (i *incident) isSnoozeAnnounced() bool {
	last := i.followUps[len(i.followUps)-1]
	return last.Cleared != nil && last.Cleared.Reason == v1alpha1.ClearSnoozed && !intent.IsResolve(last)
}

// updateFollowUp supersedes a follow-up once it is certain that none of its triggers arrived, and revives it if one is
// delivered later.
func updateFollowUp(in *v1alpha1.Intent, referenced incidents, reason v1alpha1.ClearReason) {
	mayHaveArrived := slices.ContainsFunc(referenced, func(i *incident) bool { return i.mayHaveArrived })
	mayStillArrive := slices.ContainsFunc(referenced, func(i *incident) bool { return !i.isFinished })
	isDesired := !slices.ContainsFunc(referenced, func(i *incident) bool { return i.desired != stateAfter[in.Transition] })
	isDormant := in.Phase == v1alpha1.NotificationSuperseded && in.Reason == v1alpha1.ReasonNothingToClear
	switch {
	case intent.IsPending(in.Phase) && !mayHaveArrived && !mayStillArrive:
		in.Phase = v1alpha1.NotificationSuperseded
		in.Reason = v1alpha1.ReasonNothingToClear
	case isDormant && mayHaveArrived && isDesired:
		in.Phase = v1alpha1.NotificationRecorded
		in.Reason = ""
		if in.Cleared != nil {
			in.Cleared = &v1alpha1.Clearing{OutboxName: in.Cleared.OutboxName, Reason: reason}
		}
	}
}

// newFollowUp returns a follow-up with the next sequence number. Without incidents, one Cleared covers all of a
// provider's notifications in the occurrence.
func newFollowUp(f Facts, d Decision, transition v1alpha1.Transition, i *incident, intents []v1alpha1.Intent) v1alpha1.Intent {
	number := 1
	for j := range intents {
		other := &intents[j]
		if other.Transition == transition && isSameProviderAndOccurrence(other, i.trigger) {
			number = max(number, intent.SequenceNumber(other)+1)
		}
	}
	out := intent.New(intent.Identity{
		WorkItemName: f.Item.Name, WorkItemUID: f.Item.UID, Transition: transition, Detail: strconv.Itoa(number),
		Occurrence: i.trigger.Occurrence, Provider: i.trigger.ProviderName,
	}, f.Now)
	switch {
	case transition == v1alpha1.TransitionAcknowledged:
		out.Acknowledges = i.trigger.OutboxName
	case intent.AppliesIn(f.Item, d.Phase, d.Occurrence, i.trigger):
		// The trigger still applies, so its incident is resolved because a repeat has opened a new one.
		out.Cleared = &v1alpha1.Clearing{Reason: v1alpha1.ClearReplaced, OutboxName: i.trigger.OutboxName}
	case i.provider.OpensIncidents:
		out.Cleared = &v1alpha1.Clearing{Reason: clearReason(f.Item, d), OutboxName: i.trigger.OutboxName}
	default:
		out.Cleared = &v1alpha1.Clearing{Reason: clearReason(f.Item, d)}
	}
	return out
}

// clearReason returns why an item is no longer overdue.
func clearReason(item *v1alpha1.WorkItem, d Decision) v1alpha1.ClearReason {
	if d.Phase == v1alpha1.PhaseCompleted || isNewlyRenewed(item) {
		return v1alpha1.ClearCompleted
	}
	if d.Phase == v1alpha1.PhaseCancelled {
		return v1alpha1.ClearCancelled
	}
	snoozeEndsOccurrence := intent.IsSnoozed(item) && item.Status.Phase == v1alpha1.PhaseOverdue
	snoozeSetsDueAt := item.Spec.SnoozedUntil != nil && item.Spec.SnoozedUntil.Equal(item.DueAt())
	if snoozeEndsOccurrence || snoozeSetsDueAt {
		return v1alpha1.ClearSnoozed
	}
	return v1alpha1.ClearRescheduled
}

// IsBlockedByTrigger reports whether an intent is a follow-up that must not get an outbox yet. It waits until its
// triggers have finished and one may have arrived, so that it never overtakes them.
func IsBlockedByTrigger(f Facts, in *v1alpha1.Intent) bool {
	if !intent.IsFollowUp(in.Transition) {
		return false
	}
	all := delivery{isFinished: true}
	for _, trigger := range intent.ReferencedBy(f.Item.Status.Notifications, in) {
		all = all.plus(newDelivery(trigger, f.Outboxes[trigger.OutboxName]))
	}
	return !all.mayHaveArrived || !all.isFinished
}
