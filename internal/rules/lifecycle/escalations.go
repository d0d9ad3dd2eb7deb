// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxEscalationNumber is the schema's limit for the number in an escalation's key.
const maxEscalationNumber = 8

// applyEscalations fires the escalation steps that are due, and sets d.Level to the number of steps that have fired.
// After an operator outage several steps fire at once, so that no provider is skipped.
//
// The committed level does not show which steps have fired, because an edit can add, remove or renumber steps. The function
// therefore checks every step against the recorded intents and status.observedEscalations.
func applyEscalations(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	committedLevel := int(d.Level)
	observed := listObservedDelays(item)
	fired := observed[:min(committedLevel, len(observed))]
	waiting := observed[len(fired):]
	// The status may come from a replica whose clock is ahead. A step that was due on that clock must count as passed here
	// too.
	latestNow := datetime.Later(now, apiutil.TimeOf(item.Status.TransitionTime))
	hasAddedStep := false

	d.Level = 0
	for index, step := range item.Settings().Escalations {
		at := deadline.EscalationStart(item).Add(step.After.Duration)
		delay := v1alpha1.StepDelay(step.After.String())
		unnotified := omitNotified(d, item, step.Notify, func(in *v1alpha1.Intent) bool {
			if in.Reason == v1alpha1.ReasonGivenUp && !slices.Contains(fired, delay) {
				return false // It may never have arrived, so it cannot stand in for a new step.
			}
			return intent.CoversStep(item, in, index)
		})
		// The step's time has passed, but the committed status was not waiting for a step with this delay. The step is
		// either new, or has fired before with another delay. In the second case, its providers must not be notified again.
		mayBeRetimed := !at.After(latestNow) && !slices.Contains(waiting, delay)
		if mayBeRetimed {
			unnotified = omitRetimed(d, item, index, unnotified)
		}
		if len(unnotified) == 0 {
			d.Level++ // The step has fired before.
			continue
		}

		if mayBeRetimed && index < committedLevel {
			// An edit has added this step, or some of its providers, among the steps that have fired.
			added := omitSkippedEdits(d, item, unnotified)
			firings, _ := numberEscalations(d, item, d.Level+1, added)
			d.Added = append(d.Added, firings...)
			if len(firings) > 0 {
				hasAddedStep = true
			}
			d.Level++
			continue
		}
		// An acknowledgement normally stops the escalation here. The exception is an edit that has just added an earlier
		// step. An intent counts for every step of its provider that is due when the intent is recorded (see
		// intent.CoversStep), so the added step's intent would make a later due step look fired. The later steps that are
		// due are therefore recorded now too. Their delivery still waits until the acknowledgement ends.
		if d.IsAcknowledged && !hasAddedStep {
			return
		}
		if now.Before(at) {
			d.checkAgainAt(at)
			return
		}
		firings, withoutNumber := numberEscalations(d, item, d.Level+1, unnotified)
		d.Fired = append(d.Fired, firings...)
		// After many edits, a provider may have no escalation number left for a new key. It gets a repeat instead.
		fireRepeat(d, item, ordinaryRepeat, withoutNumber)
		d.Level++
	}
}

// listObservedDelays returns the delays that the steps had when the status was committed.
func listObservedDelays(item *v1alpha1.WorkItem) []v1alpha1.StepDelay {
	if item.Status.ObservedEscalations == nil {
		return listStepDelays(item) // The formats up to 3b38408 list no steps, so they are assumed to be unchanged.
	}
	return item.Status.ObservedEscalations
}

// listStepDelays returns the value for status.observedEscalations.
func listStepDelays(item *v1alpha1.WorkItem) (delays []v1alpha1.StepDelay) {
	for _, step := range item.Settings().Escalations {
		delays = append(delays, v1alpha1.StepDelay(step.After.String()))
	}
	return delays
}

// omitRetimed removes the targets that already have one escalation for each step that names them, counting the steps up to
// and including index. For example, a user changes the delay of a fired step from 1h to 2h. The step looks new, but its
// provider has one escalation for one step, and is not notified again.
func omitRetimed(d *Decision, item *v1alpha1.WorkItem, index int, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	surplus := CountSurplusEscalations(item.Status.Notifications, d.Occurrence, item.Settings().Escalations[:index+1])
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
		// A held escalation counts like a sent one, because it is usually held after an attempt that may have arrived.
		isSentOrHeld := in.Phase == v1alpha1.NotificationSent || in.Phase == v1alpha1.NotificationHeld
		isReplaced := in.Reason == v1alpha1.ReasonOutdated || in.Reason == v1alpha1.ReasonAlreadyEscalated
		// A pending intent with a reason is suppressed.
		isQueued := intent.IsPending(in.Phase) && in.Reason == ""
		if isSentOrHeld || isReplaced || isQueued { // A dead-lettered escalation, for example, does not count.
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

// numberEscalations returns the firings that notify the targets of a step. Steps are counted from 1.
//
// An escalation's number is part of its idempotency key, so a provider can use each number only once in an occurrence. A
// provider normally gets stepNumber. If an edit has renumbered the steps and the provider has already used stepNumber, the
// provider gets its next free number. The targets that have no free number are returned in withoutNumber.
func numberEscalations(
	d *Decision, item *v1alpha1.WorkItem, stepNumber int32, targets []v1alpha1.NotifyTarget,
) (firings []Firing, withoutNumber []v1alpha1.NotifyTarget) {
	withoutNumber = targets
	for offset := int32(0); offset < maxEscalationNumber && len(withoutNumber) > 0; offset++ {
		number := (stepNumber-1+offset)%maxEscalationNumber + 1 // After the highest number, the search continues with 1.
		numbered := findTargetsWithFreeNumber(d, item, number, withoutNumber)
		if len(numbered) > 0 {
			firings = append(firings, Firing{Transition: v1alpha1.TransitionEscalated, Level: number, Notify: numbered})
			withoutNumber = omitTargets(withoutNumber, numbered)
		}
	}
	return firings, withoutNumber
}

// findTargetsWithFreeNumber returns the targets whose provider has not yet used this escalation number in the occurrence.
// Reusing a number would repeat an idempotency key. Intents store the number as EscalationLevel, and firings as Level.
func findTargetsWithFreeNumber(
	d *Decision, item *v1alpha1.WorkItem, number int32, targets []v1alpha1.NotifyTarget,
) []v1alpha1.NotifyTarget {
	targets = omitNotified(d, item, targets, func(in *v1alpha1.Intent) bool { return in.EscalationLevel == number })
	// An earlier step of this decision may have used the number too. Its intents are not in the status yet.
	for _, firing := range slices.Concat(d.Fired, d.Added) {
		if firing.Level == number {
			targets = omitTargets(targets, firing.Notify)
		}
	}
	return targets
}

// applyAddedTargets notifies the providers that were added to spec.notify during the latest occurrence.
func applyAddedTargets(d *Decision, item *v1alpha1.WorkItem) {
	added := omitNotified(d, item, item.Settings().Notify, func(in *v1alpha1.Intent) bool {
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
