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
	failed := 0
	for n, i := range slices.Backward(view) {
		awaitsClearing := slices.ContainsFunc(i.followUps, func(in *v1alpha1.Intent) bool {
			return in.Transition == v1alpha1.TransitionCleared && !isReported(f, in)
		})
		if slices.ContainsFunc(i.followUps, intent.IsFailedResolve) && failed < maxFailedResolves {
			awaitsClearing = true
			failed++
		}
		hasUnreportedRetrigger := slices.ContainsFunc(i.retriggers, func(in *v1alpha1.Intent) bool { return !isReported(f, in) })
		isCurrent := i.trigger.Occurrence >= d.Occurrence && (!i.isObsolete(d, view[n+1:]) || i.hasLastReceipt(view[n+1:]))
		if !isCurrent && !awaitsClearing && !hasUnreportedRetrigger && isReported(f, i.trigger) {
			continue
		}
		for _, in := range slices.Concat([]*v1alpha1.Intent{i.trigger}, i.findNeededRetriggers(f), i.followUps) {
			isNeeded[in] = true
		}
	}
	var out []v1alpha1.Intent
	for n := range intents {
		in := &intents[n]
		hasLastNumber := intent.IsFollowUp(in.Transition) && in.Occurrence >= d.Occurrence &&
			!slices.ContainsFunc(intents[n+1:], func(later v1alpha1.Intent) bool { return isSameSeries(in, &later) })
		if !isReported(f, in) || isNeeded[in] || hasLastNumber {
			out = append(out, *in)
		}
	}
	return out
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
	return committed != nil && committed.Phase == in.Phase && !intent.IsPending(in.Phase) && PhaseOf(in, f.Outboxes[in.OutboxName]) == in.Phase
}

// isSameSeries reports whether two intents share a sequence of numbers.
func isSameSeries(a, b *v1alpha1.Intent) bool {
	return a.Transition == b.Transition && a.ProviderName == b.ProviderName && a.Occurrence == b.Occurrence
}

// isObsolete reports whether later incidents have made the record of a reminder or a repeat unnecessary.
func (i *incident) isObsolete(d Decision, later incidents) bool {
	if _, _, isReminder := intent.ParseReminder(i.trigger); isReminder {
		return i.trigger.Occurrence > d.Occurrence && i.desired == resolved && canForgetReminder(i.trigger, later)
	}
	if i.trigger.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	if state := i.observed(); i.provider.OpensIncidents && i.provider.SendsResolved && state != notTriggered && state != resolved {
		return false // It still has to be resolved.
	}
	return slices.ContainsFunc(later, func(other *incident) bool {
		return isSameSeries(i.trigger, other.trigger) && (other.mayHaveArrived || !i.mayHaveArrived)
	})
}

// hasLastReceipt reports whether a trigger is the last one to identify the ticket or message of its occurrence.
func (i *incident) hasLastReceipt(later incidents) bool {
	in := i.trigger
	return in.Receipt != "" && !i.provider.OpensIncidents && !slices.ContainsFunc(later, func(other *incident) bool {
		return other.trigger.Receipt != "" && other.trigger.ProviderName == in.ProviderName && other.trigger.Occurrence == in.Occurrence
	})
}

// canForgetReminder reports whether later reminders have replaced one for a former due time. That due time may return
// and must not be announced twice, so its last reminder is kept longer. So is a resend, whose number must not be reused.
func canForgetReminder(in *v1alpha1.Intent, later incidents) bool {
	before, due, _ := intent.ParseReminder(in)
	dueTimes := map[time.Time]bool{} // True if it has a reminder with this lead time or a shorter one.
	for _, other := range later {
		if otherBefore, otherDue, ok := intent.ParseReminder(other.trigger); ok {
			dueTimes[otherDue] = dueTimes[otherDue] || otherBefore <= before
		}
	}
	return (dueTimes[due] && len(dueTimes) > 1 && intent.ResendNumber(in.IdempotencyKey) == 0) || len(dueTimes) > maxFormerDueTimes
}
