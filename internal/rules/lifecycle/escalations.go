// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxEscalationNumber is the schema's limit for the number in an escalation's key.
const maxEscalationNumber = 8

// applyEscalations fires the escalation steps that are due, and sets d.Level to the number of steps that have fired.
// After an operator outage several steps fire at once, so that no provider is skipped.
//
// It reviews all steps each time, because an edit can renumber them. The committed level then does not show which of them
// have fired. The intents' times and status.observedEscalations do.
func applyEscalations(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	committedLevel := int(d.Level)
	// The replica that committed the level may have a clock that is ahead.
	latestNow := datetime.Later(now, apiutil.TimeOf(item.Status.TransitionTime))
	hasAddedStep := false

	d.Level = 0
	for index, step := range item.Spec.Escalations {
		at := item.DueAt().Add(step.After.Duration)
		unnotified := omitNotified(d, item, step.Notify, func(in *v1alpha1.Intent) bool {
			return intent.CoversStep(item, in, index)
		})
		// A step whose time has passed, and which the status did not expect, may be a fired step with an edited delay.
		mayBeRetimed := !at.After(latestNow) && !wasScheduled(item, committedLevel, step)
		if mayBeRetimed {
			unnotified = omitRetimed(d, item, index, unnotified)
		}
		if len(unnotified) == 0 {
			d.Level++ // The step has fired before.
			continue
		}

		if mayBeRetimed && index < committedLevel {
			// An edit has added this step, or some of its providers, among the steps that have fired.
			added := omitOlderEdits(d, item, unnotified)
			firings, _ := numberEscalations(d, item, d.Level+1, added)
			d.Added = append(d.Added, firings...)
			if len(firings) > 0 {
				hasAddedStep = true
			}
			d.Level++
			continue
		}
		// An acknowledgement stops the escalation, unless a step was added above. That step's intent would cover the later
		// steps that are due (see intent.CoversStep), so they are recorded with it. All are delivered when the
		// acknowledgement ends.
		if d.IsAcknowledged && !hasAddedStep {
			return
		}
		if now.Before(at) {
			d.checkAgainAt(at)
			return
		}
		firings, withoutNumber := numberEscalations(d, item, d.Level+1, unnotified)
		d.Fired = append(d.Fired, firings...)
		fireRepeat(d, item, ordinaryRepeat, withoutNumber) // A provider that has used all numbers gets a repeat instead.
		d.Level++
	}
}

// wasScheduled reports whether the committed status expected a step with this delay to fire later.
func wasScheduled(item *v1alpha1.WorkItem, committedLevel int, step v1alpha1.EscalationStep) bool {
	observed := item.Status.ObservedEscalations
	if observed == nil {
		observed = listStepDelays(item) // Older versions list no steps, so they are assumed to be unchanged.
	}
	fired := min(committedLevel, len(observed))
	return slices.Contains(observed[fired:], v1alpha1.StepDelay(step.After.Duration.String()))
}

// listStepDelays returns the value for status.observedEscalations.
func listStepDelays(item *v1alpha1.WorkItem) (delays []v1alpha1.StepDelay) {
	for _, step := range item.Spec.Escalations {
		delays = append(delays, v1alpha1.StepDelay(step.After.Duration.String()))
	}
	return delays
}

// omitRetimed returns the targets that lack an escalation: the steps up to and including this index name them more often
// than they were notified. Otherwise, changing a step from 1h to 2h would notify again about every item that has long
// been overdue.
func omitRetimed(d *Decision, item *v1alpha1.WorkItem, index int, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	surplus := CountSurplusEscalations(item.Status.Notifications, d.Occurrence, item.Spec.Escalations[:index+1])
	hasEnough := func(target v1alpha1.NotifyTarget) bool { return surplus[target.ProviderName] >= 0 }
	return slices.DeleteFunc(slices.Clone(targets), hasEnough)
}

// CountSurplusEscalations returns, for each provider, the number of its escalations in an occurrence minus the number of
// steps that name it. For example, a provider that two steps name and that has one escalation has a surplus of -1.
func CountSurplusEscalations(intents []v1alpha1.Intent, occurrence int32, steps []v1alpha1.EscalationStep) map[string]int {
	surplus := map[string]int{}
	for _, in := range intents {
		if in.Occurrence != occurrence || in.Transition != v1alpha1.TransitionEscalated {
			continue
		}
		isDelivered := in.Phase == v1alpha1.NotificationSent || in.Phase == v1alpha1.NotificationHeld
		isReplaced := in.Reason == v1alpha1.ReasonOutdated
		isQueued := intent.IsPending(in.Phase) && in.Reason == ""
		if isDelivered || isReplaced || isQueued {
			surplus[in.ProviderName]++
		}
	}
	for _, step := range steps {
		for _, target := range step.Notify {
			surplus[target.ProviderName]--
		}
	}
	return surplus
}

// numberEscalations returns the firings that notify the targets of a step, which is counted from 1. An escalation's number
// is part of its key, so a provider can use each number once in an occurrence. It gets the step's own number, or the next
// free one if it has used that before an edit. The targets that have used all numbers are returned separately.
func numberEscalations(
	d *Decision, item *v1alpha1.WorkItem, stepNumber int32, targets []v1alpha1.NotifyTarget,
) (firings []Firing, withoutNumber []v1alpha1.NotifyTarget) {
	withoutNumber = targets
	for offset := int32(0); offset < maxEscalationNumber && len(withoutNumber) > 0; offset++ {
		number := (stepNumber-1+offset)%maxEscalationNumber + 1 // After the highest number, the search continues with 1.
		numbered := omitUsersOfNumber(d, item, number, withoutNumber)
		if len(numbered) > 0 {
			firings = append(firings, Firing{Transition: v1alpha1.TransitionEscalated, Level: number, Notify: numbered})
			withoutNumber = omitTargets(withoutNumber, numbered)
		}
	}
	return firings, withoutNumber
}

// omitUsersOfNumber returns the targets that have no escalation with this number, in the status or in the decision.
func omitUsersOfNumber(
	d *Decision, item *v1alpha1.WorkItem, number int32, targets []v1alpha1.NotifyTarget,
) []v1alpha1.NotifyTarget {
	targets = omitNotified(d, item, targets, func(in *v1alpha1.Intent) bool { return in.EscalationLevel == number })
	for _, firing := range slices.Concat(d.Fired, d.Added) {
		if firing.Level == number {
			targets = omitTargets(targets, firing.Notify)
		}
	}
	return targets
}

// applyAddedTargets notifies the providers that were added to spec.notify during the latest occurrence.
func applyAddedTargets(d *Decision, item *v1alpha1.WorkItem) {
	added := omitNotified(d, item, item.Spec.Notify, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionOverdue
	})
	if len(added) > 0 {
		d.Added = append(d.Added, Firing{Transition: v1alpha1.TransitionOverdue, Notify: added})
	}
}

// omitNotified returns the targets that have no matching intent in the decision's occurrence.
func omitNotified(
	d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget, matches func(*v1alpha1.Intent) bool,
) []v1alpha1.NotifyTarget {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Occurrence == d.Occurrence && matches(in) {
			targets = omitTargets(targets, []v1alpha1.NotifyTarget{{ProviderName: in.ProviderName}})
		}
	}
	return targets
}

func omitTargets(targets, omitted []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	return slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return slices.Contains(omitted, t) })
}
