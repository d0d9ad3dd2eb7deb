// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// applyEscalations fires every escalation step that is due. After an operator outage several steps fire at once, so
// that no provider is skipped.
func applyEscalations(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	due := item.Spec.DueAt().Time
	steps, notified := item.Spec.Escalations, countNotifiedSteps(item, d)
	for int(d.Level) < len(steps) {
		step := steps[d.Level]
		at := due.Add(step.After.Duration)
		if now.Before(at) {
			d.checkAgainAt(at)
			return
		}
		d.Level++
		d.Fired = append(d.Fired, Firing{Transition: v1alpha1.TransitionEscalated, Level: d.Level, Notify: selectUnnotified(steps[:d.Level], notified)})
	}
}

// countNotifiedSteps returns, per provider, the number of sent or pending escalations in the decision's occurrence.
// DeadLettered and GivenUp notifications do not count, because they may not have arrived.
func countNotifiedSteps(item *v1alpha1.WorkItem, d *Decision) map[string]int {
	notified := map[string]int{}
	for _, in := range item.Status.Notifications {
		if in.Occurrence == d.Occurrence && in.Transition == v1alpha1.TransitionEscalated &&
			in.Phase != v1alpha1.NotificationDeadLettered && in.Reason != v1alpha1.ReasonGivenUp {
			notified[in.ProviderName]++
		}
	}
	for _, added := range d.Added {
		for _, target := range added.Notify {
			if added.Transition == v1alpha1.TransitionEscalated {
				notified[target.ProviderName]++
			}
		}
	}
	return notified
}

// selectUnnotified returns the providers to notify for the last of steps, and counts them in notified. A provider is
// selected if more steps name it than it has been notified of.
//
// Inserting a step renumbers the later ones, so a step that has fired can fire again. Counting prevents a duplicate.
func selectUnnotified(steps []v1alpha1.EscalationStep, notified map[string]int) []v1alpha1.NotifyTarget {
	var out []v1alpha1.NotifyTarget
	for _, target := range steps[len(steps)-1].Notify {
		mentions := 0
		for _, step := range steps {
			if slices.ContainsFunc(step.Notify, func(t v1alpha1.NotifyTarget) bool { return t.ProviderName == target.ProviderName }) {
				mentions++
			}
		}
		if notified[target.ProviderName] < mentions {
			notified[target.ProviderName]++
			out = append(out, target)
		}
	}
	return out
}

// applyAddedTargets sets d.Added to the providers that were added to the spec after their transition fired in the latest
// occurrence. A provider that already has an escalation in this occurrence does not get another one this way.
//
// An inserted step can take the number of one that has fired. Its providers are added when it is due.
func applyAddedTargets(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	escalated := map[string]bool{}
	notified := map[string]bool{}
	for _, in := range item.Status.Notifications {
		switch {
		case in.Occurrence != item.Status.Occurrence:
		case in.Transition == v1alpha1.TransitionEscalated:
			escalated[in.ProviderName] = true
		case in.Transition == v1alpha1.TransitionOverdue:
			notified[in.ProviderName] = true
		}
	}
	collect := func(transition v1alpha1.Transition, level int32, targets []v1alpha1.NotifyTarget, seen map[string]bool) {
		var added []v1alpha1.NotifyTarget
		for _, target := range targets {
			if !seen[target.ProviderName] {
				seen[target.ProviderName] = true
				added = append(added, target)
			}
		}
		if len(added) > 0 {
			d.Added = append(d.Added, Firing{Transition: transition, Level: level, Notify: added})
		}
	}
	collect(v1alpha1.TransitionOverdue, 0, item.Spec.Notify, notified)
	for i, step := range intent.FiredSteps(item) {
		if at := item.Spec.DueAt().Add(step.After.Duration); now.Before(at) {
			d.checkAgainAt(at)
			return // Later steps are not due either.
		}
		collect(v1alpha1.TransitionEscalated, int32(i)+1, step.Notify, escalated)
	}
}
