// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// halted returns the reason why a notification that may come several times is not to be sent: what it
// says is not true at the moment, somebody has the item, or a later notification says more.
func halted(item *v1alpha1.WorkItem, in *v1alpha1.Intent, taken bool) string {
	switch in.Transition {
	case v1alpha1.TransitionReminder:
		switch {
		case taken && in.Occurrence > item.Status.Occurrence, !isReminderOfDueTime(item, in), IsCleared(item.Status.Notifications, in):
			return v1alpha1.ReasonLapsed
		case !isReminderTarget(item, in):
			return v1alpha1.ReasonNoLongerNotified
		}
	case v1alpha1.TransitionRepeated, v1alpha1.TransitionEscalated:
		if taken && in.Occurrence == item.Status.Occurrence || in.Transition == v1alpha1.TransitionRepeated && !IsOngoing(&item.Status, in.Occurrence) {
			return v1alpha1.ReasonLapsed
		}
	case v1alpha1.TransitionOverdue:
		// The first notification of a resumed occurrence is a repeat.
		if taken && IsSameOverduePeriod(item, in.Occurrence-1, item.Status.Occurrence) {
			return v1alpha1.ReasonLapsed
		}
	case v1alpha1.TransitionAcknowledged, v1alpha1.TransitionCleared:
	}
	if IsReplaced(item.Status.Notifications, in) {
		return v1alpha1.ReasonOutdated
	}
	return ""
}

// IsReplaced tells whether a reminder or a repetition need not be sent, because a later notification tells
// the same provider more. So at most one of them waits for a provider that is away.
func IsReplaced(all []v1alpha1.Intent, in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionReminder && in.Transition != v1alpha1.TransitionRepeated {
		return false
	}
	later := false
	for i := range all {
		other := &all[i]
		if other.OutboxName == in.OutboxName {
			later = true
		} else if later && other.ProviderName == in.ProviderName && !IsFollowUp(other.Transition) && other.Phase != v1alpha1.NotificationSuperseded {
			return true
		}
	}
	return false
}

// Withheld returns the reason why a notification that was not accepted yet is not to be sent,
// because of what people did with its item. It is empty if the notification is to be sent. It
// compares no clocks: the status says whether a snooze is over.
func Withheld(item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	return WithheldIf(item, in, IsAcknowledged(item))
}

// WithheldIf is Withheld for an item of which it is known, but not committed yet, whether somebody
// has it.
func WithheldIf(item *v1alpha1.WorkItem, in *v1alpha1.Intent, taken bool) string {
	switch in.Transition {
	case v1alpha1.TransitionCleared:
		return ""
	case v1alpha1.TransitionAcknowledged:
		if !taken {
			return v1alpha1.ReasonLapsed
		}
		return ""
	case v1alpha1.TransitionReminder:
		return halted(item, in, taken)
	case v1alpha1.TransitionOverdue, v1alpha1.TransitionEscalated, v1alpha1.TransitionRepeated:
	}
	return cmp.Or(Lapsed(item, in), Unwanted(item, in, taken))
}

// Lapsed returns the reason for which a notification was given up for good; empty if it was
// not. When an item is completed, cancelled or snoozed, its occurrence ends with the write that
// commits this, and the next occurrence notifies everybody again. A person may still send such
// a notification again.
func Lapsed(item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	current := in.Occurrence == item.Status.Occurrence
	if (IsWithdrawn(in) || in.Reason == v1alpha1.ReasonSnoozed) && !IsOngoing(&item.Status, in.Occurrence) ||
		in.Reason == v1alpha1.ReasonNoLongerNotified && !current {
		return in.Reason
	}
	return ""
}

// Unwanted returns the reason why an intent is not to be sent as the item is now; empty if it
// is to be sent. The intent is sent after all if that changes.
func Unwanted(item *v1alpha1.WorkItem, in *v1alpha1.Intent, taken bool) string {
	switch {
	case IsSnoozed(item):
		return v1alpha1.ReasonSnoozed
	case item.Status.NotifyOccurrence == in.Occurrence && in.Occurrence == item.Status.Occurrence && !IsTargeted(item, in):
		return v1alpha1.ReasonNoLongerNotified
	}
	return halted(item, in, taken)
}

// CanRevive tells whether a superseded intent that cannot have arrived is to be sent after all:
// its occurrence goes on, and the reason for superseding it no longer holds.
func CanRevive(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return item.DeletionTimestamp == nil && item.Spec.Wanted() == v1alpha1.StateActive &&
		Applies(item, in) && IsTargeted(item, in) && Withheld(item, in) == ""
}

// IsReversible tells whether an outbox that was superseded for this reason may be sent after all.
func IsReversible(reason string) bool {
	return reason == v1alpha1.ReasonSnoozed || reason == v1alpha1.ReasonNoLongerNotified || reason == v1alpha1.ReasonLapsed || IsTerminalReason(reason)
}

// IsGivenUp tells whether the end of an intent is to be reported as GivenUp. That is so if its
// outbox was superseded for a reason that may no longer hold one day, after an attempt that may
// have arrived. Once the outbox is deleted, only the intent says so.
// st is the status of the item.
func IsGivenUp(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	return ob != nil && ob.Status.Phase == v1alpha1.OutboxSuperseded && apiutil.MayHaveArrived(ob) &&
		in.Phase == v1alpha1.NotificationSuperseded && IsReversible(in.Reason) && (!IsWithdrawn(in) || IsOngoing(st, in.Occurrence))
}

// MaxOccurrencesBehind is the number of later occurrences after which a notification that could
// not be sent is dropped. It bounds status.notifications of an item that becomes overdue again
// and again while a provider is away.
const MaxOccurrencesBehind = 8

// IsWithdrawn tells whether an intent was open when its item was completed or cancelled. Once
// that is committed, the intent is not sent any more, even if the item becomes active again.
func IsWithdrawn(in *v1alpha1.Intent) bool {
	return IsTerminalReason(in.Reason)
}

// IsOvertaken tells whether so many later occurrences have begun that nobody needs to hear of
// this one.
func IsOvertaken(item *v1alpha1.WorkItem, occurrence int32) bool {
	return item.Status.Occurrence-occurrence >= MaxOccurrencesBehind
}
