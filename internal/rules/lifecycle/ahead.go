// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

// remind fires the reminder whose time has come: of several, the one nearest to the due time. If the due
// time was moved, only reminders count whose time comes after that.
func remind(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	if len(item.Spec.Reminders) == 0 {
		return
	}
	d.ReminderDueTime, d.ReminderStartTime = item.Status.ReminderDueTime, item.Status.ReminderStartTime
	due := intent.DueToRemind(item)
	if due == nil || !Active(item) {
		return
	}
	if !due.Equal(d.ReminderDueTime) {
		if d.ReminderDueTime != nil {
			d.ReminderStartTime = &metav1.Time{Time: now.UTC().Truncate(time.Second)}
		}
		d.ReminderDueTime = due
	}
	if d.Phase != v1alpha1.PhaseOpen {
		return
	}
	reminder, before, next := nearest(item, d, now)
	d.sooner(next)
	if until := item.Spec.SnoozedUntil; until != nil && now.Before(until.Time) {
		d.sooner(until.Time)
		return
	}
	if reminder == nil || d.Taken || reminded(item, d, before) {
		return
	}
	if targets := intent.Reminds(item, reminder); len(targets) > 0 {
		d.Fired = append(d.Fired, Firing{
			Transition: v1alpha1.TransitionReminder, Detail: intent.ReminderDetail(before, due.Time), Notify: targets,
		})
	}
}

// nearest returns the last reminder whose time has come, with its length; nil if there is none. next is
// when that changes; zero if never.
func nearest(item *v1alpha1.WorkItem, d *Decision, now time.Time) (reminder *v1alpha1.Reminder, before time.Duration, next time.Time) {
	for i := range item.Spec.Reminders {
		length, err := period.Of(item.Spec.Reminders[i].Before)
		if err != nil {
			continue // The API server refuses such a period.
		}
		switch at := d.ReminderDueTime.Add(-length); {
		case now.Before(at):
			if next.IsZero() || at.Before(next) {
				next = at
			}
		case d.ReminderStartTime != nil && !at.After(d.ReminderStartTime.Time):
		case reminder == nil || length < before:
			reminder, before = &item.Spec.Reminders[i], length
		}
	}
	return reminder, before, next
}

// reminded tells whether a reminder of the same due time was sent that was at least as near to it.
func reminded(item *v1alpha1.WorkItem, d *Decision, before time.Duration) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		length, due, ok := intent.Reminded(&in)
		return ok && due.Unix() == d.ReminderDueTime.Unix() && length <= before
	})
}

// take finds out whether somebody has the item. An acknowledgement holds in the occurrence and in the phase
// that it names. Before the due time, it names the occurrence to come, and the dueTime.
func take(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	ack, occurrence := item.Spec.Acknowledgement, d.Occurrence
	if d.Phase == v1alpha1.PhaseOpen {
		occurrence++
	}
	if ack == nil || !intent.IsSameOverduePeriod(item, ack.Occurrence, occurrence) || ack.UID != "" && ack.UID != item.UID {
		return
	}
	if d.Phase == v1alpha1.PhaseOpen && ack.DueTime != nil && !ack.DueTime.Equal(item.Spec.DueTime) {
		return
	}
	if ack.Phase == "" && d.AcknowledgedPhase == "" {
		d.AcknowledgedPhase, d.AcknowledgementDigest = d.Phase, digestOf(ack)
	}
	if cmp.Or(ack.Phase, d.AcknowledgedPhase) != d.Phase {
		return
	}
	if until := ack.Until; until != nil {
		if !now.Before(until.Time) {
			return
		}
		d.sooner(until.Time)
	}
	d.Taken = true
}

// remember keeps the phase in which the operator first saw an acknowledgement that names none, as long as the
// item has that one. Earlier versions did not store which one it was: then it is the one that the item has.
func remember(d *Decision, item *v1alpha1.WorkItem) {
	ack, st := item.Spec.Acknowledgement, &item.Status
	if ack == nil || ack.Phase != "" || st.AcknowledgedPhase == "" {
		return
	}
	if digest := digestOf(ack); st.AcknowledgementDigest == "" || st.AcknowledgementDigest == digest {
		d.AcknowledgedPhase, d.AcknowledgementDigest = st.AcknowledgedPhase, digest
	}
}

func digestOf(ack *v1alpha1.Acknowledgement) string {
	said, _ := json.Marshal(ack) // It has nothing that cannot be encoded.
	return apiutil.Digest(string(said))
}

// repeat notifies those again who were notified last, if the time for that has come since. Missed
// repetitions are one.
func repeat(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	if item.Spec.RepeatEvery == "" {
		return
	}
	every, err := period.Of(item.Spec.RepeatEvery)
	if err != nil {
		return // The API server refuses such a period.
	}
	due := item.Spec.DueAt().Time
	d.sooner(following(due, every, now))
	if len(d.Fired) > 0 {
		return // Somebody hears of the item now.
	}
	since, number := due, 0
	if began := item.Status.OccurrenceTime; began != nil && began.After(since) {
		since = began.Time
	}
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Occurrence != d.Occurrence || in.Transition == v1alpha1.TransitionReminder || intent.Refers(in.Transition) {
			continue
		}
		if at := in.TransitionTime; at != nil && at.After(since) {
			since = at.Time
		}
		if in.Transition == v1alpha1.TransitionRepeated {
			number = max(number, intent.NumberOf(in))
		}
	}
	targets := item.Spec.Notify
	if steps := item.Spec.Escalations[:min(int(d.Level), len(item.Spec.Escalations))]; len(steps) > 0 {
		targets = steps[len(steps)-1].Notify
	}
	if len(targets) > 0 && !now.Before(following(due, every, since)) {
		d.Fired = append(d.Fired, Firing{Transition: v1alpha1.TransitionRepeated, Detail: strconv.Itoa(number + 1), Notify: targets})
	}
}

// following is the first time after t that is a whole number of periods after start.
func following(start time.Time, every time.Duration, t time.Time) time.Time {
	if t.Before(start) {
		return start.Add(every)
	}
	return t.Add(every - t.Sub(start)%every)
}

// Heed returns a decision without the repetitions for providers that ring by themselves until somebody
// answers. Once somebody has, and does not have the item any more, they need one to ring again. They also do
// if none of the notifications so far made them ring.
func (d Decision) Heed(item *v1alpha1.WorkItem, hears map[string]Hearing) Decision {
	var fired []Firing
	for _, f := range d.Fired {
		if f.Transition == v1alpha1.TransitionRepeated {
			f.Notify = slices.DeleteFunc(slices.Clone(f.Notify), func(t v1alpha1.NotifyTarget) bool {
				return hears[t.ProviderName].rings() && ringing(item, d.Occurrence, t.ProviderName)
			})
			if len(f.Notify) == 0 {
				continue
			}
		}
		fired = append(fired, f)
	}
	d.Fired = fired
	return d
}

// ringing tells whether a provider has an incident of an occurrence, or is going to, that nobody has acknowledged.
func ringing(item *v1alpha1.WorkItem, occurrence int32, provider string) bool {
	all, last := item.Status.Notifications, ""
	for _, in := range all {
		if in.Occurrence == occurrence && in.ProviderName == provider && !intent.Refers(in.Transition) &&
			in.Transition != v1alpha1.TransitionReminder && !inVain(item, &in) {
			last = in.OutboxName
		}
	}
	return last != "" && !slices.ContainsFunc(all, func(in v1alpha1.Intent) bool {
		return in.Acknowledges == last && in.Phase != v1alpha1.NotificationSuperseded
	})
}

// inVain tells whether a notification was given up, which may never have arrived. One that was superseded for a
// reason that falls away is sent after all, if the item still names its provider for it. One that a person
// abandoned is needed by nobody.
func inVain(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if in.Phase == v1alpha1.NotificationSuperseded && in.Reason != v1alpha1.ReasonAbandoned {
		return !intent.Revisable(in.Reason) || !intent.Listed(item, in)
	}
	return in.Phase == v1alpha1.NotificationDeadLettered
}
