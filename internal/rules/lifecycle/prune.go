// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxRepeatedIncidents is how many delivered repeats are kept for a provider that opens incidents. Each one opened an
// incident that has to be resolved.
const maxRepeatedIncidents = 50

// prune removes finished intents that are no longer needed, which bounds the size of the status. It runs after new
// intents are added, because their sequence numbers continue from the old ones.
func prune(f Facts, d Decision, intents []v1alpha1.Intent) []v1alpha1.Intent {
	view := newIncidents(f, d, intents)
	isNeeded := map[*v1alpha1.Intent]bool{}
	for n, i := range view {
		awaitsClearing := slices.ContainsFunc(i.followUps, func(in *v1alpha1.Intent) bool {
			return in.Transition == v1alpha1.TransitionCleared && !isReported(f, in)
		})
		isNeeded[i.trigger] = awaitsClearing || (i.trigger.Occurrence >= d.Occurrence && !i.isObsolete(d, view[n+1:]))
		for _, followUp := range i.followUps {
			isNeeded[followUp] = followUp.Occurrence >= d.Occurrence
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

// isReported reports whether a notification has finished and the committed status shows it.
func isReported(f Facts, in *v1alpha1.Intent) bool {
	committed := f.Item.Status.Notification(in.OutboxName)
	return committed != nil && committed.Phase == in.Phase && !IsPending(in.Phase) && PhaseOf(in, f.Outboxes[in.OutboxName]) == in.Phase
}

// isSameSeries reports whether two intents share a sequence of numbers.
func isSameSeries(a, b *v1alpha1.Intent) bool {
	return a.Transition == b.Transition && a.ProviderName == b.ProviderName && a.Occurrence == b.Occurrence
}

// isObsolete reports whether later incidents have made the record of a reminder or a repeat unnecessary.
func (i *incident) isObsolete(d Decision, later incidents) bool {
	if _, due, isReminder := intent.ParseReminder(i.trigger); isReminder {
		// Until there is a reminder for another due time, this due time may return and must not be announced twice.
		return i.trigger.Occurrence > d.Occurrence && i.desired == resolved && slices.ContainsFunc(later, func(other *incident) bool {
			_, otherDue, ok := intent.ParseReminder(other.trigger)
			return ok && !otherDue.Equal(due)
		})
	}
	if i.trigger.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	keep, newer := 1, 0
	if i.provider.OpensIncidents && i.hasOutbox && i.mayHaveArrived {
		keep = maxRepeatedIncidents
	}
	for _, other := range later {
		if isSameSeries(i.trigger, other.trigger) && (other.mayHaveArrived || !i.mayHaveArrived) {
			newer++
		}
	}
	return newer >= keep
}
