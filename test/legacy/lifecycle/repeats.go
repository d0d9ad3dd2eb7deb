// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// applyRepeat notifies those again who were notified last, if the time for that has come since. Missed
// repetitions are one.
func applyRepeat(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	if item.Spec.RepeatEvery == "" {
		return
	}
	every, err := period.Of(item.Spec.RepeatEvery)
	if err != nil {
		return // The API server refuses such a period.
	}
	due := item.Spec.DueAt().Time
	d.checkAgainAt(nextMultiple(due, every, now))
	if len(d.Fired) > 0 {
		return // Somebody hears of the item now.
	}
	since, number := due, 0
	if began := item.Status.OccurrenceTime; began != nil && began.After(since) {
		since = began.Time
	}
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Occurrence != d.Occurrence || in.Transition == v1alpha1.TransitionReminder || intent.IsFollowUp(in.Transition) {
			continue
		}
		if at := in.TransitionTime; at != nil && at.After(since) {
			since = at.Time
		}
		if in.Transition == v1alpha1.TransitionRepeated {
			number = max(number, intent.SequenceNumber(in))
		}
	}
	targets := item.Spec.Notify
	if steps := item.Spec.Escalations[:min(int(d.Level), len(item.Spec.Escalations))]; len(steps) > 0 {
		targets = steps[len(steps)-1].Notify
	}
	if len(targets) > 0 && !now.Before(nextMultiple(due, every, since)) {
		d.Fired = append(d.Fired, Firing{Transition: v1alpha1.TransitionRepeated, Detail: strconv.Itoa(number + 1), Notify: targets})
	}
}

// nextMultiple is the first time after t that is a whole number of periods after start.
func nextMultiple(start time.Time, every time.Duration, t time.Time) time.Time {
	if t.Before(start) {
		return start.Add(every)
	}
	return t.Add(every - t.Sub(start)%every)
}
