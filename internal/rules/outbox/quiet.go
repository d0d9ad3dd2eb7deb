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

// QuietHours returns the quiet hours of the providers that an item notifies, by name. It returns nil if provider has no
// quiet hours, because those of the others then do not affect it. find returns nil for an unknown provider.
func QuietHours(
	item *v1alpha1.WorkItem, provider *v1alpha1.NotificationProvider, find func(name string) *v1alpha1.NotificationProvider,
) map[string]*v1alpha1.QuietHours {
	if item == nil || provider == nil || provider.Spec.Quiet == nil {
		return nil
	}
	hours := map[string]*v1alpha1.QuietHours{}
	for _, in := range item.Status.Notifications {
		if _, known := hours[in.ProviderName]; known {
			continue
		}
		hours[in.ProviderName] = nil
		if p := find(in.ProviderName); p != nil {
			hours[in.ProviderName] = p.Spec.Quiet
		}
	}
	return hours
}

// checkQuietHours delays a notification during its provider's quiet hours. Follow-ups are exempt because they may
// stop an incident from alerting. So is the retry of an attempt that may have reached the provider.
func checkQuietHours(f Facts) (Decision, bool) {
	if intent.IsFollowUp(f.Outbox.Spec.Transition) || isOutcomeAmbiguous(f) {
		return Decision{}, false
	}
	until, waits := quietUntil(f)
	if !waits {
		return Decision{}, false
	}
	if until.IsZero() {
		return blockWith(CauseQuietHours, conditions.QuietForever.With(f.Outbox.Spec.ProviderName)), true
	}
	message := conditions.QuietUntil.With(until.UTC().Format(time.RFC3339))
	return WaitFor(CauseQuietHours, until).WithMessage(message), true
}

// isOutcomeAmbiguous reports whether the last attempt may have reached the provider. For a provider with idempotency
// keys this ends with the window, after which it no longer recognizes the retry.
func isOutcomeAmbiguous(f Facts) bool {
	last := f.Outbox.Status.LastAttempt
	if last == nil || last.Outcome == v1alpha1.OutcomeRejected {
		return false
	}
	end, keyed := WindowEnd(&f.Outbox.Status, f.Provider)
	return !keyed || f.Now.Before(end)
}

// quietUntil reports whether quiet hours delay the next attempt, and until when. until is zero if they never end.
func quietUntil(f Facts) (until time.Time, waits bool) {
	if f.Provider.Spec.Quiet == nil {
		return time.Time{}, false
	}
	next := NextAttempt(f)
	sendTime := findSendTime(f, PendingSince(f.Outbox))
	until, ends := findQuietEnd(f.Provider.Spec.Quiet, datetime.Later(next, sendTime))
	return until, !ends || until.After(next)
}

// findQuietEnd returns the first time outside quiet hours that is not before at. ends is false if there is none. Errors
// in q are ignored here, because the provider's status reports them.
func findQuietEnd(q *v1alpha1.QuietHours, at time.Time) (first time.Time, ends bool) {
	hours, _ := quiethours.Parse(q)
	if until, isQuiet := hours.At(at); isQuiet {
		return until, !until.IsZero()
	}
	return at, true
}

// step is one step of an occurrence: spec.notify, then each of spec.escalations. committed is when it fired, and
// notified is when the first of its providers may be notified.
type step struct{ committed, notified time.Time }

// findSendTime returns when a notification to the outbox's provider may be sent, given when it was committed.
//
// If quiet hours delay a step, the next step keeps its interval to it, so that recipients have time to act before the
// escalation. If several steps wait for one provider, the first sets the time, because that provider is notified of all
// of them at once.
func findSendTime(f Facts, committed time.Time) time.Time {
	var (
		previous, current step
		level             int32
		// sendTime is the result so far, and sendQuietEnd is the end of the quiet hours for the step that set it.
		sendTime, sendQuietEnd time.Time
	)
	for _, in := range stepsOf(f.Item, f.Outbox.Spec.Occurrence) {
		if in.EscalationLevel != level {
			if !current.notified.IsZero() {
				previous = current
			}
			current = step{}
			level = in.EscalationLevel
		}
		began := in.TransitionTime.Time
		hours := f.Quiet[in.ProviderName]
		quietEnd, ends := findQuietEnd(hours, began)
		notified := quietEnd
		if ends && hours != nil && !previous.notified.IsZero() {
			interval := began.Sub(previous.committed)
			earliest := datetime.Later(quietEnd, previous.notified.Add(interval))
			notified, ends = findQuietEnd(hours, earliest)
		}
		if !ends {
			continue // This provider is never notified, so it delays no later step.
		}
		isOwnStep := in.ProviderName == f.Outbox.Spec.ProviderName && !began.After(committed)
		waitsWithEarlierStep := quietEnd.After(began) && quietEnd.Equal(sendQuietEnd)
		if isOwnStep && !waitsWithEarlierStep {
			sendTime = notified
			sendQuietEnd = quietEnd
		}
		current.committed = apiutil.Earlier(current.committed, began)
		current.notified = apiutil.Earlier(current.notified, notified)
	}
	return sendTime
}

// stepsOf returns the Overdue and Escalated intents of an occurrence, ordered by escalation level.
func stepsOf(item *v1alpha1.WorkItem, occurrence int32) []v1alpha1.Intent {
	var out []v1alpha1.Intent
	for _, in := range item.Status.Notifications {
		if in.Occurrence == occurrence && in.TransitionTime != nil && intent.IsStep(in.Transition) {
			out = append(out, in)
		}
	}
	slices.SortStableFunc(out, func(a, b v1alpha1.Intent) int { return cmp.Compare(a.EscalationLevel, b.EscalationLevel) })
	return out
}

// ForecastSendTime returns when quiet hours allow the first attempt for one of an item's intents. quiet holds the quiet
// hours of the item's providers by name. ok is false if those of the intent's provider never end.
func ForecastSendTime(item *v1alpha1.WorkItem, in *v1alpha1.Intent, quiet map[string]*v1alpha1.QuietHours) (at time.Time, ok bool) {
	committed := in.TransitionTime.Time
	if quiet[in.ProviderName] == nil {
		return committed, true
	}
	ob := &v1alpha1.NotificationOutbox{Spec: v1alpha1.NotificationOutboxSpec{ProviderName: in.ProviderName, Occurrence: in.Occurrence}}
	earliest := findSendTime(Facts{Item: item, Outbox: ob, Quiet: quiet}, committed)
	return findQuietEnd(quiet[in.ProviderName], datetime.Later(committed, earliest))
}
