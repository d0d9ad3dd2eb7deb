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

// ordinaryRepeat is the cause of a repeat that is due neither to a reassignment nor to the end of an acknowledgement.
const ordinaryRepeat v1alpha1.RepeatCause = ""

// applyRepeats notifies providers again: those with a new recipient after a reassignment, and the most recently notified
// ones when an acknowledgement ends or repeatEvery has passed. Each provider gets at most one repeat.
func applyRepeats(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	targets := findLatestTargets(d, item)
	isDue := false
	if every, isSet := parseRepeatEvery(item); isSet && len(targets) > 0 {
		isDue = isRepeatDue(d, item, every, now)
		d.checkAgainAt(nextMultiple(item.DueAt().Time, every, now))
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
		fireRepeat(d, item, ordinaryRepeat, omitSkippedRepeats(d, item, providers, targets))
	case d.UnhandledExpiry != nil:
		// The acknowledgement expired before an upgrade or before this occurrence. Recording that as handled keeps a later
		// reconcile from announcing it.
		d.RepeatTime = d.UnhandledExpiry
	case d.RepeatTime != nil:
		// When an acknowledgement ended, a provider with a deferred step got no repeat. If that step was given up since,
		// the provider gets the repeat now.
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, findGivenUpTargets(d, item, targets))
	}
	// A provider that was removed during an acknowledgement got no repeat when that ended. If an edit adds it again, its
	// incident is still silent.
	if isEdited(item) && !isFromOlderVersion(&item.Status) {
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, addSilencedTargets(d, item, providers, nil))
	}
	// The recipients of a missing provider are unknown, so the dispatcher decides when it is back. This comes last, so
	// that it does not displace a repeat that is certainly needed.
	fireRepeat(d, item, v1alpha1.RepeatReassigned, unknown)
}

// findLatestTargets returns the providers of the last escalation step that has fired, or spec.notify if none has.
func findLatestTargets(d *Decision, item *v1alpha1.WorkItem) []v1alpha1.NotifyTarget {
	if d.Level == 0 {
		return item.Spec.Notify
	}
	return item.Spec.Escalations[d.Level-1].Notify
}

// addSilencedTargets returns the targets plus the providers whose incidents the operator has acknowledged. Such an
// incident does not alert again by itself, so its provider needs a repeat even if it belongs to an earlier step.
func addSilencedTargets(
	d *Decision, item *v1alpha1.WorkItem, providers Providers, targets []v1alpha1.NotifyTarget,
) []v1alpha1.NotifyTarget {
	inSpec := item.Spec.Notify
	for _, step := range item.Spec.Escalations[:d.Level] {
		inSpec = slices.Concat(inSpec, step.Notify)
	}
	view := newIncidents(Facts{Item: item, Providers: providers}, *d, item.Status.Notifications)
	for _, inc := range view {
		wasSilenced := inc.provider.OpensIncidents && inc.mayBeAcknowledged()
		if !wasSilenced || !intent.IsAboutOverdue(inc.trigger, d.Occurrence) {
			continue
		}
		provider := inc.trigger.ProviderName
		target := v1alpha1.NotifyTarget{ProviderName: provider}
		if !slices.Contains(inSpec, target) || slices.Contains(targets, target) {
			continue
		}
		// If the acknowledgement ended in an earlier reconcile, a repeat may have opened a new incident since.
		isStillSilent := providers[provider].OpensIncidents && view.findAlerting(d.Occurrence, provider) == nil
		if hasAcknowledgementEnded(d, item) || isStillSilent {
			targets = append(slices.Clip(targets), target) // Clip keeps append from writing into the spec's slice.
		}
	}
	return targets
}

// findGivenUpTargets returns the targets that were left without a notification when an acknowledgement ended. They got no
// repeat then, because a deferred overdue notification or escalation was to be sent instead. But the dispatcher has given
// that one up, because an earlier attempt may have arrived.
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

// parseRepeatEvery returns spec.repeatEvery, and reports whether the item has one.
func parseRepeatEvery(item *v1alpha1.WorkItem) (every time.Duration, isSet bool) {
	if item.Spec.RepeatEvery == "" {
		return 0, false
	}
	every, err := datetime.ParsePeriod(item.Spec.RepeatEvery)
	return every, err == nil // Validation rejects a period that does not parse.
}

// isRepeatDue reports whether the time for a repeat has passed since the last notification. Those times are whole periods
// after the due time. Missed repeats are therefore combined into one.
func isRepeatDue(d *Decision, item *v1alpha1.WorkItem, every time.Duration, now time.Time) bool {
	if len(d.Fired) > 0 {
		return false // The transition that fires now takes the place of the repeat.
	}
	lastNotified := datetime.Later(apiutil.TimeOf(item.Status.OccurrenceTime), apiutil.TimeOf(d.RepeatTime))
	for _, in := range item.Status.Notifications {
		if intent.IsAboutOverdue(&in, d.Occurrence) {
			lastNotified = datetime.Later(lastNotified, apiutil.TimeOf(in.TransitionTime))
		}
	}
	due := item.DueAt().Time
	return !now.Before(nextMultiple(due, every, lastNotified))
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
	hasDeferredStep := findDeferredProviders(d, item)
	targets = slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return hasDeferredStep[t.ProviderName] })
	appendRepeat(d, item, cause, targets)
}

// findDeferredProviders returns the set of providers that get an overdue notification or an escalation as soon as the
// item is no longer acknowledged.
func findDeferredProviders(d *Decision, item *v1alpha1.WorkItem) map[string]bool {
	unacknowledged := intent.Facts{Item: item, Occurrence: d.Occurrence}
	deferred := map[string]bool{}
	for _, in := range item.Status.Notifications {
		if in.Phase == v1alpha1.NotificationSent && !intent.IsFollowUp(in.Transition) {
			delete(deferred, in.ProviderName) // The dispatcher supersedes the steps before a delivered one.
		}
		if !isLapsedStep(&in) || in.Occurrence != d.Occurrence {
			continue
		}
		if intent.Evaluate(unacknowledged, &in).Action == intent.Send {
			deferred[in.ProviderName] = true
		}
	}
	return deferred
}

// isLapsedStep reports whether an acknowledgement has suppressed an overdue notification or an escalation.
func isLapsedStep(in *v1alpha1.Intent) bool {
	return intent.IsStep(in.Transition) && in.Reason == v1alpha1.ReasonLapsed
}

// appendRepeat fires a repeat with the next sequence number. Unlike fireRepeat, it omits none of the targets.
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
