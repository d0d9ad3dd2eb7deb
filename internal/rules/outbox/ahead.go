// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

// ReminderDetail is the Detail of a reminder that is sent so long before a due time. A due time that
// comes back has the same one.
func ReminderDetail(before time.Duration, due time.Time) string {
	return strconv.FormatInt(int64(before/time.Second), 10) + "-" + strconv.FormatInt(due.Unix(), 10)
}

// Reminded returns what a reminder is about: how long before which due time it is sent. ok is false
// for any other intent.
func Reminded(in *v1alpha1.Intent) (before time.Duration, due time.Time, ok bool) {
	if in.Transition != v1alpha1.TransitionReminder {
		return 0, time.Time{}, false
	}
	length, at, _ := strings.Cut(detailIn(in.IdempotencyKey, in.Transition), "-")
	seconds, err := strconv.ParseInt(length, 10, 64)
	unix, also := strconv.ParseInt(at, 10, 64)
	return time.Duration(seconds) * time.Second, time.Unix(unix, 0).UTC(), err == nil && also == nil
}

// DueToRemind is the due time of which people are reminded; nil if there is none. An item that is
// snoozed beyond its dueTime has none: people know of it, and hear of it after the snooze.
func DueToRemind(item *v1alpha1.WorkItem) *metav1.Time {
	due := item.Spec.DueTime
	if due == nil || !due.Equal(item.Spec.DueAt()) {
		return nil
	}
	return due
}

// Reminds returns the providers that a reminder notifies.
func Reminds(item *v1alpha1.WorkItem, reminder *v1alpha1.Reminder) []v1alpha1.NotifyTarget {
	if len(reminder.Notify) > 0 {
		return reminder.Notify
	}
	return item.Spec.Notify
}

// Taken tells whether somebody has the item, as its status says it.
func Taken(item *v1alpha1.WorkItem) bool {
	return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
}

// HoldsIn tells whether what an intent says is true of an item in this phase and occurrence. Before an
// item is due, that can only be a reminder, or that somebody has the item.
func HoldsIn(item *v1alpha1.WorkItem, phase v1alpha1.WorkItemPhase, occurrence int32, in *v1alpha1.Intent) bool {
	if phase == v1alpha1.PhaseOpen && in.Occurrence == occurrence+1 {
		return in.Transition == v1alpha1.TransitionAcknowledged || remindsOfDue(item, in)
	}
	return phase == v1alpha1.PhaseOverdue && in.Occurrence == occurrence
}

func holdsNow(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return HoldsIn(item, item.Status.Phase, item.Status.Occurrence, in)
}

func remindsOfDue(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	_, due, ok := Reminded(in)
	now := DueToRemind(item)
	return ok && now != nil && now.Unix() == due.Unix()
}

// halted returns the reason why a notification that may come several times is not to be sent: what it
// says is not true at the moment, somebody has the item, or a later notification says more.
func halted(item *v1alpha1.WorkItem, in *v1alpha1.Intent, taken bool) string {
	switch in.Transition {
	case v1alpha1.TransitionReminder:
		switch {
		case taken && in.Occurrence > item.Status.Occurrence, !remindsOfDue(item, in), IsCleared(item.Status.Notifications, in):
			return v1alpha1.ReasonLapsed
		case !namedByReminder(item, in):
			return v1alpha1.ReasonNoLongerNotified
		}
	case v1alpha1.TransitionRepeated, v1alpha1.TransitionEscalated:
		if taken && in.Occurrence == item.Status.Occurrence || in.Transition == v1alpha1.TransitionRepeated && !goesOn(&item.Status, in.Occurrence) {
			return v1alpha1.ReasonLapsed
		}
	case v1alpha1.TransitionOverdue:
		// The first notification of a resumed occurrence is a repeat.
		if taken && IsSameOverduePeriod(item, in.Occurrence-1, item.Status.Occurrence) {
			return v1alpha1.ReasonLapsed
		}
	case v1alpha1.TransitionAcknowledged, v1alpha1.TransitionCleared:
	}
	if MadeNeedless(item.Status.Notifications, in) {
		return v1alpha1.ReasonOutdated
	}
	return ""
}

// MadeNeedless tells whether a reminder or a repetition need not be sent, because a later notification tells
// the same provider more. So at most one of them waits for a provider that is away.
func MadeNeedless(all []v1alpha1.Intent, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionReminder && in.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	later := false
	for i := range all {
		other := &all[i]
		if other.OutboxName == in.OutboxName {
			later = true
		} else if later && other.ProviderName == in.ProviderName && !Refers(other.Transition) && other.Phase != v1alpha1.NotificationSuperseded {
			return true
		}
	}
	return false
}

// namedByReminder tells whether the item still has the reminder of an intent, for its provider.
func namedByReminder(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	before, _, _ := Reminded(in)
	return slices.ContainsFunc(item.Spec.Reminders, func(r v1alpha1.Reminder) bool {
		length, err := period.Of(r.Before)
		return err == nil && length == before && names(Reminds(item, &r), in.ProviderName)
	})
}
