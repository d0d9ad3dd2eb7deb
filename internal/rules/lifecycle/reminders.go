// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
)

// Reminders follow four rules:
//
//  1. A provider gets the closest reminder whose time has come; findDueReminders selects it. Each reminder fires once for a
//     due time, so a provider that is added later gets none that has passed; see wasReminded.
//  2. After a move, a reminder that has already passed is sent at once, halfway or never, as the table in
//     docs/reference/due-time-changes.md says. deadline.CatchUpTime plans it for an earlier day or halfway, and applyCatchUp
//     sends it then. isSkippedByMove decides the other cases.
//  3. A reminder that did not arrive (hasArrived) or was withdrawn (isWithdrawn) does not count, unless a user abandoned it.
//     isAwaitingReminder and wasRemindedOfSimilarTime apply this to a move, and findResendNumber to a date that returns or an
//     item that is reopened. If nothing changes, only a replay sends a reminder that has failed.
//  4. A snooze that ends before the due time repeats the latest reminder for the current due time. A new recipient gets the
//     latest one of the deadline, even if that has moved. resendReminders sends both.

// quietMargin is how long before the start of quiet hours a reminder is sent, if waiting for their end would miss the due
// time.
const quietMargin = time.Hour

// maxResends limits how often a reminder fires again after a Cleared has withdrawn it, or a move has dropped it. The limit
// bounds the status if two tools keep undoing each other's edits.
const maxResends = 8

// applyReminders records which due time the item's reminders refer to, and fires those that are due.
func applyReminders(d *Decision, item *v1alpha1.WorkItem, current deadline.Deadline, providers Providers, now time.Time) {
	if len(item.Settings().Reminders) == 0 {
		return
	}
	st := &item.Status
	d.ReminderDueTime = st.ReminderDueTime
	d.ReminderStartTime = st.ReminderStartTime
	d.ReminderPreviousDueTime = st.ReminderPreviousDueTime
	if d.Phase != v1alpha1.PhaseOverdue {
		d.ReminderCatchUpTime = st.ReminderCatchUpTime
	}

	due := intent.ReminderDueTime(item)
	if due == nil || !current.IsActive() {
		return // The status keeps the last due time, so that a move is detected when reminders resume.
	}
	former := formerReminderDueTime(d, item)
	hasMoved := former != nil && !due.Equal(former)
	if hasMoved {
		d.ReminderStartTime = apiutil.Timestamp(now)
		d.ReminderPreviousDueTime = former
	}
	d.ReminderDueTime = due
	if d.Phase != v1alpha1.PhaseOpen {
		return
	}
	if hasMoved {
		d.ReminderCatchUpTime = deadline.CatchUpTime(item, d.Edit.Kind, former.Time, now)
	}
	fired := findDueReminders(d, item, providers, now)
	d.Fired = append(d.Fired, fired...)
	applyCatchUp(d, item, providers, now)
	resendReminders(d, item, current, providers, now)
}

// formerReminderDueTime returns the due time from which a move counts for reminders, or nil. The status keeps the one from before
// a snooze past the due time. If the date moved during that snooze, the overdue notification has named another.
func formerReminderDueTime(d *Decision, item *v1alpha1.WorkItem) *metav1.Time {
	st := &item.Status
	if st.ReminderDueTime != nil && st.Phase == v1alpha1.PhaseOverdue && d.Edit.HasMoved {
		return cmp.Or(d.Edit.FormerDue, st.ReminderDueTime)
	}
	return st.ReminderDueTime
}

// findDueReminders returns the reminders that fire now, at most one per provider, and schedules a check for future
// reminders. If the times of several reminders have passed, only the reminder closest to the due time fires.
//
// A reminder that would be suppressed or delayed, for example during an acknowledgement or a snooze, is not returned. It
// then gets no intent, and can still fire later.
func findDueReminders(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) (fired []Firing) {
	facts := intent.Facts{Item: item, Now: now, Deadline: d.Deadline, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}
	notBefore := findEarliestReminderTime(d, item)
	if isReassigned(item) {
		notBefore = time.Time{} // The reminder of the new recipient cannot wait, and would later count for the other providers.
	}
	hasDueReminder := map[string]bool{} // By provider.
	var passed []reminder
	for _, r := range listReminders(item, d.ReminderDueTime.Time) {
		if slices.ContainsFunc(passed, func(later reminder) bool { return r.precedesInUTC(later.keyLength) }) {
			continue
		}
		firing := Firing{Transition: v1alpha1.TransitionReminder}
		// The resend number is part of the key. All providers of a firing share one number, so the highest is used.
		highestResend := 0
		for _, target := range r.targets {
			provider := target.ProviderName
			if hasDueReminder[provider] {
				continue
			}
			resend, isNeeded := findResendNumber(item, d, r, provider)
			if !isNeeded {
				continue
			}
			planned := r.planTime(providers[provider].Quiet, now)
			if isSkippedByMove(item, d, r, provider, planned) {
				continue
			}
			if at := datetime.Later(planned, notBefore); now.Before(at) {
				d.checkAgainAt(at)
				continue
			}

			hasDueReminder[provider] = true
			highestResend = max(highestResend, resend)
			firing.Detail = intent.ResentReminderDetail(r.keyLength, d.ReminderDueTime.Time, highestResend)
			candidate := firing.newIntent(item, *d, target, now)
			result := intent.Evaluate(facts, &candidate)
			d.checkAgainAt(result.Until)
			if result.Action == intent.Send {
				firing.Notify = append(firing.Notify, target)
			}
		}
		if len(firing.Notify) > 0 {
			fired = append(fired, firing)
		}
		if now.Before(r.at) {
			d.checkAgainAt(r.at)
		} else {
			passed = append(passed, r) // It replaces the remaining reminders that also precede it in UTC.
		}
	}
	return fired
}

// findEarliestReminderTime returns the time before which no reminder may fire, or zero if there is no such limit.
//
// For example, a chat was reminded of Friday, and a user moves the item to Tuesday. The status write that records the move
// may add a Cleared, which can make a reminder of Tuesday needless. That reminder therefore waits for a later write. It waits
// one second, because the time of the move is stored in whole seconds.
func findEarliestReminderTime(d *Decision, item *v1alpha1.WorkItem) time.Time {
	remindedDue, latest := intent.LatestReminders(item.Status.Notifications)
	wasRemindedOfPrevious := len(latest) > 0 && remindedDue.Equal(apiutil.TimeOf(d.ReminderPreviousDueTime))
	if !wasRemindedOfPrevious {
		return time.Time{}
	}
	movedAt := apiutil.TimeOf(d.ReminderStartTime)
	return movedAt.Add(time.Second)
}

// planTime returns when a reminder fires for a provider with these quiet hours. The result is usually r.at. It is earlier
// if the quiet hours would delay the reminder past the due time. For example, quiet hours last from 22:00 to 08:00, and the
// item is due at 07:00. A reminder at 06:00 would arrive at 08:00, so it fires at 21:00 on the evening before.
func (r reminder) planTime(quiet *v1alpha1.QuietHours, now time.Time) time.Time {
	hours, _ := quiethours.Parse(quiet) // The provider's status reports invalid quiet hours.
	quietEnd, isQuiet := hours.At(r.at)
	if !isQuiet {
		return r.at
	}
	due := r.at.Add(r.before)
	neverEnds := quietEnd.IsZero()
	if !neverEnds && quietEnd.Before(due) {
		return r.at // The dispatcher delays the reminder until quietEnd, which is still before the due time.
	}
	quietStart := hours.FindStart(r.at, now)
	if !quietStart.After(now) {
		return r.at // The quiet period has begun, so it is too late to send the reminder early.
	}
	early := quietStart.Add(-quietMargin)
	if previousEnd, isQuiet := hours.At(early); isQuiet {
		return previousEnd // The early time is in the previous quiet period, so the reminder fires when that period ends.
	}
	return early
}

// wasReminded reports whether a recorded reminder makes r unnecessary for a provider. The recorded reminder must be for the
// same due time, and have the same lead time as r or a shorter one.
//
// A reminder to another provider counts too, with two exceptions that the code explains. A provider that a user adds later
// therefore does not get a reminder whose time has passed.
func wasReminded(item *v1alpha1.WorkItem, r reminder, provider string) bool {
	_, latest := intent.LatestReminders(item.Status.Notifications)
	var hasFiredForOthers, wasDropped bool
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if !r.isCoveredBy(item, in) {
			continue
		}
		// Only an edit passes a failed reminder on, so that an upgrade sends nothing.
		isUndelivered := isPresumedUnsent(in) || (intent.HasFailed(in) && isEdited(item))
		if isUndelivered && !intent.IsTargeted(item, in) && slices.Contains(latest, in) {
			// An edit removed this reminder from the spec before it was delivered, for example by correcting a misspelled
			// provider name. The corrected provider still needs the reminder, even if other providers have had it.
			wasDropped = true
			continue
		}
		if in.ProviderName == provider {
			return true
		}
		if keyLength, _, _ := intent.ParseReminder(in); r.precedesInUTC(keyLength) && !hasFiredEarly(item, in) {
			hasFiredForOthers = true
		}
	}
	return hasFiredForOthers && !wasDropped
}

// hasFiredEarly reports whether quiet hours brought a reminder forward. Such a reminder counts only for its own provider.
func hasFiredEarly(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	before, due, _ := parsePlanned(item, in)
	return in.TransitionTime != nil && in.TransitionTime.Time.Before(due.Add(-before))
}

// isPresumedUnsent reports whether a reminder can be treated as never sent. It differs from intent.WasNeverSent only for a
// reminder that was restored from a backup, and so may have been sent after the backup was taken. isPresumedUnsent ignores
// that possibility, because a duplicate reminder does less harm than a missing one.
//
// A reminder whose status records an ambiguous attempt still counts as sent.
func isPresumedUnsent(in *v1alpha1.Intent) bool {
	unrestored := *in
	unrestored.PreviousKey = ""
	return intent.WasNeverSent(&unrestored)
}

// isSkippedByMove reports whether a reminder is skipped because the due time has moved. This concerns only a reminder whose
// time was already in the past at the moment of the move. For example, an item with a reminder one week ahead is
// postponed from today to tomorrow. applyCatchUp may send the reminder instead.
func isSkippedByMove(item *v1alpha1.WorkItem, d *Decision, r reminder, provider string, planned time.Time) bool {
	at := r.at
	if deadline.HasSource(item) {
		at = planned // A date that drifts just before quiet hours would otherwise cause an early reminder at each move.
	}
	moved := apiutil.TimeOf(d.ReminderStartTime)
	if moved.IsZero() || at.After(moved) {
		return false
	}
	if needsResendAfterReturn(item, d, r, provider) {
		return false
	}
	if hasCaughtUp(item, d, r) {
		return false // From now on it is like any reminder. For example, undoing a completion sends it again.
	}
	isPostponed := !d.ReminderDueTime.Before(d.ReminderPreviousDueTime)
	if isPostponed && !r.at.After(moved) {
		if d.ReminderCatchUpTime != nil {
			return true // Every provider is reminded halfway.
		}
		// A user who postpones an item needs no reminder at once, unless the move has made an undelivered one stale.
		return !isAwaitingReminder(item, d, provider)
	}
	// Either the due time moved earlier, or only quiet hours put the planned time before the move. The reminder fires at
	// once, unless the provider was already reminded of a similar due time.
	return wasRemindedOfSimilarTime(item, d, r, provider)
}

// hasArrived reports whether a reminder is known to have reached a recipient. An email to a list with one dead address has,
// although it is dead-lettered. Sending it again would only repeat it to the other addresses.
func hasArrived(in *v1alpha1.Intent) bool {
	return in.Phase == v1alpha1.NotificationSent || in.Reason == outcome.ReasonPartiallyDelivered
}

// isAwaitingReminder reports whether a provider has one of the latest reminders of this deadline, and it is not known to have
// arrived. A provider without one takes the place of a provider that an edit has removed, such as a misspelled one.
func isAwaitingReminder(item *v1alpha1.WorkItem, d *Decision, provider string) bool {
	_, latest := intent.LatestReminders(item.Status.Notifications)
	replacesAnother := false
	for _, in := range slices.Backward(latest) {
		if in.Deadline != d.Deadline || in.Occurrence <= d.Occurrence {
			continue
		}
		isOutstanding := !hasArrived(in) && in.Reason != v1alpha1.ReasonAbandoned
		if in.ProviderName == provider {
			return isOutstanding
		}
		if isOutstanding && !intent.IsTargeted(item, in) {
			replacesAnother = true
		}
	}
	return replacesAnother
}

// wasRemindedOfSimilarTime reports whether a provider has had r, or a reminder with a shorter lead time, for a due time
// that is similar to the current one. Two due times are similar if they differ by less than the time that remained after
// the move. Any reminder since the move counts too.
//
// For example, a provider was reminded of a due time in 10 days. Moving that due time to 8 days from now sends no new
// reminder, but moving it to 5 days from now does. This keeps a due time that drifts earlier from causing a reminder at
// each move.
func wasRemindedOfSimilarTime(item *v1alpha1.WorkItem, d *Decision, r reminder, provider string) bool {
	remindedDue, latest := intent.LatestReminders(item.Status.Notifications)
	drift := d.ReminderDueTime.Sub(remindedDue).Abs()
	remaining := d.ReminderDueTime.Sub(apiutil.TimeOf(d.ReminderStartTime))
	if drift >= remaining {
		return false
	}
	return slices.ContainsFunc(latest, func(in *v1alpha1.Intent) bool {
		if in.ProviderName != provider || in.Phase == v1alpha1.NotificationSuperseded || isWithdrawn(item, d, in) {
			return false
		}
		if d.ReminderStartTime.Before(in.TransitionTime) {
			return true // It has fired since the move, and so after r was planned. Its lead time does not matter.
		}
		if !hasArrived(in) {
			return false // It names another due time, so a retry or a replay would be out of date.
		}
		before, _, _ := parsePlanned(item, in)
		return before <= deadline.LeadTime(item, r.lead, remindedDue) // Months differ in length.
	})
}

// isWithdrawn reports whether a Cleared has told the recipients of a reminder to disregard it, for example because the item
// was completed.
//
// The Cleared that announces the latest move of the due time is an exception. For example, a chat was reminded of Friday,
// and a user moves the item to Thursday. That Cleared gives the chat the current due time, so it still counts as reminded.
func isWithdrawn(item *v1alpha1.WorkItem, d *Decision, in *v1alpha1.Intent) bool {
	_, due, _ := intent.ParseReminder(in)
	isForPreviousDueTime := due.Equal(apiutil.TimeOf(d.ReminderPreviousDueTime))
	return intent.HasClearing(item.Status.Notifications, in.OutboxName, func(cleared *v1alpha1.Intent) bool {
		// ReminderStartTime is when the controller recorded the latest move. An older Cleared had another cause.
		isForLatestMove := isForPreviousDueTime && !cleared.TransitionTime.Before(d.ReminderStartTime)
		return !isForLatestMove
	})
}

// findResendNumber reports whether a provider needs the reminder r, and returns the resend number that makes its key
// unique. The number is 0 the first time. A provider needs the same reminder again if it was lost in a move, or if a
// Cleared has withdrawn it, for example when the item was completed and then reopened.
func findResendNumber(item *v1alpha1.WorkItem, d *Decision, r reminder, provider string) (number int, isNeeded bool) {
	if needsResendAfterReturn(item, d, r, provider) {
		_, number = listResendable(item)
		return number, number <= maxResends
	}
	if !wasReminded(item, r, provider) {
		return 0, true
	}
	if !isEdited(item) {
		// Only the reconcile that first sees a change of the spec, such as the reopening, may resend. Otherwise an upgrade
		// would send the resends that were skipped before it.
		return 0, false
	}
	// Look at the reminders since the item was last overdue: they have the number of the upcoming occurrence. The new resend
	// number exceeds that of all of them, whatever their provider. Only this provider's last reminder decides whether a
	// resend is needed.
	isLastWithdrawn := false
	for _, in := range item.Status.Notifications {
		isUpcomingReminder := in.Transition == v1alpha1.TransitionReminder && in.Occurrence > d.Occurrence
		if !isUpcomingReminder {
			continue
		}
		number = max(number, intent.ResendNumber(in.IdempotencyKey)+1)
		if in.ProviderName == provider {
			isLastWithdrawn = intent.IsCleared(item.Status.Notifications, &in) && isWithdrawn(item, d, &in)
		}
	}
	if !isLastWithdrawn || number > maxResends {
		return 0, false
	}
	return number, true
}

// needsResendAfterReturn reports whether a provider needs r again because the item has moved away and back. That is the case if it
// has reminders for the current due time, with r's lead time or a shorter one, and all of them are lost.
func needsResendAfterReturn(item *v1alpha1.WorkItem, d *Decision, r reminder, provider string) (isNeeded bool) {
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.ProviderName != provider || !r.isCoveredBy(item, in) {
			continue
		}
		if !isLostInMove(item, d, r, in) {
			return false
		}
		isNeeded = true
	}
	return isNeeded
}

// hasEndedUnconfirmed reports whether the dispatcher has stopped sending a reminder that is not known to have arrived.
func hasEndedUnconfirmed(in *v1alpha1.Intent) bool {
	return !intent.IsPending(in.Phase) && !hasArrived(in)
}

// isLostInMove reports whether a recorded reminder no longer stands for r, although its due time has returned.
func isLostInMove(item *v1alpha1.WorkItem, d *Decision, r reminder, in *v1alpha1.Intent) bool {
	if in.Reason == v1alpha1.ReasonGivenUp && in.TransitionTime.Before(d.ReminderStartTime) {
		return true // For example, its attempt got a 503, and the move cancelled the retry.
	}
	_, latest := intent.LatestReminders(item.Status.Notifications)
	if slices.Contains(latest, in) {
		return false // It was sent, or can be revived.
	}
	// A reminder of another due time has followed it, so it is never revived, and a replay would be out of date.
	if hasEndedUnconfirmed(in) {
		return in.Reason != v1alpha1.ReasonAbandoned
	}
	// Quiet hours sent it early, so r can still be ahead. It is then sent as usual.
	return hasFiredEarly(item, in) && r.at.After(apiutil.TimeOf(d.ReminderStartTime))
}
