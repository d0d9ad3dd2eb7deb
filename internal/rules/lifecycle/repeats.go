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
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// ordinaryRepeat is the cause of a repeat that is due neither to a reassignment nor to the end of an acknowledgement.
const ordinaryRepeat v1alpha1.RepeatCause = ""

// applyRepeats notifies providers of an overdue item again. Each provider gets at most one repeat. There are three causes:
//   - A reassignment has given the provider a new recipient.
//   - An acknowledgement has ended.
//   - The period spec.repeatEvery has passed.
//
// The last two causes notify the providers of the latest step. The end of an acknowledgement also goes to spec.notify.
func applyRepeats(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	targets := findLatestTargets(d, item)
	isDue := false
	if every, isSet := parseRepeatEvery(item); isSet && len(targets) > 0 {
		isDue = isRepeatDue(d, item, every, now)
		d.checkAgainAt(nextMultiple(deadline.DueAt(item).Time, every, now))
	}

	// A rerouted provider gets its repeat even if it also gets another notification now, because the other notification may
	// not reach the new recipient. If the repeat proves unnecessary, the dispatcher drops it. The calls of fireRepeat below
	// skip a provider that is notified anyway.
	rerouted, unknown := findReassignedTargets(d, item, providers)
	appendRepeat(d, item, v1alpha1.RepeatReassigned, rerouted)

	switch {
	case hasAcknowledgementEnded(d, item):
		d.RepeatTime = apiutil.Timestamp(now)
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, addSilencedTargets(d, item, providers, listAnswerable(d, item)))
	case isDue:
		d.RepeatTime = apiutil.Timestamp(now)
		fireRepeat(d, item, ordinaryRepeat, omitSkippedRepeats(d, item, providers, addStandIns(d, item, targets)))
	case d.UnhandledExpiry != nil:
		// The acknowledgement expired before an operator upgrade or before this occurrence, so no repeat is sent. Setting
		// RepeatTime marks the expiry as handled, so that a later reconcile sends no repeat either.
		d.RepeatTime = d.UnhandledExpiry
	case d.RepeatTime != nil:
		// An acknowledgement may have ended in an earlier reconcile. A provider that was waiting for a deferred step got no
		// repeat then. If that step will never be sent, the provider gets the repeat now.
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, findGivenUpTargets(d, item, targets))
	}
	// An edit may have added back a provider that was removed during an acknowledgement. That provider got no repeat when
	// the acknowledgement ended, so its incident is still acknowledged and alerts no one.
	if isEdited(item) && !lacksUID(&item.Status) {
		fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, addSilencedTargets(d, item, providers, nil))
	}
	// The reassignment may also concern a missing provider. It gets a repeat, and the dispatcher compares the recipients
	// once the provider exists. This repeat is added last, because a provider gets only one repeat and those above are
	// certainly needed.
	fireRepeat(d, item, v1alpha1.RepeatReassigned, unknown)
}

// findLatestTargets returns the providers of the last escalation step that has fired, or spec.notify if none has.
func findLatestTargets(d *Decision, item *v1alpha1.WorkItem) []v1alpha1.NotifyTarget {
	if d.Level == 0 {
		return item.Settings().Notify
	}
	return item.Settings().Escalations[d.Level-1].Notify
}

// addStandIns returns the providers of the latest step. While all of them are missing, it adds those of spec.notify, or else of the
// last step that has a provider, so that the repeats reach someone.
func addStandIns(d *Decision, item *v1alpha1.WorkItem, latest []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	exists := func(target v1alpha1.NotifyTarget) bool { return FindMissingProvider(item, target.ProviderName) == nil }
	if slices.ContainsFunc(latest, exists) {
		return latest
	}
	settings := item.Settings()
	candidates := [][]v1alpha1.NotifyTarget{settings.Notify}
	for _, step := range slices.Backward(settings.Escalations[:d.Level]) {
		candidates = append(candidates, step.Notify)
	}
	for _, targets := range candidates {
		if slices.ContainsFunc(targets, exists) {
			return slices.Concat(latest, omitTargets(targets, latest))
		}
	}
	return latest
}

// listAnswerable returns the providers of the latest step, and those of spec.notify, whose recipients do the work.
func listAnswerable(d *Decision, item *v1alpha1.WorkItem) []v1alpha1.NotifyTarget {
	latest := findLatestTargets(d, item)
	return slices.Concat(latest, omitTargets(item.Settings().Notify, latest))
}

// addSilencedTargets returns the targets plus the providers whose incidents the operator has acknowledged. An acknowledged
// incident does not alert again by itself. Its provider therefore needs a repeat after the acknowledgement, even if the
// provider belongs to an earlier step than the targets.
func addSilencedTargets(
	d *Decision, item *v1alpha1.WorkItem, providers Providers, targets []v1alpha1.NotifyTarget,
) []v1alpha1.NotifyTarget {
	firedTargets := item.Settings().Notify
	for _, step := range item.Settings().Escalations[:d.Level] {
		firedTargets = slices.Concat(firedTargets, step.Notify)
	}
	view := newIncidents(Facts{Item: item, Providers: providers}, *d, item.Status.Notifications)
	for _, inc := range view {
		wasSilenced := inc.provider.OpensIncidents && inc.mayBeAcknowledged()
		if !wasSilenced || !intent.IsAboutOverdue(inc.trigger, d.Occurrence) {
			continue
		}
		provider := inc.trigger.ProviderName
		target := v1alpha1.NotifyTarget{ProviderName: provider}
		if !slices.Contains(firedTargets, target) || slices.Contains(targets, target) {
			continue
		}
		// If the acknowledgement ends now, every silenced provider needs a repeat. If it ended earlier, a provider needs
		// none once a repeat has opened a new incident that is alerting.
		isStillSilent := providers[provider].OpensIncidents && view.findAlerting(d.Occurrence, provider) == nil
		if hasAcknowledgementEnded(d, item) || isStillSilent {
			targets = append(slices.Clip(targets), target) // Clip keeps append from writing into the spec's slice.
		}
	}
	return targets
}

// findGivenUpTargets returns the targets that were left without a notification when an acknowledgement ended. For example:
//   - An escalation times out, so it may have arrived. An acknowledgement then stops its retries.
//   - The acknowledgement ends. The provider gets no repeat, because the escalation is expected to be sent instead.
//   - The escalation gets the reason GivenUp and is never sent, because sending it could cause a duplicate.
func findGivenUpTargets(d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	if d.RepeatTime.Equal(item.AcknowledgedUntil()) {
		// applyRepeats sets RepeatTime to the expiry time if it sends no repeat for the expiry. The expiry may then have
		// preceded an operator upgrade, which must not send notifications.
		return nil
	}
	isGivenUp := map[string]bool{}
	for _, in := range item.Status.Notifications {
		if !intent.IsAboutOverdue(&in, d.Occurrence) {
			continue
		}
		isGivenUpStep := in.Reason == v1alpha1.ReasonGivenUp && intent.IsStep(in.Transition)
		// A step that fired after RepeatTime was not waiting when the acknowledgement ended, so no repeat was skipped for it.
		firedAfterRepeat := d.RepeatTime.Before(in.TransitionTime)
		isGivenUp[in.ProviderName] = isGivenUpStep && !firedAfterRepeat // The provider's last notification decides.
	}
	return slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return !isGivenUp[t.ProviderName] })
}

// parseRepeatEvery returns spec.repeatEvery, and reports whether the item has one.
func parseRepeatEvery(item *v1alpha1.WorkItem) (every time.Duration, isSet bool) {
	if item.Settings().RepeatEvery == "" {
		return 0, false
	}
	every, err := datetime.ParsePeriod(item.Settings().RepeatEvery)
	return every, err == nil // Validation rejects a period that does not parse.
}

// isRepeatDue reports whether spec.repeatEvery calls for a repeat now. Repeats are scheduled at whole periods after the due
// time: at 10:00, 11:00 and so on for a due time of 09:00 and a period of 1h. A repeat is due if one of those times has
// passed since the last notification. Several missed times therefore cause only one repeat.
func isRepeatDue(d *Decision, item *v1alpha1.WorkItem, every time.Duration, now time.Time) bool {
	due := deadline.DueAt(item).Time
	if undoTime := deadline.LastUndoTime(item); undoTime != nil && len(d.KeptEscalations) > 0 {
		// The occurrence resumes now, which notifies only spec.notify. The last step still needs a repeat that was due since the undo.
		beforeUndo := undoTime.Add(-time.Nanosecond)
		return !now.Before(nextMultiple(due, every, beforeUndo))
	}
	if len(d.Fired) > 0 {
		return false // The transition that fires now takes the place of the repeat.
	}
	lastNotified := datetime.Later(apiutil.TimeOf(item.Status.OccurrenceTime), apiutil.TimeOf(d.RepeatTime))
	for _, in := range item.Status.Notifications {
		if intent.IsAboutOverdue(&in, d.Occurrence) {
			lastNotified = datetime.Later(lastNotified, apiutil.TimeOf(in.TransitionTime))
		}
	}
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

// fireRepeat fires a repeat to the targets. It skips a provider that is about to be notified anyway, either by a transition
// of this decision or by a step that an acknowledgement deferred.
func fireRepeat(d *Decision, item *v1alpha1.WorkItem, cause v1alpha1.RepeatCause, targets []v1alpha1.NotifyTarget) {
	for _, fired := range slices.Concat(d.Fired, d.Added) {
		targets = omitTargets(targets, fired.Notify)
	}
	if len(targets) == 0 {
		return
	}
	hasDeferredStep := findDeferredProviders(d, item)
	targets = slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool { return hasDeferredStep[t.ProviderName] })
	appendRepeat(d, item, cause, targets)
}

// findDeferredProviders returns the set of providers that get an overdue notification or an escalation as soon as the
// item is no longer acknowledged. Such a step is deferred: the acknowledgement has suppressed it with the reason Lapsed.
func findDeferredProviders(d *Decision, item *v1alpha1.WorkItem) map[string]bool {
	// IsAcknowledged stays false, to find out whether anything else suppresses a step. Now affects only reminders.
	unacknowledged := intent.Facts{Item: item, Deadline: d.Deadline, Occurrence: d.Occurrence}
	deferred := map[string]bool{}
	for _, in := range item.Status.Notifications { // Oldest first.
		if in.Phase == v1alpha1.NotificationSent && !intent.IsFollowUp(in.Transition) {
			// The provider has received this notification, so the dispatcher will not send the deferred steps that precede it.
			delete(deferred, in.ProviderName)
		}
		if in.Transition == v1alpha1.TransitionRepeated && in.Reason == v1alpha1.ReasonLapsed && intent.IsPending(in.Phase) {
			// The repeat may have left just before the acknowledgement, with the same effect once its result is recorded.
			delete(deferred, in.ProviderName)
		}
		if !isLapsedStep(&in) || in.Occurrence != d.Occurrence {
			continue
		}
		if in.PreviousKey != "" && in.IncidentKey != "" {
			// The step may have been sent after its backup was taken. Its incident is then acknowledged, and stays silent.
			continue
		}
		if wasAcknowledgedAtReceiver(item, &in) {
			continue // A repeat has overtaken the step and opened its incident, which is now silent.
		}
		if intent.Evaluate(unacknowledged, &in).Action == intent.Send {
			deferred[in.ProviderName] = true
		}
	}
	return deferred
}

func wasAcknowledgedAtReceiver(item *v1alpha1.WorkItem, trigger *v1alpha1.Intent) bool {
	return trigger.IncidentKey != "" && slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionAcknowledged && in.Phase == v1alpha1.NotificationSent && intent.RefersTo(&in, trigger)
	})
}

// isLapsedStep reports whether an acknowledgement has suppressed an overdue notification or an escalation.
func isLapsedStep(in *v1alpha1.Intent) bool {
	return intent.IsStep(in.Transition) && in.Reason == v1alpha1.ReasonLapsed
}

// appendRepeat adds a repeat for all the targets to d.Fired. To skip providers that are about to get another notification,
// call fireRepeat instead.
//
// The repeat's number is one more than the highest that the status lists for the occurrence. It is part of the idempotency
// key, and distinguishes the repeat from earlier ones to the same provider.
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
