// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxRequestedResends limits how often snoozes and reassignments repeat the reminders of one due time. Each resend makes the
// idempotency key longer.
const maxRequestedResends = 24

// resendReminders sends a provider its latest reminder again in three cases: a snooze has ended before the due time, a
// reassignment has given the provider a new recipient, or an edit has removed the unsent reminder that replaced it. A provider
// that gets another reminder in this decision needs no resend.
func resendReminders(d *Decision, item *v1alpha1.WorkItem, current deadline.Deadline, providers Providers, now time.Time) {
	reminded, resendNumber := listResendable(item)
	snoozeEnd := current.SnoozeEnd
	isSnoozed := current.IsSnoozedAt(now)
	needsResendForSnooze := isSnoozed || isSnoozeUnhandled(item, d.Edit)
	if isSnoozed || d.IsAcknowledged {
		// Nothing is sent now. The status records the snooze, so that the resend follows later.
		if needsResendForSnooze && len(reminded) > 0 {
			d.ReminderResumeTime = snoozeEnd
		}
		if isSnoozed {
			d.checkAgainAt(snoozeEnd.Time)
		}
		return
	}

	for _, in := range reminded {
		isCleared := intent.IsCleared(item.Status.Notifications, in)
		if in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) && !isCleared {
			continue // The superseded reminder can be revived, so it needs no resend.
		}
		if d.notifies(in.ProviderName) {
			continue // The provider gets another reminder.
		}
		// The end of a snooze needs no resend if a reminder fired after the snooze, or the latest is still pending.
		isFromBeforeSnoozeEnd := in.TransitionTime.Before(snoozeEnd) && !intent.IsPending(in.Phase) && !wasRemindedAfterSnooze(item, in)
		isDueAfterSnooze := needsResendForSnooze && isFromBeforeSnoozeEnd
		if isCleared && item.Status.ReminderResumeTime != nil {
			isDueAfterSnooze = true // The snooze has withdrawn the reminder, so it is needed even if a user undid the snooze.
		}
		provider := providers[in.ProviderName]
		if !isDueAfterSnooze && !mayBeRerouted(item, &provider) && !hasLostReplacement(item, in) {
			continue
		}
		before, due, _ := intent.ParseReminder(in)
		d.Fired = append(d.Fired, Firing{
			Transition: v1alpha1.TransitionReminder,
			Detail:     intent.ResentReminderDetail(before, due, resendNumber),
			Notify:     []v1alpha1.NotifyTarget{{ProviderName: in.ProviderName}},
		})
	}
	if isReassigned(item) && resendNumber <= maxRequestedResends {
		remindOfMovedDate(d, item, providers, resendNumber, now)
	}
}

// remindOfMovedDate sends a new recipient the reminder that their provider has had for a former due time of this deadline. The
// move has skipped or delayed that reminder, because the previous recipient knew of the deadline.
func remindOfMovedDate(d *Decision, item *v1alpha1.WorkItem, providers Providers, resendNumber int, now time.Time) {
	due := d.ReminderDueTime.Time
	for _, r := range listReminders(item, due) {
		if r.at.After(now) {
			continue
		}
		firing := Firing{Transition: v1alpha1.TransitionReminder, Detail: intent.ResentReminderDetail(r.keyLength, due, resendNumber)}
		for _, target := range r.targets {
			name := target.ProviderName
			provider := providers[name]
			isNeeded := mayBeRerouted(item, &provider) && wasRemindedOnlyOfFormerDate(d, item, name)
			if isNeeded && !d.notifies(name) && !slices.Contains(firing.Notify, target) {
				firing.Notify = append(firing.Notify, target)
			}
		}
		if len(firing.Notify) > 0 {
			d.Fired = append(d.Fired, firing)
		}
	}
}

func wasRemindedOnlyOfFormerDate(d *Decision, item *v1alpha1.WorkItem, provider string) (wasReminded bool) {
	for _, in := range item.Status.Notifications {
		_, due, isReminder := intent.ParseReminder(&in)
		if !isReminder || in.ProviderName != provider || in.Occurrence <= d.Occurrence {
			continue
		}
		if due.Equal(d.ReminderDueTime.Time) {
			return false
		}
		wasReminded = wasReminded || !intent.HasDeadlineEnded(item, d.Deadline, &in)
	}
	return wasReminded
}

// wasRemindedAfterSnooze reports whether the provider of a reminder has got one since the item's snooze ended. That one may
// have been removed from the spec meanwhile.
func wasRemindedAfterSnooze(item *v1alpha1.WorkItem, reminder *v1alpha1.Intent) bool {
	snoozeEnd := deadline.Of(item).SnoozeEnd
	_, latest := intent.LatestReminders(item.Status.Notifications)
	return slices.Contains(latest, reminder) && slices.ContainsFunc(latest, func(other *v1alpha1.Intent) bool {
		isSent := other.ProviderName == reminder.ProviderName && other.Phase == v1alpha1.NotificationSent
		return isSent && !other.TransitionTime.Before(snoozeEnd)
	})
}

// hasLostReplacement reports whether a reminder was superseded by a later one for the same due time, which was not sent either.
func hasLostReplacement(item *v1alpha1.WorkItem, reminder *v1alpha1.Intent) bool {
	if reminder.Phase != v1alpha1.NotificationSuperseded || reminder.Reason != v1alpha1.ReasonOutdated {
		return false
	}
	_, latest := intent.LatestReminders(item.Status.Notifications)
	return slices.Contains(latest, reminder) && !intent.IsReplaced(item.Status.Notifications, reminder)
}

// isSnoozeUnhandled reports whether the item has a snooze whose end has not caused a resend of the reminders yet.
func isSnoozeUnhandled(item *v1alpha1.WorkItem, edit deadline.Edit) bool {
	until := deadline.Of(item).SnoozeEnd
	if until == nil {
		return false
	}
	if until.Equal(item.Status.ReminderResumeTime) {
		return true // The status keeps reminderResumeTime while the resend is waiting.
	}
	// The status misses a snooze that began and ended while no controller was running. Such a snooze shows as a new edit
	// whose spec.lastAction names the snooze and the current due time.
	last := item.Spec.LastAction
	isNew := isEdited(item) || edit.HasNewSnooze // The generation shows no edit after a restore.
	if last == nil || !isNew {
		return false
	}
	return last.Until.Equal(until) && last.DueTime.Equal(deadline.CurrentDueTime(item))
}

// mayBeRerouted reports whether a reassignment may have changed the recipient of a provider.
func mayBeRerouted(item *v1alpha1.WorkItem, p *intent.Capabilities) bool {
	if !isReassigned(item) {
		return false
	}
	return p.HasUnknownSettings || hasNewRecipient(item, p.Routing)
}

// IsRemindedAfterSnooze reports whether a reminder would be sent when a snooze ends at the given time. The item must have a
// due time.
func IsRemindedAfterSnooze(item *v1alpha1.WorkItem, until, now time.Time) bool {
	if !until.After(now) {
		return false
	}
	if reminded, _ := listResendable(item); len(reminded) > 0 {
		return true // An earlier reminder is sent again.
	}
	if catchUp := Evaluate(item, nil, now).ReminderCatchUpTime; catchUp != nil && !catchUp.After(until) {
		return true
	}
	isDuringSnooze := func(r reminder) bool { return r.at.After(now) && !r.at.After(until) }
	return slices.ContainsFunc(listReminders(item, deadline.CurrentDueTime(item).Time), isDuringSnooze)
}

// listResendable returns each provider's latest reminder for the current due time, and the resend number for sending these
// reminders again. It ignores reminders that were removed from the spec. After maxRequestedResends resends, it returns no
// reminders.
func listResendable(item *v1alpha1.WorkItem) (latest []*v1alpha1.Intent, number int) {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		_, due, isReminder := intent.ParseReminder(in)
		if !isReminder {
			continue
		}
		isUpcoming := in.Occurrence > item.Status.Occurrence
		if !isUpcoming || !due.Equal(apiutil.TimeOf(deadline.CurrentDueTime(item))) {
			continue
		}
		number = max(number, intent.ResendNumber(in.IdempotencyKey)+1)
		if intent.IsReminderInSpec(item, in) {
			isSameProvider := func(earlier *v1alpha1.Intent) bool { return earlier.ProviderName == in.ProviderName }
			latest = slices.DeleteFunc(latest, isSameProvider)
			latest = append(latest, in)
		}
	}
	if number > maxRequestedResends {
		return nil, number
	}
	return latest, number
}
