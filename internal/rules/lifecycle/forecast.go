// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"iter"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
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
		at := now // The time of the simulated reconcile. It is zero once no further reconcile is scheduled.
		for step := 0; step < maxForecastSteps && !at.IsZero(); step++ {
			fired, next := simulateReconcile(item, providers, at)
			if step == 0 {
				at = next
				continue // The first reconcile fires what is due already, which is not part of the forecast.
			}
			for _, firing := range fired {
				if !yield(Upcoming{firing, at}) {
					return
				}
				if firing.Transition == v1alpha1.TransitionRepeated {
					stopRepeats(item) // Otherwise they would never end.
				}
			}
			at = next
		}
	}
}

func stopRepeats(item *v1alpha1.WorkItem) {
	item.Spec.RepeatEvery = ""
	if inherited := item.Status.Inherited; inherited != nil {
		inherited.RepeatEvery = ""
	}
}

// NextNotification returns the first result of Forecast. Its time is zero if there is none.
func NextNotification(item *v1alpha1.WorkItem, providers Providers, now time.Time) Upcoming {
	for next := range Forecast(item, providers, now) {
		return next
	}
	return Upcoming{}
}

// simulateReconcile changes the item's status as a reconcile and successful deliveries would. It returns the transitions
// that users would notice, and the time of the next reconcile.
func simulateReconcile(item *v1alpha1.WorkItem, providers Providers, now time.Time) (fired []Firing, next time.Time) {
	d := Evaluate(item, providers, now)
	endsAcknowledgement := intent.IsAcknowledged(item) && !d.IsAcknowledged
	if endsAcknowledgement {
		// The steps that the acknowledgement suppressed are sent now. They fired earlier, so d.Fired does not list them.
		fired = findDeferredSteps(item)
	}
	fired = append(fired, d.Fired...)

	// The next simulated reconcile reads this status. It must record what starts or stops notifications, or that would happen
	// again. A stale status is replaced too, or the rules for a new edit or an operator upgrade would apply at every step.
	isStatusStale := item.Status.ObservedGeneration != item.Generation || lacksUID(&item.Status)
	if d.IsUrgent(item) || isStatusStale || d.Edit.HasMoved {
		observed := history.Of(item, now)
		item.Status = buildStatus(Facts{Item: item, Now: now, Providers: providers}, d, withoutOutboxes)
		item.Status.History = observed
	}
	simulateDelivery(item)

	fired = slices.DeleteFunc(fired, func(firing Firing) bool { return isFullySuppressed(item, d, firing, now) })
	return fired, d.NextCheck
}

// simulateDelivery marks the item's pending notifications as Sent, and skips those that are suppressed. A notification with
// the reason Lapsed is treated as pending, because the controller revives it when, for example, the acknowledgement ends.
func simulateDelivery(item *v1alpha1.WorkItem) {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		isUnsent := intent.IsPending(in.Phase) || in.Reason == v1alpha1.ReasonLapsed
		if isUnsent && !intent.IsSuppressed(item, in) {
			in.Phase = v1alpha1.NotificationSent
			in.Reason = ""
		}
	}
}

// isFullySuppressed reports whether a transition has notifications, and all of them are suppressed.
func isFullySuppressed(item *v1alpha1.WorkItem, d Decision, firing Firing, now time.Time) bool {
	if len(firing.Notify) == 0 {
		return false // The forecast still shows when an item without providers becomes overdue.
	}
	for _, target := range firing.Notify {
		in := firing.newIntent(item, d, target, now)
		if !intent.IsSuppressed(item, &in) {
			return false
		}
	}
	return true
}

// findDeferredSteps returns the overdue notifications and escalations that wait for the acknowledgement to end.
func findDeferredSteps(item *v1alpha1.WorkItem) []Firing {
	var steps []Firing
	for _, in := range item.Status.Notifications {
		if !isLapsedStep(&in) || !intent.IsOngoing(&item.Status, in.Occurrence) {
			continue
		}
		// Consecutive intents of the same level form one step.
		startsStep := len(steps) == 0 || steps[len(steps)-1].Level != in.EscalationLevel
		if startsStep {
			steps = append(steps, Firing{Transition: in.Transition, Level: in.EscalationLevel})
		}
		last := &steps[len(steps)-1]
		last.Notify = append(last.Notify, v1alpha1.NotifyTarget{ProviderName: in.ProviderName})
	}
	return steps
}
