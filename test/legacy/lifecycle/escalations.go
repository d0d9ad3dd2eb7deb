// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// applyEscalations fires every escalation step whose time has come. After a long outage of the operator these may
// be several at once, so that nobody is left out.
func applyEscalations(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	due := item.Spec.DueAt().Time
	steps, heard := item.Spec.Escalations, countNotifiedSteps(item, d)
	for int(d.Level) < len(steps) {
		step := steps[d.Level]
		at := due.Add(step.After.Duration)
		if now.Before(at) {
			d.checkAgainAt(at)
			return
		}
		d.Level++
		d.Fired = append(d.Fired, Firing{Transition: v1alpha1.TransitionEscalated, Level: d.Level, Notify: selectUnnotified(steps[:d.Level], heard)})
	}
}

// countNotifiedSteps counts for each provider how many escalation steps of the decision's occurrence
// it was notified of, or will be. A notification that was given up does not count, because it
// may not have arrived.
func countNotifiedSteps(item *v1alpha1.WorkItem, d *Decision) map[string]int {
	heard := map[string]int{}
	for _, in := range item.Status.Notifications {
		if in.Occurrence == d.Occurrence && in.Transition == v1alpha1.TransitionEscalated &&
			in.Phase != v1alpha1.NotificationDeadLettered && in.Reason != v1alpha1.ReasonGivenUp {
			heard[in.ProviderName]++
		}
	}
	for _, more := range d.Added {
		for _, target := range more.Notify {
			if more.Transition == v1alpha1.TransitionEscalated {
				heard[target.ProviderName]++
			}
		}
	}
	return heard
}

// selectUnnotified returns the providers to notify of the last one of some steps: those that were
// notified of fewer steps than name them. If a step is inserted before one that has fired, the
// latter gets another number and fires again. A provider that was notified of it must not be
// notified again. unheard adds the providers that it returns to heard.
func selectUnnotified(steps []v1alpha1.EscalationStep, heard map[string]int) []v1alpha1.NotifyTarget {
	var out []v1alpha1.NotifyTarget
	for _, target := range steps[len(steps)-1].Notify {
		names := 0
		for _, step := range steps {
			if slices.ContainsFunc(step.Notify, func(t v1alpha1.NotifyTarget) bool { return t.ProviderName == target.ProviderName }) {
				names++
			}
		}
		if heard[target.ProviderName] < names {
			heard[target.ProviderName]++
			out = append(out, target)
		}
	}
	return out
}

// findAddedTargets returns the providers that were added to the transitions of the latest occurrence and
// were not notified yet. A provider that was notified of any step of the occurrence is not
// notified of another one in this way. An inserted step can take the place of one that has
// fired. If its own time has not come, it waits until next.
func findAddedTargets(item *v1alpha1.WorkItem, now time.Time) (out []Firing, next time.Time) {
	escalated := map[string]bool{}
	told := map[string]bool{}
	for _, in := range item.Status.Notifications {
		switch {
		case in.Occurrence != item.Status.Occurrence:
		case in.Transition == v1alpha1.TransitionEscalated:
			escalated[in.ProviderName] = true
		case in.Transition == v1alpha1.TransitionOverdue:
			told[in.ProviderName] = true
		}
	}
	look := func(transition v1alpha1.Transition, level int32, targets []v1alpha1.NotifyTarget, heard map[string]bool) {
		var more []v1alpha1.NotifyTarget
		for _, target := range targets {
			if !heard[target.ProviderName] {
				heard[target.ProviderName] = true
				more = append(more, target)
			}
		}
		if len(more) > 0 {
			out = append(out, Firing{Transition: transition, Level: level, Notify: more})
		}
	}
	look(v1alpha1.TransitionOverdue, 0, item.Spec.Notify, told)
	for i, step := range intent.FiredSteps(item) {
		if at := item.Spec.DueAt().Add(step.After.Duration); now.Before(at) {
			return out, at // The steps are in order.
		}
		look(v1alpha1.TransitionEscalated, int32(i)+1, step.Notify, escalated)
	}
	return out, time.Time{}
}
