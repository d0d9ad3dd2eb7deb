// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
)

// QuietHours returns the value of Facts.Quiet: the quiet hours of each provider that the item notifies, by provider name.
// The other providers matter because a delayed escalation step also delays the next step; see scheduleSteps.
//
// provider is the outbox's own provider. If it has no quiet hours, the outbox is never delayed and the result is nil. find
// must return nil for an unknown provider.
func QuietHours(
	item *v1alpha1.WorkItem, provider *v1alpha1.NotificationProvider, find func(name string) *v1alpha1.NotificationProvider,
) map[string]*v1alpha1.QuietHours {
	if item == nil || provider == nil || provider.Spec.Quiet == nil {
		return nil
	}
	hours := map[string]*v1alpha1.QuietHours{}
	for _, notification := range item.Status.Notifications {
		if _, known := hours[notification.ProviderName]; known {
			continue
		}
		var quiet *v1alpha1.QuietHours
		if other := find(notification.ProviderName); other != nil {
			quiet = other.Spec.Quiet
		}
		hours[notification.ProviderName] = quiet
	}
	return hours
}

// checkQuietHours delays a notification whose next attempt would fall into its provider's quiet hours.
func checkQuietHours(f Facts) (Decision, bool) {
	quiet := f.Provider.Spec.Quiet
	if quiet == nil {
		return Decision{}, false
	}
	if intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return Decision{}, false // A follow-up is never delayed, because it may stop an incident from alerting.
	}
	if isRetryOfPossibleDelivery(f) {
		return Decision{}, false
	}
	nextAttempt := NextAttempt(f)
	// If quiet hours delayed the previous escalation step, this notification keeps its interval to that step.
	steps := scheduleSteps(f.Item, f.Outbox.Spec.Occurrence, f.Quiet)
	stepTime := findSendTime(steps, f.Outbox.Spec.ProviderName, PendingSince(f.Outbox))
	until, ends := findQuietEnd(quiet, datetime.Later(nextAttempt, stepTime))
	if !ends {
		return blockWith(CauseQuietHours, conditions.QuietForever.With(f.Outbox.Spec.ProviderName)), true
	}
	if !until.After(nextAttempt) {
		return Decision{}, false // Quiet hours add no delay.
	}
	// The message is stored in the status. With UTC, its text does not depend on any replica's time zone.
	message := conditions.QuietUntil.With(until.UTC().Format(time.RFC3339))
	return WaitFor(CauseQuietHours, until).WithMessage(message), true
}

// FindQuietDelay returns until when quiet hours delay a notification, whatever else blocks it. The provider must not be nil.
func FindQuietDelay(f Facts) (until time.Time, isDelayed bool) {
	d, isDelayed := checkQuietHours(f)
	return d.At, isDelayed
}

// isRetryOfPossibleDelivery reports whether the next attempt repeats one that may have arrived. Such a retry is sent even
// during quiet hours, because a receiver with idempotency keys recognizes it as a duplicate only within the idempotency
// window. Once that window has ended, the result is false. For a provider without idempotency keys, there is no such limit.
func isRetryOfPossibleDelivery(f Facts) bool {
	last := f.Outbox.Status.LastAttempt
	if last == nil || last.Outcome == v1alpha1.OutcomeRejected {
		return false
	}
	windowEnd, hasWindow := WindowEnd(&f.Outbox.Status, f.Provider)
	return !hasWindow || f.Now.Before(windowEnd)
}

// findQuietEnd returns when the quiet hours around a time end. A time outside quiet hours is returned unchanged. ends is false
// if the quiet hours never end.
func findQuietEnd(quiet *v1alpha1.QuietHours, at time.Time) (end time.Time, ends bool) {
	hours, _ := quiethours.Parse(quiet) // The provider's status reports invalid quiet hours.
	if until, isQuiet := hours.At(at); isQuiet {
		return until, !until.IsZero()
	}
	return at, true
}

// scheduledStep is the notification of one step to one provider. The steps of an occurrence are spec.notify and then each
// of spec.escalations.
type scheduledStep struct {
	providerName string
	// committed is when the step fired.
	committed time.Time
	// quietEnd is the end of the quiet period in which the step fired. It equals committed if the provider was not quiet.
	quietEnd time.Time
	// sendTime is when the notification may be sent. The interval to the previous step can make it later than quietEnd.
	sendTime time.Time
}

// scheduleSteps returns when quiet hours allow each step of an occurrence to be sent, ordered by escalation level.
//
// A step keeps its interval to a delayed previous step, so that the first recipients have time to act. For example, one
// step fires for the team at 21:00, and the next for the manager at 23:00. If both providers are quiet until 07:00, the team
// is notified at 07:00 and the manager at 09:00.
func scheduleSteps(item *v1alpha1.WorkItem, occurrence int32, quiet map[string]*v1alpha1.QuietHours) []scheduledStep {
	// An escalation level can have several providers. levelTimes holds the earliest times among them.
	type levelTimes struct{ committed, sendTime time.Time }
	// current collects the times of the level that the loop is in. previous has those of the last earlier level that
	// notifies any provider. Each is zero until a step of such a level has been scheduled.
	var previous, current levelTimes
	var level int32
	var steps []scheduledStep
	for _, notification := range stepsOf(item, occurrence) {
		if notification.EscalationLevel != level {
			// The next level begins. If the finished level scheduled no step, because its providers are always quiet,
			// the interval is still counted from the level before it.
			if !current.sendTime.IsZero() {
				previous = current
			}
			current = levelTimes{}
			level = notification.EscalationLevel
		}
		hours := quiet[notification.ProviderName]
		committed := notification.TransitionTime.Time
		quietEnd, ends := findQuietEnd(hours, committed)
		sendTime := quietEnd
		keepsInterval := hours != nil && !previous.sendTime.IsZero() // A provider without quiet hours is never delayed.
		if ends && keepsInterval {
			// In the example, interval is 2 hours and earliest is 09:00. That time may be in another quiet period.
			interval := committed.Sub(previous.committed)
			earliest := datetime.Later(quietEnd, previous.sendTime.Add(interval))
			sendTime, ends = findQuietEnd(hours, earliest)
		}
		if !ends {
			continue // The provider is always quiet and never notified, so it delays no later step.
		}
		steps = append(steps, scheduledStep{
			providerName: notification.ProviderName, committed: committed, quietEnd: quietEnd, sendTime: sendTime,
		})
		// Earlier ignores a zero time, so the level's first step sets both times.
		current.committed = apiutil.Earlier(current.committed, committed)
		current.sendTime = apiutil.Earlier(current.sendTime, sendTime)
	}
	return steps
}

// findSendTime returns the earliest time at which a notification to a provider may be sent. committed is when the
// notification fired. The result is the send time of the provider's latest step up to then, so a repeat is not sent before
// the step that it repeats. Without such a step, the result is the zero time.
func findSendTime(steps []scheduledStep, providerName string, committed time.Time) time.Time {
	var latest scheduledStep
	for _, step := range steps {
		if step.providerName != providerName || step.committed.After(committed) {
			continue
		}
		// Steps that fire for one provider in the same quiet period all get the send time of the first of them.
		firedWhileQuiet := step.quietEnd.After(step.committed)
		if firedWhileQuiet && step.quietEnd.Equal(latest.quietEnd) {
			continue
		}
		latest = step
	}
	return latest.sendTime
}

// stepsOf returns the Overdue and Escalated intents of an occurrence, ordered by escalation level.
func stepsOf(item *v1alpha1.WorkItem, occurrence int32) []v1alpha1.Intent {
	var steps []v1alpha1.Intent
	for _, notification := range item.Status.Notifications {
		if notification.Occurrence == occurrence && notification.TransitionTime != nil && intent.IsStep(notification.Transition) {
			steps = append(steps, notification)
		}
	}
	slices.SortStableFunc(steps, func(a, b v1alpha1.Intent) int { return cmp.Compare(a.EscalationLevel, b.EscalationLevel) })
	return steps
}

// ForecastSendTime returns when quiet hours allow the first attempt of a notification. ok is false if its provider is always
// quiet. The map holds the quiet hours of the item's providers by name.
func ForecastSendTime(
	item *v1alpha1.WorkItem, notification *v1alpha1.Intent, quiet map[string]*v1alpha1.QuietHours,
) (at time.Time, ok bool) {
	committed := notification.TransitionTime.Time
	if quiet[notification.ProviderName] == nil {
		return committed, true
	}
	// The notification may have to wait beyond its provider's quiet hours. If quiet hours delayed the previous escalation step
	// until 07:00, a step that fired two hours later for another provider is not sent before 09:00.
	steps := scheduleSteps(item, notification.Occurrence, quiet)
	earliest := findSendTime(steps, notification.ProviderName, committed)
	return findQuietEnd(quiet[notification.ProviderName], datetime.Later(committed, earliest))
}
