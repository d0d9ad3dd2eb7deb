// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// maxRequestedResends limits how often snoozes and reassignments repeat the reminders of one due time. Each resend makes the
// idempotency key longer.
const maxRequestedResends = 24

// resendReminders sends each provider its latest reminder again when a snooze ends before the due time, or when the
// provider has a new recipient after a reassignment. It omits the providers that get another reminder now.
func resendReminders(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	reminded, number := listResendable(item)
	until := item.Spec.SnoozedUntil
	isSnoozed := apiutil.IsSnoozedAt(item, now)
	isResumed := isSnoozed || isSnoozeUnhandled(item)
	if isSnoozed || d.IsAcknowledged {
		if isResumed && len(reminded) > 0 {
			d.ReminderResumeTime = until
		}
		if isSnoozed {
			d.checkAgainAt(until.Time)
		}
		return
	}
	for _, in := range reminded {
		target := v1alpha1.NotifyTarget{ProviderName: in.ProviderName}
		// A reminder that is still waiting is sent when the snooze ends.
		isDue := isResumed && in.TransitionTime.Before(until) && !intent.IsPending(in.Phase)
		isDeferred := in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason)
		isNotified := slices.ContainsFunc(d.Fired, func(f Firing) bool { return slices.Contains(f.Notify, target) })
		if p := providers[in.ProviderName]; isDeferred || isNotified || (!isDue && !mayBeRerouted(item, &p)) {
			continue
		}
		before, due, _ := intent.ParseReminder(in)
		d.Fired = append(d.Fired, Firing{
			Transition: v1alpha1.TransitionReminder, Detail: intent.ResentReminderDetail(before, due, number), Notify: []v1alpha1.NotifyTarget{target},
		})
	}
}

// isSnoozeUnhandled reports whether the reminder for the end of a snooze is still to come. The snooze may have begun and ended
// while no controller was running.
func isSnoozeUnhandled(item *v1alpha1.WorkItem) bool {
	until, last := item.Spec.SnoozedUntil, item.Spec.LastAction
	isNew := isEdited(item) && last != nil && last.Until.Equal(until) && last.DueTime.Equal(item.CurrentDueTime())
	return until != nil && (isNew || until.Equal(item.Status.ReminderResumeTime))
}

// mayBeRerouted reports whether a reassignment may have changed the recipient of a provider.
func mayBeRerouted(item *v1alpha1.WorkItem, p *intent.Capabilities) bool {
	return isReassigned(item) &&
		(p.HasUnknownRecipients || p.Routing.FindRecipient(item.Spec.Assignee) != p.Routing.FindRecipient(item.Status.Assignee))
}

// listResendable returns the latest reminder of the current due time for each provider that the spec still names for it, and
// the next resend number.
func listResendable(item *v1alpha1.WorkItem) (latest []*v1alpha1.Intent, number int) {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if _, due, ok := intent.ParseReminder(in); !ok || in.Occurrence <= item.Status.Occurrence || !due.Equal(apiutil.TimeOf(item.CurrentDueTime())) {
			continue
		}
		number = max(number, intent.ResendNumber(in.IdempotencyKey)+1)
		if intent.IsTargeted(item, in) {
			latest = append(slices.DeleteFunc(latest, func(other *v1alpha1.Intent) bool { return other.ProviderName == in.ProviderName }), in)
		}
	}
	if number > maxRequestedResends {
		return nil, 0
	}
	return latest, number
}
