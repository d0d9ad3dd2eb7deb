// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// applyRepeats notifies providers again: those with a new recipient after a reassignment, and the most recently notified
// ones when an acknowledgement ends or repeatEvery has passed. Each provider gets at most one repeat.
func applyRepeats(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	targets := item.Spec.Notify
	if d.Level > 0 {
		targets = item.Spec.Escalations[d.Level-1].Notify
	}
	isDue := false
	if len(targets) > 0 {
		isDue = scheduleRepeat(d, item, now)
	}

	// Unlike the repeats below, this one is added even if the provider gets another notification now, because that may
	// not reach the new recipient. If it does, the dispatcher drops the repeat.
	rerouted, unknown := findReassignedTargets(d, item, providers)
	appendRepeat(d, item, v1alpha1.RepeatReassigned, rerouted)

	switch {
	case hasAcknowledgementEnded(d, item):
		d.RepeatTime = apiutil.Timestamp(now)
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, addSilencedTargets(d, item, providers, targets))
	case isDue:
		d.RepeatTime = apiutil.Timestamp(now)
		fireRepeat(d, item, "", omitSkippedRepeats(d, item, providers, targets))
	case d.UnhandledExpiry != nil:
		// The acknowledgement expired before an upgrade or before this occurrence. Recording that as handled keeps a later
		// reconcile from announcing it.
		d.RepeatTime = d.UnhandledExpiry
	case d.RepeatTime != nil:
		// When an acknowledgement ended, a provider with a deferred step got no repeat. If that step was given up since,
		// the provider gets the repeat now.
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, findGivenUpTargets(d, item, targets))
	}
	// An edit can bring back a provider that the item did not name when the acknowledgement ended.
	if isEdited(item) && !isFromOlderVersion(&item.Status) {
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, addSilencedTargets(d, item, providers, nil))
	}
	// The recipients of a missing provider are unknown, so the dispatcher decides when it is back. This comes last, so
	// that it does not displace a repeat that is certainly needed.
	fireRepeat(d, item, v1alpha1.RepeatReassigned, unknown)
}

// addSilencedTargets adds the providers whose incidents the operator has acknowledged, which would not alert again.
func addSilencedTargets(
	d *Decision, item *v1alpha1.WorkItem, providers Providers, targets []v1alpha1.NotifyTarget,
) []v1alpha1.NotifyTarget {
	view := newIncidents(Facts{Item: item, Providers: providers}, *d, item.Status.Notifications)
	named := item.Spec.Notify
	for _, step := range item.Spec.Escalations[:d.Level] {
		named = slices.Concat(named, step.Notify)
	}
	for _, i := range view {
		target := v1alpha1.NotifyTarget{ProviderName: i.trigger.ProviderName}
		if !slices.Contains(named, target) || slices.Contains(targets, target) {
			continue
		}
		if !intent.IsAboutOverdue(i.trigger, d.Occurrence) {
			continue
		}
		wasSilenced := i.provider.OpensIncidents && i.mayBeAcknowledged()
		if !wasSilenced {
			continue
		}
		// If the acknowledgement ended earlier, a repeat may have opened a new incident since.
		isStillSilent := providers[target.ProviderName].OpensIncidents && view.findAlerting(d.Occurrence, target.ProviderName) == nil
		if hasAcknowledgementEnded(d, item) || isStillSilent {
			targets = append(slices.Clip(targets), target)
		}
	}
	return targets
}

// findGivenUpTargets returns the targets whose latest notification is a step that will not be sent after all. The end of
// an acknowledgement relies on a deferred step, but the dispatcher may be superseding it after an ambiguous attempt.
func findGivenUpTargets(d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	if ack := item.Spec.Acknowledgement; ack != nil && d.RepeatTime.Equal(ack.Until) {
		return nil // The expiry may have preceded an upgrade, which must notify no one.
	}
	isGivenUp := map[string]bool{}
	for _, in := range item.Status.Notifications {
		if !intent.IsAboutOverdue(&in, d.Occurrence) {
			continue
		}
		isGivenUpStep := in.Reason == v1alpha1.ReasonGivenUp && intent.IsStep(in.Transition)
		firedAfterRepeat := d.RepeatTime.Before(in.TransitionTime)
		isGivenUp[in.ProviderName] = isGivenUpStep && !firedAfterRepeat // The provider's last notification decides.
	}
	return slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return !isGivenUp[t.ProviderName] })
}

// scheduleRepeat schedules a check for the next multiple of repeatEvery, and reports whether one has passed since the
// last notification. Missed repeats are therefore combined into one, and a transition that fires now replaces it.
func scheduleRepeat(d *Decision, item *v1alpha1.WorkItem, now time.Time) (isDue bool) {
	if item.Spec.RepeatEvery == "" {
		return false
	}
	every, err := datetime.ParsePeriod(item.Spec.RepeatEvery)
	if err != nil {
		return false // Validation rejects such a period.
	}
	due := item.DueAt().Time
	d.checkAgainAt(nextMultiple(due, every, now))
	if len(d.Fired) > 0 {
		return false
	}
	since := datetime.Later(apiutil.TimeOf(item.Status.OccurrenceTime), apiutil.TimeOf(d.RepeatTime))
	for _, in := range item.Status.Notifications {
		if intent.IsAboutOverdue(&in, d.Occurrence) {
			since = datetime.Later(since, apiutil.TimeOf(in.TransitionTime))
		}
	}
	return !now.Before(nextMultiple(due, every, since))
}

// nextMultiple returns the first time after t that is a whole number of periods after start.
func nextMultiple(start time.Time, every time.Duration, t time.Time) time.Time {
	if t.Before(start) {
		return start.Add(every)
	}
	sinceLastMultiple := t.Sub(start) % every
	return t.Add(every - sinceLastMultiple)
}

// fireRepeat fires a repeat to the targets that are not about to be notified anyway: by a transition of this decision,
// or by a step that the acknowledgement deferred.
func fireRepeat(d *Decision, item *v1alpha1.WorkItem, cause v1alpha1.RepeatCause, targets []v1alpha1.NotifyTarget) {
	for _, fired := range slices.Concat(d.Fired, d.Added) {
		targets = omitTargets(targets, fired.Notify)
	}
	unacknowledged := intent.Facts{Item: item, Occurrence: d.Occurrence}
	isDeferred := map[string]bool{}
	for _, in := range item.Status.Notifications {
		if in.Phase == v1alpha1.NotificationSent && !intent.IsFollowUp(in.Transition) {
			delete(isDeferred, in.ProviderName) // The dispatcher supersedes the steps before a delivered one.
		}
		if !isLapsedStep(&in) || in.Occurrence != d.Occurrence {
			continue
		}
		if intent.Evaluate(unacknowledged, &in).Action == intent.Send {
			isDeferred[in.ProviderName] = true
		}
	}
	targets = slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return isDeferred[t.ProviderName] })
	appendRepeat(d, item, cause, targets)
}

// isLapsedStep reports whether an acknowledgement has suppressed an overdue notification or an escalation.
func isLapsedStep(in *v1alpha1.Intent) bool {
	return intent.IsStep(in.Transition) && in.Reason == v1alpha1.ReasonLapsed
}

// appendRepeat fires a repeat with the next sequence number.
func appendRepeat(d *Decision, item *v1alpha1.WorkItem, cause v1alpha1.RepeatCause, targets []v1alpha1.NotifyTarget) {
	if len(targets) == 0 {
		return
	}
	number := 1
	for _, in := range item.Status.Notifications {
		if in.Occurrence == d.Occurrence && in.Transition == v1alpha1.TransitionRepeated {
			number = max(number, intent.SequenceNumber(&in)+1)
		}
	}
	repeat := Firing{Transition: v1alpha1.TransitionRepeated, Detail: strconv.Itoa(number), Cause: cause, Notify: targets}
	d.Fired = append(d.Fired, repeat)
}
