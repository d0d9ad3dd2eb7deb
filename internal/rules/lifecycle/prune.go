// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxFailedResolves is how many failed resolves are kept, with their triggers, so that they cannot fill the status. The
// outboxes of older ones remain.
const maxFailedResolves = 256

// maxFormerDueTimes is for how many former due times a reminder is kept.
const maxFormerDueTimes = 16

// prune removes finished intents that are no longer needed, which bounds the size of the status. It runs after new
// intents are added, because their sequence numbers continue from the old ones.
func prune(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	view := newIncidents(f, d, intents)
	isNeeded := map[*v1alpha1.Intent]bool{}
	failedResolves := 0
	for n, i := range slices.Backward(view) {
		keepsFailedResolve := slices.ContainsFunc(i.followUps, intent.IsFailedResolve) && failedResolves < maxFailedResolves
		if keepsFailedResolve {
			failedResolves++
		}
		if keepsFailedResolve || i.isCurrent(d, view[n+1:]) || i.hasUnreported(f) {
			isNeeded[i.trigger] = true
			for _, in := range slices.Concat(i.findNeededRetriggers(f), i.followUps) {
				isNeeded[in] = true
			}
		}
	}

	var out []v1alpha1.Intent
	for n := range intents {
		in := &intents[n]
		if !isReported(f, in) || isNeeded[in] || hasLastNumber(d, in, intents[n+1:]) {
			out = append(out, *in)
		}
	}
	return out
}

// isCurrent reports whether an incident belongs to the latest or the upcoming occurrence, and its record is still of use.
func (i *incident) isCurrent(d Decision, later incidents) bool {
	if i.trigger.Occurrence < d.Occurrence {
		return false
	}
	return !i.isObsolete(d, later) || i.hasLastReceipt(later)
}

// hasUnreported reports whether the committed status lacks the result of an incident's trigger, retriggers or Cleared.
func (i *incident) hasUnreported(f Facts) bool {
	if !isReported(f, i.trigger) {
		return true
	}
	if slices.ContainsFunc(i.retriggers, func(in *v1alpha1.Intent) bool { return !isReported(f, in) }) {
		return true
	}
	return slices.ContainsFunc(i.followUps, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionCleared && !isReported(f, in)
	})
}

// hasLastNumber reports whether an intent is the follow-up from whose sequence number the next one would continue.
func hasLastNumber(d Decision, in *v1alpha1.Intent, later []v1alpha1.Intent) bool {
	if !intent.IsFollowUp(in.Transition) || in.Occurrence < d.Occurrence {
		return false
	}
	return !slices.ContainsFunc(later, func(other v1alpha1.Intent) bool { return isSameSeries(in, &other) })
}

// findNeededRetriggers returns the last retrigger, and the last one that may have arrived.
func (i *incident) findNeededRetriggers(f Facts) (out []*v1alpha1.Intent) {
	for _, in := range slices.Backward(i.retriggers) {
		if newDelivery(in, f.Outboxes[in.OutboxName]).mayHaveArrived {
			return append(out, in)
		}
		if len(out) == 0 {
			out = append(out, in)
		}
	}
	return out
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
	return PhaseOf(in, f.Outboxes[in.OutboxName]) == in.Phase
}

// isSameSeries reports whether two intents share a sequence of numbers.
func isSameSeries(a, b *v1alpha1.Intent) bool {
	return a.Transition == b.Transition && isSameProviderAndOccurrence(a, b)
}

// isObsolete reports whether later incidents have made the record of a reminder or a repeat unnecessary.
func (i *incident) isObsolete(d Decision, later incidents) bool {
	if _, _, isReminder := intent.ParseReminder(i.trigger); isReminder {
		// A reminder of the upcoming occurrence stops applying when, for example, the due time moves.
		noLongerApplies := i.trigger.Occurrence > d.Occurrence && i.desired == resolved
		return noLongerApplies && canForgetReminder(i.trigger, later)
	}
	if i.trigger.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	state := i.observed()
	isOpen := state == triggered || state == acknowledged
	if isOpen && i.provider.OpensIncidents && i.provider.SendsResolved {
		return false // It still has to be resolved.
	}
	return slices.ContainsFunc(later, func(other *incident) bool {
		if i.mayHaveArrived && !other.mayHaveArrived {
			return false // The last repeat that may have arrived is kept.
		}
		return isSameSeries(i.trigger, other.trigger)
	})
}

// hasLastReceipt reports whether a trigger is the last one to identify the ticket or message of its occurrence.
func (i *incident) hasLastReceipt(later incidents) bool {
	if i.trigger.Receipt == "" || i.provider.OpensIncidents {
		return false
	}
	return !slices.ContainsFunc(later, func(other *incident) bool {
		return other.trigger.Receipt != "" && isSameProviderAndOccurrence(other.trigger, i.trigger)
	})
}

// canForgetReminder reports whether later reminders have replaced one for a former due time. That due time may return
// and must not be announced twice, so its last reminder is kept longer. So is a resend, whose number must not be reused.
func canForgetReminder(in *v1alpha1.Intent, later incidents) bool {
	before, due, _ := intent.ParseReminder(in)
	laterDueTimes := map[time.Time]bool{}
	hasCloserReminder := false // It has the same due time, and this lead time or a shorter one.
	for _, other := range later {
		otherBefore, otherDue, isReminder := intent.ParseReminder(other.trigger)
		if !isReminder {
			continue
		}
		laterDueTimes[otherDue] = true
		if otherDue.Equal(due) && otherBefore <= before {
			hasCloserReminder = true
		}
	}
	if len(laterDueTimes) > maxFormerDueTimes {
		return true
	}
	if intent.ResendNumber(in.IdempotencyKey) > 0 {
		return false
	}
	hasOtherDueTime := len(laterDueTimes) > 1
	return hasCloserReminder && hasOtherDueTime
}
