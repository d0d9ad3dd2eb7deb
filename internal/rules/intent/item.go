// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// ReminderDueTime returns the due time that reminders refer to, or nil if there is none. An item that is snoozed past
// its dueTime gets no reminders: users know about it and are notified when the snooze ends.
func ReminderDueTime(item *v1alpha1.WorkItem) *metav1.Time {
	due := item.CurrentDueTime()
	if due == nil || !due.Equal(item.DueAt()) {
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

// LatestReminders returns the due time of the last recorded reminder, and the reminders since the last one for another
// due time.
func LatestReminders(all []v1alpha1.Intent) (due time.Time, latest []*v1alpha1.Intent) {
	for i := range all {
		_, ownDue, isReminder := ParseReminder(&all[i])
		if !isReminder {
			continue
		}
		if !ownDue.Equal(due) {
			due = ownDue
			latest = nil
		}
		latest = append(latest, &all[i])
	}
	return due, latest
}

// IsPending reports whether a notification has not finished.
func IsPending(phase v1alpha1.NotificationPhase) bool {
	return phase == v1alpha1.NotificationRecorded || phase == v1alpha1.NotificationPending
}

// IsAcknowledged reports whether the item's committed status shows a valid acknowledgement.
func IsAcknowledged(item *v1alpha1.WorkItem) bool {
	return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
}

// IsByAssignee reports whether the item's assignee gave an acknowledgement.
func IsByAssignee(item *v1alpha1.WorkItem, ack *v1alpha1.Acknowledgement) bool {
	return ack.By != "" && apiutil.IsSameAssignee(ack.By, item.Spec.Assignee)
}

// AppliesIn reports whether a notification's message is true of an item in this phase and occurrence. Before the due
// time, only a Reminder or an Acknowledged can apply.
func AppliesIn(item *v1alpha1.WorkItem, phase v1alpha1.WorkItemPhase, occurrence int32, in *v1alpha1.Intent) bool {
	if phase == v1alpha1.PhaseOpen && in.Occurrence == occurrence+1 {
		return in.Transition == v1alpha1.TransitionAcknowledged || isReminderOfDueTime(item, in)
	}
	return phase == v1alpha1.PhaseOverdue && in.Occurrence == occurrence
}

// Applies is AppliesIn for the item's committed status.
func Applies(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return AppliesIn(item, item.Status.Phase, item.Status.Occurrence, in)
}

func isReminderOfDueTime(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	_, due, ok := ParseReminder(in)
	current := ReminderDueTime(item)
	return ok && current != nil && current.Unix() == due.Unix()
}

// isReminderTarget reports whether the spec still has a reminder with the intent's lead time and provider.
func isReminderTarget(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	before, due, _ := ParseReminder(in)
	return slices.ContainsFunc(item.Spec.Reminders, func(r v1alpha1.Reminder) bool {
		leadTime, err := datetime.ParseLeadTime(r.Before)
		if err != nil {
			return false
		}
		return leadTime.Before(due) == before && hasTarget(ReminderTargets(item, &r), in.ProviderName)
	})
}

// IsOngoing reports whether an occurrence is the latest one and the item is still overdue.
func IsOngoing(st *v1alpha1.WorkItemStatus, occurrence int32) bool {
	return st.Phase == v1alpha1.PhaseOverdue && st.Occurrence == occurrence
}

// IsSnoozed reports whether the snooze ends after the start of the latest occurrence. The next occurrence starts once
// the snooze has ended, so this stays true until then without depending on the local clock.
func IsSnoozed(item *v1alpha1.WorkItem) bool {
	until := item.Spec.SnoozedUntil
	began := item.Status.OccurrenceTime
	return until != nil && began != nil && until.After(began.Time)
}

// IsTargeted reports whether the spec still names an intent's provider for its transition. For an escalation any fired
// step counts, because adding or removing a step renumbers the others and must neither lose nor repeat a notification.
func IsTargeted(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	switch in.Transition {
	case v1alpha1.TransitionEscalated:
		return isFiredStepTarget(item, in.ProviderName)
	case v1alpha1.TransitionRepeated:
		return hasTarget(item.Spec.Notify, in.ProviderName) || isFiredStepTarget(item, in.ProviderName)
	case v1alpha1.TransitionReminder:
		return isReminderTarget(item, in)
	case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged:
		return true
	case v1alpha1.TransitionOverdue:
	}
	return hasTarget(item.Spec.Notify, in.ProviderName)
}

func isFiredStepTarget(item *v1alpha1.WorkItem, provider string) bool {
	return slices.ContainsFunc(FiredSteps(item), func(step v1alpha1.EscalationStep) bool { return hasTarget(step.Notify, provider) })
}

func hasTarget(targets []v1alpha1.NotifyTarget, provider string) bool {
	return slices.ContainsFunc(targets, func(t v1alpha1.NotifyTarget) bool { return t.ProviderName == provider })
}

// IsStep reports whether a transition is the overdue notification or an escalation.
func IsStep(t v1alpha1.Transition) bool {
	return t == v1alpha1.TransitionOverdue || t == v1alpha1.TransitionEscalated
}

// IsAboutOverdue reports whether an intent is the overdue notification, an escalation or a repeat of an occurrence.
func IsAboutOverdue(in *v1alpha1.Intent, occurrence int32) bool {
	return in.Occurrence == occurrence && in.Transition != v1alpha1.TransitionReminder && !IsFollowUp(in.Transition)
}

// FiredSteps returns the escalation steps that have fired in the latest occurrence.
func FiredSteps(item *v1alpha1.WorkItem) []v1alpha1.EscalationStep {
	steps := item.Spec.Escalations
	return steps[:min(int(item.Status.EscalationLevel), len(steps))]
}

// CoversStep reports whether an intent of the latest occurrence has notified its provider of the step with this index.
// An escalation covers each step that was due when it was committed, so the result survives edits of the other steps.
func CoversStep(item *v1alpha1.WorkItem, in *v1alpha1.Intent, index int) bool {
	step := item.Spec.Escalations[index]
	if in.Transition != v1alpha1.TransitionEscalated || !hasTarget(step.Notify, in.ProviderName) {
		return false
	}
	due := apiutil.TimeOf(item.DueAt())
	at := due.Add(step.After.Duration)
	isOwnStep := int(in.EscalationLevel) == index+1
	if isOwnStep {
		// The step's own intent records whole seconds. The due time may also have moved since to a later time in the past,
		// so the one that started the occurrence counts if it is earlier.
		earliestDue := apiutil.Earlier(due, apiutil.TimeOf(item.Status.OverdueTime))
		at = earliestDue.Add(step.After.Duration).Truncate(time.Second)
	}
	committed := apiutil.TimeOf(in.TransitionTime)
	return !committed.Before(at)
}

// DueSince returns when an item became due: at due, or at its creation if that was later.
func DueSince(item *v1alpha1.WorkItem, due time.Time) time.Time {
	return datetime.Later(due, item.CreationTimestamp.Time)
}
