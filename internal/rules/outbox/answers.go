// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Withheld returns the reason why a notification that was not accepted yet is not to be sent,
// because of what people did with its item. It is empty if the notification is to be sent. It
// compares no clocks: the status says whether a snooze is over.
func Withheld(item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	return WithheldIf(item, in, Taken(item))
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
	return cmp.Or(lapsed(item, in), unwanted(item, in, taken))
}

// lapsed returns the reason for which a notification was given up for good; empty if it was
// not. When an item is completed, cancelled or snoozed, its occurrence ends with the write that
// commits this, and the next occurrence notifies everybody again. A person may still send such
// a notification again.
func lapsed(item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	current := in.Occurrence == item.Status.Occurrence
	if (Withdrawn(in) || in.Reason == v1alpha1.ReasonSnoozed) && !goesOn(&item.Status, in.Occurrence) ||
		in.Reason == v1alpha1.ReasonNoLongerNotified && !current {
		return in.Reason
	}
	return ""
}

// goesOn tells whether an occurrence is the latest one and has not ended.
func goesOn(st *v1alpha1.WorkItemStatus, occurrence int32) bool {
	return st.Phase == v1alpha1.PhaseOverdue && st.Occurrence == occurrence
}

// unwanted returns the reason why an intent is not to be sent as the item is now; empty if it
// is to be sent. The intent is sent after all if that changes.
func unwanted(item *v1alpha1.WorkItem, in *v1alpha1.Intent, taken bool) string {
	switch {
	case Snoozed(item):
		return v1alpha1.ReasonSnoozed
	case item.Status.NotifyOccurrence == in.Occurrence && in.Occurrence == item.Status.Occurrence && !Listed(item, in):
		return v1alpha1.ReasonNoLongerNotified
	}
	return halted(item, in, taken)
}

// Snoozed tells whether the item was snoozed after its latest occurrence had begun, and has not
// become overdue again since. The next occurrence begins after the end of the snooze. So this
// is true until then, whatever the time is on this machine.
func Snoozed(item *v1alpha1.WorkItem) bool {
	until, began := item.Spec.SnoozedUntil, item.Status.OccurrenceTime
	return until != nil && began != nil && until.After(began.Time)
}

// Listed tells whether the item still names the provider of an intent for the intent's
// transition. For an escalation, any step that has fired counts. Adding or removing a step
// renumbers the others, and must neither lose nor repeat a notification.
func Listed(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	escalated := func() bool {
		return slices.ContainsFunc(FiredSteps(item), func(step v1alpha1.EscalationStep) bool { return names(step.Notify, in.ProviderName) })
	}
	switch in.Transition {
	case v1alpha1.TransitionEscalated:
		return escalated()
	case v1alpha1.TransitionRepeated:
		return names(item.Spec.Notify, in.ProviderName) || escalated()
	case v1alpha1.TransitionReminder:
		return namedByReminder(item, in)
	case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged:
		return true
	case v1alpha1.TransitionOverdue:
	}
	return names(item.Spec.Notify, in.ProviderName)
}

func names(targets []v1alpha1.NotifyTarget, provider string) bool {
	return slices.ContainsFunc(targets, func(t v1alpha1.NotifyTarget) bool { return t.ProviderName == provider })
}

// FiredSteps are the escalation steps that have fired in the latest occurrence.
func FiredSteps(item *v1alpha1.WorkItem) []v1alpha1.EscalationStep {
	steps := item.Spec.Escalations
	return steps[:min(int(item.Status.EscalationLevel), len(steps))]
}

// ComesBack tells whether a superseded intent that cannot have arrived is to be sent after all:
// its occurrence goes on, and the reason for superseding it no longer holds.
func ComesBack(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return item.DeletionTimestamp == nil && item.Spec.Wanted() == v1alpha1.StateActive &&
		holdsNow(item, in) && Listed(item, in) && Withheld(item, in) == ""
}

// reviveAfter is the shortest time for which an outbox stays superseded because its item was
// completed or cancelled. During a rolling update, a replica of an older version may see a
// completed item where this one sees an active one. Without the delay, the two would undo each
// other's writes all the time.
const reviveAfter = 30 * time.Second

// Revives tells whether a superseded outbox is to be sent after all, with the same key and the
// same bytes. That is only possible if no attempt may have arrived.
func Revives(f Facts) bool {
	at, revives := revival(f)
	return revives && !f.Now.Before(at)
}

// revival tells whether a superseded outbox is to be sent after all, and from what time on.
func revival(f Facts) (at time.Time, revives bool) {
	st := &f.Outbox.Status
	if st.Phase != v1alpha1.OutboxSuperseded || Arrived(f.Outbox) || f.Item == nil || f.Outbox.DeletionTimestamp != nil {
		return time.Time{}, false
	}
	reason := Delivered(st).Reason
	in := f.Item.Status.Notification(f.Outbox.Name)
	// GivenUp is final. An older version said so of notifications that were refused, too.
	if !Revisable(reason) || in == nil || in.Reason == v1alpha1.ReasonGivenUp || !Genuine(f.Outbox, f.Item, in) || !ComesBack(f.Item, in) {
		return time.Time{}, false
	}
	if st.FinishedTime != nil && itemEnded(reason) {
		at = st.FinishedTime.Add(reviveAfter)
	}
	return at, true
}

// Revived returns the status of a superseded outbox that is to be sent after all. It has a time
// for the next attempt. This shows that the outbox has been worked on: its Lease belongs to the
// process that superseded it, and does not stand for a call. The time for retries begins again: nobody
// tried while it was superseded.
func Revived(ob *v1alpha1.NotificationOutbox, now time.Time) v1alpha1.NotificationOutboxStatus {
	st := *ob.Status.DeepCopy()
	st.Phase = v1alpha1.OutboxPending
	st.FinishedTime, st.NextAttemptTime, st.RetryStartTime = nil, stamp(now), nil
	setDelivered(&st, metav1.ConditionFalse, v1alpha1.ReasonRevived, "it is sent after all: the reason for superseding it no longer holds", ob.Generation, now)
	return st
}

// Revisable tells whether an outbox that was superseded for this reason may be sent after all.
func Revisable(reason string) bool {
	return reason == v1alpha1.ReasonSnoozed || reason == v1alpha1.ReasonNoLongerNotified || reason == v1alpha1.ReasonLapsed || itemEnded(reason)
}

// ItemEnd is the reason that ends the notifications of an item that was completed or cancelled. It
// is empty for an active item.
func ItemEnd(item *v1alpha1.WorkItem) string {
	switch item.Spec.Wanted() {
	case v1alpha1.StateCompleted:
		return v1alpha1.ReasonWorkItemCompleted
	case v1alpha1.StateCancelled:
		return v1alpha1.ReasonWorkItemCancelled
	case v1alpha1.StateActive:
	}
	return ""
}

// itemEnded tells whether a reason is one that ItemEnd gives.
func itemEnded(reason string) bool {
	return reason == v1alpha1.ReasonWorkItemCompleted || reason == v1alpha1.ReasonWorkItemCancelled
}

// Tried tells whether the end of an intent is to be reported as GivenUp. That is so if its
// outbox was superseded for a reason that may no longer hold one day, after an attempt that may
// have arrived. Once the outbox is deleted, only the intent says so.
// st is the status of the item.
func Tried(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	return ob != nil && ob.Status.Phase == v1alpha1.OutboxSuperseded && Arrived(ob) &&
		in.Phase == v1alpha1.NotificationSuperseded && Revisable(in.Reason) && (!Withdrawn(in) || goesOn(st, in.Occurrence))
}

// awaitsReturn tells whether an outbox that was refused, and then superseded, may still be sent after all. It is
// kept until then: another one could have other bytes under the same key.
func awaitsReturn(f Facts) bool {
	if f.Item == nil || f.Outbox.Status.Attempts == 0 {
		return false
	}
	in := f.Item.Status.Notification(f.Outbox.Name)
	return in != nil && in.Phase == v1alpha1.NotificationSuperseded && Revisable(in.Reason) && holdsNow(f.Item, in)
}

// AnswerChanged tells whether a change of an item may stop some of its notifications, or have
// them sent after all.
func AnswerChanged(before, after *v1alpha1.WorkItemSpec) bool {
	return before.Wanted() != after.Wanted() || !before.SnoozedUntil.Equal(after.SnoozedUntil) || !before.DueTime.Equal(after.DueTime) ||
		!equality.Semantic.DeepEqual(before.Reminders, after.Reminders) ||
		!equality.Semantic.DeepEqual(before.Notify, after.Notify) ||
		!equality.Semantic.DeepEqual(before.Escalations, after.Escalations)
}
