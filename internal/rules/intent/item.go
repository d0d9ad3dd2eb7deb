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

// ReminderDueTime is the due time of which people are reminded; nil if there is none. An item that is
// snoozed beyond its dueTime has none: people know of it, and hear of it after the snooze.
func ReminderDueTime(item *v1alpha1.WorkItem) *metav1.Time {
	due := item.Spec.DueTime
	if due == nil || !due.Equal(item.Spec.DueAt()) {
		return nil
	}
	return due
}

// ReminderTargets returns the providers that a reminder notifies.
func ReminderTargets(item *v1alpha1.WorkItem, reminder *v1alpha1.Reminder) []v1alpha1.NotifyTarget {
	if len(reminder.Notify) > 0 {
		return reminder.Notify
	}
	return item.Spec.Notify
}

// IsAcknowledged tells whether somebody has the item, as its status says it.
func IsAcknowledged(item *v1alpha1.WorkItem) bool {
	return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
}

// AppliesIn tells whether what an intent says is true of an item in this phase and occurrence. Before an
// item is due, that can only be a reminder, or that somebody has the item.
func AppliesIn(item *v1alpha1.WorkItem, phase v1alpha1.WorkItemPhase, occurrence int32, in *v1alpha1.Intent) bool {
	if phase == v1alpha1.PhaseOpen && in.Occurrence == occurrence+1 {
		return in.Transition == v1alpha1.TransitionAcknowledged || isReminderOfDueTime(item, in)
	}
	return phase == v1alpha1.PhaseOverdue && in.Occurrence == occurrence
}

func Applies(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return AppliesIn(item, item.Status.Phase, item.Status.Occurrence, in)
}

func isReminderOfDueTime(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	_, due, ok := ParseReminder(in)
	now := ReminderDueTime(item)
	return ok && now != nil && now.Unix() == due.Unix()
}

// isReminderTarget tells whether the item still has the reminder of an intent, for its provider.
func isReminderTarget(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	before, _, _ := ParseReminder(in)
	return slices.ContainsFunc(item.Spec.Reminders, func(r v1alpha1.Reminder) bool {
		length, err := period.Of(r.Before)
		return err == nil && length == before && hasTarget(ReminderTargets(item, &r), in.ProviderName)
	})
}

// IsOngoing tells whether an occurrence is the latest one and has not ended.
func IsOngoing(st *v1alpha1.WorkItemStatus, occurrence int32) bool {
	return st.Phase == v1alpha1.PhaseOverdue && st.Occurrence == occurrence
}

// IsSnoozed tells whether the item was snoozed after its latest occurrence had begun, and has not
// become overdue again since. The next occurrence begins after the end of the snooze. So this
// is true until then, whatever the time is on this machine.
func IsSnoozed(item *v1alpha1.WorkItem) bool {
	until, began := item.Spec.SnoozedUntil, item.Status.OccurrenceTime
	return until != nil && began != nil && until.After(began.Time)
}

// IsTargeted tells whether the item still names the provider of an intent for the intent's
// transition. For an escalation, any step that has fired counts. Adding or removing a step
// renumbers the others, and must neither lose nor repeat a notification.
func IsTargeted(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	escalated := func() bool {
		return slices.ContainsFunc(FiredSteps(item), func(step v1alpha1.EscalationStep) bool { return hasTarget(step.Notify, in.ProviderName) })
	}
	switch in.Transition {
	case v1alpha1.TransitionEscalated:
		return escalated()
	case v1alpha1.TransitionRepeated:
		return hasTarget(item.Spec.Notify, in.ProviderName) || escalated()
	case v1alpha1.TransitionReminder:
		return isReminderTarget(item, in)
	case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged:
		return true
	case v1alpha1.TransitionOverdue:
	}
	return hasTarget(item.Spec.Notify, in.ProviderName)
}

func hasTarget(targets []v1alpha1.NotifyTarget, provider string) bool {
	return slices.ContainsFunc(targets, func(t v1alpha1.NotifyTarget) bool { return t.ProviderName == provider })
}

// FiredSteps are the escalation steps that have fired in the latest occurrence.
func FiredSteps(item *v1alpha1.WorkItem) []v1alpha1.EscalationStep {
	steps := item.Spec.Escalations
	return steps[:min(int(item.Status.EscalationLevel), len(steps))]
}

// DueSince is since when an item is due that has a due time: an item that was made after that is due since
// then.
func DueSince(item *v1alpha1.WorkItem, due time.Time) time.Time {
	return datetime.Later(due, item.CreationTimestamp.Time)
}
