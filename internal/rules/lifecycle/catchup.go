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

// applyCatchUp fires the reminder that deadline.CatchUpTime has planned, and removes the plan once no provider waits for it.
// Only the write that records a move makes such a plan, so an upgrade sends no reminder that was skipped before it.
func applyCatchUp(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	if d.ReminderCatchUpTime == nil {
		return
	}
	if notBefore := findEarliestReminderTime(d, item); now.Before(notBefore) {
		d.checkAgainAt(notBefore)
		return
	}
	due := d.ReminderDueTime.Time
	_, number := listResendable(item)
	if number > maxResends {
		d.ReminderCatchUpTime = nil
		return
	}
	facts := intent.Facts{Item: item, Now: now, Deadline: d.Deadline, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}
	planned := reminder{at: d.ReminderCatchUpTime.Time, before: due.Sub(d.ReminderCatchUpTime.Time)}
	isWaiting := false
	for _, r := range listCatchUps(d, item) {
		// The key has r's lead time, because the dispatcher suppresses a reminder that the spec does not list.
		firing := Firing{Transition: v1alpha1.TransitionReminder, Detail: intent.ResentReminderDetail(r.keyLength, due, number)}
		for _, target := range r.targets {
			name := target.ProviderName
			if d.notifies(name) || knowsDueTime(d, item, name, providers[name]) {
				continue
			}
			if at := planned.planTime(providers[name].Quiet, now); now.Before(at) {
				d.checkAgainAt(at)
				isWaiting = true
				continue
			}
			candidate := firing.newIntent(item, *d, target, now)
			if intent.Evaluate(facts, &candidate).Action != intent.Send {
				isWaiting = true // The item is snoozed or acknowledged.
				continue
			}
			if !slices.Contains(firing.Notify, target) {
				firing.Notify = append(firing.Notify, target)
			}
		}
		if len(firing.Notify) > 0 {
			d.Fired = append(d.Fired, firing)
		}
	}
	if !isWaiting {
		d.ReminderCatchUpTime = nil
	}
}

// announcesEarlierDay reports whether the catch-up reminder was due at the moment of the move, and not halfway to a later day.
func (d *Decision) announcesEarlierDay() bool {
	return d.ReminderCatchUpTime.Equal(d.ReminderStartTime)
}

// listCatchUps returns the closest reminder that had passed at the move. An earlier day also goes to the providers of longer
// reminders, if they were given another date. For example, the owner is reminded 30 days ahead, and only the manager 7 days ahead.
func listCatchUps(d *Decision, item *v1alpha1.WorkItem) []reminder {
	wasNeverReminded := func(target v1alpha1.NotifyTarget) bool {
		return !slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
			return in.ProviderName == target.ProviderName && in.Occurrence > d.Occurrence
		})
	}
	var passed []reminder
	for _, r := range listReminders(item, d.ReminderDueTime.Time) {
		if r.at.After(apiutil.TimeOf(d.ReminderStartTime)) {
			continue
		}
		if !d.announcesEarlierDay() {
			return []reminder{r}
		}
		if len(passed) > 0 {
			r.targets = slices.DeleteFunc(slices.Clone(r.targets), wasNeverReminded)
		}
		passed = append(passed, r)
	}
	return passed
}

// knowsDueTime reports whether a provider's latest reminder names the current due time, or a follow-up has replaced its date
// with the earlier day.
func knowsDueTime(d *Decision, item *v1alpha1.WorkItem, name string, provider intent.Capabilities) bool {
	intents := item.Status.Notifications
	remindedDue, latest := intent.LatestReminders(intents)
	if remindedDue.Equal(d.ReminderDueTime.Time) {
		return slices.ContainsFunc(latest, func(in *v1alpha1.Intent) bool {
			return in.ProviderName == name && in.Occurrence > d.Occurrence && !intent.IsCleared(intents, in)
		})
	}
	if !d.announcesEarlierDay() || !remindedDue.Equal(apiutil.TimeOf(d.ReminderPreviousDueTime)) {
		return false
	}
	if provider.OpensIncidents || (provider.HasTickets && !provider.CommentsOnTickets) {
		return false // The follow-up only resolves the incident, or closes the ticket.
	}
	return slices.ContainsFunc(intents, func(in v1alpha1.Intent) bool {
		if in.ProviderName != name || in.Cleared == nil || in.Cleared.Reason != v1alpha1.ClearRescheduled {
			return false
		}
		mayArrive := in.Phase == v1alpha1.NotificationSent || intent.IsPending(in.Phase)
		return mayArrive && !in.TransitionTime.Before(d.ReminderStartTime)
	})
}

// hasCaughtUp reports whether r has fired for the current due time since the latest move.
func hasCaughtUp(item *v1alpha1.WorkItem, d *Decision, r reminder) bool {
	return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
		keyLength, due, _ := intent.ParseReminder(&in)
		return keyLength == r.keyLength && due.Equal(d.ReminderDueTime.Time) && d.ReminderStartTime.Before(in.TransitionTime)
	})
}

// ImmediateFirings predicts the transitions that notify right after an edit of the spec. They include the reminder of an earlier
// day, which waits for the write that follows the move.
func ImmediateFirings(item *v1alpha1.WorkItem, providers Providers, now time.Time) []Firing {
	d := Evaluate(item, providers, now)
	firings := slices.Concat(d.Fired, d.Added)
	nextWrite := findEarliestReminderTime(&d, item)
	if !now.Before(nextWrite) {
		return firings
	}
	moved := item.DeepCopy()
	simulateReconcile(moved, providers, now)
	return append(firings, Evaluate(moved, providers, nextWrite).Fired...)
}
