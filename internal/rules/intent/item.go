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
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// ReminderDueTime returns the due time that reminders refer to, or nil if the item gets no reminders.
func ReminderDueTime(item *v1alpha1.WorkItem) *metav1.Time {
	d := deadline.Of(item)
	if d.IsSnoozedPastDue() {
		return nil // The user who snoozed the item needs no reminder. It becomes overdue when the snooze ends.
	}
	return d.Due
}

// ReminderTargets returns the providers that a reminder notifies.
func ReminderTargets(item *v1alpha1.WorkItem, reminder *v1alpha1.Reminder) []v1alpha1.NotifyTarget {
	if len(reminder.Notify) > 0 {
		return reminder.Notify
	}
	return item.Settings().Notify
}

// LatestReminders returns the due time of the newest reminder, and the consecutive reminders up to the newest that have
// this due time. For example, if the list has reminders for Monday, then for Friday, then for Monday again, only the
// second group of Monday reminders is returned.
func LatestReminders(intents []v1alpha1.Intent) (due time.Time, latest []*v1alpha1.Intent) {
	for i := range intents {
		_, reminderDue, isReminder := ParseReminder(&intents[i])
		if !isReminder {
			continue
		}
		if !reminderDue.Equal(due) {
			due = reminderDue
			latest = nil
		}
		latest = append(latest, &intents[i])
	}
	return due, latest
}

// IsPending reports whether a notification has not finished.
func IsPending(phase v1alpha1.NotificationPhase) bool {
	return phase == v1alpha1.NotificationRecorded || phase == v1alpha1.NotificationPending
}

// HasFailed reports whether a notification is dead-lettered or held, so that only a replay can send it.
func HasFailed(in *v1alpha1.Intent) bool {
	return in.Phase == v1alpha1.NotificationDeadLettered || in.Phase == v1alpha1.NotificationHeld
}

// IsAcknowledged reports whether the item's committed status shows a valid acknowledgement.
func IsAcknowledged(item *v1alpha1.WorkItem) bool {
	return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
}

// IsByAssignee reports whether the item's assignee gave an acknowledgement.
func IsByAssignee(item *v1alpha1.WorkItem, ack *v1alpha1.Acknowledgement) bool {
	return ack.By != "" && apiutil.IsSameAssignee(ack.By, item.Spec.Assignee)
}

// AppliesIn reports whether a notification is still accurate for an item with this phase and latest occurrence. For
// example, an overdue notification applies only while the item is overdue in the notification's occurrence.
func AppliesIn(item *v1alpha1.WorkItem, phase v1alpha1.WorkItemPhase, occurrence int32, in *v1alpha1.Intent) bool {
	isForUpcomingOccurrence := in.Occurrence == occurrence+1
	if phase == v1alpha1.PhaseOpen && isForUpcomingOccurrence {
		// The item is not due yet. Only a reminder of the current due time, or an Acknowledged that follows a reminder,
		// can apply.
		return in.Transition == v1alpha1.TransitionAcknowledged || isReminderOfDueTime(item, in)
	}
	return phase == v1alpha1.PhaseOverdue && in.Occurrence == occurrence
}

// Applies is AppliesIn for the item's committed status.
func Applies(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return AppliesIn(item, item.Status.Phase, item.Status.Occurrence, in)
}

// isReminderOfDueTime reports whether an intent is a reminder of the due time that the item has now.
func isReminderOfDueTime(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	_, due, isReminder := ParseReminder(in)
	current := ReminderDueTime(item)
	return isReminder && current != nil && current.Unix() == due.Unix()
}

// listLeadTimes returns the lead times of the spec's reminders that notify a provider, as keys have them: months count in UTC.
func listLeadTimes(item *v1alpha1.WorkItem, provider string, due time.Time) []time.Duration {
	var leadTimes []time.Duration
	for _, reminder := range item.Settings().Reminders {
		leadTime, err := datetime.ParseLeadTime(reminder.Before)
		if err == nil && hasTarget(ReminderTargets(item, &reminder), provider) {
			leadTimes = append(leadTimes, leadTime.Before(due.UTC()))
		}
	}
	return leadTimes
}

// isReminderTarget reports whether the spec still has a reminder with the intent's lead time and provider.
func isReminderTarget(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	recorded, due, _ := ParseReminder(in)
	return slices.Contains(listLeadTimes(item, in.ProviderName, due), recorded)
}

// IsReminderInSpec reports whether a reminder still serves an entry of the spec: its own, or one whose lead time has grown.
// The longer entry does not fire if this reminder may have arrived, so this one must still be retried and repeated.
func IsReminderInSpec(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return isReminderTarget(item, in) || isLengthened(item, in)
}

// isLengthened reports whether the spec has a longer lead time for a reminder's provider, with no reminder of its own. For
// example, a user changed 30d to 31d. Removing 1d does not count if the list's 30d has already fired.
func isLengthened(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	recorded, due, _ := ParseReminder(in)
	return slices.ContainsFunc(listLeadTimes(item, in.ProviderName, due), func(leadTime time.Duration) bool {
		if leadTime <= recorded {
			return false
		}
		hasOwnReminder := slices.ContainsFunc(item.Status.Notifications, func(other v1alpha1.Intent) bool {
			otherLeadTime, otherDue, _ := ParseReminder(&other)
			isBetween := otherLeadTime > recorded && otherLeadTime <= leadTime
			return isBetween && other.ProviderName == in.ProviderName && otherDue.Equal(due)
		})
		return !hasOwnReminder
	})
}

// IsOngoing reports whether an occurrence is the latest one and the item is still overdue.
func IsOngoing(st *v1alpha1.WorkItemStatus, occurrence int32) bool {
	return st.Phase == v1alpha1.PhaseOverdue && st.Occurrence == occurrence
}

// IsSnoozed reports whether the latest occurrence was snoozed, which means that the snooze ends after the start
// of the occurrence. The current time is not used, so all replicas agree. The result therefore stays true after the snooze
// has ended, until the controller starts the next occurrence.
func IsSnoozed(item *v1alpha1.WorkItem) bool {
	return item.Status.OccurrenceTime.Before(deadline.Of(item).SnoozeEnd)
}

// IsTargeted reports whether the spec still names an intent's provider for its transition.
func IsTargeted(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	switch in.Transition {
	case v1alpha1.TransitionEscalated:
		// The provider may be in any step that has fired, not only in the step with the intent's level. Adding or removing
		// a step renumbers the others, and that must not drop or repeat a notification.
		return isFiredStepTarget(item, in.ProviderName)
	case v1alpha1.TransitionRepeated:
		return hasTarget(item.Settings().Notify, in.ProviderName) || isFiredStepTarget(item, in.ProviderName)
	case v1alpha1.TransitionReminder:
		return isReminderTarget(item, in)
	case v1alpha1.TransitionCleared, v1alpha1.TransitionAcknowledged:
		return true // A follow-up goes to the provider of its trigger, even if that was removed from the spec.
	case v1alpha1.TransitionOverdue:
	}
	return hasTarget(item.Settings().Notify, in.ProviderName)
}

// isFiredStepTarget reports whether an escalation step that has fired names a provider.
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

// FiredSteps returns the escalation steps that have fired in the latest occurrence. The level can exceed the number of
// steps if a user has removed some.
func FiredSteps(item *v1alpha1.WorkItem) []v1alpha1.EscalationStep {
	steps := item.Settings().Escalations
	return steps[:min(int(item.Status.EscalationLevel), len(steps))]
}

// CoversStep reports whether an intent already serves as its provider's notification for the escalation step with this
// index. The intent must belong to the latest occurrence.
//
// An escalation covers every step that names its provider and was due when the intent was committed. Matching the level to
// the index would not be enough, because adding or removing a step renumbers the others.
func CoversStep(item *v1alpha1.WorkItem, in *v1alpha1.Intent, index int) bool {
	step := item.Settings().Escalations[index]
	if in.Transition != v1alpha1.TransitionEscalated || !hasTarget(step.Notify, in.ProviderName) {
		return false
	}
	committed := apiutil.TimeOf(in.TransitionTime)
	due := apiutil.TimeOf(deadline.EscalationStart(item))
	if hasStepLevel := int(in.EscalationLevel) == index+1; !hasStepLevel { // Levels are counted from 1.
		return !committed.Before(due.Add(step.After.Duration))
	}
	// The level matches, so the intent was probably committed for this step. The comparison is more lenient here, so that
	// the intent does not seem to precede its own step:
	//   - The due time may have moved since, for example from 09:00 to 09:30 when both had passed. OverdueTime is still
	//     09:00.
	//   - The commit time is stored in whole seconds, so the step's time is rounded down too.
	earliestDue := apiutil.Earlier(due, apiutil.TimeOf(item.Status.OverdueTime))
	stepTime := earliestDue.Add(step.After.Duration).Truncate(time.Second)
	return !committed.Before(stepTime)
}

// DueSince returns when an item became due: at its due time, or at its creation if it was created overdue.
func DueSince(item *v1alpha1.WorkItem, due time.Time) time.Time {
	return datetime.Later(due, item.CreationTimestamp.Time)
}

// NamedProviders returns the distinct providers in an item's notify, reminders and escalations.
func NamedProviders(item *v1alpha1.WorkItem) []string {
	var names []string
	add := func(targets []v1alpha1.NotifyTarget) {
		for _, target := range targets {
			if !slices.Contains(names, target.ProviderName) {
				names = append(names, target.ProviderName)
			}
		}
	}
	add(item.Settings().Notify)
	for _, reminder := range item.Settings().Reminders {
		add(reminder.Notify)
	}
	for _, step := range item.Settings().Escalations {
		add(step.Notify)
	}
	return names
}
