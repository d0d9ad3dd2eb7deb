// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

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

func HoldsNow(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return HoldsIn(item, item.Status.Phase, item.Status.Occurrence, in)
}

func remindsOfDue(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	_, due, ok := Reminded(in)
	now := DueToRemind(item)
	return ok && now != nil && now.Unix() == due.Unix()
}

// namedByReminder tells whether the item still has the reminder of an intent, for its provider.
func namedByReminder(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	before, _, _ := Reminded(in)
	return slices.ContainsFunc(item.Spec.Reminders, func(r v1alpha1.Reminder) bool {
		length, err := period.Of(r.Before)
		return err == nil && length == before && names(Reminds(item, &r), in.ProviderName)
	})
}

// GoesOn tells whether an occurrence is the latest one and has not ended.
func GoesOn(st *v1alpha1.WorkItemStatus, occurrence int32) bool {
	return st.Phase == v1alpha1.PhaseOverdue && st.Occurrence == occurrence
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

// ItemEnded tells whether a reason is one that ItemEnd gives.
func ItemEnded(reason string) bool {
	return reason == v1alpha1.ReasonWorkItemCompleted || reason == v1alpha1.ReasonWorkItemCancelled
}

// DueSince is since when an item is due that has a due time: an item that was made after that is due since
// then.
func DueSince(item *v1alpha1.WorkItem, due time.Time) time.Time {
	return datetime.Later(due, item.CreationTimestamp.Time)
}
