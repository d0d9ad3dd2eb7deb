// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// changes bounds how many times are tried at which a decision changes. Few of them tell nobody anything:
// the ends of a snooze and of an acknowledgement, and reminders that lie in one of these.
const changes = 32

// Foresee is Outlook where it is known how providers hear of later changes. Those that ring by themselves get
// no repetitions.
func Foresee(item *v1alpha1.WorkItem, hears map[string]Hearing, now time.Time) (Firing, time.Time) {
	next, at := Outlook(item, now)
	if next.Transition != v1alpha1.TransitionRepeated {
		return next, at
	}
	d := Decision{Occurrence: item.Status.Occurrence, Fired: []Firing{next}}.Heed(item, hears)
	if len(d.Fired) > 0 {
		return d.Fired[0], at
	}
	item = item.DeepCopy()
	item.Spec.RepeatEvery = "" // The same providers get none of the following ones either.
	return Outlook(item, now)
}

// Outlook says of what people are notified next, and when, if nobody does anything until then. The time is
// zero if that is nothing.
func Outlook(item *v1alpha1.WorkItem, now time.Time) (Firing, time.Time) {
	d := Evaluate(item, now)
	isDeferred := d.IsAcknowledged && slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		return intent.IsDeferredByAcknowledgement(&item.Status, &in)
	})
	for range changes {
		at := d.NextCheck
		if at.IsZero() {
			break
		}
		if d = Evaluate(item, at); isDeferred && !d.IsAcknowledged {
			return Firing{Transition: v1alpha1.TransitionOverdue, Notify: item.Spec.Notify}, at
		}
		if len(d.Fired) > 0 {
			return d.Fired[0], at
		}
	}
	return Firing{}, time.Time{}
}
