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

// applyEscalations sets d.Level to the number of steps that have fired, and notifies their providers. After an operator
// outage several steps fire at once, so that no provider is skipped.
//
// An edit renumbers the steps, so the committed level does not show which of them have fired. The intents' times and
// status.observedEscalations do.
func applyEscalations(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	committedLevel := d.Level
	addedBefore := len(d.Added)
	// The replica that committed the level may have a clock that is ahead.
	latestNow := datetime.Later(now, apiutil.TimeOf(item.Status.TransitionTime))

	// d.Level is also the index of the step under review, so returning from the loop leaves the number of fired steps.
	for d.Level = 0; int(d.Level) < len(item.Spec.Escalations); d.Level++ {
		step := item.Spec.Escalations[d.Level]
		at := item.DueAt().Add(step.After.Duration)
		unnotified := omitNotified(d, item, step.Notify, func(in *v1alpha1.Intent) bool {
			return intent.CoversStep(item, in, int(d.Level))
		})
		// A step whose time has passed, and which the status did not expect, may be a fired step with an edited delay.
		mayBeRetimed := !at.After(latestNow) && !wasScheduled(item, committedLevel, step)
		if mayBeRetimed {
			unnotified = omitRetimed(d, item, unnotified)
		}
		if len(unnotified) == 0 {
			continue
		}
		if mayBeRetimed && d.Level < committedLevel {
			// An edit has added this step, or some of its providers, among the steps that have fired.
			added := omitOlderEdits(d, item, unnotified)
			d.Added, _ = appendStep(d.Added, d, item, added)
			continue
		}
		// An acknowledgement stops the escalation, unless a step was added above. That step's intent would cover the later
		// steps that are due (see intent.CoversStep), so they are recorded with it. All are delivered when the
		// acknowledgement ends.
		hasAddedStep := len(d.Added) > addedBefore
		if d.IsAcknowledged && !hasAddedStep {
			return
		}
		if now.Before(at) {
			d.checkAgainAt(at)
			return
		}
		var withoutNumber []v1alpha1.NotifyTarget
		d.Fired, withoutNumber = appendStep(d.Fired, d, item, unnotified)
		fireRepeat(d, item, "", withoutNumber) // A provider that has used all escalation numbers gets a repeat instead.
	}
}

// wasScheduled reports whether a step was still to fire when the status was committed with this level. If the status lists
// no steps, as that of an older version does, they are assumed to be unchanged.
func wasScheduled(item *v1alpha1.WorkItem, level int32, step v1alpha1.EscalationStep) bool {
	observed := item.Status.ObservedEscalations
	if observed == nil {
		observed = listStepDelays(item)
	}
	fired := min(int(level), len(observed))
	return slices.Contains(observed[fired:], v1alpha1.StepDelay(step.After.Duration.String()))
}

// listStepDelays returns the value for status.observedEscalations.
func listStepDelays(item *v1alpha1.WorkItem) (delays []v1alpha1.StepDelay) {
	for _, step := range item.Spec.Escalations {
		delays = append(delays, v1alpha1.StepDelay(step.After.Duration.String()))
	}
	return delays
}

// omitRetimed removes the targets that have an escalation for each step that names them, up to the one that follows
// d.Level. Otherwise, changing a step from 1h to 2h would notify again about every item that has long been overdue.
func omitRetimed(d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	surplus := CountSurplusEscalations(item.Status.Notifications, d.Occurrence, item.Spec.Escalations[:d.Level+1])
	return slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return surplus[t.ProviderName] >= 0 })
}

// CountSurplusEscalations returns, by provider, how many more escalations it has in an occurrence than steps name it. It
// counts those that are Sent, Held, replaced by a later notification, or pending and not suppressed.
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

// appendStep appends the firings of the step that follows d.Level. It also returns the targets that have no number left.
func appendStep(
	firings []Firing, d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget,
) ([]Firing, []v1alpha1.NotifyTarget) {
	// A provider that has used the step's own number before an edit takes its next free one.
	for offset := int32(0); offset < maxEscalationNumber && len(targets) > 0; offset++ {
		number := (d.Level+offset)%maxEscalationNumber + 1
		free := omitNotified(d, item, targets, func(in *v1alpha1.Intent) bool { return in.EscalationLevel == number })
		for _, other := range slices.Concat(d.Fired, d.Added) {
			if other.Level == number {
				free = omitTargets(free, other.Notify)
			}
		}
		if len(free) > 0 {
			firings = append(firings, Firing{Transition: v1alpha1.TransitionEscalated, Level: number, Notify: free})
			targets = omitTargets(targets, free)
		}
	}
	return firings, targets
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
		if in := &item.Status.Notifications[i]; in.Occurrence == d.Occurrence && matches(in) {
			targets = omitTargets(targets, []v1alpha1.NotifyTarget{{ProviderName: in.ProviderName}})
		}
	}
	return targets
}

func omitTargets(targets, omitted []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	return slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return slices.Contains(omitted, t) })
}
