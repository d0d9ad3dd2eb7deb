// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"iter"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxForecastSteps bounds the work for a status with implausible times.
const maxForecastSteps = 256

// Upcoming is a transition that will fire.
type Upcoming struct {
	Firing
	At time.Time
}

// Forecast yields the transitions that fire after now if no user acts and every notification is delivered. It runs the
// controller's rules on a copy of the item. Only the first repeat is included.
func Forecast(item *v1alpha1.WorkItem, providers Providers, now time.Time) iter.Seq[Upcoming] {
	return func(yield func(Upcoming) bool) {
		item := item.DeepCopy()
		at := now
		for step := 0; step < maxForecastSteps && !at.IsZero(); step++ {
			fired, next := simulateReconcile(item, providers, at)
			if step == 0 {
				fired = nil // These are due already.
			}
			for _, firing := range fired {
				if !yield(Upcoming{firing, at}) {
					return
				}
				if firing.Transition == v1alpha1.TransitionRepeated {
					item.Spec.RepeatEvery = ""
				}
			}
			at = next
		}
	}
}

// NextNotification returns the first result of Forecast. Its time is zero if there is none.
func NextNotification(item *v1alpha1.WorkItem, providers Providers, now time.Time) Upcoming {
	for next := range Forecast(item, providers, now) {
		return next
	}
	return Upcoming{}
}

// simulateReconcile updates the status of item. It returns the transitions that fired and are not suppressed, and the
// next time at which one can fire.
func simulateReconcile(item *v1alpha1.WorkItem, providers Providers, now time.Time) (fired []Firing, next time.Time) {
	d := Evaluate(item, providers, now)
	if intent.IsAcknowledged(item) && !d.IsAcknowledged {
		fired = findDeferredSteps(item)
	}
	fired = append(fired, d.Fired...)

	isStatusStale := item.Status.ObservedGeneration != item.Generation || isFromOlderVersion(&item.Status)
	if d.IsUrgent(item) || isStatusStale {
		item.Status = buildStatus(Facts{Item: item, Now: now, Providers: providers}, d, withoutOutboxes)
	}
	// Assume that every notification is delivered unless it is suppressed.
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		isUnsent := intent.IsPending(in.Phase) || in.Reason == v1alpha1.ReasonLapsed
		if isUnsent && !intent.IsSuppressed(item, in) {
			in.Phase = v1alpha1.NotificationSent
			in.Reason = ""
		}
	}

	isFullySuppressed := func(firing Firing) bool {
		for _, target := range firing.Notify {
			in := firing.newIntent(item, d, target, now)
			if !intent.IsSuppressed(item, &in) {
				return false
			}
		}
		return len(firing.Notify) > 0 // An item without providers still becomes overdue.
	}
	return slices.DeleteFunc(fired, isFullySuppressed), d.NextCheck
}

// findDeferredSteps returns the overdue notifications and escalations that wait for the acknowledgement to end.
func findDeferredSteps(item *v1alpha1.WorkItem) []Firing {
	var steps []Firing
	for _, in := range item.Status.Notifications {
		if !isLapsedStep(&in) || !intent.IsOngoing(&item.Status, in.Occurrence) {
			continue
		}
		if len(steps) == 0 || steps[len(steps)-1].Level != in.EscalationLevel {
			steps = append(steps, Firing{Transition: in.Transition, Level: in.EscalationLevel})
		}
		last := &steps[len(steps)-1]
		last.Notify = append(last.Notify, v1alpha1.NotifyTarget{ProviderName: in.ProviderName})
	}
	return steps
}
