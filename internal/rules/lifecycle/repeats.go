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
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

// applyRepeat notifies the most recently notified providers again if a repeat has become due since the last
// notification. Missed repeats are combined into one.
func applyRepeat(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	if item.Spec.RepeatEvery == "" {
		return
	}
	every, err := period.Parse(item.Spec.RepeatEvery)
	if err != nil {
		return // Validation rejects such a period.
	}
	due := item.Spec.DueAt().Time
	d.checkAgainAt(nextMultiple(due, every, now))
	if len(d.Fired) > 0 {
		return // The transition that fires now replaces the repeat.
	}
	since, number := datetime.Later(due, apiutil.TimeOf(item.Status.OccurrenceTime)), 0
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Occurrence != d.Occurrence || in.Transition == v1alpha1.TransitionReminder || intent.IsFollowUp(in.Transition) {
			continue
		}
		since = datetime.Later(since, apiutil.TimeOf(in.TransitionTime))
		if in.Transition == v1alpha1.TransitionRepeated {
			number = max(number, intent.SequenceNumber(in))
		}
	}
	if now.Before(nextMultiple(due, every, since)) {
		return
	}
	targets := item.Spec.Notify
	if steps := item.Spec.Escalations[:min(int(d.Level), len(item.Spec.Escalations))]; len(steps) > 0 {
		targets = steps[len(steps)-1].Notify
	}
	view := newIncidents(Facts{Item: item, Providers: providers}, *d, item.Status.Notifications)
	targets = slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool {
		return view.isAlerting(item, d.Occurrence, t.ProviderName)
	})
	if d.IsRepeatSkipped = len(targets) == 0; !d.IsRepeatSkipped {
		d.Fired = append(d.Fired, Firing{Transition: v1alpha1.TransitionRepeated, Detail: strconv.Itoa(number + 1), Notify: targets})
	}
}

// nextMultiple returns the first time after t that is a whole number of periods after start.
func nextMultiple(start time.Time, every time.Duration, t time.Time) time.Time {
	if t.Before(start) {
		return start.Add(every)
	}
	return t.Add(every - t.Sub(start)%every)
}
