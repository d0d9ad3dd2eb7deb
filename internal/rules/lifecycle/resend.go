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
	snoozeEnd := item.Spec.SnoozedUntil
	isSnoozed := apiutil.IsSnoozedAt(item, now)
	owesResend := isSnoozed || isSnoozeUnhandled(item)
	if isSnoozed || d.IsAcknowledged {
		// Nothing is sent now. The status records the snooze, so that the resend follows later.
		if owesResend && len(reminded) > 0 {
			d.ReminderResumeTime = snoozeEnd
		}
		if isSnoozed {
			d.checkAgainAt(snoozeEnd.Time)
		}
		return
	}

	for _, in := range reminded {
		if in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) {
			continue // It is revived instead.
		}
		target := v1alpha1.NotifyTarget{ProviderName: in.ProviderName}
		getsOtherReminder := slices.ContainsFunc(d.Fired, func(f Firing) bool { return slices.Contains(f.Notify, target) })
		if getsOtherReminder {
			continue
		}
		// A reminder that fired after the snooze ended, or that is still pending, serves as the resend itself.
		isOld := in.TransitionTime.Before(snoozeEnd) && !intent.IsPending(in.Phase)
		isDueAfterSnooze := owesResend && isOld
		provider := providers[in.ProviderName]
		if !isDueAfterSnooze && !mayBeRerouted(item, &provider) {
			continue
		}
		before, due, _ := intent.ParseReminder(in)
		d.Fired = append(d.Fired, Firing{
			Transition: v1alpha1.TransitionReminder,
			Detail:     intent.ResentReminderDetail(before, due, number),
			Notify:     []v1alpha1.NotifyTarget{target},
		})
	}
}

// isSnoozeUnhandled reports whether the reminder for the end of a snooze is still to come.
func isSnoozeUnhandled(item *v1alpha1.WorkItem) bool {
	until := item.Spec.SnoozedUntil
	if until == nil {
		return false
	}
	if until.Equal(item.Status.ReminderResumeTime) {
		return true // The status records this snooze until its reminder has fired.
	}
	// The snooze may have begun and ended while no controller was running. Only spec.lastAction shows it then.
	last := item.Spec.LastAction
	if last == nil || !isEdited(item) {
		return false
	}
	return last.Until.Equal(until) && last.DueTime.Equal(item.CurrentDueTime())
}

// mayBeRerouted reports whether a reassignment may have changed the recipient of a provider.
func mayBeRerouted(item *v1alpha1.WorkItem, p *intent.Capabilities) bool {
	if !isReassigned(item) {
		return false
	}
	return p.HasUnknownRecipients || hasNewRecipient(item, p.Routing)
}

// listResendable returns the reminders that can be sent again, and the resend number for their keys. Each is a provider's
// latest reminder for the current due time, unless the spec no longer has it. There are none after maxRequestedResends.
func listResendable(item *v1alpha1.WorkItem) (latest []*v1alpha1.Intent, number int) {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		_, due, isReminder := intent.ParseReminder(in)
		if !isReminder {
			continue
		}
		isUpcoming := in.Occurrence > item.Status.Occurrence
		if !isUpcoming || !due.Equal(apiutil.TimeOf(item.CurrentDueTime())) {
			continue
		}
		number = max(number, intent.ResendNumber(in.IdempotencyKey)+1)
		if intent.IsTargeted(item, in) {
			isSameProvider := func(earlier *v1alpha1.Intent) bool { return earlier.ProviderName == in.ProviderName }
			latest = slices.DeleteFunc(latest, isSameProvider)
			latest = append(latest, in)
		}
	}
	if number > maxRequestedResends {
		return nil, 0
	}
	return latest, number
}
